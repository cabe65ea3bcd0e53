/** Finds the structure that TeX leaves unsaid and Word needs: lines, pairs of brackets, and the operands of sums. */
import { functionSign, isEquationTag, mathNode, nothing, type MathNode } from './mathml.ts';

const opening = ['(', '[', '{', '⟨', '⟦', '⌊', '⌈'];
const closing = [')', ']', '}', '⟩', '⟧', '⌋', '⌉'];
/** An empty bracket is invisible. */
const twoSided = ['|', '‖', ''];

/** Keeps the work for a row of sums linear. The rest of a longer operand follows the sum, and looks the same. */
const longestOperand = 40;

const tokens = ['mi', 'mn', 'mo', 'mtext'];
const groups = ['span', 'math', 'semantics', 'mrow', 'mstyle', 'mpadded', 'mtd'];
const scripts = ['msub', 'msup', 'msubsup', 'munder', 'mover', 'munderover'];

/** Returns the nodes that stand side by side. A pair of brackets is one `mfenced`, and several lines are one `mtable`. */
export function rowOf(nodes: readonly MathNode[]): MathNode[] {
  const lines = linesOf(nodes.flatMap(ungrouped));
  if (lines.length <= 1) return withPairs(withWholeNames(withTagLast(lines.flat())));
  const rows = lines.map((children) => mathNode('mtr', { children: [mathNode('mtd', { children })] }));
  return [mathNode('mtable', { children: rows })];
}

/** Returns the content of each cell of an `mtr`. A tag moves to the last cell. */
export function cellsOf(row: MathNode): MathNode[][] {
  // The cells with a class are empty. They leave room for a number that a style sheet counts.
  const cells = row.children.filter((cell) => cell.attributes.class === undefined).map(ungrouped);
  const untagged = cells.map((cell) => cell.filter((node) => !isEquationTag(node)));
  untagged.at(-1)?.push(...cells.flat().filter(isEquationTag));
  return untagged;
}

/** Returns the nodes that belong into the one at `index`: `a b` of `\sum a b + c`, and `x` of `\sin x \cos y`. */
export function operandAt(row: readonly MathNode[], index: number): MathNode[] {
  const node = row[index] ?? nothing;
  if (!isLargeOperator(node) && !isFunction(node)) return [];
  const rest = row.slice(index + 1, index + 1 + longestOperand);
  const endsOperand = (next: MathNode, at: number) =>
    endsProduct(next) || (at > 0 && isFunction(node) && isFunction(next));
  const end = rest.findIndex(endsOperand);
  return end === -1 ? rest : rest.slice(0, end);
}

/** LibreOffice drops other large operators, such as ⋃. So these stay signs with limits. */
export const isLargeOperator = (node: MathNode): boolean => /^[∑∏∐∫∬∭∮∯∰]$/.test(baseOf(node).text);

function isFunction(node: MathNode): boolean {
  const base = baseOf(node);
  return (base.children.at(-1) ?? base).text.endsWith(functionSign);
}

function endsProduct(node: MathNode): boolean {
  const { name, text } = baseOf(node);
  return isEquationTag(node) || (name === 'mo' && !/^[⋅×∗∘⊗!|‖]$/.test(text) && !isLargeOperator(node));
}

/** Returns a node without its scripts: the `∑` of `\sum_i`. */
function baseOf(node: MathNode): MathNode {
  return scripts.includes(node.name) ? (node.children[0] ?? nothing) : node;
}

function ungrouped(node: MathNode): MathNode[] {
  if (isEquationTag(node)) return [node];
  if (tokens.includes(node.name) && node.text !== '') return [{ ...node, text: signOf(node) }];
  if (!tokens.includes(node.name) && !groups.includes(node.name)) return [node];
  return fenced(node) ?? node.children.flatMap(ungrouped);
}

/** KaTeX writes each bar as the relation "divides" or "is parallel to", around which Word leaves a gap. */
function signOf({ name, attributes, text }: MathNode): string {
  const isRelation = name === 'mo' && attributes.fence === undefined && attributes.stretchy === undefined;
  return isRelation ? text : text.replaceAll('∣', '|').replaceAll('∥', '‖');
}

/** Reads the `mrow` of `\left( … \right)`. Returns null for other groups, and for odd brackets as in `\left] 0, 1 \right[`. */
function fenced({ name, children }: MathNode): [MathNode] | null {
  const [open, close] = [fenceOf(children[0]), fenceOf(children.at(-1))];
  if (name !== 'mrow' || children.length < 2 || open + close === '') return null;
  if (!isPair(open, close)) return null;
  const inner = children.slice(open === '' ? 0 : 1, close === '' ? undefined : -1);
  return [mathNode('mfenced', { attributes: { open, close }, children: inner })];
}

/** LibreOffice knows each bracket only on its usual side, and those that round only with each other. */
function isPair(open: string, close: string): boolean {
  const areInOrder = [...opening, ...twoSided].includes(open) && [...closing, ...twoSided].includes(close);
  return areInOrder && /[⌊⌈]/.test(open) === /[⌋⌉]/.test(close);
}

/** A fence with a size is a `\bigl(`, whose partner can be anywhere. */
function fenceOf(node = nothing): string {
  return node.attributes.fence === 'true' && node.attributes.minsize === undefined ? signOf(node) : '';
}

function linesOf(nodes: readonly MathNode[]): MathNode[][] {
  const lines: MathNode[][] = [[]];
  for (const node of nodes) {
    if (node.attributes.linebreak === 'newline') lines.push([]);
    else lines.at(-1)?.push(node);
  }
  return lines.filter((line) => line.length > 0);
}

function withTagLast(nodes: readonly MathNode[]): MathNode[] {
  return [...nodes.filter((node) => !isEquationTag(node)), ...nodes.filter(isEquationTag)];
}

/** Joins the letters of `\mathrm{Var}`, and the name of a function with its sign. */
function withWholeNames(nodes: readonly MathNode[]): MathNode[] {
  const isUpright = ({ attributes, text }: MathNode) => attributes.mathvariant === 'normal' && /^[a-z]+$/i.test(text);
  const row: MathNode[] = [];
  for (const node of nodes) {
    const last = row.at(-1);
    const continues = last?.name === 'mi' && (node.text === functionSign || (isUpright(last) && isUpright(node)));
    if (continues) row[row.length - 1] = { ...last, text: last.text + node.text };
    else if (node.text !== functionSign) row.push(node);
  }
  return row;
}

/** In `(a+b)^2`, TeX raises only the `)`. Here the pair gets the scripts. Unlike brackets are a pair too, as in `[0, 1)`. */
function withPairs(nodes: readonly MathNode[]): MathNode[] {
  const row: MathNode[] = [];
  const starts: number[] = [];
  for (const node of nodes) {
    const base = baseOf(node);
    const start = base.name === 'mo' && closing.includes(base.text) ? starts.pop() : undefined;
    if (start === undefined || !isPair(row[start]?.text ?? '', base.text)) {
      if (node.name === 'mo' && opening.includes(node.text)) starts.push(row.length);
      row.push(node);
      continue;
    }
    const [open = nothing, ...children] = row.splice(start);
    const attributes = { open: open.text, close: base.text, stretchy: open.attributes.stretchy };
    const pair = mathNode('mfenced', { attributes, children });
    row.push(base === node ? pair : { ...node, children: [pair, ...node.children.slice(1)] });
  }
  return row;
}
