import { readCommand } from '../../../src/member/cluster/log-applier.ts';
import type { Laptop } from './laptop.ts';
import type { Office } from './office.ts';

interface UnconfirmedChange {
  readonly author: Laptop;
  /** Becomes the leader. */
  readonly witness: Laptop;
  readonly note: string;
  readonly text: string;
  readonly asDraft: boolean;
}

/** Appends text to a note, and cuts its author off from the laptops in `others` as soon as the leader has logged it. */
export async function commitUnconfirmed(office: Office, others: string, change: UnconfirmedChange): Promise<void> {
  const { author, witness, note, text, asDraft } = change;
  const { consensus, notes, self } = witness.member.lifecycle.requireCluster().parts;
  if (consensus.status().leader !== self) await office.time.finish(witness.call('handOver', { to: self }));
  if (asDraft) office.arrange(others);
  await office.time.pass(15_000);
  const before = consensus.status().lastIndex;
  const appended = author.call('notes.append', { note, text });
  if (asDraft) {
    await office.time.finish(appended);
    // Without a new title, the draft of a short outage would turn back into an edit.
    await office.time.finish(author.call('notes.rename', { note, title: 'Renamed' }));
    office.arrange(author.name.charAt(0) + others);
  }
  const isLogged = () =>
    consensus.entries(before, consensus.status().lastIndex).some((entry) => {
      if (entry.index === before || entry.kind !== 'command') return false;
      return readCommand(entry.payload, notes.featureLevel)?.type === (asDraft ? 'merge-note' : 'edit-note');
    });
  for (const endMs = office.time.nowMs + 30_000; !isLogged(); await office.time.pass(1)) {
    if (office.time.nowMs > endMs) throw new Error('The change did not reach the leader.');
  }
  office.arrange(others);
}
