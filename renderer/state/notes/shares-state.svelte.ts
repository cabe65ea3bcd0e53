import type { Params, SharedScope, VisitLine, VisitList } from '../../../src/api/contract.ts';
import { tagKey } from '../../../src/notes/text/tags-and-links.ts';
import type { MemberConnection } from '../../client/rpc.ts';

/** The page of the dialog: the choices for a new link, the code of one link, or all links. */
export type SharePage =
  | { readonly type: 'new'; readonly scope: SharedScope }
  | { readonly type: 'link'; readonly scope: SharedScope; readonly visit: string }
  | { readonly type: 'overview' };

/** The links with which this laptop shares notes with browsers. */
export class SharesState {
  /** Null: the dialog is closed. */
  page = $state.raw<SharePage | null>(null);
  readonly #connection: MemberConnection;
  #list = $state.raw<VisitList>({ visits: [], port: null });
  /** Each row of the list asks for its note. */
  // eslint-disable-next-line svelte/prefer-svelte-reactivity -- lookup tables that never change
  readonly #noteSets = $derived(this.links.map(({ notes }) => (notes === 'all' ? notes : new Set(notes))));

  constructor(connection: MemberConnection) {
    this.#connection = connection;
    connection.on('visits', (list) => (this.#list = list));
    // After a failure, the next connection or event brings the list.
    connection.onConnected(() => void this.#load().catch(() => undefined));
  }

  /** Newest first. */
  get links(): readonly VisitLine[] {
    return this.#list.visits;
  }

  get port(): number | null {
    return this.#list.port;
  }

  async #load(): Promise<void> {
    this.#list = await this.#connection.call('visits.list', {});
  }

  linksOf(note: string): readonly VisitLine[] {
    return this.links.filter((_, index) => {
      const notes = this.#noteSets[index];
      return notes === 'all' || notes?.has(note);
    });
  }

  /** Shows the link that shares exactly this, or else offers a new one. */
  share(scope: SharedScope): void {
    const running = this.links.filter((link) => keyOf(link.scope) === keyOf(scope));
    if (running.length === 0) this.page = { type: 'new', scope };
    else this.show(running);
  }

  /** Shows the code of a single link. A person chooses among several, because their rights may differ. */
  show(links: readonly VisitLine[]): void {
    const [only] = links.length === 1 ? links : [];
    this.page = only === undefined ? { type: 'overview' } : { type: 'link', scope: only.scope, visit: only.visit };
  }

  async create(choices: Params<'visits.create'>): Promise<void> {
    const link = await this.#connection.call('visits.create', choices);
    await this.#load();
    if (this.page !== null) this.show([link]);
  }

  async end({ visit }: VisitLine): Promise<void> {
    await this.#connection.call('visits.end', { visit });
    await this.#load();
  }
}

export const visitorCount = (links: readonly VisitLine[]): number =>
  links.reduce((sum, { visitors }) => sum + visitors.length, 0);

function keyOf(scope: SharedScope): string {
  if (scope.type === 'note') return `note ${scope.note}`;
  return scope.type === 'tag' ? `tag ${tagKey(scope.tag)}` : scope.type;
}
