import { describe, expect, it } from 'vitest';
import { importableItems } from '../../electron/files/import-dialog.ts';
import { messagesFor } from '../../electron/messages.ts';
import { appCommandIds, isOffered } from '../../src/api/shell/app-commands.ts';

describe('importing', () => {
  it.each([
    ['one command on macOS', true, ['import'], ['openFile', 'openDirectory']],
    ['a second command for folders elsewhere', false, ['import', 'import-folder'], ['openFile']],
  ])('has %s', (_claim, isMac, commands, properties) => {
    const items = importableItems(isMac, messagesFor('en'));
    expect(items.properties).toEqual(properties);
    expect(items.filters![0]!.extensions).toEqual(expect.arrayContaining(['md', 'zip', 'docx', 'bearbk']));
    const offered = appCommandIds.filter((id) => id.startsWith('import') && isOffered(id, isMac));
    expect(offered).toEqual([...commands, 'import-review']);
  });
});
