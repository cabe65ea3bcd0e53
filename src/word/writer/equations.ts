import { Math as Equation } from 'docx';
import { latexToMath } from 'docx/math';
import { xmlText } from './runs.ts';

/** The editor draws no longer formula either. */
const longestFormula = 10_000;
/** LibreOffice opens no file whose XML has more than 256 levels. The library needs two objects for each level. */
const deepestNesting = 300;

/** Returns null for TeX that Word has no equation for. */
export function equationOf(tex: string): Equation | null {
  if (tex.length > longestFormula) return null;
  try {
    const children = latexToMath(xmlText(tex));
    return nestsDeeperThan(deepestNesting, children) ? null : new Equation({ children });
  } catch {
    return null;
  }
}

function nestsDeeperThan(levels: number, value: unknown): boolean {
  if (typeof value !== 'object' || value === null) return false;
  return levels === 0 || Object.values(value).some((inner) => nestsDeeperThan(levels - 1, inner));
}
