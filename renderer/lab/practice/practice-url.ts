/** A link to a moment is this URL, or the web page's, with the encoded moment as its fragment. */
export const practiceUrl = 'raftpad://practice';
