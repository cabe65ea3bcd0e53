import { readFile, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { describe, expect, it, vi } from 'vitest';
import { invitationLine, readInvitation } from '../../src/member/lifecycle/joining/join-by-invite.ts';
import { ValueMatcher } from './conversation-matching.ts';
import { readConversation, ConversationMembers, type Json, type Step } from './conversation-steps.ts';
import { fixturePath } from './support/fixtures.ts';
import { releaseNames } from './support/release-names.ts';

/** Parts of a release's API that have since been removed. docs/releases.md must list each one. */
const gone: Readonly<Record<string, { readonly events: string[]; readonly fields: string[] }>> = {
  '0.1': { events: ['notes'], fields: ['notes.preview', 'invites.expiresAtMs', 'readInvite.expiresAtMs'] },
};

it('the replay skips only what the documentation lists under "Upgrading scripts"', async () => {
  const page = await readFile(path.join(import.meta.dirname, '../../docs/releases.md'), 'utf8');
  const section = page.split(/^## /m).find((text) => text.startsWith('Upgrading scripts')) ?? '';
  const listed = [...section.matchAll(/^\| (.+?) +\|/gm)].map(([, firstColumn]) => firstColumn);
  for (const { events, fields } of Object.values(gone)) {
    for (const topic of events) expect(listed).toContain(`event \`${topic}\``);
    for (const field of fields) expect(listed).toContain(`\`${field}\``);
  }
});

// Run the releases one at a time. Concurrently, each test's timeout would have to cover the work of all of them.
describe.each(releaseNames)('A program written for release %s', (release) => {
  const folder = fixturePath(release);

  it('gets the same responses and events as it did from that release', async () => {
    const { events = [], fields = [] } = gone[release] ?? {};
    const room = new ConversationMembers();
    const matching = new ValueMatcher(fields);
    try {
      for (const [number, step] of (await readConversation(folder)).entries()) {
        if (step.type === 'event' && events.includes(step.topic)) continue;
        await replay(step, room, matching).catch((cause: unknown) => {
          throw new Error(`Line ${number + 1} of the conversation with ${release} failed.`, { cause });
        });
      }
    } finally {
      await room.close();
    }
  });

  it('can read an invite link from that release', async () => {
    const steps = (await readConversation(folder)).flatMap((step) => (step.type === 'call' ? [step] : []));
    const { params, answer } = steps.filter(({ method }) => method === 'readInvite').at(-1)!;
    const { result } = answer as { result: { expiresAtMs?: number } };
    const { expiresAtMs = null } = result;
    expect(invitationLine(readInvitation((params as { link: string }).link), null, Date.now())).toEqual({
      ...result,
      expiresAtMs,
      expired: expiresAtMs !== null && expiresAtMs <= Date.now(),
    });
  });
});

async function replay(step: Step, room: ConversationMembers, matching: ValueMatcher): Promise<void> {
  switch (step.type) {
    case 'folder':
      return matching.learnFolder(step.path, await room.folder());
    case 'file':
      return await writeFile(matching.translate(step.path) as string, Buffer.from(step.base64, 'base64'));
    case 'start': {
      const identity = await room.start(step.laptop, step.topics);
      return step.identity.forEach((recorded, place) => matching.learn(recorded, identity[place]!));
    }
    case 'kill':
      return await room.kill(step.laptop);
    case 'damage':
      return await room.damage(step.laptop);
    case 'call':
    case 'poll': {
      const ask = async (): Promise<void> => {
        const live = await room.call(step.laptop, step.method, matching.translate(step.params));
        const [was, is] = [step.answer, live] as [Answer, Answer];
        if (was.result === undefined || is.result === undefined) expect(live).toEqual(step.answer);
        else expect(matching.difference(step.method, was.result, is.result)).toBeNull();
      };
      return await (step.type === 'call' ? ask() : vi.waitFor(ask, patience));
    }
    case 'event':
      return await vi.waitFor(() => {
        let difference: string | null = `no event ${step.topic} arrived`;
        for (const live of room.events(step.laptop, step.topic))
          difference &&= matching.difference(step.topic, step.params, live);
        expect(difference).toBeNull();
      }, patience);
  }
}

type Answer = { readonly result?: Json };
const patience = { timeout: 45_000, interval: 25 };
