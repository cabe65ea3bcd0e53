/**
 * Runs the interface in a plain browser, which is usually newer than the Chromium in the tests' Electron. This file
 * stands in for the main process and the preload script. The page's assets, its content security policy and the member
 * are real.
 */
import { EventEmitter, once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { createConnection } from 'node:net';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { chromium, type BrowserContext, type Page } from 'playwright-core';
import { appVersion, outputDirectory } from '../../../build/project.ts';
import { handleAppRequest } from '../../../electron/window/app-files.ts';
import { handleShellCall, type ShellHandlers } from '../../../electron/ipc.ts';
import { SettingsStore } from '../../../electron/settings.ts';
import { memberPortMessage, shellMethods } from '../../../src/api/shell/shell.ts';
import { controlSocketPath } from '../../../src/system/control-socket-path.ts';
import { MemberProcess } from '../../support/members/harness.ts';
import { asMacScript, simulatesMac } from './as-mac.ts';

/** A secure context, like the app's own scheme. No request reaches the network. */
const origin = 'http://raftpad.localhost';

export interface BrowserShellOptions {
  readonly executable: string;
  readonly profile: string;
  readonly dataFolder: string;
  readonly mdns: boolean;
}

export class BrowserShell {
  readonly page: Page;
  readonly member: MemberProcess;
  /** The last address that the page asked to open. */
  openedLink: string | undefined;
  readonly #closingAnswers = new EventEmitter();

  private constructor(page: Page, member: MemberProcess) {
    this.page = page;
    this.member = member;
  }

  static async start({ executable, profile, dataFolder, mdns }: BrowserShellOptions): Promise<BrowserShell> {
    const [context, member] = await Promise.all([
      chromium.launchPersistentContext(join(dataFolder, 'browser'), {
        executablePath: executable,
        viewport: { width: 1200, height: 780 },
        locale: 'en',
        ignoreDefaultArgs: ['--hide-scrollbars'],
      }),
      new MemberProcess(join(dataFolder, 'member'), { name: profile, mdns, listen: null }).start(),
    ]);
    const shell = new BrowserShell(context.pages()[0] ?? (await context.newPage()), member);
    shell.page.on('crash', () => member.watch.report('lost its page in a crash.'));
    // Unlike the app, a browser opens dropped files in new tabs, and then throttles the original page.
    context.on('page', (tab) => void tab.close().catch(() => undefined));
    await serveFiles(context, member.dataDirectory);
    await shell.#bridge(shell.#handlers(profile, dataFolder));
    if (simulatesMac) await context.addInitScript(asMacScript);
    await shell.page.goto(`${origin}/index.html`);
    return shell;
  }

  async copyImage(address: string): Promise<void> {
    await this.page.context().grantPermissions(['clipboard-write']);
    await this.page.evaluate(`(async () => {
      const image = Object.assign(new Image(), { src: ${JSON.stringify(address)} });
      await image.decode();
      const canvas = new OffscreenCanvas(image.naturalWidth, image.naturalHeight);
      canvas.getContext('2d').drawImage(image, 0, 0);
      await navigator.clipboard.write([new ClipboardItem({ 'image/png': await canvas.convertToBlob() })]);
    })()`);
  }

  /** Lets the page finish its work, then shuts down the browser and the member. */
  async quit(): Promise<void> {
    await Promise.all([once(this.#closingAnswers, 'go'), this.page.evaluate(`standIn.emit('onClosing', 'app')`)]);
    await this.member.end('SIGTERM');
    await this.closePage();
  }

  closePage(): Promise<void> {
    return this.page.context().close();
  }

  #handlers(profile: string, dataFolder: string): Partial<ShellHandlers> {
    const settings = new SettingsStore(join(dataFolder, 'settings.json'), () => ['en']);
    const versions = { app: appVersion, electron: 'none', node: process.versions.node, chrome: 'any' };
    return {
      info: () => ({
        profile,
        defaultName: profile,
        systemLocale: 'en-US',
        versions,
        runtimeOutOfSupport: false,
        releasePage: null,
      }),
      getSettings: () => settings.current,
      setSettings: async (changes) => {
        const changed = settings.change(changes);
        await this.page.emulateMedia({ colorScheme: changed.colorScheme === 'dark' ? 'dark' : 'light' });
        await this.page.evaluate(`standIn.emit('onSettings', ${JSON.stringify(changed)})`);
        return changed;
      },
      groups: () => ({ shown: 'member', lines: [], free: null }),
      takeArrival: () => null,
      projector: () => 'off',
      setProjector: () => undefined,
      memberState: () => ({ type: 'running' }),
      lastAnswers: () => null,
      mayCopyAgain: () => true,
      closing: (answer) => void this.#closingAnswers.emit(answer),
      openLink: (address) => void (this.openedLink = address),
      takeInviteLink: () => null,
      takeOpenedBackup: () => null,
      automaticBackups: () => ({
        folder: null,
        encryption: 'undecided',
        hasKey: false,
        groups: {},
        unprotectedSinceMs: null,
      }),
      restoreProgress: () => ({ steps: [], isPostponed: false }),
      takeOpenedRecording: () => null,
      update: () => null,
      startsAtLogin: () => false,
    };
  }

  /** Gives the page `window.raftpad`, and a port connected to the member's control socket. */
  async #bridge(handlers: Partial<ShellHandlers>): Promise<void> {
    const { page } = this;
    const socket = createConnection(controlSocketPath(this.member.dataDirectory));
    const ignoreEnd = (): void => undefined; // either the page or the member may exit first
    createInterface({ input: socket.on('error', ignoreEnd) })
      .on('line', (line) => void page.evaluate(`standIn.receive(${line})`).catch(ignoreEnd))
      .on('error', ignoreEnd);
    page.once('close', () => socket.destroy());
    const send = (request: object): void => void socket.write(`${JSON.stringify(request)}\n`);
    await page.exposeFunction('sendToMember', send);
    // The control socket only accepts attachments by file path.
    await page.exposeFunction('addFile', (id: number, method: string, base64: string, fileName?: string) => {
      const path = join(this.member.dataDirectory, '..', `image-${id}`);
      writeFileSync(path, base64, 'base64');
      send({ jsonrpc: '2.0', id, method, params: { path, fileName } });
    });
    await page.exposeFunction('callShell', (method: string, params: unknown) => {
      if (!(method in handlers)) throw new Error(`Only Electron offers ${method}. Give the test the tag "electron".`);
      return handleShellCall(handlers as ShellHandlers, method, params);
    });
    await page.addInitScript(preloadScript);
  }
}

/** `window.raftpad` has one method per main-process call. All its other methods add listeners. */
const preloadScript = `{
  const listeners = new EventTarget();
  const listen = (name) => (listener) => {
    const handler = ({ detail }) => listener(detail);
    listeners.addEventListener(name, handler);
    return () => listeners.removeEventListener(name, handler);
  };
  const { port1, port2 } = new MessageChannel();
  port1.onmessage = ({ data }) =>
    data.params?.content ? addFile(data.id, data.method, data.params.content.toBase64(), data.params.fileName) : sendToMember(data);
  window.standIn = {
    emit: (name, detail) => listeners.dispatchEvent(new CustomEvent(name, { detail })),
    receive: (message) => port1.postMessage(message),
  };
  const calls = ${JSON.stringify(Object.keys(shellMethods))};
  const methods = Object.fromEntries(calls.map((name) => [name, (params) => callShell(name, params)]));
  methods.connectMember = async () => postMessage('${memberPortMessage}', location.origin, [port2]);
  window.raftpad = new Proxy(methods, { get: (_, name) => methods[name] ?? listen(name) });
}`;

async function serveFiles(context: BrowserContext, dataDirectory: string): Promise<void> {
  await context.route(`${origin}/**`, async (route) => {
    const url = route.request().url().replace(origin, 'app://raftpad');
    // Unlike Electron, a browser asks for an icon.
    if (url.endsWith('/favicon.ico')) return route.fulfill({ status: 204 });
    const response = await handleAppRequest(url, join(outputDirectory, 'renderer'), dataDirectory);
    const body = Buffer.from(await response.arrayBuffer());
    return route.fulfill({ status: response.status, headers: Object.fromEntries(response.headers), body });
  });
}
