import type { LastAnswers } from '../../src/api/shell/last-answers.ts';
import type { Shell } from '../../src/api/shell/shell.ts';
import { failureCode } from '../client/failure.ts';
import type { MemberConnection } from '../client/rpc.ts';
import { migrateReadingPositions } from '../editor/reading-position.ts';
import { i18n } from '../i18n/i18n.svelte.ts';
import type { OpenNotes } from '../session/open-notes.ts';
import type { ToastState } from '../ui/feedback/toast-state.svelte.ts';
import { compactLocalStorage } from '../ui/window-memory.ts';
import type { EarlyStart } from './early-start.svelte.ts';
import type { GroupsState } from './group/groups-state.svelte.ts';
import type { MemberState } from './group/member-state.svelte.ts';
import { rememberedNotes } from './notes/panes.svelte.ts';
import type { SeenTexts } from './notes/seen-texts.ts';
import { placeholderNoteId, type UnsentInput } from './notes/unsent-input.ts';
import type { ProjectorState } from './projector-state.svelte.ts';
import type { SettingsState } from './settings-state.svelte.ts';

interface StartingWindow {
  readonly shell: Shell;
  readonly connection: Pick<MemberConnection, 'onConnected'>;
  readonly settings: Pick<SettingsState, 'load'>;
  readonly groups: Pick<GroupsState, 'load'>;
  readonly projector: Pick<ProjectorState, 'load'>;
  readonly member: Pick<MemberState, 'start' | 'process' | 'status'>;
  readonly earlyStart: Pick<EarlyStart, 'begin'>;
  readonly openNotes: Pick<OpenNotes, 'prepare'>;
  readonly unsent: Pick<UnsentInput, 'load' | 'has'>;
  readonly seenTexts: Pick<SeenTexts, 'load'>;
  readonly toast: Pick<ToastState, 'show'>;
  isChoosingTemplate: boolean;
}

/** Loads, in the right order, what the page needs before it can show a note. */
export class Startup {
  readonly #window: StartingWindow;
  #isUnsentLoaded = $state(false);
  #wasBeforeMember = $state(false);

  constructor(window: StartingWindow) {
    this.#window = window;
    // If the connection drops, the next one retries.
    window.connection.onConnected(() => void this.#loadUnsent().catch(() => undefined));
  }

  /** Editors wait for this, because they are initialised with unsent input and the last viewed text. */
  get isUnsentLoaded(): boolean {
    return this.#isUnsentLoaded;
  }

  /** Whether the window is waiting for the member to start so that it can reopen its notes. */
  get isResuming(): boolean {
    return this.#wasBeforeMember && this.#window.member.status === null && rememberedNotes().length > 0;
  }

  async run(): Promise<void> {
    const { shell, settings, groups, projector, openNotes, member } = this.#window;
    // Load the settings first, because an editor keeps the translations that it was created with.
    const loads = [settings.load(), groups.load(), projector.load()];
    const [answers] = await Promise.all([shell.lastAnswers(), ...loads]);
    if (answers !== null) await this.#startEarly(JSON.parse(answers) as LastAnswers);
    for (const note of rememberedNotes()) openNotes.prepare(note);
    await member.start();
    this.#wasBeforeMember = member.process.type === 'starting';
  }

  /** Resolves once the note is on the screen. Until then, the member may be leaving the processor to this page. */
  async #startEarly(answers: LastAnswers): Promise<void> {
    this.#window.earlyStart.begin(answers);
    this.#showUnsent();
    await new Promise((resolve) => requestIdleCallback(resolve, { timeout: 500 }));
  }

  async #loadUnsent(): Promise<void> {
    const { unsent, toast } = this.#window;
    const seen = this.#loadSeenTexts();
    await unsent.load().catch((error: unknown) => {
      if (failureCode(error) !== 'file-unreadable') throw error;
      toast.show(i18n.messages.process.unsentUnreadable);
    });
    await seen;
    this.#showUnsent();
  }

  #showUnsent(): void {
    this.#isUnsentLoaded = true;
    if (this.#window.unsent.has(placeholderNoteId)) this.#window.isChoosingTemplate = true;
  }

  /** If the texts cannot be read, See changes starts afresh. */
  async #loadSeenTexts(): Promise<void> {
    const { seenTexts, shell } = this.#window;
    const hasMovedTexts = await seenTexts.load().catch(() => false);
    if (migrateReadingPositions() || hasMovedTexts) await compactLocalStorage(shell).catch(reportError);
  }
}
