declare module 'virtual:word-lists' {
  /** The American and the British word list, as binary tries in Base64. See `build/bundles/word-lists.ts`. */
  export const wordLists: readonly string[];
}
