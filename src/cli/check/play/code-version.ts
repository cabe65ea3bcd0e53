/**
 * Lets the page detect that a student has changed their code. The command could be anything, so we watch the most
 * likely files.
 */
import { createHash } from 'node:crypto';
import { readdir, readFile, stat } from 'node:fs/promises';
import path from 'node:path';

/** Only source files are watched. Otherwise a program that writes a log file would appear to change on every run. */
const sourceFile =
  /\.(py|[cm]?[jt]s|go|rs|java|jar|kts?|scala|clj|[ch](pp|xx)?|cc|[cf]s|rb|php|pl|lua|swift|dart|zig|nim|jl|hs|ml|exs?|erl|rkt|sh|ps1)$/i;
const generatedFolder = /^(\.|(node_modules|__pycache__|venv|target|build|dist|out|obj)$)/;
/** Limits the scan, because the page polls every second and the folder could be an entire home directory. */
const limits = { folders: 100, files: 500, bytesToRead: 100_000 };

/**
 * Returns a hash that changes whenever the executable changes, or any source file in `folder` or next to a file named
 * in the command.
 */
export async function codeVersion(command: readonly string[], folder: string): Promise<string> {
  const words = command.map((word) => path.resolve(folder, word));
  const named = words.filter((word) => sourceFile.test(word));
  const nearby = await sourceFilesIn([...named.map((file) => path.dirname(file)), path.resolve(folder)]);
  const hash = createHash('sha256');
  for (const file of [...words.slice(0, 1), ...named, ...nearby]) {
    hash.update(`${file}\0`).update(await fingerprintOf(file).catch(() => ''));
  }
  return hash.digest('hex');
}

/** Prefers the content, because a command that generates source files rewrites them whenever it starts. */
async function fingerprintOf(file: string): Promise<Buffer | string> {
  const found = await stat(file);
  return found.isFile() && found.size <= limits.bytesToRead ? await readFile(file) : `${found.mtimeMs} ${found.size}`;
}

/** Returns the nearest files first. */
async function sourceFilesIn(roots: readonly string[]): Promise<string[]> {
  const folders = new Set(roots);
  const files: string[] = [];
  for (const folder of folders) {
    for (const entry of await readdir(folder, { withFileTypes: true }).catch(() => [])) {
      if (generatedFolder.test(entry.name)) continue;
      if (entry.isDirectory() && folders.size < limits.folders) folders.add(path.join(folder, entry.name));
      else if (sourceFile.test(entry.name)) files.push(path.join(folder, entry.name));
    }
  }
  return files.slice(0, limits.files);
}
