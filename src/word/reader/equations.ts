/** Converts Office Math to TeX. Keeps the structure and the characters, but not fonts, spacing or alignment. */
import { childAt, valueAt, type WordElement } from './xml.ts';

const accents: Readonly<Partial<Record<string, string>>> = {
  '\u0300': 'grave',
  '\u0301': 'acute',
  '\u0303': 'tilde',
  '\u0304': 'bar',
  '\u0305': 'bar',
  '\u0306': 'breve',
  '\u0307': 'dot',
  '\u0308': 'ddot',
  '\u030c': 'check',
  '\u20d7': 'vec',
};

/** `omitted`: the kind of tracked change to leave out. */
export function texOf(element: WordElement, omitted: 'ins' | 'del'): string {
  const parts = (name: string): string[] =>
    element.children.filter((child) => child.name === name).map((child) => texOf(child, omitted));
  const group = (name: string): string => `{${parts(name).join('')}}`;
  const script = (sign: string, name: string): string => (sign + group(name)).replace(/^.\{\}$/, '');
  const scripts = (): string => script('_', 'sub') + script('^', 'sup');
  const content = (): string => element.children.map((child) => texOf(child, omitted)).join('');
  const setting = (name: string): string | undefined => valueAt(element, `${element.name}Pr`, name);
  switch (element.name) {
    case omitted:
      return '';
    case 't':
    case 'delText':
      return escaped(element.text);
    case 'r':
      return childAt(element, 'rPr', 'nor') === undefined ? content() : `\\text{${content()}}`;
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
      return `\\sqrt[${parts('deg').join('')}]`.replace(/\[\]$/, '') + group('e');
    case 'nary':
      return escaped(setting('chr') ?? '∫') + scripts() + group('e');
    case 'd': {
      const inner = parts('e').join(escaped(setting('sepChr') ?? '|'));
      return `\\left${delimiter(setting('begChr') ?? '(')}${inner}\\right${delimiter(setting('endChr') ?? ')')}`;
    }
    case 'fName':
      return `\\operatorname{${content()}}`;
    case 'acc':
      return `\\${accents[setting('chr') ?? ''] ?? 'hat'}${group('e')}`;
    case 'bar':
      return (setting('pos') === 'top' ? '\\overline' : '\\underline') + group('e');
    case 'groupChr':
      return (setting('pos') === 'top' ? '\\overbrace' : '\\underbrace') + group('e');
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
      return content();
  }
}

const delimiter = (sign: string): string => (sign === '' ? '.' : sign === '‖' ? '\\Vert ' : escaped(sign));

const escaped = (text: string): string =>
  text
    .replace(/[\u200b\u2061-\u2064]/g, '')
    .replace(/\s/g, ' ')
    .replace(/[\\{}$%&#_]/g, (sign) => (sign === '\\' ? '\\backslash ' : `\\${sign}`));
