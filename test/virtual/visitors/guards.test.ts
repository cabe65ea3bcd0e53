/** Most access checks overlap, so each test here sets up a situation in which only one of them applies. */
import { describe, expect, it, vi } from 'vitest';
import type { Method, Params, Results, SharedScope, VisitAccess } from '../../../src/api/contract.ts';
import type { ImageLine } from '../../../src/api/attachments/images.ts';
import { visitLimits } from '../../../src/api/visits/visitor.ts';
import { handleRequest } from '../../../src/rpc/server/rpc.ts';
import type { ShareLink } from '../../../src/visitors/links/links-file.ts';
import { SharedNotes } from '../../../src/visitors/links/shared-notes.ts';
import { VisitorEdits } from '../../../src/visitors/rights/visitor-edits.ts';
import { VisitorEvents } from '../../../src/visitors/rights/visitor-events.ts';
import { VisitorPhotos } from '../../../src/visitors/rights/visitor-photos.ts';
import { visitorHandlers } from '../../../src/visitors/rights/visitor-rights.ts';
import { VisitorStatus } from '../../../src/visitors/rights/visitor-status.ts';
import { VisitorView } from '../../../src/visitors/rights/visitor-view.ts';
import type { MemberFile } from '../../../src/storage/types.ts';
import { Lifetime, Stopwatch } from '../../../src/system/durations.ts';
import { Emitter } from '../../../src/system/emitter.ts';
import { SerialQueue } from '../../../src/system/serial-queue.ts';
import type { LinkKeys } from '../../../src/visitor-channel/link-keys.ts';
import { png } from '../../support/members/images.ts';
import { insertion } from '../../visitors/support.ts';
import { setUpSharedTag } from './scene.ts';

/**
 * Another of Ana's visitors, with no connection. The test pulls each batch itself, and can act before each access
 * check.
 */
async function stagedVisit(access: VisitAccess = 'write', scopeOf?: (offer: string) => SharedScope) {
  const scene = await setUpSharedTag();
  const { time, ana, visit, offer } = scene;
  const { member } = ana;
  const { parts } = member.lifecycle.requireNotes();
  const record = { file: { cluster: { id: 'office' } } as MemberFile };
  const shared = new SharedNotes(member.lifecycle, record);
  const scope = scopeOf?.(offer) ?? { type: 'tag', tag: 'work' };
  const link: ShareLink = {
    secret: '',
    cluster: 'office',
    scope,
    access,
    lifetime: new Lifetime(new Stopwatch(parts.clock), Infinity),
    photos: [],
    comments: [],
    keys: { id: visit } as LinkKeys,
  };
  const status = new VisitorStatus(() => member.status());
  const own = {
    status,
    edits: new VisitorEdits(async () => undefined),
    photos: new VisitorPhotos(async () => undefined),
    searches: new SerialQueue(),
    changed: new Emitter<void>(),
  };
  const view = new VisitorView(
    { clock: parts.clock, events: member.events, shared, ...own },
    { link, id: 'ab', name: 'Noor' },
  );
  const events = new VisitorEvents(view);
  const handlers = visitorHandlers(view, events);
  const ask = async <M extends Method>(method: M, params: Params<M>): Promise<string> =>
    JSON.stringify(
      await time.finish(Promise.resolve(handleRequest(handlers, view, { jsonrpc: '2.0', id: 1, method, params }))),
    );
  await ask('subscribe', { topics: ['notes', 'document', 'presence', 'images', 'log'] });
  return {
    ...scene,
    parts,
    record,
    view,
    events,
    ask,
    open: async (note: string) => JSON.parse(await ask('notes.open', { note })).result,
    batch: async (): Promise<string> => JSON.stringify(await time.finish(events.take())),
    rewrite: (note: string, insert: string): void => {
      void parts.documents.edit(note, [{ from: 0, to: parts.documents.use(note).text.length, insert }], null);
    },
    /** Runs `step` just before the nth access check from now. */
    beforeCheck: (number: number, step: () => void): void => {
      let count = 0;
      const counted =
        <Result>(check: (...question: Parameters<SharedNotes['among']>) => Result): typeof check =>
        (...question) => {
          if (++count === number) step();
          return check(...question);
        };
      shared.among = counted(shared.among.bind(shared));
      shared.redactedAmong = counted(shared.redactedAmong.bind(shared));
    },
  };
}

it('a partial photo upload is discarded when the visitor leaves', async () => {
  const { view } = await stagedVisit();
  const send = (offset: number) => view.host.photos.addPiece(view, { content: 'AQID', offset, bytes: 12 });
  await send(0);
  view.end();
  await expect(send(3)).rejects.toThrow('does not continue');
});

