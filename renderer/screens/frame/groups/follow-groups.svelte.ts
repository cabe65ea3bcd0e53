import type { MemberStatus } from '../../../../src/api/contract.ts';
import type { Arrival } from '../../../../src/api/shell/shell.ts';
import { failureCode } from '../../../client/failure.ts';
import { i18n } from '../../../i18n/i18n.svelte.ts';
import type { AppState } from '../../../state/app-state.svelte.ts';
import { createUntitledNote } from '../../../state/new-notes.ts';
import { openLinkedNote } from '../../../state/note-addresses.ts';
import { watch, watchBeforeRender } from '../../../ui/watch.svelte.ts';

/**
 * Runs the pending action after a group switch, and resets the page when the cluster changes. Call it during component
 * setup.
 */
export function followGroups(app: AppState): void {
  watch(
    () => {
      const { arrival } = app.groups;
      const { status } = app.member;
      return arrival !== null && status !== null && isReadyFor(app, arrival, status) ? { arrival, status } : null;
    },
    (ready) => {
      if (ready === null) return;
      app.groups.arrival = null;
      void app.toast.catching(() => arrive(app, ready.arrival, ready.status));
    },
  );

  // A laptop can leave one cluster and join another in the same folder. The page's open note, undo history, navigation
  // history and notices would then belong to the old one.
  let pageCluster: string | undefined;
  watchBeforeRender(
    () => app.member.cluster?.id,
    (id) => {
      if (id === undefined || id === pageCluster) return;
      if (pageCluster !== undefined) startAfresh(app);
      pageCluster = id;
    },
  );

  $effect(() => {
    const hasLeft = app.member.status !== null && app.member.status.cluster === null;
    if (hasLeft) app.notices.dismissThoseOfCluster();
  });
}

function startAfresh(app: AppState): void {
  app.panes.closeAll();
  void app.closing.switchTo(app.groups.shown);
}

function isReadyFor(app: AppState, { type }: Arrival, { phase }: MemberStatus): boolean {
  if (['write', 'note', 'linked', 'backup', 'preview', 'restore', 'room'].includes(type))
    return phase.type === 'member';
  return type !== 'kept' || app.copies.lines.length > 0;
}

async function arrive(app: AppState, arrival: Arrival, { phase }: MemberStatus): Promise<void> {
  switch (arrival.type) {
    case 'write': {
      await createUntitledNote(app, { cursor: 0 });
      // Later invites suggest this name.
      if (arrival.laptopName !== '') await app.connection.call('setName', { name: arrival.laptopName });
      return;
    }
    case 'start':
      if ('copy' in phase && typeof phase.copy === 'string') app.copies.putAway(phase.copy);
      return;
    case 'kept':
      return app.copies.show(app.copies.lines[0]?.copy ?? null);
    case 'recovered':
      return app.navigation.show('recovered-text');
    case 'backups':
      app.files.areBackupsWanted = true;
      return app.navigation.show('settings');
    case 'left':
      return app.toast.show(i18n.messages.groups.left(arrival.groupName));
    case 'note': {
      const [from, to] = arrival.place;
      return app.navigation.openNote(arrival.note, from === undefined || to === undefined ? undefined : [from, to]);
    }
    case 'linked':
      return await openLinkedNote(app, arrival.note);
    case 'for-me':
      return app.navigation.show('for-me');
    case 'room':
      app.invitations.isRoomWanted = true;
      return app.navigation.show('laptops');
    case 'backup':
      return await app.openedFiles.open(arrival.ticket);
    case 'preview':
      app.bin.previewed = arrival.note;
      return;
    case 'restore':
      return await app.deletion.restoreAndOpen(arrival.note);
    case 'join':
      return await join(app, arrival.link, arrival.laptopName);
    case 'invite':
      return await app.invitations.arriveWith(arrival.link, arrival.laptopName);
    default:
      return arrival satisfies never;
  }
}

async function join(app: AppState, link: string, name: string): Promise<void> {
  try {
    await app.connection.call('joinByInvite', { link, name });
  } catch (error) {
    // The welcome screen explains a failed attempt, and a cancelled one needs no explanation.
    if (app.member.status?.phase.type !== 'invite-failed' && failureCode(error) !== 'refused') throw error;
  }
}
