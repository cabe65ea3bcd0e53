<!-- The open notes, or the first steps of a new group. -->
<script lang="ts">
  import Spinner from '../../ui/feedback/Spinner.svelte';
  import { useApp } from '../../state/app-state.svelte.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { command } from '../commands/commands.ts';
  import FirstSteps from '../group/welcome/FirstSteps.svelte';
  import FirstPrivateSteps from '../group/welcome/FirstPrivateSteps.svelte';
  import NotePanes from './NotePanes.svelte';
  import SavedState from './saving/SavedState.svelte';

  const app = useApp();
  const t = $derived(i18n.messages);
  const cluster = $derived(app.member.cluster);
  const selected = $derived(app.notes.selected);
  const isReloading = $derived(cluster?.agreement.state === 'reloading');
  /** Download progress in percent, or null until a laptop starts sending. */
  const received = $derived.by(() => {
    const line = cluster?.snapshotTransfers.find(({ direction }) => direction === 'receiving');
    return line === undefined ? null : Math.floor((100 * line.writtenBytes) / Math.max(1, line.totalBytes));
  });
</script>

<main>
  {#if isReloading}
    <section class="message" data-testid="reloading">
      <h1>{t.condition.reloading}</h1>
      <p>{t.condition.reloadingText}</p>
      <Spinner label={received === null ? t.condition.reloadingWaits : t.cluster.receivingSnapshot(received)} />
    </section>
  {/if}
  <!-- While the notes are reloading, the editor is hidden but keeps any typed text. -->
  <div class={['open', { hidden: isReloading }]} inert={isReloading}>
    {#if selected !== null}
      <NotePanes />
    {:else if app.notes.notes?.length === 0}
      <section class="screen">
        <div class="bar"><SavedState line={null} /></div>
        <div class="sheet">
          {#if app.groups.isPrivate}<FirstPrivateSteps />{:else if cluster !== null}<FirstSteps {cluster} />{/if}
        </div>
      </section>
    {:else}
      <section class="message">
        <h1>{t.notes.none}</h1>
        <p>{t.window.openHint(command(app, 'search').shortcut ?? '')}</p>
      </section>
    {/if}
  </div>
</main>

<style>
  main,
  .open {
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    min-height: 0;
  }
  .hidden {
    display: none;
  }
  .bar {
    display: flex;
    justify-content: flex-end;
    align-items: center;
    padding: 0 14px;
    color: var(--ink-3);
    font-size: 12.5px;
  }
  .message {
    display: grid;
    align-content: center;
    justify-items: center;
    gap: 10px;
    padding: 24px;
    color: var(--ink-2);
    text-align: center;
  }
  .message h1 {
    color: var(--ink);
    font-size: 20px;
  }
</style>
