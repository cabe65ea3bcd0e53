import { SvelteSet } from 'svelte/reactivity';
import type { Results, SharingStep, TagBranch, TagChange, TagProgress } from '../../../src/api/contract.ts';
import type { TagEdit } from '../../../src/markdown/tags/tag-edits.ts';
import { isWithin, nestedTag, renamedTag } from '../../../src/markdown/tags/tag-names.ts';
import { withParentTags, tagKey } from '../../../src/notes/text/tags-and-links.ts';
import { failureCode } from '../../client/failure.ts';
import type { MemberConnection } from '../../client/rpc.ts';
import { i18n } from '../../i18n/i18n.svelte.ts';
import type { ToastState } from '../../ui/feedback/toast-state.svelte.ts';
import { groupKey, remember, remembered } from '../../ui/window-memory.ts';
import type { ListFilter } from '../notes/list-filter.svelte.ts';
import { NoteQuery } from '../notes/note-query.svelte.ts';
import type { SharesState } from '../notes/shares-state.svelte.ts';
import { saveLastTagChange, loadLastTagChange, type UndoableChange } from './last-change.ts';
import { cachedTagTree, cacheTagTree } from './cached-tag-tree.ts';
import { allBranches } from './tag-rows.ts';

/** A dialog that asks for the name of a tag. */
export type TagPrompt =
  | { readonly type: 'add' | 'remove'; readonly notes: readonly string[] }
  | { readonly type: 'move'; readonly notes: readonly string[]; readonly tag: string }
  | { readonly type: 'rename' | 'nest'; readonly branch: TagBranch };

const firstTreeMs = 600;

/** The tag tree, and bulk tag operations. */
export class TagsState {
  question = $state.raw<TagPrompt | null>(null);
  /** The keys of the last renamed tag, until the tree shows the new one. */
  renamed = $state.raw<{ readonly from: string; readonly to: string } | null>(null);
  readonly #connection: MemberConnection;
  readonly #filter: ListFilter;
  readonly #toast: ToastState;
  readonly #shares: Pick<SharesState, 'consentTo'>;
  readonly #unfolded = new SvelteSet<string>();
  #isFolded = $state(false);
  #tree = $state.raw<NoteQuery<Results['tags.tree']> | null>(null);
  #lastTree = $state.raw<Results['tags.tree'] | null>(null);
  #progress = $state.raw<TagProgress | null>(null);
  #last = $state.raw<UndoableChange | null>(null);

