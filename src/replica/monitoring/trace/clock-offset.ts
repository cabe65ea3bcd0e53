interface ClockSample {
  readonly offsetMs: number;
  readonly roundTripMs: number;
}

/** How many samples to keep. Older ones are unreliable, because clocks drift and get corrected. */
const maxSamples = 8;

/**
 * Estimates the offset between a peer's clock and ours, as NTP does (RFC 5905, section 8). The sample with the shortest
 * round trip has the smallest error, at most half of that time.
 */
export class ClockOffset {
  #samples: readonly ClockSample[] = [];

  /** How far ahead the peer's clock is, or 0 if not measured yet. */
  get ms(): number {
    return this.#best?.offsetMs ?? 0;
  }

  /** The peer answered at `sentAtMs` on its clock, `heldMs` after the request. The other times are on our clock. */
  add(askedAtMs: number, sentAtMs: number, heldMs: number, answeredAtMs: number): void {
    const roundTripMs = answeredAtMs - askedAtMs - heldMs;
    if (roundTripMs < 0) return; // the peer is lying, or a clock was changed in the meantime
    const offsetMs = sentAtMs - heldMs / 2 - (askedAtMs + answeredAtMs) / 2;
    const best = this.#best;
    // If the difference exceeds both error bounds combined, one of the clocks must have been changed.
    const isChanged =
      best !== null && Math.abs(offsetMs - best.offsetMs) > (roundTripMs + best.roundTripMs) / 2 + toleranceMs;
    this.#samples = [...(isChanged ? [] : this.#samples), { offsetMs, roundTripMs }].slice(-maxSamples);
  }

  get #best(): ClockSample | null {
    return this.#samples.reduce<ClockSample | null>(
      (best, sample) => (best === null || sample.roundTripMs < best.roundTripMs ? sample : best),
      null,
    );
  }
}

/** Allows for a few microseconds of drift over eight samples, and for the small corrections that `eventTimeMs` makes. */
const toleranceMs = 10;
