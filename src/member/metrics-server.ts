import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { MetricsReport } from '../api/cluster/metrics.ts';
import { prometheusText } from '../replica/monitoring/metrics/prometheus.ts';
import { messageOf } from '../rpc/errors.ts';

const host = '127.0.0.1';
const maxConnections = 16;
const requestTimeoutMs = 5_000;

/**
 * Serves `GET /metrics` for Prometheus on the loopback interface, and returns the URL.
 *
 * @param port 0 for any free port
 * @throws Error with a user-facing message if the port is in use
 */
export async function serveMetrics(port: number, report: () => MetricsReport): Promise<string> {
  const server = createServer({ requestTimeout: requestTimeoutMs, maxHeaderSize: 8 * 1024 }, (request, response) => {
    const respond = (status: number, text: string): void => {
      response.writeHead(status, { 'Content-Type': 'text/plain; version=0.0.4; charset=utf-8' }).end(text);
    };
    // Guard against DNS rebinding: a web page can point its own domain here, but the browser then sends that domain as
    // the host.
    if (!isLocal(request.headers.host)) return respond(403, 'Use the address 127.0.0.1 or localhost.\n');
    if (request.url !== '/metrics') return respond(404, 'The only page is /metrics.\n');
    if (request.method !== 'GET') return respond(405, 'The only method is GET.\n');
    respond(200, prometheusText(report()));
  });
  server.maxConnections = maxConnections;
  await new Promise<void>((resolve, reject) => {
    server.on('error', (error) => reject(new Error(`The metrics have no port: ${messageOf(error)}.`)));
    server.listen(port, host, resolve);
  });
  return `http://${host}:${(server.address() as AddressInfo).port}/metrics`;
}

const isLocal = (name = ''): boolean => /^(127\.0\.0\.1|localhost)(:\d+)?$/i.test(name);
