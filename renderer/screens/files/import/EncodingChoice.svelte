<!-- Shows a line of each file that is not valid UTF-8, as it was read, so that the user can correct the guess. -->
<script lang="ts">
  import type { EncodingSample } from '../../../../src/api/contract.ts';
  import { commonEncodings, type WritingSystem } from '../../../../src/api/files/encodings.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';

  interface Props {
    samples: readonly EncodingSample[];
    /** Undefined lets the member guess. */
    encoding: string | undefined;
    onchoose: (encoding: string | undefined) => void;
  }
  let { samples, encoding, onchoose }: Props = $props();
  const t = $derived(i18n.messages.files.encoding);
  const systems = Object.keys(commonEncodings) as WritingSystem[];
</script>

<section data-testid="import-encoding">
  <p>{t.explanation}</p>
  <!-- The list scrolls, so it must be focusable. -->
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <ul tabindex="0" aria-label={t.samples} aria-live="polite">
    {#each samples as sample (sample.file)}
      <li>
        <p class="hint"><bdi>{sample.file}</bdi> · {sample.encoding}</p>
        <p dir="auto" data-testid="encoding-sample">{sample.line}</p>
      </li>
    {:else}
      <li>{t.notText}</li>
    {/each}
  </ul>
  <label class="labelled">
    <b>{t.label}</b>
    <select
      class="input"
      data-testid="encoding-select"
      bind:value={() => encoding ?? '', (chosen: string) => onchoose(chosen || undefined)}
    >
      <option value="">{t.guess}</option>
      {#each systems as system (system)}
        {#each commonEncodings[system] as name (name)}<option value={name}>{t.systems[system]} ({name})</option>{/each}
      {/each}
    </select>
  </label>
</section>

<style>
  section,
  ul {
    display: grid;
    gap: 8px;
  }
  ul {
    max-height: 132px;
    padding: 8px 12px;
    overflow-y: auto;
    border: 1px solid var(--line);
    border-radius: 8px;
    color: var(--ink);
    overflow-wrap: anywhere;
  }
  label {
    gap: 12px;
  }
  b {
    color: var(--ink);
  }
</style>
