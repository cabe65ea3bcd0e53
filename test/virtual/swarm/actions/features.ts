import { inbox, registers, tags, tasks } from './catalogue.ts';
import { faults } from './faults.ts';
import { automaticBackups } from './automatic-backups.ts';
import { attachments, backups, leftovers } from './files.ts';
import { administration, joining, leaving, recovery } from './membership.ts';
import { bin, creating, pins, purging, titles } from './notes.ts';
import { comments, suggestions } from './review.ts';
import { conflicts, erasing, history, largeEdits, reshaping, typing, writing } from './text.ts';
import type { Action, Turn } from './turn.ts';
import { visitors } from './visitors.ts';

/** A seed enables or disables whole features, because the actions within a feature depend on each other. */
export const features = {
  writing,
  erasing,
  typing,
  reshaping,
  conflicts,
  history,
  creating,
  titles,
  pins,
  bin,
  purging: { ...purging, decideRecoveredText: (turn: Turn) => leftovers.decideRecoveredText(turn) },
  comments,
  suggestions,
  tasks,
  inbox,
  tags,
  registers,
  attachments,
  backups: { ...backups, ...automaticBackups },
  visitors,
  joining,
  administration,
  leaving,
  recovery,
};

export type Feature = keyof typeof features;
export type Fault = keyof typeof faults;
export type ActionName = { [F in Feature]: keyof (typeof features)[F] }[Feature] | keyof typeof largeEdits | Fault;

export const actions = Object.assign({}, faults, largeEdits, ...Object.values(features)) as Readonly<
  Record<ActionName, Action>
>;
