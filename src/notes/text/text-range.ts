/** A range of a text, in UTF-16 code units. It includes `from` and excludes `to`. */
export interface TextRange {
  readonly from: number;
  readonly to: number;
}