  constructor(
    connection: MemberConnection,
    filter: ListFilter,
    toast: ToastState,
    shares: Pick<SharesState, 'consentTo'>,
  ) {
    this.#connection = connection;
    this.#filter = filter;
    this.#toast = toast;
    this.#shares = shares;
    connection.on('retagging', (progress) => (this.#progress = progress));
    // A hex colour in running text only counts as a tag while a link shares it.
    let links = 0;
    connection.on('visits', ({ visits, elsewhere = [] }) => {
      if (visits.length + elsewhere.length !== links) void this.#tree?.load();
      links = visits.length + elsewhere.length;
    });
  }

  /** Until the member first responds, this is the group's cached tree, or null. */
  get tree(): Results['tags.tree'] | null {
    return this.#tree?.answer ?? this.#lastTree;
  }

  get branches(): readonly TagBranch[] {
    return allBranches(this.tree?.tags ?? []);
  }

  /** Null if no operation is running. */
  get progress(): TagProgress | null {
    return this.#progress;
  }

  get canUndo(): boolean {
    return this.#last !== null;
  }

  /** Loads the tree and keeps it up to date. */
  watch(): void {
    if (this.#tree !== null) return;
    const unfolded = remembered(groupKey('unfolded-tags'));
    for (const tag of Array.isArray(unfolded) ? unfolded : []) this.#unfolded.add(String(tag));
    this.#isFolded = remembered(groupKey('tree-folded')) === true;
    this.#lastTree = cachedTagTree();
    this.#last = loadLastTagChange();
    this.#tree = new NoteQuery(this.#connection, () => this.#askForTree());
  }

  /**
   * After startup, the member must scan every note. Without a cached tree, we first request a partial one from the most
   * recent notes.
   */
  async #askForTree(): Promise<Results['tags.tree']> {
    const limit = this.tree === null ? { withinMs: firstTreeMs } : {};
    const tree = await this.#connection.call('tags.tree', { ...limit, colours: false });
    if (tree.isComplete) cacheTagTree(tree);
    else setTimeout(() => void this.#tree?.load());
    return tree;
  }

  /** A null `tag` means the whole tree. */
  isUnfolded(tag: string | null): boolean {
    return tag === null ? !this.#isFolded : this.#unfolded.has(tag);
  }

  setUnfolded(tag: string | null, isUnfolded: boolean): void {
    if (tag === null) this.#isFolded = !isUnfolded;
    else if (isUnfolded) this.#unfolded.add(tag);
    else this.#unfolded.delete(tag);
    const existing = this.branches.filter((branch) => this.#unfolded.has(branch.tag)).map((branch) => branch.tag);
    remember(groupKey('unfolded-tags'), existing);
    remember(groupKey('tree-folded'), this.#isFolded);
  }

  /** Shows the notes of a tag, and its row in the tree. */
  show(tag: string): void {
    for (const parent of withParentTags([tagKey(tag)]).slice(0, -1)) this.setUnfolded(parent, true);
    this.#filter.set({ type: 'tag', tag });
  }

  async add(tag: string, notes: readonly string[]): Promise<void> {
    if ((await this.#consentTo({ type: 'add-tag', tag, notes: [...notes] })) === 'refused') return;
    const running = this.#connection.call('tags.add', { tag, notes: [...notes] });
    await this.#finish(running, { type: 'add', tag }, (count) => i18n.messages.tags.added(tag, count));
  }

  async move(tag: string, to: string, notes: readonly string[]): Promise<void> {
    const move = { tag, to, notes: [...notes] };
    const consent = await this.#consentTo({ type: 'move-tag', ...move });
    if (consent === 'refused') return;
    const running = this.#connection.call('tags.move', { ...move, shareMore: consent === 'given' });
    await this.#finish(running, null, (count) => i18n.messages.tags.moved(to, count));
  }

  /** Moves a tag under `parent`, or to the top level if that is null. */
  async nest(tag: string, parent: string | null): Promise<void> {
    for (const above of withParentTags(parent === null ? [] : [tagKey(parent)])) this.setUnfolded(above, true);
    await this.rename(tag, nestedTag(tag, parent));
  }

  async rename(tag: string, to: string): Promise<void> {
    const consent = await this.#consentTo({ type: 'rename-tag', tag, to });
    if (consent === 'refused') return;
    this.renamed = { from: tagKey(tag), to: tagKey(to) };
    const running = this.#connection.call('tags.rename', { tag, to, shareMore: consent === 'given' });
    await this.#finish(running, { type: 'rename', tag, to }, (count) => i18n.messages.tags.renamed(to, count));
  }

  async remove(tag: string): Promise<void> {
    const running = this.#connection.call('tags.remove', { tag });
    await this.#finish(running, { type: 'remove', tag }, (count) => i18n.messages.tags.removed(tag, count));
  }

  async removeFrom(tag: string, notes: readonly string[]): Promise<void> {
    const running = this.#connection.call('tags.remove', { tag, notes: [...notes] });
    await this.#finish(running, null, (count) => i18n.messages.tags.removed(tag, count));
  }

  async undo(): Promise<void> {
    if (this.#last === null) return;
    const { change, shown } = this.#last;
    this.#last = null;
    if ((await this.#consentTo({ type: 'undo-tags', change })) === 'refused') {
      this.#last ??= { change, shown };
      return;
    }
    saveLastTagChange(this.#last);
    const result = await this.#awaitChange(this.#connection.call('tags.undo', { change }));
    if (result === null) return;
    if (this.#filter.tag === shown.after) this.#showInstead(shown.before);
    this.#toast.show(outcomeOf(result, i18n.messages.tags.undone));
  }

  /** On failure, shows a toast and treats the step as refused. */
  #consentTo(step: SharingStep): ReturnType<SharesState['consentTo']> {
    return this.#shares.consentTo(step).catch((error: unknown) => {
      this.#toast.show(i18n.messages.failures[failureCode(error)]);
      return 'refused';
    });
  }

  /** If `edit` is null, the list's tag filter is unchanged. */
  async #finish(running: Promise<TagChange>, edit: TagEdit | null, sentence: (notes: number) => string): Promise<void> {
    const result = await this.#awaitChange(running);
    if (result === null) return;
    const shown = { before: this.#filter.tag, after: shownAfter(this.#filter.tag, edit) };
    this.#showInstead(shown.after);
    if (result.changed > 0) this.#last = { change: result.change, shown };
    saveLastTagChange(this.#last);
    const undo = { label: i18n.messages.window.undo, run: (): void => void this.undo() };
    this.#toast.show(outcomeOf(result, sentence), result.changed > 0 ? undo : null);
  }

  /** On failure, shows a toast and returns null. */
  async #awaitChange(running: Promise<TagChange>): Promise<TagChange | null> {
    try {
      return await running;
    } catch (error) {
      const { failures, tags } = i18n.messages;
      const sentences = { ...failures, refused: tags.tooLate, 'invalid-request': tags.invalid };
      this.#toast.show(sentences[failureCode(error)]);
      return null;
    } finally {
      await Promise.all([this.#tree?.load(), this.#filter.active?.query.load()]);
      this.#progress = null;
    }
  }

  #showInstead(tag: string | null): void {
    if (tag === this.#filter.tag) return;
    if (tag === null) this.#filter.set(null);
    else this.show(tag);
  }
}

/** The list follows a renamed tag, and shows all notes instead of a removed one. */
function shownAfter(shown: string | null, edit: TagEdit | null): string | null {
  if (shown === null || edit === null || edit.type === 'add' || !isWithin(shown, edit.tag)) return shown;
  return edit.type === 'rename' ? renamedTag(shown, edit.tag, edit.to) : null;
}

function outcomeOf({ changed, skipped }: TagChange, sentence: (notes: number) => string): string {
  const { tags } = i18n.messages;
  if (skipped.length > 0) return tags.skipped(changed, skipped.length);
  return changed === 0 ? tags.unchanged : sentence(changed);
}
