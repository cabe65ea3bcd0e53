import type { MentionLine, TaskLine } from '../../../src/api/contract.ts';
import type { MemberConnection } from '../../client/rpc.ts';
import { NoteQuery } from './note-query.svelte.ts';

export interface PartialList<Line> {
  readonly lines: readonly Line[];
  readonly total: number;
}

interface ForMeLists {
  readonly mine: PartialList<TaskLine>;
  readonly mentions: PartialList<MentionLine>;
  readonly others: PartialList<TaskLine>;
}

const firstLines = 25;
const moreLines = 200;

/** The lists of the page "For me". Each begins with a few lines, so that thousands of tasks do not delay the page. */
export class ForMeState {
  readonly query: NoteQuery<ForMeLists>;
  readonly #connection: MemberConnection;
  readonly #limits = { mine: firstLines, mentions: firstLines, others: firstLines };

  constructor(connection: MemberConnection) {
    this.#connection = connection;
    this.query = new NoteQuery(connection, () => this.#ask());
  }

  showMore(list: keyof ForMeLists): void {
    this.#limits[list] += moreLines;
    void this.query.load();
  }

  async setDone({ note, task }: TaskLine, done: boolean): Promise<void> {
    await this.#connection.call('tasks.tick', { note, task, done }).finally(() => this.query.load());
  }

  /** One call after the other, because the first one reads the texts for all. */
  async #ask(): Promise<ForMeLists> {
    const mine = await this.#connection.call('tasks.list', { mine: true, limit: this.#limits.mine });
    const [others, mentions] = await Promise.all([
      this.#connection.call('tasks.list', { others: true, limit: this.#limits.others }),
      this.#connection.call('mentions.list', { limit: this.#limits.mentions }),
    ]);
    return {
      mine: { lines: mine.tasks, total: mine.total },
      mentions: { lines: mentions.mentions, total: mentions.total },
      others: { lines: others.tasks, total: others.total },
    };
  }
}
