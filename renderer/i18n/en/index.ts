/** The English messages. Every other language must match their type. */
import { labEn } from './lab.ts';
import { liveEn } from './live.ts';
import { notepadEn } from './notepad.ts';
import { stageEn } from './stage.ts';

export const en = { ...notepadEn, lab: labEn, stage: stageEn, live: liveEn };

export type Messages = typeof en;
