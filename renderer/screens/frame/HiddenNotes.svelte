<!-- Replaces any screen that shows notes while projector mode is on. -->
<script lang="ts">
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { useApp } from '../../state/app-state.svelte.ts';
  import SoloScreen from '../shared/SoloScreen.svelte';

  const app = useApp();
  const t = $derived(i18n.messages.live.hidden);

  function showNotes(): void {
    app.projector.isChosen = false;
    if (app.navigation.isPractising) app.navigation.show('notes');
  }
</script>

<SoloScreen>
  <section data-testid="hidden-notes">
    <h1 class="title">{t.title}</h1>
    <p class="lead">{t.text}</p>
    <div class="actions">
      {#if app.navigation.isPractising}
        <button type="button" class="button primary large" onclick={() => app.navigation.show('practice')}>
          {t.toPractice}
        </button>
      {:else if app.member.cluster !== null && !app.groups.isPrivate}
        <button
          type="button"
          class="button primary large"
          data-testid="to-raft"
          onclick={() => app.navigation.show('raft')}
        >
          {t.toRaft}
        </button>
      {/if}
      <button type="button" class="button large" data-testid="show-notes" onclick={showNotes}>{t.show}</button>
    </div>
  </section>
</SoloScreen>

<style>
  section {
    display: grid;
    justify-items: center;
    gap: 14px;
    text-align: center;
  }
  .actions {
    display: flex;
    flex-wrap: wrap;
    justify-content: center;
    gap: 8px;
  }
</style>
