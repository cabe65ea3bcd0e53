/** Connects the app to `npm run dev`. Only the bundle `.dev-main` contains this folder, and that bundle is never packaged. */
import { randomBytes } from 'node:crypto';
import type { Session } from 'electron';
import { imageAt } from '../../src/api/attachments/attachments.ts';
import { diagramAt } from '../../src/api/shell/diagram-address.ts';
import type { Groups } from '../member/groups.ts';
import { handleAppRequest, appOrigin, contentSecurityPolicy } from '../window/app-files.ts';
import { quitWithParent } from '../window/demo-app.ts';
import { isDeveloperTools, isAppUrl } from '../window/restrictions.ts';

/** Call this after the session is set up, and before the window opens. `build/dev/dev-app.ts` is the other end. */
export function enterDevelopmentMode(session: Session, groups: Groups): void {
  const server = `127.0.0.1:${Number(process.env['RAFTPAD_DEV_PORT'])}`;
  session.protocol.unhandle('app');
  session.protocol.handle('app', (request) => {
    const address = request.url.slice(appOrigin.length + 1);
    const isNoteContent = imageAt(address) !== null || diagramAt(address) !== null;
    return isNoteContent
      ? handleAppRequest(request.url, '', groups.folders.pathOf(groups.folders.shown))
      : fetchFromVite(server, address, request);
  });
  session.webRequest.onBeforeRequest(({ url }, decide) =>
    decide({ cancel: !isAppUrl(url) && !isDeveloperTools(url) && !url.startsWith(`ws://${server}/`) }),
  );

  process.on('message', (message) => {
    if (message === 'restart-members') restartMembers(groups);
  });
  quitWithParent();
}

/** A development build cannot start without its server, and must not replace the login item of the real app. */
export const noLoginItem = {
  isOn: (): boolean => false,
  set(): void {
    throw new Error('A development build cannot start at login.');
  },
};

/** Applies the production policy, plus Vite's WebSocket, so that violations already show up during development. */
async function fetchFromVite(server: string, address: string, request: Request): Promise<Response> {
  const response = await fetch(`http://${server}/${address}`, {
    headers: { Accept: request.headers.get('Accept') ?? '*/*' },
  });
  const type = response.headers.get('Content-Type') ?? 'text/plain';
  const nonce = randomBytes(16).toString('base64');
  const policy = `${contentSecurityPolicy(nonce)}; connect-src ws://${server}`;
  const body = type.startsWith('text/html')
    ? (await response.text()).replaceAll('%CSP_NONCE%', nonce)
    : await response.arrayBuffer();
  return new Response(body, {
    status: response.status,
    headers: { 'Content-Type': type, 'Content-Security-Policy': policy },
  });
}

function restartMembers(groups: Groups): void {
  for (const [folder, member] of groups.running) {
    void member.stop().then(() => {
      if (!groups.isStopping && groups.running.get(folder) === member) member.resume();
    });
  }
}
