/** Locks down the page: no navigation, new windows or requests to other origins, and no permission but to copy. */
import { app, type Session } from 'electron';
import { appOrigin } from './app-protocol.ts';

/** Restricts all pages and sessions that are created later, so call it before the first one. */
export function restrictPages(): void {
  app.on('web-contents-created', (_event, contents) => {
    contents.on('will-navigate', (event, url) => {
      // Only reloading is allowed.
      if (url !== contents.getURL() || !isAppUrl(url)) event.preventDefault();
    });
    contents.on('will-redirect', (event) => event.preventDefault());
    contents.on('will-attach-webview', (event) => event.preventDefault());
    contents.setWindowOpenHandler(() => ({ action: 'deny' }));
  });
  // macOS has its own dictionaries. Elsewhere `renderer/editor/spelling/` checks the spelling.
  if (process.platform !== 'darwin') app.on('session-created', disableSpellChecker);
  app.on('certificate-error', (event, _contents, _url, _error, _certificate, decide) => {
    event.preventDefault();
    decide(false);
  });
}

export function restrictSession(session: Session): void {
  session.setPermissionRequestHandler((_contents, permission, decide, { requestingUrl }) =>
    // Writing an image to the clipboard. Reading it is a different permission.
    decide(permission === 'clipboard-sanitized-write' && isAppUrl(requestingUrl)),
  );
  session.setPermissionCheckHandler(() => false);
  session.setDevicePermissionHandler(() => false);
  session.on('will-download', (event) => event.preventDefault());
  session.webRequest.onBeforeRequest((details, decide) =>
    decide({ cancel: !isAppUrl(details.url) && !isDeveloperTools(details.url) }),
  );
}

/** Each session downloads a dictionary from Google for each of its languages, even without a page and with the checker off. */
function disableSpellChecker(session: Session): void {
  session.setSpellCheckerLanguages([]);
  session.setSpellCheckerEnabled(false);
}

export function isAppUrl(url: string): boolean {
  return url.startsWith(`${appOrigin}/`);
}

export function isDeveloperTools(url: string): boolean {
  return url.startsWith('devtools://');
}
