/** The TeX of notes. The editor and all exports read it with KaTeX, and with these rules. */

const longestFormula = 10_000;
/** KaTeX needs more than 20 s for thousands of nested braces. */
const deepestBraces = 50;
/** Macros that call each other turn 500 characters into megabytes. `\bra@ket` and `\tag@literal` of KaTeX define macros too. */
const definesMacro = /\\([gex]?def|(future)?let|(new|renew|provide)command)(?![a-zA-Z])|\\(bra|tag|df)@/;

/** KaTeX counts the arguments of a macro by their use, so the macro must name the one that it drops. */
const withoutArgument = '\\@firstoftwo{}{#1}';

/** Commands of LaTeX and MathJax that KaTeX lacks. Notes from Typora and Obsidian have them. */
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

/** Returns a formula as KaTeX reads it, or null if drawing it could take too long. */
export function drawableTex(tex: string): string | null {
  if (tex.length >= longestFormula || definesMacro.test(tex) || nestsTooDeeply(tex)) return null;
  return withBracedScripts(withNamedReferences(withKnownEnvironments(tex)));
}

/** Returns new options for each formula, because KaTeX stores its `\tag` among the macros. */
export function katexOptions(displayMode: boolean) {
  return {
    displayMode,
    throwOnError: false,
    strict: false,
    // Without trust, a formula cannot contain links or load images.
    trust: false,
    // Many usual commands are macros: one `\implies` counts eight times.
    maxExpand: 3 * longestFormula,
    maxSize: 20,
    macros: { ...commands },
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

/** MathJax reads `e^\sqrt{x}`, and KaTeX only `e^{\sqrt{x}}`. */
function withBracedScripts(tex: string): string {
  return tex.replace(/(?<=[_^])\\(?:sqrt|(?:wide)?(?:hat|tilde)|bar|vec|dot|overline)\{[^{}]*\}/g, '{$&}');
}

/** Each formula is drawn alone, and knows no number of another. So `\eqref{mass_1}` shows "(mass_1)". */
function withNamedReferences(tex: string): string {
  return tex.replace(/\\(ref|eqref)\{([^{}\\]*)\}/g, (_reference, command: string, label: string) => {
    const name = label.replaceAll('_', '\\_');
    return command === 'eqref' ? `\\text{(${name})}` : `\\text{${name}}`;
  });
}
