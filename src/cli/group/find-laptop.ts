import type { MemberLine } from '../../api/contract.ts';
import { CommandFailure } from '../shared/failure.ts';
import { isSameName } from '../shared/names.ts';

type NamedLaptop = Pick<MemberLine, 'member' | 'fingerprint' | 'name'>;

/** Finds a laptop by its name, ID or fingerprint. Throws CommandFailure. */
export function findLaptop(known: readonly NamedLaptop[], wanted: string): NamedLaptop {
  const fitting = known.filter(({ member, fingerprint, name }) => {
    // The ellipsis in a fingerprint is hard to type, so accept just the part after it.
    const ids = [member, fingerprint, fingerprint.split('…').at(-1)];
    return ids.includes(wanted) || isSameName(name, wanted);
  });
  const [first, ...others] = fitting;
  if (first !== undefined && others.length === 0) return first;
  const candidates = (first === undefined ? known : fitting).map(({ member, fingerprint, name }) => ({
    member,
    fingerprint,
    name,
  }));
  const text =
    first === undefined
      ? `No laptop is called “${wanted}”. Choose one of these:`
      : `Several laptops are called “${wanted}”. Use the end of a fingerprint:`;
  const message = [text, ...candidates.map((laptop) => `  ${labelOf(laptop)}`)].join('\n');
  throw new CommandFailure(first === undefined ? 'notFound' : 'ambiguous', message, { candidates });
}

export const labelOf = ({ name, fingerprint }: NamedLaptop): string => `${name} (${fingerprint})`;
