import { ownRegisterPrefix } from '../../notes/state/registers.ts';
import type { NotesState } from '../../notes/state/state-machine.ts';
import type { AbandonedEpoch } from './abandoned-epoch.ts';

/** Whether the abandoned side has changed a script's register, which no rejoin carries over. */
export function hasChangedRegisters({ notes, base }: AbandonedEpoch, surviving: NotesState): boolean {
  const known = base === null ? [surviving] : [surviving, base];
  const isKnown = (name: string, value: Uint8Array): boolean =>
    known.some((state) => {
      const other = state.register(name);
      return other !== null && Buffer.compare(other, value) === 0;
    });
  return notes.registers().some(([name, value]) => !name.startsWith(ownRegisterPrefix) && !isKnown(name, value));
}
