<!-- Shows the words that visitors would newly see in a paused note, and resumes it. -->
<script lang="ts">
  import { onDestroy } from 'svelte';
  import type { LineWithNewWords } from '../../../src/api/contract.ts';
  import { surrogateSafeLength } from '../../../src/notes/text/unicode.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { useApp } from '../../state/app-state.svelte.ts';
  import { NoteQuery } from '../../state/notes/note-query.svelte.ts';
  import SharingCard from './SharingCard.svelte';
  import { watch } from '../../ui/watch.svelte.ts';

  interface Props {
    note: string;
    /** See `NotePause`. */
    isNew: boolean;
    onreveal: (line: number) => void;
    ondone: () => void;
  }
  let { note, isNew, onreveal, ondone }: Props = $props();
  const app = useApp();
  const t = $derived(i18n.messages.sharing);
  const preview = new NoteQuery(app.connection, () => app.connection.call('visits.previewResume', { note }));
  onDestroy(() => preview.stop());
  // Do not let the list lag behind when the button becomes available.
  watch(
    () => isNew,
    () => {
      if (!isNew) void preview.load();
    },
  );

  const contextLength = 40;

  /** Splits a line into new and old parts, and shortens the old ones. */
  function partsOf({ text, added }: LineWithNewWords): { readonly text: string; readonly isAdded: boolean }[] {
    const edges = [0, ...added.flat(), text.length];
    return edges.slice(1).map((to, index) => {
      const part = text.slice(edges[index], to);
      const isAdded = index % 2 === 1;
      if (isAdded || part.length <= 2 * contextLength) return { text: part, isAdded };
      const start = part.slice(0, surrogateSafeLength(part, contextLength));
      const end = part.slice(surrogateSafeLength(part, part.length - contextLength));
      return { text: `${index === 0 ? '' : start}…${to === text.length ? '' : end}`, isAdded };
    });
  }

  function shareNow(): void {
    void app.toast.catching(() => app.connection.call('visits.shareNow', { notes: [note] }));
    ondone();
  }
</script>

<SharingCard testId="paused-share">
  <b>{t.paused.lostTitle}</b>
  <p class="hint">{t.paused.lostHint}</p>
  <!-- The list changes while people type, which should not be announced. -->
  <div aria-live="off" data-testid="new-words">
    {#if preview.answer?.lines?.length === 0}
      <p>{t.paused.nothingNew}</p>
    {:else if preview.answer?.lines}
      <p>{t.paused.newWords}</p>
      <ul>
        {#each preview.answer.lines as line, index (index)}
          <li>
            <button type="button" dir="auto" onclick={() => onreveal(line.line)}>
              {#each partsOf(line) as { text, isAdded }, part (part)}
                {#if isAdded}
                  <ins>
                    {text}
                  </ins>
                {:else}
                  {text}
                {/if}
              {/each}
            </button>
          </li>
        {/each}
        {#if preview.answer.more > 0}<li class="hint">{t.paused.moreLines(preview.answer.more)}</li>{/if}
      </ul>
    {:else if preview.answer !== null || preview.failure !== null}
      <p>{t.paused.unknownWords}</p>
    {/if}
  </div>
  {#snippet buttons()}
    <button type="button" class="button soft" data-testid="share-now" disabled={isNew} onclick={shareNow}>
      {t.waiting.shareNow}
    </button>
  {/snippet}
</SharingCard>

<style>
  div p {
    margin-top: 4px;
  }
  ul {
    max-height: min(128px, 15vh);
    margin-block: 2px 4px;
    padding: 0;
    overflow-y: auto;
    list-style: none;
  }
  li button {
    width: 100%;
    min-height: 32px;
    padding: 4px 8px;
    border: 0;
    border-radius: var(--radius-small);
    outline-offset: -2px;
    background: none;
    color: var(--ink-2);
    font: inherit;
    text-align: start;
    overflow-wrap: anywhere;
    cursor: pointer;
  }
  li button:hover {
    background: var(--hover);
  }
  ins {
    border-radius: 3px;
    background: var(--warn-soft);
    color: var(--ink);
  }
</style>
