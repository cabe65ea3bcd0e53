/**
 * Returns a description of each word in `text` that is lost, duplicated or unknown.
 *
 * @param written all words that clients have written, and whether they were acknowledged
 */
export function findWordErrors(text: string, written: ReadonlyMap<string, boolean>): string[] {
  const counts = new Map<string, number>();
  for (const word of text.split(/\s+/).filter((each) => each !== '')) counts.set(word, (counts.get(word) ?? 0) + 1);
  const wrong: string[] = [];
  for (const [word, isAcknowledged] of written) {
    const count = counts.get(word) ?? 0;
    if (count > 1 || (isAcknowledged && count === 0)) wrong.push(`${word} appears ${count} times`);
  }
  for (const word of counts.keys()) if (!written.has(word)) wrong.push(`${word} was never written`);
  return wrong;
}
