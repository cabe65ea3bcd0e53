import type { Extension } from '@codemirror/state';
import { maxOwnWords } from '../../../src/api/shell/shell.ts';
import { spelling, type SpellingSuggestions } from '../../editor/spelling/spelling.ts';
import { i18n } from '../../i18n/i18n.svelte.ts';
import type { AppState } from '../../state/app-state.svelte.ts';
import { command } from '../commands/commands.ts';

/** Connects the spellchecker to the settings and the native context menu. */
export function noteSpelling(app: AppState): Extension {
  const ownWords = (): readonly string[] => app.settings.current?.ownWords ?? [];
  return spelling({
    isOn: () => app.settings.current?.checkSpelling === true,
    ownWords,
    isName: (word) => app.member.names.hasWord(word),
    addWord: (word) => app.settings.change({ ownWords: [...ownWords(), word].slice(-maxOwnWords) }),
    showMenu: (offer) => void showMenu(app, offer),
  });
}

async function showMenu(app: AppState, offer: SpellingSuggestions): Promise<void> {
  const t = i18n.messages.spelling;
  const add = (): void => void offer.addToDictionary().catch(() => app.toast.show(t.notAdded));
  const items = [
    ...offer.suggestions.map((label) => ({ label, run: () => offer.correct(label) })),
    null,
    { label: t.add, run: add },
    command(app, 'comment'),
  ];
  items[(await app.shell.showEditMenu(items.map((item) => item?.label ?? null))) ?? -1]?.run();
}
