import type { Messages } from './en/index.ts';

/** The lab's instructions are written for a mouse. On a touch screen, this returns a copy in which they say “Tap”. */
export function forThisScreen(messages: Messages): Messages {
  if (!matchMedia('(pointer: coarse)').matches) return messages;
  return { ...messages, lab: reworded(messages.lab), stage: reworded(messages.stage) };
}

function reworded<Part>(part: Part): Part {
  if (typeof part === 'string')
    return part.replaceAll('Click', 'Tap').replaceAll('click', 'tap').replaceAll('点击', '点按') as Part;
  if (typeof part !== 'object' || part === null || Array.isArray(part)) return part;
  const entries = Object.entries(part as Record<string, unknown>);
  return Object.fromEntries(entries.map(([key, each]) => [key, reworded(each)])) as Part;
}
