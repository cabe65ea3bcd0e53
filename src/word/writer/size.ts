import { TooLargeForWordError, wordLimits } from '../types.ts';

/** Ends an export before it exhausts the memory. A short text can ask for much, such as a table with 63 columns and empty rows. */
export class DocumentSize {
  #elements = 0;
  #pictureBytes = 0;

  /** Counts paragraphs, runs, cells and the signs of formulas. Throws TooLargeForWordError. */
  addElements(count: number): void {
    this.#elements += count;
    if (this.#elements > wordLimits.elements) throw new TooLargeForWordError();
  }

  /** The library reads a picture again for each use, so each use counts. Throws TooLargeForWordError. */
  addPicture(bytes: number): void {
    this.#pictureBytes += bytes;
    if (this.#pictureBytes > wordLimits.pictureBytes) throw new TooLargeForWordError();
  }
}
