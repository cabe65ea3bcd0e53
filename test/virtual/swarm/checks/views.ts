import type { Method, NoteLine, Params, Results } from '../../../../src/api/contract.ts';
import type { Laptop } from '../../support/laptop.ts';
import { clusterOf, partsOf } from '../model/member-state.ts';
import type { World } from '../model/world.ts';

export type Views = Awaited<ReturnType<typeof viewsOn>>;
export type NoteView = Views['notes'][number];

/** These fields depend on the reader or on their clock. */
const personalFields = new Set(['mine', 'epoch', 'version', 'atMs', 'deletedAtMs', 'isNew', 'origin']);

/** Reads everything that must be identical on all members. */
export async function viewsOn(laptop: Laptop) {
  const call = <M extends Method>(method: M, params: Params<M>): Promise<Results[M]> => laptop.call(method, params);
  const list = comparableList((await call('notes.list', {})).notes);
  const noteView = async ({ note }: { note: string }) => ({
    ...(await call('notes.read', { note, local: true })),
    backlinks: ignoreOrder((await call('notes.backlinks', { note })).links),
    versions: (await call('history.list', { note })).versions,
    authors: (await call('history.authors', { note })).ranges,
    closedThreads: (await call('threads.closed', { note })).threads,
    warnings: (await call('doubts.list', { note })).doubts,
  });
  const { hits } = await call('search', { text: 'z', all: true });
  return {
    list,
    notes: await Promise.all(list.map(noteView)),
    bin: (await call('bin.list', {})).notes,
    search: ignoreOrder(hits?.map(({ line, match }) => [line.note, match]) ?? []),
    tasks: ignoreOrder((await call('tasks.list', {})).tasks),
    tags: (await call('tags.list', {})).tags,
    targets: (await call('links.targets', {})).targets.toSorted((a, b) => a.title.localeCompare(b.title)),
    counter: (await call('registers.get', { name: 'counter' })).value,
    register: (await call('registers.get', { name: 'latest' })).value,
  };
}

/** Checks that every member returns the same views, and that every screen shows them. */
export async function checkConvergence(world: World, views: Views): Promise<void> {
  const reader = readerOf(world);
  for (const laptop of world.group) {
    const own = laptop === reader ? views : await viewsOn(laptop);
    compareMembers(world, 'members differ', [reader, views], [laptop, own]);
    const expected = {
      list: views.list,
      bin: own.bin.map(({ note }) => note),
      texts: views.notes.map(({ text }) => text),
    };
    const { notes, bin } = world.sidebars.get(laptop)!;
    const texts = views.notes.map(({ note, text }) => laptop.windowOf(note)?.text ?? text);
    compare(world, 'stale screen', laptop, expected, {
      list: comparableList([...notes.values()]),
      bin: [...bin],
      texts,
    });
  }
}

/** The member whose views the checks use. A guest's bin is incomplete, so any other member comes first. */
export function readerOf({ group }: World): Laptop {
  return group.find((laptop) => !isGuest(laptop)) ?? group[0]!;
}

/** Like `compare`, but ignores the past from before either laptop joined as a guest. */
export function compareMembers(world: World, kind: string, first: [Laptop, Views], second: [Laptop, Views]): void {
  const guests = [first, second].filter(([laptop]) => isGuest(laptop));
  const joinedIndex = Math.max(0, ...guests.map(([guest]) => clusterOf(guest).admittedIndex ?? 0));
  for (const [guest, { notes }] of guests) {
    const indexes = notes.flatMap(({ versions }) =>
      versions.flatMap(({ index, what }) => (what.type === 'oldest' ? [] : index)),
    );
    if (Math.min(...indexes) < (clusterOf(guest).admittedIndex ?? 0))
      world.fail('a guest sees an earlier version', guest.name);
  }
  const guestViews = guests.flatMap(([, { notes }]) => notes);
  const comparable = ([laptop, views]: [Laptop, Views]) => ({
    ...views,
    notes: guests.length === 0 ? views.notes : views.notes.map((view) => sinceJoining(view, joinedIndex, guestViews)),
    bin: views.bin.filter(({ note }) => (partsOf(laptop).notes.inBin(note)?.deletion.index ?? Infinity) > joinedIndex),
  });
  compare(world, kind, second[0], comparable(first), comparable(second));
}

/**
 * A version's description depends on the versions before it, so it is left out. Closed threads and warnings have no log
 * index, so a guest only has to show none that a full member does not.
 */
function sinceJoining(view: NoteView, joinedIndex: number, guestViews: readonly NoteView[]) {
  const ofGuests = guestViews.filter(({ note }) => note === view.note);
  const shownToGuests = (field: 'closedThreads' | 'warnings'): string[] =>
    view[field].map(toJson).filter((line) => ofGuests.every((each) => each[field].map(toJson).includes(line)));
  return {
    ...view,
    versions: view.versions
      .filter(({ index, what }) => index > joinedIndex && what.type !== 'oldest')
      .map(({ index, authors }) => ({ index, authors })),
    closedThreads: shownToGuests('closedThreads'),
    warnings: shownToGuests('warnings'),
  };
}

function isGuest(laptop: Laptop): boolean {
  return partsOf(laptop).admissions.guests.find(laptop.member.self) !== undefined;
}

/** Reports the first difference. */
export function compare<Shown extends Record<string, unknown>>(
  world: World,
  kind: string,
  { name }: Laptop,
  expected: Shown,
  found: Shown,
): void {
  const view = Object.keys(expected).find((key) => toJson(expected[key]) !== toJson(found[key]));
  if (view === undefined) return;
  const wanted = toJson(expected[view]);
  const actual = toJson(found[view]);
  const at = wanted.split('').findIndex((character, i) => character !== actual[i]);
  const excerpt = (json: string): string => json.slice(Math.max(0, at - 120), at + 120);
  world.fail(`${kind}: ${view}`, `${name}\n  expected ${excerpt(wanted)}\n  found    ${excerpt(actual)}`);
}

/** Sorts a list whose order depends on the reader's clock, so that it can be compared. */
export function ignoreOrder(lines: readonly unknown[]): string[] {
  return lines.map(toJson).sort();
}

function comparableList(lines: readonly NoteLine[]) {
  return lines
    .map(({ note, title, pinned, preview, waiting, changedBy, closedThreadsHash }) => ({
      note,
      title,
      pinned,
      preview,
      waiting,
      changedBy,
      closedThreadsHash,
    }))
    .sort((a, b) => a.note.localeCompare(b.note));
}

function toJson(value: unknown): string {
  return JSON.stringify(value, (key, field: unknown) => (personalFields.has(key) ? undefined : field));
}
