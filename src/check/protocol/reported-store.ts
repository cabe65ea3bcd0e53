import { z } from 'zod';
import { runLimits, type CheckedStore } from '../../api/checked-run/checked-run.ts';

/** These are for display only, so any other shape is treated as not reported. */
const table = z.record(z.string(), z.unknown()).optional().catch(undefined);
const answer = z.object({ state: z.object({ store: table, clients: table }) });

/** Returns a valid answer's `state.store` and `state.clients`, truncated for display, or null if it has neither. */
export function reportedStore(line: unknown): CheckedStore | null {
  const { store, clients } = answer.parse(line).state;
  if (store === undefined && clients === undefined) return null;
  return { ...(store && { values: rowsOf(store) }), ...(clients && { clients: rowsOf(clients) }) };
}

function rowsOf(given: Readonly<Record<string, unknown>>): [string, string][] {
  const keys = Object.keys(given).sort().slice(0, runLimits.storeRows);
  return keys.map((key) => [textOf(key), textOf(given[key])]);
}

function textOf(value: unknown): string {
  const text = typeof value === 'string' ? value : JSON.stringify(value);
  return text.length > runLimits.commandLength ? `${text.slice(0, runLimits.commandLength - 1)}…` : text;
}
