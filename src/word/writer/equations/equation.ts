/** Converts TeX to a Word equation, using only constructs that LibreOffice can also read. */
import { mathmlOf, emptyMathNode, type MathNode } from './mathml.ts';
import { element, elementWith, settingsOf, type OfficeMath } from './omml.ts';
import { mathCellsOf, isLargeOperator, operandAt, mathRowOf } from './rows.ts';
import { blank, emptyText, needsOperands, runsOf, mathSpaceOf } from './signs.ts';

/** Returns null if Word cannot represent the formula. */
export function equationOf(tex: string): OfficeMath | null {
  try {
    const formula = mathmlOf(tex);
    return formula && argument('oMath', formula);
  } catch {
    return null; // invalid, too large or nested too deeply
  }
}

const largestMatrix = { rows: 256, columns: 64 };

/** The combining marks for KaTeX's accents. LibreOffice draws any other as an acute, so those become limits. */
const accents: Readonly<Partial<Record<string, string>>> = {
  ˋ: '\u0300',
  ˊ: '\u0301',
  '^': '\u0302',
  '~': '\u0303',
  ˉ: '\u0305',
  '˘': '\u0306',
  '˙': '\u0307',
  '¨': '\u0308',
  '˚': '\u030a',
  ˇ: '\u030c',
  '→': '\u20d7',
  '\u20d7': '\u20d7',
};

/** Writes nodes as a part of a construct, such as the numerator `num`. */
function argument(name: string, ...nodes: MathNode[]): OfficeMath {
  return element(name, ...writeRow(mathRowOf(nodes)));
}

/** Never returns an empty row. */
function writeRow(row: readonly MathNode[]): OfficeMath[] {
  const written: OfficeMath[] = [];
  let hasOperand = false;
  for (let index = 0; index < row.length; index += 1) {
    const node = row[index] ?? emptyMathNode;
    const operand = operandAt(row, index);
    index += operand.length;
    const parts = write(node, operand);
    if (needsOperands(node) && !hasOperand) written.push(blank());
    written.push(...parts);
    if (parts.length > 0) hasOperand = !needsOperands(node);
  }
  return hasOperand ? written : [...written, blank()];
}

function write(node: MathNode, operand: readonly MathNode[]): OfficeMath[] {
  if (isLargeOperator(node)) return [largeOperation(node, operand)];
  if (operand.length === 0) return writeAlone(node);
  return [element('func', element('fName', ...writeAlone(node)), element('e', ...writeRow(operand)))];
}

function writeAlone(node: MathNode): OfficeMath[] {
  const { name, attributes, children } = node;
  const [first = emptyMathNode, second = emptyMathNode, third = emptyMathNode] = children;
  switch (name) {
    case 'mi':
    case 'mn':
    case 'mo':
    case 'mtext':
      return runsOf(node);
    case 'mspace':
      return mathSpaceOf(node);
    case 'mfenced': {
      const { open = '', close = '', stretchy } = attributes;
      const brackets = { begChr: open, endChr: close, ...(stretchy === 'false' && { grow: 0 }) };
      return [elementWith('d', brackets, argument('e', ...children))];
    }
    case 'mfrac': {
      const type = Number.parseFloat(attributes.linethickness ?? '1') === 0 ? 'noBar' : 'bar';
      const fraction = elementWith('f', { type }, argument('num', first), argument('den', second));
      return [type === 'bar' ? fraction : unit([fraction])];
    }
    case 'msqrt':
      return [elementWith('rad', { degHide: 1 }, element('deg'), argument('e', ...children))];
    case 'mroot':
      return [element('rad', argument('deg', second), argument('e', first))];
    case 'msub':
      return [element('sSub', argument('e', first), argument('sub', second))];
    case 'msup':
      return [element('sSup', argument('e', first), argument('sup', second))];
    case 'msubsup':
      return [element('sSubSup', argument('e', first), argument('sub', second), argument('sup', third))];
    case 'munder':
      return [stacked('bot', node)];
    case 'mover':
      return [stacked('top', node)];
    case 'munderover':
      return [element('limUpp', element('e', stacked('bot', node)), argument('lim', third))];
    case 'mtable':
      return [matrix(node)];
    case 'menclose':
      return [enclosure(node)];
    case 'mphantom':
      // LibreOffice skips phantoms, so add a blank operand.
      return [elementWith('phant', { show: 0 }, argument('e', ...children)), blank()];
    default:
      return writeRow(mathRowOf(children));
  }
}

