<!-- Explains a pause that affects every kind of link, and lets the user end it. -->
<script lang="ts">
  import type { EditorView } from '@codemirror/view';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { useApp } from '../../state/app-state.svelte.ts';
  import { DelayedFlag } from '../../ui/delayed-flag.svelte.ts';
  import ResumeCard from './ResumeCard.svelte';
  import SharingCard from './SharingCard.svelte';

  let { note, view }: { note: string; view: EditorView } = $props();
  const app = useApp();
  const t = $derived(i18n.messages.sharing.paused);
  const pauses = $derived(app.shares.pausesOf(note));
  const unclear = $derived(pauses.find((pause) => pause.reason === 'unclear'));
  const losses = $derived(pauses.filter((pause) => pause.reason === 'lost-mark'));
  // Debounced, because someone may be about to type the missing mark.
  const staysUnclear = new DelayedFlag(() => unclear !== undefined, 600);

  function goToLine(line: number): void {
    const { doc } = view.state;
    view.dispatch({ selection: { anchor: doc.line(Math.min(line, doc.lines)).to }, scrollIntoView: true });
    view.focus();
  }
</script>

{#if unclear !== undefined}
  {#if staysUnclear.holds}
    <SharingCard testId="unclear-marks">
      <b>{t.unclearTitle}</b>
      <p class="hint">{t.unclearHint(unclear.line)}</p>
      {#snippet buttons()}
        <button type="button" class="button soft" data-testid="show-unclear" onclick={() => goToLine(unclear.line)}>
          {t.showLine}
        </button>
      {/snippet}
    </SharingCard>
  {/if}
{:else if losses.length > 0}
  <ResumeCard {note} isNew={losses.some(({ isNew }) => isNew)} onreveal={goToLine} ondone={() => view.focus()} />
{/if}
