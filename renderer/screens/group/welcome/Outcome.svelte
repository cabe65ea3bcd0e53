<!-- The result of a request to join, or the reason why this laptop left its group. -->
<script lang="ts">
  import type { Phase } from '../../../../src/api/contract.ts';
  import Details from '../../../ui/Details.svelte';
  import { Action } from '../../../ui/action.svelte.ts';
  import Failure from '../../../ui/feedback/Failure.svelte';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import UpdateOffer from '../../shared/UpdateOffer.svelte';

  type Ended = Extract<Phase, { type: 'refused' | 'join-failed' | 'invite-failed' | 'removed' | 'copied' }>;

  let { phase }: { phase: Ended } = $props();
  const app = useApp();
  const t = $derived(i18n.messages);
  const dismiss = new Action();
  const words = $derived(describe(phase));

  function describe(ended: Ended): { readonly title: string; readonly text: string } {
    const { refused, failed, removed, copied } = t.welcome;
    switch (ended.type) {
      case 'refused':
        return { title: refused.title(ended.by), text: refused.text(ended.clusterName) };
      case 'join-failed':
        return { title: failed.title(ended.clusterName), text: failed.reason[ended.reason] };
      case 'invite-failed':
        return { title: t.invite.failed(ended.clusterName), text: t.invite.reason[ended.reason](ended.inviter) };
      case 'copied':
        return { title: copied.title, text: copied.text };
      case 'removed': {
        const title = removed.title(ended.clusterName);
        if (ended.by === '') return { title, text: removed.unknownBy };
        const by = app.member.nameOf(ended.by);
        return { title, text: ended.atMs > 0 ? removed.text(by, i18n.time(ended.atMs)) : removed.unknownTime(by) };
      }
    }
  }
</script>

<section role="alert" data-testid={phase.type}>
  <h1 class="title">{words.title}</h1>
  <p class="lead">{words.text}</p>
  {#if phase.type === 'invite-failed' && phase.reason === 'other-version'}
    <p>
      <UpdateOffer colleague={phase.inviter} />
    </p>
  {/if}
  <Failure of={dismiss} />
  <button
    type="button"
    class="button primary large"
    disabled={dismiss.busy}
    data-testid="dismiss"
    onclick={() => void dismiss.run(() => app.connection.call('dismiss', {}))}
  >
    {t.welcome.back}
  </button>
  {#if phase.type === 'copied'}
    <Details><p class="path">{t.welcome.copied.keptIn} {phase.keptIn}</p></Details>
  {/if}
</section>

<style>
  .lead {
    margin-top: 8px;
  }
  .path {
    overflow-wrap: anywhere;
    user-select: text;
  }
  .button {
    margin: 28px 0;
  }
</style>
