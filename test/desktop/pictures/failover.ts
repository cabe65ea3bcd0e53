/**
 * Records the README's animation: three real apps commit a keystroke in slow motion. Their leader is killed, and the
 * others replay their election and commit another. A killed app's last frame is dimmed.
 */
import type { Desktop, DesktopApp } from '../support/desktop.ts';
import { readPng, type Picture } from '../support/png.ts';
import { stepThroughElection, stepThroughReplay } from '../support/slow-motion.ts';
import { savePng } from './camera.ts';
import { animatedPng, type AnimationFrame } from './palette-png.ts';

const size = { width: 480, height: 500, gap: 8 };
const title = 'Field trip';
const stepMs = 1_100;
/** Long enough to read a step's sentence. */
const electionStepMs = 2_400;
const pauseMs = 1_800;

export async function recordFailover(desktop: Desktop): Promise<void> {
  const apps = await startGroup(desktop);
  const [leader, second, third] = await leaderFirst(apps);
  const frames: AnimationFrame[] = [];
  const latest = new Map<DesktopApp, Picture>();
  const running = (): DesktopApp[] => apps.filter((app) => app.isRunning);

  const capture = async (durationMs: number): Promise<void> => {
    for (const app of running()) latest.set(app, readPng(await app.page.screenshot({ animations: 'disabled' })));
    frames.push({ picture: sideBySide([...latest.values()]), durationMs });
  };
  const settle = async (durationMs: number): Promise<void> => {
    for (const app of running()) await untilCurrent(app);
    await capture(durationMs);
  };
  const write = async (author: DesktopApp, line: string): Promise<void> => {
    for (const word of line.split(/(?= )/)) {
      await author.insert(word);
      await author.untilSaved();
    }
    for (const app of running()) await app.untilText(await author.text());
    await settle(pauseMs);
  };
  const typeSlowly = async (author: DesktopApp, character: string): Promise<void> => {
    const pages = running().map(({ page }) => page);
    await stepThroughReplay(pages, author.page, character, () => capture(stepMs));
    await capture(pauseMs);
  };

  await write(leader!, 'We leave at nine');
  await typeSlowly(leader!, '!');
  latest.set(leader!, dimmed(latest.get(leader!)!));
  await stepThroughElection(
    [second!.page, third!.page],
    () => leader!.kill(),
    () => capture(electionStepMs),
  );
  await write(second!, '\nWho brings lunch');
  await typeSlowly(second!, '?');
  await leader!.start();
  await leader!.resize(size.width, size.height);
  await leader!.untilText(await third!.text());
  await leader!.untilSaved();
  await settle(2 * pauseMs);
  await savePng(animatedPng(frames), 'failover');
  for (const app of apps) await app.close();
}

async function startGroup(desktop: Desktop): Promise<DesktopApp[]> {
  const apps: DesktopApp[] = [];
  for (const name of ['Ana', 'Bo', 'Chen']) {
    const [founder] = apps;
    const app = await desktop.start(`failover-${name}`, '--no-mdns');
    await (founder === undefined ? app.createCluster('Field team', name) : app.joinApp(founder, name));
    await (founder === undefined ? app.createNote(title) : app.openNote(title));
    apps.push(app);
  }
  for (const app of apps) {
    await app.untilHere(3, 3);
    await app.page.evaluate('window.raftpad.setSettings({ showRaftPanel: true })');
    await app.reload(); // clears the notices about new members
    await app.resize(size.width, size.height);
  }
  return apps;
}

async function leaderFirst(apps: readonly DesktopApp[]): Promise<DesktopApp[]> {
  const index = (await Promise.all(apps.map((app) => app.get('raft-role').getAttribute('data-role')))).indexOf(
    'leader',
  );
  return [...apps.slice(index), ...apps.slice(0, index)];
}

/** Waits for the panel, which lags behind its member. */
async function untilCurrent(app: DesktopApp): Promise<void> {
  const client = await app.connectToMember();
  const lastEntry = async (): Promise<string> =>
    (await app.get('raft-entry').last().getByRole('img').getAttribute('aria-label')) ?? '';
  const isCurrent = async (): Promise<boolean> =>
    new RegExp(`^Entry ${(await client.call('status', {})).cluster!.lastIndex}, term \\d+, committed`).test(
      await lastEntry(),
    );
  await app.until('the last entry is committed', isCurrent, lastEntry).finally(() => client.close());
  await app.page.locator('[data-testid=raft-panel][data-settled=true]').waitFor();
}

function dimmed(picture: Picture): Picture {
  const isAlpha = (offset: number): boolean => offset % 4 === 3;
  return { ...picture, pixels: picture.pixels.map((value, offset) => (isAlpha(offset) ? value : 50 + value / 8)) };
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
