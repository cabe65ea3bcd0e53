import type { EditorView } from '@codemirror/view';
import type { DoubtLine, Events } from '../../../../src/api/contract.ts';
import type { MemberConnection } from '../../../client/rpc.ts';
import { warningsField, showWarnings, type WarningCard } from '../../../editor/comments/merge-warnings.ts';
import type { DocumentSession } from '../../../session/document-session.ts';

/** How long to wait before retrying if a response refers to a different version of the text. */
const retryMs = 250;

/** Keeps an open note's merge warnings in sync with the member. */
export class OpenWarnings {
  hasAny = false;
  /** Resolves with the first answer. Until then, the note may still make room for the cards. */
  readonly loaded: Promise<void>;
  readonly #connection: MemberConnection;
  readonly #note: string;
  readonly #stopListening: () => void;
  #editor: { readonly view: EditorView; readonly session: DocumentSession } | null = null;
  #retry: ReturnType<typeof setTimeout> | undefined;

  constructor(connection: MemberConnection, note: string) {
    this.#connection = connection;
    this.#note = note;
    const matters = (event: Events['notes']): boolean =>
      event.type === 'replaced' || event.notes.some((line) => line.note === note);
    this.#stopListening = connection.on('notes', (event) => void (matters(event) && this.#load()));
    this.loaded = this.#load();
  }

  /** Call this whenever the session has opened the note. */
  showIn(view: EditorView, session: DocumentSession): void {
    this.#editor = { view, session };
    void this.#load();
  }

  stop(): void {
    this.#editor = null;
    this.#stopListening();
    clearTimeout(this.#retry);
  }

  /** A failed request is retried the next time the note changes or is opened. */
  async #load(): Promise<void> {
    const answer = await this.#connection.call('doubts.list', { note: this.#note }).catch(() => null);
    if (answer === null) return;
    this.hasAny = answer.total > 0;
    clearTimeout(this.#retry);
    if (this.#editor?.session.state.type !== 'open') return;
    const { view, session } = this.#editor;
    if (!this.hasAny && view.state.field(warningsField).length === 0) return;
    session.catchUp();
    const cards = answer.doubts.flatMap((warning) => cardOf(warning, session) ?? []);
    if (cards.length < answer.doubts.length) this.#retry = setTimeout(() => void this.#load(), retryMs);
    else view.dispatch({ effects: showWarnings.of(cards) });
  }
}

/** Returns null if the editor is at a different version. */
function cardOf(warning: DoubtLine, session: DocumentSession): WarningCard | null {
  const { epoch, version, place } = warning;
  const shown = session.toEditor({ epoch, version, anchor: place[0], head: place[1] });
  return shown && { key: `warning ${warning.doubt}`, from: shown.anchor, to: shown.head, warning };
}
