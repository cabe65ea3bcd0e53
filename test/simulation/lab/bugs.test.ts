import { describe, expect, it } from 'vitest';
import { labBugIds, labBugs } from '../../../src/simulation/lab/bugs.ts';
import { Lab } from '../../../src/simulation/lab/lab.ts';
import { decodeMoment, encodeMoment } from '../../../src/simulation/lab/moment.ts';
import { coreWithBug, correctCore } from './cores.ts';
import type { LabBugId } from '../../../src/simulation/lab/bugs.ts';
import type { MemberView } from '../../../src/simulation/lab/view/view.ts';

/** Summarises a member: its role, its log's terms with `|` after the commit index, and its applied commands. */
function picture({ role, term, log, commitIndex, applied }: MemberView): string {
  const boxes = log.map((entry) => `${entry.term}${entry.text}${entry.index === commitIndex ? ' |' : ''}`);
  return `${role} ${term}: ${boxes.join(' ')} → ${applied!.join(' ')}`.trim();
}

/** The members that each bug's explanation mentions, in the state that it describes. */
const shown: Record<LabBugId, Record<number, string>> = {
  'half-quorum': {
    0: 'leader 2: 1 2 2rope | → rope',
    2: 'leader 3: 1 2 3 3map | → map',
    3: 'follower 3: 1 2 3 3map | → map',
  },
  'double-vote': { 0: 'leader 2: 1 | 2 →', 1: 'leader 2: 1 | 2 →' },
  'old-candidate': {
    0: 'leader 2: 1 2 2rope | → rope',
    1: 'follower 3: 1 2 | 3 3map →',
    2: 'leader 3: 1 2 3 3map | → map',
  },
  'length-only': {
    0: 'leader 4: 1 2 2rope 2map 2tea 4 | → rope map tea',
    1: 'leader 3: 1 2 3 3bread | → bread',
    2: 'follower 4: 1 2 | 2rope 2map 2tea 4 →',
  },
  'timer-reset': { 1: 'follower 7: 1 2 2rope | → rope', 2: 'candidate 7: 1 2 | →' },
  'old-commit': {
    0: 'leader 4: 1 2rope | 4 → rope',
    1: 'follower 5: 1 | 3map →',
    2: 'follower 5: 1 | 3map →',
    3: 'follower 5: 1 | 3map →',
    4: 'leader 5: 1 3map | 5 → map',
  },
  'eager-truncation': { 0: 'leader 2: 1 2 2rope | → rope', 1: 'leader 3: 1 2 3 3map | → map' },
  'unchecked-term': { 0: 'follower 4: 1 2 2rope 2map | 2tea → rope map', 2: 'leader 4: 1 2 3 3bread 4 | → bread' },
  'unchecked-heartbeat': { 0: 'follower 4: 1 2 2rope 2map | 2tea → rope map', 2: 'leader 4: 1 2 3 3bread 4 | → bread' },
  'blind-commit': { 0: 'follower 3: 1 2 2rope 2map | 2tea → rope map', 1: 'leader 3: 1 2 3 3bread | → bread' },
  'match-from-next': { 0: 'leader 2: 1 2 2rope | → rope', 1: 'leader 3: 1 2 3 3map | → map' },
  'double-apply': { 2: 'leader 3: 1 2 2rope 3 3rope | → rope rope' },
  'unconfirmed-read': { 0: 'leader 2: 1 2 2bread | → bread', 1: 'leader 3: 1 2 2bread 3 3soup | → bread soup' },
};

describe.each(labBugIds)('The bug %s', (bug) => {
  const moment = { ...decodeMoment(labBugs[bug].moment)!, bug };

  it('causes visible damage, and its link opens the lab at that moment', async () => {
    const core = await coreWithBug(bug);
    const lab = new Lab(core, moment);
    const { broken, members } = lab.view();
    expect(broken?.harm?.kind).toBe(labBugs[bug].harm);
    expect(members.map(picture)).toMatchObject(Object.assign(members.map(picture), shown[bug]));
    expect(new Lab(core, decodeMoment(encodeMoment(lab.moment()))!).view()).toEqual(lab.view());
    // The simulation has stopped at that moment, but its earlier history can still be viewed.
    expect(lab.act({ type: 'heal-all' })).toBe(false);
    expect(lab.view(0)).toMatchObject({ broken: null, harms: [] });
  });

  it('is the cause: the correct core survives the same actions', () => {
    // If the moment names a bug, the lab looks for harm. Otherwise it checks the invariants.
    expect(new Lab(correctCore, moment).view().harms).toEqual([]);
    expect(new Lab(correctCore, decodeMoment(labBugs[bug].moment)!).view().broken).toBe(null);
  });
});
