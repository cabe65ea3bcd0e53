import type { Page } from 'playwright-core';

/** Gets the renderer's process ID from Chromium, because its command line does not identify it reliably. */
export async function rendererPid(page: Page): Promise<number> {
  const devTools = await page.context().browser()!.newBrowserCDPSession();
  const { processInfo } = await devTools.send('SystemInfo.getProcessInfo');
  await devTools.detach();
  return processInfo.find(({ type }) => type === 'renderer')!.id;
}
