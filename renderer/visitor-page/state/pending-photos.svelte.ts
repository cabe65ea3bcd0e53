import { isolate } from '../../../src/api/shared/isolation.ts';
import type { FileReporter } from '../../editor/paste/dropped-files.ts';
import { i18n } from '../../i18n/i18n.svelte.ts';
import type { LinkStorage } from './link-storage.ts';

/**
 * The photos that a visitor has chosen, but that aren't in their note. They are too large to store, so the next page
 * load names those that were still on their way.
 */
export class PendingPhotos implements FileReporter {
  readonly #storage: LinkStorage;
  /** The file names of each batch, whose photos are inserted together. */
  #batches = $state.raw<readonly (readonly string[])[]>([]);
  #problems = $state.raw<readonly string[]>([]);

  constructor(storage: LinkStorage) {
    this.#storage = storage;
    this.#problems = JSON.parse(storage.getItem('photo-problems') ?? '[]') as string[];
  }

  get isAdding(): boolean {
    return this.#batches.length > 0;
  }

  /** Sentences that say which photos were left out, and why. They remain until the visitor dismisses them. */
  get problems(): readonly string[] {
    return this.#problems;
  }

  begin(fileNames: readonly string[]): (problems: readonly string[]) => void {
    this.#batches = [...this.#batches, fileNames];
    this.#store();
    return (problems) => {
      this.#batches = this.#batches.filter((batch) => batch !== fileNames);
      this.#problems = [...this.#problems, ...problems];
      this.#store();
    };
  }

  dismiss(): void {
    this.#problems = [];
    this.#store();
  }

  /** Stores what to say if the page closes now, because a phone may discard it without warning. */
  #store(): void {
    const { editor, visitorPage } = i18n.messages;
    const interrupted = this.#batches.map((names) =>
      visitorPage.sentences(
        editor.droppedFiles.notInserted(names.map(isolate).join(', ')),
        visitorPage.photo.interrupted,
      ),
    );
    this.#storage.setItem('photo-problems', JSON.stringify([...this.#problems, ...interrupted]));
  }
}
