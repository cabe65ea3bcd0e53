import { isAbsolute } from 'node:path';
import { z } from 'zod';
import { ApiError } from '../errors.ts';

/** How many recent tickets stay valid. People choose one file at a time, so a few are enough. */
const maxTickets = 16;
const choice = z.object({
  ticket: z.string().min(16).max(64),
  path: z.string().min(1).max(4_096),
  use: z.enum(['read', 'write']),
});
export type FileUse = z.output<typeof choice>['use'];

/**
 * The files that the user has chosen in native dialogs. The window only gets a ticket for each, so it can make the
 * member read or write exactly that file, in the chosen mode, and no other.
 */
export class ChosenFiles {
  readonly #chosen = new Map<string, { readonly path: string; readonly use: FileUse }>();

  /** Registers a file chosen in the shell. The ticket is valid once `answer` has been called. */
  add(message: unknown, answer: (message: { readonly type: 'chosen-file-known'; readonly ticket: string }) => void) {
    const { ticket, path, use } = choice.parse(message);
    this.#chosen.set(ticket, { path, use });
    for (const oldest of this.#chosen.keys()) {
      if (this.#chosen.size <= maxTickets) break;
      this.#chosen.delete(oldest);
    }
    answer({ type: 'chosen-file-known', ticket });
  }

  pathOf(ticket: string, use: FileUse): string {
    const chosen = this.#chosen.get(ticket);
    if (chosen?.use === use) return chosen.path;
    throw new ApiError('file-unreadable', 'That file was not chosen here. Choose it again.');
  }
}

/** Validates a script's path parameter. */
export function absolutePath(given: string): string {
  if (isAbsolute(given) && !given.includes('\0')) return given;
  throw new ApiError('invalid-request', 'The path must be absolute, because the member runs in another folder.');
}
