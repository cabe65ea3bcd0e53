import { syncBuiltinESMExports } from 'node:module';
import { onTestFinished } from 'vitest';

/**
 * Replaces a function in a built-in Node module until the end of the test. `vi.mock` does not work here because test
 * files share their modules: it has no effect if another file has already loaded the code, and otherwise leaks into
 * later files.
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
