import { describe, expect, it } from 'vitest';
import { labEn } from '../../../renderer/i18n/en/lab.ts';
import { splitAction } from '../../../renderer/lab/practice/composed-actions.ts';
import { eventSentence, sentenceFor } from '../../../renderer/lab/sentence.ts';
import { shownRequests } from '../../../renderer/lab/shown-requests.ts';
import { Lab } from '../../../src/simulation/lab/lab.ts';
import { decodeMoment, encodeMoment } from '../../../src/simulation/lab/moment.ts';
import { correctCore } from '../../simulation/lab/cores.ts';

const labAt = (moment: string): Lab => new Lab(correctCore, decodeMoment(moment)!);
const narrationOf = (lab: Lab): string[] => lab.events(-1).map((event) => eventSentence(event, labEn));
const cutsOf = (lab: Lab): string[] => lab.view().links.flatMap(({ from, to }) => (from < to ? `${from}-${to}` : []));

describe('splitting the network', () => {
  it('cuts the leader off with a minority in one action, which a link can replay', () => {
    const lab = labAt('5;2;200;time-out,4@0');
    lab.act(splitAction(lab.view()));
    expect(cutsOf(lab).sort()).toEqual(['0-3', '0-4', '1-3', '1-4', '2-3', '2-4']);
    expect(sentenceFor(lab.view(), labEn)).toBe('The network splits, which cuts Dee and Eli off from the others.');
    expect(labAt(encodeMoment(lab.moment())).view()).toEqual(lab.view());
  });

  it('leaves exactly two sides, whatever was cut before', () => {
    expect(cutsOf(labAt('3;2;9;split,0,0@1;split,2,2@2')).sort()).toEqual(['0-2', '1-2']);
  });

  it.each(['0,2', '2,1', '1,9999999999'])('does nothing with the sides %s of three laptops', (range) => {
    expect(labAt(`3;2;9;split,${range}@1`).view()).toMatchObject({ links: [], event: null });
  });
});

describe('the narration', () => {
  const partition = 'time-out,0@0;split,0,1@200;write,0,soup@210;heal-all@900';

  it('says that a minority’s command was resent, up to the sentence that stays on screen', () => {
    const lab = labAt(`5;2;1500;${partition}`);
    expect(narrationOf(lab).filter((sentence) => sentence.includes('resen'))).toEqual([
      'Ana is still waiting for “soup” to be saved, and resends to Eli.',
      'Eli, the leader, adds “soup” to its log. This is the copy that Ana resent.',
      'Eli marks “soup” as final. This is the copy that Ana resent.',
    ]);
    expect(sentenceFor(lab.view(), labEn)).toContain('resent');
  });

  it('says that a command was resent after its laptop restarted', () => {
    const lab = labAt('3;2;900;time-out,0@0;split,1,1@200;write,1,soup@200;stop,1@210;heal-all@220;start,1@230');
    expect(sentenceFor(lab.view(), labEn)).toBe('Ana marks “soup” as final. This is the copy that Bo resent.');
  });

  it.each([`paper;5;2;1500;${partition}`, '5;2;900;time-out,0@0;write,0,soup@200;write,1,soup@200;write,1,soup@300'])(
    'mentions no resend in %s',
    (moment) => expect(narrationOf(labAt(moment)).join()).not.toContain('resen'),
  );
});

it('a client that gives up stays visible, however many others are answered', () => {
  const later = Array.from({ length: 8 }, (_, number) => `write,2,word${number}@${500 + 60 * number}`);
  const lab = labAt(`paper;5;2;1500;time-out,0@0;split,0,1@200;write,0,soup@210;time-out,2@300;${later.join(';')}`);
  const shownAt = (atMs: number) =>
    shownRequests(lab.view(atMs).requests!).map(({ text, state }) => `${text} ${state}`);
  expect(shownAt(905)).toEqual(['soup waiting', 'word6 answered']);
  expect(shownAt(1_500)).toEqual(['soup unanswered', 'word7 answered']);
});
