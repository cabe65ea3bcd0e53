/** The page's client for `raftpad check --play`. Paths are relative, because the page's URL contains the secret. */
import type { CheckStage } from '../../../src/api/checked-run/checked-run.ts';
import { playPaths, type PlayAnswer, type PlayRequest, type ScenesAnswer } from '../../../src/api/checked-run/play.ts';

export const sendPlayRequest = (request: PlayRequest): Promise<PlayAnswer | null> => post(playPaths.request, request);

export const fetchScenes = (stage: CheckStage, signal: AbortSignal): Promise<ScenesAnswer | null> =>
  post(playPaths.scenes, { stage }, signal);

/** Returns a version string that changes with the student's code, or null if the CLI has exited. */
export async function fetchCodeVersion(): Promise<string | null> {
  return (await (await fetchBody(playPaths.codeVersion))?.text()) ?? null;
}

/** Calls `refresh` now and then every second, until the returned function is called. */
export function pollCode(refresh: () => Promise<void>): () => void {
  const timer = setInterval(() => void refresh(), 1_000);
  void refresh();
  return () => clearInterval(timer);
}

/** Returns the file that the last failed check wrote to the CLI's working directory, or null. */
export const fetchFailedRun = (): Promise<Blob | null> => fetchBody(playPaths.failedRun);

async function post<Answer>(path: string, request: object, signal: AbortSignal | null = null): Promise<Answer | null> {
  const headers = { 'Content-Type': 'application/json' };
  const body = await fetchBody(path, { method: 'POST', headers, body: JSON.stringify(request), signal });
  return body && (JSON.parse(await body.text()) as Answer);
}

/** Returns null if the request is aborted or rejected, the CLI has exited, or there is no content. */
async function fetchBody(path: string, request?: RequestInit): Promise<Blob | null> {
  try {
    const response = await fetch(path, request);
    return response.status === 200 ? await response.blob() : null;
  } catch {
    return null;
  }
}
