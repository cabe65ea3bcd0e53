// Oxlint cannot read components. Svelte has such a declaration too, but `svelte-check --tsgo` erases it from the installed package.
declare module '*.svelte' {
  import type { LegacyComponentType } from 'svelte/legacy';

  const component: LegacyComponentType;
  export default component;
}
