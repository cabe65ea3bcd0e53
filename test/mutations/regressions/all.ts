import { backups } from './backups.ts';
import { editor } from './editor.ts';
import { merging } from './merging.ts';
import { screens } from './screens.ts';
import { sharing } from './sharing.ts';

export const regressionsByArea = { editor, merging, backups, sharing, screens };
export const regressions = Object.values(regressionsByArea).flat();
