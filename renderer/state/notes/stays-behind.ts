import { staysBehind, type Journey } from '../../../src/notes/whole-note.ts';
import { i18n } from '../../i18n/i18n.svelte.ts';

/** Returns a sentence that names the parts which a note loses on a journey. */
export function whatStaysBehind(journey: Exclude<Journey, 'rejoin'>): string {
  const { parts, sentence } = i18n.messages.groups.staysBehind;
  // A note only moves once its merges are reviewed.
  const lost = staysBehind[journey].filter((part) => journey !== 'move' || part !== 'warnings');
  return sentence(i18n.fullList(lost.map((part) => parts[part])));
}
