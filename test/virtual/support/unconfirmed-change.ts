import { readCommand } from '../../../src/replica/raft/command-codec.ts';
import type { Laptop } from './laptop.ts';
import type { Office } from './office.ts';

export const changeKinds = ['edit', 'long edit', 'rename', 'draft'] as const;
export type ChangeKind = (typeof changeKinds)[number];

interface UnconfirmedChange {
  readonly author: Laptop;
  /** The laptop that is made leader, and logs the change. */
  readonly witness: Laptop;
  readonly note: string;
  readonly text: string;
  readonly kind: ChangeKind;
}

/** Changes a note, and cuts the author off from the laptops in `others` as soon as the leader has logged it. */
export async function commitUnconfirmed(office: Office, others: string, change: UnconfirmedChange): Promise<void> {
  const { author, witness, note, kind } = change;
  const asDraft = kind === 'draft';
  const { consensus, notes, self } = witness.member.lifecycle.requireCluster().parts;
  if (consensus.status().leader !== self) await office.time.finish(witness.call('handOver', { to: self }));
  if (asDraft) office.arrange(others);
  await office.time.pass(15_000);
  const before = consensus.status().lastIndex;
  const made = make(change);
  // The call fails if the test cuts the power or the note is deleted.
  made.catch(() => undefined);
  if (asDraft) {
    await office.time.finish(made);
    // Without a new title, the draft of a short outage would turn back into an edit.
    await office.time.finish(author.call('notes.rename', { note, title: 'Renamed' }));
    office.arrange(author.name.charAt(0) + others);
  }
  const isLogged = () =>
    consensus.entries(before, consensus.status().lastIndex).some((entry) => {
      if (entry.index === before || entry.kind !== 'command') return false;
      const type = readCommand(entry.payload, notes.featureLevel)?.type;
      return asDraft ? type === 'merge-note' : type === 'edit-note' || type === 'rename-note';
    });
  for (const endMs = office.time.nowMs + 30_000; !isLogged(); await office.time.pass(1)) {
    if (office.time.nowMs > endMs) throw new Error('The change did not reach the leader.');
  }
  office.arrange(others);
}

function make({ author, note, text, kind }: UnconfirmedChange): Promise<unknown> {
  switch (kind) {
    case 'rename':
      return author.call('notes.rename', { note, title: text });
    case 'long edit':
      return author.call('notes.append', {
        note,
        text: Array.from({ length: 300 }, (_, i) => `${text} ${i}`).join('\n'),
      });
    case 'edit':
    case 'draft':
      return author.call('notes.append', { note, text });
  }
}
