import type { ConfigurationLine } from '../../src/api/contract.ts';

/** A membership change. An automatic demotion is represented by its cause. */
export type MembershipChangeView = ConfigurationLine['change'] | NonNullable<ConfigurationLine['because']>;
/** A change that takes effect when its joint configuration ends. */
export type DepartureView = Extract<MembershipChangeView, 'demote' | 'remove' | 'resting' | 'silent'>;
