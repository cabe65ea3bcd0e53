import type { MemberLine } from '../../../src/api/contract.ts';

type NamedLaptop = Pick<MemberLine, 'member' | 'name' | 'fingerprint'>;

/** Returns each laptop's name by member ID, followed by its fingerprint if another name looks the same. */
export function distinctNames(laptops: readonly NamedLaptop[]): Map<string, string> {
  const looks = new Map(laptops.map(({ member, name }) => [member, lookOf(name)]));
  const all = [...looks.values()];
  return new Map(
    laptops.map(({ member, name, fingerprint }) => {
      const look = looks.get(member) ?? '';
      if (look === '') return [member, fingerprint];
      return [member, all.indexOf(look) === all.lastIndexOf(look) ? name : `${name} (${fingerprint})`];
    }),
  );
}

/** Ignores what a reader would overlook: case, spacing, invisible characters and the style of apostrophes. */
const lookOf = (name: string): string =>
  name
    .normalize('NFKC')
    .toLowerCase()
    .replace(/[\s\p{Default_Ignorable_Code_Point}]/gu, '')
    .replace(/[‘’]/g, "'");
