/** The member runs like the documented service, so it cannot see the CLI's temporary folder. */
import { mkdir, readdir, symlink, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { Laptops, type MemberProcess } from '../support/members/harness.ts';
import { notesOf, writeNote } from '../support/members/notes.ts';
import { Shell } from './support/shell.ts';

describe('with a member that has its own temporary folder', { tags: 'linux' }, () => {
  const laptops = new Laptops();
  let shelf: MemberProcess;
  let shell: Shell;
  let temporary: string;

  beforeAll(async () => {
    temporary = await laptops.folder();
    const within = ['unshare', '-rm', 'sh', '-c', 'mount -t tmpfs none "$0" && exec "$@"', temporary];
    shelf = await laptops.start({ name: 'Shelf', within });
    await shelf.call('create', { clusterName: 'Camp' });
    await writeNote(shelf, 'Plan', 'Tents');
    shell = new Shell({ RAFTPAD_DATA_DIR: shelf.dataDirectory, TMPDIR: temporary });
  });
  afterAll(() => laptops.close());

  it("import adds a symlinked file under the symlink's name, and ignores its siblings", async () => {
    const files = await laptops.folder();
    await writeFile(path.join(files, 'March.md'), 'Book the bus\n');
    await symlink('March.md', path.join(files, 'Minutes.md'));
    await shell.output('import', path.join(files, 'Minutes.md'));
    expect(await notesOf(shelf)).toEqual([
      ['Minutes', 'Book the bus\n'],
      ['Plan', 'Tents'],
    ]);
  });

  it('export lets the member create the folder, and reports it if the CLI cannot see the result', async () => {
    expect(await shell.run('export', path.join(temporary, 'new'))).toMatchObject(unseen);
    expect(await readdir(temporary)).not.toContain('new');
  });

  it('export and backup do not mistake an older copy for the one that the member wrote', async () => {
    await mkdir(path.join(temporary, 'Camp'));
    await writeFile(path.join(temporary, 'camp.raftpad'), 'older');
    expect(await shell.run('export', temporary)).toMatchObject(unseen);
    expect(await shell.run('backup', path.join(temporary, 'camp.raftpad'))).toMatchObject(unseen);
  });
});

const unseen = { status: 73, stderr: expect.stringContaining('where only it can see it') as unknown };
