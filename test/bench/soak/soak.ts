import type { Report } from '../types.ts';
import { soakMember } from './member.ts';
import type { SoakOptions } from './options.ts';
import { soakWindow } from './window.ts';

/** Measures whether a member or a window grows or slows down with prolonged use. */
export async function benchSoak(options: SoakOptions): Promise<Report> {
  const { parts } = options;
  const member = parts.includes('member') ? await soakMember(options) : {};
  const window = parts.includes('window') ? await soakWindow(options) : {};
  return { figures: { ...member, ...window } };
}
