import type { EditorStrings } from '../../editor/editor.ts';
import { i18n } from '../../i18n/i18n.svelte.ts';

export function editorStrings(): EditorStrings {
  const { notes, failures, formatting, editor } = i18n.messages;
  return { label: notes.text, placeholder: notes.placeholder, failures, formatting, ...editor };
}
