/**
 * The maximum size of a small cluster. Larger clusters reduce their overhead: the leader batches entries, connections go idle
 * sooner, traces are sampled and diagrams omit details. Any module may import this file.
 */
export const smallClusterSize = 9;
