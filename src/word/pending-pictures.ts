/** Only a member can store and name an attachment. Until then, the address of a picture is its path within the Word file. */
import { attachmentAddress, isImageName } from '../api/attachments/attachments.ts';

const pendingPicture = /!\[([^[\]]*)\]\(attachments\/pending:([\d.]+)\)/g;

/** The path is written as numbers, which neither Markdown nor a comment escapes. */
export const pendingAddress = (path: string): string =>
  `attachments/pending:${new TextEncoder().encode(path).join('.')}`;

/** `store` returns the name of the attachment, or null if it is left out. A format that a note cannot show becomes an attached file. */
export async function withStoredPictures(
  text: string,
  store: (path: string) => Promise<string | null>,
): Promise<string> {
  let [result, end] = ['', 0];
  for (const { 0: source, 1: description = '', 2: numbers = '', index } of text.matchAll(pendingPicture)) {
    const name = await store(new TextDecoder().decode(Uint8Array.from(numbers.split('.'), Number)));
    result += text.slice(end, index) + markdownOf(name, description);
    end = index + source.length;
  }
  return result + text.slice(end);
}

function markdownOf(name: string | null, description: string): string {
  if (name !== null && isImageName(name)) return `![${description}](${attachmentAddress(name)})`;
  const label = description || '🖼';
  return name === null ? label : `[${label}](${attachmentAddress(name)})`;
}
