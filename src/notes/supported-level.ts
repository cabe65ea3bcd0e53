/**
 * The feature level of this release. Every command carries it, and the first one migrates the notes to it. Raise it together
 * with the versions of the `raft`, `join` and `invite` protocols, and only when a command's result changes.
 */
export const supportedFeatureLevel = 9;
