import { types } from 'node:util';
import type { StateMachine } from '../api/node.ts';
import { invalidError, machineError } from './machine-errors.ts';
import { requireSavable } from './state-snapshots.ts';

export type AnyMachine = StateMachine<object, unknown, unknown>;

/** What decides whether two nodes, or a node and a storage, belong together. */
export interface MachineIdentity {
  readonly name: string;
  readonly version: number;
}

export function machineIdentityOf({ name, version = 1 }: AnyMachine): MachineIdentity {
  return { name, version };
}

/** Rejects the mistakes that would otherwise only show once a command is committed or a snapshot is needed. */
export function validateMachine(machine: AnyMachine): void {
  // JavaScript callers can pass anything.
  const { name, version = 1, initial, apply } = Object(machine) as Partial<Record<keyof AnyMachine, unknown>>;
  if (typeof name !== 'string' || !/^[a-z][a-z\d-]{0,39}$/.test(name))
    throw invalidError('machine.name must have 1 to 40 lower-case letters, digits or hyphens, starting with a letter.');
  if (!Number.isSafeInteger(version) || Number(version) < 1)
    throw invalidError('machine.version must be a positive integer.');
  if (typeof initial !== 'function' || typeof apply !== 'function')
    throw invalidError('The machine needs the methods initial and apply.');
  if (types.isAsyncFunction(apply)) throw invalidError('machine.apply must not be async.');
  const { save } = Object(machine.snapshots) as { readonly save?: unknown };
  if (types.isGeneratorFunction(save))
    throw invalidError(
      'machine.snapshots.save must not be a generator, which would read the state too late. Copy the state first, and then return a generator over the copy.',
    );
  const state = initialState(machine);
  if (Object(state) !== state) throw invalidError('machine.initial must return an object, which apply then changes.');
  if (state === initialState(machine)) throw invalidError('machine.initial must return a new object each time.');
  requireSavable(machine, state);
}

function initialState(machine: AnyMachine): object {
  try {
    return machine.initial();
  } catch (cause) {
    throw machineError('initial', cause);
  }
}
