/**
 * The entry point of the app's window, a sandboxed Svelte page with no direct access to files or the network. It calls
 * its member over a message port (`client/`), and the main process through `window.raftpad`.
 *
 * `state/` holds the reactive state, `screens/` renders it with the generic controls in `ui/`, and `editor/` wraps
 * CodeMirror. A page shows one group at a time, and reloads to switch groups.
 */
import '@fontsource-variable/inter/index.css';
import '@fontsource-variable/inter/wght-italic.css';
import { mount } from 'svelte';
import { i18n } from './i18n/i18n.svelte.ts';
import { loadTranslations } from './i18n/needed-languages.ts';
import App from './App.svelte';
import './app.css';
import { AppState } from './state/app-state.svelte.ts';
import { listenForMemberPort } from './client/member-port.ts';
import { lastCutMemory } from './editor/comments/clipboard.ts';
import { lastCopyMemory } from './editor/paste/references/copied-passage.ts';
import { runMenuCommand } from './screens/commands/commands.ts';
import { guardDoubleClicks } from './ui/input/double-clicks.ts';
import { guardFieldUndo } from './ui/input/field-undo.ts';
import { keepFocus } from './ui/input/keep-focus.ts';
import { copyWithoutIsolation } from './ui/input/plain-copies.ts';
import { guardMiddleClicks } from './ui/input/middle-clicks.ts';
import { keepAcrossReload } from './ui/keep-across-reload.ts';

const target = document.getElementById('app');
if (target === null) throw new Error('index.html has no #app element');

guardDoubleClicks();
guardMiddleClicks();
guardFieldUndo();
copyWithoutIsolation();
keepFocus(target);
// No top-level `await`: the lazily loaded translations import this script, so it would deadlock.
void loadTranslations(i18n.language, 'plain').then(() => start(target));

function start(target: HTMLElement): void {
  const app = new AppState(window.raftpad);
  const isClosing = (): boolean => app.closing.step.type === 'closing';
  keepAcrossReload('raftpad.lastCopy', lastCopyMemory, isClosing);
  keepAcrossReload('raftpad.lastCut', lastCutMemory, isClosing);
  window.raftpad.onMenuCommand((command) => runMenuCommand(app, command));
  // Listen first, then ask: the shell answers with a port, and with a fresh one after every restart of the member.
  listenForMemberPort((port) => app.connection.connect(port));
  // Query the shell while the first screen renders.
  void app.startup.run();
  mount(App, { target, props: { app } });
}
