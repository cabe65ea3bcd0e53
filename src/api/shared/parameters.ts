/** The parameters that methods of several areas share. */
import { z } from 'zod';

export const none = z.object({}).strict();

/**
 * The time limit for the cluster: see "Time limits" in docs/api.md. Writes resolve when they are committed and applied on this
 * laptop. If they fail with `timeout`, they may still be committed later.
 */
export const wait = { timeoutMs: z.number().int().min(1).max(600_000).optional() };

/** Answers after this time with what the last changed notes contain. The result says whether it `isComplete`. */
export const withinMs = z.number().int().min(0).max(600_000).optional();

export const linearizable = z.boolean().optional();

export const memberId = z
  .string()
  .min(10)
  .max(120)
  .regex(/^[1-9A-HJ-NP-Za-km-z]+$/, 'a PeerId in base58');

export const noteId = z.string().regex(/^[0-9a-f]{32}$/, '32 hex digits');

export const name = z.string().trim().min(1).max(80);

export const title = z.string().max(200);

/** Without `#`. Case does not matter. */
export const tag = z.string().max(400);

/** An absolute path. In the app's window: the ticket that the shell returned for a file that a person chose. */
export const path = z.string().min(1).max(4_096);

export const offset = z.number().int().min(0).max(10_000_000);
