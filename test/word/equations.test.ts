import { decodeXML } from 'entities/decode';
import { describe, expect, it } from 'vitest';
import { exported } from './support/exported.ts';
import { elementsIn, valuesIn } from './support/word-parts.ts';

const tex = String.raw;

/**
 * Returns an equation in shorthand: `name{…}` is an element, `"…"` a run that LibreOffice quotes, and `◌` an invisible
 * operand.
 */
async function outlineOf(formula: string): Promise<string> {
  const [equation = ''] = elementsIn((await exported(`$$\n${formula}\n$$`)).body, 'm:oMath');
  const outline = equation
    .replace(/<m:r>(.*?)<m:t .*?>(.*?)<\/m:t><\/m:r>/g, (_run, look: string, text: string) =>
      /m:lit|m:nor/.test(look) ? `"${text}" ` : `${text} `,
    )
    .replace(/<(m:\w+Pr)>.*?<\/\1>/g, (settings) => valuesIn(settings, 'm:(?:begC|endC|c)hr', 'm:val').join(''))
    .replace(/<\/?m:oMath>|<m:\w+\/>/g, '')
    .replace(/<m:(?:e|(\w+))>/g, '$1{')
    .replace(/ ?<\/m:\w+>/g, '} ');
  return decodeXML(outline).replace(/\s+/g, ' ').replaceAll(' }', '}').replaceAll('\u200b', '◌').trim();
}

describe('an equation', () => {
  it.each([
    ['attaches an exponent to a whole bracketed group', '(a+b)^2', 'sSup{{d{(){a + b}}} sup{2}}'],
    ['pairs mismatched brackets', '[0,1)', 'd{[){0 , 1}}'],
    ['quotes unpaired brackets', tex`\left]a\right[`, '"]" a "["'],
    ['supports a bracket on one side only', tex`\left.a\right|`, 'd{|{a}}'],
    ['quotes characters that LibreOffice treats as commands', tex`|x|/5\%`, '"|" x "|" "/" 5 "%"'],
    ['keeps adjacent variables separate', 'in', 'i n'],
    ['keeps a multi-letter name together', tex`\mathrm{Var}`, '"Var"'],
    ['replaces a quotation mark that would end quoted text', tex`\text{a"b}`, '"a”b"'],
    ['adds invisible operands where an operator lacks one', '=a<<b+', '◌ = a < ◌ < b + ◌'],
    ['supports mathematical alphabets', tex`\R\mathbf{x}\boldsymbol\epsilon`, '"ℝ" "𝐱" "𝝐"'],
    ['uses a whole product as the operand of a sum', tex`\sum_i ab+c`, 'nary{∑sub{i} {a b}} + c'],
    ['keeps the union symbol', tex`\bigcup_i A`, 'limLow{{⋃} lim{i}} A'],
    ['supports functions', tex`\sin x\cos y`, 'func{fName{"sin"} {x}} func{fName{"cos"} {y}}'],
    ['supports accents and roots', tex`\hat a\sqrt[3]b`, 'acc{\u0302{a}} rad{deg{3} {b}}'],
    ['continues after a space', tex`a\quad\large b`, 'a " " b'],
    ['supports multiple lines', tex`a\\b`, 'm{mr{{a}} mr{{b}}}'],
    ['ends a row with its tag', tex`\begin{align*}\tag1 a&=b\end{align*}`, 'm{mr{{a} {"" ◌ = b " " "(1)"}}}'],
  ])('%s', async (_claim, formula, outline) => {
    expect(await outlineOf(formula)).toBe(outline);
  });

  it.each([
    ['a link', tex`\href{https://example.org}{a}`],
    ['too many columns', tex`\begin{matrix}${'a&'.repeat(65)}\end{matrix}`],
    ['too much nesting', '('.repeat(130) + ')'.repeat(130)],
  ])('is exported as TeX source if it has %s', async (_name, formula) => {
    expect((await exported(`$${formula}$`)).lost).toEqual({ formulas: 1 });
  });
});
