/** Texts for problems that keep this laptop from working as usual. */
import type { Damage } from '../../../src/api/contract.ts';
import { list, number } from './english.ts';

export const problemsEn = {
  process: {
    starting: 'Raftpad is starting',
    restarting: 'Raftpad is restarting in the background',
    failed: 'Raftpad keeps stopping',
    kept: 'Your notes are safe on this laptop.',
    restart: 'Start again',
  },

  outdated: {
    title: 'Update Raftpad on this laptop',
    cluster: 'The others use a newer Raftpad, with features that this one does not have.',
    file: 'The notes on this laptop were saved by a newer Raftpad.',
    kept: 'Nothing is lost: your notes and changes stay here until you have updated.',
    version: 'Version',
    found: 'What was found',
  },

  repair: {
    title: (group: string): string => `Repairing your copy of ${group}`,
    what: {
      log: 'Files on this laptop were damaged.',
      snapshot: 'Files on this laptop were damaged.',
      notes: 'The notes on this laptop differed from everyone else’s.',
      restored: 'An older copy of Raftpad’s data folder was put back on this laptop.',
    } satisfies Record<Damage['what'], string>,
    meanwhile: 'The others send all notes again. Changes that only you have follow afterwards.',
    nobodyKnown: 'This laptop no longer knows who the others are. Leave the group, then ask to join it again.',
    noMajorityTwo: (by: string): string =>
      `Is it a group of two? On ${by}, choose “What can I do?”, and go on without this laptop. It can join again afterwards.`,
    keptIn: 'Damaged files',
    found: 'What was found',
    since: 'Since',
    leave: 'Leave the group…',
    leaveTitle: (group: string): string => `Leave ${group} without a repair?`,
    leaveText:
      'The damaged files, and changes that only this laptop has, stay in the data folder. The others see this laptop as away until they remove it.',
    leaveAction: 'Leave',
  },

  /** The repair, in which this laptop gets its notes from the others again. */
  progress: {
    looking: (names: readonly string[]): string => `Looking for ${list(names)}. Open Raftpad there, on this network.`,
    asking: (by: string): string => `Asking ${by}…`,
    noMajority: (by: string): string =>
      `${by} answers, but too few laptops are here. Open Raftpad on the others, and it goes on by itself.`,
    receiving: 'Receiving the notes…',
    receivingPart: (percent: number): string => `Receiving the notes: ${percent} %`,
  },

  readOnly: {
    title: (group: string): string => `${group} is damaged on this laptop`,
    meanwhile: 'No other laptop has these notes. Start again with everything that is still readable.',
    allRead: 'All notes could be read.',
    someMissing: 'Some changes could not be read.',
    startAnew: 'Start again with these notes…',
    startTitle: (group: string): string => `Start ${group} again?`,
    startText:
      'This laptop starts a new group with everything that could be read. If you have a backup, import it afterwards.',
    startKept: 'The damaged files stay in the data folder. Somebody may be able to read more of them.',
    startAction: 'Start again',
    entries: 'Log entries',
    entriesRead: (complete: number, reached: number): string =>
      `complete up to ${number(complete)}, known up to ${number(reached)}`,
    noNotes: 'No note could be read.',
  },

  condition: {
    reloading: 'Getting the notes again',
    reloadingText: 'They differed from everyone else’s. Your own changes are kept.',
    reloadingWaits: 'Waiting for another laptop that has them',
    diskFull: 'This laptop’s disk is full',
    diskFullText: 'New changes cannot be saved. Free some space, and saving goes on by itself.',
    otherDisksFull: (names: string): string => `The disk is full on ${names}`,
    otherDisksFullText: 'Your changes are saved here. The others get them when there is space again.',
    diskLow: (free: string): string => `Only ${free} left on this laptop’s disk`,
    diskLowText: 'Free some space soon. Changes cannot be saved on a full disk.',
  },
};

export type ProblemMessages = typeof problemsEn;
