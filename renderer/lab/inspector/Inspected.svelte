<!-- The inspector for the selected object, filled in from the view. -->
<script lang="ts">
  import type { LabView, MemberView, PastMessage } from '../../../src/simulation/lab/view/view.ts';
  import { isolate } from '../../../src/api/shared/isolation.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { memberFacts, messageFacts } from './facts.ts';
  import Facts from './Facts.svelte';
  import type { FaultPage } from './fault-items.ts';
  import Inspector from './Inspector.svelte';
  import Outcome from './Outcome.svelte';
  import type { Box } from './place-beside.ts';
  import Progress from './Progress.svelte';
  import type { Role, Selection, ViewSource } from './selection.ts';
  import { nameOf, type NarrationStrings } from '../sentence.ts';

  interface Props {
    view: LabView;
    t: NarrationStrings;
    roles: readonly Role[];
    target: Selection;
    /** The selected message. */
    message: PastMessage | null;
    /** Null if the object has no actions. */
    page: FaultPage | null;
    source: ViewSource;
    spared: readonly Box[];
    onturn: (target: Selection) => void;
    onclose: () => void;
  }
  let { view, t, roles, target, message, page, source, ...place }: Props = $props();
  const words = $derived(i18n.messages.stage.facts);

  const member = $derived(target.type === 'member' ? view.members[target.member] : undefined);
  /** A learner opens a laptop to do something to it. Whoever debugs a program wants its variables. */
  const isPlain = $derived(member !== undefined && source === 'simulation' && !i18n.isTechnical);
  const title = $derived.by(() => {
    if (target.type === 'member') {
      const role = roles[target.member];
      return [isolate(nameOf(target.member, t)), role?.name, role?.way]
        .filter((part) => part !== undefined)
        .join(' · ');
    }
    if (message === null) return page?.title ?? '';
    return t.message(t.kind[message.kind], nameOf(message.from, t), nameOf(message.to, t));
  });
</script>

{#snippet details({ peers, power, role }: MemberView)}
  <Progress {peers} {t} />
  {#if source === 'trace'}
    <p class="hint">{power === 'off' ? words.lastKnown : words.tracedMember}</p>
  {:else if source === 'simulation'}
    <p class="hint" data-testid="lab-differs">
      {t.differences.commitIndex}
      {#if role === 'leader'}{t.differences.nextIndex}{/if}
    </p>
  {/if}
{/snippet}

{#snippet facts()}
  {#if member !== undefined}
    <Facts facts={memberFacts(member, t, words)} />
    {#if isPlain}
      <details>
        <summary data-testid="lab-details">{words.details}</summary>
        {@render details(member)}
      </details>
    {:else}
      {@render details(member)}
    {/if}
  {:else if message !== null}
    {const { rpc, because, followsNewerTerm, end, from, to, fate } = $derived(message)}
    {#if rpc !== undefined}
      <p class="caption">
        {rpc.isResponse ? words.response(rpc.name) : words.request(rpc.name)}
      </p>
    {/if}
    <Facts facts={messageFacts(message, t, words)} />
    {#if rpc?.name === 'AppendEntries' && rpc.isResponse && rpc.fields.length > 2}
      <p class="hint">
        {t.differences.replies}
      </p>
    {/if}
    {#if because !== undefined}
      <Outcome caption={words.because(nameOf(from, t))} outcome={because} isTermAdopted={followsNewerTerm} />
    {/if}
    {#if end !== null}
      <Outcome caption={words.at(nameOf(to, t))} outcome={end.outcome} isTermAdopted={end.isTermAdopted} />
    {:else if source === 'trace'}
      <p class="hint">{words.tracedMessage}</p>
    {:else if fate === 'lost'}
      <Outcome caption="" outcome="lost" />
    {:else if source === 'simulation'}
      <p class="hint">{words.underWay(nameOf(to, t))}</p>
    {/if}
  {/if}
{/snippet}

<Inspector
  {target}
  page={{ title, items: message?.fate === 'lost' ? [] : (page?.items ?? []) }}
  facts={member === undefined && message === null ? undefined : facts}
  isNarrow={source === 'program' || source === 'played'}
  startsWithActions={isPlain}
  {...place}
/>

<style>
  summary {
    padding-block: 7px;
    color: var(--ink-2);
    cursor: pointer;
  }
  details > .hint {
    margin-top: 8px;
  }
</style>
