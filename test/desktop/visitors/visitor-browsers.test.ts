import { once } from 'node:events';
import { mkdir, writeFile } from 'node:fs/promises';
import { connect, createServer, type AddressInfo } from 'node:net';
import { beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { attachmentMarkdown } from '../../../src/api/attachments/attachments.ts';
import { click, startFirefox, startWebKit, typeKeys, type BrowserDriver } from '../support/other-browsers.ts';
import { addLanAddress, editorView, lanAddress } from '../support/phone.ts';
import { setUpDesktop } from '../support/set-up.ts';

describe('the visitor page supports reading, writing, ticking and undo', { tags: 'linux' }, () => {
  const desktop = setUpDesktop();
  beforeAll(addLanAddress);

  it('in Firefox', { tags: 'firefox' }, () => visitIn('firefox', startFirefox));
  it('in WebKit', { tags: 'webkit' }, () => visitIn('webkit', startWebKit));
  it('in WebKit, when WebSockets never connect', { tags: 'webkit' }, () =>
    visitIn('webkit-requests', startWebKit, withoutWebSockets),
  );

  async function visitIn(
    name: string,
    start: (folder: string) => Promise<BrowserDriver>,
    route = (url: string) => Promise.resolve(url),
  ): Promise<void> {
    const ana = (await desktop.members.clusterOf([{ name: 'Ana', listen: `${lanAddress}:0` }]))[0]!;
    const { note } = await ana.call('notes.create', { title: 'Lake trip' });
    const image = await ana.call('images.add', { path: `${process.cwd()}/build/icons/icon.png` });
    const picture = attachmentMarkdown(image.name, 'Logo').replace(']', '|96]');
    await ana.call('notes.append', { note, text: `Bring\n\n- [ ] tent\n\n$E = mc^2$\n\n${picture}` });
    const { urls } = await ana.call('visits.create', { scope: { type: 'note', note }, access: 'write' });
    const hostsText = async (): Promise<string> => (await ana.call('notes.read', { note })).text;

    const browser = await start(await desktop.members.folder());
    onTestFinished(() => saveScreenshot(browser, name).finally(() => browser.stop()));
    await browser.open(await route(urls.find((url) => url.includes(lanAddress))!));
    expect(await browser.evaluate('isSecureContext')).toBe(false);
    await click(browser, '[data-testid=visitor-name]');
    await typeKeys(browser, 'mia');
    await click(browser, '[data-testid=give-name]');
    const isDrawn = `document.querySelector('.katex') !== null && document.querySelector('[data-testid=picture] img')?.naturalWidth > 0`;
    await expect.poll(() => browser.evaluate(isDrawn)).toBe(true);

    await click(browser, '.cm-line');
    await typeKeys(browser, ' hot soup');
    await click(browser, '.cm-marker input');
    await expect.poll(hostsText).toContain('Bring hot soup\n\n- [x] tent');
    await click(browser, '[data-testid=bar-undo]');
    await expect.poll(hostsText).toContain('Bring hot soup\n\n- [ ] tent');
    await ana.call('notes.append', { note, text: 'See you', committed: true });
    await expect.poll(() => browser.evaluate(`${editorView}.state.doc.toString()`)).toBe(await hostsText());
  }
});

/** Returns the link via a proxy that never answers WebSocket upgrade requests. */
async function withoutWebSockets(link: string): Promise<string> {
  const url = new URL(link);
  const port = Number(url.port);
  let blocked = 0;
  const relay = createServer((browser) => {
    const member = connect(port, lanAddress).on('error', () => browser.destroy());
    member.pipe(browser);
    browser.on('error', () => undefined).on('close', () => member.destroy());
    browser.on('data', (bytes) =>
      /^upgrade: websocket/im.test(bytes.toString()) ? (blocked += 1) : member.write(bytes),
    );
  });
  await once(relay.listen(0, lanAddress), 'listening');
  onTestFinished(() => {
    relay.close();
    expect(blocked).toBeGreaterThan(0);
  });
  url.port = String((relay.address() as AddressInfo).port);
  return url.href;
}

async function saveScreenshot(browser: BrowserDriver, name: string): Promise<void> {
  await mkdir('test-results/screenshots', { recursive: true });
  await writeFile(`test-results/screenshots/visitor-${name}.png`, await browser.screenshot(), 'base64');
}
