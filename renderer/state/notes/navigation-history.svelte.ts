import type { ReadingPosition } from '../../editor/reading-position.ts';

export interface NavigationEntry {
  readonly note: string;
  /** Null if the note was not on screen. */
  readonly place: ReadingPosition | null;
}

export type NavigationDirection = 'back' | 'forward';

const maxStops = 100;

/** The navigation history for Back and Forward. */
export class NavigationHistory {
  readonly #exists: (note: string) => boolean;
  /** The nearest stop comes last. */
  #stops = $state.raw<Readonly<Record<NavigationDirection, readonly NavigationEntry[]>>>({ back: [], forward: [] });

  constructor(exists: (note: string) => boolean) {
    this.#exists = exists;
  }

  leads(direction: NavigationDirection): boolean {
    return this.#stops[direction].some(({ note }) => this.#exists(note));
  }

  /** Records `here` when the user navigates somewhere new, and clears the forward history. */
  leave(here: NavigationEntry): void {
    this.#stops = { back: [...this.#stops.back.slice(1 - maxStops), here], forward: [] };
  }

  /** Pops the next stop whose note still exists, and pushes `here` onto the opposite stack. */
  step(direction: NavigationDirection, here: NavigationEntry | null): NavigationEntry | undefined {
    const ahead = this.#stops[direction].filter(({ note }) => this.#exists(note));
    const next = ahead.pop();
    if (next === undefined) return undefined;
    const opposite = direction === 'back' ? 'forward' : 'back';
    const behind = here === null ? this.#stops[opposite] : [...this.#stops[opposite], here];
    this.#stops = { ...this.#stops, [direction]: ahead, [opposite]: behind };
    return next;
  }
}
