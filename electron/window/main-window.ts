import { app, type BrowserWindow } from 'electron';
import type { ClosingAnswer, ShellEvents } from '../../src/api/shell/shell.ts';
import { channels } from '../channels.ts';
import { showContextMenus } from './context-menu.ts';
import type { MemberProcess } from '../member/member-process.ts';
import type { Messages } from '../messages.ts';
import { RestartPolicy } from '../member/restart-policy.ts';
import type { SettingsStore } from '../settings.ts';
import { WindowClosing } from './window-closing.ts';
import { destroyWindow, openWindow, type WindowOptions } from './window.ts';

interface MainWindowOptions extends WindowOptions {
  readonly member: MemberProcess;
  readonly settings: Pick<SettingsStore, 'current'>;
  readonly messages: () => Messages;
  readonly onCrash: (isOutOfMemory: boolean) => void;
}

/** The window of the app. A closed window is destroyed instead of hidden, so that its page frees its memory. */
export class MainWindow {
  readonly #options: MainWindowOptions;
  #open: { readonly window: BrowserWindow; readonly closing: WindowClosing } | null = null;

  constructor(options: MainWindowOptions) {
    this.#options = options;
  }

  /** Null while the window is closed. */
  get current(): BrowserWindow | null {
    return this.#open?.window ?? null;
  }

  get isFocused(): boolean {
    return this.current?.isFocused() ?? false;
  }

  /** Opens the window, or brings it forward. Does nothing before the app is ready, and while it quits. */
  show(): void {
    if (!app.isReady() || this.#options.member.isStopping) return;
    const window = this.current;
    if (window === null) return this.#create();
    if (window.isMinimized()) window.restore();
    // `focus` does nothing for a hidden window, and on macOS leaves another app in front.
    window.show();
  }

  /** A closed window misses the message. Each new page asks for the present state. */
  send<E extends keyof ShellEvents>(event: E, value: ShellEvents[E]): void {
    this.current?.webContents.send(channels.event(event), value);
  }

  connectMember(): void {
    if (this.#open === null) return;
    this.#open.closing.pageListens();
    this.#options.member.connect(this.#open.window.webContents);
  }

  answerClosing(answer: ClosingAnswer): void {
    this.#open?.closing.answer(answer);
  }

  /** Lets the page save its text, and then quits the app. */
  closeAndQuit(): void {
    this.#open?.closing.begin('app');
  }

  #create(): void {
    const { member, settings, messages, onCrash } = this.#options;
    const window = openWindow(this.#options);
    const page = window.webContents;
    showContextMenus(window, messages, () => this.send('menuCommand', 'comment'));
    const closing = new WindowClosing({
      member,
      keepsRunning: () => settings.current.keepRunning === true,
      askPage: (scope) => page.send(channels.event('closing'), scope),
      close: (scope) => {
        this.#open = null;
        member.disconnect(page);
        destroyWindow(window, this.#options);
        if (scope === 'app') app.quit();
      },
    });
    this.#open = { window, closing };
    window.on('close', (event) => {
      event.preventDefault();
      closing.begin('window');
    });
    // A page can also close its window, without the event `close`.
    window.once('closed', () => {
      if (this.current !== window) return;
      closing.pageGone();
      closing.begin('window');
      this.#open = null;
    });
    // Not `did-start-navigation`: that event also comes for a navigation that was denied.
    page.on('did-navigate', () => {
      closing.pageGone();
      member.disconnect(page);
    });
    const restarts = new RestartPolicy();
    page.on('render-process-gone', (_event, { reason }) => {
      closing.pageGone();
      member.disconnect(page);
      if (reason === 'clean-exit' || window.isDestroyed()) return;
      onCrash(reason === 'oom');
      if (restarts.delayAfterCrash(Date.now()) === null) closing.begin('window');
      else page.reload();
    });
  }
}
