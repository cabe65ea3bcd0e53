/** Applies the import rules to components. dependency-cruiser sees them only after their type imports are compiled away. */
import { createRequire } from 'node:module';
import { z } from 'zod';
import { runScript } from '../project.ts';
import { relativeImportsIn } from './relative-imports.ts';

const patterns = z.union([z.string(), z.array(z.string())]).transform((each) => new RegExp([each].flat().join('|')));
const paths = z.strictObject({ path: patterns.optional(), pathNot: patterns.optional() });
/** A rule with any other condition is about what loads at run time, which dependency-cruiser does see. */
const pathRule = z.object({ name: z.string(), from: paths, to: paths });

await runScript(() => {
  const { forbidden } = createRequire(import.meta.url)('../../dependency-cruiser.config.cjs') as {
    forbidden: unknown[];
  };
  const rules = forbidden.flatMap((rule) => pathRule.safeParse(rule).data ?? []);
  const violations = relativeImportsIn('renderer/**/*.svelte').flatMap(({ from, to }) =>
    rules
      .filter((rule) => matches(from, rule.from) && matches(to, rule.to))
      .map(({ name }) => `${name}: ${from} → ${to}`),
  );
  for (const violation of violations) console.error(violation);
  return Promise.resolve(violations.length === 0 ? 0 : 1);
});

function matches(file: string, { path, pathNot }: z.infer<typeof paths>): boolean {
  return path?.test(file) !== false && pathNot?.test(file) !== true;
}
