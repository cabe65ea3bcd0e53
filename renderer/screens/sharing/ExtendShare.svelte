<!-- A button that extends a link's expiry. -->
<script lang="ts">
  import type { VisitLine } from '../../../src/api/contract.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { useApp } from '../../state/app-state.svelte.ts';
  import { Action } from '../../ui/action.svelte.ts';

  let { link, duration = 'hour' }: { link: VisitLine; duration?: 'hour' | 'day' } = $props();
  const { shares } = useApp();
  const t = $derived(i18n.messages);
  const extending = new Action();
</script>

<button
  type="button"
  class="button"
  data-testid="extend-share-{duration}"
  onclick={() => void extending.run(() => shares.extend(link, duration))}
>
  {t.sharing.extend[duration]}
</button>
{#if extending.failure !== null}
  <span class="error" role="alert">
    {extending.failure === 'refused' ? t.sharing.ended : t.failures[extending.failure]}
  </span>
{/if}
