import { describe, expect, it } from 'vitest';
import { newerVersionSchema } from '../../src/api/shell/newer-version.ts';
import { SnapshotError } from '../../src/notes/encoding/snapshot-error.ts';
import { newerClusterError, newerFileError } from '../../src/rpc/update-needed.ts';
import { NewerFormatError } from '../../src/storage/errors.ts';

describe('An "update required" error', () => {
  it('is raised for a file with a newer format, but not for other errors', () => {
    const path = '/data/log/00000001.log';
    expect(newerFileError(new NewerFormatError(path, 3, 2), '/data')?.newer).toMatchObject({ type: 'file', path });
    const snapshot = new SnapshotError('newer-format', 'It is newer.');
    expect(newerFileError(snapshot, '/data')?.newer).toMatchObject({ type: 'file', path: '/data' });
    expect(newerFileError(new SnapshotError('damaged', 'It is not.'), '/data')).toBeNull();
    expect(newerFileError(new Error('full'), '/data')).toBeNull();
  });

  it('matches the schema that the Electron shell expects', () => {
    for (const { newer } of [newerClusterError(), newerFileError(new NewerFormatError('/x', 3, 2), '/')!]) {
      expect(newerVersionSchema.parse(structuredClone(newer))).toEqual(newer);
    }
  });
});
