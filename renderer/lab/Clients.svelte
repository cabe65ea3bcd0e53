<!-- The latest client requests and their responses. -->
<script lang="ts">
  import type { ClientRequest } from '../../src/simulation/lab/view/view.ts';
  import Icon from '../ui/Icon.svelte';
  import { i18n } from '../i18n/i18n.svelte.ts';
  import { nameOf, requestSentence, type NarrationStrings } from './sentence.ts';

  let { requests, t }: { requests: readonly ClientRequest[]; t: NarrationStrings } = $props();
  const icons = { waiting: 'wait', answered: 'check', unanswered: 'close' } as const;

  /** Prefer a pending request to one that has been answered. */
  const shown = $derived.by(() => {
    const earlier = requests.slice(0, -1).reverse();
    const second = earlier.find(({ state }) => state === 'waiting') ?? earlier[0];
    return [...(second === undefined ? [] : [second]), ...requests.slice(-1)];
  });
</script>

<ul>
  {#each shown as request (request.id)}
    <li class="client {request.state}" data-testid="lab-request" data-state={request.state}>
      <Icon name={icons[request.state]} size={15} /><span
        >{i18n.messages.stage.clientAt(nameOf(request.member, t))}{requestSentence(request, t)}</span
      >
    </li>
  {/each}
</ul>

<style>
  li {
    display: flex;
    gap: 6px;
    color: var(--client);
    font-size: 12.5px;
    font-weight: 550;
    line-height: 17px;
  }
  li > :global(svg) {
    margin-top: 1px;
  }
</style>
