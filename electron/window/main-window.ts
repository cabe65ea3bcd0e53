import { app, type BrowserWindow } from 'electron';
import type { GroupFolder } from '../../src/api/shell/groups.ts';
import type { Arrival, ClosingAnswer, Projection, ShellEvents } from '../../src/api/shell/shell.ts';
import { channels } from '../channels.ts';
import { showContextMenus } from './context-menu.ts';
import type { Groups } from '../member/groups.ts';
import type { Messages } from '../messages.ts';
import { RestartPolicy } from '../member/restart-policy.ts';
import type { SettingsStore } from '../settings.ts';
import { WindowClosing } from './window-closing.ts';
import { destroyWindow, openWindow, type WindowOptions } from './window.ts';

interface MainWindowOptions extends WindowOptions {
  readonly groups: Groups;
  readonly settings: Pick<SettingsStore, 'current'>;
  readonly messages: () => Messages;
  readonly onCrash: (isOutOfMemory: boolean) => void;
  readonly onProjector: (isOn: boolean) => void;
}

/** The app's window. Closing it destroys it instead of hiding it, to free the page's memory. */
export class MainWindow {
  readonly #options: MainWindowOptions;
  #open: { readonly window: BrowserWindow; readonly closing: WindowClosing } | null = null;
  #arrival: Arrival | null = null;
  #projection: Projection = 'off';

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

  get projection(): Projection {
    return this.#projection;
  }

  project(projection: Projection): void {
    this.#projection = projection;
    this.#options.onProjector(projection !== 'off');
  }

  /** Opens the window, or brings it forward. Does nothing before the app is ready, and while it quits. */
  show(): void {
    if (!app.isReady() || this.#options.groups.isStopping) return;
    const window = this.current;
    if (window === null) return this.#create();
    if (window.isMinimized()) window.restore();
    // `focus` does nothing for a hidden window, and on macOS leaves another app in front.
    window.show();
  }

  /** Like `show`, but also switches to a group. If the page is showing another group, it saves its text first. */
  bringTo(folder: GroupFolder): void {
    if (this.#open?.closing.isPageListening === true) this.send('groupWanted', folder);
    else this.showGroup(folder, null);
    this.show();
  }

  showForMe(): void {
    if (this.#open?.closing.isPageListening === true) this.send('menuCommand', 'for-me');
    else this.#arrival = { type: 'for-me' };
    this.show();
  }

  /** Reloads the page, so that nothing from the previous group remains on screen. */
  showGroup(folder: GroupFolder, arrival: Arrival | null): void {
    const { groups } = this.#options;
    const page = this.current?.webContents;
    if (page !== undefined) groups.shownMember.disconnect(page);
    this.#open?.closing.pageGone();
    this.#arrival = arrival;
    page?.reload();
    groups.show(folder);
  }

  /** An arrival may contain a secret link, so it is deleted at once. */
  takeArrival(): Arrival | null {
    const arrival = this.#arrival;
    this.#arrival = null;
    return arrival;
  }

  /** The event is dropped if the window is closed. Each new page requests the current state. */
  send<E extends keyof ShellEvents>(event: E, value: ShellEvents[E]): void {
    this.current?.webContents.send(channels.event(event), value);
  }

  lastAnswers(): string | null {
    const { lastAnswers } = this.#options.groups.shownMember;
    // The user can type before the page asks for its member.
    if (lastAnswers !== null) this.#open?.closing.pageListens();
    return lastAnswers;
  }

  connectMember(): void {
    if (this.#open === null) return;
    this.#open.closing.pageListens();
    this.#options.groups.shownMember.connect(this.#open.window.webContents);
  }

  answerClosing(answer: ClosingAnswer): void {
    this.#open?.closing.answer(answer);
  }

  /** Lets the page save its text, and then quits the app. */
  closeAndQuit(): void {
    this.#open?.closing.begin('app');
  }

  #create(): void {
    const { groups, settings, messages, onCrash } = this.#options;
    const window = openWindow(this.#options);
    const page = window.webContents;
    showContextMenus(window, messages, (command) => this.send('menuCommand', command));
    const closing = new WindowClosing({
      member: groups,
      keepsRunning: () => settings.current.keepRunning === true,
      askPage: (scope) => page.send(channels.event('closing'), scope),
      close: (scope) => {
        this.#open = null;
        groups.shownMember.disconnect(page);
        destroyWindow(window, this.#options);
        if (scope === 'app') app.quit();
      },
    });
    this.#open = { window, closing };
    window.on('close', (event) => {
      event.preventDefault();
      closing.begin('window');
    });
    // A page can also close its own window, which does not fire `close`.
    window.once('closed', () => {
      this.project('off');
      if (this.current !== window) return;
      closing.pageGone();
      closing.begin('window');
      this.#open = null;
    });
    // Not `did-start-navigation`, which also fires for blocked navigations.
    page.on('did-navigate', () => {
      closing.pageGone();
      groups.shownMember.disconnect(page);
    });
    const restarts = new RestartPolicy();
    const recover = (): void => {
      if (window.isDestroyed()) return;
      if (restarts.delayAfterCrash(performance.now()) === null) closing.begin('window');
      else page.reload();
    };
    page.on('render-process-gone', (_event, { reason }) => {
      closing.pageGone();
      groups.shownMember.disconnect(page);
      if (reason === 'clean-exit' || window.isDestroyed()) return;
      onCrash(reason === 'oom');
      // Chromium is still cleaning up after the dead process. Navigating within this event crashes the main process.
      setImmediate(recover);
    });
  }
}
