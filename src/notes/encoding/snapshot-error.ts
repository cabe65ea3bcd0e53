/** `not-a-snapshot` means that the file is of a different type, and `newer-format` that the app needs updating. */
export type SnapshotProblem = 'not-a-snapshot' | 'newer-format' | 'incomplete' | 'damaged';

/** A snapshot of the notes is unreadable. Nothing was restored. */
export class SnapshotError extends Error {
  readonly problem: SnapshotProblem;

  constructor(problem: SnapshotProblem, message: string) {
    super(message);
    this.name = 'SnapshotError';
    this.problem = problem;
  }
}

export function damagedSnapshotError(reason: string): SnapshotError {
  return new SnapshotError('damaged', `The snapshot of the notes is damaged: ${reason}.`);
}
