<!-- Pending join requests. The card floats above every screen, and never takes focus, because the user may be typing. -->
<script lang="ts">
  import { SvelteMap, SvelteSet } from 'svelte/reactivity';
  import type { JoinRequestLine, LostLaptopLine } from '../../../../src/api/contract.ts';
  import { Action } from '../../../ui/action.svelte.ts';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import { colorOfJoiner } from '../../../ui/people/person.ts';
  import NeedsMajority from '../../shared/NeedsMajority.svelte';
  import Digits from '../../../ui/Digits.svelte';
  import Face from '../../../ui/people/Face.svelte';
  import Icon from '../../../ui/Icon.svelte';
  import Failure from '../../../ui/feedback/Failure.svelte';
  import LostLaptop from './LostLaptop.svelte';

  const app = useApp();
  const t = $derived(i18n.messages);
  const all = $derived(app.member.status?.joinRequests ?? []);
  const requests = $derived(all.filter(({ lostLaptops }) => lostLaptops === undefined));
  /** Each of these removes a laptop, so it has a card of its own. */
  const replacements = $derived(all.filter(({ lostLaptops }) => lostLaptops !== undefined));
  /** The user's choice for each request that fits several laptops. */
  const chosenAsLost = new SvelteMap<string, string>();
  const decisions = new SvelteMap<string, Decision>();
  const together = new Action();
  /** The requests whose digits the user has compared. A later request is never approved along with them. */
  const compared = new SvelteSet<string>();
  const ticked = $derived(requests.filter((request) => compared.has(keyOf(request))));
  /** Stays true until no request is left, so that no button moves under a click that was meant for another one. */
  let several = $state(false);

  interface Decision {
    readonly verdict: 'approve' | 'refuse';
    readonly action: Action;
  }

  $effect(() => {
    if (requests.length !== 1) several = requests.length > 1;
  });

  // A tick applies to one request only, because the same laptop's next request has different digits.
  $effect(() => {
    for (const key of compared) if (!requests.some((request) => keyOf(request) === key)) compared.delete(key);
  });

  const keyOf = ({ member, code }: JoinRequestLine): string => `${member} ${code}`;

  async function decide(request: JoinRequestLine, verdict: Decision['verdict']): Promise<void> {
    const { member } = request;
    const action = new Action();
    decisions.set(member, { verdict, action });
    const lost = lostOf(request)?.member;
    const done = await action.run(() => {
      if (verdict === 'refuse') return app.connection.call('refuse', { member });
      if (lost === undefined) return approve([request]);
      return app.connection.call('approveReplacement', { member, code: request.code, lost });
    });
    // The same laptop can ask again later.
    if (done) decisions.delete(member);
    if (done && verdict === 'approve' && lost !== undefined) app.toast.show(t.access.replacement.done);
  }

  /**
   * Sends the digits that were displayed, so that a newer request cannot be approved in place of the one that was
   * checked.
   */
  function approve(chosen: readonly JoinRequestLine[]): Promise<unknown> {
    const members = chosen.map(({ member }) => member);
    const shown = chosen.map(({ member, code }) => [member, code] as const);
    return app.connection.call('approve', { members, codes: Object.fromEntries(shown) });
  }

  function lostOf(request: JoinRequestLine): LostLaptopLine | undefined {
    const { lostLaptops = [] } = request;
    return lostLaptops.find(({ member }) => lostLaptops.length === 1 || member === chosenAsLost.get(keyOf(request)));
  }

  function titleOf({ name, lostLaptops }: JoinRequestLine): string {
    if (lostLaptops === undefined) return t.join.asks(name);
    const words = t.access.replacement;
    const [lost, ...others] = lostLaptops;
    if (lost === undefined || others.length > 0) return words.titleOfUnknown(name);
    // Anyone can claim any laptop, so one with another owner is named in full.
    if (lost.name !== name)
      return words.title(name, lost.label === undefined ? lost.name : `${lost.name} (${lost.label})`);
    return lost.label === undefined ? words.titleOfUnknown(name) : words.title(name, lost.label);
  }

  /** The colour that the laptop gets if it joins now. */
  const colorOf = ({ name }: JoinRequestLine, index: number): number => colorOfJoiner(name, app.member.laptops, index);

  function tick(request: JoinRequestLine, isTicked: boolean): void {
    if (isTicked) compared.add(keyOf(request));
    else compared.delete(keyOf(request));
  }
</script>

