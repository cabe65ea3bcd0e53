/**
 * The records in the frames of a segment. The first frame of a segment begins with a checkpoint, so that a log can
 * begin at any segment. Every other frame begins with a position.
 *
 *     record        = kind u8 · fields
 *     0 padding       zeros up to the end of the frame
 *     1 checkpoint    is a reset u8 · last index f64 · last term f64; a hard state follows
 *     2 position      last index f64
 *     3 truncate      from f64
 *     4 hard state    vote u16 (member number + 1; 0: none) · epoch f64 · term f64 · commit index f64
 *     5 member        number u16 · length u16 · id, UTF-8; later records of the segment use the number
 *     6 no-op         term f64
 *     7 command       0 u8 · member u16 · length u32 · term f64 · sequence f64 · payload
 *     8 configuration term f64 · requested by u16 · four lists of members (count u16 · member u16 …): voters,
 *                     learners, outgoing voters, demoted · changes: count u16 · (type u8 · member u16) …
 *
 * All numbers are little-endian. Integers up to 2^53 are stored as doubles, which one instruction reads. The index of
 * an entry is the index of the previous entry plus one. The encoding is written by hand for speed: startup can read a
 * million entries, and the payload of a command is only copied when needed.
 */
import { asMemberId } from '../../raft/types.ts';

export const recordKinds = {
  padding: 0,
  checkpoint: 1,
  position: 2,
  truncate: 3,
  hardState: 4,
  member: 5,
  noOp: 6,
  command: 7,
  configuration: 8,
} as const;

export const commandHeaderBytes = 24;

/** These codes are stored on disk, so they must never change. */
export const changeCodes = { create: 1, recover: 2, 'add-learner': 3, promote: 4, demote: 5, remove: 6 } as const;
/** Codes for demotions that the leader decided. */
export const demotionCodes = { resting: 7, silent: 8 } as const;

/**
 * The voting rule is stored under a name that no member can have: as a configuration's last demoted member, and as the
 * promoted member of a `set-votes` change. A new field or code would make a feature level 1 release report the log as
 * damaged instead of asking for an update.
 */
export const voteRuleNames = { keep: asMemberId('votes=keep'), shrink: asMemberId('votes=shrink') } as const;

/** For the same reason, observers are stored among the demoted members, after this name and before the voting rule. */
export const observersName = asMemberId('observers=');
