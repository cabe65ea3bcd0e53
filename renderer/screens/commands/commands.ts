/** Implements the commands declared in `src/api/shell/app-commands.ts`. */
import type { EditorView } from '@codemirror/view';
import { tick } from 'svelte';
import { MediaQuery } from 'svelte/reactivity';
import {
  appCommandIds,
  appCommands,
  isOffered,
  type AppCommandId,
  type MenuCommand,
} from '../../../src/api/shell/app-commands.ts';
import { privateFolder } from '../../../src/api/shell/groups.ts';
import { beginTag } from '../../editor/commands/note-completion.ts';
import { chooseFormat } from '../../editor/commands/selection-toolbar.ts';
import { focusForWriting } from '../../editor/commands/unplaced-cursor.ts';
import { beginComment, nextComment } from '../../editor/comments/commands.ts';
import { undoAtFocus } from '../../editor/menu-undo.ts';
import { openFind } from '../../editor/find/find-commands.ts';
import { toggleAllFolds, toggleFold } from '../../editor/outline/folding.ts';
import { copySelectedMarkdown } from '../../editor/copy/selected-markdown.ts';
import { chooseFiles, chooseImages } from '../../editor/paste/dropped-files.ts';
import { i18n } from '../../i18n/i18n.svelte.ts';
import { startSuggesting } from '../../review/start-suggesting.ts';
import type { AppState } from '../../state/app-state.svelte.ts';
import { createNote, createUntitledNote } from '../../state/new-notes.ts';
import { noteAddress } from '../../client/note-address.ts';
import { isUnhandledEscape } from '../../ui/input/unhandled-escape.ts';
import type { IconName } from '../../ui/icons.ts';
import { isMac, isShortcut, shortcutName } from '../../ui/input/shortcuts.ts';
import { changeEach, duplicateOf } from '../../state/organizing/note-actions.ts';
import { authorsToggle } from '../../state/notes/authors-toggle.svelte.ts';
import { seenComments } from '../../state/notes/seen-comments.svelte.ts';
import { whatStaysBehind } from '../../state/notes/stays-behind.ts';
import { decideSuggestion, goToSuggestion } from './suggestion-keys.ts';
import { focusNextRegion, toggleSidebar } from './window-parts.ts';

/** `notes` are the notes that a menu was opened for, or else the one being edited. */
interface CommandAction {
  readonly icon: IconName;
  readonly isOn?: (app: AppState, notes: readonly string[]) => boolean;
  readonly run: (app: AppState, notes: readonly string[], isShownOn: boolean) => unknown;
}

const isDark = new MediaQuery('(prefers-color-scheme: dark)');
const arePinned = (app: AppState, notes: readonly string[]): boolean =>
  notes.length > 0 && notes.every((note) => app.notes.find(note)?.pinned === true);
const onNote =
  (run: (note: string, app: AppState) => unknown): CommandAction['run'] =>
  (app, [note]) =>
    note === undefined || run(note, app);
const onNotes =
  (run: (notes: readonly string[], app: AppState) => unknown): CommandAction['run'] =>
  (app, notes) =>
    notes.length === 0 || run(notes, app);
const inText =
  (run: (view: EditorView) => unknown): CommandAction['run'] =>
  ({ panes: { edited } }) =>
    edited?.view && run(edited.view);

function chooseFormatAtCursor(view: EditorView): void {
  focusForWriting(view);
  chooseFormat(view);
}

