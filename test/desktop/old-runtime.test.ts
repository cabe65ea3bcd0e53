import { expect, it, onTestFinished } from 'vitest';
import { checkScreen } from './support/appearance.ts';
import { Desktop } from './support/desktop.ts';

it('the window says once that the start has fallen back to an old Electron', { tags: 'electron' }, async () => {
  const desktop = new Desktop({ ...process.env, RAFTPAD_FALLBACK_RUNTIME: 'true' });
  onTestFinished(() => desktop.close());
  const app = await desktop.start('Ana', '--no-mdns');
  await app.get('old-runtime').getByText('HTTPS_PROXY').waitFor();
  await checkScreen(app, 'old-runtime');
  await app.get('old-runtime').getByRole('button').press('Enter');
  await app.reload();
  await app.get('create-laptop-name').waitFor();
  expect(await app.get('old-runtime').count()).toBe(0);
});
