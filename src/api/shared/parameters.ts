/** Parameter schemas shared by several areas of the API. */
import { z } from 'zod';
import { cleanName, maxNameLength } from './names.ts';

export const none = z.object({}).strict();

/**
 * How long to wait for the cluster: see "Time limits" in docs/api.md. Writes resolve once they are committed and
 * applied on this laptop. A write that fails with `timeout` may still be committed later.
 */
export const wait = { timeoutMs: z.number().int().min(1).max(600_000).optional() };

/** After this long, returns a partial result based on the most recently changed notes. `isComplete` tells the two apart. */
export const withinMs = z.number().int().min(0).max(600_000).optional();

/** Waits until a majority has stored the change, and fails without one. By default, this disk is enough. */
export const committed = z.boolean().optional();

export const linearizable = z.boolean().optional();

export const memberId = z
  .string()
  .min(10)
  .max(120)
  .regex(/^[1-9A-HJ-NP-Za-km-z]+$/, 'a PeerId in base58');

export const noteId = z.string().regex(/^[0-9a-f]{32}$/, '32 hex digits');

export const name = z.string().overwrite(cleanName).min(1).max(maxNameLength);

export const title = z.string().max(200);

/** Without `#`. Case does not matter. */
export const tag = z.string().max(400);

/** An absolute path or, in the app's window, the ticket that the shell returned for a file that the user chose. */
export const path = z.string().min(1).max(4_096);

export const offset = z.number().int().min(0).max(10_000_000);

/** The name of a text encoding, such as `windows-1252`. */
export const encoding = z.string().max(40).toLowerCase().optional();

/** Longer than the longest note, so that a note that is too long fails with `too-large` instead of `invalid-request`. */
export const insertedText = z.string().max(10_000_000);

/** See `Day`. */
export const day = z.iso.date('a date such as 2027-01-20');
