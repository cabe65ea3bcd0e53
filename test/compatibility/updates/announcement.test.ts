/** A laptop on an earlier release sees the current version in its group. */
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, expect, it } from 'vitest';
import { appVersion } from '../../../build/project.ts';
import type * as UpdatesModule from '../../../electron/updates/updates.ts';
import type { AvailableUpdate } from '../../../src/api/shell/shell.ts';
import { Laptops } from '../../member/support/harness.ts';
import { buildRelease } from '../support/build-release.ts';
import { describeReleases, updatableReleases } from './chosen-releases.ts';
import { buildTimeoutMs, memberOfRelease } from './updating-group.ts';

const laptops = new Laptops();
afterAll(() => laptops.close());

// A release has nothing to announce until the current version number has been bumped past it.
const olderReleases = updatableReleases.filter((release) => appVersion !== `${release}.0`);

describeReleases(olderReleases, 'The update notice in %s', (release) => {
  it('announces this version once', { timeout: buildTimeoutMs }, async () => {
    const [ana, bo] = await laptops.clusterOf([
      { name: 'Ana', bundle: await memberOfRelease(release) },
      { name: 'Bo' },
    ]);
    const { self, cluster } = await ana!.until('it knows all versions', (status) =>
      status.cluster!.members.every((member) => member.appVersion !== null),
    );

    // The release's app passes these versions to its own `Updates` with each new summary from its member.
    const source = pathToFileURL(join(await buildRelease(release), 'electron', 'updates', 'updates.ts'));
    const { Updates } = (await import(source.href)) as typeof UpdatesModule;
    const announced: AvailableUpdate[] = [];
    const file = join(await laptops.folder(), 'updates.json');
    const updates = new Updates(file, self.appVersion, (update) => announced.push(update));
    for (const member of [...cluster!.members, ...cluster!.members]) updates.found(member.appVersion, member.name);

    expect(announced).toEqual([{ version: appVersion, laptop: 'Bo', isNew: true }]);
    await Promise.all([ana!.end('SIGKILL'), bo!.end('SIGKILL')]);
  });
});
