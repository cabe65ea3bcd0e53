/**
 * Effects that name what they depend on. Only the state that `source` reads triggers `action`, whatever `action` itself
 * reads. As with `$effect`, call them while a component initialises, and return a function from `action` to clean up.
 */
import { untrack } from 'svelte';

/** Runs `action` once the component is mounted, and again whenever the state that `source` reads changes. */
export function watch<Value>(source: () => Value, action: (value: Value) => unknown): void {
  $effect(() => run(source(), action));
}

/** Like `watch`, but runs before the DOM is updated. */
export function watchBeforeRender<Value>(source: () => Value, action: (value: Value) => unknown): void {
  $effect.pre(() => run(source(), action));
}

/** Like `watch`, but only runs when `source` returns something other than it did before, so not at first. */
export function watchChanges<Value>(source: () => Value, action: (value: Value) => void): void {
  let previous = untrack(source);
  watch(source, (value) => {
    if (value === previous) return;
    previous = value;
    action(value);
  });
}

function run<Value>(value: Value, action: (value: Value) => unknown): (() => void) | undefined {
  const cleanUp = untrack(() => action(value));
  return typeof cleanUp === 'function' ? (cleanUp as () => void) : undefined;
}
