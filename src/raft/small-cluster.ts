/**
 * The largest number of members of a small cluster. A larger one saves work: its leader collects entries, its links rest earlier,
 * its trace is a sample, and its drawings leave out details. All modules may import this file.
 */
export const smallClusterSize = 9;
