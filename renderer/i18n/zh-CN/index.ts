/** 简体中文界面的全部文字。术语：成员、投票者、学习者、领导者、跟随者、候选者、任期、日志条目、索引、提交索引、法定多数、提案。 */
import type { Messages } from '../en/index.ts';
import { labZhCN } from './lab.ts';
import { liveZhCN } from './live.ts';
import { notepadZhCN } from './notepad.ts';
import { stageZhCN } from './stage.ts';

export const zhCN: Messages = { ...notepadZhCN, lab: labZhCN, stage: stageZhCN, live: liveZhCN };
