<!-- The save status. The member's last status doesn't apply while this page has unsent edits. -->
<script lang="ts">
  import type { NoteLine } from '../../../src/api/contract.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { countHolders, isInFlight, savingLingerMs } from '../../state/group/delivery.ts';
  import Icon from '../../ui/Icon.svelte';
  import { LingeringFlag } from '../../ui/lingering-flag.svelte.ts';
  import type { VisitState } from '../state/visit-state.svelte.ts';

  let { visit, line }: { visit: VisitState; line: NoteLine | null } = $props();

  const icons = {
    'not-sent': 'warning',
    typing: 'suggest',
    unknown: 'info',
    reading: 'follow',
    saving: 'again',
    waiting: 'laptop',
    safe: 'check',
  } as const;

  const saving = new LingeringFlag(() => {
    const { cluster, delivery } = visit.member;
    if (visit.text.isSending || visit.files.isSending) return true;
    return cluster !== null && line !== null && isInFlight(cluster.members, line, delivery);
  }, savingLingerMs);

  const [standing, sentence] = $derived.by((): [keyof typeof icons, string] => {
    const { visitorPage } = i18n.messages;
    const { cluster, delivery, connected } = visit.member;
    if (visit.text.isLate) return ['not-sent', visitorPage.saved.notSent];
    if (visit.hasUnpublished) return ['typing', i18n.messages.comments.mode.unsent];
    if (!connected) return ['unknown', visitorPage.saved.notConnected];
    if (!visit.canComment) return ['reading', visitorPage.saved.readOnly];
    if (saving.holds) return ['saving', visitorPage.saved.sending];
    const onHost = visitorPage.saved.onHost(visit.link.welcome?.hostName ?? '');
    if (cluster === null || line === null || line.draftHolders !== null || (delivery.isHeldUp && line.waiting))
      return ['waiting', onHost];
    const members = cluster.members.length;
    const photos = visit.files.deliveryIn(() => visit.text.openNotes.sessionOf(line.note)?.text ?? '', members);
    if (photos.waiting) return ['waiting', onHost];
    const holders = Math.min(countHolders(cluster.members, line, delivery), photos.holders);
    if (holders === 1) return ['safe', onHost];
    return ['safe', visitorPage.saved.onLaptops(holders, members)];
  });
</script>

<p role="status" aria-busy={standing === 'saving'} data-testid="saved" data-standing={standing}>
  <Icon name={icons[standing]} size={16} /><span class="one-line">{sentence}</span>
</p>

<style>
  p {
    display: flex;
    flex: 1;
    align-items: center;
    gap: 6px;
    min-width: 0;
    color: var(--ink-3);
    font-size: 13px;
  }
  p:first-child {
    padding-inline-start: 14px;
  }
  [data-standing='safe'] > :global(svg) {
    color: var(--accent);
  }
  [data-standing='not-sent'] {
    color: var(--warn);
    font-weight: 600;
  }
</style>
