import { readdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { fileMarkdown } from '../../src/api/attachments/attachments.ts';
import { methods, type SharedScope } from '../../src/api/contract.ts';
import { ControlClient, idOf, Laptops, type CallError, type MemberProcess } from '../support/members/harness.ts';
import { addImage, png, waitForImage } from '../support/members/images.ts';
import { appendText, readText, writeNote } from '../support/members/notes.ts';
import { transports, VisitorClient, type VisitorOptions } from '../support/members/visitor-client.ts';
import { uploadInChunks, revokeLinks, insertion, localText, share } from './support.ts';

/** Lets a member show its cursor in a note. */
async function lookAt(member: MemberProcess, note: string): Promise<ControlClient> {
  const window = await ControlClient.connect(member.dataDirectory);
  await window.call('subscribe', { topics: ['presence'] });
  const { epoch, version } = await window.call('notes.open', { note });
  await window.call('presence.show', { selection: { note, epoch, version, anchor: 0, head: 0 } });
  return window;
}

describe.each(transports)('over %s', (transport) => {
  const laptops = new Laptops();
  let ana: MemberProcess;
  let bo: MemberProcess;
  beforeAll(async () => {
    [ana, bo] = (await laptops.cluster('Ana', 'Bo')) as [MemberProcess, MemberProcess];
  });
  afterEach(() => Promise.all([ana, bo].map(revokeLinks)));
  afterAll(() => laptops.close());

  const enter = (url: string, options?: VisitorOptions): Promise<VisitorClient> =>
    VisitorClient.enter(url, { transport, ...options });
  const visit = async (scope: SharedScope): Promise<VisitorClient> => enter((await share(ana, scope)).url);

  async function addFile(member: MemberProcess, content: string): Promise<string> {
    const path = join(await laptops.folder(), 'offer.pdf');
    await writeFile(path, content);
    return (await member.call('files.add', { path })).name;
  }

  describe('the whole API', () => {
    const ofEveryone = [
      'subscribe',
      'status',
      'notes.list',
      'notes.open',
      'notes.close',
      'links.targets',
      'images.list',
      'files.list',
      'files.read',
    ];
    const ofWriters = ['notes.push', 'threads.closed', 'presence.show', 'images.addPiece'];

    it.each([
      ['read', 'note', ofEveryone],
      ['suggest', 'note', [...ofEveryone, 'notes.push', 'threads.closed', 'presence.show']],
      ['write', 'tag', [...ofEveryone, ...ofWriters, 'search']],
    ] as const)(
      'with %s access to a %s, only the listed methods work, and nothing else leaves the laptop',
      async (access, type, listed) => {
        const picture = await addImage(ana);
        const hiddenPicture = await addImage(ana);
        const hiddenFile = await addFile(ana, `zebra ${access}`);
        const hiddenText = `zebra common [[Open]] #zebra ${hiddenPicture.markdown} ${fileMarkdown(hiddenFile, 'zebra')}`;
        const hidden = await writeNote(ana, 'Zebra', hiddenText);
        const note = await writeNote(ana, 'Open', `common ${picture.markdown} #guests`);
        const scope: SharedScope = type === 'note' ? { type, note } : { type, tag: 'guests' };
        const otherLink = await share(ana, { type: 'note', note: hidden });
        const mia = await enter((await share(ana, scope, access)).url);
        const editor = await mia.open(note);

        const state = await ana.call('notes.open', { note: hidden });
        const selection = { note: hidden, epoch: state.epoch, version: state.version, anchor: 0, head: 0 };
        const probes: Record<string, unknown[]> = {
          'notes.list': [{}, { named: 'Zebra' }, { named: hidden }],
          'notes.open': [{ note: hidden }],
          'links.targets': [{}, { title: 'Open' }],
          'threads.closed': [{ note: hidden }],
          'notes.close': [{ note: hidden }],
          'notes.push': [insertion(state, 0, 'x')],
          'presence.show': [{ selection }],
          'files.read': [{ name: hiddenPicture.name }, { name: hiddenFile }],
          search: [{ text: 'common', all: true }, { text: 'zebra' }, { text: 'tag:zebra', operators: true }],
        };
        const answering = new Set<string>();
        for (const method of Object.keys(methods)) {
          for (const params of probes[method] ?? [{}]) {
            const code = await mia.request(method, params).catch((error: unknown) => (error as CallError).code);
            if (code !== 'not-for-visitors') answering.add(method);
          }
        }
        expect(answering).toEqual(new Set(listed));

        // Have the members trigger every kind of event.
        const { link: invite } = await ana.call('createInvite', {});
        const windows = [await lookAt(ana, hidden), await lookAt(bo, hidden)];
        const other = await enter(otherLink.url, { name: 'Zebra' });
        await (await other.open(hidden)).show();
        const laterPicture = await addImage(ana);
        await appendText(bo, hidden, ` zebra ${laterPicture.markdown}`);
        await ana.call('tags.add', { tag: 'zebra/more', notes: [hidden] });
        await ana.call('notes.delete', { note: hidden });
        await appendText(ana, note, ' end');
        await ana.call('notes.rename', { note, title: 'Renamed' });
        await expect.poll(() => JSON.stringify(mia.events('notes'))).toContain('Renamed');
        await expect.poll(() => editor.text).toMatch(/end$/);

        const topics = new Set(mia.messages.flatMap((message) => ('method' in message ? message.method : [])));
        expect(['status', 'notes', 'document', 'presence', 'images', 'files']).toEqual(
          expect.arrayContaining([...topics]),
        );
        const received = JSON.stringify(mia.messages).toLowerCase();
        const names = [hiddenPicture.name, laterPicture.name, hiddenFile];
        const ofLaptop = [
          ana.dataDirectory,
          '127.0.0.1',
          '/ip4/',
          'Field team',
          invite,
          new URL(otherLink.url).hash.slice(1),
        ];
        const secrets = ['zebra', hidden, ...names, ...ofLaptop];
        expect(secrets.filter((secret) => received.includes(secret.toLowerCase()))).toEqual([]);
        expect(received).toContain(picture.name);
        expect((await ana.call('bin.list', {})).notes[0]!.preview).toMatch(/^zebra/);
        for (const window of windows) window.close();
      },
    );
  });

  describe('a link for a tag', () => {
    it('lists and searches notes with the tag or a nested tag, including those tagged later', async () => {
      const trip = await writeNote(ana, 'Trip', 'tent #trip');
      const child = await writeNote(ana, 'Spain', 'tent #Trip/spain');
      const later = await writeNote(ana, 'Tent', 'tent #trips `#trip`');
      const mia = await visit({ type: 'tag', tag: 'TRIP' });
      expect((await mia.call('notes.list', {})).notes.map(({ note }) => note)).toEqual([child, trip]);
      const { hits } = await mia.call('search', { text: 'tent', limit: 2 });
      expect(new Set(hits!.map(({ line }) => line.note))).toEqual(new Set([child, trip]));

      await appendText(bo, later, ' #trip');
      await expect.poll(() => JSON.stringify(mia.events('notes'))).toContain(later);
      expect((await ana.call('visits.list', {})).visits[0]!.notes).toEqual([trip, child, later].sort());
    });

    it('closes a note that loses the tag, without revealing that edit', async () => {
      const note = await writeNote(ana, 'Plan', '#open');
      const mia = await visit({ type: 'tag', tag: 'open' });
      await mia.call('notes.list', {});
      const state = await mia.call('notes.open', { note });
      await ana.call('notes.edit', { note, splices: [{ from: 0, to: 5, insert: 'salaries' }], committed: true });

      await expect.poll(() => mia.events('document')).toContainEqual({ type: 'deleted', note });
      await expect.poll(() => mia.events('notes')).toContainEqual({ type: 'changed', notes: [], deleted: [note] });
      await expect(mia.call('notes.open', { note })).rejects.toMatchObject({ code: 'unknown-note' });
      await expect(mia.call('notes.push', insertion(state, 5, ' #open'))).rejects.toMatchObject({
        code: 'unknown-note',
      });
      expect(JSON.stringify(mia.messages)).not.toContain('salaries');
    });

    it('exposes no extra notes after a tag rename, unless the caller confirms', async () => {
      const note = await writeNote(ana, 'Pay', '#staff/pay');
      await writeNote(ana, 'Both', '#staff #public');
      const link = await share(ana, { type: 'tag', tag: 'public' });
      const rename = { tag: 'Staff', to: 'public/staff' };
      expect(await ana.call('visits.previewRename', rename)).toEqual({ notes: [note], visits: [link.visit] });
      expect(await ana.call('visits.previewRename', { tag: 'staff', to: 'team' })).toEqual({ notes: [], visits: [] });
      await expect(ana.call('tags.rename', rename)).rejects.toMatchObject({ code: 'shares-more' });
      expect(await localText(ana, note)).toBe('#staff/pay');
      expect(await ana.call('tags.rename', { ...rename, shareMore: true })).toMatchObject({ changed: 2 });
    });
  });

  describe('a visitor with write access', () => {
    it("cannot add another link's tag or turn the note into a template, but the rest of the edit is kept", async () => {
      const note = await writeNote(ana, 'Minutes', 'a');
      await share(ana, { type: 'tag', tag: 'work' });
      const editor = await (await visit({ type: 'note', note })).open(note);
      await editor.change({ from: 1, insert: ' #template #idea ' });
      for (const letter of '#workshop') await editor.type(letter);
      expect(editor.refusals).toEqual(['tags-protected']);
      expect(editor.text).toBe('a template #idea #workshop');
      await expect.poll(() => readText(bo, note)).toBe(editor.text);
    });

    it('cannot add a tag that another laptop shares', async () => {
      const note = await writeNote(ana, 'Minutes', 'a');
      await share(bo, { type: 'tag', tag: 'of-bo' });
      const mia = await visit({ type: 'note', note });
      const editor = await mia.open(note);
      // The frame that carries Bo's cursor also lists his shared tags.
      const window = await lookAt(bo, note);
      await expect.poll(() => mia.events('presence').at(-1)?.people).toHaveLength(1);
      await editor.change({ from: 1, insert: ' #of-bo' });
      expect(editor.text).toBe('a of-bo');
      window.close();
    });

    it("cannot assemble a protected tag with another visitor's help, or by splitting an emoji", async () => {
      const note = await writeNote(ana, 'Minutes', 'a empl b #temp😀late');
      const { url } = await share(ana, { type: 'note', note });
      const visitors = [await enter(url), await enter(url)];
      const first = await visitors[0]!.open(note);
      const second = await visitors[1]!.open(note);
      await Promise.all([first.change({ from: 2, insert: '#t' }), second.change({ from: 6, insert: 'ate,' })]);
      expect(await localText(ana, note)).toBe('a template, b #temp😀late');
      await expect.poll(() => first.text).toBe('a template, b #temp😀late');
      await first.change({ from: 19, to: 20 });
      expect(await localText(ana, note)).toBe('a template, b \\#template');
    });

    it('can only fetch attachments that a member has put in the note', async () => {
      const own = await addImage(ana, png(4, 3, 300_000));
      const foreign = await addImage(ana);
      const later = await addImage(ana);
      await writeNote(ana, 'Other', foreign.markdown);
      const note = await writeNote(ana, 'Plan', own.markdown);
      const mia = await visit({ type: 'note', note });
      const editor = await mia.open(note);
      const read = async (name: string, offset = 0): Promise<Buffer> =>
        Buffer.from((await mia.call('files.read', { name, offset })).content, 'base64');
      const start = await read(own.name);
      expect(Buffer.concat([start, await read(own.name, start.length)]).equals(own.content)).toBe(true);

      // Cut and paste keeps the picture.
      await editor.change({ from: 0, to: own.markdown.length });
      await editor.type(`${own.markdown} [[Other]] ${foreign.markdown}`);
      expect(editor.refusals).toEqual(['not-for-visitors']);
      expect(await localText(ana, note)).toContain(`${own.markdown} [[Other]]`);
      expect(await localText(ana, note)).not.toContain(foreign.name);
      await expect(read(foreign.name)).rejects.toMatchObject({ code: 'file-unreadable' });

      await appendText(ana, note, later.markdown);
      await expect.poll(() => JSON.stringify(mia.events('images'))).toContain(later.name);
      const { images } = await mia.call('images.list', {});
      expect(new Set(images.map(({ name }) => name))).toEqual(new Set([own.name, later.name]));
    });

    it('can add a photo, which reaches every laptop but cannot be used through other links', async () => {
      const note = await writeNote(ana, 'Plan', '');
      const photo = png(4, 3, 500_000);
      const mia = await visit({ type: 'note', note });
      const noor = await visit({ type: 'all' });
      expect(await uploadInChunks(mia, photo.content)).toBe(photo.name);
      await expect(noor.call('files.read', { name: photo.name })).rejects.toMatchObject({ code: 'file-unreadable' });
      const other = await noor.open(await writeNote(ana, 'Other', ''));
      await other.type(photo.markdown);
      const editor = await mia.open(note);
      await editor.type(photo.markdown);
      expect([other.refusals, editor.refusals]).toEqual([['not-for-visitors'], []]);
      await waitForImage(bo, photo);
    });

    it('causes the text before their first edit to be saved in the history', async () => {
      const note = await writeNote(ana, 'Plan', 'of Ana');
      const editor = await (await visit({ type: 'note', note })).open(note);
      for (const letter of 'Mia') await editor.type(letter);
      await expect.poll(() => readText(ana, note)).toBe('Miaof Ana');
      const { versions } = await ana.call('history.list', { note });
      const texts = await Promise.all(versions.map(({ index }) => ana.call('history.read', { note, index })));
      expect(texts).toContainEqual({ text: 'of Ana' });
      expect(texts).not.toContainEqual({ text: 'Miof Ana' });

      const kinds = async (): Promise<string[]> =>
        (await ana.call('history.list', { note })).versions.map(({ what }) => what.type);
      expect(await kinds()).not.toContain('restored');
      await ana.call('history.restore', {
        note,
        index: versions[texts.findIndex(({ text }) => text === 'of Ana')]!.index,
      });
      expect((await kinds())[0]).toBe('restored');
    });

    it('has a cursor that every laptop and other visitors can see, but no vote', async () => {
      const note = await writeNote(ana, 'Plan', 'Tents');
      await readText(bo, note);
      const windows = [await lookAt(ana, note), await lookAt(bo, note)];
      const seen: unknown[] = [];
      for (const [index, window] of windows.entries())
        window.on('presence', ({ people }) => (seen[index] = people.filter(({ visitor }) => visitor !== undefined)));
      const { url } = await share(ana, { type: 'note', note });
      const mia = await enter(url);
      const noor = await enter(url, { name: 'Noor' });
      await noor.open(note);
      const editor = await mia.open(note);
      await editor.show();
      await editor.type('Two ');

      const cursor = { member: idOf(ana), visitor: { name: 'Mia' }, note, selection: { anchor: 4, head: 4 } };
      await expect.poll(() => seen).toMatchObject([[cursor], [cursor]]);
      const members = [
        { member: idOf(bo), selection: { head: 0 } },
        { member: idOf(ana), selection: { head: 0 } },
      ];
      await expect.poll(() => noor.events('presence').at(-1)?.people).toMatchObject([...members, cursor]);
      await expect.poll(() => mia.events('presence').at(-1)?.people).toMatchObject(members);
      expect((await bo.now()).cluster!.members).toHaveLength(2);

      mia.close();
      await expect.poll(() => seen).toEqual([[], []]);
      for (const window of windows) window.close();
    });
  });

  it("a link's secret appears in no file but its own, and never in the output", async () => {
    const note = await writeNote(ana, 'Plan', 'a');
    const { url } = await share(ana, { type: 'note', note });
    await (await (await enter(url)).open(note)).type('b');
    const secret = new URL(url).hash.slice(1);
    const files = (await readdir(ana.dataDirectory, { recursive: true, withFileTypes: true })).filter((each) =>
      each.isFile(),
    );
    const contents = await Promise.all(
      files.map(({ parentPath, name }) => readFile(join(parentPath, name)).catch(() => '')),
    );
    expect(files.filter((_, index) => contents[index]!.includes(secret)).map(({ name }) => name)).toEqual([
      'visits.json',
    ]);
    expect(ana.output).not.toContain(secret);
  });
});
