/** Connects the comments of an editor with the app. */
import type { BarButton } from '../../../editor/commands/format-bar.ts';
import { editorKeys } from '../../../editor/marks/editor-keys.ts';
import { i18n } from '../../../i18n/i18n.svelte.ts';
import type { AppState } from '../../../state/app-state.svelte.ts';
import { shortcutName } from '../../../ui/input/shortcuts.ts';
import { command, keysOf } from '../../commands/commands.ts';
import type { CommentHost } from './comment-host.ts';

export function commentHost(app: AppState): CommentHost {
  const { member } = app;
  return {
    get ownName() {
      return member.nameOf(member.self ?? '');
    },
    get people() {
      return member.people;
    },
    get mentionable() {
      return member.mentionable;
    },
    get names() {
      return member.names;
    },
    get next() {
      const { label, shortcut } = command(app, 'next-comment');
      return { label, title: `${label} (${shortcut})` };
    },
    openLink: (address) => void app.shell.openLink(address),
    announce: (removal) => app.toast.show(i18n.messages.comments[removal](shortcutName(editorKeys.undo))),
  };
}

/** The command of the app that begins a comment, as a button of the bar at a selection. */
export function commentButton(app: AppState): BarButton {
  const comment = command(app, 'comment');
  const run = (): boolean => {
    comment.run();
    return true;
  };
  return { icon: 'comment', label: comment.label, key: keysOf('comment')[0], run };
}
