import { accessEn } from './access.ts';
import { binEn } from './bin.ts';
import { commentsEn } from './comments.ts';
import { warningsEn } from './merge-warnings.ts';
import { failuresEn } from './failures.ts';
import { filesEn } from './files.ts';
import { forMeEn } from './for-me.ts';
import { formattingEn } from './formatting.ts';
import { frameEn } from './frame.ts';
import { groupEn } from './group.ts';
import { groupsEn } from './groups.ts';
import { navigationEn } from './navigation.ts';
import { networkEn } from './network.ts';
import { notesEn } from './notes.ts';
import { observersEn } from './observers.ts';
import { organizingEn } from './organizing.ts';
import { ownLaptopsEn } from './own-laptops.ts';
import { restoreEn } from './restore.ts';
import { settingsEn } from './settings.ts';
import { sharingEn } from './sharing.ts';
import { visitorPageEn } from './visitor-page.ts';
import { welcomeEn } from './welcome.ts';
import { writingAidsEn } from './writing-aids.ts';

/** Everything but the lab, which the visitor page has no need to download. */
export const notepadEn = {
  ...frameEn,
  ...notesEn,
  ...navigationEn,
  ...organizingEn,
  ...welcomeEn,
  ...groupEn,
  ...filesEn,
  ...settingsEn,
  ...forMeEn,
  access: accessEn,
  ...writingAidsEn,
  bin: binEn,
  comments: commentsEn,
  warnings: warningsEn,
  formatting: formattingEn,
  groups: groupsEn,
  network: networkEn,
  observers: observersEn,
  ownLaptops: ownLaptopsEn,
  restore: restoreEn,
  visitorPage: visitorPageEn,
  sharing: sharingEn,
  failures: failuresEn,
};
