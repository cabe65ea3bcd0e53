<!-- The main reason why the others are unreachable, and one thing to try. -->
<script lang="ts">
  import type { NetworkReport } from '../../../../src/api/cluster/network.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import JoinByAddress from '../welcome/JoinByAddress.svelte';
  import CommandLine from './CommandLine.svelte';
  import Route from './Route.svelte';
  import { aboutPeople, connectivityStatusOf } from './connectivity-status.ts';
  import UpdateOffer from '../../shared/UpdateOffer.svelte';

  interface Props {
    report: NetworkReport;
    /** The name of this laptop if it can still join a group, else null. */
    newcomer: string | null;
    isChecking: boolean;
    oncheck: () => void;
  }
  let { report, newcomer, isChecking, oncheck }: Props = $props();
  const t = $derived(i18n.messages.network);
  const situation = $derived(connectivityStatusOf(report));
  const { finding, links, commands } = $derived(situation);
  const isSearching = $derived(isChecking || links[1] === 'searching');
  const canUseInvite = $derived(newcomer !== null && situation.inviteHelps);
  const words = $derived.by((): { readonly title: string; readonly text: string } => {
    if (finding !== null) return t.finding(aboutPeople(finding), report.platform === 'macos');
    return isSearching
      ? { title: t.listening, text: t.listeningText }
      : { title: t.nothingFound, text: t.nothingFoundText };
  });
  let usesInvite = $state(false);
</script>

<section
  data-testid={finding === null ? (isSearching ? 'listening' : 'nothing-found') : 'finding'}
  data-type={finding?.type}
  data-weight={finding?.weight}
>
  <Route links={isChecking ? [links[0], 'searching'] : links} />
  <div aria-live="polite">
    <h1 class="title">{words.title}</h1>
    <p class="lead">{words.text} {canUseInvite ? t.inviteText : ''}</p>
  </div>
  {#if commands.length > 0}
    <div class="pane">
      {#each commands as line (line.firewall)}<CommandLine {line} />{/each}
    </div>
  {/if}
  {#if canUseInvite && usesInvite && newcomer !== null}
    <div class="invite"><JoinByAddress laptopName={newcomer} /></div>
  {/if}
  <div class="actions">
    {#if finding?.type === 'newer-peers'}<UpdateOffer colleague={finding.names[0]} />{/if}
    {#if canUseInvite && !usesInvite}
      <button type="button" class="button primary large" data-testid="use-invite" onclick={() => (usesInvite = true)}>
        {t.useInvite}
      </button>
    {/if}
    <button
      type="button"
      class={['button large', { quiet: canUseInvite }]}
      disabled={isChecking}
      data-testid="check-again"
      onclick={oncheck}
    >
      {t.checkAgain}
    </button>
  </div>
</section>

<style>
  .lead {
    margin-top: 8px;
  }
  .pane,
  .invite {
    margin-top: 20px;
  }
  .actions {
    display: flex;
    gap: 8px;
    margin: 28px 0;
  }
</style>
