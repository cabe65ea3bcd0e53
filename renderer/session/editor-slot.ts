import { EditorState } from '@codemirror/state';
import { packEditor, unpackEditor, type PackedEditor } from '../editor/packed-editor.ts';
import { syncProgressOf, synchronization } from '../editor/synchronization.ts';
import { textAfter } from './carry-over.ts';
import { revealRange, type Range } from './editor-positions.ts';
import type { EventPacer } from './incoming-events.ts';
import { noView, type Editor, type SessionView } from './session-view.ts';
import type { UnsentEdits } from './unsent-edits.ts';

type SlotContent =
  /** The note was never open. */
  | { readonly type: 'empty'; readonly editor: null }
  /** The editor has only its text and its unconfirmed changes, and lacks the extensions of a view. */
  | { readonly type: 'bare'; readonly editor: Editor; readonly packed: PackedEditor | null }
  | { readonly type: 'complete'; readonly editor: Editor };

/** Holds the editor of a session while its views come and go. */
export class EditorSlot implements EventPacer {
  #view: SessionView;
  #content: SlotContent = { type: 'empty', editor: null };
  /** The range to reveal as soon as the note is open. */
  #toReveal: { readonly range: Range | undefined } | null = null;

  constructor(view: SessionView) {
    this.#view = view;
  }

  get view(): SessionView {
    return this.#view;
  }

  get editor(): Editor | null {
    return this.#content.editor;
  }

  get isReadingInput(): boolean {
    return this.editor?.isReadingInput === true;
  }

  whenIdle(callback: () => void): boolean {
    this.#view.whenIdle?.(callback);
    return this.#view.whenIdle !== undefined;
  }

  /** Makes the first editor, with the member's text at `version`. */
  fill(text: string, version: number): void {
    const editor = this.#view.makeEditor(text, synchronization(version));
    this.#content = this.#view === noView ? { type: 'bare', editor, packed: null } : { type: 'complete', editor };
  }

  /** Creates the first editor, with the edits saved by an earlier page load. */
  resume({ text, edits }: UnsentEdits): void {
    const editor = noView.makeEditor(textAfter(edits, text).toString(), synchronization(0, edits));
    this.#content = { type: 'bare', editor, packed: null };
  }

  attach(view: SessionView): void {
    const content = this.#content;
    this.#view = view;
    if (content.type === 'empty') return;
    const { state } = content.editor;
    if (content.type === 'complete') {
      this.#content = { type: 'complete', editor: view.resumeEditor(state) };
      return;
    }
    const { version, unconfirmed } = syncProgressOf(state);
    const extensions = [synchronization(version, unconfirmed), content.packed ? unpackEditor(content.packed) : []];
    this.#content = { type: 'complete', editor: view.makeEditor(state.doc.toString(), extensions) };
  }

  detach(onState: SessionView['onState']): void {
    const content = this.#content;
    this.#view = { ...noView, onState };
    if (content.type !== 'empty') this.#content = { ...content, editor: noView.resumeEditor(content.editor.state) };
  }

  /** Frees most of the memory of an editor without unconfirmed changes. Returns the length of its packed undo history. */
  pack(): number {
    if (this.#content.type === 'complete') {
      const { state } = this.#content.editor;
      const bare = EditorState.create({ doc: state.doc, extensions: synchronization(syncProgressOf(state).version) });
      this.#content = { type: 'bare', editor: noView.resumeEditor(bare), packed: packEditor(state) };
    }
    return this.#content.type === 'bare' ? (this.#content.packed?.history?.length ?? 0) : 0;
  }

  askToReveal(range: Range | undefined): void {
    this.#toReveal = { range };
  }

  /** Focuses the editor and reveals the range, if `askToReveal` was called. */
  reveal(): void {
    const { editor } = this;
    if (editor === null || this.#toReveal === null) return;
    const { range } = this.#toReveal;
    this.#toReveal = null;
    if (range !== undefined) editor.update([revealRange(editor.state, range)]);
    editor.focus?.();
  }
}
