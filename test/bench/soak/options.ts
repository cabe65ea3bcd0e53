import { countOption, partsOption, secondsOption, versionOption, type Values } from '../command-line/options.ts';

const parts = partsOption({
  member: 'a member after many edits, compared with a restarted and a new one',
  window: 'a window’s memory after many keystrokes and note switches',
});

export const soakOptions = {
  parts,
  notes: countOption('the number of notes', 200),
  seconds: secondsOption('the idle time before memory is measured', 5),
  edits: parts.only(['member'], countOption('the number of edits', 500_000)),
  rounds: parts.only(['member'], countOption('the number of rounds into which the edits are divided', 10)),
  against: parts.only(['member'], versionOption),
  keys: parts.only(['window'], countOption('the number of key events', 100_000)),
  changes: parts.only(['window'], countOption('the number of note switches', 1_000)),
};

export type SoakOptions = Values<typeof soakOptions>;
