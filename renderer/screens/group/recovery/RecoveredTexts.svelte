<!-- Recovered text from this laptop and from removed ones. The user can add, copy or delete each item. -->
<script lang="ts">
  import type { MemberStatus } from '../../../../src/api/contract.ts';
  import SoloScreen from '../../shared/SoloScreen.svelte';
  import Spinner from '../../../ui/feedback/Spinner.svelte';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import { Query } from '../../../ui/query.svelte.ts';
  import RecoveredText from './RecoveredText.svelte';

  let { status }: { status: MemberStatus } = $props();
  const app = useApp();
  const t = $derived(i18n.messages);
  const words = $derived(t.recovery);
  const count = $derived(status.foundTexts);
  const recovered = new Query(() => app.connection.call('found.list', {}));
  const texts = $derived(recovered.answer?.texts ?? null);
  const failed = $derived(recovered.failure !== null && recovered.failure !== 'disconnected');

  $effect(() => {
    if (count >= 0) void recovered.load(); // reload whenever the count changes
  });
  $effect(() => app.connection.on('bin', () => void recovered.load()));
</script>

<SoloScreen top={texts?.length === 0 ? undefined : '24px'} onback={() => app.navigation.show('notes')}>
  <section data-testid="recovered-texts">
    {#if texts?.length === 0}
      <h1 class="title">{words.recoveredNone}</h1>
      <p class="lead" role="status" data-testid="recovered-none">{words.recoveredNoneText}</p>
      <button
        type="button"
        class="button primary large"
        data-testid="to-notes"
        onclick={() => app.navigation.show('notes')}
      >
        {words.back}
      </button>
    {:else}
      <h1 class="title">{words.recoveredTitle}</h1>
      <p class="lead">{words.recoveredLead}</p>
      {#if failed}
        <p class="error" role="alert">{words.recoveredFailed}</p>
        <button type="button" class="button" onclick={() => void recovered.load()}>{t.app.tryAgain}</button>
      {:else if texts === null}
        <Spinner label={t.app.loadingShort} />
      {:else}
        <ul>
          <!-- An erasure hides a text again, even if all of it was shown. -->
          {#each texts as text (`${text.id} ${text.erasedBy}`)}
            <RecoveredText {text} laptop={status.self.name} mayAdd={app.member.cluster !== null} />
          {/each}
        </ul>
      {/if}
    {/if}
  </section>
</SoloScreen>

<style>
  .lead {
    margin: 8px 0 24px;
  }
</style>
