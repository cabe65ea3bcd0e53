<!-- The latest client requests and their responses. -->
<script lang="ts">
  import type { ClientRequest } from '../../src/simulation/lab/view/view.ts';
  import Icon from '../ui/Icon.svelte';
  import { i18n } from '../i18n/i18n.svelte.ts';
  import { nameOf, requestSentence, type NarrationStrings } from './sentence.ts';
  import { shownRequests } from './shown-requests.ts';

  let { requests, t }: { requests: readonly ClientRequest[]; t: NarrationStrings } = $props();
  const icons = { waiting: 'wait', answered: 'check', unanswered: 'close' } as const;
</script>

<ul>
  {#each shownRequests(requests) as request (request.id)}
    <li class="client {request.state}" data-testid="lab-request" data-state={request.state}>
      <Icon name={icons[request.state]} size={15} /><span>
        {i18n.messages.stage.clientAt(nameOf(request.member, t))}{requestSentence(request, t)}
      </span>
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
