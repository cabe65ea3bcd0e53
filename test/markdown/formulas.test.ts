import katex from 'katex';
import { describe, expect, it } from 'vitest';
import { prepareTex, katexOptions } from '../../src/markdown/formulas.ts';

const tex = String.raw;

function drawnText(formula: string): string {
  const html = katex.renderToString(prepareTex(formula)!, { ...katexOptions(true), output: 'html' });
  return html.replace(/<[^>]*>|[\s\u200b]/g, '');
}

describe('a formula', () => {
  it('can be a long derivation', () => {
    expect(drawnText(tex`\begin{aligned}${tex`&\implies x\,y\\`.repeat(200)}\end{aligned}`)).toBe('⟹xy'.repeat(200));
  });

  it.each([
    [tex`E \label{eq:mass_1} \tag{1}`, 'E(1)'],
    [tex`\eqref{mass_1}`, '(mass_1)'],
    [tex`\require{cancel} \mbox{if}`, 'if'],
    [tex`\begin{eqnarray}a&=&b\end{eqnarray}`, 'a=b'],
    [tex`\begin{multline*}a\\+b\end{multline*}`, 'a+b'],
    [tex`e^\sqrt{x}`, 'ex'],
    [tex`\Set{x | |x| = 1}`, '{x∣∣x∣=1}'],
    [tex`\begin{gathered}P@k\\R@k\end{gathered}`, 'P@kR@k'],
    [tex`\begin{CD}A\\@|\\B@.\end{CD}`, 'AB'],
  ])('can be written for MathJax: %s', (formula, text) => {
    expect(drawnText(formula)).toBe(text);
  });

  it.each(['abs', 'absolutevalue', 'norm', 'pqty', 'bqty', 'Bqty', 'vqty'])(
    'renders the argument of a nested \\%s only once, in every size',
    (command) => {
      for (const size of ['', '*', '\\Big']) {
        expect(drawnText(`\\${command}${size}{`.repeat(3) + 'x}}}')).toMatch(/^[^a-z]*x[^a-z]*$/);
      }
    },
  );

  it.each([
    tex`\def\a{\a\a}\a`,
    tex`\tag@literal{x}`,
    tex`\@sized()xy`,
    tex`\expandafter\TextOrMath\nonumber`,
    '{'.repeat(51),
  ])('is not rendered if rendering might not terminate: %s', (formula) => {
    expect(prepareTex(formula)).toBeNull();
  });
});
