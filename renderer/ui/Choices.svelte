<!-- Radio buttons as cards, each with a name and a description. -->
<script lang="ts" generics="Value extends string">
  interface Props {
    label: string;
    choices: readonly { readonly value: Value; readonly name: string; readonly description: string }[];
    current: Value | null;
    columns: number;
    /** Set this for an unbounded list in a dialog, so that the rest of the dialog remains visible. */
    scrolls?: boolean;
    testId: string;
    onchoose: (value: Value) => void;
  }
  let { label, choices, current, columns, scrolls = false, testId, onchoose }: Props = $props();
  const id = $props.id();
</script>

<div class={['choices', { scrolls }]} role="radiogroup" aria-label={label} style:--columns={columns}>
  {#each choices as { value, name, description } (value)}
    <label class="pane labelled">
      <input
        type="radio"
        class="tick-box"
        name={id}
        {value}
        checked={value === current}
        data-testid="{testId}-{value}"
        onchange={() => onchoose(value)}
      />
      <b>{name}</b>
      <span>{description}</span>
    </label>
  {/each}
</div>

<style>
  .choices {
    display: grid;
    grid-template-columns: repeat(var(--columns), 1fr);
    gap: 12px;
  }
  .scrolls {
    max-height: max(160px, 100vh - 400px);
    /* Leaves room for the focus ring. */
    margin: 0 -6px;
    padding: 6px;
    overflow-y: auto;
    color: var(--ink);
    overflow-wrap: anywhere;
  }
  label {
    align-content: start;
    gap: 2px 10px;
    padding: 14px 16px;
    cursor: pointer;
  }
  label:hover {
    background: var(--hover);
  }
  label:has(:checked) {
    box-shadow: 0 0 0 1.75px var(--accent);
  }
  label:has(:focus-visible) {
    outline: 2px solid var(--accent);
    outline-offset: 4px;
  }
  input {
    outline: 0;
  }
  span {
    grid-column: 2;
    color: var(--ink-2);
  }
</style>
