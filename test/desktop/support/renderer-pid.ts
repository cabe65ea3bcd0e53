import type { Page } from 'playwright-core';

/** Asks Chromium, because a renderer's command line is not a reliable way to recognise it. */
export async function rendererPid(page: Page): Promise<number> {
  const devTools = await page.context().browser()!.newBrowserCDPSession();
  const { processInfo } = await devTools.send('SystemInfo.getProcessInfo');
  await devTools.detach();
  return processInfo.find(({ type }) => type === 'renderer')!.id;
}
