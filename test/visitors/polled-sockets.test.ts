import { IncomingMessage, ServerResponse } from 'node:http';
import { Socket } from 'node:net';
import { expect, it, vi } from 'vitest';
import { channelPath } from '../../src/visitor-channel/channel.ts';
import type { HostSocket } from '../../src/visitors/serving/guarded-socket.ts';
import { PolledSockets } from '../../src/visitors/serving/polled-sockets.ts';

function requestFrom(address: string, path: string): IncomingMessage {
  const socket = Object.defineProperty(new Socket(), 'remoteAddress', { value: address });
  const headers = { 'content-length': '0' };
  const request = Object.assign(new IncomingMessage(socket), { method: 'POST', url: channelPath + path, headers });
  request.push(null);
  return request;
}

function begin() {
  const admitted: HostSocket[] = [];
  const sockets = new PolledSockets((socket) => admitted.push(socket));
  const post = (address: string, path: string): Promise<{ status: number; body: unknown }> =>
    new Promise((resolve) => {
      const request = requestFrom(address, path);
      const response = new ServerResponse(request);
      vi.spyOn(response, 'end').mockImplementation((body: unknown) => {
        resolve({ status: response.statusCode, body });
        return response;
      });
      sockets.serve(request, response);
    });
  return { sockets, admitted, post };
}

it('connections are limited to 256 per address and 512 in total', async () => {
  const { admitted, post } = begin();
  const counts = [];
  for (const address of ['192.0.2.7', '192.0.2.8', '192.0.2.9']) {
    for (let count = 0; count < 300; count += 1) await post(address, 'link');
    counts.push(admitted.length);
  }
  expect(counts).toEqual([256, 512, 512]);
});

it('a token only works from the address it was issued to', async () => {
  const { post } = begin();
  const token = String((await post('192.0.2.7', 'link')).body);
  expect((await post('192.0.2.8', `${token}/close`)).status).toBe(404);
  expect((await post('192.0.2.7', `${token}/close`)).status).toBe(204);
});

it("a closed connection forwards nothing, and further requests to it count towards its address's rate limit", async () => {
  const { sockets, admitted, post } = begin();
  const path = `${String((await post('192.0.2.7', 'link')).body)}/send`;
  const heard = vi.fn();
  admitted[0]!.on('message', heard);
  await post('192.0.2.7', path);
  expect(sockets.isOfOpenSocket(requestFrom('192.0.2.7', path))).toBe(true);

  admitted[0]!.close();
  await post('192.0.2.7', path);
  expect(heard).toHaveBeenCalledOnce();
  expect(sockets.isOfOpenSocket(requestFrom('192.0.2.7', path))).toBe(false);
});
