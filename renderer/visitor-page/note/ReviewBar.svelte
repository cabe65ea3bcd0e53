<!-- The two things that a reviewer can do with selected words. -->
<script lang="ts">
  import type { EditorView } from '@codemirror/view';
  import { beginComment, beginSuggestion } from '../../editor/comments/commands.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import Icon from '../../ui/Icon.svelte';
  import type { VisitState } from '../state/visit-state.svelte.ts';

  let { visit, view }: { visit: VisitState; view: EditorView } = $props();
  const { comments, visitorPage } = i18n.messages;
  const buttons = [
    { icon: 'comment', label: comments.send, begin: beginComment },
    { icon: 'suggest', label: comments.suggestions.send, begin: beginSuggestion },
  ] as const;

  /** Before the first tap, the cursor is at a place that the person has not chosen. */
  function run(begin: (view: EditorView) => boolean): void {
    const hasPlace = view.hasFocus || !view.state.selection.main.empty;
    if (hasPlace && begin(view)) visit.toast.close();
    else visit.toast.show(visitorPage.reviewHint);
  }
</script>

<div class="review-bar">
  {#each buttons as { icon, label, begin } (icon)}
    <!-- The text keeps the focus and the selection. -->
    <button
      type="button"
      class="button soft"
      data-testid="bar-{icon}"
      onmousedown={(event) => event.preventDefault()}
      onclick={() => run(begin)}><Icon name={icon} />{label}</button
    >
  {/each}
</div>

<style>
  .review-bar {
    display: grid;
    flex: none;
    grid-template-columns: repeat(2, minmax(0, 200px));
    justify-content: center;
    gap: 8px;
    padding: 6px 12px;
    border-top: 1px solid var(--line);
    background: var(--paper-2);
  }
  /* A card needs the room, and has its own buttons. */
  :global(main:has(.sheet.open)) .review-bar {
    display: none;
  }
</style>
