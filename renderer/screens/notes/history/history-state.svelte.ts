import type { VersionLine } from '../../../../src/api/contract.ts';
import { failureCode } from '../../../client/failure.ts';
import type { FailureCode, MemberConnection } from '../../../client/rpc.ts';

/** What to compare against. A number is a version's `index`. */
export type Comparison = 'previous' | 'nothing' | number;

export interface VersionView {
  readonly line: VersionLine;
  readonly text: string;
  /** The text to compare with. */
  readonly other: string;
}

/** A note's versions, and which one is being viewed. */
export class HistoryState {
  readonly #connection: MemberConnection;
  readonly #note: string;
  #versions = $state.raw<readonly VersionLine[] | null>(null);
  #selected = $state<number | null>(null);
  #comparison = $state<Comparison>('previous');
  #shown = $state.raw<VersionView | null>(null);
  #failure = $state.raw<FailureCode | null>(null);
  #isListOutdated = false;
  #isOutdated = false;
  #isLoading = false;

  constructor(connection: MemberConnection, note: string) {
    this.#connection = connection;
    this.#note = note;
  }

  /** Newest first, or null until loaded. */
  get versions(): readonly VersionLine[] | null {
    return this.#versions;
  }

  /** The selected version's position in `versions`, or -1 if the note itself is shown. */
  get position(): number {
    return this.#versions?.findIndex(({ index }) => index === this.#selected) ?? -1;
  }

  get comparison(): Comparison {
    const chosen = this.#comparison;
    const isGone = typeof chosen === 'number' && this.#versions?.some(({ index }) => index === chosen) !== true;
    return isGone ? 'previous' : chosen;
  }

  set comparison(comparison: Comparison) {
    this.#comparison = comparison;
    void this.#update();
  }

  /** The displayed version, which lags behind the selection until its text has loaded. */
  get shown(): VersionView | null {
    return this.#selected === null ? null : this.#shown;
  }

  get failure(): FailureCode | null {
    return this.#failure;
  }

  select(version: VersionLine | null): void {
    this.#selected = version?.index ?? null;
    void this.#update();
  }

  reload(): void {
    this.#isListOutdated = true;
    void this.#update();
  }

  /** Runs one request at a time, so that a fast slider skips versions instead of queueing them. */
  async #update(): Promise<void> {
    this.#isOutdated = true;
    if (this.#isLoading) return;
    this.#isLoading = true;
    while (this.#isOutdated) {
      this.#isOutdated = false;
      try {
        await this.#load();
        this.#failure = null;
      } catch (error) {
        this.#shown = null;
        this.#failure = failureCode(error);
      }
    }
    this.#isLoading = false;
  }

  async #load(): Promise<void> {
    if (this.#isListOutdated) {
      this.#isListOutdated = false;
      this.#versions = (await this.#connection.call('history.list', { note: this.#note, local: true })).versions;
    }
    const line = this.#versions?.[this.position];
    this.#shown = line === undefined ? null : await this.#textsOf(line);
  }

  async #textsOf(line: VersionLine): Promise<VersionView> {
    const { comparison } = this;
    const otherIndex = comparison === 'previous' ? this.#versions?.[this.position + 1]?.index : comparison;
    const text = await this.#read(line.index);
    return { line, text, other: typeof otherIndex === 'number' ? await this.#read(otherIndex) : text };
  }

  async #read(index: number): Promise<string> {
    return (await this.#connection.call('history.read', { note: this.#note, index, local: true })).text;
  }
}
