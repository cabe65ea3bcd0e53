<!-- Laptops that are not here, and what is known about each. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import { distinctNames } from '../../../ui/people/distinct-names.ts';
  import { byName } from '../../../ui/people/person.ts';
  import Fingerprint from '../../shared/Fingerprint.svelte';

  interface Props {
    label: string;
    laptops: readonly {
      readonly member: string;
      readonly name: string;
      readonly label?: string;
      readonly fingerprint: string;
      readonly text: string;
    }[];
    testId: string;
    /** A button at the end of each row. */
    action?: Snippet<[laptop: { readonly member: string; readonly name: string }]>;
  }
  let { label, laptops, testId, action }: Props = $props();
  const app = useApp();
  const names = $derived(distinctNames(app.member.laptops, laptops));
  const isLong = $derived(laptops.length > 6);
</script>

<!-- A long list scrolls to keep the buttons below it visible, and must then be focusable. -->
<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<ul class={['pane', { long: isLong }]} tabindex={isLong ? 0 : undefined} aria-label={label}>
  {#each isLong ? [...laptops].sort(byName) : laptops as { member, fingerprint, text } (member)}
    {const name = $derived(names.get(member) ?? '')}
    <li data-testid={testId}>
      <b>{name}</b>
      <Fingerprint of={{ fingerprint }} />
      <span>{text}</span>
      {@render action?.({ member, name })}
    </li>
  {/each}
</ul>

<style>
  li {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    gap: 2px 10px;
    padding: 12px 16px;
  }
  .long {
    max-height: 248px;
    overflow-y: auto;
  }
  .long > li {
    padding-block: 6px;
  }
  li + li {
    border-top: 1px solid var(--hair);
  }
  b {
    font-weight: 600;
    overflow-wrap: anywhere;
  }
  span {
    margin-inline-start: auto;
    color: var(--ink-2);
  }
</style>
