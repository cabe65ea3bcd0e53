/** The largest load has one edit in flight in each of this many documents. */
export const documentCount = 64;