const actions: Readonly<Record<AppCommandId, CommandAction>> = {
  'new-note': { icon: 'plus', run: (app) => createUntitledNote(app) },
  'from-template': { icon: 'notes', run: (app) => (app.isChoosingTemplate = true) },
  search: { icon: 'search', run: (app) => app.search.open() },
  beside: { icon: 'beside', run: (app) => app.search.open({ isBeside: true }) },
  'open-beside': {
    icon: 'beside',
    run: onNote((note, app) => app.navigation.openNote(note, undefined, { isBeside: true })),
  },
  'close-pane': {
    icon: 'close',
    run: (app) => app.notes.selected === null || app.navigation.closeNote(app.notes.selected),
  },
  back: { icon: 'back', run: (app) => app.navigation.go('back') },
  forward: { icon: 'forward', run: (app) => app.navigation.go('forward') },
  laptops: { icon: 'invite', run: (app) => app.navigation.show('laptops') },
  raft: { icon: 'flask', run: (app) => app.navigation.show('raft') },
  'raft-panel': {
    icon: 'cluster',
    isOn: (app) => app.navigation.screen === 'notes' && app.settings.current?.showRaftPanel === true,
    run(app, _notes, isShownOn) {
      if (app.navigation.screen !== 'notes') app.navigation.show('notes');
      return app.settings.change({ showRaftPanel: !isShownOn });
    },
  },
  'private-notes': {
    icon: 'laptop',
    run: (app) => (app.groups.isPrivate ? app.navigation.show('notes') : app.closing.switchTo(privateFolder)),
  },
  'another-group': {
    icon: 'plus',
    run({ groups, closing, toast }) {
      if (groups.free === null) toast.show(i18n.messages.groups.full);
      else void closing.switchTo(groups.free, { type: 'start' });
    },
  },
  today: { icon: 'calendar', run: (app) => app.days.openToday() },
  'previous-day': { icon: 'back', run: (app) => app.days.step(-1) },
  'next-day': { icon: 'forward', run: (app) => app.days.step(1) },
  'for-me': { icon: 'mention', run: (app) => app.navigation.show('for-me') },
  'mark-read': {
    icon: 'dot',
    run({ notes, unread }) {
      unread.seeAll(notes.notes ?? []);
      for (const line of notes.notes ?? []) seenComments.see(line);
    },
  },
  sidebar: { icon: 'sidebar', isOn: (app) => app.sidebar.isShown, run: toggleSidebar },
  'next-part': { icon: 'forward', run: (app) => focusNextRegion(app, 1) },
  'previous-part': { icon: 'back', run: (app) => focusNextRegion(app, -1) },
  bin: { icon: 'trash', run: (app) => app.navigation.show('bin') },
  settings: { icon: 'settings', run: (app) => app.navigation.show('settings') },
  history: {
    icon: 'history',
    run(app) {
      app.notes.toggleHistory(app.navigation.screen !== 'notes' || !app.notes.showsHistory);
      app.navigation.show('notes');
    },
  },
  network: { icon: 'network', run: (app) => app.navigation.show('network') },
  practice: { icon: 'flask', run: (app) => app.navigation.show('practice') },
  recording: { icon: 'play', run: (app) => app.openedFiles.chooseRecording() },
  scheme: {
    get icon() {
      return isDark.current ? 'sun' : 'moon';
    },
    isOn: () => isDark.current,
    run: (app) => app.settings.change({ colorScheme: isDark.current ? 'light' : 'dark' }),
  },
  words: {
    icon: 'info',
    isOn: () => i18n.isTechnical,
    run: (app) => app.settings.change({ words: i18n.isTechnical ? 'plain' : 'raft' }),
  },
  language: { icon: 'pen', run: (app) => app.settings.change({ language: i18n.language === 'en' ? 'zh-CN' : 'en' }) },
  find: { icon: 'search', run: inText(openFind) },
  outline: { icon: 'list', run: (app) => app.panes.edited?.toggleOutline() },
  fold: { icon: 'down', run: inText(toggleFold) },
  'fold-all': { icon: 'down', run: inText(toggleAllFolds) },
  comment: {
    icon: 'comment',
    run: ({ panes: { edited }, toast }) =>
      edited?.view && (beginComment(edited.view) || toast.show(i18n.messages.comments.needsText)),
  },
  'next-comment': { icon: 'comment', run: inText(nextComment) },
  suggest: {
    icon: 'suggest',
    run: ({ panes: { edited }, toast }) => edited?.view && startSuggesting(edited.view, toast),
  },
  'next-suggestion': { icon: 'suggest', run: (app) => goToSuggestion(app, 1) },
  'previous-suggestion': { icon: 'suggest', run: (app) => goToSuggestion(app, -1) },
  'accept-suggestion': { icon: 'check', run: (app) => decideSuggestion(app, 'accepted') },
  'reject-suggestion': { icon: 'close', run: (app) => decideSuggestion(app, 'rejected') },
  rename: { icon: 'pen', run: onNote((note, app) => app.navigation.editTitle(note)) },
  insert: { icon: 'plus', run: inText(chooseFormatAtCursor) },
  image: { icon: 'image', run: inText(chooseImages) },
  file: { icon: 'attachment', run: inText(chooseFiles) },
  pin: {
    icon: 'pin',
    isOn: arePinned,
    run: (app, notes, isShownOn) => changeEach(notes, (note) => app.notes.pin(note, !isShownOn)),
  },
  duplicate: {
    icon: 'copy',
    run: onNote(async (note, app) => {
      const copy = await duplicateOf(app, note);
      if (copy === null) return;
      await createNote(app, { ...copy, cursor: 'title' });
      app.toast.show(`${i18n.messages.groups.duplicated} ${whatStaysBehind('copy')}`);
    }),
  },
  tag: { icon: 'tag', run: inText(beginTag) },
  authors: { icon: 'follow', isOn: () => authorsToggle.isOn, run: () => (authorsToggle.isOn = !authorsToggle.isOn) },
  copy: {
    icon: 'copy',
    run: onNote(async (note, app) => {
      const state = app.panes.edited?.note === note ? app.panes.edited.view?.state : undefined;
      if (state?.selection.main.empty === false) {
        await app.shell.copyText(copySelectedMarkdown(state));
        return app.toast.show(i18n.messages.app.selectionCopied);
      }
      const typed = app.openNotes.sessionOf(note)?.text;
      await app.shell.copyText(typed ?? (await app.connection.call('notes.read', { note, local: true })).text);
      app.toast.show(i18n.messages.app.copied);
    }),
  },
  'copy-link': {
    icon: 'link',
    run: onNote(async (note, { member, shell, groups, toast }) => {
      if (member.cluster === null) return;
      await shell.copyText(noteAddress(member.cluster.id, note));
      toast.show(i18n.messages.noteAddress[groups.isPrivate ? 'copiedPrivate' : 'copied']);
    }),
  },
  transfer: { icon: 'folder', run: onNotes((notes, { groups }) => (groups.transfer = { notes })) },
  share: { icon: 'phone', run: onNote((note, { shares }) => shares.share({ type: 'note', note })) },
  'share-all': { icon: 'phone', run: ({ shares }) => shares.share({ type: 'all' }) },
  shares: { icon: 'phone', run: ({ shares }) => (shares.page = { type: 'overview' }) },
  export: { icon: 'export', run: onNotes((notes, { files }) => files.export(notes)) },
  print: { icon: 'print', run: onNotes((notes, { files }) => files.task?.type === 'print' || files.print(notes)) },
  delete: { icon: 'trash', run: onNotes((notes, app) => app.deletion.delete(notes)) },
  erase: {
    icon: 'warning',
    run: onNotes((notes, app) =>
      app.deletion.canErase ? (app.bin.erasing = notes) : app.toast.show(i18n.messages.observers.bin),
    ),
  },
  'export-all': { icon: 'export', run: (app) => app.files.export(null) },
  import: { icon: 'import', run: (app) => app.files.import('import-notes') },
  'import-folder': { icon: 'folder', run: (app) => app.files.import('import-folder') },
  'import-review': { icon: 'import', run: onNote((note, { files }) => files.importReview(note)) },
  mirror: {
    icon: 'copy',
    run(app) {
      app.navigation.show('settings');
      app.files.isMirrorWanted = true;
    },
  },
  guide: { icon: 'info', run: (app) => (app.help = 'guide') },
  shortcuts: { icon: 'laptop', run: (app) => (app.help = 'shortcuts') },
};

