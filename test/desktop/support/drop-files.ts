import type { DesktopApp } from './desktop.ts';

/** Simulates dropping files onto an element from outside the window. */
export async function dropFiles(app: DesktopApp, selector: string, files: readonly string[]): Promise<void> {
  const { x, y, height } = (await app.page.locator(selector).boundingBox())!;
  const devTools = await app.page.context().newCDPSession(app.page);
  const data = { items: [], files: [...files], dragOperationsMask: 1 };
  for (const type of ['dragEnter', 'dragOver', 'drop'] as const)
    await devTools.send('Input.dispatchDragEvent', { type, x: x + 2, y: y + height / 2, data });
  await devTools.detach();
}
