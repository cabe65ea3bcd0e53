/** Registers the scheme `app://raftpad/` with Electron. */
import { protocol, type Session } from 'electron';
import { handleAppRequest, appOrigin } from './app-files.ts';

export { appOrigin };
export const startPage = `${appOrigin}/index.html`;

/** Must run before the app is ready. */
export function registerAppScheme(): void {
  protocol.registerSchemesAsPrivileged([
    { scheme: 'app', privileges: { standard: true, secure: true, supportFetchAPI: true, codeCache: true } },
  ]);
}

/** `dataDirectory` returns the current group's folder. */
export function serveApp(session: Session, rendererDirectory: string, dataDirectory: () => string): void {
  session.protocol.handle('app', ({ url }) => handleAppRequest(url, rendererDirectory, dataDirectory()));
}
