/**
 * Keeps footnote labels unique. If both sides used the same label for a new footnote, one is renumbered:
 *
 *     side 0            side 1            result
 *     Cats purr.[^1]    Cats purr.        Cats purr.[^1]
 *     Dogs bark.        Dogs bark.[^1]    Dogs bark.[^2]
 *     [^1]: Cat book    [^1]: Dog book    [^1]: Cat book
 *                                         [^2]: Dog book
 */
import { textOn, type AlignedLines } from '../places/places.ts';
import { definedLabel } from '../words/line-syntax.ts';
import { mapSides, sides } from '../words/sides.ts';

const footnoteLabel = /\[\^[^\s[\]]{1,100}\]/g;

export function renumberFootnotes({ places, orders, stamp }: AlignedLines): void {
  const changed = mapSides((side) => orders[side].filter((place) => place.isChanged[side]));
  const written = mapSides((side) =>
    Map.groupBy(
      changed[side].map((place) => textOn(place, side)),
      definedLabel,
    ),
  );
  const clashes = [...written[0].keys()].flatMap((label) =>
    label?.startsWith('[^') && written[1].has(label) ? label : [],
  );
  if (clashes.length === 0) return;
  const old = new Set(places.flatMap(({ base }) => labelsIn(base ?? '')));
  const used = new Set([...old, ...places.flatMap((place) => sides.flatMap((side) => labelsIn(textOn(place, side))))]);
  const newLabels = mapSides(() => new Map<string, string>());
  let number = 1;
  for (const label of clashes.sort()) {
    const [first = '', second = ''] = mapSides((side) => written[side].get(label)?.[0]);
    if (old.has(label) || first === second) continue;
    while (used.has(`[^${number}]`)) number += 1;
    // Decide alphabetically, because the order of the sides depends on who reconnects first.
    newLabels[first < second ? 1 : 0].set(label, `[^${number++}]`);
  }
  for (const side of sides) {
    for (const place of changed[side]) {
      const line = place.lines[side];
      const text = line?.text.replace(footnoteLabel, (label) => newLabels[side].get(label.toLowerCase()) ?? label);
      if (line === null || text === undefined || text === line.text) continue;
      place.lines[side] = { ...line, text };
      place.result = place.result.map((each) => ({ ...each, text, stamp }));
    }
  }
}

function labelsIn(line: string): string[] {
  return line.toLowerCase().match(footnoteLabel) ?? [];
}
