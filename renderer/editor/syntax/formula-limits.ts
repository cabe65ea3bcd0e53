/** Options for KaTeX. Without trust, a formula cannot contain links or load images. The limits stop endless macros. */
export const formulaLimits = { throwOnError: false, trust: false, strict: false, maxExpand: 100, maxSize: 20 };

/** KaTeX needs more than 20 s for thousands of nested braces. */
export function isDrawable(source: string): boolean {
  let depth = 0;
  for (const char of source) {
    if (char === '{') depth += 1;
    else if (char === '}') depth -= 1;
    if (depth > 50) return false;
  }
  // Macros that call each other turn 500 characters into megabytes.
  return source.length < 10_000 && !/\\([gex]?def|(future)?let|(new|renew|provide)command)(?![a-zA-Z])/.test(source);
}
