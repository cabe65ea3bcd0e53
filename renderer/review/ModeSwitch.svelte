<!-- Switches a writer between editing and suggesting. -->
<script lang="ts">
  import type { EditorView } from '@codemirror/view';
  import { setSuggesting } from '../editor/suggesting/mode-commands.ts';
  import { i18n } from '../i18n/i18n.svelte.ts';
  import Icon from '../ui/Icon.svelte';

  let { view, isOn, isCompact }: { view: EditorView; isOn: boolean; isCompact: boolean } = $props();
  const t = $derived(i18n.messages.comments.mode);
  const label = $derived(isOn ? t.toEditing : t.toSuggesting);

  function toggle(): void {
    setSuggesting(view, !isOn);
    view.focus();
  }
</script>

<button
  type="button"
  class={['button', isOn ? 'soft' : 'quiet', { square: isCompact }]}
  aria-label={label}
  title={label}
  data-testid="mode-switch"
  onclick={toggle}
>
  <Icon name={isOn ? 'suggest' : 'pen'} />{#if !isCompact}{isOn ? t.suggesting : t.editing}{/if}
</button>

<style>
  button:not(.square) {
    padding-inline: 8px;
  }
</style>