{#snippet factsOf(request: JoinRequestLine)}
  {#if request.earlier !== undefined}
    <p class="earlier" data-testid="earlier-laptop">{t.access.earlier[request.earlier]}</p>
  {/if}
  {#if i18n.isTechnical}
    <p class="hint">{t.join.fingerprint} <code class="fingerprint">{request.fingerprint}</code></p>
  {/if}
{/snippet}

{#snippet card(request: JoinRequestLine)}
  {const decision = $derived(decisions.get(request.member))}
  {const busy = $derived(decision?.action.busy === true)}
  {const { lostLaptops } = $derived(request)}
  {const lost = $derived(lostOf(request))}
  {const canApprove = $derived(
    lostLaptops === undefined
      ? app.member.hasMajority
      : lost !== undefined && (app.member.hasMajority || lost.isOnlyColleague),
  )}
  <details class="request" open data-testid="join-request">
    <summary>
      <Face name={request.name} color={colorOf(request, 0)} size={34} />
      <span class="name">{titleOf(request)}</span>
      <Icon name="turn" size={16} />
    </summary>
    <div class="digits"><Digits code={request.code} size={36} /></div>
    <p>{lostLaptops === undefined ? t.join.compare : t.access.replacement.compare}</p>
    {@render factsOf(request)}
    {#if lostLaptops === undefined}
      <NeedsMajority />
    {:else}
      <LostLaptop
        laptops={lostLaptops}
        {lost}
        onchoose={(member: string) => chosenAsLost.set(keyOf(request), member)}
      />
    {/if}
    <Failure of={decisions.get(request.member)?.action} />
    <div class="actions">
      <button
        type="button"
        class={['button', { primary: request.earlier === undefined }]}
        disabled={busy || !canApprove}
        data-testid="approve"
        onclick={() => decide(request, 'approve')}
      >
        {busy && decision?.verdict === 'approve'
          ? t.join.approving
          : lostLaptops === undefined
            ? t.join.approve
            : t.access.replacement.approve}
      </button>
      <button
        type="button"
        class="button"
        disabled={busy}
        data-testid="refuse"
        onclick={() => decide(request, 'refuse')}
      >
        {t.join.refuse}
      </button>
    </div>
  </details>
{/snippet}

<div
  class={['requests', { stacked: replacements.length + Math.min(1, requests.length) > 1 }]}
  role="region"
  aria-label={t.join.region}
  aria-live="polite"
>
  {#each replacements as request (request.member)}{@render card(request)}{/each}
  {#if several}
    <details class="request" open data-testid="join-requests">
      <summary>{t.join.several(requests.length)}<Icon name="turn" size={16} /></summary>
      <p>{t.join.compareSeveral}</p>
      <ul>
        {#each requests as request, index (request.member)}
          {const busy = $derived(
            decisions.get(request.member)?.action.busy === true || (together.busy && compared.has(keyOf(request))),
          )}
          <li data-testid="join-request">
            <label>
              <input
                type="checkbox"
                class="tick-box"
                disabled={busy}
                aria-label={t.join.compared(request.name)}
                data-testid="compared"
                checked={compared.has(keyOf(request))}
                onchange={(event) => tick(request, event.currentTarget.checked)}
              />
              <Face name={request.name} color={colorOf(request, index)} size={28} />
              <span class="who">
                <span class="name">{request.name}</span>
                <Digits code={request.code} size={20} />
              </span>
            </label>
            <button
              type="button"
              class="button"
              disabled={busy}
              aria-label={t.join.refuseNamed(request.name)}
              data-testid="refuse"
              onclick={() => decide(request, 'refuse')}
            >
              {t.join.refuse}
            </button>
            {@render factsOf(request)}
            <Failure of={decisions.get(request.member)?.action} />
          </li>
        {/each}
      </ul>
      <NeedsMajority />
      <Failure of={together} />
      <div class="actions">
        <button
          type="button"
          class="button primary"
          disabled={together.busy || !app.member.hasMajority || ticked.length === 0}
          data-testid="approve-ticked"
          onclick={() => void together.run(() => approve(ticked))}
        >
          {together.busy ? t.join.approving : t.join.approveTicked(ticked.length)}
        </button>
      </div>
    </details>
  {:else}
    {#each requests as request (request.member)}
      {@render card(request)}
    {/each}
  {/if}
</div>

<style>
  .requests {
    position: fixed;
    z-index: 14;
    bottom: 62px;
    left: 12px;
    width: 300px;
  }
  .stacked {
    display: grid;
    grid-auto-rows: max-content;
    gap: 8px;
    max-height: calc(100vh - 124px);
    overflow-y: auto;
    border-radius: var(--radius);
    box-shadow: var(--float);
  }
  .request {
    display: grid;
    max-height: calc(100vh - 124px);
    overflow-y: auto;
    padding: 0 16px;
    border-radius: var(--radius);
    background: var(--raised);
    box-shadow: var(--float);
    animation: rise 0.2s ease-out;
  }
  @keyframes rise {
    from {
      opacity: 0;
      translate: 0 10px;
    }
  }
  summary {
    position: sticky;
    top: 0;
    background: var(--raised);
    display: flex;
    align-items: center;
    gap: 10px;
    min-height: 52px;
    padding-top: 2px;
    font-size: 15px;
    font-weight: 650;
    list-style: none;
    cursor: pointer;
  }
  summary > :global(svg) {
    margin-inline-start: auto;
    color: var(--ink-3);
    rotate: -90deg;
    transition: rotate 0.15s;
  }
  [open] > summary > :global(svg) {
    rotate: 90deg;
  }
  .name {
    min-width: 0;
    overflow-wrap: anywhere;
    line-height: 1.3;
  }
  .digits {
    margin: 4px 0 2px;
  }
  p {
    color: var(--ink-2);
  }
  .earlier {
    margin-top: 8px;
    color: var(--ink);
    font-weight: 650;
  }
  li {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    align-items: center;
    gap: 0 8px;
    padding: 10px 0;
  }
  li + li {
    border-top: 1px solid var(--hair);
  }
  li > :global(p) {
    grid-column: 1 / -1;
  }
  label {
    display: flex;
    align-items: center;
    gap: 10px;
    min-height: 40px;
    cursor: pointer;
  }
  label .name {
    display: block;
    font-weight: 600;
  }
  .who {
    min-width: 0;
  }
  input {
    width: 18px;
    height: 18px;
  }
  .request :global(.error) {
    padding-top: 8px;
  }
  /* The buttons stay visible if a long list scrolls. */
  .actions {
    position: sticky;
    bottom: 0;
    display: flex;
    gap: 8px;
    padding: 14px 0 16px;
    background: var(--raised);
  }
  .primary {
    flex: 1;
  }
</style>
