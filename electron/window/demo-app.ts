/** Supports the scripts that run several apps side by side: `raftpad demo` and `npm run dev`. */
import { app, screen } from 'electron';

/** `RAFTPAD_DEMO_TILE=1/3` marks the second of three apps. Call this before the window opens. */
export function joinDemoIfAsked(): void {
  const tileMatch = /^(\d)\/([1-9])$/.exec(process.env['RAFTPAD_DEMO_TILE'] ?? '');
  if (tileMatch === null) return;
  const position = Number(tileMatch[1]);
  const count = Number(tileMatch[2]);
  app.once('browser-window-created', (_event, window) => setImmediate(() => tile(window, position, count)));
  // Development mode does this for every app, tiled or not.
  if (!__DEVELOPMENT__) quitWithParent();
}

/** The IPC channel also closes if the script is killed, so no app is left behind. */
export function quitWithParent(): void {
  if (process.connected) process.once('disconnect', () => app.quit());
  else setImmediate(() => app.quit());
}

/** Places the window in one of `count` columns, which overlap on a narrow screen. */
function tile(window: Electron.BrowserWindow, position: number, count: number): void {
  const area = screen.getPrimaryDisplay().workArea;
  const [minWidth = 0] = window.getMinimumSize();
  const width = Math.max(minWidth, Math.floor(area.width / count));
  const step = (area.width - width) / Math.max(1, count - 1);
  window.setBounds({ x: area.x + Math.round(position * step), width });
}
