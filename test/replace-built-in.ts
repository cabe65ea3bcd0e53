import { syncBuiltinESMExports } from 'node:module';
import { onTestFinished } from 'vitest';

/**
 * Replaces a function of a module of Node until the end of the test. `vi.mock` cannot do this here: test files share their
 * modules, so it has no effect after another file has loaded the code, and else lasts into later files.
 */
export function replaceBuiltIn<Module extends object>(module: Module, name: keyof Module, replacement: unknown): void {
  const original = module[name];
  const set = (value: unknown): void => {
    Object.assign(module, { [name]: value });
    syncBuiltinESMExports();
  };
  set(replacement);
  onTestFinished(() => set(original));
}
