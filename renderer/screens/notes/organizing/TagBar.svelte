<!-- The menu of all tags, and the tag that limits the list of notes. -->
<script lang="ts">
  import type { Results } from '../../../../src/api/contract.ts';
  import Icon from '../../../ui/Icon.svelte';
  import Menu from '../../../ui/menus/Menu.svelte';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import { NoteQuery } from '../../../state/notes/note-query.svelte.ts';

  const app = useApp();
  const t = $derived(i18n.messages);
  const filter = $derived(app.tagFilter.active);
  let bar: HTMLDivElement;
  let isOpen = $state<boolean>(false);
  let query = $state.raw<NoteQuery<Results['tags.list']> | null>(null);
  const tags = $derived(query?.answer?.tags);
  const failure = $derived(query?.failure ?? null);

  $effect(() => {
    if (!isOpen) return undefined;
    const started = new NoteQuery(app.connection, () => app.connection.call('tags.list', {}));
    query = started;
    return () => started.stop();
  });

  function clear(): void {
    app.tagFilter.set(null);
    bar.querySelector<HTMLElement>('[aria-haspopup]')?.focus();
  }
</script>

<div class:filtering={filter !== null} bind:this={bar}>
  {#if filter !== null}
    <button type="button" class="button tag" title={t.organizing.showAll} data-testid="tag-filter" onclick={clear}>
      <span class="one-line" dir="auto">#{filter.tag}</span><Icon name="close" size={14} />
    </button>
  {/if}
  <Menu label={t.organizing.filter} icon="tag" testId="tag-menu" bind:isOpen>
    <button type="button" role="menuitem" onclick={() => app.tagFilter.set(null)}
      ><Icon name="notes" />{t.organizing.showAll}</button
    >
    <hr />
    {#each tags ?? [] as { tag, notes } (tag)}
      <button type="button" role="menuitem" data-testid="tag-item" onclick={() => app.tagFilter.set(tag)}
        ><Icon name={tag === filter?.tag ? 'check' : 'tag'} /><span class="one-line" dir="auto">{tag}</span><small
          >{i18n.number(notes)}</small
        ></button
      >
    {:else}
      <p class="hint">
        {#if failure !== null}{t.failures[failure]}{:else}{tags === undefined
            ? t.app.loadingShort
            : t.organizing.noTags}{/if}
      </p>
    {/each}
  </Menu>
</div>

<style>
  /* Without a filter, the button shares its line with the first heading. */
  div {
    display: flex;
    float: right;
    justify-content: space-between;
    gap: 6px;
    padding: 0 4px;
  }
  .filtering {
    position: sticky;
    z-index: 1;
    top: -2px;
    float: none;
    background: var(--paper-2);
  }
  .tag {
    min-width: 0;
    background: var(--accent-soft);
    box-shadow: none;
    color: var(--accent);
  }
  p {
    padding: 4px 8px 8px;
  }
</style>
