<script lang="ts">
  import type { MemberStatus, Phase } from '../../../../src/api/contract.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import { colorOfJoiner } from '../../../ui/people/person.ts';
  import CancelJoin from './CancelJoin.svelte';
  import Meeting from './Meeting.svelte';

  let { phase, self }: { phase: Extract<Phase, { type: 'joining' }>; self: MemberStatus['self'] } = $props();
  const t = $derived(i18n.messages);
  const inviter = $derived({ member: phase.inviterFingerprint, name: phase.inviter, color: 0 });
</script>

<section data-testid="joining">
  <Meeting name={self.name} color={colorOfJoiner(self.name, [inviter])} people={[inviter]} total={1} />
  <h1 class="title">{t.invite.joining(phase.clusterName)}</h1>
  <p class="lead" role="status">{t.invite.joiningText(phase.inviter)}</p>
  {#if i18n.isTechnical}
    <p class="hint">
      {t.invite.fingerprint(phase.inviter)} <code class="fingerprint">{phase.inviterFingerprint}</code>
    </p>
  {/if}
  <CancelJoin label={t.invite.cancel} />
</section>

<style>
  p {
    margin-top: 8px;
  }
</style>
