/** Matches `plan.md#dates` and `trips/map.pdf`, but not `example.com/plan.md`. */
const relativeFile =
  /^(?!www\.)(?:[^/:?#]+|[^./:?#]+\/[^?#]+)\.(?:md|txt|csv|pdf|docx?|xlsx?|pptx?|od[tsp]|png|jpe?g|gif|svg|webp)(?:[?#]|$)/i;

/** Adds the protocol that people leave out: `example.com` is a web page and `ana@example.com` a mailbox. */
export function completeAddress(text: string): string {
  const address = text.trim();
  if (/^(?:mailto:)?[^\s:/?#]+@[^\s:/?#]+$/i.test(address)) return address.replace(/^(?:mailto:)?/i, 'mailto:');
  // A port looks like a protocol: `localhost:3000`. Other addresses are places in the same text or folder.
  const isComplete = /^[a-z][a-z\d+.-]*:(?!\d)/i.test(address);
  const isRelative = /^(?:[./?#]|attachments\/)/.test(address) || relativeFile.test(address);
  return address === '' || isComplete || isRelative ? address : `https://${address}`;
}

/** Other addresses, such as `javascript:` and `file:`, never open. */
export const isOpenable = (address: string): boolean => /^(?:https?:\/\/|mailto:)/i.test(address);

/** True for text that can only be an address. */
export const isAddress = (text: string): boolean => /^(?:https?:\/\/|mailto:|www\.)\S+$/i.test(text);

/** Changes the characters that would end an address in Markdown or a cell of a table. */
export const escapeAddress = (address: string): string =>
  address.replace(/[\s<>()|\\]/g, (char) => ({ '(': '%28', ')': '%29' })[char] ?? encodeURI(char));
