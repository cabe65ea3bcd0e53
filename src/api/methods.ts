import type { z } from 'zod';
import { agendaMethods, type AgendaResults } from './notes/agenda.ts';
import { binMethods, type BinResults } from './notes/bin.ts';
import { inboxMethods, type InboxResults } from './notes/inbox.ts';
import { backupMethods, type BackupResults } from './import-export/backups.ts';
import { copyMethods, type CopyResults } from './notes/copies.ts';
import { dayMethods, type DayResults } from './notes/days.ts';
import { doubtMethods, type DoubtResults } from './notes/doubts.ts';
import { fileMethods, type FileResults } from './attachments/files.ts';
import { folderMethods, type FolderResults } from './import-export/folders.ts';
import { reviewMethods, type ReviewResults } from './import-export/word-import.ts';
import { historyMethods, type HistoryResults } from './notes/history.ts';
import { imageMethods, type ImageResults } from './attachments/images.ts';
import { laptopMethods, type LaptopResults } from './laptop.ts';
import { membershipMethods, type MembershipResults } from './cluster/membership.ts';
import { networkMethods, type NetworkResults } from './cluster/network.ts';
import { noteMethods, type NoteResults } from './notes/notes.ts';
import { presenceMethods, type PresenceResults } from './notes/presence.ts';
import { registerMethods, type RegisterResults } from './notes/registers.ts';
import { suggestionMethods, type SuggestionResults } from './notes/suggestions.ts';
import { tagMethods, type TagResults } from './notes/tags.ts';
import { threadMethods, type ThreadResults } from './notes/threads.ts';
import { unsentMethods, type UnsentResults } from './notes/unsent.ts';
import { viewedMethods, type ViewedResults } from './notes/viewed.ts';
import { visitMethods, type VisitResults } from './visits/visits.ts';

/** All API methods and their parameter schemas. Each area declares its methods and results in one file. */
export const methods = {
  ...agendaMethods,
  ...binMethods,
  ...inboxMethods,
  ...backupMethods,
  ...copyMethods,
  ...dayMethods,
  ...doubtMethods,
  ...fileMethods,
  ...folderMethods,
  ...reviewMethods,
  ...historyMethods,
  ...imageMethods,
  ...laptopMethods,
  ...membershipMethods,
  ...networkMethods,
  ...noteMethods,
  ...presenceMethods,
  ...registerMethods,
  ...suggestionMethods,
  ...tagMethods,
  ...threadMethods,
  ...unsentMethods,
  ...viewedMethods,
  ...visitMethods,
} as const;

export type Results = AgendaResults &
  BinResults &
  InboxResults &
  BackupResults &
  CopyResults &
  DayResults &
  DoubtResults &
  FileResults &
  FolderResults &
  ReviewResults &
  HistoryResults &
  ImageResults &
  LaptopResults &
  MembershipResults &
  NetworkResults &
  NoteResults &
  PresenceResults &
  RegisterResults &
  SuggestionResults &
  TagResults &
  ThreadResults &
  UnsentResults &
  ViewedResults &
  VisitResults;

export type Method = keyof typeof methods;

export type Params<M extends Method> = z.input<(typeof methods)[M]>;

export type { Change } from './notes/notes.ts';
