<!--
  Shows text that didn't reach the notes. `navigator.clipboard` is unavailable over plain HTTP, so the button copies a
  selection.
-->
<script lang="ts">
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import type { TextToCopy } from '../state/visitor-notes.svelte.ts';

  let { texts, hint }: { texts: readonly TextToCopy[]; hint: string } = $props();
  const t = $derived(i18n.messages);
  const joined = $derived(join(texts.filter(({ lines }) => lines !== '')));
  let field = $state<HTMLTextAreaElement>();
  let copied = $state<string | null>(null);

  /** Groups the texts by note, adding titles only if there are several notes. */
  function join(all: readonly TextToCopy[]): string {
    const titles = [...new Set(all.map(({ title }) => title))];
    const paragraphs = titles.flatMap((title) => [
      ...(titles.length > 1 ? [`# ${title}`] : []),
      ...all.filter((text) => text.title === title).map(({ lines }) => lines),
    ]);
    return paragraphs.join('\n\n');
  }

  function copy(): void {
    field?.focus();
    field?.setSelectionRange(0, joined.length);
    // eslint-disable-next-line @typescript-eslint/no-deprecated -- the only way without https
    if (document.execCommand('copy')) copied = joined;
  }
</script>

{#if joined !== ''}
  <div class="texts">
    <p>{hint}</p>
    <textarea
      class="input"
      readonly
      rows="6"
      dir="auto"
      aria-label={t.visitorPage.unsent.title}
      data-testid="text-to-copy"
      value={joined}
      bind:this={field}
    ></textarea>
    <button type="button" class="button soft" data-testid="copy-text" onclick={copy}>
      {copied === joined ? t.app.copied : t.app.copy}
    </button>
  </div>
{:else if texts.length > 0}
  <p>{t.visitorPage.unsent.onlyDeletions}</p>
{/if}

<style>
  .texts {
    display: grid;
    gap: 10px;
  }
  p {
    color: var(--ink-2);
  }
  textarea {
    padding-block: 10px;
    font: 16px / 1.5 var(--sans);
    resize: none;
  }
</style>
