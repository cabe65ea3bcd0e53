import { expect, it } from 'vitest';
import { shownCluster } from '../../../../renderer/state/group/shown-cluster.ts';
import type { ClusterStatus } from '../../../../src/api/contract.ts';

it('no laptop is shown with its fingerprint as its name', () => {
  const fingerprint = '12D3…TLB9nbDH';
  const laptops = ['Ana', fingerprint].map((name) => ({ name, fingerprint, color: 0, self: false }));
  const cluster = { members: laptops, newcomers: laptops, recovery: { former: laptops }, elsewhere: [{ laptops }] };
  const { members, newcomers, recovery, elsewhere } = shownCluster(cluster as unknown as ClusterStatus, 'Unknown');
  for (const shown of [members, newcomers, recovery!.former, elsewhere[0]!.laptops])
    expect(shown.map(({ name }) => name)).toEqual(['Ana', 'Unknown']);
});
