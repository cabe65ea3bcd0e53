import { SvelteMap } from 'svelte/reactivity';
import type {
  DoubtLine,
  FoundTextLine,
  InboxDeletion,
  InboxMention,
  InboxTask,
  PartialList,
  TaskLine,
  TwoVersionsLine,
} from '../../../src/api/contract.ts';
import { compareMentions, compareTasks, inboxRows } from '../../../src/api/notes/inbox-order.ts';
import { privateFolder, type GroupFolder } from '../../../src/api/shell/groups.ts';
import type { MemberConnection } from '../../client/rpc.ts';
import { Query } from '../../ui/query.svelte.ts';
import type { GroupsState, OtherGroupClient } from '../group/groups-state.svelte.ts';
import { NoteQuery } from './note-query.svelte.ts';

export type InGroup<Line> = Line & { readonly folder: GroupFolder };

interface ForMeLines {
  readonly recovered: FoundTextLine;
  readonly deletions: InboxDeletion;
  readonly warnings: DoubtLine | TwoVersionsLine;
  readonly mentions: InboxMention;
  readonly mine: InboxTask | TaskLine;
  readonly others: TaskLine;
  readonly done: InboxMention;
}

/** Items from one note that are shown and marked as done together. */
export type ForMeRow<Line = TaskLine | InboxMention> = readonly [InGroup<Line>, ...InGroup<Line>[]];

/** Who deleted a note: the user on another laptop, or someone else. */
export type DeletionKind = 'own' | 'others';

type ForMeList = keyof ForMeLines;
type GroupLists = { readonly [List in ForMeList]: PartialList<ForMeLines[List]> };
type MergedLists = { readonly [List in ForMeList]: PartialList<InGroup<ForMeLines[List]>> };

interface GroupAnswer {
  readonly lists: GroupLists;
  /** False while the member is still reading older notes, or other people's tasks haven't loaded. */
  readonly isComplete: boolean;
}

const noLines: PartialList<never> = { lines: [], total: 0 };
const firstLines = 25;
const moreLines = 200;
/** Time budgets for the first response: one for reading notes, and one for the task list that reuses that work. */
const firstReadingMs = 500;
const firstListingMs = 60;
/** The polling interval for other groups. Only the current group sends an event for every change. */
const otherGroupsMs = 5_000;

/** An in-memory cache, shown when the page reopens until fresh results arrive. It is never written to disk. */
const lastAnswers = new SvelteMap<GroupFolder, GroupAnswer>();
const forgetAnswers = (): void => lastAnswers.clear();

/**
 * The lists on the "For me" page, merged from all groups. Groups are queried independently, so an unresponsive one
 * doesn't delay the others. Lists are paginated, so that thousands of tasks don't slow down the page.
 */
