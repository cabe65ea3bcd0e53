/**
 * Runs `setUp` on something that has just been opened, and closes it if that fails. A file that stayed open would
 * count as displaced once its folder is cleaned up, which stops the member.
 */
export async function closeOnFailure<T>(opened: { close(): Promise<void> }, setUp: () => T | Promise<T>): Promise<T> {
  try {
    return await setUp();
  } catch (error) {
    await opened.close().catch(() => undefined); // report the first error
    throw error;
  }
}
