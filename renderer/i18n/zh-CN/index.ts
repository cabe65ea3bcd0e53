/** 简体中文界面的全部文字。术语：成员、投票者、学习者、领导者、跟随者、候选者、任期、日志条目、索引、提交索引、法定多数、提案。 */
import type { Messages } from '../en/index.ts';
import { accessZhCN } from './access.ts';
import { aloneZhCN } from './alone.ts';
import { backupsZhCN } from './backups.ts';
import { binZhCN } from './bin.ts';
import { daysZhCN } from './days.ts';
import { filesZhCN } from './files.ts';
import { appFrameZhCN } from './frame.ts';
import { groupZhCN } from './group.ts';
import { groupsZhCN } from './groups.ts';
import { labZhCN } from './lab.ts';
import { liveZhCN } from './live.ts';
import { networkZhCN } from './network.ts';
import { notepadZhCN } from './notepad.ts';
import { observersZhCN } from './observers.ts';
import { organizingZhCN } from './organizing.ts';
import { backupKeysZhCN } from './backup-keys.ts';
import { restoreZhCN } from './restore.ts';
import { settingsZhCN } from './settings.ts';
import { sharingZhCN } from './sharing.ts';
import { stageZhCN } from './stage.ts';
import { welcomeZhCN } from './welcome.ts';

export const zhCN: Messages = {
  ...notepadZhCN,
  ...appFrameZhCN,
  ...backupsZhCN,
  ...daysZhCN,
  ...filesZhCN,
  ...groupZhCN,
  ...organizingZhCN,
  ...settingsZhCN,
  ...welcomeZhCN,
  access: accessZhCN,
  alone: aloneZhCN,
  bin: binZhCN,
  groups: groupsZhCN,
  network: networkZhCN,
  observers: observersZhCN,
  restore: restoreZhCN,
  backupKeys: backupKeysZhCN,
  sharing: sharingZhCN,
  lab: labZhCN,
  stage: stageZhCN,
  live: liveZhCN,
};
