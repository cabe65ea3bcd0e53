<!-- This Raftpad is too old for the notes on this laptop, or for the group. -->
<script lang="ts">
  import type { NewerVersion } from '../../../src/api/shell/newer-version.ts';
  import { useApp } from '../../state/app-state.svelte.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import Details from '../../ui/Details.svelte';
  import SoloScreen from '../shared/SoloScreen.svelte';
  import UpdateOffer from '../shared/UpdateOffer.svelte';

  let { newer }: { newer: NewerVersion } = $props();
  const app = useApp();
  const words = $derived(i18n.messages.outdated);
</script>

<SoloScreen top="24vh">
  <section role="alert" data-testid="outdated" data-type={newer.type}>
    <h1 class="title">{words.title}</h1>
    <p class="lead">{words[newer.type]} {words.kept}</p>
    <p class="offer"><UpdateOffer /></p>
    <Details>
      <dl class="facts">
        <dt>{words.version}</dt>
        <dd>{app.settings.info?.versions.app}</dd>
        <dt>{words.found}</dt>
        <dd lang="en">{newer.detail}</dd>
      </dl>
    </Details>
  </section>
</SoloScreen>

<style>
  .lead {
    margin-top: 8px;
  }
  .offer {
    margin: 20px 0 28px;
  }
</style>
