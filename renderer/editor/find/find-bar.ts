import { getSearchQuery, search } from '@codemirror/search';
import type { Extension } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import { mount, unmount } from 'svelte';
import FindBar from './FindBar.svelte';

/** Replaces the panel of `@codemirror/search`, which keeps the query, marks the hits and carries out the commands. */
const panel = search({
  top: true,
  createPanel(view) {
    const dom = document.createElement('div');
    const bar = mount(FindBar, { target: dom, props: { view } }) as { refresh(): void };
    return {
      dom,
      top: true,
      mount() {
        const field = dom.querySelector('input');
        if (field === null) return;
        field.value = getSearchQuery(view.state).search;
        field.focus();
        field.select();
      },
      update({ docChanged, selectionSet, startState, state }) {
        if (docChanged || selectionSet || getSearchQuery(startState) !== getSearchQuery(state)) bar.refresh();
      },
      destroy: () => void unmount(bar),
    };
  },
});

export const findBar: Extension = [panel, EditorView.theme({ '.cm-selectionMatch': { background: 'var(--paper-3)' } })];
