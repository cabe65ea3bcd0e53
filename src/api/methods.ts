import type { z } from 'zod';
import { backupMethods, type BackupResults } from './backups.ts';
import { copyMethods, type CopyResults } from './copies.ts';
import { fileMethods, type FileResults } from './files.ts';
import { folderMethods, type FolderResults } from './folders.ts';
import { historyMethods, type HistoryResults } from './history.ts';
import { imageMethods, type ImageResults } from './images.ts';
import { laptopMethods, type LaptopResults } from './laptop.ts';
import { membershipMethods, type MembershipResults } from './membership.ts';
import { networkMethods, type NetworkResults } from './network.ts';
import { noteMethods, type NoteResults } from './notes.ts';
import { presenceMethods, type PresenceResults } from './presence.ts';
import { registerMethods, type RegisterResults } from './registers.ts';

/** The methods of the API, with the schemas of their parameters. Each area declares its methods and results in one file. */
export const methods = {
  ...backupMethods,
  ...copyMethods,
  ...fileMethods,
  ...folderMethods,
  ...historyMethods,
  ...imageMethods,
  ...laptopMethods,
  ...membershipMethods,
  ...networkMethods,
  ...noteMethods,
  ...presenceMethods,
  ...registerMethods,
} as const;

export type Results = BackupResults &
  CopyResults &
  FileResults &
  FolderResults &
  HistoryResults &
  ImageResults &
  LaptopResults &
  MembershipResults &
  NetworkResults &
  NoteResults &
  PresenceResults &
  RegisterResults;

export type Method = keyof typeof methods;

export type Params<M extends Method> = z.input<(typeof methods)[M]>;

export type { Change } from './notes.ts';
