import { ChangeSet } from '@codemirror/state';
import { describe, expect, it } from 'vitest';
import { PendingCommands } from '../../../src/sync/session/pending-commands.ts';
import { byVisitor } from '../../../src/notes/text/edit-authors.ts';
import { note } from '../../notes/support/commands.ts';

type NewCommand = Parameters<PendingCommands['add']>[0];

const changes = ChangeSet.of({ from: 1, to: 2, insert: 'two\nlines' }, 4);
const place = { passage: 'chairs', prefix: 'We need ', suffix: ' soon.', line: 3 };
const thread = { id: 'k3f9x2', outcome: 'resolved', ...place, comments: ['{>>Why?<<}'], by: 'Bo', atMs: 5 } as const;

/** The compiler demands an example of every command type. */
const examples: { [Type in NewCommand['type']]: Extract<NewCommand, { type: Type }> } = {
  'create-note': { type: 'create-note', title: 'Plan' },
  'rename-note': { type: 'rename-note', title: 'Trip' },
  'delete-note': { type: 'delete-note', base: 6, moved: true },
  'restore-note': { type: 'restore-note' },
  'begin-revision': { type: 'begin-revision', visitor: 'Tom' },
  'pin-note': { type: 'pin-note', pinned: false },
  'settle-doubt': { type: 'settle-doubt', doubt: 17 },
  'record-threads': { type: 'record-threads', threads: { closed: [thread], retracted: ['{>>No.<<}'] } },
  'edit-note': { type: 'edit-note', changes, continues: true, ...byVisitor('Tom', changes) },
};
const variants: NewCommand[] = [{ type: 'delete-note', base: null }, { type: 'begin-revision' }];

const restarted = (waiting: PendingCommands) => PendingCommands.restore(JSON.parse(JSON.stringify(waiting)));

describe.each([...Object.values(examples), ...variants])('$type', (command) => {
  function queued(): PendingCommands {
    const waiting = new PendingCommands(note, 'Ana', 7, 3);
    waiting.add(command, 1_000);
    return waiting;
  }

  it('survives a restart while pending', () => {
    expect(restarted(queued())?.unnumbered).toMatchObject([{ ...command, atMs: 1_000 }]);
  });

  it('is sent again unchanged after a restart while it is in flight', () => {
    const waiting = queued();
    const sent = waiting.takeForSending();
    expect(sent?.type).toBe(command.type);
    expect(restarted(waiting)?.takeForSending()).toEqual(sent);
  });
});
