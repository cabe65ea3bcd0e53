/** The way from the page to `raftpad check --play`. The address of the page contains the secret, so the paths are relative. */
import { playPaths, type PlayAnswer, type PlayRequest } from '../../../src/api/checked-run/play.ts';

/** Returns null if the command has ended, or refuses the request. */
export async function askCommand(request: PlayRequest): Promise<PlayAnswer | null> {
  const headers = { 'Content-Type': 'application/json' };
  try {
    const response = await fetch(playPaths.request, { method: 'POST', headers, body: JSON.stringify(request) });
    return response.ok ? ((await response.json()) as PlayAnswer) : null;
  } catch {
    return null;
  }
}

/** Returns the file that the last failed check has written in the folder of the command, or null. */
export async function fetchFailedRun(): Promise<Blob | null> {
  try {
    const response = await fetch(playPaths.failedRun);
    return response.status === 200 ? await response.blob() : null;
  } catch {
    return null;
  }
}
