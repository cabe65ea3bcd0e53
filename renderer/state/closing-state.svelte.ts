import type { GroupFolder } from '../../src/api/shell/groups.ts';
import type { Arrival, ClosingScope, Shell, ShellParams } from '../../src/api/shell/shell.ts';
import type { HostedGuests } from './group/groups-state.svelte.ts';
import type { OpenNotes, UnsavedText } from '../session/open-notes.ts';

type UnsavedTexts = readonly UnsavedText[];
export type ClosingNotes = Pick<OpenNotes, 'settled' | 'unsettled' | 'stranded'>;
type ClosingShell = Pick<Shell, 'onClosing' | 'closing' | 'showGroup'>;

export type ClosingStep =
  | { readonly type: 'open' }
  /** Asking what to do with text that exists only in this window. */
  | { readonly type: 'unsaved'; readonly texts: UnsavedTexts; readonly isSwitch: boolean }
  /** Asking whether to switch groups, which would lose an import's report. */
  | { readonly type: 'importing' }
  /** Asking about one group's guests, who may be gone by the next launch. `later` lists the remaining groups. */
  | { readonly type: 'guests'; readonly hosted: HostedGuests; readonly later: readonly HostedGuests[] }
  /** Asking, once only, whether the member should keep running in the background. */
  | { readonly type: 'background' }
  /** The page is about to reload for another group. */
  | { readonly type: 'switching' }
  /** The member is stopping. `isSlow` is set once that has taken long enough to need a message. */
  | { readonly type: 'closing'; readonly isSlow: boolean };

/** What the closing sequence needs from the window. */
export interface ClosingWindow {
  /** Whether the user has yet to decide about running in the background. */
  readonly isUndecided: boolean;
  /** Text that the member couldn't apply, and that now exists only in a notice on this page. */
  readonly returnedTexts: UnsavedTexts;
  readonly isImporting: boolean;
  /** Saves unsent input from text fields. Returns that input if saving fails. */
  unsavedWords(): Promise<UnsavedTexts>;
  /** Resolves once the member has been sent everything that the user did while it was starting. */
  memberStarted(): Promise<void>;
  /** Resolves once this page has finished copying notes to other groups. */
  copiesFinished(): Promise<void>;
  /** Returns, per group, this laptop's invites whose guests can be removed now. */
  hostedGuests(): Promise<readonly HostedGuests[]>;
  /** Final cleanup before the window closes. */
  tidyUp(): Promise<void>;
}

/** Long enough to persist recent typing on any disk that isn't full. */
const settleLimitMs = 1_000;
/** A group switch can wait longer, since the user can keep typing meanwhile. */
const switchLimitMs = 5_000;
/** A member that takes longer than this to start is treated like one that hangs. */
const startLimitMs = 10_000;
const slowMs = 1_000;

/**
 * Shuts down the page when the window closes or switches groups. Saves text first, and prompts the user where
 * necessary.
 */
export class ClosingState {
  readonly #shell: ClosingShell;
  readonly #openNotes: ClosingNotes;
  readonly #window: ClosingWindow;
  #scope: ClosingScope = 'app';
  /** The group switch that is waiting for text to be saved, or null if there is none or the window is closing. */
  #switch: ShellParams<'showGroup'> | null = null;
  #step = $state.raw<ClosingStep>({ type: 'open' });

