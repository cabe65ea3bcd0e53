/**
 * `node test/desktop/firefox.ts` completes the lab page's first lesson in Firefox, loading it from disk. Requires
 * `out/lab/`, with `firefox` and `geckodriver` on the PATH. Playwright only drives its own Firefox build, so this
 * script uses WebDriver.
 */
import { spawn } from 'node:child_process';
import { on, once } from 'node:events';
import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as delay } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import { outputDirectory } from '../../build/project.ts';
import { lessonButtons, lessonPassed } from './support/lesson.ts';

const screenshots = 'test-results/screenshots';
const patienceMs = 180_000;

const driver = spawn('geckodriver', ['--port', '0', '--websocket-port', '0'], { stdio: ['ignore', 'pipe', 'ignore'] });
await once(driver, 'spawn');
let address = '';
try {
  for await (const [line] of on(createInterface(driver.stdout), 'line', { close: ['close'] })) {
    address = /Listening on (\S+)/.exec(String(line))?.[1] ?? '';
    if (address !== '') break;
  }
  const capabilities = { alwaysMatch: { 'moz:firefoxOptions': { args: ['-headless'] } } };
  address += `/session/${(await ask<{ sessionId: string }>('POST', '/session', { capabilities })).sessionId}`;
  await passLesson().finally(() => ask('DELETE', ''));
  console.log(`The first lesson passed in Firefox. Screenshots: ${screenshots}/firefox-*.png`);
} finally {
  driver.kill();
}

async function passLesson(): Promise<void> {
  await ask('POST', '/window/rect', { width: 1920, height: 1080 });
  await ask('POST', '/url', { url: pathToFileURL(join(outputDirectory, 'lab', 'index.html')).href });
  while ((await find(`${lessonPassed}, ${lessonButtons}`)) && !(await exists(lessonPassed))) await goOn();
  await pointAndClick('[data-testid=lab-member][data-role=leader] .disc');
  await click('[data-testid=lab-details]');
  await find('[data-testid=lab-progress]');
  await screenshot('inspector');
  await click('[data-testid=inspector-close]');
  await click('[data-testid=lab-picture-diagram]');
  await find('[data-testid=lab-arrows]:not([data-count="0"])');
  await screenshot('diagram');
}

/** The lesson may replace the button before the click lands. */
async function goOn(): Promise<void> {
  await click(lessonButtons).catch((error: unknown) => {
    if (!String(error).includes('stale element')) throw error;
  });
}

async function ask<Answer>(method: string, path: string, body?: object): Promise<Answer> {
  const headers = { 'Content-Type': 'application/json' };
  const response = await fetch(`http://${address}${path}`, {
    method,
    headers,
    ...(body && { body: JSON.stringify(body) }),
  });
  const { value } = (await response.json()) as { value: Answer };
  if (!response.ok) throw new Error(`${method} ${path}: ${JSON.stringify(value)}`);
  return value;
}

async function first(selector: string): Promise<string | undefined> {
  const [element] = await ask<Record<string, string>[]>('POST', '/elements', {
    using: 'css selector',
    value: selector,
  });
  return Object.values(element ?? {})[0];
}

async function exists(selector: string): Promise<boolean> {
  return (await first(selector)) !== undefined;
}

async function find(selector: string): Promise<string> {
  for (const endMs = Date.now() + patienceMs; Date.now() < endMs; await delay(200)) {
    const element = await first(selector);
    if (element !== undefined) return element;
  }
  throw new Error(`${selector} did not appear.`);
}

async function click(selector: string): Promise<void> {
  await ask('POST', `/element/${await find(selector)}/click`, {});
}

/** WebDriver's element click fails on a shape that is covered by text. */
async function pointAndClick(selector: string): Promise<void> {
  const origin = { 'element-6066-11e4-a52e-4f735466cecf': await find(selector) };
  const press = ['pointerDown', 'pointerUp'].map((type) => ({ type, button: 0 }));
  const actions = [{ type: 'pointerMove', origin, x: 0, y: 0 }, ...press];
  await ask('POST', '/actions', { actions: [{ type: 'pointer', id: 'mouse', actions }] });
}

async function screenshot(name: string): Promise<void> {
  await mkdir(screenshots, { recursive: true });
  await writeFile(`${screenshots}/firefox-${name}.png`, await ask<string>('GET', '/screenshot'), 'base64');
}
