<!-- The open note's save status: saving, saved here, or safe with the others. Only text that is not on any disk gets a warning. -->
<script lang="ts">
  import type { ClusterStatus, NoteLine } from '../../../../src/api/contract.ts';
  import { isOnlyHere } from '../../../../src/api/notes/holders.ts';
  import { soleVoter, writeBlockerOf } from '../../../client/quorum.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import {
    countExpected,
    countHolders,
    DraftDelivery,
    isInFlight,
    savingLingerMs,
  } from '../../../state/group/delivery.ts';
  import Icon from '../../../ui/Icon.svelte';
  import { LingeringFlag } from '../../../ui/lingering-flag.svelte.ts';
  import SaveDetails from './SaveDetails.svelte';

  interface Props {
    /** Null if the note is deleted, or none is open. */
    line: NoteLine | null;
    /** Whether text typed in suggesting mode is still only in the editor. */
    hasUnpublished?: boolean;
    /** Whether the editor has changes that `line` does not account for yet. */
    hasUnconfirmed?: boolean;
  }
  let { line, hasUnpublished = false, hasUnconfirmed = false }: Props = $props();
  const app = useApp();
  const id = $props.id();
  const t = $derived(i18n.messages.alone);
  const { status, cluster } = $derived(app.member);
  const waitingEdits = $derived(status?.waitingEdits ?? 0);
  const isOnlyLaptop = $derived(app.member.laptops.length === 1);
  /** Without a note, the status is about everything that this laptop has changed. */
  const change = $derived(
    line ?? { changedIndex: cluster?.commitIndex ?? 0, waiting: waitingEdits > 0, draftHolders: null },
  );
  const draft = $derived(change.draftHolders);
  const noteText = (): string | null => app.openNotes.sessionOf(line?.note ?? '')?.text ?? null;
  const memberCount = $derived(cluster?.members.length ?? 1);
  const files = $derived(app.attachments.deliveryIn(() => noteText() ?? '', memberCount));
  const isHeldUp = $derived(draft !== null || files.waiting || (change.waiting && app.member.delivery.isHeldUp));
  /** A laptop with the only vote commits without the others. */
  const isCommittedAlone = $derived(
    status !== null && soleVoter(cluster?.members ?? [])?.self === true && isOnlyHere(change, status),
  );
  const hasFileOnlyHere = $derived(files.holders === 1 && memberCount > 1);
  /** The member has yet to say what is saved, but it is expected at any moment. */
  const isEarly = $derived(app.member.isRecorded && !app.member.isDown);
  const standing = $derived.by(() => {
    if (app.notes.unsaved.length > 0) return 'unsaved';
    if (hasUnpublished || isEarly) return 'saving';
    if (!app.member.connected) return 'unknown';
    if (saving.holds) return 'saving';
    return isHeldUp || change.waiting || isCommittedAlone || hasFileOnlyHere ? 'waiting' : 'safe';
  });
  const icons = { unsaved: 'warning', unknown: 'info', saving: 'again', waiting: 'laptop', safe: 'check' } as const;
  let isOpen = $state(false);

  let draftHolders = $state(1);
  const draftNote = $derived(draft === null ? null : line?.note);
  const draftDelivery = $derived(draftNote === null ? null : new DraftDelivery((count) => (draftHolders = count)));
  $effect(() => {
    const delivery = draftDelivery;
    delivery?.update(app.member.laptops, draft ?? []);
    return () => delivery?.stop();
  });

  const saving = new LingeringFlag(() => {
    if (hasUnconfirmed || app.attachments.isUploading) return true;
    if (cluster === null || line === null || isEarly) return false;
    if (draft !== null) return line.changedByMember === app.member.self && draftHolders > draft.length;
    return isInFlight(cluster.members, line, app.member.delivery);
  }, savingLingerMs);

  function sentence(shown: ClusterStatus): string {
    if (standing === 'unsaved') return t.unsaved;
    if (standing === 'unknown') return t.reconnecting;
    if (standing === 'saving') return t.saving;
    if (i18n.isTechnical) return raftSentence(shown);
    return standing === 'safe' && !isOnlyLaptop ? t.safe : t.savedHere;
  }

  function raftSentence({ members, writable, commitIndex }: ClusterStatus): string {
    const { delivery, laptops } = app.member;
    if (draft !== null && draftHolders > 1) return t.raft.draft(draftHolders, laptops.length);
    if (isHeldUp || change.waiting) return writable ? t.raft.uncommitted : t.raft.noMajority;
    const holders = Math.min(countHolders(members, change, delivery), files.holders);
    // The Raft panel has its own commit index, which slow motion holds back.
    const entry = app.settings.current?.showRaftPanel === true ? '' : t.raft.upToEntry(commitIndex);
    return t.raft.committed(holders, countExpected(members, change, delivery)) + entry;
  }

  function explanation(shown: ClusterStatus): keyof typeof t.explanations {
    if (standing === 'safe' && isOnlyLaptop) return 'onlyLaptop';
    if (standing !== 'waiting') return standing;
    if (status !== null && !isOnlyHere(change, status)) return change.waiting ? 'withSome' : 'files';
    if (shown.slow === true && writeBlockerOf(shown) !== 'no-room') return 'slow';
    return shown.writable && app.member.laptopsHere > 1 ? 'sending' : 'onlyHere';
  }
</script>

{#if status !== null && cluster !== null && (!isEarly || standing === 'unsaved' || hasUnpublished || saving.holds)}
  <div class="saved">
    <span
      role="status"
      aria-busy={standing === 'saving'}
      data-testid="saved"
      data-standing={standing}
      data-waiting={isEarly ? undefined : waitingEdits}
    >
      <button
        type="button"
        class="button quiet"
        title={sentence(cluster)}
        aria-haspopup="dialog"
        popovertarget={id}
        disabled={isEarly}
      >
        <Icon name={icons[standing]} size={15} />
        <span class="words">{sentence(cluster)}</span>
      </button>
    </span>
    <div
      {id}
      class="menu"
      role="dialog"
      aria-label={t.details}
      popover="auto"
      data-testid="save-details"
      ontoggle={({ newState }) => (isOpen = newState === 'open')}
    >
      {#if isOpen}
        <SaveDetails
          {status}
          change={
            hasUnconfirmed || hasUnpublished
              ? { changedIndex: change.changedIndex, waiting: true, draftHolders: null }
              : change
          }
          explanation={t.explanations[explanation(cluster)]}
          files={app.attachments.namesIn(noteText())}
          onchoose={() => document.getElementById(id)?.hidePopover()}
        />
      {/if}
    </div>
  </div>
{/if}

<style>
  .saved {
    display: flex;
    align-items: center;
    margin-inline-end: 4px;
  }
  button {
    gap: 6px;
    padding-inline: 6px;
    color: inherit;
    font: inherit;
    line-height: 1.1;
    text-align: start;
    white-space: normal;
  }
  button:disabled {
    opacity: 1;
  }
  /* Show only the icon. Screen readers still get the text. */
  @container sentences (max-width: 132px) {
    .words {
      position: absolute;
      width: 1px;
      overflow: hidden;
      opacity: 0;
    }
  }
  [data-standing='safe'] :global(svg) {
    color: var(--accent);
  }
  [data-standing='unsaved'] {
    color: var(--warn);
  }
  .menu[popover] {
    position-area: block-end span-inline-start;
    position-try-fallbacks:
      flip-inline,
      block-end span-all;
    width: 320px;
    max-height: calc(100% - 16px);
    margin-block-start: 6px;
    white-space: normal;
  }
</style>
