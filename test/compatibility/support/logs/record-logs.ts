/** `node record-logs.ts FOLDER`: records all stories. `record.ts` runs a copy of this folder in the checkout of a release. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { rulesOf } from '../../../../src/notes/feature-levels.ts';
import { supportedFeatureLevel } from '../../../../src/notes/supported-level.ts';
import { limits } from '../../../../src/notes/types.ts';
import { LogAuthor } from './log-author.ts';
import { logExtension, writeRecordedLog } from './recorded-log.ts';
import { stories } from './stories.ts';

const [folder] = process.argv.slice(2);
if (folder === undefined) throw new Error('Usage: node record-logs.ts FOLDER');
mkdirSync(folder, { recursive: true });
for (const [name, story] of Object.entries(stories)) {
  const log = new LogAuthor();
  story(log);
  writeRecordedLog(join(folder, name + logExtension), log.steps);
}
// Some limits are too high for a story to reach them.
const numbers = { level: supportedFeatureLevel, rules: rulesOf(supportedFeatureLevel), limits };
writeFileSync(join(folder, 'limits.json'), `${JSON.stringify(numbers, null, 1)}\n`);
