/** Photos from 0.8 or earlier may have a location. They lose it on the way into another group, and with it their name. */
import { Text } from '@codemirror/state';
import { attachmentsIn, typeOfAttachment } from '../../api/attachments/attachments.ts';
import { withoutLocation } from '../../api/files/photo-location.ts';
import type { Attachments } from '../../notebook/attachments/attachments.ts';
import type { AttachmentStore } from '../../notebook/attachments/attachment-store.ts';
import { hashOf, type Attachment } from '../../notebook/attachments/identify-image.ts';
import { referencesIn } from '../../notebook/attachments/references.ts';
import { changeBetweenTexts } from '../../notes/stamps/difference.ts';
import type { PortableVersion } from '../../text/history/portable-versions.ts';

/** Maps old names to new ones. Both have the same length, so positions in a text stay valid. */
export type NewNames = ReadonlyMap<string, string>;

/** Stores a backup's attachments. One that the group already has stays as it is, because its notes refer to it. */
export async function addWithoutLocations(
  { attachments, attachmentStore }: { attachments: Pick<Attachments, 'has'>; attachmentStore: AttachmentStore },
  arriving: AsyncIterable<readonly [Uint8Array, Attachment]>,
): Promise<NewNames> {
  const newNames = new Map<string, string>();
  for await (const [original, described] of arriving) {
    const content = (await attachments.has(described.name)) ? original : withoutLocation(original);
    if (content !== original)
      newNames.set(described.name, `${await hashOf(content)}.${typeOfAttachment(described.name)}`);
    const name = newNames.get(described.name) ?? described.name;
    await attachmentStore.add(content, { ...described, name, bytes: content.length });
  }
  return newNames;
}

export function textWithNames(text: Text, newNames: NewNames): Text {
  if (newNames.size === 0 || !referencesIn(text).some((name) => newNames.has(name))) return text;
  const rename = (line: string): string =>
    attachmentsIn(line).reduce((result, name) => result.replaceAll(name, newNames.get(name) ?? name), line);
  return Text.of(Array.from(text.iterLines(), rename));
}

export function* versionsWithNames(
  versions: readonly PortableVersion[],
  newNames: NewNames,
): Generator<void, PortableVersion[]> {
  const renamed: PortableVersion[] = [];
  for (const version of versions) {
    const before = textWithNames(version.before, newNames);
    const after = textWithNames(version.after, newNames);
    const isSame = before === version.before && after === version.after;
    renamed.push(isSame ? version : { ...version, before, after, back: changeBetweenTexts(after, before) });
    yield;
  }
  return renamed;
}
