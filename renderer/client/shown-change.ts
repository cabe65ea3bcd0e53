import type { ConfigurationLine } from '../../src/api/contract.ts';

/** A change of membership. An automatic demotion appears as its cause. */
export type ShownChange = ConfigurationLine['change'] | NonNullable<ConfigurationLine['because']>;
/** A change that takes effect when its joint configuration ends. */
export type ShownDeparture = Extract<ShownChange, 'demote' | 'remove' | 'resting' | 'silent'>;
