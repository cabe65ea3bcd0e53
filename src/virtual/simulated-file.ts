type DataChange =
  | { readonly type: 'write'; readonly bytes: Uint8Array; readonly position: number }
  | { readonly type: 'truncate'; readonly length: number };

/** The content of a file on a `SimulatedDisk`, with its unsynced changes. */
export class SimulatedFile {
  /** The content that certainly survives a power cut. */
  #durable: Uint8Array = new Uint8Array();
  #content: Uint8Array = new Uint8Array();
  #unsynced: DataChange[] = [];

  get content(): Uint8Array {
    return this.#content;
  }

  setDurably(content: Uint8Array): void {
    this.#content = this.#durable = content;
    this.#unsynced = [];
  }

  write(bytes: Uint8Array, position: number): void {
    this.#change({ type: 'write', bytes, position });
  }

  truncate(length: number): void {
    this.#change({ type: 'truncate', length });
  }

  sync(): void {
    this.setDurably(this.#content);
  }

  /** Makes the last write durable, like O_DSYNC. Earlier writes remain unsynced. */
  syncLastWrite(bytes: Uint8Array, position: number): void {
    const change = { type: 'write', bytes: new Uint8Array(bytes), position } as const;
    this.#durable = applied(this.#durable, change);
    this.#unsynced = this.#unsynced.slice(0, -1).map((earlier) => overwritten(earlier, change));
  }

  /** Discards a random subset of the unsynced changes. */
  cutPower(random: () => number, sectorBytes: number): void {
    let content = this.#durable;
    const style = random();
    for (const change of this.#unsynced) {
      if (change.type === 'truncate') {
        if (random() < 0.5) content = applied(content, change);
      } else if (style < 0.25) {
        const length = randomSectorPrefix(change.bytes.length, change.position, random, sectorBytes);
        content = applied(content, { ...change, bytes: change.bytes.subarray(0, length) });
      } else if (style < 0.8) {
        // Each sector is kept or lost independently. The new length may survive without the content.
        if (random() < 0.3) content = grownTo(content, change.position + change.bytes.length);
        const share = random();
        for (const [from, to] of sectorsOf(change, sectorBytes)) {
          if (random() < share) continue;
          content = applied(content, {
            type: 'write',
            bytes: change.bytes.subarray(from, to),
            position: change.position + from,
          });
        }
      } else if (random() < 0.5) {
        content = applied(content, change);
      }
    }
    this.setDurably(content);
  }

  #change(change: DataChange): void {
    this.#content = applied(this.#content, change);
    this.#unsynced.push(change);
  }
}

/** Returns the length of a random prefix that ends with a complete sector. */
export function randomSectorPrefix(
  length: number,
  position: number,
  random: () => number,
  sectorBytes: number,
): number {
  const end = position + Math.floor(random() * (length + sectorBytes));
  return Math.max(0, Math.min(length, Math.floor(end / sectorBytes) * sectorBytes - position));
}

function sectorsOf(
  { bytes, position }: { bytes: Uint8Array; position: number },
  sectorBytes: number,
): [number, number][] {
  const parts: [number, number][] = [];
  for (let from = 0; from < bytes.length;) {
    const to = Math.min(bytes.length, (Math.floor((position + from) / sectorBytes) + 1) * sectorBytes - position);
    parts.push([from, to]);
    from = to;
  }
  return parts;
}

/** Adjusts an earlier write so that it no longer affects the bytes that a later one has overwritten. */
function overwritten(earlier: DataChange, later: { bytes: Uint8Array; position: number }): DataChange {
  if (earlier.type === 'truncate') return earlier;
  const from = Math.max(earlier.position, later.position);
  const to = Math.min(earlier.position + earlier.bytes.length, later.position + later.bytes.length);
  if (from >= to) return earlier;
  const bytes = new Uint8Array(earlier.bytes);
  bytes.set(later.bytes.subarray(from - later.position, to - later.position), from - earlier.position);
  return { ...earlier, bytes };
}

function grownTo(content: Uint8Array, length: number): Uint8Array {
  if (content.length >= length) return content;
  const grown = new Uint8Array(length);
  grown.set(content);
  return grown;
}

function applied(content: Uint8Array, change: DataChange): Uint8Array {
  if (change.type === 'truncate') {
    const cut = new Uint8Array(change.length);
    cut.set(content.subarray(0, change.length));
    return cut;
  }
  if (change.bytes.length === 0) return content;
  const grown = new Uint8Array(Math.max(content.length, change.position + change.bytes.length));
  grown.set(content);
  grown.set(change.bytes, change.position);
  return grown;
}
