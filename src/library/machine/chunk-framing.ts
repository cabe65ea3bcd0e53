/** The snapshot store cuts data into pieces of its own. A length before each chunk lets us hand back the original ones. */
import { Uint8ArrayList } from 'uint8arraylist';

const lengthBytes = 4;

export function* framed(chunks: Iterable<Uint8Array>): Generator<Uint8Array> {
  for (const chunk of chunks) {
    const length = Buffer.alloc(lengthBytes);
    length.writeUInt32BE(chunk.byteLength);
    yield Buffer.concat([length, chunk]);
  }
}

/** @param pieces each is only valid until the next one is requested */
export async function* unframed(pieces: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  const buffered = new Uint8ArrayList();
  for await (const piece of pieces) {
    buffered.append(new Uint8Array(piece));
    while (buffered.byteLength >= lengthBytes) {
      const end = lengthBytes + buffered.getUint32(0);
      if (buffered.byteLength < end) break;
      yield buffered.slice(lengthBytes, end);
      buffered.consume(end);
    }
  }
  if (buffered.byteLength > 0) throw new Error('the snapshot ends within a chunk');
}