/** A command as currently displayed. */
export interface CommandView {
  readonly id: AppCommandId;
  readonly icon: IconName;
  readonly label: string;
  /** The display name of the primary shortcut on this platform. */
  readonly shortcut: string | null;
  /** Shows any error in a toast. */
  readonly run: () => void;
}

interface CommandOptions {
  /** The default is the edited note. */
  readonly notes?: readonly string[] | undefined;
  /**
   * A menu passes the state from when it opened, so that "Pin" does not become "Unpin" under the pointer if a colleague
   * pins.
   */
  readonly isShownOn?: boolean;
}

export function command(app: AppState, id: AppCommandId, options: CommandOptions = {}): CommandView {
  const { notes = editedNotes(app), isShownOn = isOn(app, id, notes) } = options;
  const { icon, run } = actions[id];
  const [key] = keysOf(id);
  return {
    id,
    icon,
    label: labelOf(app, id, notes, isShownOn),
    shortcut: key === undefined ? null : shortcutName(key),
    run: () => void app.toast.catching(() => run(app, notes, isShownOn)),
  };
}

export function isOn(app: AppState, id: AppCommandId, notes: readonly string[] = editedNotes(app)): boolean {
  return actions[id].isOn?.(app, notes) === true;
}

const editedNotes = ({ panes: { edited } }: AppState): string[] => (edited === null ? [] : [edited.note]);

