/** Long notes for the window's commands. Most are a single block, which is the hardest case for the parser. */
import type { Inputs } from '../inputs.ts';

/** Makes 200 kB at ten times the usual size. */
const usualLength = 20_000;

/** Returns a note in which every line, or sentence, starts with `label`. */
type LongNote = (inputs: Inputs, label: string) => string;

const fill = (inputs: Inputs, piece: (number: number) => string): string => inputs.longText(piece, usualLength);

function phrase({ prose, random }: Inputs): string {
  const words = prose.words(2);
  const last = random.chance(0.8)
    ? words
    : random.pick([`*${words}*`, `\`${words}\``, `[${words}](https://example.org)`]);
  return `${prose.words(2 + random.below(4))} ${last}`;
}

export const longNotes = {
  paragraphs: (inputs, label) => fill(inputs, () => `${label}${phrase(inputs)}.\n\n`),
  list: (inputs, label) => fill(inputs, () => `- ${label}${phrase(inputs)}\n`),
  /** One item with all the others nested below it, up to three levels deep. */
  tasks(inputs, label) {
    let depth = 0;
    return `- Plan\n${fill(inputs, () => {
      depth = 1 + inputs.random.below(Math.min(3, depth + 1));
      return `${'  '.repeat(depth)}- [${inputs.random.pick([' ', 'x'])}] ${label}${phrase(inputs)}\n`;
    })}`;
  },
  quote: (inputs, label) => fill(inputs, () => `> ${label}${phrase(inputs)}\n`),
  /** A single paragraph without a line break. */
  line: (inputs, label) => fill(inputs, () => `${label}${phrase(inputs)}, ${inputs.prose.words(12)}. `).trim(),
  table(inputs, label) {
    const row = (): string =>
      `| ${label}${phrase(inputs)} | ${inputs.prose.words(2)} | ${inputs.random.below(900)} |\n`;
    return `| What | Where | Cost |\n| --- | --- | --- |\n${fill(inputs, row)}`;
  },
  commented: (inputs, label) =>
    fill(inputs, (number) => {
      const comment = `{>>Bo · 2027-01-04T10:00:00Z · ${(0x100000 + number).toString(16)}: Is this right?<<}`;
      return `- ${label}${inputs.prose.words(12)} {==${inputs.prose.words(2)}==}${comment} ${phrase(inputs)}\n`;
    }),
} satisfies Record<string, LongNote>;
