import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ProcessWatch } from '../../support/process-watch.ts';
import { compile } from '../compile.ts';

export interface WifiQuality {
  readonly mbit: number;
  /** In each direction. */
  readonly delayMs: number;
  readonly lossPercent: number;
}

/** Traffic to this loopback address crosses the simulated channel. Control traffic to 127.0.0.1 does not. */
export const wifiHost = '127.9.0.1';

/** Adds a simulated radio channel to this network namespace. Returns the function that removes it. */
export async function startWifi({ mbit, delayMs, lossPercent }: WifiQuality): Promise<() => Promise<void>> {
  const program = await compile(join(import.meta.dirname, 'wifi.c'));
  const child = spawn(program, [delayMs, mbit, lossPercent].map(String), { stdio: ['ignore', 'pipe', 'inherit'] });
  const watch = new ProcessWatch('The Wi-Fi', child);
  await once(child.stdout, 'data');
  for (const device of ['all', 'wifi'])
    for (const [setting, value] of Object.entries({ route_localnet: '1', accept_local: '1', rp_filter: '0' }))
      writeFileSync(`/proc/sys/net/ipv4/conf/${device}/${setting}`, value);
  // Large packets leave the CPU to the members, but a loss rate is meaningful only at the usual size.
  const packetBytes = lossPercent > 0 || mbit < 50 ? 1_500 : 9_000;
  const commands = [
    `link set wifi mtu ${packetBytes} txqueuelen 2000 up`,
    `route add ${wifiHost} dev wifi src ${wifiHost} table 100`,
    // Outgoing packets take that route before the kernel finds that their address is local.
    `rule add pref 10 iif lo to ${wifiHost} lookup 100`,
    'rule add pref 20 lookup local',
    'rule del pref 0',
  ];
  execFileSync('ip', ['-batch', '-'], { input: commands.join('\n') });
  return () => watch.end('SIGKILL');
}
