/** Embeds the editor's maths fonts in an exported page. Only load this file for notes that may have formulas. */
import katex from 'katex';
import 'katex/dist/katex.css';
import rules from 'katex/dist/katex.min.css?raw';
import { katexOptions } from '../../../../src/markdown/formulas.ts';

const folder = '../../../../node_modules/katex/dist/';
const fonts = import.meta.glob<string>('../../../../node_modules/katex/dist/fonts/*.woff2', {
  query: '?inline',
  import: 'default',
  eager: true,
});

/** KaTeX's style sheet with its fonts inlined (370 kB). */
export const formulaStyle = rules.replace(
  /src:url\((fonts\/[\w-]+\.woff2)\)[^;}]*/g,
  (_sources, file: string) => `src:url(${fonts[folder + file] ?? ''})`,
);

/** Must resolve before `formulaWidth` is called. */
export async function loadFormulaFonts(): Promise<void> {
  const faces = [...document.fonts].filter(({ family }) => family.includes('KaTeX'));
  await Promise.allSettled(faces.map((face) => face.load()));
}

/** Measures the widest unbreakable part of a formula, in ems of the surrounding text. */
export function formulaWidth(tex: string): number {
  const fontSize = 10;
  const probe = document.createElement('div');
  Object.assign(probe.style, { position: 'fixed', visibility: 'hidden', fontSize: `${fontSize}px` });
  katex.render(tex, probe, katexOptions(true));
  document.body.append(probe);
  const widths = Array.from(probe.querySelectorAll('.katex-html > *'), (part) => part.getBoundingClientRect().width);
  probe.remove();
  return Math.max(0, ...widths) / fontSize;
}