export class ForMeState {
  readonly #connection: MemberConnection;
  readonly #groups: GroupsState;
  readonly #shownQuery: NoteQuery<GroupAnswer>;
  readonly #queries = new SvelteMap<GroupFolder, Query<GroupAnswer>>();
  readonly #limits = $state({
    recovered: firstLines,
    deletions: firstLines,
    warnings: firstLines,
    mentions: firstLines,
    mine: firstLines,
    others: firstLines,
    done: firstLines,
  });
  /** Items stay marked as new for as long as the page is open. */
  readonly #openedAtMs = Date.now();
  readonly #timer = setInterval(() => this.#loadOthers(), otherGroupsMs);
  #isStopped = false;

  readonly lists: MergedLists = $derived({
    recovered: this.#merged('recovered', (a, b) => b.atMs - a.atMs),
    deletions: this.#merged('deletions', compareMentions),
    warnings: this.#merged('warnings', () => 0),
    mentions: this.#merged('mentions', compareMentions, inboxRows),
    mine: this.#merged('mine', compareTasks),
    others: this.#merged('others', compareTasks),
    done: this.#merged('done', compareMentions, inboxRows),
  });

  constructor(connection: MemberConnection, groups: GroupsState) {
    this.#connection = connection;
    this.#groups = groups;
    this.#shownQuery = new NoteQuery(connection, this.#questionFor(groups.shown));
    this.#queries.set(groups.shown, this.#shownQuery);
    // This outlasts the page, like the cache, which must not show the lines of an erased note.
    connection.on('bin', forgetAnswers);
  }

  /** Whether any group has yet to finish responding or fail. */
  get isReading(): boolean {
    return this.#folders.some((folder) => {
      const { answer = null, failure = null } = this.#queries.get(folder) ?? {};
      return failure === null && answer?.isComplete !== true;
    });
  }

  /** The groups whose last query failed. */
  get failed(): readonly GroupFolder[] {
    return this.#folders.filter((folder) => (this.#queries.get(folder)?.failure ?? null) !== null);
  }

  stop(): void {
    this.#isStopped = true;
    this.#shownQuery.stop();
    clearInterval(this.#timer);
  }

  load(): void {
    void this.#shownQuery.load();
    this.#loadOthers();
  }

  /** Queries the groups that have just opened or have new items. */
  groupsChanged(): void {
    for (const { folder, state, newLines } of this.#groups.lines)
      if (state === 'open' && (newLines > 0 || !this.#queries.has(folder))) void this.#load(folder);
  }

  showMore(list: ForMeList): void {
    this.#limits[list] += moreLines;
    this.load();
  }

  /** Ticks tasks in their note, or marks mentions on this laptop. */
  async setDone(row: ForMeRow, done: boolean): Promise<void> {
    const { note, folder } = row[0];
    const member = this.#memberOf(folder);
    try {
      for (const line of row)
        if ('task' in line) await member.call('tasks.tick', { note, task: line.task, done });
        else await member.call('inbox.setDone', { note, mention: line.mention, done });
    } finally {
      await this.#load(folder);
    }
  }

  /** Dismisses the given lines, or all deletions. */
  async dismiss(lines: readonly InGroup<InboxDeletion>[] | 'all'): Promise<void> {
    for (const folder of this.#folders) {
      const listed =
        (lines === 'all'
          ? this.#queries.get(folder)?.answer?.lists.deletions.lines
          : lines.filter((line) => line.folder === folder)) ?? [];
      if (listed.length === 0) continue;
      const chosen =
        lines === 'all' ? {} : { notes: listed.flatMap((line) => ('notes' in line ? line.notes : line.note)) };
      await this.#memberOf(folder).call('inbox.dismiss', chosen);
      await this.#load(folder);
    }
  }

  get #folders(): readonly GroupFolder[] {
    return [this.#groups.shown, ...this.#groups.openOthers];
  }

  #memberOf(folder: GroupFolder): OtherGroupClient {
    return folder === this.#groups.shown ? this.#connection : this.#groups.memberOf(folder);
  }

  #loadOthers(): void {
    for (const folder of this.#groups.openOthers) void this.#load(folder);
  }

  #load(folder: GroupFolder): Promise<void> {
    const query = this.#queries.get(folder) ?? new Query(this.#questionFor(folder));
    this.#queries.set(folder, query);
    return query.load();
  }

  #merged<List extends ForMeList>(
    list: List,
    compare: (a: ForMeLines[List], b: ForMeLines[List]) => number,
    toRows = (lines: InGroup<ForMeLines[List]>[]) => lines.map((line) => [line]),
  ): PartialList<InGroup<ForMeLines[List]>> {
    const lines: InGroup<ForMeLines[List]>[] = [];
    let total = 0;
    for (const folder of this.#folders) {
      const answer = this.#queries.get(folder)?.answer ?? null;
      const part = (answer ?? lastAnswers.get(folder))?.lists[list];
      for (const line of part?.lines ?? []) lines.push({ ...line, folder, ...(answer === null && { isNew: false }) });
      total += part?.total ?? 0;
    }
    return { lines: toRows(lines.sort(compare)).slice(0, this.#limits[list]).flat(), total };
  }

  /** Returns a group's query function. With thousands of notes to scan, its first response only covers the most recent. */
  #questionFor(folder: GroupFolder): () => Promise<GroupAnswer> {
    let hasAsked = false;
    return async () => {
      const isFirst = !hasAsked;
      hasAsked = true;
      const answer = await this.#ask(folder, isFirst);
      lastAnswers.set(folder, answer);
      if (this.#isStopped) return answer;
      if (!answer.isComplete) setTimeout(() => void this.#load(folder));
      // Don't mark items as seen while the window is in the background.
      else if (document.hasFocus()) await this.#memberOf(folder).call('inbox.see', {});
      return answer;
    };
  }

  async #ask(folder: GroupFolder, isFirst: boolean): Promise<GroupAnswer> {
    const member = this.#memberOf(folder);
    const limit = Math.max(...Object.values(this.#limits));
    const reading = isFirst ? { withinMs: firstReadingMs } : {};
    const [{ tasks: mine, mentions, done, deletions, recovered, isComplete }, merged, unmerged] = await Promise.all([
      member.call('inbox.list', { limit, groupsReviews: true, newSinceMs: this.#openedAtMs, ...reading }),
      member.call('doubts.list', { mine: true, limit }),
      member.call('doubts.versions', { mine: true, limit }),
    ]);
    const warnings = { lines: [...unmerged.versions, ...merged.doubts], total: unmerged.total + merged.total };
    const own = { recovered, deletions, warnings, mentions, mine, done };
    // Other people's tasks are collapsed at the bottom of the page, so they can wait for the second response.
    if (isFirst && folder !== privateFolder)
      return { lists: { ...own, others: lastAnswers.get(folder)?.lists.others ?? noLines }, isComplete: false };
    const listing = isComplete ? {} : { withinMs: firstListingMs };
    const rest = await member.call('tasks.list', { others: true, limit, ...listing });
    const lists = { ...own, others: { lines: rest.tasks, total: rest.total } };
    return { lists: folder === privateFolder ? withAllTasksMine(lists) : lists, isComplete };
  }
}

/** The user's own deletions are sorted last, so any lines that have yet to load follow the last one that has. */
export function splitDeletions({
  lines,
  total,
}: MergedLists['deletions']): Record<DeletionKind, MergedLists['deletions']> {
  const own = lines.filter(({ isOwn }) => isOwn === true);
  const others = lines.filter(({ isOwn }) => isOwn !== true);
  const ownTotal = own.length === 0 ? 0 : total - others.length;
  return { own: { lines: own, total: ownTotal }, others: { lines: others, total: total - ownTotal } };
}

/** In private notes, every task is the user's own. */
function withAllTasksMine(lists: GroupLists): GroupLists {
  const { mine, others } = lists;
  const all = { lines: [...mine.lines, ...others.lines], total: mine.total + others.total };
  return { ...lists, mine: all, others: noLines };
}
