import { z } from 'zod';

/** The part of Zod for the schemas of `shell.ts`. Passing `z` itself would bundle all of Zod, which adds 25 ms to the start. */
export const schemaBuilders = {
  array: z.array,
  boolean: z.boolean,
  enum: z.enum,
  instanceof: z.instanceof,
  number: z.number,
  strictObject: z.strictObject,
  string: z.string,
  unknown: z.unknown,
  union: z.union,
};
