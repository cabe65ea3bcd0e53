export type RegisterAction =
  | { readonly type: 'read'; readonly value: string | null }
  | { readonly type: 'set'; readonly value: string }
  /** `result` is the full value after the append, or null if unknown. */
  | { readonly type: 'append'; readonly value: string; readonly result: string | null }
  | {
      readonly type: 'compare-and-set';
      readonly expected: string | null;
      readonly value: string;
      readonly outcome: CompareAndSetOutcome;
    };

export type CompareAndSetOutcome =
  | { readonly type: 'set' }
  | { readonly type: 'not-equal'; readonly found: string | null }
  | { readonly type: 'unknown' };

/** An operation on one register. The time unit is arbitrary. */
export interface Operation {
  readonly invokedAt: number;
  /** Infinity if the client got no response. The operation may have taken effect at any later time, or never. */
  readonly returnedAt: number;
  readonly action: RegisterAction;
}

/**
 * Whether the results can be explained by applying the operations one at a time, each between its invocation and its
 * return.
 *
 * The search follows Wing and Gong (1993), with Lowe's (2017) memoisation. An operation can go next if no other one
 * returned before it was invoked, and a value already reached by the same set of operations is not explored again.
 *
 * @param initial the register's value before the first operation
 */
export function isLinearizable(history: readonly Operation[], initial: string | null = null): boolean {
  const byInvocation = relevantOperations(history)
    .sort((a, b) => a.invokedAt - b.invokedAt)
    .map((operation, number) => ({ ...operation, number, isDone: false }));
  // Try the operations in the order of their return. Those without an answer come last, because most were never applied.
  const byReturn = [...byInvocation].sort((a, b) => a.returnedAt - b.returnedAt);
  const done = new OperationSet(byInvocation.length);
  const seen = new Set<string>();
  const choices: { readonly turn: number; readonly valueBefore: string | null }[] = [];
  let remaining = byInvocation.filter(({ returnedAt }) => returnedAt !== Infinity).length;
  let value = initial;
  // All operations before these positions are done.
  let firstByInvocation = 0;
  let firstByReturn = 0;
  let turn = 0;

  while (remaining > 0) {
    // An operation may be next only if it was invoked before any other remaining operation returned.
    let firstReturn = Infinity;
    for (let at = firstByInvocation; at < byInvocation.length; at += 1) {
      const operation = byInvocation[at];
      if (operation === undefined || operation.invokedAt > firstReturn) break;
      if (!operation.isDone) firstReturn = Math.min(firstReturn, operation.returnedAt);
    }
    let next: string | null | undefined;
    for (; turn < byReturn.length; turn += 1) {
      const operation = byReturn[turn];
      if (operation === undefined || operation.invokedAt > firstReturn || operation.isDone) continue;
      next = valueAfter(operation.action, value);
      if (next === undefined) continue;
      done.toggle(operation.number);
      const state = `${done.key()}/${String(next)}`;
      if (!seen.has(state)) {
        seen.add(state);
        operation.isDone = true;
        if (operation.returnedAt !== Infinity) remaining -= 1;
        break;
      }
      done.toggle(operation.number);
      next = undefined;
    }
    if (next !== undefined) {
      choices.push({ turn, valueBefore: value });
      value = next;
      while (byInvocation[firstByInvocation]?.isDone === true) firstByInvocation += 1;
      while (byReturn[firstByReturn]?.isDone === true) firstByReturn += 1;
      turn = firstByReturn;
      continue;
    }
    // Dead end: undo the latest choice, and try the next operation in its place.
    const choice = choices.pop();
    const undone = choice === undefined ? undefined : byReturn[choice.turn];
    if (choice === undefined || undone === undefined) return false;
    done.toggle(undone.number);
    undone.isDone = false;
    if (undone.returnedAt !== Infinity) remaining += 1;
    value = choice.valueBefore;
    firstByInvocation = Math.min(firstByInvocation, undone.number);
    firstByReturn = Math.min(firstByReturn, choice.turn);
    turn = choice.turn + 1;
  }
  return true;
}

/** Omits unacknowledged writes whose value nobody read. They can always be ordered last, or may never have been applied. */
function relevantOperations(history: readonly Operation[]): Operation[] {
  // Keep everything if there are appends, because a read then reflects more than one write.
  if (history.some(({ action }) => action.type === 'append')) return [...history];
  const read = new Set<string | null>();
  for (const { action } of history) {
    if (action.type === 'read') read.add(action.value);
    if (action.type !== 'compare-and-set') continue;
    read.add(action.outcome.type === 'not-equal' ? action.outcome.found : action.expected);
  }
  return history.filter(({ action, returnedAt }) => {
    if (returnedAt !== Infinity) return true;
    return action.type !== 'read' && read.has(action.value);
  });
}

/** Returns the register value after the action, or undefined if the action cannot have had this result. */
function valueAfter(action: RegisterAction, value: string | null): string | null | undefined {
  switch (action.type) {
    case 'read':
      return action.value === value ? value : undefined;
    case 'set':
      return action.value;
    case 'append': {
      const result = (value ?? '') + action.value;
      return (action.result ?? result) === result ? result : undefined;
    }
    case 'compare-and-set':
      switch (action.outcome.type) {
        case 'not-equal':
          return value === action.outcome.found && value !== action.expected ? value : undefined;
        case 'set':
        case 'unknown': // A failed one changes nothing, so it can be left out.
          return action.expected === value ? action.value : undefined;
      }
  }
}

/** A set of operation numbers with a short text key. */
class OperationSet {
  readonly #bits: Uint32Array;

  constructor(size: number) {
    this.#bits = new Uint32Array(Math.ceil(size / 32));
  }

  /** Adds the number, or removes it if present. */
  toggle(number: number): void {
    this.#bits[number >>> 5] = (this.#bits[number >>> 5] ?? 0) ^ (1 << (number & 31));
  }

  key(): string {
    return this.#bits.join(',');
  }
}
