import { EditorState, type Transaction } from '@codemirror/state';
import type { Member } from '../../../renderer/client/rpc.ts';
import { DocumentSession } from '../../../renderer/session/document-session.ts';
import type { Editor } from '../../../renderer/session/session-view.ts';
import type { WallClock } from '../../../renderer/session/typing-times.ts';
import type { Splice } from '../../../src/notes/text/splices.ts';

/** An open note, using the app's real `DocumentSession` with a headless editor. */
export class NoteWindow implements Editor {
  readonly session: DocumentSession;
  state = EditorState.create();

  constructor(member: Member, note: string, clientId: string, clock?: WallClock) {
    const show = (state: EditorState): Editor => Object.assign(this, { state });
    this.session = new DocumentSession(
      { member, note, clientId, clock, onSettled: () => undefined },
      {
        makeEditor: (doc, synchronization) => show(EditorState.create({ doc, extensions: [synchronization] })),
        resumeEditor: show,
        showPending: () => undefined,
        onState: () => undefined,
      },
    );
  }

  get text(): string {
    return this.state.doc.toString();
  }

  /** The cursor is mapped through remote changes, as in the app. */
  get cursor(): number {
    return this.state.selection.main.head;
  }

  /** Whether the window accepts input. False until the text has loaded, and once the note or window is gone. */
  get takesKeys(): boolean {
    return ['open', 'reopening'].includes(this.session.state.type);
  }

  update(transactions: readonly Transaction[]): void {
    this.state = transactions.at(-1)?.state ?? this.state;
  }

  /** Replaces a range in one keystroke or paste, and puts the cursor after it. */
  replace({ from, to, insert }: Splice): void {
    this.update([this.state.update({ changes: { from, to, insert }, selection: { anchor: from + insert.length } })]);
    this.session.send();
  }

  type(letter: string): void {
    this.replace({ from: this.cursor, to: this.cursor, insert: letter });
  }

  backspace(): void {
    this.replace({ from: this.cursor - 1, to: this.cursor, insert: '' });
  }
}
