/** A link to a moment is this address or that of the web page, `#`, and the encoded moment. */
export const practiceAddress = 'raftpad://practice';
