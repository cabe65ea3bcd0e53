/** All restrictions of the page: no navigation, no new windows, no permissions, no requests to other origins. */
import { app, type Session } from 'electron';
import { appOrigin } from './app-protocol.ts';

/** Restricts all pages that are created later, so call it before the first one. */
export function restrictPages(): void {
  app.on('web-contents-created', (_event, contents) => {
    contents.on('will-navigate', (event, url) => {
      // Only reloading is allowed.
      if (url !== contents.getURL() || !isOwn(url)) event.preventDefault();
    });
    contents.on('will-redirect', (event) => event.preventDefault());
    contents.on('will-attach-webview', (event) => event.preventDefault());
    contents.setWindowOpenHandler(() => ({ action: 'deny' }));
  });
  app.on('certificate-error', (event, _contents, _url, _error, _certificate, decide) => {
    event.preventDefault();
    decide(false);
  });
}

export function restrictSession(session: Session): void {
  session.setPermissionRequestHandler((_contents, _permission, decide) => decide(false));
  session.setPermissionCheckHandler(() => false);
  session.setDevicePermissionHandler(() => false);
  session.on('will-download', (event) => event.preventDefault());
  session.webRequest.onBeforeRequest((details, decide) =>
    decide({ cancel: !isOwn(details.url) && !isDeveloperTools(details.url) }),
  );
  // macOS has its own dictionaries. Elsewhere Chromium would download them, so `renderer/editor/spelling/` checks instead.
  session.setSpellCheckerEnabled(process.platform === 'darwin');
}

export function isOwn(url: string): boolean {
  return url.startsWith(`${appOrigin}/`);
}

function isDeveloperTools(url: string): boolean {
  return url.startsWith('devtools://');
}
