<!-- Says why a note is not open or not saved. It has its own row below the text, so that it neither shifts nor covers it. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { useApp } from '../../state/app-state.svelte.ts';
  import Spinner from '../../ui/feedback/Spinner.svelte';
  import type { NoteEditing } from './note-editing.svelte.ts';
  import NoteGone from './NoteGone.svelte';

  let { editing }: { editing: NoteEditing } = $props();
  const app = useApp();
  const t = $derived(i18n.messages);
  const { phase } = $derived(editing);
  /** The first keystroke of a day opens its note, but the text is already there. */
  const wasUnwritten = app.days.lacksNote(untrack(() => editing.note));

  async function restore(): Promise<void> {
    if (!(await app.deletion.restore(editing.note))) return;
    editing.session?.appeared();
    editing.view?.focus();
  }
</script>

<div class="says" aria-live="polite">
  {#if phase.type === 'opening'}
    {#if !wasUnwritten}
      <div class="opening"><Spinner label={t.notes.opening} /></div>
    {/if}
  {:else if phase.type === 'reopening'}
    {#if !app.earlyStart.isWaiting}<p class="warn">{t.notes.reopening}</p>{/if}
  {:else if phase.type === 'open' && phase.unsaved !== null}
    <p class="warn" data-testid="unkept">{t.notes.unsaved} {t.failures[phase.unsaved]}</p>
  {:else if editing.isTooLong}
    <p class="warn" data-testid="unkept">{t.notes.refused} {t.failures['too-large']}</p>
  {:else if phase.type === 'open' && phase.refused !== null}
    <p class="warn" data-testid="unkept">{t.notes.refused} {t.failures[phase.refused]}</p>
  {:else if phase.type === 'failed'}
    <div class="box">
      <p>{t.notes.failed} {t.failures[phase.code]}</p>
      <button type="button" class="button" onclick={() => void editing.session?.open()}>{t.app.tryAgain}</button>
    </div>
  {:else if phase.type === 'deleted'}
    <div class="box" data-testid="note-gone"><NoteGone note={editing.note} {restore} /></div>
  {/if}
</div>

<style>
  .says {
    grid-row: 3;
  }
  .opening {
    position: absolute;
    top: 64px;
    left: 50%;
    translate: -50%;
  }
  .warn,
  .box {
    padding: 10px 24px;
    background: var(--warn-soft);
  }
  .warn {
    color: var(--warn);
  }
  .box {
    display: grid;
    gap: 8px;
    justify-items: start;
  }
</style>
