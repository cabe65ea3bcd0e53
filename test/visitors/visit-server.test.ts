import { expect, it } from 'vitest';
import type { VisitorGatewayOptions } from '../../src/visitors/serving/visitor-gateway.ts';
import { VisitServer } from '../../src/visitors/serving/visit-server.ts';
import { systemClock } from '../../src/system/clock.ts';
import { channelPath } from '../../src/visitor-channel/channel.ts';

it('a port that is draining its last connection accepts no new ones', async () => {
  const stoppedClock = { ...systemClock, after: () => systemClock.after(0, () => undefined) };
  const options: Partial<VisitorGatewayOptions> = { clock: stoppedClock, links: () => [] };
  const server = new VisitServer(options as VisitorGatewayOptions);
  await server.listen('127.0.0.1', 0);
  const origin = `http://127.0.0.1:${server.port}`;
  const post = (path: string) => fetch(origin + channelPath + path, { method: 'POST', headers: { origin } });
  const open = async (): Promise<string> => (await post('link')).text();

  const last = await open();
  const closed = server.close();
  expect((await post(`${await open()}/receive`)).status).toBe(404);
  await post(`${last}/close`);
  await closed;
});
