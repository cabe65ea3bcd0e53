/** A part of the result of each call that can give notes to visitors. */
export interface NewlyShared {
  /** The notes that the call has given to a link of any member. Absent if there is none. */
  readonly shared?: readonly string[];
}
