<!-- Offers to remove the laptop that this one has replaced, because it still counts towards the majority. -->
<script lang="ts">
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import Banner from '../../../ui/feedback/Banner.svelte';

  const app = useApp();
  const t = $derived(i18n.messages);
  const words = $derived(t.copies.previous);
  const previous = $derived(
    app.member.cluster?.members.find(({ member }) => member === app.member.status?.previousLaptop),
  );
  let isAsked = $state(false);
</script>

<div role="status">
  {#if previous !== undefined}
    <Banner title={words.title} text={words.text} isNews testId="previous-laptop">
      <button type="button" class="button" data-testid="remove-previous" onclick={() => (isAsked = true)}
        >{words.remove}</button
      >
      <button type="button" class="button" onclick={() => void app.toasting(() => app.connection.call('dismiss', {}))}
        >{words.keep}</button
      >
    </Banner>
  {/if}
</div>

{#if isAsked && previous !== undefined}
  {#await import('../invites/RemoveDialog.svelte') then { default: RemoveDialog }}
    <RemoveDialog title={words.removeTitle} members={[previous.member]} onclose={() => (isAsked = false)}>
      <p>{t.cluster.removeText}</p>
      <p>{previous.name} <code class="fingerprint">{previous.fingerprint}</code></p>
    </RemoveDialog>
  {/await}
{/if}
