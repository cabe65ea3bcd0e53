/**
 * The format of a snapshot of the notes. It is written and read in chunks, which may end anywhere.
 *
 *     snapshot = magic, format version (1 byte), block*
 *     block    = bytes (uint32, little-endian), contents
 *
 * The blocks, in this order:
 *
 *     sizes    = notes, notes in the bin, deleted, registers, members, feature level, invites, cluster name,
 *                in format 2: writer of the log, staged merges
 *     then for each note
 *       head     = id, title, flags, last change, if the flags say so: the change before the retag and the log indexes of the last restore and pin,
 *                  if the flags say so: sparings, (epoch, eraser)*,
 *                  text units, version, edits,
 *                  in format 2: former titles, (former title, log index)*, log index of the title,
 *                  (editor, sequence, last accepted sequence, version, atMs, if the flags say so: other edit)*
 *       other edit = 0, or sequence and atMs
 *       flags    = the sum of 1 (pinned), in format 2: 2 (dated), in format 4: 4 (warnings) and 8 (retagged last), in format 6: 16 (other edits) and 32 (threads),
 *                  in format 7: 64 (restored) and 128 (pinned or unpinned), in format 9: 256 (has lost revisions) and 512 (spared)
 *       change   = changedIndex, changedBy, changedAtMs
 *       text*    = up to `textBlockLength` UTF-16 code units of the text, as UTF-8 to the end of the block
 *       edits*   = record* (edit-record.ts): the latest edits of the note, oldest first
 *       past     = record* (revision-record.ts): the revisions of the note, oldest first
 *       stamps*  = in format 2: see stamps/encoding.ts
 *       warnings = if the flags say so: warning* (stamps/warning-encoding.ts), oldest first
 *       threads  = if the flags say so: thread* (closed-threads.ts), oldest first
 *     then for each note in the bin: index, member, time and size of its deletion, and in format 4 a 1 for a moved note; then its blocks, as above
 *     deleted* = id*, up to `deletedPerBlock` in a block; in format 6, a tombstone block for each of these IDs follows
 *       tombstone = writers, (writer, step)*, edits, (editor, sequence, atMs)*, in format 8: erasure?
 *       erasure   = member, atMs, authors, author*
 *     for each register: name, value to the end of the block
 *     for each member:   id, name, feature level, in format 9: label or an empty text, in format 4: former names, former name*; then address*
 *     for each invite:   id, public key, inviter, duration, state, member, and in format 6 a 1 for an automatic revocation
 *     colours  = (member, colour)*, in format 9 also of former members
 *     for each staged merge: member, note, hash of the delta, parts, log index*; then a block for each log index
 *
 * The feature level decides the format version (feature-levels.ts). In format 2, `past` may be larger, and has two more kinds of
 * records. A merge is an edit with the sequence 0, which may insert a whole note. An update of links also has the sequence 0, and `continues`.
 * Format 3 is format 2 with the stamps of feature level 3. Format 4 adds the warnings, and visitors: in the stamps, and as
 * an `editor` or as `changedBy` (text/author-ids.ts). In format 5, a record of `past` may have typed ranges.
 * Format 7 adds the revision kind `finished`.
 *
 * Numbers are LEB128 in their shortest form. Texts are UTF-8 after their number of bytes. IDs of notes are 16 bytes.
 * Every value has only one valid form, and the order comes from the log: equal states have equal bytes.
 *
 * The format has no checksum, because files and streams have their own. `NotesState.digest` compares the restored state
 * with that of the other members.
 */
export const magic: Uint8Array = new TextEncoder().encode('RPNOTES');

/** The length of a text block in UTF-16 code units, or one less to avoid splitting a surrogate pair. */
export const textBlockLength = 16_384;
/** A block of edits ends with the record that reaches this length. */
export const historyBlockBytes = 32_768;
/** The size of a block of stamps. A shorter (possibly empty) block marks the end of a note's stamps. */
export const stampBlockBytes = 1024 * 1024;
export const deletedPerBlock = 1_000;
/** The length of a note ID in bytes. */
export const idLength = 16;
