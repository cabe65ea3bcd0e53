/** The notes of a small team of biologists, used for the manual's screenshots. */
import { ChangeSet } from '@codemirror/state';
import { changesToJson } from '../../../src/notes/text/change-json.ts';
import type { Command } from '../../../src/notes/types.ts';

const hourMs = 3_600_000;
const inDays = (days: number): string => new Date(Date.now() + days * 24 * hourMs).toISOString().slice(0, 10);

interface PastEdit {
  readonly hoursAgo: number;
  /** The words after which to insert the text. Defaults to the start of the note. */
  readonly behind?: string;
  readonly insert: string;
}

interface PastNote {
  readonly note: string;
  readonly title: string;
  readonly edits: readonly [PastEdit, ...PastEdit[]];
}

const plan = `We meet at the **harbour** at nine. Check the [[Packing list]] first. #trips/estuary

## Before we go
- [x] Book the boat
- [ ] Print the permit

## Sites
| Site | Habitat | Samples |
| --- | --- | ---: |
| North marsh | Cordgrass | 12 |`;

export const trip: PastNote = {
  note: 'a'.repeat(32),
  title: 'Trip to the estuary',
  edits: [
    { hoursAgo: 29.3, insert: plan },
    { hoursAgo: 26.1, behind: '12 |', insert: '\n| Old lighthouse | Mudflat | 8 |\n| Ferry channel | Eelgrass | 6 |' },
    { hoursAgo: 4.7, behind: '6 |', insert: '\n\n> [!tip] If it rains\n> We sort last week’s samples in the hut.' },
    { hoursAgo: 2.4, behind: 'the boat', insert: '\n- [ ] @Ana charges the probes' },
  ],
};

function shortNote(digit: number, title: string, hoursAgo: number, insert: string): PastNote {
  return { note: String(digit).repeat(32), title, edits: [{ hoursAgo, insert }] };
}

const minutes = `The grant report is due next week, with all figures. #meetings

- [ ] @Ana drafts the summary ${inDays(5)}
- [ ] @Chen plots the salinity ${inDays(3)}
- [ ] Order more filters`;

export const labels = shortNote(1, 'How we label samples', 300, 'Site, date and depth, in pencil');
export const meeting = shortNote(2, 'Weekly meeting', 3, minutes);

const findings = `Salinity rose a lot between May and September. The north marsh changed most.

We took 26 samples at three sites. Next year, we will return in the spring.`;

export const report = shortNote(5, 'Results of the year', 6, findings);
export const lodging = shortNote(
  6,
  'Where we stay',
  50,
  'We arrive on Friday.\n\nThe hut costs 80 a night.\n\n#trips/dunes',
);

const notes: readonly PastNote[] = [
  labels,
  shortNote(3, 'Dune survey', 120, 'Forty plots along the south fence, each one square metre. #trips/dunes'),
  shortNote(4, 'Packing list', 26, 'Waders, sample jars and the blue cool box. #trips/estuary'),
  lodging,
  report,
  meeting,
  trip,
];

/** Yields backdated commands, as if one member had written these notes over the past few days. */
export function* generateNoteHistory(): Generator<Command> {
  const timeOf = ({ hoursAgo }: PastEdit): number => Date.now() - Math.round(hoursAgo * hourMs);
  for (const { note, title, edits } of notes) {
    yield { type: 'create-note', note, title, atMs: timeOf(edits[0]) };
    let text = '';
    for (const [base, edit] of edits.entries()) {
      const { behind = '', insert } = edit;
      const from = text.indexOf(behind) + behind.length;
      const changes = changesToJson(ChangeSet.of({ from, insert }, text.length));
      yield { type: 'edit-note', note, base, sequence: base + 1, changes, atMs: timeOf(edit) };
      text = text.slice(0, from) + insert + text.slice(from);
    }
  }
}
