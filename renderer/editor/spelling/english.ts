/** Contains 2 MB of words. Load this file only when there is text to check. */
import { wordLists } from 'virtual:word-lists';
import { Dictionary } from './dictionary.ts';

export const english = new Dictionary(wordLists.map(bytesOf));

/** `Uint8Array.fromBase64` needs Chromium 140. */
function bytesOf(base64: string): Uint8Array<ArrayBuffer> {
  const characters = atob(base64);
  const bytes = new Uint8Array(characters.length);
  for (let at = 0; at < bytes.length; at += 1) bytes[at] = characters.charCodeAt(at);
  return bytes;
}
