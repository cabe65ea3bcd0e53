import type { DoubtLine, MentionLine, TaskLine } from '../../../src/api/contract.ts';
import type { MemberConnection } from '../../client/rpc.ts';
import { NoteQuery } from './note-query.svelte.ts';

export interface PartialList<Line> {
  readonly lines: readonly Line[];
  readonly total: number;
}

interface ForMeLists {
  readonly doubts: PartialList<DoubtLine>;
  readonly mine: PartialList<TaskLine>;
  readonly mentions: PartialList<MentionLine>;
  readonly others: PartialList<TaskLine>;
  /** False: the member is still reading older notes. */
  readonly isComplete: boolean;
}

const firstLines = 25;
const moreLines = 200;
/** The times for the first answers: one for reading notes, and one for the lists that use what was read. */
const firstReadingMs = 500;
const firstListingMs = 60;

/** A page that opens again shows these until its new answer arrives. */
const lastLists = new WeakMap<MemberConnection, ForMeLists>();

/** The lists of the page "For me". Each begins with a few lines, so that thousands of tasks do not delay the page. */
export class ForMeState {
  readonly query: NoteQuery<ForMeLists>;
  readonly #connection: MemberConnection;
  readonly #limits = { doubts: firstLines, mine: firstLines, mentions: firstLines, others: firstLines };
  #hasAsked = false;

  constructor(connection: MemberConnection) {
    this.#connection = connection;
    this.query = new NoteQuery(connection, () => this.#ask());
  }

  /** Null until the first answer in this window. */
  get lists(): ForMeLists | null {
    return this.query.answer ?? lastLists.get(this.#connection) ?? null;
  }

  stop(): void {
    this.query.stop();
    if (this.query.answer !== null) lastLists.set(this.#connection, this.query.answer);
  }

  showMore(list: Exclude<keyof ForMeLists, 'isComplete'>): void {
    this.#limits[list] += moreLines;
    void this.query.load();
  }

  async setDone({ note, task }: TaskLine, done: boolean): Promise<void> {
    await this.#connection.call('tasks.tick', { note, task, done }).finally(() => this.query.load());
  }

  /** The first call reads the texts for the tasks and mentions. With thousands of unread texts, the lines of the latest ones appear first. */
  async #ask(): Promise<ForMeLists> {
    const reading = this.#hasAsked ? {} : { withinMs: firstReadingMs };
    this.#hasAsked = true;
    const mine = await this.#connection.call('tasks.list', { mine: true, limit: this.#limits.mine, ...reading });
    const listing = mine.isComplete ? {} : { withinMs: firstListingMs };
    const [others, mentions, doubts] = await Promise.all([
      this.#connection.call('tasks.list', { others: true, limit: this.#limits.others, ...listing }),
      this.#connection.call('mentions.list', { limit: this.#limits.mentions, ...listing }),
      this.#connection.call('doubts.list', { mine: true, limit: this.#limits.doubts }),
    ]);
    if (!mine.isComplete) setTimeout(() => void this.query.load());
    return {
      doubts: { lines: doubts.doubts, total: doubts.total },
      mine: { lines: mine.tasks, total: mine.total },
      mentions: { lines: mentions.mentions, total: mentions.total },
      others: { lines: others.tasks, total: others.total },
      isComplete: mine.isComplete,
    };
  }
}
