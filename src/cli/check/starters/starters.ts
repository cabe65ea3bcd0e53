import { writeFile } from 'node:fs/promises';
import { CommandFailure } from '../../shared/failure.ts';
import go from './raft.go?raw';
import javascript from './raft.mjs?raw';
import python from './raft.py?raw';

const starters = new Map([
  ['python', { file: 'raft.py', text: python, runner: process.platform === 'win32' ? 'py' : 'python3' }],
  ['javascript', { file: 'raft.mjs', text: javascript, runner: 'node' }],
  ['go', { file: 'raft.go', text: go, runner: 'go run' }],
]);

export const starterLanguages = [...starters.keys()];

/** Writes a program with empty handlers into the current folder. Returns its file, and the command that checks it. */
export async function writeStarter(language: string): Promise<{ file: string; command: string }> {
  const starter = starters.get(language.toLowerCase());
  if (starter === undefined)
    throw new CommandFailure('usage', `There is no starter for “${language}”. Choose ${starterLanguages.join(', ')}.`);
  const { file, text, runner } = starter;
  try {
    await writeFile(file, text, { flag: 'wx' });
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    const reason =
      code === 'EEXIST' ? 'already exists and was not overwritten. Use another folder.' : `was not written: ${message}`;
    throw new CommandFailure('cannotWrite', `${file} ${reason}`);
  }
  return { file, command: `raftpad check -- ${runner} ${file}` };
}
