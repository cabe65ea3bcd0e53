/**
 * What must be the same after a rejoin as after being offline. These differences are intended, and none of them loses current text or
 * widens access:
 *
 * - A note's last author and the name of its deleter can differ, and its edits can be grouped into other versions.
 * - A link may use a former title on one side and the current one on the other. It opens the same note.
 * - If one side has erased a note that the other has changed, the result depends on who rejoins. `test/virtual/erasure/rejoins.test.ts` has those stories.
 * - When a change overrules a deletion, the author of the change may not be told, because on their side the note never left.
 */
import type { Laptop } from '../../support/laptop.ts';
import { Reader } from '../../visitors/reader.ts';
import { membersOn, type SplitGroup } from '../split-group.ts';

export async function outcomeOf(group: SplitGroup, ana: Laptop, chen: Laptop) {
  const { notes } = await group.call(ana, 'notes.list', {});
  const titleOf = (id: string) => notes.find(({ note }) => note === id)?.title;
  const { targets } = await group.call(ana, 'links.targets', {});
  const links = Object.fromEntries(targets.map(({ title, note }) => [title, titleOf(note)]));
  const withCurrentTitles = async (note: string): Promise<string> => {
    const text = await group.read(ana, note);
    const wikiLinks = /\[\[(\w+)/g;
    const current = new Map<number, string | undefined>();
    for (const { 1: title = '', index: at } of text.matchAll(wikiLinks)) {
      const [target] = (await group.call(ana, 'links.targets', { title, note, at })).targets;
      current.set(at, target && titleOf(target.note));
    }
    return text.replace(wikiLinks, (_link, title: string, at: number) => `[[${current.get(at) ?? title}`);
  };
  const contents: Record<string, unknown> = {};
  for (const { note, title, pinned } of notes) {
    const { threads } = await group.call(ana, 'threads.closed', { note });
    contents[title] = {
      text: withoutTimesAndIds(await withCurrentTitles(note)),
      pinned,
      closedThreads: threads.map(({ by, passage, outcome }) => [by, passage, outcome]),
      warnings: group.office.warningsIn(note).length,
    };
  }
  return {
    titles: notes.map(({ title }) => title).sort(),
    contents,
    links,
    bin: (await group.call(ana, 'bin.list', {})).notes.map(({ title }) => title).sort(),
    copies: group.copies(),
    travellerName: membersOn(ana).at(-1),
    isToldOfErasure: chen.notices.some(({ type }) => type === 'erased-text-kept'),
    ana: await viewOf(group, ana),
    chen: await viewOf(group, chen),
  };
}

async function viewOf(group: SplitGroup, laptop: Laptop) {
  const { tasks, mentions, done } = await group.call(laptop, 'inbox.list', {});
  const { self } = laptop.member;
  const visitorsSee: string[][] = [];
  for (const { visit } of (await group.call(laptop, 'visits.list', {})).visits) {
    const visitor = new Reader(laptop, visit);
    await group.office.time.finish(visitor.connect());
    visitorsSee.push(visitor.titles);
  }
  return {
    inbox: [tasks, mentions, done].map(({ lines }) => lines.map(({ isNew, origin }) => [isNew, origin.by])),
    isToldOfConflict: laptop.notices.some(({ type }) => type === 'two-versions'),
    isToldOfReturn: laptop.notices.some((each) => each.type === 'note-returned' && each.deletedByMember === self),
    visitorsSee,
  };
}

function withoutTimesAndIds(text: string): string {
  return text.replace(/\d\d:\d\d(:\d\d)?| · [0-9a-f]{6}(?=:)/g, '');
}
