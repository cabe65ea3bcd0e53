import { ChangeSet, EditorState, Text } from '@codemirror/state';
import type { Transaction } from '@codemirror/state';
import type { Change, DocumentState, Events, Method, Params, Results } from '../../../src/api/contract.ts';
import type { FailureCode, Member } from '../../../renderer/client/rpc.ts';
import { MemberError } from '../../../renderer/client/rpc.ts';
import { DocumentSession } from '../../../renderer/session/document-session.ts';
import type { Range } from '../../../renderer/session/editor-positions.ts';
import type { Editor, SessionState, SessionView } from '../../../renderer/session/session-view.ts';
import { LocalDocument as MemberText } from '../../../src/sync/session/local-document.ts';
import type { LocalUpdate } from '../../../src/sync/session/local-document.ts';

export const note = 'a'.repeat(32);

/** Simulates the member's side of an open note. */
export class LocalDocument {
  epoch = 1;
  deleted = false;
  /** The error with which to fail the next push. */
  failNextPush: FailureCode | null = null;
  /** The error with which to fail every push. */
  refusal: FailureCode | null = null;
  /** Edits that give the text this pattern are reverted, as a visitor's host does with remarks. */
  forbidden: RegExp | null = null;
  pending: DocumentState['pending'] = [];
  #member: MemberText;
  readonly #received = new Map<string, number>();
  readonly #clients = new Set<Client>();

  constructor(text: string) {
    this.#member = new MemberText('1', Text.of(text.split('\n')));
    this.#member.keepUpdates();
  }

  get text(): Text {
    return this.#member.text();
  }

  connect(clientId: string): Client {
    const client = new Client(this, clientId);
    this.#clients.add(client);
    return client;
  }

  get version(): number {
    return this.#member.version;
  }

  state(): DocumentState {
    const { version, pending } = this;
    return {
      note,
      title: 't',
      epoch: `${this.epoch}`,
      version,
      text: this.text.toString(),
      pending,
      confirmedVersion: version,
      received: [...this.#received].map(([clientId, count]) => ({ clientId, count, end: 0 })),
    };
  }

  push({ epoch, version, updates }: Params<'notes.push'>): Results['notes.push'] {
    if (this.deleted) throw new MemberError('unknown-note', '');
    if (this.refusal !== null) throw new MemberError(this.refusal, '');
    if (this.failNextPush !== null) {
      const code = this.failNextPush;
      this.failNextPush = null;
      throw new MemberError(code, '');
    }
    if (epoch !== `${this.epoch}` || version > this.version) throw new MemberError('stale-document', '');
    const previewed = this.forbidden && this.#member.preview(version, updates);
    const isForbidden = previewed instanceof ChangeSet && this.forbidden!.test(previewed.apply(this.text).toString());
    const result = this.#member.pushReviewed(version, updates, isForbidden ? ChangeSet.empty(this.text.length) : null);
    if (result.type === 'refused') throw new MemberError('invalid-request', result.reason);
    for (const { clientId } of result.updates) this.#received.set(clientId, (this.#received.get(clientId) ?? 0) + 1);
    this.#sendUpdates(result.updates);
    return { refused: isForbidden ? 'remarks-protected' : result.isTooLong ? 'too-large' : null };
  }

  /** Applies someone else's edit. */
  edit(from: number, to: number, insert: string): void {
    const changes = ChangeSet.of({ from, to, insert }, this.text.length);
    this.#sendUpdates([this.#member.applyRemote({ changes, continues: false })]);
  }

  delete(): void {
    this.deleted = true;
    this.#emit({ type: 'deleted', note });
  }

  /** Simulates a crash and restart of the member. Pending calls and events are lost. */
  restart(): void {
    this.epoch++;
    this.#member = new MemberText(`${this.epoch}`, this.text);
    this.#member.keepUpdates();
    for (const client of this.#clients) client.disconnect();
  }

  /** Simulates a member that no longer knows how many updates it received from each editor. */
  forgetEditors(): void {
    this.#received.clear();
  }

  #sendUpdates(accepted: readonly LocalUpdate[]): void {
    const { epoch, pending, version } = this;
    const updates = accepted.map((update) => ({ ...update, changes: update.changes.toJSON() as Change }));
    this.#emit({ type: 'updates', note, epoch: `${epoch}`, fromVersion: version - updates.length, updates, pending });
  }

  #emit(event: Events['document']): void {
    for (const client of this.#clients) client.deliver(() => client.receive(event));
  }
}

/** An editor without a screen, and its connection to the member. Tests deliver the messages one by one. */
export class Client implements Member {
  readonly session: DocumentSession;
  receive = (event: Events['document']): void => this.session.receive(event);
  disconnected = (): void => this.session.disconnected();
  editor: TestEditor | null = null;
  state: SessionState = { type: 'opening' };
  pending: readonly Range[] = [];
  readonly refused: string[] = [];
  readonly #document: LocalDocument;
  #toMember: (() => void)[] = [];
  #toEditor: (() => void)[] = [];
  readonly #calls = new Set<(error: MemberError) => void>();

