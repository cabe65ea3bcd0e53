/** The English messages. Every other language must match their type. */
import { accessEn } from './access.ts';
import { aloneEn } from './alone.ts';
import { backupsEn } from './backups.ts';
import { binEn } from './bin.ts';
import { daysEn } from './days.ts';
import { filesEn } from './files.ts';
import { appFrameEn } from './frame.ts';
import { groupEn } from './group.ts';
import { groupsEn } from './groups.ts';
import { labEn } from './lab.ts';
import { liveEn } from './live.ts';
import { networkEn } from './network.ts';
import { notepadEn } from './notepad.ts';
import { observersEn } from './observers.ts';
import { organizingEn } from './organizing.ts';
import { backupKeysEn } from './backup-keys.ts';
import { restoreEn } from './restore.ts';
import { settingsEn } from './settings.ts';
import { sharingEn } from './sharing.ts';
import { stageEn } from './stage.ts';
import { welcomeEn } from './welcome.ts';

export const en = {
  ...notepadEn,
  ...appFrameEn,
  ...backupsEn,
  ...daysEn,
  ...filesEn,
  ...groupEn,
  ...organizingEn,
  ...settingsEn,
  ...welcomeEn,
  access: accessEn,
  alone: aloneEn,
  bin: binEn,
  groups: groupsEn,
  network: networkEn,
  observers: observersEn,
  restore: restoreEn,
  backupKeys: backupKeysEn,
  sharing: sharingEn,
  lab: labEn,
  stage: stageEn,
  live: liveEn,
};

export type Messages = typeof en;
