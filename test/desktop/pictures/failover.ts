/** Records the README's animation: three real apps keep editing after their leader is killed. Only the captions are added. */
import type { Desktop, DesktopApp } from '../support/desktop.ts';
import { readPng, type Picture } from '../support/png.ts';
import { savePng } from './camera.ts';
import { animatedPng, type AnimationFrame } from './palette-png.ts';

const size = { width: 480, height: 440, gap: 8 };
const colours = { leader: '#1a7f37', follower: '#57606a', killed: '#cf222e' };
const title = 'Field trip';
const wordMs = 350;
const pauseMs = 1_800;

export async function recordFailover(desktop: Desktop): Promise<void> {
  const apps = await startGroup(desktop);
  const [leader, second, third] = await leaderFirst([...apps.keys()]);
  const frames: AnimationFrame[] = [];
  const latest = new Map<DesktopApp, Picture>();
  const running = (): DesktopApp[] => [...apps.keys()].filter((app) => app.isRunning);

  const capture = async (durationMs: number): Promise<void> => {
    for (const app of running()) latest.set(app, await captioned(app, apps.get(app)!, await roleOf(app)));
    frames.push({ picture: sideBySide([...latest.values()]), durationMs });
  };
  const write = async (author: DesktopApp, line: string): Promise<void> => {
    for (const word of line.split(/(?= )/)) {
      await author.type(word);
      await author.untilSaved();
      for (const app of running()) await app.untilText(await author.text());
      await capture(wordMs);
    }
  };

  await write(leader!, 'We leave at nine.');
  await capture(pauseMs);
  latest.set(leader!, await captioned(leader!, apps.get(leader!)!, 'killed'));
  await leader!.kill();
  await capture(pauseMs);
  await write(second!, '\n\nI have booked the boat.');
  await write(third!, '\n\nI will bring lunch.');
  await capture(pauseMs);
  await leader!.start();
  await leader!.resize(size.width, size.height);
  await leader!.untilText(await third!.text());
  await leader!.untilSaved();
  await capture(2 * pauseMs);
  await savePng(animatedPng(frames), 'failover');
  for (const app of apps.keys()) await app.close();
}

/** Returns each app with its user's name. */
async function startGroup(desktop: Desktop): Promise<Map<DesktopApp, string>> {
  const apps = new Map<DesktopApp, string>();
  for (const name of ['Ana', 'Bo', 'Chen']) {
    const [founder] = apps.keys();
    const app = await desktop.start(`failover-${name}`, '--no-mdns');
    await (founder === undefined ? app.createCluster('Field team', name) : app.joinApp(founder, name));
    await (founder === undefined ? app.createNote(title) : app.openNote(title));
    apps.set(app, name);
  }
  for (const app of apps.keys()) {
    await app.untilHere(3, 3);
    await app.reload(); // clears the notices about new members
    await app.resize(size.width, size.height);
  }
  return apps;
}

async function leaderFirst(apps: readonly DesktopApp[]): Promise<DesktopApp[]> {
  const index = (await Promise.all(apps.map(roleOf))).indexOf('leader');
  return [...apps.slice(index), ...apps.slice(0, index)];
}

async function roleOf(app: DesktopApp): Promise<'leader' | 'follower'> {
  const client = await app.connectToMember();
  const { self, cluster } = await client.call('status', {}).finally(() => client.close());
  return cluster?.leader === self.member ? 'leader' : 'follower';
}

async function captioned({ page }: DesktopApp, name: string, state: keyof typeof colours): Promise<Picture> {
  const style = `position: fixed; inset: auto 0 0; z-index: 1000; padding: 10px; text-align: center; font-size: 22px; color: white;
    background: ${colours[state]}; box-shadow: 0 0 0 100vh ${state === 'killed' ? '#000a' : 'transparent'}`;
  await page.evaluate(`{
    window.caption ??= document.body.appendChild(document.createElement('div'));
    caption.textContent = ${JSON.stringify(`${name}: ${state}`)};
    caption.style.cssText = ${JSON.stringify(style)};
  }`);
  return readPng(await page.screenshot({ animations: 'disabled' }));
}

function sideBySide(pictures: readonly Picture[]): Picture {
  const { width: each, height } = pictures[0]!;
  const width = pictures.length * (each + size.gap) - size.gap;
  const pixels = new Uint8ClampedArray(4 * width * height).fill(0xc0);
  for (const [column, picture] of pictures.entries()) {
    for (let y = 0; y < height; y += 1) {
      const row = picture.pixels.subarray(4 * each * y, 4 * each * (y + 1));
      pixels.set(row, 4 * (width * y + column * (each + size.gap)));
    }
  }
  return { width, height, pixels };
}
