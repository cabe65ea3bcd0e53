import type { StateMachine } from '../../../src/library/index.ts';
import type { SimulateOptions } from '../../../src/library/testing.ts';

export type Balances = Map<number, number>;
export interface Transfer {
  readonly from: number;
  readonly to: number;
  readonly amount: number;
}

/** Any lost, repeated or reordered transfer changes the later results. */
export const accounts: StateMachine<Balances, Transfer, number | 'refused'> = {
  name: 'accounts',
  initial: () => new Map([0, 1, 2, 3].map((account) => [account, 100])),
  apply(balances, { from, to, amount }) {
    if (balances.get(from)! < amount) return 'refused';
    balances.set(from, balances.get(from)! - amount);
    balances.set(to, balances.get(to)! + amount);
    return balances.get(from)!;
  },
};

export const transfers: Omit<SimulateOptions<Balances, Transfer, number | 'refused'>, 'seed'> = {
  machine: accounts,
  command: (random) => ({
    from: Math.floor(random() * 4),
    to: Math.floor(random() * 4),
    amount: Math.ceil(random() * 60),
  }),
  check(balances) {
    const total = [...balances.values()].reduce((sum, balance) => sum + balance);
    if (total !== 400) throw new Error(`the total is ${total}`);
  },
};
