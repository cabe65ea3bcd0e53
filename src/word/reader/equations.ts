/** Converts Office Math to TeX. Keeps the structure and the characters, but not sizes, colours or alignment. */
import { isMarker, isWrapper } from './markup.ts';
import { decodeSymbolText, insertedSymbol } from './symbols.ts';
import { childAt, findAll, isOn, valueAt, type WordElement } from './xml.ts';

interface EquationContext {
  /** The kind of tracked change to leave out. */
  readonly omitted: 'ins' | 'del';
  readonly isInArray?: boolean;
  isHidden(run: WordElement): boolean;
  reportUnknown(): void;
}

const table = (entries: Record<string, string>): ReadonlyMap<string | undefined, string> =>
  new Map(Object.entries(entries));

const accents = table({
  '\u0300': '\\grave',
  '\u0301': '\\acute',
  '\u0302': '\\hat',
  '\u0303': '\\tilde',
  '\u0304': '\\bar',
  '\u0305': '\\bar',
  '\u0306': '\\breve',
  '\u0307': '\\dot',
  '\u0308': '\\ddot',
  '\u030a': '\\mathring',
  '\u030c': '\\check',
  '\u0332': '\\underline',
  '\u033f': '\\overset{=}',
  '\u20d0': '\\overleftharpoon',
  '\u20d1': '\\overrightharpoon',
  '\u20d6': '\\overleftarrow',
  '\u20d7': '\\vec',
  '\u20db': '\\dddot',
  '\u20e1': '\\overleftrightarrow',
});
/** Maths alphabets are preserved because they carry meaning: ℝ and a bold R are different symbols from R. */
const alphabets = table({
  'double-struck': '\\mathbb',
  script: '\\mathcal',
  fraktur: '\\mathfrak',
  b: '\\mathbf',
  bi: '\\boldsymbol',
});
/**
 * TeX commands for special characters. `|` needs one because a Markdown table would escape it to `\|`, which TeX draws
 * as a double bar.
 */
const mathCommands = table({
  '\\': 'backslash ',
  '~': 'sim ',
  '|': 'vert ',
  '‖': 'Vert ',
  '^': 'text{\\textasciicircum}',
});
const textCommands = table({
  '\\': 'textbackslash{}',
  '~': 'textasciitilde{}',
  '|': 'textbar{}',
  '‖': 'textbardbl{}',
  '^': 'textasciicircum{}',
});
const plainGroups = ['oMath', 'e', 'num', 'den', 'sub', 'sup', 'deg', 'lim', 'func', 'box', 'commentReference'];

