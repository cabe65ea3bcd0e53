/** `npm run pictures`: takes the pictures in `docs/pictures/` in Ana's window. Bo and Chen are headless members. */
import { writeComment } from '../../../src/notes/text/critic-marks.ts';
import { writeRewording } from '../../../src/text/suggestions.ts';
import { fill } from '../../support/members/filled-log.ts';
import { everyoneVotes, joinAt, type MemberProcess } from '../../support/members/harness.ts';
import { appendText, readText } from '../../support/members/notes.ts';
import { Desktop, type DesktopApp } from '../support/desktop.ts';
import { takeGuidePictures, takePicture } from './camera.ts';
import { recordFailover } from './failover.ts';
import { labels, lodging, meeting, generateNoteHistory, report, trip } from './field-notes.ts';

interface Team {
  readonly ana: DesktopApp;
  readonly bo: MemberProcess;
  readonly chen: MemberProcess;
}

const dialog = 'dialog[open]';

process.env['TZ'] = zoneOfTheAfternoon();
const desktop = new Desktop();
try {
  await recordFailover(desktop);
  const team = await gather();
  await showNote(team);
  await showHistory(team);
  await showTwoNotes(team);
  await showTags(team);
  await showSuggestions(team);
  await showInbox(team);
  await showCrashOfLeader(team);
  await showLesson(team);
  await showInvite(team);
  await showExport(team);
  await showSharing(team);
  await showMerge(team);
  await showClosing(team);
} catch (error) {
  await desktop.saveFailure();
  throw error;
} finally {
  await desktop.close();
}

/** Returns a time zone where it is currently just after 3 pm, so that the past edits fall within working hours. */
function zoneOfTheAfternoon(): string {
  const hoursBehindUtc = ((new Date().getUTCHours() - 15 + 36) % 24) - 12;
  return `Etc/GMT${hoursBehindUtc < 0 ? '' : '+'}${hoursBehindUtc}`;
}

async function gather(): Promise<Team> {
  const founder = await desktop.members.start({ name: 'Bo' });
  await founder.call('create', { clusterName: 'Field team' });
  await founder.end('SIGTERM');
  await fill(founder, generateNoteHistory());
  const [ana, bo, chen] = await Promise.all([
    // The welcome screen should be shown searching for groups, but mDNS is only enabled on Linux, where this script has
    // a private network.
    desktop.start('Ana', ...(process.platform === 'linux' ? [] : ['--no-mdns'])),
    desktop.members.restart(founder),
    desktop.members.start({ name: 'Chen' }),
  ]);
  await showFirstScreen(ana);
  await ana.resize(1280, 800);
  // Ana joins last, so that no new-member notice covers her window.
  await joinAt(bo, chen);
  await ana.join(bo, 'Ana');
  await everyoneVotes([bo, chen], 3);
  await bo.call('notes.pin', { note: labels.note, pinned: true });
  return { ana, bo, chen };
}

async function showFirstScreen(ana: DesktopApp): Promise<void> {
  await ana.resize(900, 640);
  await ana.get('create-laptop-name').fill('Ana');
  await ana.unfold('start-group');
  await ana.get('create-cluster-name').fill('Field team');
  await takeGuidePictures(ana, 'start', 610);
}

async function showNote({ ana, bo, chen }: Team): Promise<void> {
  await ana.openNote(trip.title);
  const question = comment('Chen', 'Low tide is at 8:40. @Ana, can we start earlier?');
  await insertBehind(chen, '**harbour** ', '{==');
  await insertBehind(chen, 'at nine', `==}${question}`);
  await insertBehind(bo, question, comment('Bo', 'The boat is free from eight.'));
  await appendText(chen, meeting.note, '\n\n@Ana, the new sieves are in the cold room.');
  await ana.untilPersisted('cold room.');
  // Reload, because the editor only makes room for cards if the note has comments when it opens.
  await ana.reload();
  await ana.get('new-count').first().waitFor();
  await ana.get('tag-item').filter({ hasText: 'trips' }).press('ArrowRight');
  // Text that arrives within three seconds of opening counts as missed, and would bring up See changes.
  await ana.page.waitForTimeout(3_000);
  await insertBehind(bo, 'Print the permit', ' for the nature reserve');
  await putCursorBehind(bo, 'nature reserve');
  await ana.get('person-cursor').waitFor();
  await ana.untilSaved();
  await takeGuidePictures(ana, 'notes');
}

async function showHistory({ ana }: Team): Promise<void> {
  await ana.get('history-button').click();
  await ana.get('version').filter({ hasText: 'Sites' }).last().click();
  await ana.get('version-text').locator('ins').filter({ hasText: 'lighthouse' }).waitFor();
  await takeGuidePictures(ana, 'history');
  await ana.get('back-to-note').click();
  await ana.get('history-button').click();
}

async function showTwoNotes({ ana }: Team): Promise<void> {
  await ana.openNote(report.title);
  await ana
    .get('note-item')
    .filter({ hasText: 'Dune survey' })
    .click({ modifiers: ['Alt'] });
  await ana.get('editor').getByText('Forty plots').waitFor();
  await takeGuidePictures(ana, 'two-notes', 330);
  await ana.get('close-pane').click();
}

