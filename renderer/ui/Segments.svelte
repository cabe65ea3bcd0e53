<!-- A segmented control. -->
<script lang="ts" generics="Value extends string | number">
  interface Props {
    label: string;
    choices: readonly { readonly value: Value; readonly name: string }[];
    current: Value | null;
    testId: string;
    onchoose: (value: Value) => void;
  }
  let { label, choices, current, testId, onchoose }: Props = $props();
</script>

<div role="group" aria-label={label}>
  {#each choices as { value, name } (value)}
    <button
      type="button"
      aria-pressed={value === current}
      data-testid="{testId}-{value}"
      onclick={() => value !== current && onchoose(value)}
    >
      {name}
    </button>
  {/each}
</div>

<style>
  div {
    display: flex;
    flex: none;
    padding: 2px;
    border-radius: 9px;
    background: var(--paper-3);
  }
  button {
    flex: 1;
    min-height: 30px;
    padding: 0 12px;
    border: 0;
    border-radius: 7px;
    background: none;
    color: var(--ink-2);
    font-size: 12.5px;
    font-weight: 550;
    white-space: nowrap;
  }
  [aria-pressed='true'] {
    background: var(--raised);
    box-shadow: 0 1px 2px rgb(0 0 0 / 12%);
    color: var(--ink);
  }
  @media (prefers-color-scheme: dark) {
    div {
      background: var(--paper-2);
      box-shadow: inset 0 0 0 1px var(--hair);
    }
    [aria-pressed='true'] {
      background: var(--paper-3);
    }
  }
</style>
