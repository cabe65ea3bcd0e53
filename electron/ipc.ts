/** Calls from the window to the main process. Main validates each call and rejects unknown ones. */
import { z } from 'zod';
import { schemaBuilders } from '../src/api/shell/schema-builders.ts';
import {
  shellMethods,
  type ShellAnswer,
  type ShellCall,
  type ShellMethod,
  type ShellParams,
} from '../src/api/shell/shell.ts';

export type ShellHandlers = {
  readonly [M in ShellMethod]: (params: ShellParams<M>) => ShellAnswer<M> | Awaited<ShellAnswer<M>>;
};

export class UnknownCallError extends Error {
  override name = 'UnknownCallError';
}
export class InvalidCallError extends Error {
  override name = 'InvalidCallError';
}

/**
 * @throws UnknownCallError for an unknown method
 * @throws InvalidCallError for parameters that do not match the schema
 */
export async function handleShellCall(handlers: ShellHandlers, method: unknown, params: unknown): Promise<unknown> {
  if (!isShellMethod(method)) {
    const name = typeof method === 'string' ? `"${method.slice(0, 60)}"` : `a ${typeof method}`;
    throw new UnknownCallError(`The window called ${name}, which main does not offer. Nothing was changed.`);
  }
  const call: ShellCall = shellMethods[method];
  const parsed = (call.params?.(schemaBuilders) ?? z.undefined()).safeParse(params);
  if (!parsed.success) {
    const issue = parsed.error.issues[0];
    throw new InvalidCallError(
      `The window called ${method} with invalid parameters (${issue?.message ?? 'unreadable'}). Nothing was changed.`,
    );
  }
  // The schema and the handler belong to the same method, but the compiler cannot derive that from two look-ups.
  return await (handlers[method] as (params: unknown) => unknown)(parsed.data);
}

function isShellMethod(method: unknown): method is ShellMethod {
  // Inherited properties such as "constructor" are not methods.
  return typeof method === 'string' && Object.hasOwn(shellMethods, method);
}
