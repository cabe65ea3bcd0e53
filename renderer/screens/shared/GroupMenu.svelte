<!-- Switches between groups and the private notes, or adds another group. -->
<script lang="ts">
  import { privateFolder, type GroupFolder, type GroupLine } from '../../../src/api/shell/groups.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { useApp } from '../../state/app-state.svelte.ts';
  import Icon from '../../ui/Icon.svelte';
  import type { IconName } from '../../ui/icons.ts';
  import Menu from '../../ui/menus/Menu.svelte';
  import CommandItem from '../commands/CommandItem.svelte';

  /** Set `hasText` if there is no group name beside the button, so that it needs its own label. */
  let { hasText = false }: { hasText?: boolean } = $props();
  const app = useApp();
  const words = $derived(i18n.messages.groups);
  const needsPerson = $derived(app.groups.others.some((line) => line.needsPerson));
  const shared = $derived(app.groups.lines.filter(({ folder }) => folder !== privateFolder));
  const privateLine = $derived(app.groups.lines.find(({ folder }) => folder === privateFolder));

  function show(folder: GroupFolder, isFormer: boolean): void {
    if (folder !== app.groups.shown) void app.closing.switchTo(folder, isFormer ? { type: 'kept' } : undefined);
    else if (isFormer) app.groups.arrival = { type: 'kept' };
    else app.navigation.show('notes');
  }
</script>

{#snippet item(folder: GroupFolder, icon: IconName, line: GroupLine | undefined)}
  {const isShown = $derived(folder === app.groups.shown)}
  {const isFormer = $derived(line?.state === 'former')}
  <button
    type="button"
    role="menuitem"
    aria-current={isShown ? 'true' : undefined}
    data-testid="group-item"
    data-folder={folder}
    onclick={() => show(folder, isFormer)}
  >
    <Icon name={isShown ? 'check' : icon} />
    <span class="name one-line" dir="auto">{app.groups.nameOf(folder)}</span>
    {#if isFormer}<small>{words.former}</small>{/if}
    {#if line?.needsPerson && !isShown}<span class="dot" role="img" aria-label={words.needsYou}></span>{/if}
  </button>
{/snippet}

<div class={['groups', { marked: needsPerson }]} data-testid="groups" data-needs-person={needsPerson}>
  <Menu
    label={needsPerson ? words.menuNeedsYou : words.menu}
    icon="down"
    testId="group-menu"
    {...hasText ? { text: words.menu } : {}}
  >
    {#each shared as line (line.folder)}
      {@render item(line.folder, line.state === 'former' ? 'box' : 'cluster', line)}
    {/each}
    {@render item(privateFolder, 'laptop', privateLine)}
    <hr />
    <CommandItem id="another-group" data-testid="another-group" />
  </Menu>
</div>

<style>
  .groups {
    position: relative;
    flex: none;
  }
  /* As wide as the narrowest sidebar allows. */
  .groups > :global(.menu) {
    width: 216px;
  }
  .name {
    flex: 1;
  }
  small {
    flex: none;
  }
  .dot,
  .marked::after {
    flex: none;
    width: 8px;
    height: 8px;
    border-radius: 50%;
    background: var(--gold);
  }
  .marked::after {
    content: '';
    position: absolute;
    inset-block-start: 3px;
    inset-inline-end: 3px;
    pointer-events: none;
  }
</style>