describe('a note that is not shared', () => {
  it('is not even opened on the host', async () => {
    const { parts, salaries, ask } = await stagedVisit();
    const open = vi.spyOn(parts.documents, 'open');
    expect(await ask('notes.open', { note: salaries })).toContain('unknown-note');
    expect(open).not.toHaveBeenCalled();
  });

  it('is not reachable through a link for another note or for the lab', async () => {
    const ofNote = await stagedVisit('read', (note) => ({ type: 'note', note }));
    expect(await ofNote.ask('notes.open', { note: ofNote.salaries })).toContain('unknown-note');
    expect(await ofNote.ask('notes.list', {})).not.toContain('Salaries');
    expect(await ofNote.ask('search', { text: 'Tents' })).toContain('not-for-visitors');
    expect(await ofNote.ask('presence.show', { selection: null })).toContain('not-for-visitors');
    const ofLab = await stagedVisit('read', () => ({ type: 'lab' }));
    expect(await ofLab.ask('notes.list', {})).not.toContain('Offer');
  });

  it('triggers no events, not even one that only contains its ID', async () => {
    const { time, ana, bo, salaries, events, batch, type, call } = await stagedVisit();
    await batch();
    ana.member.events.documentChanged.emit({ type: 'deleted', note: salaries });
    expect(events.isDue).toBe(false);
    await type(bo, salaries, 'a');
    await time.pass(500);
    expect(await batch()).not.toContain(salaries);
    await call(bo, 'notes.delete', { note: salaries });
    await time.pass(500);
    expect(await batch()).not.toContain(salaries);
  });

  it('does not expose its images', async () => {
    const { ana, parts, salaries, ask, batch, rewrite } = await stagedVisit();
    const { name, markdown } = png();
    const images = [{ name } as ImageLine];
    vi.spyOn(parts.attachments, 'lines').mockResolvedValue({ images, files: [] });
    vi.spyOn(parts.attachments, 'readPiece').mockResolvedValue({ content: '' } as Results['files.read']);
    rewrite(salaries, markdown);
    ana.member.events.imagesChanged.emit({ images, deleted: [] });
    expect(await batch()).not.toContain(name);
    expect(await ask('images.list', {})).not.toContain(name);
    expect(await ask('files.read', { name })).toContain('file-unreadable');
  });
});

describe('a note that loses its tag', () => {
  it('during the first check while it is being opened is not sent', async () => {
    const { parts, offer, view, ask, rewrite } = await stagedVisit();
    const requireShared = view.requireShared.bind(view);
    vi.spyOn(view, 'requireShared').mockImplementationOnce(async (note) => {
      await requireShared(note);
      rewrite(offer, 'discount');
    });
    expect(await ask('notes.open', { note: offer })).toContain('unknown-note');
    expect([view.openNotes.size, parts.documents.use(offer).text.toString()]).toEqual([0, 'discount']);
  });

  it.each(['notes.list', 'search'] as const)('while %s runs is left out', async (method) => {
    const { offer, ask, rewrite, beforeCheck } = await stagedVisit();
    beforeCheck(2, () => rewrite(offer, 'Tents'));
    expect(await ask(method, method === 'search' ? { text: 'Tents' } : {})).not.toContain(offer);
  });

  it('on a laptop with an older release is closed without leaking that edit, and rejects further edits', async () => {
    const { parts, offer, ask, open, batch, rewrite } = await stagedVisit();
    const state = await open(offer);
    vi.spyOn(parts.sharing.decisions, 'close').mockImplementation(() => undefined);
    rewrite(offer, 'discount');
    expect(await ask('notes.push', insertion(state, 0, 'a'))).toContain('unknown-note');
    const events = await batch();
    expect([events.includes('deleted'), events.includes('discount')]).toEqual([true, false]);
  });
});

describe('a note that is shared a moment after it was read', () => {
  it.each(['notes.list', 'search'] as const)('does not leak its earlier text in the response to %s', async (method) => {
    const { salaries, ask, rewrite, beforeCheck } = await stagedVisit();
    beforeCheck(2, () => rewrite(salaries, '#work'));
    expect(await ask(method, method === 'search' ? { text: 'earns' } : {})).not.toContain('71,000');
  });

  it('does not leak its earlier text in an event', async () => {
    const { ana, salaries, batch, rewrite, beforeCheck } = await stagedVisit();
    ana.member.events.noteListChanged.emit({ type: 'changed', notes: [salaries] });
    beforeCheck(3, () => rewrite(salaries, '#work'));
    expect(await batch()).not.toContain('71,000');
  });
});

