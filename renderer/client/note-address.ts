const start = 'raftpad://note/';
/** With the group's whole ID, a reader could test which date a daily note's ID stands for. */
const groupDigits = 12;
const address = new RegExp(`^${start}([0-9a-f]{${groupDigits}})/([0-9a-f]{32})/?$`);

/** Returns a link for other apps. It consists of IDs, so it survives a rename, and grants nothing. */
export function noteAddress(clusterId: string, note: string): string {
  return `${start}${clusterId.slice(0, groupDigits)}/${note}`;
}

/** Also true for a damaged link. */
export const isNoteAddress = (text: string): boolean => text.trim().toLowerCase().startsWith(start);

/** Returns the start of the group's ID and the note's ID, or null if the link is damaged. */
export function readNoteAddress(link: string): { group: string; note: string } | null {
  const [, group, note] = address.exec(link.trim().toLowerCase()) ?? [];
  return group === undefined || note === undefined ? null : { group, note };
}
