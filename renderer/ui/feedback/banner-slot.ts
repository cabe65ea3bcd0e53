import { SvelteMap } from 'svelte/reactivity';

/**
 * Most urgent first: trouble, then what ends soon or awaits a decision, then advice and news. An awaited update cannot be
 * closed and may last for weeks, so it must not hide a risk to the notes, or anything that the user can settle.
 */
const ranks = [
  'process',
  'trouble',
  'photos',
  'disconnected',
  'paused',
  'link-ends',
  'returned-text',
  'split-group',
  'removal',
  'restore',
  'low-disk',
  'backups',
  'own-laptop',
  'no-majority',
  'recovered-text',
  'awaited-update',
  'update',
] as const;

export type BannerRank = (typeof ranks)[number];

/** A page shows one banner at a time: the most urgent one, and among equals, the one that came first. */
export class BannerSlot {
  readonly #claims = new SvelteMap<string, BannerRank>();

  /** Returns a function that withdraws the claim. */
  claim(banner: string, rank: BannerRank): () => void {
    this.#claims.set(banner, rank);
    return () => this.#claims.delete(banner);
  }

  shows(banner: string): boolean {
    const [first] = [...this.#claims].sort(([, a], [, b]) => ranks.indexOf(a) - ranks.indexOf(b));
    return first?.[0] === banner;
  }
}

export const bannerSlot = new BannerSlot();
