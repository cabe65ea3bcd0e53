/** Custom MIME types, so that the editor and other apps ignore a dropped note or tag. */
const dataTypes = { notes: 'application/x-raftpad-notes', tag: 'application/x-raftpad-tag' } as const;

type Load = keyof typeof dataTypes;

/** `names`: the IDs of notes, or the name of a tag. */
export function beginDrag({ dataTransfer }: DragEvent, load: Load, names: readonly string[]): void {
  if (dataTransfer === null) return;
  dataTransfer.setData(dataTypes[load], names.join(' '));
  // Platforms request different effects while a modifier is held.
  dataTransfer.effectAllowed = 'all';
}

export function hasDragPayload({ dataTransfer }: DragEvent, load: Load): boolean {
  return dataTransfer?.types.includes(dataTypes[load]) === true;
}

export function droppedNotes({ dataTransfer }: DragEvent): string[] {
  return dataTransfer?.getData(dataTypes.notes).match(/\S+/g) ?? [];
}

/** Whether the copy modifier is held: Ctrl, or Option on a Mac. */
export const hasCopyModifier = ({ ctrlKey, altKey }: DragEvent): boolean => ctrlKey || altKey;
