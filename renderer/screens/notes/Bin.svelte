<!-- The deleted notes, which everyone in the group can restore. -->
<script lang="ts">
  import { onDestroy } from 'svelte';
  import type { BinLine } from '../../../src/api/contract.ts';
  import { isLocalObserver } from '../../client/quorum.ts';
  import ConfirmDialog from '../../ui/dialogs/ConfirmDialog.svelte';
  import Face from '../../ui/people/Face.svelte';
  import Spinner from '../../ui/feedback/Spinner.svelte';
  import { Action } from '../../ui/action.svelte.ts';
  import { rowAfterKey } from '../../ui/input/list-keys.ts';
  import { VirtualList } from '../../ui/virtual-list.svelte.ts';
  import { useApp } from '../../state/app-state.svelte.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { StorageUsage } from '../../state/files/storage-usage.ts';
  import AwaitedLaptops from '../shared/AwaitedLaptops.svelte';
  import { previewBelowTitle } from './plain-preview.ts';

  const app = useApp();
  const t = $derived(i18n.messages);
  const notes = $derived(app.bin.answer?.notes ?? null);
  const virtual = new VirtualList({ items: () => notes ?? [], keyOf: ({ note }) => note, estimatedRowPx: 70 });
  const tabStop = $derived(Math.max(0, virtual.focusedIndex));
  const emptying = new Action();
  /** The list's log index when the confirmation opened. Notes deleted after that stay in the bin. */
  let askedAt = $state<number | null>(null);

  const space = new StorageUsage(app.connection);
  onDestroy(() => space.stop());

  $effect(() => void app.bin.load());

  function deletion({ deletedBy, deletedByMember, deletedAtMs, moved }: BinLine): string {
    const by = deletedByMember === app.member.self ? null : deletedBy;
    const sentence = moved === true ? t.groups.movedAway.inBin : t.window.bin.deletedBy;
    return sentence(by, i18n.isJustNow(deletedAtMs) ? null : i18n.time(deletedAtMs));
  }

  async function keydown(event: KeyboardEvent, index: number): Promise<void> {
    const next = rowAfterKey(event, [...(notes ?? []).keys()], index);
    if (next === undefined) return;
    event.preventDefault();
    (await virtual.reveal(next))?.querySelector('button')?.focus();
  }

  /**
   * Reloads first: the latest deletion may have been uncommitted when the list loaded, so its index would miss that
   * note.
   */
  async function ask(): Promise<void> {
    emptying.clear();
    await app.bin.load();
    askedAt = app.bin.answer?.index ?? null;
  }

  async function empty(upTo: number): Promise<void> {
    if (!(await emptying.run(() => app.bin.empty(upTo)))) return;
    askedAt = null;
    // The toast may still offer to undo the last deletion.
    app.toast.close();
  }
</script>

<main class="screen" data-testid="bin">
  <div class="sheet">
    <div>
      <h1 class="title">{t.window.bin.title}</h1>
      <p class="lead">{app.groups.isPrivate ? t.groups.privateBin : t.window.bin.lead}</p>
      <AwaitedLaptops {space} />
      {#if app.member.cluster?.purge === 'disk-full'}
        <p class="error" role="alert">{t.window.bin.purgeNeedsSpace}</p>
      {/if}
      {#if notes === null && app.bin.failure !== null}
        <p class="error" role="alert">{t.failures[app.bin.failure]}</p>
        <button type="button" class="button" onclick={() => void app.bin.load()}>{t.app.tryAgain}</button>
      {:else if notes === null}
        <Spinner label={t.app.loadingShort} />
      {:else if notes.length === 0}
        <p class="empty"><strong>{t.window.bin.empty}</strong><br />{t.window.bin.emptyHint}</p>
      {:else}
        <ul>
          {#each virtual.rows as { item: line, index, attributes } (line.note)}
            {@const title = line.title === '' ? t.notes.untitled : line.title}
            <li data-testid="bin-item" aria-posinset={index + 1} aria-setsize={notes.length} {...attributes}>
              <Face
                name={line.deletedBy}
                color={app.member.colorOf(line.deletedByMember)}
                initials={app.member.initialsOf(line.deletedByMember)}
                size={30}
              />
              <div>
                <h2>{title}</h2>
                <small>{deletion(line)}</small>
                <p>{previewBelowTitle(line) || t.notes.noText}</p>
              </div>
              <button
                type="button"
                class="button"
                aria-label={t.window.bin.restoreNamed(title)}
                data-testid="restore-note"
                tabindex={index === tabStop ? 0 : -1}
                onkeydown={(event) => void keydown(event, index)}
                onclick={() => void app.restoreNote(line.note)}>{t.window.bin.restore}</button
              >
            </li>
          {/each}
        </ul>
        {#if app.member.cluster !== null && isLocalObserver(app.member.cluster)}
          <p class="hint" data-testid="guest-bin">{t.observers.bin}</p>
        {:else}
          <button type="button" class="button quiet" data-testid="empty-bin" onclick={() => void ask()}
            >{t.window.bin.clear}</button
          >
        {/if}
      {/if}
    </div>
  </div>
</main>

{#if askedAt !== null}
  {@const upTo = askedAt}
  <ConfirmDialog
    title={t.window.bin.clearTitle}
    confirmLabel={t.window.bin.clearAction}
    action={emptying}
    onconfirm={() => void empty(upTo)}
    onclose={() => (askedAt = null)}
  >
    <p>{app.groups.isPrivate ? t.groups.clearPrivateBin : t.window.bin.clearText}</p>
    <p class="hint">{app.groups.isPrivate ? t.groups.clearPrivateBinLimits : t.window.bin.clearLimits}</p>
  </ConfirmDialog>
{/if}

<style>
  .lead {
    margin: 6px 0 22px;
    font-size: 14.5px;
  }
  .empty {
    padding: 22px 0;
    border-top: 1px solid var(--hair);
    color: var(--ink-3);
  }
  .empty strong {
    color: var(--ink);
  }
  ul {
    margin-bottom: 14px;
    border-bottom: 1px solid var(--hair);
  }
  li {
    display: grid;
    grid-template-columns: 30px minmax(0, 1fr) auto;
    align-items: center;
    gap: 14px;
    padding: 13px 0;
    border-top: 1px solid var(--hair);
  }
  h2 {
    display: inline;
    font-size: 15px;
    font-weight: 600;
  }
  small {
    margin-inline-start: 8px;
    color: var(--ink-3);
    font-size: 12.5px;
  }
  li p {
    overflow: hidden;
    color: var(--ink-3);
    text-overflow: ellipsis;
    white-space: nowrap;
  }
</style>
