<!-- Offers to remove the laptop whose data folder was copied to this one. -->
<script lang="ts">
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import RetirementOffer from '../members/RetirementOffer.svelte';

  const app = useApp();
  const words = $derived(i18n.messages.copies.previous);
  const previous = $derived(
    app.member.cluster?.members.find(({ member }) => member === app.member.status?.previousLaptop),
  );
</script>

<div role="status">
  {#if previous !== undefined}
    <RetirementOffer
      laptop={previous}
      title={words.title}
      text={words.text}
      testId="previous-laptop"
      onkeep={() => void app.toast.catching(() => app.connection.call('dismiss', {}))}
    />
  {/if}
</div>
