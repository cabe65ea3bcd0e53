<!-- Undo and common formats, above the keyboard. One button expands the remaining formats, and another the photo options. -->
<script lang="ts">
  import { redoDepth, undoDepth } from '@codemirror/commands';
  import type { EditorView } from '@codemirror/view';
  import { innerWidth } from 'svelte/reactivity/window';
  import type { BarButton, BarEntry } from '../../editor/commands/format-bar.ts';
  import { indentLines, outdentLines } from '../../editor/commands/list-keys.ts';
  import type { ToolbarIcon } from '../../editor/commands/toolbar-button.ts';
  import { focusForWriting, hasPlacedCursor } from '../../editor/commands/unplaced-cursor.ts';
  import { beginComment } from '../../editor/comments/commands.ts';
  import { canUndoOrRedo } from '../../editor/suggesting/mode-commands.ts';
  import { redoOnce, undoOnce } from '../../editor/undo-once.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { startSuggesting } from '../../review/start-suggesting.ts';
  import type { VisitState } from '../state/visit-state.svelte.ts';
  import BarIcon from './BarIcon.svelte';
  import PhotoChoice from './PhotoChoice.svelte';
  import { visitorFormats } from './visitor-editor.ts';

  let { visit, view }: { visit: VisitState; view: EditorView } = $props();

  /** Together with the five other buttons, these fill a 360 px screen. On a narrower one, the last ones move to More. */
  const usualFormats = ['bold', 'list', 'task'] as const;
  const otherButtons = 5;
  const buttonPx = 44;

  const { formatting, comments, visitorPage } = i18n.messages;
  const t = visitorPage.bar;
  const formats = visitorFormats();
  const room = $derived(Math.max(0, Math.floor((innerWidth.current ?? 0) / buttonPx) - otherButtons));
  const inBar = $derived(usualFormats.slice(0, room));
  const buttons = $derived(
    inBar.flatMap((icon): BarButton[] =>
      formats.filter(({ id }) => id === icon).map((format) => ({ ...format, icon })),
    ),
  );
  const indentation = [
    { group: 'lines', label: t.indent, run: indentLines },
    { group: 'lines', label: t.outdent, run: outdentLines },
  ];
  const others = $derived([...indentation, ...formats.filter(({ id }) => inBar.every((shown) => shown !== id))]);
  const groups = $derived(
    (['lines', 'text', 'insert', 'boxes'] as const).map((name) => ({
      title: formatting.groups[name],
      entries: others.filter(({ group }) => group === name),
    })),
  );

  const editor = $derived(visit.editorState ?? view.state);
  let panel = $state<'more' | 'photo' | null>(null);

  function toggle(wanted: typeof panel): void {
    panel = panel === wanted ? null : wanted;
  }

  function format({ run }: BarEntry): void {
    panel = null;
    focusForWriting(view);
    run(view);
  }

  function comment(): void {
    panel = null;
    if (!hasPlacedCursor(view)) visit.toast.show(visitorPage.reviewHint);
    else if (!beginComment(view)) visit.toast.show(comments.needsText);
  }

  function suggest(): void {
    panel = null;
    startSuggesting(view, visit.toast);
  }
</script>

{#snippet button(icon: ToolbarIcon, label: string, onclick: () => unknown, attributes: object = {})}
  <BarIcon {icon} {label} {onclick} {...attributes} />
{/snippet}

<!-- Keep the focus in the editor, so that the keyboard stays open. -->
<!-- svelte-ignore a11y_no_noninteractive_element_interactions -->
<div
  class="keyboard-bar"
  role="group"
  aria-label={t.label}
  data-testid="keyboard-bar"
  onmousedown={(event) => event.preventDefault()}
>
  <div class="buttons">
    {@render button('undo', t.undo, () => undoOnce(view), { 'aria-disabled': !canUndoOrRedo(editor, undoDepth) })}
    {@render button('redo', t.redo, () => redoOnce(view), { 'aria-disabled': !canUndoOrRedo(editor, redoDepth) })}
    {#each buttons as entry (entry.icon)}
      {@render button(entry.icon, entry.label, () => format(entry), { 'aria-pressed': entry.run.isOn?.(editor) })}
    {/each}
    {@render button('comment', comments.write, comment)}
    {#if editor.selection.main.empty}
      {@render button('photo', visitorPage.photo.add, () => toggle('photo'), { 'aria-expanded': panel === 'photo' })}
    {:else}
      {@render button('suggest', comments.suggestions.send, suggest)}
    {/if}
    {@render button('more', formatting.more, () => toggle('more'), { 'aria-expanded': panel === 'more' })}
  </div>
  {#if panel === 'photo'}
    <div class="more"><PhotoChoice {view} onchosen={() => (panel = null)} /></div>
  {:else if panel === 'more'}
    <div class="more formats" data-testid="more-formats">
      {#each groups as { title, entries } (title)}
        <div role="group" aria-label={title}>
          <p class="caption" aria-hidden="true">{title}</p>
          {#each entries as entry (entry.label)}
            <button type="button" class="button" onclick={() => format(entry)}>{entry.label}</button>
          {/each}
        </div>
      {/each}
    </div>
  {/if}
</div>

<style>
  .keyboard-bar {
    display: flex;
    flex: none;
    flex-direction: column-reverse;
    max-height: 55%;
    border-top: 1px solid var(--line);
    background: var(--paper-2);
  }
  /* The comments need the room, and have their own buttons. */
  :global(main:has(.sheet.open)) .keyboard-bar {
    display: none;
  }
  .buttons,
  .more {
    width: min(100%, 680px);
    margin-inline: auto;
  }
  .buttons {
    display: flex;
    flex: none;
    justify-content: space-between;
    padding-block: 4px;
    overflow-x: auto;
  }
  .more {
    padding: 0 12px 12px;
    overflow-y: auto;
    border-bottom: 1px solid var(--hair);
  }
  /* Phones have no scrollbars, so a shadow shows that the list scrolls. */
  .formats::after {
    content: '';
    position: sticky;
    bottom: -12px;
    display: block;
    height: 12px;
    margin: 0 -12px -12px;
    background: linear-gradient(transparent, color-mix(in srgb, var(--ink) 25%, transparent));
    pointer-events: none;
  }
  .more > div {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(94px, 1fr));
    gap: 6px;
  }
  .caption {
    grid-column: 1 / -1;
    padding: 12px 2px 0;
  }
  .more .button {
    padding: 0 4px;
    font-size: 14px;
    line-height: 1.15;
    white-space: normal;
  }
</style>
