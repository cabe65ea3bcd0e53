<!-- A piece of recovered text. It may be the only copy, so the row stays until the user adds or deletes it. -->
<script lang="ts">
  import type { HTMLLiAttributes } from 'svelte/elements';
  import type { FoundTextLine } from '../../../src/api/contract.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { useApp } from '../../state/app-state.svelte.ts';
  import type { InGroup } from '../../state/notes/for-me-state.svelte.ts';
  import Icon from '../../ui/Icon.svelte';
  import { showRecoveredText } from '../shared/show-recovered-text.ts';
  import InboxRow from './InboxRow.svelte';

  let { line, attributes }: { line: InGroup<FoundTextLine>; attributes: HTMLLiAttributes } = $props();
  const app = useApp();
  const t = $derived(i18n.messages);
  const open = (): void => showRecoveredText(app, line.folder);
</script>

<InboxRow text={line.title || t.notes.untitled} isNew={false} {attributes} testId="recovered-row" onopen={open}>
  <span class="icon"><Icon name="box" /></span>
  {#snippet details()}
    <small>
      {#if line.erasedBy !== undefined}{t.bin.recovered.erasedBy(line.erasedBy)} ·{/if}
      <time title={i18n.time(line.atMs)}>{i18n.shortTime(line.atMs)}</time>
      {#if app.groups.openOthers.length > 0}· <bdi>{app.groups.nameOf(line.folder)}</bdi>{/if}
    </small>
  {/snippet}
  {#snippet action()}
    <button type="button" class="button soft" data-testid="review-recovered" onclick={open}>
      {t.bin.recovered.review}
    </button>
  {/snippet}
</InboxRow>

<style>
  button {
    align-self: center;
  }
  .icon {
    display: grid;
    place-items: center;
    width: 32px;
    height: 36px;
    color: var(--ink-3);
  }
</style>
