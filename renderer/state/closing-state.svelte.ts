import type { GroupFolder } from '../../src/api/shell/groups.ts';
import type { Arrival, ClosingScope, Shell, ShellParams } from '../../src/api/shell/shell.ts';
import type { HostedGuests } from './group/groups-state.svelte.ts';
import type { OpenNotes } from './sync/open-notes.ts';

type UnkeptTexts = ReturnType<OpenNotes['unsettled']>;
type ClosingShell = Pick<Shell, 'onClosing' | 'closing' | 'showGroup'>;

export type ClosingStep =
  | { readonly type: 'open' }
  /** Some text exists only in this window, and the person decides about it. */
  | { readonly type: 'unkept'; readonly texts: UnkeptTexts; readonly isSwitch: boolean }
  /** A switch would lose the report of an import, and the person decides. */
  | { readonly type: 'importing' }
  /** The person decides about the guests of one group, who may be gone by the next start. `later`: the further groups. */
  | { readonly type: 'guests'; readonly hosted: HostedGuests; readonly later: readonly HostedGuests[] }
  /** The person decides, once, if the member continues without a window. */
  | { readonly type: 'background' }
  /** The page is about to load again, for another group. */
  | { readonly type: 'switching' }
  /** The member stops. `isSlow`: it takes longer than anyone would wait without a word. */
  | { readonly type: 'closing'; readonly isSlow: boolean };

/** The window that closes. */
export interface ClosingWindow {
  /** True if the person must still decide about running in the background. */
  readonly isUndecided: boolean;
  /** Texts that the member has given back, and that exist only in a message of this page. */
  readonly returnedTexts: UnkeptTexts;
  readonly isImporting: boolean;
  /** Saves the unsent words of the fields. Returns them if that fails. */
  unsavedWords(): Promise<UnkeptTexts>;
  /** Resolves when no note is on its way to another group. This page does the copying. */
  copiesFinished(): Promise<void>;
  /** Returns for each group the invites of this laptop whose guests can be removed now. */
  hostedGuests(): Promise<readonly HostedGuests[]>;
  /** The last work before the window closes. */
  tidyUp(): Promise<void>;
}

/** Typed a moment ago, it is kept within this time on any disk that has room. */
const settleLimitMs = 1_000;
/** The person can go on writing while a switch waits. */
const switchLimitMs = 5_000;
const slowMs = 1_000;

/** Ends the page, because the window closes or switches to another group. Saves the text first, and asks what is needed. */
export class ClosingState {
  readonly #shell: ClosingShell;
  readonly #openNotes: Pick<OpenNotes, 'settled' | 'unsettled'>;
  readonly #window: ClosingWindow;
  #scope: ClosingScope = 'app';
  /** The switch that waits for unsaved text. Null: there is none, or the window closes. */
  #switch: ShellParams<'showGroup'> | null = null;
  #step = $state.raw<ClosingStep>({ type: 'open' });

  constructor(shell: ClosingShell, openNotes: Pick<OpenNotes, 'settled' | 'unsettled'>, window: ClosingWindow) {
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
    await this.#window.copiesFinished();
    const words = await this.#unsavedWords();
    const untilMs = performance.now() + switchLimitMs;
    // The editor may report one more letter between the end of a wait and the next line.
    do await this.#openNotes.settled(untilMs - performance.now());
    while (this.#openNotes.unsettled().length > 0 && performance.now() < untilMs);
    if (this.#switch !== wanted) return;
    const texts = [...this.#openNotes.unsettled(), ...this.#window.returnedTexts, ...words];
    if (texts.length > 0) this.#step = { type: 'unkept', texts, isSwitch: true };
    else if (this.#window.isImporting) this.#step = { type: 'importing' };
    else await this.proceed();
  }

  /** Continues, even if some text exists only in this window. */
  async proceed(): Promise<void> {
    if (this.#switch !== null) return await this.#leaveFor(this.#switch);
    // The cover keeps the person from typing more while the other groups answer.
    this.#step = { type: 'closing', isSlow: false };
    const hosted = await this.#window.hostedGuests();
    return await this.#askAboutGuests(hosted.filter(({ invites }) => invites.length > 0));
  }

  /** Continues closing, even if guests are still members. */
  async afterGuests(): Promise<void> {
    // The person may have cancelled while the guests were being removed.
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

  async #tidyUp(): Promise<void> {
    await Promise.race([this.#window.tidyUp(), settleLimit()]);
  }

  /** A slow member has the words already, and finishes without this page. */
  async #unsavedWords(): Promise<UnkeptTexts> {
    return (await Promise.race([this.#window.unsavedWords(), settleLimit()])) ?? [];
  }

  async stay(): Promise<void> {
    if (['open', 'switching', 'closing'].includes(this.#step.type)) return;
    this.#switch = null;
    this.#step = { type: 'open' };
    await this.#shell.closing('stay');
  }

  /** Does not wait for the member any longer. */
  async now(): Promise<void> {
    await this.#shell.closing('now');
  }

  async #begin(scope: ClosingScope): Promise<void> {
    this.#scope = scope;
    this.#switch = null;
    sendTitle();
    await this.#shell.closing('heard');
    const [words] = await Promise.all([this.#unsavedWords(), this.#openNotes.settled(settleLimitMs)]);
    const texts = [...this.#openNotes.unsettled(), ...words];
    if (texts.length === 0) return await this.proceed();
    this.#step = { type: 'unkept', texts, isSwitch: false };
    return undefined;
  }
}

const settleLimit = (): Promise<null> => new Promise((resolve) => setTimeout(() => resolve(null), settleLimitMs));

/** A typed title is sent when its field loses the focus. */
function sendTitle(): void {
  if (document.activeElement instanceof HTMLTextAreaElement) document.activeElement.blur();
}
