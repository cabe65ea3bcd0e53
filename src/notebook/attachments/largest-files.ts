import type { Text } from '@codemirror/state';
import { attachmentAddress } from '../../api/attachments/attachments.ts';
import type { LargeFileLine } from '../../api/attachments/files.ts';
import { runInSlices } from '../../system/time-slices.ts';
import { localTexts, sliceMs } from '../catalog/local-texts.ts';
import type { Attachment } from './identify-image.ts';
import type { AttachmentUsageOptions } from './attachment-usage.ts';
import { referencesIn } from './references.ts';

const maxFiles = 10;
const longestLabel = 200;

/** Returns the largest files, each with the most recently changed note that shows it. */
export async function largestFiles(
  options: AttachmentUsageOptions,
  files: readonly Pick<Attachment, 'name' | 'bytes'>[],
): Promise<LargeFileLine[]> {
  const largest = [...files].sort((a, b) => b.bytes - a.bytes).slice(0, maxFiles);
  const shownIn = new Map<string, LargeFileLine['shownIn']>(largest.map(({ name }) => [name, null]));
  function* search(): Generator<void, void> {
    for (const { note, title, text } of localTexts(options)) {
      for (const name of referencesIn(text))
        if (shownIn.get(name) === null) shownIn.set(name, { note, title, ...linkTo(name, text) });
      yield;
    }
  }
  if (largest.length > 0) await runInSlices(options.clock, search(), sliceMs, {});
  return largest.map(({ name, bytes }) => ({ name, bytes, shownIn: shownIn.get(name) ?? null }));
}

function linkTo(name: string, text: Text): { label: string; at: number } {
  const address = text.toString().indexOf(attachmentAddress(name));
  const before = text.sliceString(Math.max(0, address - longestLabel), address);
  const [opening = '', label = ''] = /!?\[((?:\\.|[^[\]\\\n])*)\]\($/.exec(before) ?? [];
  return { label: label.replace(/\|\d+(?:x\d+)?$/, '').replace(/\\(.)/g, '$1'), at: address - opening.length };
}
