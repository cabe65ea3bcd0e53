/** The exit statuses of the subcommands. Those from 64 on follow `sysexits.h`. */
export const exitStatus = {
  done: 0,
  failed: 1,
  /** `status --check` has found a problem. */
  unhealthy: 2,
  usage: 64,
  /** The note, the laptop or the file does not exist. */
  notFound: 66,
  /** A name matches several notes, laptops or running members. */
  ambiguous: 67,
  /** No member is running, or its notes are currently unavailable. */
  unavailable: 69,
  cannotWrite: 73,
  /** Nothing was changed, and the same command may work later. */
  tryAgain: 75,
  /** The change may still be committed, so retrying could apply it twice. */
  unconfirmed: 76,
  /** The member refused, or the user declined. */
  refused: 77,
} as const;

export type ExitReason = keyof typeof exitStatus;

/** An expected failure. The CLI only prints its message, which tells the user what to do next. */
export class CommandFailure extends Error {
  override readonly name = 'CommandFailure';
  readonly reason: ExitReason;
  /** Extra fields for the error in `--json` output. */
  readonly details: Readonly<Record<string, unknown>>;

  constructor(reason: ExitReason, message: string, details: Readonly<Record<string, unknown>> = {}) {
    super(message);
    this.reason = reason;
    this.details = details;
  }
}
