import { readFile, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { expect, it, vi } from 'vitest';
import { invitationLine, readInvitation } from '../../src/lifecycle/joining/join-by-invite.ts';
import { breaks } from './conversation-breaks.ts';
import { ValueMatcher } from './conversation-matching.ts';
import { readConversation, readInvite, ConversationMembers, type Json, type Step } from './conversation-steps.ts';
import { fixturePath } from './support/fixtures.ts';
import { releaseNames } from './support/release-names.ts';

const lastRelease = releaseNames.at(-1)!;

it.each(breaks)('the changelog lists the break that the replay allows for: $changelog', async ({ changelog }) => {
  expect(await readFile(path.join(import.meta.dirname, '../../CHANGELOG.md'), 'utf8')).toContain(changelog);
});

it(`a program written for ${lastRelease} gets the same responses and events, except for the listed breaks`, async () => {
  const room = new ConversationMembers();
  const matching = new ValueMatcher(breaks.flatMap(({ fields = [] }) => fields));
  try {
    for (const [number, recorded] of (await readConversation(fixturePath(lastRelease))).entries()) {
      for (const step of breaks.reduce((steps, { adapt }) => steps.flatMap(adapt), [recorded])) {
        await replay(step, room, matching).catch((cause: unknown) => {
          throw new Error(`Line ${number + 1} of the conversation failed.`, { cause });
        });
      }
    }
  } finally {
    await room.close();
  }
});

// The conversion of a 0.1 group revokes its invites.
it.each(releaseNames.slice(1))('an invite link from %s can be read', async (release) => {
  const { link, description } = await readInvite(fixturePath(release));
  // Up to 0.10, the description also said when the invite expires.
  const fields = Object.entries(description).filter(([name]) => name !== 'expiresAtMs' && name !== 'expired');
  expect(invitationLine(readInvitation(link), null)).toMatchObject(Object.fromEntries(fields));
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
        const was = step.answer as Answer;
        const is = live as Answer;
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
