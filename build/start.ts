/** `npm start [-- --profile NAME] [--listen ADDRESS] [--no-mdns]`: builds the changed parts and opens the app. */
import { buildIfNeeded } from './build.ts';
import { openApp, requireDisplay } from './runtime/open-app.ts';
import { runScript } from './project.ts';

await runScript(async () => {
  requireDisplay({ member: 'npm run member -- --data-dir ./member-data', app: 'npm start' });
  await buildIfNeeded();
  return await openApp();
});
