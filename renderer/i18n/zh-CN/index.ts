/** 简体中文界面的全部文字。术语：成员、投票者、学习者、领导者、跟随者、候选者、任期、日志条目、索引、提交索引、法定多数、提案。 */
import type { Messages } from '../en/index.ts';
import { accessZhCN } from './access.ts';
import { commentsZhCN } from './comments.ts';
import { doubtsZhCN } from './doubts.ts';
import { failuresZhCN } from './failures.ts';
import { filesZhCN } from './files.ts';
import { forMeZhCN } from './for-me.ts';
import { formattingZhCN } from './formatting.ts';
import { frameZhCN } from './frame.ts';
import { groupZhCN } from './group.ts';
import { groupsZhCN } from './groups.ts';
import { labZhCN } from './lab.ts';
import { liveZhCN } from './live.ts';
import { navigationZhCN } from './navigation.ts';
import { networkZhCN } from './network.ts';
import { notesZhCN } from './notes.ts';
import { observersZhCN } from './observers.ts';
import { organizingZhCN } from './organizing.ts';
import { settingsZhCN } from './settings.ts';
import { sharingZhCN } from './sharing.ts';
import { stageZhCN } from './stage.ts';
import { visitorPageZhCN } from './visitor-page.ts';
import { welcomeZhCN } from './welcome.ts';
import { writingAidsZhCN } from './writing-aids.ts';

export const zhCN: Messages = {
  ...frameZhCN,
  ...notesZhCN,
  ...navigationZhCN,
  ...organizingZhCN,
  ...welcomeZhCN,
  ...groupZhCN,
  ...filesZhCN,
  ...settingsZhCN,
  ...forMeZhCN,
  access: accessZhCN,
  ...writingAidsZhCN,
  comments: commentsZhCN,
  doubts: doubtsZhCN,
  formatting: formattingZhCN,
  groups: groupsZhCN,
  network: networkZhCN,
  observers: observersZhCN,
  visitorPage: visitorPageZhCN,
  sharing: sharingZhCN,
  lab: labZhCN,
  stage: stageZhCN,
  live: liveZhCN,
  failures: failuresZhCN,
};
