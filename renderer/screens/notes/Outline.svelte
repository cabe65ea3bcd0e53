<!-- A menu of the open note's headings, and of the notes that link to it. The heading above the first visible line is marked. -->
<script lang="ts">
  import { EditorView } from '@codemirror/view';
  import { onDestroy, untrack } from 'svelte';
  import { ParsedNote } from '../../../src/markdown/parsed-note.ts';
  import { VisibleText } from '../../../src/markdown/visible-text.ts';
  import { headingsOf } from '../../editor/outline/sections.ts';
  import { fullSyntaxTree } from '../../editor/syntax/full-syntax-tree.ts';
  import { anchorAt, firstVisiblePosition, resolveAnchor, type TextAnchor } from '../../editor/reading-position.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { useApp } from '../../state/app-state.svelte.ts';
  import { NoteQuery } from '../../state/notes/note-query.svelte.ts';
  import Menu from '../../ui/menus/Menu.svelte';
  import { command } from '../commands/commands.ts';
  import Backlinks from './links/Backlinks.svelte';

  let { view, note, title }: { view: EditorView; note: string; title: string } = $props();
  const app = useApp();
  const { label, shortcut } = $derived(command(app, 'outline'));
  let menu: { toggle(): void };
  let isOpen = $state(false);
  const headings = $derived(isOpen ? read() : []);
  const topLevel = $derived(headings.reduce((top, { level }) => Math.min(top, level), 6));
  const current = $derived.by(() => {
    if (headings.length === 0) return undefined;
    const line = view.state.doc.lineAt(firstVisiblePosition(view)).number;
    // A heading that was just chosen is a little below the upper edge.
    return headings.filter(({ place }) => place.line <= line + 1).at(-1);
  });

  // svelte-ignore state_referenced_locally
  const query = new NoteQuery(app.connection, () => app.connection.call('notes.backlinks', { note }), {
    ignored: note,
  });
  const links = $derived(title === '' ? [] : (query.answer?.links ?? []));
  let askedTitle = untrack(() => title);

  onDestroy(() => query.stop());
  // Links resolve by title, so reload after a rename. The old result is kept meanwhile, so an open menu keeps its focus.
  $effect(() => {
    if (title !== askedTitle) void query.load();
    askedTitle = title;
  });

  export function toggle(): void {
    menu.toggle();
  }

  function read(): { level: number; words: string; place: TextAnchor }[] {
    const { doc } = view.state;
    const note = new ParsedNote(fullSyntaxTree(view.state), doc);
    return Array.from(headingsOf(note.tree), ({ level, node, from }) => ({
      level,
      words: new VisibleText(note, node, ['Comment', 'BlockId']).text.trim(),
      place: anchorAt(doc, doc.lineAt(from).to),
    })).filter(({ words }) => words !== '');
  }

  function goTo(place: TextAnchor): void {
    // Other people may have changed the text since the menu opened.
    const anchor = resolveAnchor(view.state.doc, place);
    app.navigation.markPlace();
    view.dispatch({ selection: { anchor }, effects: EditorView.scrollIntoView(anchor, { y: 'start', yMargin: 24 }) });
    view.focus();
  }
</script>

<Menu
  bind:this={menu}
  {label}
  summary={links.length === 0 ? label : `${label} · ${i18n.messages.organizing.backlinks(links.length)}`}
  {shortcut}
  icon="list"
  text={links.length === 0 ? undefined : i18n.number(links.length)}
  testId="outline"
  bind:isOpen
>
  {#each headings as heading (heading)}
    <button
      type="button"
      role="menuitem"
      aria-current={heading === current ? 'location' : undefined}
      title={heading.words}
      data-testid="outline-item"
      style:--depth={heading.level - topLevel}
      onclick={() => goTo(heading.place)}
    >
      <span class="one-line" dir="auto">{heading.words}</span>
    </button>
  {:else}
    <button type="button" role="menuitem" aria-disabled="true" class="hint">{i18n.messages.outline.empty}</button>
  {/each}
  {#if isOpen && links.length > 0}<Backlinks {links} />{/if}
</Menu>

<style>
  button[role] {
    padding-inline-start: calc(8px + 14px * var(--depth, 0));
    white-space: normal;
  }
  button[aria-current] {
    color: var(--accent);
    font-weight: 600;
  }
</style>
