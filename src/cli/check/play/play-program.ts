/** `raftpad check --play`: opens the lab on a student's program, until Ctrl+C. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFile, stat } from 'node:fs/promises';
import path from 'node:path';
import { runLimits } from '../../../api/checked-run/checked-run.ts';
import type { Language } from '../../../api/shell/languages.ts';
import { PlaySession, type PlayOptions } from '../../../check/play/play-session.ts';
import { SceneLessons } from '../../../check/play/scene-lessons.ts';
import type { RaftProgram } from '../../../check/protocol/protocol.ts';
import type { Terminal } from '../../shared/terminal.ts';
import { reportStrings } from '../words/report-strings.ts';
import { codeVersion } from './code-version.ts';
import { readPlayPage } from './play-page.ts';
import { servePlay } from './play-server.ts';

interface PlayJob extends Omit<PlayOptions, 'command'> {
  readonly command: readonly string[];
  readonly failedFile: string;
  /** Null to use the browser's language. */
  readonly language: Language | null;
}

export async function playProgram(
  launch: () => RaftProgram,
  { command, failedFile, language, stage, seed }: PlayJob,
  terminal: Terminal,
): Promise<void> {
  // The lab's folder is next to the CLI bundle, both in a checkout and in the npm package.
  const files = await readPlayPage(path.join(__dirname, 'lab'), language);
  const options = { command: command.join(' '), stage, seed };
  const savedVersion = () => codeVersion(command, '.');
  const session = new PlaySession(launch, options, savedVersion);
  const lessons = new SceneLessons(launch, options);
  const { address, server } = await servePlay({
    files,
    answer: (request) => session.answer(request),
    playScenes: (wanted, signal) => lessons.play(wanted, signal),
    codeVersion: savedVersion,
    failedRun: () => readRunFile(failedFile),
  });
  terminal.result({ address }, [address]);
  terminal.remark(reportStrings[language ?? 'en'].playing);
  if (process.stdout.isTTY) openInBrowser(address);
  await once(server, 'close');
}

async function readRunFile(file: string): Promise<string | null> {
  try {
    const found = await stat(file);
    return found.isFile() && found.size <= runLimits.bytes ? await readFile(file, 'utf8') : null;
  } catch {
    return null;
  }
}

/** Fails silently, because the URL has already been printed. */
function openInBrowser(address: string): void {
  const { platform, env } = process;
  // Without a desktop, `xdg-open` would start a text-mode browser.
  if (platform === 'linux' && !env['DISPLAY'] && !env['WAYLAND_DISPLAY']) return;
  const opener = platform === 'win32' ? 'explorer.exe' : platform === 'darwin' ? 'open' : 'xdg-open';
  spawn(opener, [address], { stdio: 'ignore', detached: true })
    .on('error', () => undefined)
    .unref();
}
