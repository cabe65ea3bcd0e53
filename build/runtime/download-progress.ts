import { readdir, stat } from 'node:fs/promises';
import path from 'node:path';

/** Runs a download by another program, and reports its progress by watching the size of `directory`. */
export async function withProgress<Result>(directory: string, download: () => Promise<Result>): Promise<Result> {
  const { isTTY } = process.stderr;
  let shownMegabytes = 0;
  let isFinished = false;
  const report = async (): Promise<void> => {
    const megabytes = Math.floor((await directorySize(directory)) / 1e6);
    if (isFinished || megabytes <= shownMegabytes) return;
    shownMegabytes = megabytes;
    const line = `  ${megabytes} MB so far`;
    process.stderr.write(isTTY ? `\r${line}` : `${line}\n`);
  };
  const timer = setInterval(() => void report(), isTTY ? 1_000 : 3_000);
  try {
    return await download();
  } finally {
    isFinished = true;
    clearInterval(timer);
    if (isTTY && shownMegabytes > 0) process.stderr.write('\n');
  }
}

export async function directorySize(directory: string): Promise<number> {
  let bytes = 0;
  for (const name of await readdir(directory, { recursive: true }).catch(() => [])) {
    bytes += await stat(path.join(directory, name)).then(
      (file) => file.size,
      () => 0,
    );
  }
  return bytes;
}
