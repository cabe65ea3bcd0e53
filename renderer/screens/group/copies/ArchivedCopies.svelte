<!-- The notes that this laptop kept from earlier groups. -->
<script lang="ts">
  import { useApp } from '../../../state/app-state.svelte.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import { originOf } from './copy-words.ts';

  const app = useApp();
  const t = $derived(i18n.messages);
  const words = $derived(t.copies);
  const few = 3;
  let isWhole = $state(false);
  const copies = $derived(app.copies.lines);
  const shown = $derived(isWhole ? copies : copies.slice(0, few));
</script>

{#if copies.length > 0}
  <section data-testid="kept-copies">
    <h2>{words.kept}</h2>
    <ul class="pane">
      {#each shown as line (line.copy)}
        {const time = $derived(i18n.shortTime(line.atMs))}
        <li>
          <span class="who">
            <b>{line.clusterName}</b>
            <span class="hint">{originOf(words, line, time)}</span>
          </span>
          <button
            type="button"
            class="button"
            aria-label={words.openNamed(line.clusterName, time)}
            data-testid="open-copy"
            onclick={() => app.copies.show(line.copy)}
          >
            {words.open}
          </button>
        </li>
      {/each}
    </ul>
    {#if shown.length < copies.length}
      <div><button type="button" class="link" onclick={() => (isWhole = true)}>{words.all(copies.length)}</button></div>
    {/if}
  </section>
{/if}

<style>
  li {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 12px;
    padding: 10px 12px 10px 16px;
  }
  li + li {
    border-top: 1px solid var(--hair);
  }
  .who {
    display: grid;
    min-width: 0;
    overflow-wrap: anywhere;
  }
  b {
    font-weight: 600;
  }
</style>
