import { spawnSync } from 'node:child_process';
import { networkInterfaces } from 'node:os';

/** Debian installs `ip` and `nft` in directories that are not on an ordinary user's PATH. */
export const pathWithSystemPrograms = `${process.env['PATH'] ?? ''}:/usr/sbin:/sbin`;

/**
 * Returns a command that runs `command` in a new network namespace. Tests that send mDNS or start many members need
 * one, because they must not use the real interfaces of the machine. Processes that are to reach each other must be
 * children of one such command.
 *
 * @throws on systems other than Linux, and if this account may not create namespaces
 */
export function inNetworkNamespace(command: readonly string[]): string[] {
  // Multicast between the processes needs a route, and loopback is the only interface.
  const setUp = 'ip link set lo up && ip link set lo multicast on && ip route add 224.0.0.0/4 dev lo';
  const script = `PATH="${pathWithSystemPrograms}"; ${setUp} && exec "$@"`;
  return [...findUnshare('--net'), 'sh', '-c', script, 'sh', ...command];
}

/** Throws if this process can reach a real network, where tests could disrupt the machine. */
export function requireIsolatedNetwork(): void {
  const others = Object.keys(networkInterfaces()).filter((name) => name !== 'lo');
  if (others.length === 0) return;
  throw new Error(
    `This must run in a network namespace of its own, but the network interface ${others.join(', ')} is here. ` +
      'Start it with npm run.',
  );
}

/**
 * Finds the `unshare` command with which this account may create these namespaces: as root, or with a user namespace.
 */
export function findUnshare(...namespaces: readonly string[]): string[] {
  if (process.platform !== 'linux') throw new Error('These tests need network namespaces: run them on Linux.');
  const env = { ...process.env, PATH: pathWithSystemPrograms };
  const failures: string[] = [];
  for (const user of [[], ['--user', '--map-root-user']]) {
    const args = [...user, ...namespaces];
    const attempt = spawnSync('unshare', [...args, 'ip', 'link', 'set', 'lo', 'up'], { encoding: 'utf8', env });
    if (attempt.status === 0) return ['unshare', ...args];
    failures.push(`unshare ${args.join(' ')}: ${(attempt.error?.message ?? attempt.stderr).trim()}`);
  }
  throw new Error(
    'These tests need network namespaces, and this account may not create any. Run them as root, or allow user ' +
      `namespaces: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0\n${failures.join('\n')}`,
  );
}
