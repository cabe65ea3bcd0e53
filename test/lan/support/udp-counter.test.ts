import { expect, onTestFinished, test } from 'vitest';
import { UdpCounter } from './udp-counter.ts';
import { VirtualNetwork } from './virtual-network.ts';

test('the counter on a switch counts each multicast packet once, and sees fragments', async () => {
  const network = await VirtualNetwork.open();
  onTestFinished(() => network.close());
  const sender = await network.addMachine();
  await Promise.all([network.addMachine(), network.addMachine()]);
  const counter = await UdpCounter.start(network);
  const send = (bytes: number): Promise<string> =>
    sender.run('bash', '-c', `head -c ${bytes} /dev/zero > /dev/udp/224.0.0.251/5353`);

  await send(100);
  await expect.poll(() => counter.read(), { timeout: 30_000 }).toEqual({ packets: 1, fragments: 0, largestBytes: 128 });
  await send(2000);
  await expect
    .poll(() => counter.read(), { timeout: 30_000 })
    .toEqual({ packets: 3, fragments: 2, largestBytes: 1500 });
});