  constructor(document: LocalDocument, clientId: string) {
    this.#document = document;
    const options = {
      member: this,
      note,
      clientId,
      onSettled: () => undefined,
      onRefused: (texts: readonly string[]) => void this.refused.push(...texts),
    };
    this.session = new DocumentSession(options, this.view());
  }

  view(): SessionView {
    return {
      makeEditor: (text, synchronization) =>
        (this.editor = new TestEditor(EditorState.create({ doc: text, extensions: [synchronization] }))),
      resumeEditor: (state) => (this.editor = new TestEditor(state)),
      showPending: (ranges) => (this.pending = ranges),
      onState: (state) => (this.state = state),
    };
  }

  get text(): string {
    return this.editor!.state.doc.toString();
  }

  type(from: number, to: number, insert: string): void {
    const editor = this.editor!;
    editor.update([editor.state.update({ changes: { from, to, insert } })]);
    this.session.send();
  }

  call<M extends Method>(method: M, params: Params<M>): Promise<Results[M]> {
    return new Promise((resolve, reject) => {
      const fail = (error: MemberError): void => reject(error);
      this.#calls.add(fail);
      this.#toMember.push(() => {
        const answer = this.#answer(method, params);
        this.deliver(() => {
          this.#calls.delete(fail);
          if (answer instanceof MemberError) reject(answer);
          else resolve(answer as Results[M]);
        });
      });
    });
  }

  deliver(message: () => void): void {
    this.#toEditor.push(message);
  }

  /** Delivers the next message to the member. Returns false if there is none. */
  async memberReceives(): Promise<boolean> {
    return run(this.#toMember);
  }

  async editorReceives(): Promise<boolean> {
    return run(this.#toEditor);
  }

  async settle(): Promise<void> {
    while ((await this.memberReceives()) || (await this.editorReceives()));
  }

  disconnect(): void {
    this.#toMember = [];
    this.#toEditor = [];
    const calls = [...this.#calls];
    this.#calls.clear();
    for (const fail of calls) fail(new MemberError('disconnected', ''));
    this.disconnected();
  }

  #answer(method: Method, params: Params<Method>): unknown {
    try {
      if (method === 'notes.push') return this.#document.push(params as Params<'notes.push'>);
      if (method === 'notes.open' && this.#document.deleted) throw new MemberError('unknown-note', '');
      return method === 'notes.open' ? this.#document.state() : {};
    } catch (error) {
      return error;
    }
  }
}

class TestEditor implements Editor {
  state: EditorState;
  isReadingInput = false;
  constructor(state: EditorState) {
    this.state = state;
  }
  update(transactions: readonly Transaction[]): void {
    this.state = transactions.at(-1)!.state;
  }
}

async function run(queue: (() => void)[]): Promise<boolean> {
  const message = queue.shift();
  if (message === undefined) return false;
  message();
  // As with a real port, all promises settle before the next message.
  await new Promise((resolve) => setImmediate(resolve));
  return true;
}
