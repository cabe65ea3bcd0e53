<script lang="ts">
  import type { MemberStatus, Phase } from '../../../../src/api/contract.ts';
  import { Action } from '../../../ui/action.svelte.ts';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import Meeting from './Meeting.svelte';

  let { phase, self }: { phase: Extract<Phase, { type: 'joining' }>; self: MemberStatus['self'] } = $props();
  const app = useApp();
  const t = $derived(i18n.messages);
  const cancel = new Action();
  const inviter = $derived({ member: phase.inviterFingerprint, name: phase.inviter, color: 0 });
</script>

<section data-testid="joining">
  <Meeting name={self.name} people={[inviter]} total={1} />
  <h1 class="title">{t.invite.joining(phase.clusterName)}</h1>
  <p class="lead" role="status">{t.invite.joiningText(phase.inviter)}</p>
  {#if i18n.isTechnical}
    <p class="hint">
      {t.invite.fingerprint(phase.inviter)} <code class="fingerprint">{phase.inviterFingerprint}</code>
    </p>
  {/if}
  {#if cancel.failure !== null}<p class="error" role="alert">{t.failures[cancel.failure]}</p>{/if}
  <button
    type="button"
    class="button large"
    disabled={cancel.busy}
    data-testid="cancel-join"
    onclick={() => void cancel.run(() => app.connection.call('cancelJoin', {}))}>{t.invite.cancel}</button
  >
</section>

<style>
  p {
    margin-top: 8px;
  }
  .button {
    margin-top: 28px;
  }
</style>
