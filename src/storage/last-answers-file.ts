/**
 * The file that holds a stopped member's `LastAnswers`. It contains note text, but no purge has to know about it: a
 * member writes it as its last act under the lock, and deletes it as its first.
 *
 * The first line is a digest of the rest, the release and the state of the directory's files. So the file is ignored if
 * it is damaged, or if the directory has been copied, restored, or used by a release that does not delete the file.
 */
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { writeFileDurably } from './files/durable-file.ts';
import { nodeFiles } from './files/file-layer.ts';

const fileName = 'last-answers';

/** Call this once nothing else will be written, and before releasing the lock. */
export async function writeLastAnswers(directory: string, release: string, json: string): Promise<void> {
  await writeFileDurably(join(directory, fileName), Buffer.from(`${digestOf(directory, release, json)}\n${json}`));
}

/** Returns null unless the file is intact and up to date. Synchronous, so that it finishes before the member starts. */
export function readLastAnswers(directory: string, release: string): string | null {
  try {
    const content = readFileSync(join(directory, fileName), 'utf8');
    const end = content.indexOf('\n');
    const json = content.slice(end + 1);
    return content.slice(0, end) === digestOf(directory, release, json) ? json : null;
  } catch {
    return null;
  }
}

/** Durably deletes the file, and the remains of an interrupted write. */
export async function deleteLastAnswers(directory: string): Promise<void> {
  const names = (await nodeFiles.list(directory)).filter((name) => name.startsWith(fileName));
  for (const name of names) await nodeFiles.remove(join(directory, name));
  if (names.length > 0) await nodeFiles.syncDirectory(directory);
}

function digestOf(directory: string, release: string, json: string): string {
  const stored = ['log', 'outbox'].flatMap((folder) =>
    readdirSync(join(directory, folder)).map((name) => join(folder, name)),
  );
  // Every release replaces `member.json` when it starts.
  const files = ['member.json', ...stored.sort()].map((name) => {
    const { ino, size, mtimeNs } = statSync(join(directory, name), { bigint: true });
    return `${name} ${ino} ${size} ${mtimeNs}`;
  });
  return createHash('sha256')
    .update([release, ...files, json].join('\n'))
    .digest('hex');
}
