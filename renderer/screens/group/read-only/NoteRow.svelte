<script lang="ts">
  import type { NoteLine } from '../../../../src/api/contract.ts';
  import CopyButton from '../../shared/CopyButton.svelte';
  import Icon from '../../../ui/Icon.svelte';
  import Spinner from '../../../ui/feedback/Spinner.svelte';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import { plainPreview } from '../../../review/plain-preview.ts';
  import { splitByPending, type ReadOnlyNote } from './read-only-note.ts';

  let {
    line,
    read,
    isOpen = $bindable(),
  }: { line: NoteLine; read: ReadOnlyNote; isOpen: boolean | undefined } = $props();
  const t = $derived(i18n.messages);
</script>

<details bind:open={isOpen}>
  <summary data-testid="kept-note">
    <b>{line.title === '' ? t.notes.untitled : line.title}</b>
    {#if line.waiting}<span class="waiting">{t.copies.hasWaiting}</span>{/if}
    <span class="preview">{plainPreview(line.preview) || t.notes.noText}</span>
    <Icon name="turn" size={16} />
  </summary>
  {#if isOpen}
    {#await read(line.note)}
      <Spinner label={t.app.loadingShort} />
    {:then note}
      {const shown = $derived(splitByPending(note))}
      {const waiting = $derived(shown.filter(({ waits }) => waits).map(({ text }) => text))}
      {#if waiting.length > 0}<p class="hint" data-testid="text-waiting">{t.copies.textWaiting}</p>{/if}
      <div class="text" data-testid="read-only-text">
        {#each shown as { text, waits }, index (index)}
          {#if waits}<mark>{text}</mark>{:else}{text}{/if}
        {/each}
      </div>
      <div class="actions">
        {#if note.text !== ''}<CopyButton text={note.text} label={t.copies.copyText} />{/if}
        {#if waiting.length > 0}<CopyButton text={waiting.join('\n')} label={t.copies.copyWaiting} />{/if}
      </div>
    {:catch}
      <p class="error" role="alert">{t.notes.failed}</p>
    {/await}
  {/if}
</details>

<style>
  details[open] {
    padding-bottom: 16px;
  }
  summary {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr) auto;
    align-items: center;
    gap: 1px 10px;
    padding: 12px 0;
    cursor: pointer;
    list-style: none;
  }
  summary:hover b {
    color: var(--accent);
  }
  b {
    min-width: 0;
    font-size: 14.5px;
    font-weight: 600;
    overflow-wrap: anywhere;
  }
  .waiting {
    color: var(--warn);
    font-size: 12.5px;
  }
  .preview {
    grid-area: 2 / 1 / 3 / 3;
    color: var(--ink-2);
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  summary > :global(svg) {
    grid-area: 1 / 3 / 3 / 4;
    color: var(--ink-3);
    transition: rotate 0.15s;
  }
  details[open] .preview {
    display: none;
  }
  details[open] > summary > :global(svg) {
    rotate: 90deg;
  }
  .text {
    margin: 4px 0 14px;
    font-size: var(--text-body);
    line-height: 1.7;
    white-space: pre-wrap;
    overflow-wrap: anywhere;
    user-select: text;
  }
  mark {
    background: none;
    color: inherit;
    text-decoration: underline solid var(--warn) 1.5px;
    text-underline-offset: 4px;
  }
  .actions {
    display: flex;
    flex-wrap: wrap;
    gap: 8px;
  }
</style>
