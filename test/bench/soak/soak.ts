import type { BenchOptions, Report } from '../types.ts';
import { soakMember } from './member.ts';
import { soakWindow } from './window.ts';

export const soakParts = ['member', 'window'] as const;

/** Measures whether a member or a window grows or slows down with prolonged use. */
export async function benchSoak(options: BenchOptions): Promise<Report> {
  const parts = options.parts ?? soakParts;
  const member = parts.includes('member') ? await soakMember(options) : {};
  const window = parts.includes('window') ? await soakWindow(options) : {};
  return { figures: { ...member, ...window } };
}
