/** `npm run pictures`: takes the pictures in `docs/pictures/` in Ana's window. Bo and Chen are members without a window. */
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { projectDirectory } from '../../../build/project.ts';
import { writeComment } from '../../../src/notes/text/critic-marks.ts';
import { fill } from '../../member/support/filled-log.ts';
import { everyoneVotes, joinAt, type MemberProcess } from '../../member/support/harness.ts';
import { appendText, readText } from '../../member/support/notes.ts';
import { Desktop, type DesktopApp } from '../support/desktop.ts';
import { readPng } from '../support/png.ts';
import { labels, meeting, pastWriting, trip } from './field-notes.ts';
import { palettePng } from './palette-png.ts';

interface Team {
  readonly ana: DesktopApp;
  readonly bo: MemberProcess;
  readonly chen: MemberProcess;
}

const desktop = new Desktop({ ...process.env, TZ: zoneOfTheAfternoon() });
try {
  const team = await gather();
  await showNote(team);
  await showHistory(team);
  await showInbox(team);
  await showCrashOfLeader(team);
  await showLesson(team);
  await showClosing(team);
} catch (error) {
  await desktop.saveFailure();
  throw error;
} finally {
  await desktop.close();
}

/** A time zone in which it is after three o’clock now, so that the past edits fall into working hours. */
function zoneOfTheAfternoon(): string {
  const hoursBehindUtc = ((new Date().getUTCHours() - 15 + 36) % 24) - 12;
  return `Etc/GMT${hoursBehindUtc < 0 ? '' : '+'}${hoursBehindUtc}`;
}

async function gather(): Promise<Team> {
  const founder = await desktop.members.start({ name: 'Bo' });
  await founder.call('create', { clusterName: 'Field team' });
  await founder.end('SIGTERM');
  await fill(founder, pastWriting());
  const [ana, bo, chen] = await Promise.all([
    desktop.start('Ana', '--no-mdns'),
    desktop.members.restart(founder),
    desktop.members.start({ name: 'Chen' }),
  ]);
  await ana.resize(1280, 800);
  // Ana comes last, so that no message about a newcomer covers her window.
  await joinAt(bo, chen);
  await ana.join(bo, 'Ana');
  await everyoneVotes([bo, chen], 3);
  await bo.call('notes.pin', { note: labels.note, pinned: true });
  return { ana, bo, chen };
}

async function showNote({ ana, bo, chen }: Team): Promise<void> {
  await ana.openNote(trip.title);
  const question = comment('Chen', 'Low tide is at 8:40. @Ana, can we start earlier?');
  await insertBehind(chen, '**harbour** ', '{==');
  await insertBehind(chen, 'at nine', `==}${question}`);
  await insertBehind(bo, question, comment('Bo', 'The boat is free from eight.'));
  await appendText(chen, meeting.note, '\n\n@Ana, the new sieves are in the cold room.');
  await ana.untilPersisted('cold room.');
  // The text makes room for cards only if the note has comments when it opens.
  await ana.reload();
  await ana.get('new-count').first().waitFor();
  await ana.get('tag-item').filter({ hasText: 'trips' }).press('ArrowRight');
  await insertBehind(bo, 'Print the permit', ' for the nature reserve');
  await putCursorBehind(bo, 'nature reserve');
  await ana.get('person-cursor').waitFor();
  await ana.untilSaved();
  await takePicture(ana, 'notes');
}

async function showHistory({ ana }: Team): Promise<void> {
  await ana.get('history-button').click();
  await ana.get('version').filter({ hasText: 'Sites' }).last().click();
  await ana.get('version-text').locator('ins').filter({ hasText: 'lighthouse' }).waitFor();
  await takePicture(ana, 'history');
  await ana.get('back-to-note').click();
  await ana.get('history-button').click();
}

async function showInbox({ ana }: Team): Promise<void> {
  await ana.showOtherTasks();
  await ana.get('task').filter({ hasText: 'Order more filters' }).waitFor();
  await takePicture(ana, 'for-me');
}

async function showCrashOfLeader({ ana, bo, chen }: Team): Promise<void> {
  const write = async (words: string): Promise<void> => {
    for (const word of words.split(' ')) await appendText(chen, meeting.note, ` ${word}`);
  };
  await ana.get('nav-cluster').click();
  await ana.get('lab-sentence').filter({ hasText: 'Bo leads' }).waitFor();
  await write('Please sign for them');
  await bo.end('SIGKILL');
  await write('before the next trip.');
  await ana.get('lab-member').filter({ hasText: 'out of reach' }).waitFor();
  await desktop.members.restart(bo);
  await ana.untilHere(3, 3);
  await ana.get('lab-sentence').filter({ hasText: 'Everyone is up to date.' }).waitFor();
  await takePicture(ana, 'live');
}

async function showLesson({ ana }: Team): Promise<void> {
  await ana.get('view-practice').click();
  await ana.get('lesson-leader-crash').click();
  for (let faster = 0; faster < 3; faster += 1) await ana.get('lab-faster').click();
  await ana.get('lab-member').first().click();
  await ana.get('fault-stop').click();
  for (const done of [1, 2, 3]) {
    await ana.page.locator(`[data-testid=lesson][data-done="${done}"]`).waitFor();
    if (done < 3) await ana.get('lesson-next').click();
  }
  await ana.get('lab-sentence').scrollIntoViewIfNeeded();
  await takePicture(ana, 'practice');
  await ana.get('view-cluster').click();
}

async function showClosing({ ana }: Team): Promise<void> {
  await ana.openNote(trip.title);
  await ana.closeWindow();
  await ana.get('background-question').waitFor();
  await takePicture(ana, 'background');
}

function comment(name: string, text: string): string {
  const time = new Date().toISOString().replace(/\.\d+/, '');
  return writeComment({ name, time, thread: 'k3f9x2' }, text);
}

async function insertBehind(member: MemberProcess, words: string, insert: string): Promise<void> {
  const at = await positionBehind(member, words);
  await member.call('notes.edit', { note: trip.note, splices: [{ from: at, to: at, insert }], committed: true });
}

async function putCursorBehind(member: MemberProcess, words: string): Promise<void> {
  const at = await positionBehind(member, words);
  const { epoch, version } = await member.call('notes.open', { note: trip.note });
  await member.call('presence.show', { selection: { note: trip.note, epoch, version, anchor: at, head: at } });
}

async function positionBehind(member: MemberProcess, words: string): Promise<number> {
  return (await readText(member, trip.note)).indexOf(words) + words.length;
}

/** The pointer and the focus would highlight whatever was clicked last. */
async function takePicture({ page }: DesktopApp, name: string): Promise<void> {
  await page.mouse.move(0, 0);
  await page.evaluate('document.activeElement?.blur()');
  const screenshot = await page.screenshot({ animations: 'disabled' });
  const file = join('docs', 'pictures', `${name}.png`);
  await writeFile(join(projectDirectory, file), palettePng(readPng(screenshot)));
  console.log(file);
}