export function texOf(element: WordElement, context: EquationContext): string {
  const property = (name: string): WordElement | undefined => childAt(element, `${element.name}Pr`, name);
  const setting = (name: string): string | undefined => valueAt(property(name));
  const inner = element.name === 'eqArr' ? { ...context, isInArray: true } : context;
  const parts = (name: string): string[] =>
    element.children.filter((child) => child.name === name).map((child) => texOf(child, inner));
  const argument = (name: string): string => (isOn(property(`${name}Hide`)) ? '' : parts(name).join(''));
  const group = (name: string): string => `{${argument(name)}}`;
  const script = (sign: string, name: string): string => (sign + group(name)).replace(/^.\{\}$/, '');
  const scripts = (): string => script('_', 'sub') + script('^', 'sup');
  const content = (): string => element.children.map((child) => texOf(child, inner)).join('');
  if (isMarker(element.name)) return '';
  // A reviewer has added or removed this structure around its content.
  if (childAt(property('ctrlPr'), context.omitted) !== undefined) return content();
  switch (element.name) {
    case context.omitted:
      return '';
    case 'r':
      return childAt(element, context.omitted) !== undefined || context.isHidden(element)
        ? ''
        : runTex(element, context);
    case 'f':
      return setting('type') === 'noBar'
        ? `{${group('num')}\\atop${group('den')}}`
        : `\\frac${group('num')}${group('den')}`;
    case 'sSub':
    case 'sSup':
    case 'sSubSup':
      return group('e').replace(/^\{(\w)\}$/, '$1') + scripts();
    case 'sPre':
      return `{}${scripts()}${group('e')}`;
    case 'rad':
      return `\\sqrt[${argument('deg')}]`.replace(/\[\]$/, '') + group('e');
    case 'nary':
      return escaped(setting('chr') ?? '∫') + scripts() + group('e');
    case 'd':
      return delimited(
        setting('begChr') ?? '(',
        parts('e').join(escaped(setting('sepChr') ?? '|')),
        setting('endChr') ?? ')',
      );
    case 'fName':
      return `\\operatorname{${content()}}`;
    case 'acc': {
      const sign = setting('chr') ?? '\u0302';
      return (accents.get(sign) ?? `\\overset{${escaped(sign)}}`) + group('e');
    }
    case 'bar':
      return (setting('pos') === 'top' ? '\\overline' : '\\underline') + group('e');
    case 'groupChr': {
      const side = setting('pos') === 'top' ? '\\over' : '\\under';
      const sign = setting('chr') ?? '⏟';
      return side + (/[⏞⏟︷︸]/.test(sign) ? 'brace' : `set{${escaped(sign)}}`) + group('e');
    }
    case 'borderBox': {
      const isStruck = ['strikeH', 'strikeV', 'strikeBLTR', 'strikeTLBR'].some((name) => isOn(property(name)));
      return (isStruck ? '\\cancel' : '\\boxed') + group('e');
    }
    case 'phant':
      return property('show') === undefined || isOn(property('show')) ? content() : '\\;';
    case 'limLow':
      return `\\underset${group('lim')}${group('e')}`;
    case 'limUpp':
      return `\\overset${group('lim')}${group('e')}`;
    case 'm':
    case 'eqArr':
      return `\\begin{matrix}${[...parts('mr'), ...parts('e')].join('\\\\ ')}\\end{matrix}`;
    case 'mr':
      return parts('e').join('&');
    default:
      if (!plainGroups.includes(element.name) && !isWrapper(element.name)) context.reportUnknown();
      return content();
  }
}

function runTex(run: WordElement, { isInArray = false }: EquationContext): string {
  const property = (name: string): WordElement | undefined => findAll(run, name)[0];
  const pieces = findAll(run, 't', 'delText', 'sym', 'br', 'tab').map((piece) => {
    if (piece.name === 'br' || piece.name === 'tab') return ' ';
    return piece.name === 'sym' ? insertedSymbol(piece) : decodeSymbolText(piece.text, property('rFonts'));
  });
  const text = pieces.join('');
  if (isOn(property('nor'))) return `\\text{${escaped(text, textCommands)}}`;
  // In an array, `&` aligns the rows, and `#` precedes the number of the equation.
  const columns = isInArray && !isOn(property('lit')) ? text.replaceAll('&', '').split('#') : [text];
  // TeX ignores ordinary spaces, which would turn “1 2” into “12”.
  const tex = columns
    .map((column) =>
      column
        .split(/\s+/)
        .map((word) => escaped(word))
        .join('\\;'),
    )
    .join('\\qquad ');
  const alphabet = alphabets.get(valueAt(property('scr'))) ?? alphabets.get(valueAt(property('sty')));
  return alphabet === undefined ? tex : `${alphabet}{${tex}}`;
}

/** Wraps content in brackets, using `\left` and `\right` only for those that TeX can stretch. It rejects any others. */
function delimited(open: string, content: string, close: string): string {
  const [left = '', right = ''] = [open, close].map((sign) =>
    sign.normalize('NFKC').replace('\u3008', '⟨').replace('\u3009', '⟩'),
  );
  if (![left, right].every((sign) => /^[()[\]{}|‖⟨⟩⌊⌋⌈⌉]?$/.test(sign)))
    return escaped(left) + content + escaped(right);
  return `\\left${escaped(left) || '.'}${content}\\right${escaped(right) || '.'}`;
}

/** Escapes text for TeX, dropping the grouping brackets 〖 and 〗, which Word does not draw. */
const escaped = (text: string, commands = mathCommands): string =>
  text
    .replace(/[\u200b\u2061-\u2064〖〗]/g, '')
    .replace(/\s/g, ' ')
    .replace(/[\\{}$%&#_~|‖^]/g, (sign) => `\\${commands.get(sign) ?? sign}`);
