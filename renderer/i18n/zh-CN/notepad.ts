import type { notepadEn } from '../en/notepad.ts';
import { accessZhCN } from './access.ts';
import { binZhCN } from './bin.ts';
import { commentsZhCN } from './comments.ts';
import { warningsZhCN } from './merge-warnings.ts';
import { failuresZhCN } from './failures.ts';
import { filesZhCN } from './files.ts';
import { forMeZhCN } from './for-me.ts';
import { formattingZhCN } from './formatting.ts';
import { frameZhCN } from './frame.ts';
import { groupZhCN } from './group.ts';
import { groupsZhCN } from './groups.ts';
import { navigationZhCN } from './navigation.ts';
import { networkZhCN } from './network.ts';
import { notesZhCN } from './notes.ts';
import { observersZhCN } from './observers.ts';
import { organizingZhCN } from './organizing.ts';
import { ownLaptopsZhCN } from './own-laptops.ts';
import { restoreZhCN } from './restore.ts';
import { settingsZhCN } from './settings.ts';
import { sharingZhCN } from './sharing.ts';
import { visitorPageZhCN } from './visitor-page.ts';
import { welcomeZhCN } from './welcome.ts';
import { writingAidsZhCN } from './writing-aids.ts';

export const notepadZhCN: typeof notepadEn = {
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
  bin: binZhCN,
  comments: commentsZhCN,
  warnings: warningsZhCN,
  formatting: formattingZhCN,
  groups: groupsZhCN,
  network: networkZhCN,
  observers: observersZhCN,
  ownLaptops: ownLaptopsZhCN,
  restore: restoreZhCN,
  visitorPage: visitorPageZhCN,
  sharing: sharingZhCN,
  failures: failuresZhCN,
};
