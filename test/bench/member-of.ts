import { setTimeout as wait } from 'node:timers/promises';
import type { DesktopApp } from '../desktop/support/desktop.ts';
import type { ControlClient } from '../support/members/harness.ts';

/** Connects to the app's member. Retries, because older versions show their window before the member has started. */
export async function memberOf(app: DesktopApp): Promise<ControlClient> {
  for (;;) {
    const client = await app.connectToMember().catch(() => null);
    if (client !== null) return client;
    await wait(100);
  }
}