function largeOperation({ name, children, text }: MathNode, operand: readonly MathNode[]): OfficeMath {
  const [sign, ...limits] = children;
  const [lower, upper] = name === 'msup' || name === 'mover' ? [undefined, ...limits] : limits;
  const settings = {
    chr: sign?.text ?? text,
    limLoc: /under|over/.test(name) ? 'undOvr' : 'subSup',
    subHide: Number(lower === undefined),
    supHide: Number(upper === undefined),
  };
  const limit = (side: string, node?: MathNode): OfficeMath => (node ? argument(side, node) : element(side));
  return elementWith('nary', settings, limit('sub', lower), limit('sup', upper), element('e', ...writeRow(operand)));
}

/** Puts an accent, a line, a brace or a limit above or below a base. */
function stacked(
  pos: 'top' | 'bot',
  { attributes, children: [base = emptyMathNode, mark = emptyMathNode] }: MathNode,
): OfficeMath {
  const accent = attributes.accent === 'true' ? accents[mark.text] : undefined;
  if (accent !== undefined) return elementWith('acc', { chr: accent }, argument('e', base));
  if (mark.text === '‾') return elementWith('bar', { pos }, argument('e', base));
  // LibreOffice would read the `~` of `\utilde` as a space.
  if (mark.attributes.stretchy === 'true' && mark.text !== '~') {
    const vertJc = pos === 'top' ? 'bot' : 'top';
    return elementWith('groupChr', { chr: mark.text, pos, vertJc }, argument('e', base));
  }
  const row = mathRowOf([base]);
  const content = writeRow(row);
  const isOnePiece = content.length === 1 && !row.some(takesNoLimit);
  const whole = isOnePiece ? content : [unit(content)];
  return element(pos === 'top' ? 'limUpp' : 'limLow', element('e', ...whole), argument('lim', mark));
}

/**
 * Whether a base needs grouping before it can take a limit. LibreOffice would otherwise attach the limit to a
 * denominator or operand, or reject a second one. Braces are exempt, since they expect a label.
 */
function takesNoLimit({ children }: MathNode): boolean {
  return children.length > 0 && !/^[⏞⏟]$/.test(children[1]?.text ?? '');
}

/** Invisible brackets. Without them, LibreOffice groups the content with its neighbours. */
function unit(content: readonly OfficeMath[]): OfficeMath {
  return elementWith('d', { begChr: '', endChr: '' }, element('e', ...content));
}

/**
 * Writes a matrix. Also used for aligned equations, because Word's own construct for those needs `&`, which LibreOffice
 * shows as ∧.
 */
function matrix({ attributes, children }: MathNode): OfficeMath {
  const rows = children.map(mathCellsOf);
  const width = Math.max(1, ...rows.map((cells) => cells.length));
  if (rows.length > largestMatrix.rows || width > largestMatrix.columns) throw new RangeError('Too large for Word.');
  if (rows.length === 0) return blank();
  const forEachColumn = (make: (column: number) => OfficeMath) => Array.from({ length: width }, (_, at) => make(at));
  const alignments = attributes.columnalign?.match(/left|center|right/g) ?? [];
  const columns = forEachColumn((column) => elementWith('mc', { count: 1, mcJc: alignments[column] ?? 'center' }));
  // The two sides of `a &= b` have no gap. Rule 3 makes the gap exact.
  const hasNoGap = attributes.columnspacing === '0em';
  const settings = settingsOf({ plcHide: 1, ...(hasNoGap && { cGpRule: 3, cGp: 0 }) });
  return element(
    'm',
    element('mPr', ...settings, element('mcs', ...columns)),
    ...rows.map((cells) =>
      element('mr', ...forEachColumn((column) => cellOf(cells[column] ?? [], alignments[column]))),
    ),
  );
}

function cellOf(nodes: readonly MathNode[], alignment: string | undefined): OfficeMath {
  return element('e', ...(alignment === 'left' ? [emptyText()] : []), ...writeRow(mathRowOf(nodes)));
}

/** Writes `\boxed`, `\cancel`, and the outer rules of an array. */
function enclosure({ attributes, children }: MathNode): OfficeMath {
  const notations = attributes.notation?.split(' ') ?? [];
  const has = (notation: string): number => Number(notations.includes(notation));
  const lacks = (side: string): number => Number(!notations.includes(side) && !notations.includes('box'));
  const lines = {
    hideTop: lacks('top'),
    hideBot: lacks('bottom'),
    hideLeft: lacks('left'),
    hideRight: lacks('right'),
    strikeH: has('horizontalstrike'),
    strikeBLTR: has('updiagonalstrike'),
    strikeTLBR: has('downdiagonalstrike'),
  };
  return elementWith('borderBox', lines, argument('e', ...children));
}