describe('a visit', () => {
  it('gets no notes from a cluster that the laptop joined later', async () => {
    const { record, ask } = await stagedVisit();
    record.file = { cluster: { id: 'another' } } as MemberFile;
    expect(await ask('notes.list', {})).toContain('not-a-member');
  });

  it('receives no duplicate edits when it reopens a note', async () => {
    const { offer, open, batch, rewrite } = await stagedVisit();
    await open(offer);
    rewrite(offer, 'Ropes #work');
    await open(offer);
    expect(await batch()).not.toContain('"updates"');
  });

  it('cannot open anything once it has ended', async () => {
    const { offer, view, ask } = await stagedVisit();
    view.end();
    expect(await ask('notes.open', { note: offer })).toContain('not-for-visitors');
  });

  it("has no access to the laptop's files, and only gets the visitor topics it subscribed to", async () => {
    const { ana, view, batch } = await stagedVisit();
    expect(() => view.pathOf()).toThrow('no access');
    expect(view.topics.has('log')).toBe(false);
    ana.member.events.statusChanged.emit();
    expect(await batch()).not.toContain('"status"');
  });

  it("cannot see the group, addresses or other people's editors", async () => {
    const { time, ana, offer, ask, open, type } = await stagedVisit();
    await type(ana, offer, ' a');
    await time.pass(100);
    expect((await open(offer)).received).toEqual([]);
    expect(await ask('status', {})).not.toMatch(/Office|127\.0\.0\.1|\/data/);
  });

  it('can open a limited number of notes, and place its cursor only in those', async () => {
    const { office, ana, offer, ask, call } = await stagedVisit();
    const selection = { note: offer, epoch: '', version: 0, anchor: 0, head: 0 };
    expect(await ask('presence.show', { selection })).toContain('unknown-note');
    for (let count = 0; count < visitLimits.openNotes; count++) {
      const { note } = await call(ana, 'notes.create', { title: '' });
      await call(ana, 'notes.append', { note, text: '#work' });
      await ask('notes.open', { note });
    }
    await office.time.pass(100);
    expect(await ask('notes.open', { note: offer })).toContain('not-for-visitors');
  });
});

describe("a visitor's edit", () => {
  it('is rejected if the note is not open, or if it has too many updates', async () => {
    const { ana, offer, ask, open, call } = await stagedVisit();
    const push = insertion(await call(ana, 'notes.open', { note: offer }), 0, 'a');
    expect(await ask('notes.push', push)).toContain('stale-document');
    await open(offer);
    const updates = Array.from({ length: visitLimits.updates + 1 }, () => push.updates[0]!);
    expect(await ask('notes.push', { ...push, updates })).toContain('too-large');
  });

  it('cannot impersonate another editor', async () => {
    const { parts, offer, ask, open } = await stagedVisit();
    await ask('notes.push', insertion(await open(offer), 0, 'a'));
    expect(parts.documents.open(offer, {}).received.map(({ clientId }) => clientId)).not.toContain('editor');
  });

  it('cannot add the template tag, or a tag shared by an offline colleague', async () => {
    const { office, time, ana, bo, offer, ask, open, call } = await stagedVisit();
    await call(bo, 'visits.create', { scope: { type: 'tag', tag: 'of-bo' } });
    await time.pass(100);
    office.arrange('AC');
    for (const tag of ['#template ', '#of-bo '])
      expect(await ask('notes.push', insertion(await open(offer), 0, tag))).toContain('tags-protected');
    expect((await call(ana, 'notes.read', { note: offer, local: true })).text).toMatch(/^of-bo template /);
  });

  it('is dropped if the visit ends before it is reviewed', async () => {
    const { parts, offer, view, ask, open } = await stagedVisit();
    const state = await open(offer);
    vi.spyOn(view, 'hasEnded', 'get').mockReturnValue(true);
    await ask('notes.push', insertion(state, 0, 'a'));
    expect(parts.documents.use(offer).text.toString()).toBe(state.text);
  });

  it('is reviewed only after the edit before it', async () => {
    const { time, offer, view, open } = await stagedVisit();
    const state = await open(offer);
    const checks = vi.spyOn(view, 'requireShared').mockImplementation(() => time.delay(100));
    for (const letter of 'ab') void view.host.edits.push(view, insertion(state, 0, letter));
    await time.pass(50);
    expect(checks).toHaveBeenCalledTimes(1);
    await time.pass(500);
    expect(checks).toHaveBeenCalledTimes(2);
  });

  it('is reviewed again if a member has typed during the review', async () => {
    const { parts, offer, ask, open, rewrite } = await stagedVisit();
    rewrite(offer, 'empla #work');
    const state = await open(offer);
    const session = parts.documents.use(offer);
    const preview = session.preview.bind(session);
    vi.spyOn(session, 'preview').mockImplementationOnce((...update) => {
      queueMicrotask(() => void parts.documents.edit(offer, [{ from: 5, to: 5, insert: 'te' }], null));
      return preview(...update);
    });
    await ask('notes.push', insertion(state, 0, '#t'));
    expect(session.text.toString()).toBe('template #work');
  });
});
