/** The way from the page to `raftpad check --play`. The address of the page contains the secret, so the paths are relative. */
import type { CheckStage } from '../../../src/api/checked-run/checked-run.ts';
import { playPaths, type PlayAnswer, type PlayRequest, type ScenesAnswer } from '../../../src/api/checked-run/play.ts';

export const askCommand = (request: PlayRequest): Promise<PlayAnswer | null> => post(playPaths.request, request);

export const askForScenes = (stage: CheckStage, signal: AbortSignal): Promise<ScenesAnswer | null> =>
  post(playPaths.scenes, { stage }, signal);

/** Returns a text that changes with the student's code, or null if the command has ended. */
export async function fetchCodeVersion(): Promise<string | null> {
  return (await (await fetchBody(playPaths.codeVersion))?.text()) ?? null;
}

/** Returns the file that the last failed check has written in the folder of the command, or null. */
export const fetchFailedRun = (): Promise<Blob | null> => fetchBody(playPaths.failedRun);

async function post<Answer>(path: string, request: object, signal: AbortSignal | null = null): Promise<Answer | null> {
  const headers = { 'Content-Type': 'application/json' };
  const body = await fetchBody(path, { method: 'POST', headers, body: JSON.stringify(request), signal });
  return body && (JSON.parse(await body.text()) as Answer);
}

/** Returns null if the command has ended, refuses the request, or has nothing to send, and after an abort. */
async function fetchBody(path: string, request?: RequestInit): Promise<Blob | null> {
  try {
    const response = await fetch(path, request);
    return response.status === 200 ? await response.blob() : null;
  } catch {
    return null;
  }
}
