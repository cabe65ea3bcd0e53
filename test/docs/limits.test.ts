import { expect, it } from 'vitest';
import { maxEmbeddedBytes } from '../../renderer/editor/copy/clipboard-html.ts';
import { diagramLimits } from '../../renderer/editor/diagrams/drawing.ts';
import { maxSuggestionsPerStep } from '../../renderer/editor/suggesting/suggesting.ts';
import { maxHtmlLength } from '../../renderer/screens/files/export/note-page.ts';
import { maxUnsentNotes } from '../../renderer/state/notes/unsent-input.ts';
import { attachmentLimits } from '../../src/api/attachments/attachments.ts';
import { maxInviteLifetimeMs } from '../../src/api/cluster/membership.ts';
import { viewedLimits } from '../../src/api/notes/viewed-limits.ts';
import { sharedFolders } from '../../src/api/shell/groups.ts';
import { visitLimits } from '../../src/api/visits/visitor.ts';
import { visitDurationsMs } from '../../src/api/visits/visits.ts';
import { graceMs } from '../../src/cluster/eraser.ts';
import { maxFileBytes } from '../../src/import-export/import/folder-notes.ts';
import { archiveLimits } from '../../src/import-export/import/sources/source-archive.ts';
import { maxEntries } from '../../src/import-export/import/sources/source-files.ts';
import { keptDays, keptWeeks } from '../../src/import-export/automatic-backups/retention.ts';
import { longestFormula } from '../../src/markdown/formulas.ts';
import { maxFrontMatterLength } from '../../src/markdown/grammar/front-matter.ts';
import { tableLimits } from '../../src/markdown/grammar/tables.ts';
import { keptMs } from '../../src/notebook/attachments/attachment-cleanup.ts';
import { rulesOf } from '../../src/notes/feature-levels.ts';
import { supportedFeatureLevel } from '../../src/notes/supported-level.ts';
import { warningLimits } from '../../src/notes/text/merge-warnings.ts';
import { limits } from '../../src/notes/types.ts';
import { limits as raftLimits } from '../../src/raft/limits.ts';
import { maxAgeingWhileOffMs } from '../../src/system/durations.ts';
import { maxLinks } from '../../src/visitors/share-links.ts';
import { maxWordFileBytes, wordLimits } from '../../src/word/types.ts';
import { read } from './support/pages.ts';

const rules = rulesOf(supportedFeatureLevel);

const inSource = {
  'Laptops in a group, including guests': raftLimits.members,
  'Groups on a laptop, besides private notes': sharedFolders.length,
  'Time that an invite is valid': maxInviteLifetimeMs,
  'Notes in a group, and again in its bin': limits.notes,
  'Size of the bin': limits.binBytes,
  "Grace period for other people's notes in the bin": graceMs,
  'Part of a break from Raftpad that counts towards it': maxAgeingWhileOffMs,
  'Length of a note, with its comments and suggestions': limits.noteLength,
  'Length of a title': limits.titleLength,
  "Length of a note's properties": maxFrontMatterLength,
  'Cells in a table': tableLimits.cells,
  'Columns in a table': tableLimits.columns,
  'Length of a formula': longestFormula,
  'Length of a diagram': diagramLimits.maxSourceLength,
  'Size of a PNG, GIF or WebP image': attachmentLimits.bytes,
  'Resolution of a PNG, GIF or WebP image': attachmentLimits.pixels,
  'Size of a JPEG image': attachmentLimits.photoBytes,
  'Resolution of a JPEG image': attachmentLimits.photoPixels,
  'Size of any other attachment': attachmentLimits.fileBytes,
  'Size of a dropped text file that is inserted as text': attachmentLimits.insertedTextBytes,
  'Attachments in a group': attachmentLimits.count,
  "Size of a group's attachments": attachmentLimits.totalBytes,
  'Time that an attachment is kept once nothing refers to it': keptMs,
  'Versions of a note': rules.noteRevisions,
  "Size of a note's history": rules.noteRevisionBytes,
  "Size of a group's history": limits.revisionBytes,
  'Suggestions made in one step, such as **Replace all**': maxSuggestionsPerStep,
  'Closed threads in a note': limits.closedThreads,
  "Length of a note's closed threads": limits.closedThreadsLength,
  'Merges to review in a note': warningLimits.warnings,
  'Notes with an unsent comment or title': maxUnsentNotes,
  'Notes that **See changes** remembers': viewedLimits.notes,
  'Browser links on a laptop, for each group': maxLinks,
  'Time that a browser link is valid': visitDurationsMs.week,
  'Visitors at one time, across those links': visitLimits.visitors,
  'Suggestions that a visitor makes in one step': visitLimits.updates,
  'Photos that visitors add through one link': visitLimits.photos,
  'Size of those photos': visitLimits.photoBytes,
  'Files in an imported folder or ZIP file': maxEntries,
  "Size of an imported ZIP file's contents": archiveLimits.bytes,
  'Size of the text in an imported ZIP file': archiveLimits.textBytes,
  'Size of an imported Markdown file with embedded images': maxFileBytes,
  'Size of an imported Word file': maxWordFileBytes,
  'Size of the images in a passage copied to another app': maxEmbeddedBytes,
  'Size of the images in a Word export': wordLimits.pictureBytes,
  'Length of a PDF export or printout, as HTML': maxHtmlLength.pdf,
  'Days for which automatic backups are kept': keptDays,
  "Weeks for which one day's backups are kept": keptWeeks,
};

/** The source counts bytes, pixels and milliseconds. */
const units: Record<string, number> = {
  '': 1,
  characters: 1,
  megapixels: 1e6,
  MB: 1e6,
  MiB: 2 ** 20,
  GiB: 2 ** 30,
  days: 24 * 3_600_000,
};

it('every row of the table in docs/limits.md equals its constant', () => {
  const rows = read('docs/limits.md').match(/^\|.*/gm)!.slice(2);
  const documented = rows.map((row) => {
    const [, what = '', limit = ''] = row.split('|').map((cell) => cell.trim());
    const [amount = '', unit = ''] = limit.split(' ');
    return [what, Number(amount.replaceAll(',', '')) * units[unit]!];
  });

  expect(documented).toEqual(Object.entries(inSource));
});
