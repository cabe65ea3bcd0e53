<!-- Offers to remove another of the user's laptops, because it still counts towards the majority. -->
<script lang="ts">
  import type { NewcomerLine } from '../../../../src/api/contract.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import Banner from '../../../ui/feedback/Banner.svelte';
  import { distinctNames } from '../../../ui/people/distinct-names.ts';
  import Fingerprint from '../../shared/Fingerprint.svelte';

  interface Props {
    laptop: Pick<NewcomerLine, 'member' | 'fingerprint' | 'name' | 'label'>;
    title: string;
    text: string;
    testId: string;
    onkeep: () => void;
  }
  let { laptop, title, text, testId, onkeep }: Props = $props();
  const app = useApp();
  const t = $derived(i18n.messages);
  const words = $derived(t.copies.previous);
  let isAsked = $state(false);
</script>

<Banner rank="own-laptop" {title} {text} isNews {testId}>
  <button type="button" class="button" data-testid="remove-previous" onclick={() => (isAsked = true)}>
    {words.remove}
  </button>
  <button type="button" class="button" data-testid="keep-previous" onclick={onkeep}>{words.keep}</button>
</Banner>

{#if isAsked}
  {#await import('../invites/RemoveDialog.svelte') then { default: RemoveDialog }}
    <RemoveDialog title={words.removeTitle} members={[laptop.member]} onclose={() => (isAsked = false)}>
      <p>{t.cluster.removeText}</p>
      <p><bdi>{distinctNames(app.member.laptops, [laptop]).get(laptop.member)}</bdi> <Fingerprint of={laptop} /></p>
    </RemoveDialog>
  {/await}
{/if}
