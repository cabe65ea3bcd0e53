<!-- The column that holds a note's editor, with the title scrolling above the text. Decides which gets the focus first. -->
<script lang="ts">
  import type { EditorView } from '@codemirror/view';
  import { onMount, untrack } from 'svelte';
  import { useApp } from '../../state/app-state.svelte.ts';
  import { isFocusFree } from '../../ui/input/keep-focus.ts';
  import DayBar from './days/DayBar.svelte';
  import type { EditorFrame, NoteEditing } from './note-editing.svelte.ts';
  import NoteTitle from './NoteTitle.svelte';

  interface Props {
    editing: NoteEditing;
    title: string;
    isNarrow: boolean;
    isFocused: boolean;
  }
  let { editing, title, isNarrow, isFocused }: Props = $props();
  const { note } = untrack(() => editing);
  const app = useApp();

  const date = $derived(app.days.dateOf(note));

  let parent: HTMLDivElement;
  let heading: HTMLDivElement;
  /** Whether to focus the editor once it exists: after startup, or if the title was finished before it was ready. */
  let textIsNext = app.notes.takeResumed(note);

  onMount(() => {
    // The padding of the text depends on the heading. An editor without padding cannot scroll to its last lines.
    measureHeading();
    const observer = new ResizeObserver(measureHeading);
    observer.observe(heading);
    return () => observer.disconnect();
  });

  export function frame(): EditorFrame {
    return { parent, show };
  }

  export function editTitle(): void {
    const field = heading.querySelector('textarea');
    field?.focus();
    field?.select();
  }

  function show(view: EditorView): void {
    const focused = heading.querySelector<HTMLElement>('textarea:focus');
    // Moving the title in the DOM blurs it, which would rename the note while the user is still typing.
    const hideBlur = (event: Event): void => event.stopPropagation();
    heading.addEventListener('blur', hideBlur, { capture: true });
    view.scrollDOM.prepend(heading);
    heading.removeEventListener('blur', hideBlur, { capture: true });
    if (focused !== null) focused.focus();
    else if (app.notes.fresh === note && isFocused && !textIsNext) editTitle();
    else if (textIsNext && isFocusFree()) view.focus();
    textIsNext = false;
  }

  function continueInText(): void {
    if (editing.view === null) textIsNext = true;
    else editing.view.focus();
  }

  function measureHeading(): void {
    parent.style.setProperty('--heading', `${heading.offsetHeight}px`);
    editing.view?.requestMeasure();
  }
</script>

<div class={['text', { narrow: isNarrow }]} bind:this={parent}>
  <div class="heading" bind:this={heading}>
    {#if date !== null}<DayBar {note} {date} isUnwritten={editing.phase.type === 'unwritten'} />{/if}
    <NoteTitle {note} {title} disabled={editing.isDeleted || app.days.lacksNote(note)} ondone={continueInText} />
  </div>
</div>

<style>
  .text {
    /* A centred column of 680 px. The scrollbar takes 10 px at the end. */
    --start: max(40px, (100% - 670px) / 2);
    --end: max(30px, (100% - 690px) / 2);
    position: relative;
    min-height: 0;
  }
  /* The text only moves aside as far as the comment cards need. */
  .text:has(:global(.comment-margin)) {
    --start: max(40px, min((100% - 670px) / 2, 100% - 976px));
    --end: max(296px, (100% - 690px) / 2);
  }
  .narrow {
    --start: 32px;
  }
  .heading {
    position: absolute;
    z-index: 1;
    inset: 0 0 auto;
    padding: 20px var(--end) 0 var(--start);
  }
  .text :global(.cm-editor) {
    height: 100%;
  }
  .text :global(.cm-scroller) {
    position: relative;
    /* Avoids laying out the surrounding page on every keystroke. */
    contain: strict;
  }
  .text :global(.cm-content) {
    width: 100%;
    padding: var(--heading) var(--end) 40vh var(--start);
  }
  /* CodeMirror draws selected lines across the padding too. The layer has no height. */
  .text :global(.cm-people-selections) {
    width: 100%;
    clip-path: inset(0 var(--end) -1e7px var(--start));
  }
</style>
