import type { MemberLine } from '../../api/contract.ts';
import { CommandFailure } from '../shared/failure.ts';
import { isSameName } from '../shared/names.ts';

type NamedLaptop = Pick<MemberLine, 'member' | 'fingerprint' | 'name' | 'label'>;

/** Finds a laptop by its name, its name and label as in “Ana (Office)”, its ID or its fingerprint. Throws CommandFailure. */
export function findLaptop(known: readonly NamedLaptop[], wanted: string): NamedLaptop {
  const fitting = known.filter(({ member, fingerprint, name, label }) => {
    // The ellipsis in a fingerprint is hard to type, so accept just the part after it.
    const ids = [member, fingerprint, fingerprint.split('…').at(-1)];
    return (
      ids.includes(wanted) ||
      isSameName(name, wanted) ||
      (label !== undefined && isSameName(`${name} (${label})`, wanted))
    );
  });
  const [first, ...others] = fitting;
  if (first !== undefined && others.length === 0) return first;
  const candidates = (first === undefined ? known : fitting).map(({ member, fingerprint, name, label }) => ({
    member,
    fingerprint,
    name,
    ...(label !== undefined && { label }),
  }));
  const text =
    first === undefined
      ? `No laptop is called “${wanted}”. Choose one of these:`
      : `Several laptops are called “${wanted}”. Add the label in brackets, or use the end of a fingerprint:`;
  const message = [text, ...candidates.map((laptop) => `  ${describeLaptop(laptop, known)}`)].join('\n');
  throw new CommandFailure(first === undefined ? 'notFound' : 'ambiguous', message, { candidates });
}

/** Includes the label if another of the `known` laptops has the same name. */
export function describeLaptop(
  { member, name, label, fingerprint }: NamedLaptop,
  known: readonly NamedLaptop[],
): string {
  const hasNamesake = known.some((other) => other.member !== member && isSameName(other.name, name));
  return hasNamesake && label !== undefined ? `${name} (${label}) (${fingerprint})` : `${name} (${fingerprint})`;
}
