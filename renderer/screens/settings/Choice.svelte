<!-- A setting that is on or off. -->
<script lang="ts">
  import { Action } from '../../ui/action.svelte.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';

  interface Props {
    label: string;
    hint: string;
    isOn: boolean;
    testId: string;
    save: (isOn: boolean) => Promise<void>;
  }
  let { label, hint, isOn, testId, save }: Props = $props();
  const saving = new Action();

  async function change(box: HTMLInputElement): Promise<void> {
    await saving.run(() => save(box.checked));
    box.checked = isOn;
  }
</script>

<label class="labelled">
  <input
    type="checkbox"
    class="tick-box"
    checked={isOn}
    data-testid={testId}
    onchange={(event) => void change(event.currentTarget)}
  />
  <b>{label}</b>
  <span class="hint">{hint}</span>
  {#if saving.failure !== null}<span class="error" role="alert">{i18n.messages.background.failed}</span>{/if}
</label>

<style>
  label {
    gap: 0 10px;
    padding: 12px 16px;
    cursor: pointer;
  }
  label:not(:first-child) {
    border-top: 1px solid var(--hair);
  }
  span {
    grid-column: 2;
  }
</style>