async function showTags({ ana }: Team): Promise<void> {
  const switchColumns = async (): Promise<void> => {
    await ana.get('list-menu').click();
    await ana.get('tag-column').click();
  };
  await switchColumns();
  await ana.get('tag-item').filter({ hasText: 'trips' }).click();
  await ana.openNote('Waders');
  await ana.get('editor').getByText('Waders').waitFor();
  await takeGuidePictures(ana, 'tags', 370);
  await ana.get('tag-item').first().click();
  await switchColumns();
}

async function showSuggestions({ ana, bo, chen }: Team): Promise<void> {
  const suggest = (member: MemberProcess, name: string, before: string, after: string, thread: string): Promise<void> =>
    replace(member, report.note, before, `{==${before}==}${comment(name, writeRewording({ before, after }), thread)}`);
  // Edit the later passage first, so that the other one's positions do not shift.
  await suggest(bo, 'Bo', 'in the spring', 'in April', 'r8s2t5');
  await suggest(chen, 'Chen', 'a lot', 'by a fifth', 'm4p7q1');
  await ana.openNote(report.title);
  await ana.get('mode-switch').click();
  await ana.get('review-button').click();
  await ana.get('next-suggestion').click();
  await ana.get('accept-suggestion').locator('kbd').waitFor();
  await takeGuidePictures(ana, 'suggestions', 430);
  await ana.get('mode-switch').click();
}

async function showInbox({ ana }: Team): Promise<void> {
  await ana.showOtherTasks();
  await ana.get('task').filter({ hasText: 'Order more filters' }).waitFor();
  await takeGuidePictures(ana, 'for-me');
}

async function showCrashOfLeader({ ana, bo, chen }: Team): Promise<void> {
  const write = async (words: string): Promise<void> => {
    for (const word of words.split(' ')) await appendText(chen, meeting.note, ` ${word}`);
  };
  await ana.get('nav-raft').click();
  await ana.get('lab-sentence').filter({ hasText: 'Bo leads' }).waitFor();
  await write('Please sign for them');
  await bo.end('SIGKILL');
  await write('before the next trip.');
  await ana.get('lab-member').filter({ hasText: 'unreachable' }).waitFor();
  await desktop.members.restart(bo);
  await ana.untilHere(3, 3);
  await ana.get('lab-sentence').filter({ hasText: 'Everyone is up to date.' }).waitFor();
  await takePicture(ana, 'live');
  await ana.get('nav-cluster').click();
  await ana.get('laptops').waitFor();
  await takeGuidePictures(ana, 'laptops', 490);
}

async function showLesson({ ana }: Team): Promise<void> {
  await ana.get('nav-raft').click();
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
  await ana.get('view-raft').click();
  await ana.get('nav-cluster').click();
}

async function showInvite({ ana }: Team): Promise<void> {
  await ana.get('invite-button').click();
  await ana.get('invite-for-room').check();
  await takeGuidePictures(ana, 'class', dialog);
  await ana.get('close-button').click();
  await ana.get('invite-button').click();
  await ana.get('make-invite').click();
  await ana.get('qr-code').waitFor();
  await takeGuidePictures(ana, 'invite', dialog);
  await ana.get('close-button').click();
}

async function showExport({ ana }: Team): Promise<void> {
  await ana.openNote(report.title);
  for (const control of ['menu-button', 'export-note', 'format-docx']) await ana.get(control).click();
  await takeGuidePictures(ana, 'export', dialog);
  await ana.page.keyboard.press('Escape');
}

async function showSharing({ ana }: Team): Promise<void> {
  for (const control of ['menu-button', 'share-note', 'share-access-suggest']) await ana.get(control).click();
  await takeGuidePictures(ana, 'share', dialog);
  await ana.page.keyboard.press('Escape');
}

async function showMerge({ ana, chen }: Team): Promise<void> {
  await chen.call('unplug', {});
  await ana.untilHere(2, 3);
  const anasMember = await ana.connectToMember();
  await replace(anasMember, lodging.note, 'Friday', 'Thursday');
  await replace(anasMember, lodging.note, 'hut', 'inn');
  anasMember.close();
  await replace(chen, lodging.note, 'Friday', 'Saturday');
  await replace(chen, lodging.note, '80', '95');
  await ana.openNote(lodging.title);
  await ana.get('editor').getByText('Saturday').waitFor();
  // Reload, because the editor only makes room for cards if the conflict exists when the note opens.
  await ana.reload();
  await ana.get('two-versions').waitFor();
  await takeGuidePictures(ana, 'apart', 700);
}

async function showClosing({ ana }: Team): Promise<void> {
  await ana.openNote(trip.title);
  await ana.closeWindow();
  await ana.get('background-question').waitFor();
  await takeGuidePictures(ana, 'background', dialog);
}

function comment(name: string, text: string, thread = 'k3f9x2'): string {
  const time = new Date().toISOString().replace(/\.\d+/, '');
  return writeComment({ name, time, thread }, text);
}

async function replace(
  member: Pick<MemberProcess, 'call'>,
  note: string,
  words: string,
  insert: string,
): Promise<void> {
  const from = (await member.call('notes.read', { note, local: true })).text.indexOf(words);
  await member.call('notes.edit', { note, splices: [{ from, to: from + words.length, insert }] });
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
