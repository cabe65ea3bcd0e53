/** The same formula can be written in many ways, and comes back from Word in another. Equal formulas get equal keys. */
import { texOf } from '../reader/equations.ts';
import { localName, type WordElement } from '../reader/xml.ts';
import { equationOf } from '../writer/equations/equation.ts';
import type { OfficeMath } from '../writer/equations/omml.ts';

/** Returns the key of TeX that was read from a Word file. It ignores the spacing, and how the text is split into runs. */
export const keyOfImported = (tex: string): string =>
  tex
    .replace(/\\(?:;|qquad|left\.?|right\.?)|\s/g, '')
    .replace(/\\text\{([^{}]*)\}/g, '$1')
    .replace(/\\operatorname\{([^{}]*)\}/g, '$1')
    .replace(/(\\(?:math[a-z]+|boldsymbol))\{([^{}\\]*)\}/g, (_, font: string, letters: string) =>
      letters.replace(/./gu, `${font}{$&}`),
    )
    .replaceAll('−', '-');

/** Returns the key that a formula has after an export and an import, or null if it is exported as text. */
export function keyOfExported(tex: string): string | null {
  const equation = equationOf(tex);
  if (equation === null) return null;
  return keyOfImported(texOf(elementOf(equation), { omitted: 'ins', isHidden: () => false, reportUnknown() {} }));
}

function elementOf({ name, attributes = {}, children }: OfficeMath): WordElement {
  return {
    name: localName(name),
    attributes: Object.fromEntries(Object.entries(attributes).map(([key, value]) => [localName(key), String(value)])),
    children: children.filter((child) => typeof child !== 'string').map(elementOf),
    text: children.filter((child) => typeof child === 'string').join(''),
  };
}
