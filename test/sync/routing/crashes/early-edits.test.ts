import { describe, expect, it } from 'vitest';
import type { EditCaller } from '../../../../src/sync/routing/route.ts';
import { maxCommandLength } from '../../../../src/sync/session/listed-commands.ts';
import { seeds } from '../../../support/seeded-random.ts';
import { note } from '../../../notes/support/commands.ts';
import { Office } from '../support/office.ts';
import { playCrashes } from './crash-run.ts';
import { sampleSize } from '../../../support/thorough.ts';

function atRest() {
  const office = new Office({ laptops: 3, text: 'Tents' });
  office.arrange('ABC');
  office.wait(2_000);
  const ana = office.laptop('A');
  const append = (insert: string, caller: EditCaller = 'on-this-laptop'): void => {
    const end = ana.session(note).text.length;
    office.nowMs += 1;
    ana.edit(note, { from: end, to: end, insert }, undefined, caller);
  };
  const finalText = (): string | null => {
    office.wait(15_000);
    expect(ana.found).toEqual([]);
    return office.laptop('B').text(note);
  };
  /** Ana's proposal reaches the log, but she loses power before anything reaches her disk. */
  const forgetProposal = (): void => {
    office.log.push({ command: ana.proposals.shift()!.command, member: 'A' });
    office.crash(ana, new Map(ana.outbox));
  };
  return { office, ana, append, finalText, forgetProposal };
}

describe('An edit to an idle note', () => {
  it.each([
    ['awaits-commit', [1, 1, 1]],
    ['on-this-laptop', [0, 1, 1]],
    ['elsewhere', [0, 0, 1]],
  ] as const)(
    'with the caller type %s is proposed at the right point relative to its write and fsync',
    (caller, wanted) => {
      const { ana, append } = atRest();
      append('!', caller);
      const afterDiskStep = (): number => {
        ana.stepDisk();
        return ana.proposals.length;
      };
      expect([ana.proposals.length, afterDiskStep(), afterDiskStep()]).toEqual(wanted);
    },
  );

  it('waits for fsync if it is too large for one command', () => {
    const { ana, append } = atRest();
    append('x'.repeat(maxCommandLength + 1), 'awaits-commit');
    ana.stepDisk();
    expect(ana.proposals).toHaveLength(0);
    ana.stepDisk();
    expect(ana.proposals.map(({ command }) => command.type)).toEqual(['merge-note', 'merge-note']);
  });

  it('is saved after a second if the commit that its caller awaits has not arrived', () => {
    const { office, ana, append, finalText } = atRest();
    append('!', 'awaits-commit');
    expect(ana.stepDisk()).toBe(false);
    office.tick(1_000);
    while (ana.stepDisk());
    office.crash(ana);
    expect(finalText()).toBe('Tents!');
  });
});

describe("After an edit reaches the log but is lost from its author's outbox", () => {
  it('words typed afterwards survive a second crash', () => {
    const { office, ana, append, finalText, forgetProposal } = atRest();
    append('\nRopes', 'awaits-commit');
    forgetProposal();
    append(' are dry');
    while (ana.stepDisk());
    // The log on her disk gets the forgotten edit before her outbox does.
    ana.stepLog();
    ana.saveCommitIndex();
    office.crash(ana);
    expect(finalText()?.split(/\s/).sort()).toEqual(['Ropes', 'Tents', 'are', 'dry']);
  });

  it('a rename does not reuse its sequence number, even if the log rejected it', () => {
    const { office, ana, finalText } = atRest();
    office.crash(ana);
    ana.change(note, (session, atMs) => session.rename('Camp', atMs));
    office.log.push({ command: { type: 'edit-note', note, base: 1, sequence: 2, changes: [99] }, member: 'A' });
    expect(finalText()).toBe('Tents');
    expect(office.laptop('B').notes.document(note)?.title).toBe('Camp');
  });

  it('the preceding edit is applied exactly once', () => {
    const { office, ana, append, finalText, forgetProposal } = atRest();
    append(' are');
    office.drain();
    ana.saveCommitIndex();
    append(' dry', 'awaits-commit');
    office.drain();
    ana.saveCommitIndex();
    append('.', 'awaits-commit');
    forgetProposal();
    expect(finalText()).toBe('Tents are dry.');
  });
});

it('A crash at any step neither loses an acknowledged word nor turns it into recovered text', () => {
  const outcomes = seeds(sampleSize(500)).map((seed) => ({ seed, ...playCrashes(seed) }));
  expect(outcomes.filter(({ lost, found }) => lost.length + found.length > 0)).toEqual([]);
});
