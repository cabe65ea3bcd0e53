import type { FileLine } from '../attachments/images.ts';
import type { MemberStatus, NoteLine } from '../contract.ts';
import type { UnsentInNote } from '../notes/unsent.ts';
import type { ViewedText } from '../notes/viewed-limits.ts';

/**
 * What a member would have answered to a window's first calls when it was last shut down. The next window shows this
 * while the member starts.
 */
export interface LastAnswers {
  /** Has the group's name and people, but nothing about connections, elections or problems. */
  readonly status: MemberStatus;
  readonly notes: readonly NoteLine[];
  /** The notes that the window had open. */
  readonly open: readonly { readonly note: string; readonly text: string }[];
  /** The images and files in those notes. */
  readonly attachments: readonly FileLine[];
  readonly viewed: readonly ViewedText[];
  readonly unsent: readonly UnsentInNote[];
}
