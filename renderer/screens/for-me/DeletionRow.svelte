<!-- A note of the user's that someone else has deleted or moved, all those that one person has erased, or one that the user has erased and that is still there. -->
<script lang="ts">
  import type { HTMLLiAttributes } from 'svelte/elements';
  import type { InboxDeletion } from '../../../src/api/contract.ts';
  import type { Arrival } from '../../../src/api/shell/shell.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { useApp } from '../../state/app-state.svelte.ts';
  import type { InGroup } from '../../state/notes/for-me-state.svelte.ts';
  import Icon from '../../ui/Icon.svelte';
  import InboxRow from './InboxRow.svelte';

  interface Props {
    line: InGroup<InboxDeletion>;
    attributes: HTMLLiAttributes;
    ondismiss: () => void;
  }
  let { line, attributes, ondismiss }: Props = $props();
  const app = useApp();
  const t = $derived(i18n.messages.bin);
  const { by, atMs } = $derived(line.origin);
  const text = $derived.by(() => {
    const own = line.isOwn === true ? i18n.messages.ownLaptops.deletions : null;
    if (line.type === 'erased') return own?.erased(line.notes.length) ?? t.forMe.erased(by ?? '?', line.notes.length);
    const title = line.title || i18n.messages.notes.untitled;
    if (line.type === 'not-erased') return t.forMe.notErased(title);
    return line.type === 'rescued'
      ? t.forMe.rescued(title)
      : (own?.[line.type](title) ?? t.forMe[line.type](by ?? '?', title));
  });

  /** Both need the note's own group, because restoring may share the note with its visitors. */
  function open(type: 'preview' | 'restore'): void {
    if (line.type === 'erased') return;
    const { note } = line;
    const isListed = line.type === 'rescued' || (line.type === 'not-erased' && !line.isInBin);
    goTo(isListed ? { type: 'note', note, place: [] } : { type, note });
  }

  function goTo(arrival: Arrival): void {
    if (line.folder === app.groups.shown) app.groups.arrival = arrival;
    else void app.closing.switchTo(line.folder, arrival);
  }
</script>

<InboxRow
  {text}
  isNew={line.isNew}
  {attributes}
  testId="deletion"
  onopen={line.type === 'erased' ? null : () => open('preview')}
>
  <span class="icon"><Icon name={line.type === 'moved' ? 'folder' : 'trash'} /></span>
  {#snippet details()}
    <small>
      {#if atMs !== null}<time title={i18n.time(atMs)}>{i18n.shortTime(atMs)}</time>{/if}
      {#if app.groups.openOthers.length > 0}· <bdi>{app.groups.nameOf(line.folder)}</bdi>{/if}
    </small>
  {/snippet}
  {#snippet action()}
    <div>
      {#if line.type === 'deleted' || line.type === 'moved'}
        <button type="button" class="button soft" data-testid="restore-deleted" onclick={() => open('restore')}>
          {t.restore}
        </button>
      {:else if line.type === 'erased'}
        <button type="button" class="button soft" data-testid="open-backups" onclick={() => goTo({ type: 'backups' })}>
          {t.forMe.backups}
        </button>
      {/if}
      <button type="button" class="button quiet" data-testid="dismiss-deletion" onclick={ondismiss}>
        {t.forMe.dismiss}
      </button>
    </div>
  {/snippet}
</InboxRow>

<style>
  .icon {
    display: grid;
    place-items: center;
    width: 32px;
    height: 36px;
    color: var(--ink-3);
  }
  div {
    display: flex;
    align-items: center;
    gap: 4px;
  }
</style>
