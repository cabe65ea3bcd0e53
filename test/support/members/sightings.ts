import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';

/** Makes a stopped member believe that it last saw the others `days` days ago. */
export async function backdateLastSeen(dataDirectory: string, days: number): Promise<void> {
  const path = join(dataDirectory, 'seen.json');
  const atMs = Date.now() - days * 24 * 3_600_000;
  const aged: unknown = JSON.parse(await readFile(path, 'utf8'), (key, value: unknown) =>
    key === 'atMs' ? atMs : value,
  );
  await writeFile(path, JSON.stringify(aged));
}