  constructor(shell: ClosingShell, openNotes: ClosingNotes, window: ClosingWindow) {
    this.#shell = shell;
    this.#openNotes = openNotes;
    this.#window = window;
    shell.onClosing((scope) => void this.#begin(scope));
  }

  get step(): ClosingStep {
    return this.#step;
  }

  /** Shows another group, or the same one on a new page. */
  async switchTo(folder: GroupFolder, arrival?: Arrival): Promise<void> {
    if (this.#step.type !== 'open') return;
    const wanted = { folder, arrival };
    this.#switch = wanted;
    sendTitle();
    await this.#memberStarted();
    await this.#window.copiesFinished();
    const words = await this.#unsavedWords();
    const untilMs = performance.now() + switchLimitMs;
    // Loop, because another keystroke may arrive just after a wait resolves.
    do await this.#openNotes.settled(untilMs - performance.now());
    while (this.#openNotes.unsettled().length > 0 && performance.now() < untilMs);
    if (this.#switch !== wanted) return;
    const texts = [...this.#openNotes.unsettled(), ...this.#refusedTexts(), ...words];
    if (texts.length > 0) this.#step = { type: 'unsaved', texts, isSwitch: true };
    else if (this.#window.isImporting) this.#step = { type: 'importing' };
    else await this.proceed();
  }

  /** Continues, even if some text exists only in this window. */
  async proceed(): Promise<void> {
    if (this.#switch !== null) return await this.#leaveFor(this.#switch);
    // The overlay blocks further typing while the other groups respond.
    this.#step = { type: 'closing', isSlow: false };
    const hosted = await this.#window.hostedGuests();
    return await this.#askAboutGuests(hosted.filter(({ invites }) => invites.length > 0));
  }

  /** Continues closing, even if guests are still members. */
  async afterGuests(): Promise<void> {
    // The user may have cancelled while the guests were being removed.
    if (this.#step.type === 'guests') await this.#askAboutGuests(this.#step.later);
  }

  async #leaveFor(wanted: ShellParams<'showGroup'>): Promise<void> {
    sendTitle();
    this.#step = { type: 'switching' };
    await this.#tidyUp();
    if (this.#switch === wanted) await this.#shell.showGroup(wanted);
  }

  async #askAboutGuests([hosted, ...later]: readonly HostedGuests[]): Promise<void> {
    if (hosted === undefined) await this.#askAboutBackground();
    else this.#step = { type: 'guests', hosted, later };
  }

  async #askAboutBackground(): Promise<void> {
    if (this.#scope === 'window' && this.#window.isUndecided) this.#step = { type: 'background' };
    else await this.go();
  }

  /** Closes without further questions. */
  async go(): Promise<void> {
    this.#step = { type: 'closing', isSlow: false };
    setTimeout(() => (this.#step = { type: 'closing', isSlow: true }), slowMs);
    await this.#tidyUp();
    await this.#shell.closing('go');
  }

  /** The texts that the member will never save. */
  #refusedTexts(): UnsavedTexts {
    return [...this.#openNotes.stranded(), ...this.#window.returnedTexts];
  }

  async #memberStarted(): Promise<void> {
    await Promise.race([this.#window.memberStarted(), timeout(startLimitMs)]);
  }

  async #tidyUp(): Promise<void> {
    await Promise.race([this.#window.tidyUp(), timeout(settleLimitMs)]);
  }

  /** A timeout counts as success: a slow member already has the input, and will finish saving without this page. */
  async #unsavedWords(): Promise<UnsavedTexts> {
    return (await Promise.race([this.#window.unsavedWords(), timeout(settleLimitMs)])) ?? [];
  }

  async stay(): Promise<void> {
    if (['open', 'switching', 'closing'].includes(this.#step.type)) return;
    this.#switch = null;
    this.#step = { type: 'open' };
    await this.#shell.closing('stay');
  }

  /** Closes immediately, without waiting for the member. */
  async now(): Promise<void> {
    await this.#shell.closing('now');
  }

  async #begin(scope: ClosingScope): Promise<void> {
    this.#scope = scope;
    this.#switch = null;
    sendTitle();
    // The user has seen these, but not any that are refused from now on, such as early typing in a deleted note.
    const seen = this.#refusedTexts().map(({ text }) => text);
    await this.#shell.closing('heard');
    await this.#memberStarted();
    const [words] = await Promise.all([this.#unsavedWords(), this.#openNotes.settled(settleLimitMs)]);
    const refused = this.#refusedTexts().filter(({ text }) => !seen.includes(text));
    const texts = [...this.#openNotes.unsettled(), ...refused, ...words];
    if (texts.length === 0) return await this.proceed();
    this.#step = { type: 'unsaved', texts, isSwitch: false };
    return undefined;
  }
}

const timeout = (ms: number): Promise<null> => new Promise((resolve) => setTimeout(() => resolve(null), ms));

/** Blurs the title field, which submits any typed title. */
function sendTitle(): void {
  if (document.activeElement instanceof HTMLTextAreaElement) document.activeElement.blur();
}
