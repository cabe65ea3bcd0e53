interface ClockSample {
  readonly offsetMs: number;
  readonly roundTripMs: number;
}

/** The clocks may drift or be corrected, so older measurements do not count. */
const maxSamples = 8;

/**
 * The difference between the clock of a peer and the clock of this laptop, as NTP measures it (RFC 5905, section 8). The
 * exchange with the shortest round trip has the smallest error: at most half of that time.
 */
export class ClockOffset {
  #samples: readonly ClockSample[] = [];

  /** The time by which the peer's clock is ahead. 0: not measured yet. */
  get ms(): number {
    return this.#best?.offsetMs ?? 0;
  }

  /** The peer answered at `sentAtMs` on its clock, `heldMs` after the request. The other times are on our clock. */
  add(askedAtMs: number, sentAtMs: number, heldMs: number, answeredAtMs: number): void {
    const roundTripMs = answeredAtMs - askedAtMs - heldMs;
    if (roundTripMs < 0) return; // the peer lies, or a clock was changed in the meantime
    const offsetMs = sentAtMs - heldMs / 2 - (askedAtMs + answeredAtMs) / 2;
    const best = this.#best;
    // Both errors together cannot explain this difference, so one of the clocks was changed.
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

/** Clocks drift by some microseconds in the time of eight exchanges, and `eventTimeMs` corrects itself in small steps. */
const toleranceMs = 10;
