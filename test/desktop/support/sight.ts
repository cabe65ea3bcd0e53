/** Inspects the editor in a window or on a phone, and sets its selection. */
import type { Page } from 'playwright-core';
import type { EditorSnapshot } from '../../renderer/editor/support/hidden-text-faults.ts';
import { editorView } from './phone.ts';

/** Reads the editor's text, selection and folds. CodeMirror lays out a heading and its folded text as one block. */
export function editorSnapshotOf(page: Page): Promise<EditorSnapshot> {
  return page.evaluate<EditorSnapshot>(`(() => {
    const view = ${editorView};
    const { doc, selection: { main } } = view.state;
    const folds = [];
    for (let at = 0; at <= doc.length; at = view.lineBlockAt(at).to + 1) {
      const from = doc.lineAt(at).to;
      const to = view.lineBlockAt(at).to;
      if (from < to) folds.push({ from, to });
    }
    return { text: doc.toString(), selection: { ...main.toJSON(), from: main.from, to: main.to }, folds };
  })()`);
}

export async function selectIn(page: Page, anchor: number, head: number): Promise<void> {
  const spec = { selection: { anchor, head }, userEvent: 'select.pointer', scrollIntoView: true };
  await page.evaluate(`${editorView}.dispatch(${JSON.stringify(spec)}); new Promise(requestAnimationFrame)`);
}
