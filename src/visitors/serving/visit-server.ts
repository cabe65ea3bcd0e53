import { once } from 'node:events';
import { createServer, STATUS_CODES, type IncomingMessage, type ServerResponse } from 'node:http';
import { isIPv4, isIPv6, type AddressInfo } from 'node:net';
import type { Duplex } from 'node:stream';
import { WebSocketServer } from 'ws';
import type { VisitorLine } from '../../api/contract.ts';
import { visitPorts } from '../../api/visits/visits.ts';
import { ApiError, messageOf } from '../../rpc/errors.ts';
import { logger } from '../../system/logger.ts';
import type { Emitter } from '../../system/emitter.ts';
import { channelPath, maxPieceBytes } from '../../visitor-channel/channel.ts';
import type { ShareLink } from '../links/links-file.ts';
import { AddressLimits, connectionLimits } from './address-limits.ts';
import { GuardedSocket, type HostSocket } from './guarded-socket.ts';
import { PageFiles } from './page-files.ts';
import { PolledSockets } from './polled-sockets.ts';
import { VisitorGateway, type VisitorGatewayOptions } from './visitor-gateway.ts';

const requestTimeoutMs = 10_000;
/** Connections that neither send nor read are closed after this long. */
const idleTimeoutMs = 30_000;

const fixedHeaders = {
  'X-Content-Type-Options': 'nosniff',
  'Referrer-Policy': 'no-referrer',
  'Cross-Origin-Resource-Policy': 'same-origin',
};

/** The server's public interface, as used by `ShareLinks`. */
export type VisitPort = Pick<VisitServer, keyof VisitServer>;

