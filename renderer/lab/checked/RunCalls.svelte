<!-- The client calls up to the current step, each drawn as a bar from request to response. -->
<script lang="ts">
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { callsUntil, callText } from './run-calls.ts';
  import type { RunPlayer } from './run-player.svelte.ts';
  import { watch } from '../../ui/watch.svelte.ts';

  let { player }: { player: RunPlayer } = $props();
  const t = $derived(i18n.messages.lab.checked.calls);
  const shown = $derived(player.shownStep);
  const calls = $derived(callsUntil(player.replay.run, shown));
  const firstStep = $derived(calls[0]?.step ?? 0);
  const percentOf = (steps: number): string => `${(100 * steps) / (shown + 1 - firstStep)}%`;
  let scroller = $state<HTMLElement>();

  watch(
    () => [calls.length, scroller],
    () => scroller?.scrollTo({ top: scroller.scrollHeight }),
  );
</script>

{#if calls.length > 0}
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div bind:this={scroller} role="group" aria-label={t.title} tabindex="0" data-testid="run-calls">
    <table>
      <thead>
        <tr>
          <th scope="col">{t.client}</th>
          <th scope="col">{t.call}</th>
          <th scope="col">{t.response}</th>
          <th scope="col" colspan="2">{t.steps}</th>
        </tr>
      </thead>
      <tbody>
        {#each calls as { request, step, response } (step)}
          <tr class={['client', { answered: response !== null }]} data-testid="run-call">
            <td>{request.client}</td>
            <td>{callText(request)}</td>
            <td class="response">{response === null ? t.waits : t.values([...response.values])}</td>
            <td class="steps">{step}–{response?.step ?? ''}</td>
            <td class="time" aria-hidden="true">
              <span
                style:margin-inline-start={percentOf(step - firstStep)}
                style:width={percentOf((response?.step ?? shown) + 1 - step)}
              ></span>
            </td>
          </tr>
        {/each}
      </tbody>
    </table>
  </div>
{/if}

<style>
  div {
    max-height: 128px;
    overflow-y: auto;
    border-top: 1px solid var(--hair);
  }
  table {
    width: 100%;
    border-spacing: 0;
    font-size: 12.5px;
  }
  th {
    position: sticky;
    top: 0;
    background: var(--raised);
    color: var(--ink-3);
    font-size: 12px;
    font-weight: 500;
    text-align: start;
  }
  th,
  td {
    padding: 1px 10px 1px 0;
    overflow-wrap: anywhere;
  }
  .response {
    color: var(--client);
    font-weight: 550;
  }
  th,
  .steps {
    font-variant-numeric: tabular-nums;
    white-space: nowrap;
  }
  .time {
    width: 20%;
    padding: 0;
  }
  span {
    display: block;
    height: 6px;
    border-radius: 3px;
    background: var(--client);
  }
</style>
