<!-- The open note's save status. Only committed text gets a tick, and only text that is not on any disk gets a warning. -->
<script lang="ts">
  import type { ClusterStatus, NoteLine } from '../../../src/api/contract.ts';
  import { writeBlockerOf, soleVoter } from '../../client/quorum.ts';
  import Icon from '../../ui/Icon.svelte';
  import { LingeringFlag } from '../../ui/lingering-flag.svelte.ts';
  import { useApp } from '../../state/app-state.svelte.ts';
  import {
    countExpected,
    countHolders,
    DraftDelivery,
    isInFlight,
    savingLingerMs,
  } from '../../state/group/delivery.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';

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
  const t = $derived(i18n.messages.window);
  const cluster = $derived(app.member.cluster);
  const waitingEdits = $derived(app.member.status?.waitingEdits ?? 0);
  const isUnsaved = $derived(app.notes.unsaved.length > 0);
  const draft = $derived(line?.draftHolders ?? null);
  const files = $derived.by(() => {
    const note = line?.note ?? '';
    return app.attachments.deliveryIn(() => app.openNotes.sessionOf(note)?.text ?? '', cluster?.members.length ?? 1);
  });
  const isHeldUp = $derived(
    draft !== null || files.waiting || (app.member.delivery.isHeldUp && line?.waiting !== false),
  );
  /** The member has yet to say what is saved, but it is expected at any moment. */
  const isEarly = $derived(app.member.isRecorded && !app.member.isDown);
  const standing = $derived.by(() => {
    if (isUnsaved) return 'unsaved';
    if (hasUnpublished) return 'typing';
    if (isEarly) return 'saving';
    if (!app.member.connected) return 'unknown';
    if (saving.holds) return 'saving';
    return isHeldUp ? 'waiting' : 'safe';
  });
  /** Only text that is committed has an entry. The Raft panel has its own commit index, which slow motion holds back. */
  const namesEntry = $derived(
    i18n.isTechnical && !app.member.isRecorded && standing === 'safe' && app.settings.current?.showRaftPanel !== true,
  );
  const icons = {
    unsaved: 'warning',
    typing: 'suggest',
    unknown: 'info',
    saving: 'again',
    waiting: 'laptop',
    safe: 'check',
  } as const;
  const hints = $derived(cluster?.members.some(({ observer }) => observer) ? i18n.messages.observers : t);
  const hint = $derived.by(() => {
    // The hints are about other laptops, which private notes and a group of one don't have.
    if (cluster?.members.length === 1) return undefined;
    return standing === 'waiting' ? hints.waitingHint : standing === 'safe' ? hints.safeHint : undefined;
  });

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

  function sentence(status: ClusterStatus): string {
    const { members, writable, slow, commitIndex } = status;
    const { delivery, connected } = app.member;
    if (isUnsaved) return t.unsaved;
    if (hasUnpublished) return i18n.messages.comments.mode.unsent;
    if (isEarly) return t.saving;
    if (!connected) return t.reconnecting;
    if (saving.holds) return t.saving;
    if (draft !== null && draftHolders > 1) return t.draftOn(draftHolders, app.member.laptops.length);
    if (isHeldUp && slow === true && writeBlockerOf(status) !== 'no-room') return t.othersSlow;
    if (isHeldUp) return writable ? t.sending : t.waiting;
    const change = line ?? { changedIndex: commitIndex, waiting: waitingEdits > 0 };
    const holders = Math.min(countHolders(members, change, delivery), files.holders);
    if (holders > 1) {
      if (holders === members.length) return t.savedOnAll(holders);
      const expected = countExpected(members, change, delivery);
      return holders === expected ? i18n.messages.observers.savedOn(holders) : t.savedOn(holders, expected);
    }
    // After a restart, this laptop does not know what the absent ones have.
    const knowsOthers = members.every(({ matchIndex }) => (matchIndex ?? 0) > 0);
    return soleVoter(members)?.self === true && knowsOthers ? t.savedOnlyHere : t.savedHere;
  }
</script>

{#if cluster !== null && (!isEarly || isUnsaved || hasUnpublished || saving.holds)}
  <span
    class="saved"
    role="status"
    aria-busy={standing === 'saving'}
    title={hint ?? sentence(cluster)}
    data-testid="saved"
    data-standing={standing}
    data-waiting={isEarly ? undefined : waitingEdits}
  >
    <Icon name={icons[standing]} size={15} />
    <span class="words">
      {sentence(cluster)}{#if namesEntry}{t.upToEntry(cluster.commitIndex)}{/if}
    </span>
  </span>
{/if}

<style>
  .saved {
    display: flex;
    align-items: center;
    gap: 6px;
    margin-inline-end: 10px;
    line-height: 1.1;
    white-space: normal;
  }
  /* Show only the icon. Screen readers still get the text. */
  @container sentences (max-width: 112px) {
    .words {
      position: absolute;
      width: 1px;
      overflow: hidden;
      opacity: 0;
    }
  }
  [data-standing='safe'] > :global(svg) {
    color: var(--accent);
  }
  [data-standing='unsaved'] {
    color: var(--warn);
  }
</style>
