import { readFileSync } from 'node:fs';
import { stripTypeScriptTypes } from 'node:module';
import { compileModule } from 'svelte/compiler';
import { describe, expect, it, onTestFinished, vi } from 'vitest';

const { watch, watchBeforeRender, watchChanges, cell, inComponent, flush } = await compileForBrowser(`
  ${readFileSync(new URL('../../../renderer/ui/watch.svelte.ts', import.meta.url), 'utf8')}
  export { flush } from 'svelte';
  export const inComponent = (setUp) => $effect.root(setUp);
  export function cell(value) {
    const state = $state({ value });
    return state;
  }
`);

describe.each([
  ['watch', watch],
  ['watchBeforeRender', watchBeforeRender],
])('%s', (_name, watching) => {
  it('runs at first and when its source changes, but not for what its action reads', () => {
    const source = cell('a');
    const other = cell(1);
    const seen: string[] = [];
    mount(() =>
      watching(
        () => source.value,
        (value: string) => seen.push(`${value}${other.value}`),
      ),
    );
    set(other, 2);
    set(source, 'b');
    expect(seen).toEqual(['a1', 'b2']);
  });

  it('cleans up before the next run, and at the end', () => {
    const source = cell('a');
    const cleaned: string[] = [];
    const unmount = mount(() =>
      watching(
        () => source.value,
        (value: string) => () => cleaned.push(value),
      ),
    );
    set(source, 'b');
    expect(cleaned).toEqual(['a']);
    unmount();
    expect(cleaned).toEqual(['a', 'b']);
  });
});

it('watch runs again even if its source gives the same result, whereas watchChanges waits for another', () => {
  const count = cell(1);
  const always = vi.fn();
  const onChange = vi.fn();
  mount(() => {
    watch(() => count.value > 2, always);
    watchChanges(() => count.value > 2, onChange);
  });
  for (const value of [2, 3, 4, 0]) set(count, value);
  expect(always.mock.calls.flat()).toEqual([false, false, true, true, false]);
  expect(onChange.mock.calls.flat()).toEqual([true, false]);
});

function mount(setUp: () => void): () => void {
  const unmount = inComponent(setUp);
  onTestFinished(unmount);
  flush();
  return unmount;
}

function set(state: { value: unknown }, value: unknown): void {
  state.value = value;
  flush();
}

/** Unit tests do not compile runes, and Node resolves `svelte` to its server build, in which effects never run. */
async function compileForBrowser(source: string) {
  const { code } = compileModule(stripTypeScriptTypes(source), { generate: 'client' }).js;
  const linked = code.replaceAll(
    /'svelte(\/internal\/client)?'/g,
    `'${import.meta.resolve('svelte/internal/client')}'`,
  );
  return await import(`data:text/javascript,${encodeURIComponent(linked)}`);
}
