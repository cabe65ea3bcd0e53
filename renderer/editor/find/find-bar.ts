import type { Extension } from '@codemirror/state';
import { Decoration, EditorView, keymap, showPanel } from '@codemirror/view';
import type { Panel } from '@codemirror/view';
import { mount, unmount } from 'svelte';
import { intersectRanges } from '../../../src/markdown/typing/nodes.ts';
import FindBar from './FindBar.svelte';
import { findField, findKeys, queryOf, setOpen } from './find-commands.ts';
import { findMatchesNear } from './matches.ts';

function createPanel(view: EditorView): Panel {
  const dom = document.createElement('div');
  const bar = mount(FindBar, { target: dom, props: { view } }) as { refresh(): void };
  const focusField = (): void => {
    const field = dom.querySelector('input');
    if (field === null) return;
    field.value = queryOf(view.state).search;
    field.focus();
    field.select();
  };
  return {
    dom,
    top: true,
    mount: focusField,
    update({ docChanged, selectionSet, startState, state, transactions }) {
      if (transactions.some(({ effects }) => effects.some((effect) => effect.is(setOpen)))) focusField();
      if (docChanged || selectionSet || queryOf(startState) !== queryOf(state)) bar.refresh();
    },
    destroy: () => void unmount(bar),
  };
}

const hitMark = Decoration.mark({ class: 'cm-searchMatch' });
const selectedHitMark = Decoration.mark({ class: 'cm-searchMatch cm-searchMatch-selected' });

const markedHits = EditorView.decorations.of(({ state, visibleRanges }) => {
  const { query, isOpen } = state.field(findField);
  if (!isOpen) return Decoration.none;
  const { main } = state.selection;
  const marks = visibleRanges.flatMap((range) =>
    findMatchesNear(state, query, range).flatMap((hit) => {
      const mark = hit.from === main.from && hit.to === main.to ? selectedHitMark : hitMark;
      return intersectRanges(range, hit.piecesOf()).map(({ from, to }) => mark.range(from, to));
    }),
  );
  return Decoration.set(marks, true);
});

export const findBar: Extension = [
  findField,
  showPanel.from(findField, ({ isOpen }) => (isOpen ? createPanel : null)),
  markedHits,
  keymap.of(findKeys),
  EditorView.theme({ '.cm-selectionMatch': { background: 'var(--paper-3)' } }),
];
