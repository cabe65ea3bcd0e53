import type { Desktop, DesktopApp } from '../desktop/support/desktop.ts';
import { addressOf, everyoneVotes, type MemberProcess } from '../support/members/harness.ts';
import { writeNote } from '../support/members/notes.ts';
import { descendantsOf } from '../support/processes.ts';
import { memberOf } from './member-of.ts';
import { pidOf } from './usage.ts';

export interface IdleApp {
  readonly window: 'open' | 'closed';
  /** Returns the app's current process IDs. */
  pids(): number[];
}

/**
 * Starts two apps that follow the same leader and show the same note, then closes one app's window. That app is omitted
 * for versions that cannot run without a window.
 */
export async function startIdleApps(desktop: Desktop): Promise<IdleApp[]> {
  const leader = await desktop.members.start({ name: 'Leader' });
  await leader.call('create', { clusterName: 'Apps' });
  await writeNote(leader, 'Camp', 'Two tents and a rope');
  const closed = await startFollower(desktop, leader, 'Closed');
  const open = await startFollower(desktop, leader, 'Open');
  await everyoneVotes([leader], 3);
  leader.client.close();
  const keepsRunning = await closed.page.evaluate<boolean>(
    'raftpad.setSettings({ keepRunning: true }).then(() => true, () => false)',
  );
  if (!keepsRunning) return [idleApp('open', open)];
  await Promise.all([closed.page.waitForEvent('close'), closed.closeWindow()]);
  return [idleApp('open', open), idleApp('closed', closed)];
}

/** @param flags by default without mDNS, with which the app would greet the other measured members */
export async function startFollower(
  desktop: Desktop,
  leader: MemberProcess,
  profile: string,
  flags: readonly string[] = ['--no-mdns'],
): Promise<DesktopApp> {
  const app = await desktop.start(profile, ...flags);
  // The API differs less between versions than the screens do.
  const client = await memberOf(app);
  const { self } = await client.call('status', {});
  await client.call('requestJoin', { address: addressOf(leader) });
  client.close();
  await leader.until('the app asks', ({ joinRequests }) => joinRequests.some(({ member }) => member === self.member));
  await leader.call('approve', { members: [self.member] });
  await app.get('editor').focus();
  return app;
}

function idleApp(window: IdleApp['window'], app: DesktopApp): IdleApp {
  const main = pidOf({ child: app.electron.process() });
  return { window, pids: () => [main, ...descendantsOf(main)] };
}
