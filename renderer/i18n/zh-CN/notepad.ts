import type { notepadEn } from '../en/notepad.ts';
import { commentsZhCN } from './comments.ts';
import { datesZhCN } from './days.ts';
import { warningsZhCN } from './merge-warnings.ts';
import { failuresZhCN } from './failures.ts';
import { chipsZhCN } from './files.ts';
import { forMeZhCN } from './for-me.ts';
import { formattingZhCN } from './formatting.ts';
import { frameZhCN } from './frame.ts';
import { navigationZhCN } from './navigation.ts';
import { notesZhCN } from './notes.ts';
import { ownLaptopsZhCN } from './own-laptops.ts';
import { visitorPageZhCN } from './visitor-page.ts';
import { writingAidsZhCN } from './writing-aids.ts';

export const notepadZhCN: typeof notepadEn = {
  ...frameZhCN,
  ...notesZhCN,
  ...navigationZhCN,
  ...chipsZhCN,
  ...forMeZhCN,
  ...writingAidsZhCN,
  comments: commentsZhCN,
  dates: datesZhCN,
  warnings: warningsZhCN,
  formatting: formattingZhCN,
  ownLaptops: ownLaptopsZhCN,
  visitorPage: visitorPageZhCN,
  failures: failuresZhCN,
};