/** The HTTP server for browsers. It serves the pages to anyone, and hands connections to `VisitorGateway`. */
export class VisitServer {
  /** Emitted when a visitor arrives, leaves or opens another note. */
  readonly changed: Emitter<void>;
  readonly #clock: VisitorGatewayOptions['clock'];
  readonly #links: VisitorGatewayOptions['links'];
  readonly #reception: VisitorGateway;
  readonly #pages = new PageFiles(__dirname);
  readonly #polled = new PolledSockets((socket, linkId) => this.#admit(socket, linkId));
  #isClosing = false;
  readonly #http = createServer({
    requestTimeout: requestTimeoutMs,
    headersTimeout: requestTimeoutMs,
    connectionsCheckingInterval: 1_000,
    maxHeaderSize: 8 * 1024,
  });
  readonly #webSockets = new WebSocketServer({
    noServer: true,
    clientTracking: false,
    maxPayload: maxPieceBytes,
    maxFragments: 64,
    perMessageDeflate: false,
    autoPong: false, // the answers would pile up for a client that never reads
    allowSynchronousEvents: false, // one message per event loop turn
  });

  constructor(options: VisitorGatewayOptions) {
    this.#clock = options.clock;
    this.#links = options.links;
    this.#reception = new VisitorGateway(options);
    this.changed = this.#reception.changed;
    this.#http.maxConnections = connectionLimits.all;
    this.#http.timeout = idleTimeoutMs;
    const limits = new AddressLimits(options.clock);
    this.#http.on('connection', (socket) => limits.connected(socket));
    this.#http.on('request', (request, response) => {
      if (this.#polled.isOfOpenSocket(request) || limits.allowsRequest(request.socket))
        void this.#serve(request, response);
    });
    this.#http.on('upgrade', (request, socket, head) => this.#upgrade(request, socket, head));
  }

  get address(): string {
    return (this.#http.address() as AddressInfo).address;
  }

  get port(): number {
    return (this.#http.address() as AddressInfo).port;
  }

  /**
   * Starts listening, preferably on the port that existing links use. This laptop's other groups use the adjacent
   * ports. Throws ApiError.
   */
  async listen(host: string, preferredPort: number | null): Promise<void> {
    const { first, last } = visitPorts;
    const usual = Array.from({ length: first - last + 1 }, (_, index) => first - index);
    let failure: unknown;
    for (const port of new Set([preferredPort ?? first, ...usual])) {
      try {
        await once(this.#http.listen(port, host), 'listening');
        this.#http.on('error', (error) => logger.error(`the port for visitors failed: ${error.message}`));
        return this.#reception.open();
      } catch (error) {
        failure = error;
      }
    }
    throw new ApiError(
      'refused',
      `No port from ${last} to ${first} is free (${messageOf(failure)}). Nothing was shared.`,
    );
  }

  /** Waits briefly before closing the port, because long-polling connections need it to receive their last message. */
  async close(): Promise<void> {
    this.#isClosing = true;
    this.#reception.close();
    await this.#polled.ended();
    this.#http.close();
    this.#http.closeAllConnections();
  }

  disconnect(link: ShareLink): void {
    this.#reception.disconnect(link);
  }

  visitorsOf(link: ShareLink): VisitorLine[] {
    return this.#reception.visitorsOf(link);
  }

  async #serve(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { method, url = '', headers } = request;
    const refuse = (status: number, text: string): void => {
      response.writeHead(status, {
        ...fixedHeaders,
        'Content-Type': 'text/plain; charset=utf-8',
        'Cache-Control': 'no-store',
        Connection: 'close',
      });
      response.end(`${text}\n`);
    };
    const { host = '' } = headers;
    if (!isAddress(host)) return refuse(403, 'Use the address in the link, not a name.');
    if (method === 'POST' && url.startsWith(channelPath)) {
      if (!isFromOwnPage(request)) return refuse(403, 'Only the page of this address can connect.');
      response.setHeaders(new Map(Object.entries({ ...fixedHeaders, 'Content-Type': 'application/octet-stream' })));
      return this.#polled.serve(request, response);
    }
    if (method !== 'GET' && method !== 'HEAD') return refuse(405, 'The only methods for pages are GET and HEAD.');
    const [path = ''] = url.split('?', 1);
    const isLab = path === '/lab' || path.startsWith('/lab/');
    if (!this.#links().some(({ scope }) => (scope.type === 'lab') === isLab)) return refuse(404, nothingShared);
    // Accept a missing trailing slash, because people copy this address by hand from a projector.
    if (path === '/lab') return void response.writeHead(302, { Location: '/lab/' }).end();
    const answer = await this.#pages.answer({
      page: isLab ? 'lab' : 'visitor-page',
      file: path.slice(isLab ? '/lab/'.length : '/'.length),
      host,
      acceptsGzip: /\bgzip\b/.test(headers['accept-encoding'] ?? ''),
    });
    if (answer === null) return refuse(404, 'There is no such page.');
    response
      .writeHead(200, { ...fixedHeaders, ...answer.headers, 'Content-Length': answer.body.length })
      .end(answer.body);
  }

  #upgrade(request: IncomingMessage, socket: Duplex, head: Buffer): void {
    const { url = '' } = request;
    const refuse = (status: number): void => {
      socket.end(`HTTP/1.1 ${status} ${STATUS_CODES[status] ?? ''}\r\nConnection: close\r\n\r\n`, () =>
        socket.destroy(),
      );
    };
    socket.on('error', () => socket.destroy());
    if (!isFromOwnPage(request)) return refuse(403);
    if (!url.startsWith(channelPath)) return refuse(404);
    this.#webSockets.handleUpgrade(request, socket, head, (webSocket) =>
      this.#admit(webSocket, url.slice(channelPath.length)),
    );
  }

  #admit(socket: HostSocket, linkId: string): void {
    if (this.#isClosing) socket.terminate();
    else void this.#reception.admit(new GuardedSocket(socket, this.#clock), linkId);
  }
}

const nothingShared =
  'Nothing is shared at this address. Ask for a new link.\n此地址没有分享任何内容。请索取新的链接。';

/** Checks the `Origin` header, because browsers let any page open a WebSocket or POST to any address. */
function isFromOwnPage({ headers: { host = '', origin } }: IncomingMessage): boolean {
  return isAddress(host) && origin === `http://${host}`;
}

/**
 * Whether the `Host` header is an IP address. This defeats DNS rebinding, where a site points its own domain at this
 * laptop and the browser sends that domain as the host.
 */
function isAddress(host: string): boolean {
  const [, ipv6 = '', ipv4 = ''] = /^(?:\[([\da-f:]+)\]|([\d.]+))(?::\d{1,5})?$/i.exec(host) ?? [];
  return isIPv4(ipv4) || isIPv6(ipv6);
}
