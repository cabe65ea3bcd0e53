/** `npm run build-releases`: builds the releases for the rolling updates. Otherwise several test files build the same release at once. */
import { runScript } from '../../../build/project.ts';
import { buildRelease } from '../support/build-release.ts';
import { chosenReleases } from './chosen-releases.ts';

await runScript(async () => {
  await Promise.all(chosenReleases.map(buildRelease));
  return 0;
});
