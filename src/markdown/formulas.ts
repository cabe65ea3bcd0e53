/** The KaTeX options and TeX preprocessing shared by the editor and all exports. */

export const longestFormula = 10_000;
/** The maximum brace depth. KaTeX takes more than 20 s on thousands of nested braces. */
const deepestBraces = 50;
/**
 * Matches macro definitions, which we reject because macros that call each other can expand 500 characters into
 * megabytes. `\expandafter` can take a definition out of one of KaTeX's own macros.
 */
const definesMacro = /\\([gex]?def|(future)?let|(new|renew|provide)command|expandafter)(?![a-zA-Z])/;
/** Matches internal commands such as `\tag@literal`, some of which define macros or repeat an argument, but not `\\P@k`. */
const usesInternals = /(?<!\\)(\\\\)*\\([a-zA-Z]*@[a-z]|verb\*?\\)/;

/** KaTeX infers a macro's arity from the arguments it uses, so the macro has to mention the one it discards. */
const withoutArgument = '\\@firstoftwo{}{#1}';

/** LaTeX and MathJax commands that KaTeX lacks, but that occur in notes from Typora and Obsidian. */
const commands = {
  '\\label': withoutArgument,
  '\\require': withoutArgument,
  '\\cline': withoutArgument,
  '\\hfill': '',
  '\\mbox': '\\text{#1}',
  '\\textsl': '\\textit{#1}',
  '\\mathup': '\\mathrm{#1}',
  '\\nicefrac': '{{}^{#1}\\!/_{#2}}',
  '\\sfrac': '\\nicefrac',
  '\\overparen': '\\overgroup',
  '\\underparen': '\\undergroup',
  '\\iiiint': '\\iint\\!\\!\\!\\iint',
  '\\iddots': '\u22f0',
  '\\euro': '\\text{\u20ac}',
};

/**
 * Replacements for the brackets of the physics package. KaTeX's own starred forms repeat their argument, so each level
 * of nesting would double the work.
 */
const brackets = {
  '\\@fitted': '{\\left#1{#3}\\right#2}',
  '\\@unfitted': '{#1{#3}#2}',
  '\\@sized': '{#3#1{#4}#3#2}',
  '\\absolutevalue': bracketsOf('\\lvert\\rvert'),
  '\\norm': bracketsOf('\\lVert\\rVert'),
  '\\pqty': bracketsOf('\\lparen\\rparen'),
  '\\bqty': bracketsOf('\\lbrack\\rbrack'),
  '\\Bqty': bracketsOf('\\lbrace\\rbrace'),
  '\\vqty': bracketsOf('\\lvert\\rvert'),
};

/** Returns a macro whose brackets fit its argument, unless a size or a star comes first. */
function bracketsOf(pair: string): string {
  return ['\\big', '\\Big', '\\bigg', '\\Bigg'].reduce(
    (otherwise, size) => `\\@ifnextchar${size}{\\@sized${pair}}{${otherwise}}`,
    `\\@ifstar{\\@unfitted${pair}}{\\@fitted${pair}}`,
  );
}

/** Rewrites a formula for KaTeX. Returns null if rendering it could take too long. */
export function prepareTex(tex: string): string | null {
  if (tex.length >= longestFormula || definesMacro.test(tex) || usesInternals.test(tex) || nestsTooDeeply(tex))
    return null;
  return withBracedScripts(withNamedReferences(withKnownEnvironments(withSeparateBars(tex))));
}

/** Returns fresh options for each formula, because KaTeX stores the formula's `\tag` in `macros`. */
export function katexOptions(displayMode: boolean) {
  return {
    displayMode,
    throwOnError: false,
    strict: false,
    // Without trust, a formula cannot contain links or load images.
    trust: false,
    // Many common commands are macros: a single `\implies` takes eight expansions.
    maxExpand: 3 * longestFormula,
    maxSize: 20,
    macros: { ...commands, ...brackets },
  };
}

function nestsTooDeeply(tex: string): boolean {
  let depth = 0;
  for (const char of tex) {
    if (char === '{') depth += 1;
    else if (char === '}') depth -= 1;
    if (depth > deepestBraces) return true;
  }
  return false;
}

/** Replaces the environments that KaTeX lacks, and `split`, in which it allows only two columns. */
function withKnownEnvironments(tex: string): string {
  return tex
    .replace(/\\begin\{eqnarray\*?\}/g, '\\begin{darray}{rcl}')
    .replace(/\\end\{eqnarray\*?\}/g, '\\end{darray}')
    .replace(/\\(begin|end)\{split\}/g, '\\$1{aligned}')
    .replace(/\\(begin|end)\{flalign\*?\}/g, '\\$1{align*}')
    .replace(/\\(begin|end)\{(?:multline\*?|displaymath|math)\}/g, '\\$1{gathered}');
}

/** KaTeX would read the first two bars of `\Set{x | |x| < 1}` as one double bar. */
function withSeparateBars(tex: string): string {
  return tex.replace(/(\\Set\s*\{[^|]*\|)\s+(?=\|)/g, '$1{}');
}

/** MathJax accepts `e^\sqrt{x}`, but KaTeX requires `e^{\sqrt{x}}`. */
function withBracedScripts(tex: string): string {
  return tex.replace(/(?<=[_^])\\(?:sqrt|(?:wide)?(?:hat|tilde)|bar|vec|dot|overline)\{[^{}]*\}/g, '{$&}');
}

/** Formulas are rendered independently and can't see each other's numbers, so `\eqref{mass_1}` shows "(mass_1)". */
function withNamedReferences(tex: string): string {
  return tex.replace(/\\(ref|eqref)\{([^{}\\]*)\}/g, (_reference, command: string, label: string) => {
    const name = label.replaceAll('_', '\\_');
    return command === 'eqref' ? `\\text{(${name})}` : `\\text{${name}}`;
  });
}
