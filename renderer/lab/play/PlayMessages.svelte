<!-- The messages at the current step. Clicking delivers a pending message, or duplicates an earlier one. -->
<script lang="ts">
  import type { PostedMessage } from '../../../src/api/checked-run/run-network.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import Icon from '../../ui/Icon.svelte';
  import { rovingTabIndex } from '../../ui/input/list-keys.ts';
  import Segments from '../../ui/Segments.svelte';
  import { describeCheckedMessage } from '../checked/run-messages.ts';
  import { actOnWaiting } from './play-commands.ts';
  import type { PlayState } from './play-state.svelte.ts';

  let { play }: { play: PlayState } = $props();
  const t = $derived(i18n.messages.lab);
  const { messages: words, actions } = $derived(t.played);
  let list = $state<'waiting' | 'earlier'>('waiting');

  const network = $derived(play.network);
  const isWaiting = $derived(list === 'waiting');
  const shown = $derived.by(() => {
    if (play.isOver) return [];
    if (isWaiting) return [...network.waiting];
    return [...network.posted.values()].filter((each) => !network.waiting.has(each)).reverse();
  });
  const delivery = $derived(isWaiting ? actions.deliver : actions.repeat);

  function describe({ message, from }: PostedMessage): { route: string; content: string } {
    const { kind, term, index } = describeCheckedMessage(message, from);
    const { args } = message;
    const firstIndex = 'prevLogIndex' in args ? args.prevLogIndex + 1 : 1;
    const entries = index === 0 ? [] : [t.checked.entries(firstIndex, index)];
    const content = [t.kind[kind], words.term(term), ...entries].join(' · ');
    return { route: words.route(t.checked.name(from), t.checked.name(message.to)), content };
  }
</script>

<section class="pane" aria-label={words.title} data-testid="play-messages">
  <header>
    <Segments
      label={words.title}
      choices={[
        { value: 'waiting', name: words.waiting(network.waiting.size) },
        { value: 'earlier', name: words.earlier },
      ]}
      current={list}
      testId="play-list"
      onchoose={(value: typeof list) => (list = value)}
    />
    {#each ['deliver', 'drop'] as const as type (type)}
      <button
        type="button"
        class="button quiet"
        disabled={!isWaiting || shown.length === 0}
        data-testid="play-{type}-all"
        onclick={() => actOnWaiting(play, type)}
      >
        {type === 'deliver' ? actions.deliverAll : actions.dropAll}
      </button>
    {/each}
  </header>
  <div>
    <ul {@attach rovingTabIndex}>
      {#each shown as posted (posted.message.id)}
        {const { id } = $derived(posted.message)}
        {const { route, content } = $derived(describe(posted))}
        <li data-testid="play-message">
          <button
            type="button"
            class="deliver"
            disabled={!network.canArrive(posted)}
            data-testid="play-deliver"
            onclick={() => play.act(() => [{ type: 'deliver', id }])}
          >
            <b>{route}</b> <span>{content}</span> <small>{delivery}</small>
          </button>
          {#if isWaiting}
            <button
              type="button"
              class="button quiet square"
              aria-label={words.named(actions.drop, `${route} ${content}`)}
              title={actions.drop}
              data-testid="play-drop"
              onclick={() => play.act(() => [{ type: 'drop', id }])}
            >
              <Icon name="close" size={16} />
            </button>
          {/if}
        </li>
      {/each}
    </ul>
    {#if shown.length === 0}
      <p class="hint">{play.isOver ? words.isOver : isWaiting ? words.noneWaiting : words.noneEarlier}</p>
    {/if}
  </div>
</section>

<style>
  section {
    display: grid;
    grid-template: auto minmax(0, 1fr) / minmax(0, 1fr);
    overflow: hidden;
  }
  header {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    padding: 6px;
    border-bottom: 1px solid var(--hair);
  }
  header > :global([role='group']) {
    margin-inline-end: auto;
  }
  header > .button {
    padding-inline: 7px;
    font-size: 12.5px;
  }
  header > .button:disabled {
    background: none;
    opacity: 0.5;
  }
  section > div {
    padding: 4px 6px;
    overflow-y: auto;
  }
  li {
    display: flex;
    align-items: center;
  }
  .deliver {
    display: grid;
    flex: 1;
    grid-template-columns: 86px minmax(0, 1fr) auto;
    align-items: center;
    gap: 6px;
    min-height: 34px;
    padding: 1px 6px;
    border: 0;
    border-radius: var(--radius-small);
    background: none;
    font-size: 12.5px;
    line-height: 15px;
    text-align: start;
  }
  .deliver:hover:not(:disabled) {
    background: var(--hover);
  }
  .deliver:disabled {
    opacity: 0.5;
  }
  b {
    font-weight: 600;
    white-space: nowrap;
  }
  span {
    color: var(--ink-2);
    font-size: 12px;
  }
  small {
    color: var(--accent);
    font-size: 12.5px;
    font-weight: 600;
  }
  p {
    padding: 8px 10px;
  }
</style>
