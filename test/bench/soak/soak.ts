import type { BenchOptions, Report } from '../types.ts';
import { soakMember } from './member.ts';
import { soakWindow } from './window.ts';

export const soakParts = ['member', 'window'] as const;

/** Measures whether a member and a window grow, or slow down, with the work that they have done. */
export async function soak(options: BenchOptions): Promise<Report> {
  const parts = options.parts ?? soakParts;
  const member = parts.includes('member') ? await soakMember(options) : {};
  const window = parts.includes('window') ? await soakWindow(options) : {};
  return { figures: { ...member, ...window } };
}
