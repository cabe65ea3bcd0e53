/**
 * Computes the text of Word fields. Most store their displayed result, but Word derives the rest from their instruction
 * or form data.
 */
import { symbolOf } from './symbols.ts';
import { childAt, findAll, isOn, valueAt, type WordElement } from './xml.ts';

export interface WordField {
  instruction: string;
  /** Whether the instruction has ended. Until then, the result of a nested field is part of the instruction. */
  isSeparated: boolean;
  hasResult: boolean;
  /** The `ffData` of a form field. */
  readonly form?: WordElement | undefined;
}

/** Fields that show nothing, or for which an empty result is normal. */
const blankFields = /^(?:$|(?:ADDIN|ADVANCE|ASK|FORMTEXT|HYPERLINK|IF|PRIVATE|RD|SET|TA|TC|XE)\b|SEQ\b.*\\h)/i;

/** Returns the text of a field without a stored result, or null if we cannot compute it. */
export function computedResult({ instruction: untrimmed, form }: WordField): string | null {
  const box = childAt(form, 'checkBox');
  if (box !== undefined) return isOn(childAt(box, 'checked') ?? childAt(box, 'default')) ? '☒' : '☐';
  const list = childAt(form, 'ddList');
  if (list !== undefined) {
    const chosen = Number(valueAt(list, 'result') ?? valueAt(list, 'default') ?? 0);
    return valueAt(findAll(list, 'listEntry')[chosen]) ?? null;
  }

  const instruction = untrimmed.replace(/\\\* *\w+/g, '').trim();
  const [name = '', argument = '', ...rest] = instruction.split(/\s+/);
  switch (name.toUpperCase()) {
    case 'SYMBOL': {
      const [, quoted, bare] = /\\f\s*(?:"([^"]*)"|(\w+))/.exec(instruction) ?? [];
      const font = quoted ?? bare;
      return font === undefined ? null : symbolOf(font, Number(argument));
    }
    case 'MACROBUTTON':
    case 'GOTOBUTTON':
      return rest.join(' ');
    case 'EQ':
      return enclosedCharacter(argument + rest.join(''));
    default:
      return blankFields.test(instruction) ? '' : null;
  }
}

/**
 * Converts an overstrike field, which Chinese forms use to tick a box or circle a number by printing one character over
 * another.
 */
function enclosedCharacter(switches: string): string | null {
  const [, frame, content = ''] = /^\\o(?:\\ac)?\(([□○]),([^\\()]+)\)$/i.exec(switches) ?? [];
  if (frame === '○') return `(${content})`;
  return /^[√✓✔]$/.test(content) ? '☑' : /^[×✗]$/.test(content) ? '☒' : null;
}
