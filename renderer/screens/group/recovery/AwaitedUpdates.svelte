<!-- Names the laptops that cannot sync with this one until they are updated. -->
<script lang="ts">
  import type { OutdatedMember } from '../../../../src/api/cluster/cluster-status.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import Banner from '../../../ui/feedback/Banner.svelte';

  let { laptops }: { laptops: readonly OutdatedMember[] } = $props();
  const { member, settings } = useApp();
  const t = $derived(i18n.messages.update);
  const names = $derived(member.namesOf(laptops));
</script>

{#if names.length > 0}
  <Banner rank="awaited-update" title={t.neededOn(names)} text={t.mergedLater} isNews testId="awaits-update">
    {#if settings.releasePage !== null}
      <button type="button" class="button" onclick={() => void settings.openReleasePage()}>{t.releasePage}</button>
    {/if}
  </Banner>
{/if}
