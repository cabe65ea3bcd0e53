<!-- Explains why this laptop cannot find the others. -->
<script lang="ts">
  import type { MemberStatus } from '../../../../src/api/contract.ts';
  import Details from '../../../ui/Details.svelte';
  import SoloScreen from '../../shared/SoloScreen.svelte';
  import Spinner from '../../../ui/feedback/Spinner.svelte';
  import Failure from '../../../ui/feedback/Failure.svelte';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import BrowserAccess from './BrowserAccess.svelte';
  import Firewalls from './Firewalls.svelte';
  import Interfaces from './Interfaces.svelte';
  import { NetworkState } from './network-state.svelte.ts';
  import Peers from './Peers.svelte';
  import Situation from './Situation.svelte';
  import { aboutPeople, connectivityStatusOf } from './connectivity-status.ts';

  let { status }: { status: MemberStatus } = $props();
  const app = useApp();
  const t = $derived(i18n.messages);
  const network = new NetworkState(app.connection);
  const report = $derived(network.answer);
  const self = $derived(status.self);
  const ownName = $derived(self.name === '' ? (app.settings.info?.defaultName ?? '') : self.name);
  const others = $derived.by(() => {
    if (report === null) return [];
    const { finding } = connectivityStatusOf(report);
    return report.findings.filter((each) => each !== finding);
  });
  const isJoining = $derived(status.phase.type === 'asking' || status.phase.type === 'joining');

  $effect(() => network.watch());
  $effect(() => {
    if (isJoining) app.navigation.show('notes');
  });
</script>

<SoloScreen title={t.network.title} top="17vh" onback={() => app.navigation.back()}>
  <Failure of={network} testId="network-failure" />
  {#if report === null}
    {#if network.failure === null}<Spinner label={t.network.looking} />{/if}
  {:else}
    <Situation
      {report}
      newcomer={app.member.cluster === null ? ownName : null}
      isChecking={network.isChecking}
      oncheck={() => void network.check()}
    />
    <BrowserAccess {report} />
    <Details testId="network-details">
      {#if others.length > 0}
        <section aria-label={t.network.findings}>
          <h2 class="caption">{t.network.findings}</h2>
          <ul>
            {#each others as finding (finding.type + ('interface' in finding ? finding.interface : ''))}
              {const words = $derived(t.network.finding(aboutPeople(finding), report.platform === 'macos'))}
              <li data-testid="finding" data-type={finding.type} data-weight={finding.weight}>
                <b>{words.title}</b>
                <p>{words.text}</p>
              </li>
            {/each}
          </ul>
        </section>
      {/if}
      <Peers {network} {report} ownVersion={self.appVersion} />
      <Interfaces {report} />
      <Firewalls {report} />
    </Details>
  {/if}
</SoloScreen>

<style>
  li {
    padding: 8px 0;
    border-top: 1px solid var(--hair);
    overflow-wrap: anywhere;
  }
  b {
    font-weight: 600;
  }
  p {
    color: var(--ink-2);
  }
</style>
