/** Drives the system's Firefox and WebKit, since Playwright only supports its own builds. */
import { spawn, type ChildProcess } from 'node:child_process';
import { on, once } from 'node:events';
import { createInterface } from 'node:readline';
import { expect } from 'vitest';
import { WebSocket } from 'ws';
import { killTree } from '../../support/processes.ts';

/** A common interface over WebDriver and WebDriver BiDi. Always `stop` it. */
export interface BrowserDriver {
  open(url: string): Promise<unknown>;
  /** The result must be JSON-serialisable. */
  evaluate(expression: string): Promise<unknown>;
  /** Performs one input device's action sequence, which has the same format in both protocols. */
  perform(device: object): Promise<unknown>;
  /** Returns a PNG in base64. */
  screenshot(): Promise<string>;
  stop(): void;
}

/** Firefox speaks WebDriver BiDi natively. `profile` must be an empty folder. */
export async function startFirefox(profile: string): Promise<BrowserDriver> {
  const options = ['--headless', '--no-remote', '--profile', profile, '--remote-debugging-port', '0'];
  const firefox = spawn('firefox', options, {
    env: { ...process.env, HOME: profile },
    stdio: ['ignore', 'ignore', 'pipe'],
  });
  return await stoppingAfterError(firefox, async () => {
    let address: string | undefined;
    for await (const [line] of on(createInterface(firefox.stderr), 'line', { close: ['close'] })) {
      address = /BiDi listening on (\S+)/.exec(String(line))?.[1];
      if (address !== undefined) break;
    }
    const socket = new WebSocket(`${address!}/session`);
    await once(socket, 'open');
    socket.on('error', () => undefined); // `stop` breaks the connection
    let lastId = 0;
    const ask = async <Result>(method: string, params: object): Promise<Result> => {
      const id = ++lastId;
      socket.send(JSON.stringify({ id, method, params }));
      for await (const [data] of on(socket, 'message', { close: ['close'] })) {
        const answer = JSON.parse(String(data)) as { id?: number; type: string; result: Result };
        if (answer.id === id && answer.type === 'error') throw new Error(`${method}: ${String(data)}`);
        if (answer.id === id) return answer.result;
      }
      throw new Error(`Firefox ended during ${method}.`);
    };
    await ask('session.new', { capabilities: {} });
    const { context } = await ask<{ context: string }>('browsingContext.create', { type: 'tab' });
    await ask('browsingContext.activate', { context });
    await ask('browsingContext.setViewport', { context, viewport: { width: 390, height: 844 } });
    return {
      open: (url) => ask('browsingContext.navigate', { context, url, wait: 'complete' }),
      async evaluate(expression) {
        const script = { expression: `JSON.stringify(${expression})`, target: { context }, awaitPromise: false };
        const { result } = await ask<{ result?: { value?: string } }>('script.evaluate', script);
        return JSON.parse(result?.value ?? 'null') as unknown;
      },
      perform: (device) => ask('input.performActions', { context, actions: [device] }),
      screenshot: async () => (await ask<{ data: string }>('browsingContext.captureScreenshot', { context })).data,
      stop: () => killTree(firefox.pid),
    };
  });
}

/** The test has its own network namespace, so the port is free. */
const webKitDriver = new URL('http://127.0.0.1:4444');

/** Starts WebKitGTK's MiniBrowser, which uses Safari's engine. `home` must be an empty folder. */
export async function startWebKit(home: string): Promise<BrowserDriver> {
  const driver = spawn('WebKitWebDriver', [`--port=${webKitDriver.port}`], {
    env: { ...process.env, HOME: home },
    stdio: 'ignore',
  });
  const ask = async <Value>(path: string, body?: object): Promise<Value> => {
    const response = await fetch(new URL(path, webKitDriver), body && { method: 'POST', body: JSON.stringify(body) });
    const { value } = (await response.json()) as { value: Value };
    if (!response.ok) throw new Error(`${path}: ${JSON.stringify(value)}`);
    return value;
  };
  return await stoppingAfterError(driver, async () => {
    await expect.poll(() => ask('/status')).toBeDefined();
    const session = `/session/${(await ask<{ sessionId: string }>('/session', { capabilities: {} })).sessionId}`;
    return {
      open: (url) => ask(`${session}/url`, { url }),
      evaluate: (expression) => ask(`${session}/execute/sync`, { script: `return ${expression}`, args: [] }),
      perform: (device) => ask(`${session}/actions`, { actions: [device] }),
      screenshot: () => ask(`${session}/screenshot`),
      stop: () => killTree(driver.pid),
    };
  });
}

async function stoppingAfterError(child: ChildProcess, connect: () => Promise<BrowserDriver>): Promise<BrowserDriver> {
  try {
    return await connect();
  } catch (error) {
    killTree(child.pid);
    throw error;
  }
}

/** Waits for an element, and clicks near its right edge. */
export async function click(browser: BrowserDriver, selector: string): Promise<void> {
  const box = `document.querySelector(${JSON.stringify(selector)})?.getBoundingClientRect().toJSON() ?? null`;
  await expect.poll(() => browser.evaluate(box), { message: selector }).not.toBeNull();
  // The text shifts when its font loads.
  await expect.poll(() => browser.evaluate('document.fonts.status')).toBe('loaded');
  const { right, top, height } = (await browser.evaluate(box)) as Record<'right' | 'top' | 'height', number>;
  const move = { type: 'pointerMove', x: Math.round(right - 20), y: Math.round(top + height / 2) };
  const press = ['pointerDown', 'pointerUp'].map((type) => ({ type, button: 0 }));
  await browser.perform({ type: 'pointer', id: 'mouse', actions: [move, ...press] });
}

export async function typeKeys(browser: BrowserDriver, text: string): Promise<void> {
  const actions = Array.from(text).flatMap((value) => ['keyDown', 'keyUp'].map((type) => ({ type, value })));
  await browser.perform({ type: 'key', id: 'keyboard', actions });
}
