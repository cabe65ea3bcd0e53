/** A type of its own, so that the editor and other programs ignore a dropped note. */
const dataType = 'application/x-raftpad-notes';

export function dragNotes({ dataTransfer }: DragEvent, notes: readonly string[]): void {
  if (dataTransfer === null) return;
  dataTransfer.setData(dataType, notes.join(' '));
  dataTransfer.effectAllowed = 'link';
}

export function carriesNotes({ dataTransfer }: DragEvent): boolean {
  return dataTransfer?.types.includes(dataType) === true;
}

export function droppedNotes({ dataTransfer }: DragEvent): string[] {
  return dataTransfer?.getData(dataType).match(/\S+/g) ?? [];
}
