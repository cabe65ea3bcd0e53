import { describe, expect, it } from 'vitest';
import { messageOf } from '../../src/rpc/errors.ts';
import { errorCode, isDiskFull, StorageFailedError } from '../../src/storage/errors.ts';

const failure = (code: string): Error => Object.assign(new Error(`${code} from the disk`), { code });

/** Returns what is thrown if a block fails with the code `inBlock`, and then each of its files fails to close. */
async function thrownBy(inBlock: string, ...inClose: string[]): Promise<unknown> {
  try {
    await using files = new AsyncDisposableStack();
    for (const code of inClose) files.defer(() => Promise.reject(failure(code)));
    throw failure(inBlock);
  } catch (error) {
    expect(error).toBeInstanceOf(SuppressedError);
    return error;
  }
}

describe('when both a write and closing the file fail', () => {
  it.each([
    ['ENOSPC', 'EIO'],
    ['EIO', 'ENOSPC'],
    ['EDQUOT', 'EIO', 'EBADF'],
    ['EIO', 'EBADF', 'ENOSPC'],
  ])('a full disk is recognised in %s followed by %s', async (inBlock, ...inClose) => {
    expect(isDiskFull(await thrownBy(inBlock, ...inClose))).toBe(true);
  });

  it('any other failure has the code from closing', async () => {
    expect(errorCode(await thrownBy('EACCES', 'EIO'))).toBe('EIO');
  });

  it('the user is told what failed, and not that an error was suppressed', async () => {
    expect(messageOf(await thrownBy('EACCES', 'EIO'))).toBe('EIO from the disk');
  });

  it('the message names the full disk', async () => {
    const { message } = new StorageFailedError('log', await thrownBy('ENOSPC', 'EIO'));
    expect(message).toMatch(/ENOSPC from the disk.*The disk is full/);
  });
});
