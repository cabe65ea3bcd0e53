/** Serves the `raftpad check --play` page, to the local browser only. */
import { randomBytes, timingSafeEqual } from 'node:crypto';
import { once } from 'node:events';
import { createServer, STATUS_CODES, type IncomingMessage, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import type { ZodMiniType } from 'zod/mini';
import { runLimits, type CheckStage } from '../../../api/checked-run/checked-run.ts';
import {
  playPaths,
  playRequest,
  scenesRequest,
  type PlayAnswer,
  type PlayRequest,
  type ScenesAnswer,
} from '../../../api/checked-run/play.ts';
import type { PageFile } from './play-page.ts';

export interface PlayHost {
  /** Keyed by path, relative to the secret prefix. */
  readonly files: ReadonlyMap<string, PageFile>;
  answer(request: PlayRequest): Promise<PlayAnswer>;
  /** `signal` aborts when the page stops waiting for the answer. */
  playScenes(stage: CheckStage, signal: AbortSignal): Promise<ScenesAnswer>;
  codeVersion(): Promise<string>;
  /** Returns the file of the last failed check, or null. */
  failedRun(): Promise<string | null>;
}

type Reply = PageFile | number;

const fixedHeaders = {
  'Cache-Control': 'no-store',
  // The rest of the Content Security Policy is declared in the page.
  'Content-Security-Policy': "frame-ancestors 'none'",
  'Cross-Origin-Opener-Policy': 'same-origin',
  'Cross-Origin-Resource-Policy': 'same-origin',
  'Referrer-Policy': 'same-origin',
  'X-Content-Type-Options': 'nosniff',
};

/** Starts the server on a free port. The returned URL includes the secret path prefix. */
export async function servePlay(host: PlayHost): Promise<{ address: string; server: Server }> {
  const root = `/${randomBytes(16).toString('hex')}/`;
  const server = createServer((request, response) => {
    const closed = new AbortController();
    response.once('close', () => closed.abort());
    void replyTo(request, root, host, closed.signal)
      .catch((error: unknown) => {
        if (request.complete && !closed.signal.aborted)
          console.error('raftpad: a request from the page failed.', error);
        return 500;
      })
      .then((reply) => {
        if (typeof reply === 'number') response.writeHead(reply, fixedHeaders).end(STATUS_CODES[reply]);
        else response.writeHead(200, { ...fixedHeaders, 'Content-Type': reply.type }).end(reply.body);
      });
  });
  server.maxConnections = 64;
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return { address: `http://127.0.0.1:${(server.address() as AddressInfo).port}${root}`, server };
}

async function replyTo(request: IncomingMessage, root: string, host: PlayHost, signal: AbortSignal): Promise<Reply> {
  const [path = ''] = (request.url ?? '').split('?');
  if (!isFromOwnPage(request)) return 403;
  if (!isSameSecret(path.slice(0, root.length), root)) return 404;
  const name = path.slice(root.length);
  if (name === playPaths.request) return await answerPost(request, playRequest, (body) => host.answer(body));
  if (name === playPaths.scenes)
    return await answerPost(request, scenesRequest, ({ stage }) => host.playScenes(stage, signal));
  if (request.method !== 'GET') return 405;
  if (name === playPaths.codeVersion) return { type: 'text/plain', body: await host.codeVersion() };
  if (name !== playPaths.failedRun) return host.files.get(name) ?? 404;
  const failedRun = await host.failedRun();
  return failedRun === null ? 204 : { type: 'application/json', body: failedRun };
}

/**
 * `Origin` reveals cross-site requests. `Host` reveals a site that has pointed its own name at this computer (DNS
 * rebinding).
 */
function isFromOwnPage({ headers: { host = '', origin } }: IncomingMessage): boolean {
  return /^(127\.0\.0\.1|localhost):\d+$/.test(host) && (origin === undefined || origin === `http://${host}`);
}

function isSameSecret(given: string, secret: string): boolean {
  const a = Buffer.from(given);
  const b = Buffer.from(secret);
  return a.length === b.length && timingSafeEqual(a, b);
}

async function answerPost<Body>(
  request: IncomingMessage,
  schema: ZodMiniType<Body>,
  answer: (body: Body) => Promise<object>,
): Promise<Reply> {
  if (request.method !== 'POST') return 405;
  // Requiring JSON blocks cross-site form posts, since HTML forms cannot send this content type.
  if (request.headers['content-type'] !== 'application/json') return 415;
  if (Number(request.headers['content-length'] ?? Infinity) > runLimits.bytes) return 413;
  const parsed = schema.safeParse(parseJson(await text(request)));
  return parsed.success ? { type: 'application/json', body: JSON.stringify(await answer(parsed.data)) } : 400;
}

function parseJson(body: string): unknown {
  try {
    return JSON.parse(body);
  } catch {
    return null;
  }
}