function labelOf(app: AppState, id: AppCommandId, notes: readonly string[], isShownOn: boolean): string {
  const { name, nameWhenOn = name, nameForSeveral = name } = appCommands[id];
  if (isShownOn) return nameWhenOn[i18n.language];
  // "Pin for everyone" would sound as if it shared a private note.
  if (id === 'pin' && app.groups.isPrivate) return i18n.messages.groups.pinPrivate;
  return (notes.length > 1 ? nameForSeveral : name)[i18n.language];
}

/** Returns a command's shortcuts on this platform. */
export function keysOf(id: AppCommandId): readonly string[] {
  const { keys = [], macKeys = keys } = appCommands[id];
  return isMac ? macKeys : keys;
}

/** The group commands allowed in projector mode. The others would show notes in a dialog, or change hidden notes. */
const besideProjector: readonly AppCommandId[] = ['laptops', 'raft', 'settings', 'bin', 'for-me', 'another-group'];

export function isApplicable(app: AppState, id: AppCommandId): boolean {
  const { needs } = appCommands[id];
  if (!isOffered(id, isMac)) return false;
  if (needs === undefined) return true;
  if (app.projector.isOn && !besideProjector.includes(id)) return false;
  const hasGroup = app.member.cluster !== null;
  const { selected } = app.notes;
  const exists = !app.days.lacksNote(selected);
  const holds = {
    group: true,
    'selected-note': selected !== null && exists,
    'edited-note': app.panes.edited !== null && exists,
    day: app.navigation.screen === 'notes' && app.days.dateOf(selected) !== null,
    'two-panes': app.navigation.screen === 'notes' && app.panes.other !== undefined,
  };
  return hasGroup && holds[needs];
}

export const importCommands = (['import', 'import-folder'] as const).filter((id) => isOffered(id, isMac));

export function commandForKey(event: KeyboardEvent): AppCommandId | undefined {
  // Every keystroke comes here, and no command has a plain character as its key.
  if (event.key.length === 1 && !event.ctrlKey && !event.metaKey && !event.altKey) return undefined;
  return appCommandIds.find((id) => keysOf(id).some((key) => isShortcut(event, key)));
}

export function runKeyCommand(app: AppState, event: KeyboardEvent): void {
  const { sidebar } = app;
  if (isUnhandledEscape(event) && sidebar.isNarrow && sidebar.isShown) return void toggleSidebar(app);
  if (isUnhandledEscape(event) && !event.repeat && app.navigation.back()) return event.preventDefault();
  const id = commandForKey(event);
  // The editor takes precedence: on a German keyboard, its Ctrl+Shift+7 is also Ctrl+/.
  if (id === undefined || event.defaultPrevented) return;
  // Otherwise the application menu would run the command again.
  event.preventDefault();
  if (isApplicable(app, id)) void runOverDialogs(app, id);
}

/** The side buttons of a mouse go back and forward. */
export function runMouseCommand(app: AppState, event: MouseEvent): void {
  if (event.button !== 3 && event.button !== 4) return;
  event.preventDefault();
  void runOverDialogs(app, event.button === 3 ? 'back' : 'forward');
}

export function runMenuCommand(app: AppState, id: MenuCommand): void {
  if (id === 'undo' || id === 'redo') undoAtFocus(id);
  else if (isApplicable(app, id)) void runOverDialogs(app, id);
  else app.toast.show(app.projector.isOn ? i18n.messages.live.textsHidden : i18n.messages.help.needsGroup);
}

/**
 * Closes the palette and help before running a command. Any other dialog awaits a decision, and only help may open over
 * it.
 */
async function runOverDialogs(app: AppState, id: AppCommandId): Promise<void> {
  const isHelp = appCommands[id].menu === 'help';
  if (id === 'search' && app.search.isOpen) return;
  app.search.close();
  if (!isHelp) app.help = null;
  await tick();
  if (isHelp || document.querySelector('dialog[open]') === null) command(app, id).run();
}
