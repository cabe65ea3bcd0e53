<!-- A note's header: its status, viewers and menu. Status text that does not fit is hidden entirely, and buttons wrap. -->
<script lang="ts">
  import type { EditorView } from '@codemirror/view';
  import type { Snippet } from 'svelte';
  import { tagsAndLinksOf } from '../../../src/markdown/note-contents.ts';
  import { isolate } from '../../../src/api/shared/isolation.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { authorName } from '../../review/author-name.ts';
  import { useApp } from '../../state/app-state.svelte.ts';
  import { isOwnChange } from '../../state/notes/own-change.ts';
  import type { Pane } from '../../state/notes/panes.svelte.ts';
  import Menu from '../../ui/menus/Menu.svelte';
  import CommandButton from '../commands/CommandButton.svelte';
  import CommandItem from '../commands/CommandItem.svelte';
  import PersonName from '../../ui/people/PersonName.svelte';
  import PeopleHere from './presence/PeopleHere.svelte';
  import SavedState from './saving/SavedState.svelte';
  import SharedMark from './SharedMark.svelte';

  interface Props {
    note: string;
    pane: Pane;
    view: EditorView | null;
    isNarrow: boolean;
    hasUnpublished: boolean;
    hasUnconfirmed: boolean;
    isDeleted: boolean;
    /** Buttons for navigating within the note. */
    children: Snippet;
  }
  let { note, pane, view, isNarrow, hasUnpublished, hasUnconfirmed, isDeleted, children }: Props = $props();
  const app = useApp();
  const t = $derived(i18n.messages);
  const line = $derived(app.notes.find(note));
  /** A day that nobody has written in has nothing to save, restore or export. */
  const isUnwritten = $derived(app.days.lacksNote(note) && !isDeleted);
  const isShared = $derived(app.shares.linksOf(note).length > 0);
  const isSplit = $derived(app.panes.other !== undefined);
  const leadsBack = $derived(pane.trail.leads('back'));
  const leadsForward = $derived(pane.trail.leads('forward'));
  // The header has at most eight controls besides the save status. People, Review, the mode, the outline and the menu always
  // have a place, so that nothing moves when a colleague arrives. Forward and then History give way, and go into the menu.
  const fitsForward = $derived(!isShared && !isSplit);
  const fitsHistory = $derived(!(leadsBack && isShared && isSplit) || isDeleted);
  let isMenuOpen = $state(false);
  /** Only read the text while the menu is open. */
  const text = $derived(isMenuOpen ? view?.state.doc.toString() : undefined);
  const tags = $derived(text === undefined ? '' : tagsAndLinksOf(text).tags.map(isolate).join(', '));

  async function describeLength(counted: string): Promise<string> {
    const { lengthOf } = await import('./note-length.ts');
    const { words, characters } = lengthOf(counted);
    return t.noteLength(words, characters);
  }
</script>

<div class={['bar', { narrow: isNarrow }]}>
  {#if leadsBack || (leadsForward && fitsForward)}
    <div class="trail">
      <CommandButton id="back" disabled={!leadsBack} data-testid="go-back" />
      {#if fitsForward}<CommandButton id="forward" disabled={!leadsForward} data-testid="go-forward" />{/if}
    </div>
  {/if}
  <div class="sentences">
    {#if !isUnwritten || hasUnconfirmed}<SavedState {line} {hasUnpublished} {hasUnconfirmed} />{/if}
    <span class="edited">
      {#if line !== null && line.changedAtMs > 0}
        {const author = $derived({ name: line.changedBy, visitor: line.changedByVisitor })}
        {const by = $derived(isOwnChange(line, app.member) ? null : authorName(author))}
        {const time = $derived(i18n.isJustNow(line.changedAtMs) ? null : i18n.shortTime(line.changedAtMs))}
        <PersonName name={t.window.edited(time, by)} />
      {/if}
    </span>
  </div>
  <div class="activity">
    <SharedMark {note} />
    <PeopleHere {note} most={isNarrow ? 2 : 4} />
    {@render children()}
  </div>
  {#if fitsHistory}
    <CommandButton id="history" disabled={isUnwritten} aria-expanded={pane.showsHistory} data-testid="history-button" />
  {/if}
  {#if !isDeleted}
    <div class="more">
      <Menu label={t.window.more} disabled={isUnwritten} bind:isOpen={isMenuOpen}>
        {#if leadsForward && !fitsForward}<CommandItem id="forward" data-testid="go-forward" />{/if}
        {#if !fitsHistory}<CommandItem id="history" data-testid="history-button" />{/if}
        <CommandItem id="insert" data-testid="insert" />
        <CommandItem id="pin" isHeld={isMenuOpen} data-testid="pin-note" />
        <CommandItem id="tag" data-testid="add-tag"><small class="one-line">{tags}</small></CommandItem>
        <CommandItem id="authors" data-testid="show-authors" />
        <hr />
        <CommandItem id="beside" data-testid="choose-beside" />
        <CommandItem id="export" data-testid="export-note" />
        <CommandItem id="import-review" data-testid="import-review" />
        <CommandItem id="print" data-testid="print-note" />
        <hr />
        <CommandItem id="share" data-testid="share-note" />
        <CommandItem id="transfer" data-testid="transfer-note" />
        <CommandItem id="delete" class="danger" data-testid="delete-note" />
        <hr />
        <div class="hint" role="menuitem" aria-disabled="true" tabindex="-1" data-testid="note-length">
          {#if text !== undefined}{#await describeLength(text)}…{:then length}{length}{/await}{/if}
        </div>
      </Menu>
    </div>
  {/if}
  {#if isSplit}<CommandButton id="close-pane" data-testid="close-pane" />{/if}
</div>

<style>
  .bar {
    display: flex;
    align-items: center;
    gap: 0 2px;
    padding: 0 14px 0 24px;
    color: var(--ink-3);
    font-size: 12.5px;
    white-space: nowrap;
  }
  .narrow {
    gap: 0;
    padding: 0 8px 0 18px;
  }
  .narrow :global(.button:not(.square)) {
    gap: 3px;
    padding-inline: 6px;
  }
  .activity {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: end;
    gap: inherit;
    padding-block: 4px;
  }
  .trail {
    display: flex;
    margin-inline: -10px 6px;
  }
  .narrow .trail > :global(:last-child:disabled) {
    display: none;
  }
  /* If it does not fit, the second item wraps onto a row that is clipped. */
  .sentences {
    container: sentences / size;
    display: flex;
    flex: 1 0 26px;
    flex-flow: row-reverse wrap;
    column-gap: 12px;
    height: 56px;
    overflow: clip;
  }
  .sentences > :global(*) {
    height: 100%;
  }
  .edited {
    display: flex;
    flex: auto;
    align-items: center;
    overflow: hidden;
  }
  .more {
    display: flex;
  }
  .more > :global(.menu) {
    width: 272px;
  }
  .hint {
    padding: 2px 8px 4px;
    border-radius: 7px;
  }
</style>
