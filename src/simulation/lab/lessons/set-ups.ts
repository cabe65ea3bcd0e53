import { decodeMoment } from '../moment.ts';
import type { LabMoment } from '../moment.ts';

/** The members that the lessons refer to by name. */
export const ana = 0;
export const bo = 1;
export const chen = 2;
export const dee = 3;
export const eli = 4;
export const fay = 5;
export const gus = 6;

/** Returns a moment from the parts of its text (see `encodeMoment`): options, members, seed, time and actions. */
export function moment(...parts: readonly string[]): LabMoment {
  const decoded = decodeMoment(parts.filter((part) => part !== '').join(';'));
  if (decoded === null) throw new Error('A lesson starts with an impossible moment.');
  return decoded;
}

/**
 * Returns a moment in which Ana leads a cluster of five, whose members all have the same three commands by 450 ms.
 * `later` adds further actions.
 */
export function anaLeads(options: string, seed: number, atMs = 450, ...later: readonly string[]): LabMoment {
  const earlier = 'time-out,0@1;write,0,rope@150;write,1,map@200;write,2,bread@250';
  return moment(options, `5;${seed};${atMs}`, earlier, ...later);
}

/** Returns the cuts between one member and others, such as `cut,0,1@450;cut,0,2@450`. */
export function cuts(member: number, others: readonly number[], atMs: number): string {
  return others.map((other) => `cut,${member},${other}@${atMs}`).join(';');
}
