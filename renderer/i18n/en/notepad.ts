import { commentsEn } from './comments.ts';
import { datesEn } from './days.ts';
import { warningsEn } from './merge-warnings.ts';
import { failuresEn } from './failures.ts';
import { chipsEn } from './files.ts';
import { forMeEn } from './for-me.ts';
import { formattingEn } from './formatting.ts';
import { frameEn } from './frame.ts';
import { navigationEn } from './navigation.ts';
import { notesEn } from './notes.ts';
import { ownLaptopsEn } from './own-laptops.ts';
import { visitorPageEn } from './visitor-page.ts';
import { writingAidsEn } from './writing-aids.ts';

/** The sections that the visitor page uses. It has no need to download the rest. */
export const notepadEn = {
  ...frameEn,
  ...notesEn,
  ...navigationEn,
  ...chipsEn,
  ...forMeEn,
  ...writingAidsEn,
  comments: commentsEn,
  dates: datesEn,
  warnings: warningsEn,
  formatting: formattingEn,
  ownLaptops: ownLaptopsEn,
  visitorPage: visitorPageEn,
  failures: failuresEn,
};
