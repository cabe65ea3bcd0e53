import { violated } from '../shared/violation.ts';
import { isLinearizable } from './linearizability.ts';
import type { Coverage } from '../shared/coverage.ts';
import type { Operation, RegisterAction } from './linearizability.ts';

/** An operation that may still return. */
export interface OpenOperation {
  invokedAt: number;
  returnedAt: number;
  action: RegisterAction;
}

const maxOpenOperations = 10;
const maxOperations = 100;

/**
 * The clients' register operations in one epoch, with their results, in the order in which they happened.
 *
 * Recovering from a lost majority starts a new epoch with its own history, while the old epoch's clients continue in
 * the old one. Each register starts with its value in the recovered member's log, so an acknowledged write is only lost
 * if that log lacks it. The recovered member's pending commands may still be applied in the new epoch.
 */
export class History {
  /** Counts invocations and returns in all epochs. */
  readonly #clock: { now: number };
  /** For each numbered register, the number of times that clients have moved to a new name. */
  readonly #generations: number[];
  readonly #registers = new Map<string, OpenOperation[]>();
  readonly #initialValues = new Map<string, string | null>();

  private constructor(clock: { now: number }, generations: number[]) {
    this.#clock = clock;
    this.#generations = generations;
  }

  static first(): History {
    return new History({ now: 0 }, []);
  }

  /** Returns the history of a new epoch. `valueOf` returns the value of a register in the log of the recovered member. */
  forked(valueOf: (register: string) => string | null): History {
    const history = new History(this.#clock, [...this.#generations]);
    for (const name of [...this.#initialValues.keys(), ...this.#registers.keys()])
      history.#initialValues.set(name, valueOf(name));
    return history;
  }

  /**
   * Returns the current name of a numbered register. The linearizability search is exponential in the number of overlapping
   * operations, and an operation that never returns overlaps with all later ones. Therefore, clients move to a new register
   * after a limited number of operations.
   */
  register(number: number): string {
    const generation = this.#generations[number] ?? 0;
    const operations = this.#registers.get(`r${number}.${generation}`) ?? [];
    let open = 0;
    for (const { returnedAt } of operations) if (returnedAt === Infinity) open += 1;
    if (open < maxOpenOperations && operations.length < maxOperations) return `r${number}.${generation}`;
    this.#generations[number] = generation + 1;
    return `r${number}.${generation + 1}`;
  }

  invoke(register: string, action: RegisterAction): OpenOperation {
    return this.#add(register, { invokedAt: ++this.#clock.now, returnedAt: Infinity, action });
  }

  /** Adds an operation that a client began in another epoch and that may be applied in this one too. */
  adopt(register: string, { invokedAt, action }: Pick<OpenOperation, 'invokedAt' | 'action'>): OpenOperation {
    return this.#add(register, { invokedAt, returnedAt: Infinity, action });
  }

  return(operation: OpenOperation, action: RegisterAction): void {
    operation.returnedAt = ++this.#clock.now;
    operation.action = action;
  }

  /** @throws Violation if the results that clients got are not linearizable. */
  check(coverage: Coverage): void {
    for (const [register, operations] of this.#registers) {
      coverage.count('register histories checked');
      const initial = this.#initialValues.get(register) ?? null;
      if (!isLinearizable(operations, initial))
        violated(
          'linearizability',
          `No order explains register ${register}, initially ${initial}: ${list(operations)}`,
        );
    }
  }

  #add(register: string, operation: OpenOperation): OpenOperation {
    const operations = this.#registers.get(register);
    if (operations === undefined) this.#registers.set(register, [operation]);
    else operations.push(operation);
    return operation;
  }
}

function list(operations: readonly Operation[]): string {
  return operations
    .map(({ invokedAt, returnedAt, action }) => {
      const end = returnedAt === Infinity ? '?' : returnedAt;
      return `${invokedAt}–${end} ${JSON.stringify(action)}`;
    })
    .join('; ');
}
