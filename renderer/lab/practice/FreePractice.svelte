<!-- The settings for free practice. Changing one starts a new run. -->
<script lang="ts">
  import { allExtensions, extensionIds, noExtensions } from '../../../src/simulation/lab/moment.ts';
  import Segments from '../../ui/Segments.svelte';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import Differences from './Differences.svelte';
  import type { PracticeState } from './practice-state.svelte.ts';

  let { practice }: { practice: PracticeState } = $props();
  const t = $derived(i18n.messages.lab);
  const sizes = [3, 5, 7, 9] as const;
  const size = $derived(practice.view?.members.length ?? 0);
  const extensions = $derived(practice.extensions);
  const used = $derived(extensionIds.filter((id) => extensions[id]).length);
</script>

<div>
  <p class="text">{t.playText}</p>
  <div class="network">
    <button type="button" class="button soft" data-testid="free-split" onclick={() => practice.splitNetwork()}>
      {t.menu.split}
    </button>
    <button type="button" class="button soft" data-testid="free-repair" onclick={() => practice.repairAll()}>
      {t.menu.repairAll}
    </button>
  </div>
  <p class="caption">{t.laptops}</p>
  <Segments
    label={t.laptops}
    choices={sizes.map((value) => ({ value, name: String(value) }))}
    current={sizes.find((each) => each === size) ?? null}
    testId="laptops"
    onchoose={(value: number) => practice.beginFreely(value, extensions)}
  />
  <p class="caption">{t.extensions.title}</p>
  <Segments
    label={t.extensions.title}
    choices={[
      { value: 'paper', name: t.extensions.paper },
      { value: 'all', name: 'Raftpad' },
    ]}
    current={used === 0 ? 'paper' : used === extensionIds.length ? 'all' : null}
    testId="extensions"
    onchoose={(value: string) => practice.beginFreely(size, value === 'all' ? allExtensions : noExtensions)}
  />
  {#each extensionIds as id (id)}
    <label>
      <input
        type="checkbox"
        checked={extensions[id]}
        data-testid="extension-{id}"
        onchange={() => practice.beginFreely(size, { ...extensions, [id]: !extensions[id] })}
      />{t.extensions.each[id]}
    </label>
  {/each}
  {#if used === 0}<Differences />{/if}
</div>

<style>
  .network {
    display: flex;
    flex-wrap: wrap;
    gap: 6px;
    margin-top: 10px;
  }
  .network > .button {
    flex: 1;
  }
  label {
    display: flex;
    align-items: center;
    gap: 8px;
    min-height: 28px;
    color: var(--ink-2);
  }
  label:first-of-type {
    margin-top: 6px;
  }
  input {
    accent-color: var(--accent);
  }
</style>
