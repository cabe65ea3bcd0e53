/** Connects an editor's comments to the app. */
import type { BarButton } from '../../editor/commands/format-bar.ts';
import { editorKeys } from '../../editor/marks/editor-keys.ts';
import { i18n } from '../../i18n/i18n.svelte.ts';
import type { CommentHost } from '../../review/comment-host.ts';
import type { AppState } from '../../state/app-state.svelte.ts';
import { shortcutName } from '../../ui/input/shortcuts.ts';
import { command, keysOf } from '../commands/commands.ts';
import { changedSinceSeen } from './history/last-seen.svelte.ts';
import { ownSideLabels } from './own-sides.ts';

export function commentHost(app: AppState, note: string): CommentHost {
  const { member } = app;
  const ownName = (): string => member.nameOf(member.self ?? '');
  return {
    sign: (time) => ({ name: ownName(), time }),
    isOwn: ({ name }) => member.names.presentName(name) === ownName(),
    closedThreads: {
      get hash() {
        return app.notes.find(note)?.closedThreadsHash;
      },
      list: async () => (await app.connection.call('threads.closed', { note })).threads,
      takeRequest() {
        if (app.navigation.requestedThread?.note !== note) return null;
        const { thread } = app.navigation.requestedThread;
        app.navigation.requestedThread = null;
        return thread;
      },
    },
    get unseenChanges() {
      const seen = changedSinceSeen.get(note);
      if (seen === undefined) return undefined;
      return {
        show() {
          seen.show();
          app.notes.toggleHistory(true);
        },
        dismiss: () => seen.dismiss(),
      };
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
    mayDecide: true,
    keys: {
      next: command(app, 'next-suggestion').shortcut,
      nextComment: command(app, 'next-comment').shortcut,
      accept: command(app, 'accept-suggestion').shortcut,
      reject: command(app, 'reject-suggestion').shortcut,
    },
    async conflictAuthorsAt(line) {
      const { versions = [] } = (await app.connection.call('doubts.versions', { note }).catch(() => null)) ?? {};
      // The member may be a few keystrokes behind or ahead.
      const [nearest] = [...versions].sort((a, b) => Math.abs(a.line - line) - Math.abs(b.line - line));
      return nearest?.sides ?? [];
    },
    ownSideLabels: (laptops) => ownSideLabels(laptops, member),
    openLink: (address) => void app.shell.openLink(address),
    announce: (removal) => app.toast.showStep(i18n.messages.comments[removal](shortcutName(editorKeys.undo))),
    announceStep: (done) => app.toast.showStep(i18n.messages.comments.undoes(done, shortcutName(editorKeys.undo))),
  };
}

/** Wraps an app command as a button for the selection toolbar. */
export function reviewButton(app: AppState, id: 'comment' | 'suggest'): BarButton {
  const shown = command(app, id);
  const run = (): boolean => {
    shown.run();
    return true;
  };
  const { comments } = i18n.messages;
  const caption = id === 'comment' ? comments.send : comments.suggestions.send;
  return { icon: id, label: shown.label, caption, key: keysOf(id)[0], run };
}
