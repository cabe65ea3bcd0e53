<!-- Creates an invite, and lists the other ones. -->
<script lang="ts">
  import type { ClusterStatus, InviteLine, Results } from '../../../src/api/contract.ts';
  import CopyButton from '../frame/CopyButton.svelte';
  import { Action } from '../../ui/action.svelte.ts';
  import { useApp } from '../../state/app-state.svelte.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import Dialog from '../../ui/Dialog.svelte';
  import { closeDialog } from '../../ui/close-dialog.ts';
  import QrCode from './QrCode.svelte';

  interface Props {
    cluster: ClusterStatus;
    invites: readonly InviteLine[];
    onclose: () => void;
  }
  let { cluster, invites, onclose }: Props = $props();
  const app = useApp();
  const t = $derived(i18n.messages);
  const id = $props.id();
  const making = new Action();
  const revoking = new Action();
  let period = $state<keyof typeof periods>('day');
  /** The member does not return the link again. */
  let made = $state.raw<Results['createInvite'] | null>(null);

  const minuteMs = 60_000;
  const periods = {
    tenMinutes: 10 * minuteMs,
    hour: 60 * minuteMs,
    day: 24 * 60 * minuteMs,
    week: 7 * 24 * 60 * minuteMs,
  };
  const names = ['tenMinutes', 'hour', 'day', 'week'] as const;
  const mostEnded = 5;

  const open = $derived(invites.filter(({ state }) => state === 'open' || state === 'claimed'));
  const ended = $derived(invites.filter((each) => !open.includes(each)).slice(0, mostEnded));
  const ownMade = $derived(invites.find(({ invite }) => invite === made?.invite));
  const hasEnded = $derived(ownMade !== undefined && ownMade.state !== 'open' && ownMade.state !== 'claimed');

  function make(): void {
    void making.run(async () => {
      made = await app.connection.call('createInvite', { expiresInMs: periods[period] });
    });
  }

  function revoke({ invite }: InviteLine): void {
    void revoking.run(() => app.connection.call('revokeInvite', { invite }));
  }

  const endOf = ({ expiresAtMs }: InviteLine): string => (expiresAtMs === null ? '' : i18n.time(expiresAtMs));

  function fate({ state, by }: InviteLine): string {
    const name = by?.name ?? '';
    switch (state) {
      case 'used':
        return t.invite.usedBy(name);
      case 'revoked':
        return t.invite.revoked(name);
      case 'expired':
      case 'open':
      case 'claimed':
        return t.invite.expired;
    }
  }
</script>

<Dialog title={t.invite.title(cluster.name)} class="invite-dialog" data-testid="invite-dialog" {onclose}>
  {#if made === null}
    <p>{t.invite.text}</p>
    <div class="make">
      <label for="{id}-period">{t.invite.goodFor}</label>
      <select id="{id}-period" class="input" bind:value={period} data-testid="invite-period">
        {#each names as name (name)}<option value={name}>{t.invite.periods[name]}</option>{/each}
      </select>
      <button
        type="button"
        class="button primary large"
        disabled={making.busy}
        data-testid="make-invite"
        onclick={make}
      >
        {making.busy ? t.invite.making : t.invite.make}
      </button>
    </div>
    {#if making.failure !== null}<p class="error" role="alert">{t.failures[making.failure]}</p>{/if}
  {:else if hasEnded && ownMade !== undefined}
    <div class="make" role="status" data-testid="invite-taken">
      <p>{fate(ownMade)}</p>
      <button type="button" class="button" onclick={() => (made = null)}>{t.invite.another}</button>
    </div>
  {:else}
    <div class="made">
      <QrCode text={made.link} label={t.invite.qr} />
      <div class="beside">
        <p>{t.invite.qrHint}</p>
        <input
          class="input"
          readonly
          aria-label={t.invite.link}
          data-testid="invite-link"
          value={made.link}
          onfocus={(event) => event.currentTarget.select()}
        />
        <div><CopyButton text={made.link} label={t.invite.copy} isPrimary /></div>
        <p class="hint">{t.invite.until(i18n.time(made.expiresAtMs))}</p>
      </div>
    </div>
  {/if}

  {#if open.length > 0}
    <h3 class="caption">{t.invite.list}</h3>
    <ul data-testid="open-invites">
      {#each open as each (each.invite)}
        <li>
          <span>
            {each.state === 'claimed'
              ? t.invite.claimed(each.by?.name ?? '')
              : t.invite.by(each.inviterName, endOf(each))}
          </span>
          <button
            type="button"
            class="button quiet"
            aria-label={t.invite.revokeNamed(each.inviterName, endOf(each))}
            disabled={revoking.busy}
            data-testid="revoke-invite"
            onclick={() => revoke(each)}>{t.invite.revoke}</button
          >
        </li>
      {/each}
    </ul>
  {/if}
  {#if revoking.failure !== null}<p class="error" role="alert">{t.failures[revoking.failure]}</p>{/if}
  {#if ended.length > 0}
    <details data-testid="ended-invites">
      <summary class="caption">{t.invite.ended}</summary>
      <ul>
        {#each ended as each (each.invite)}
          <li>
            <span>
              {fate(each)}
              {#if i18n.isTechnical && each.state === 'used' && each.by !== null}
                <code class="fingerprint">{each.by.fingerprint}</code>
              {/if}
            </span>
          </li>
        {/each}
      </ul>
    </details>
  {/if}
  <div class="actions">
    <button type="button" class="button" data-testid="close-button" onclick={closeDialog}>{t.app.close}</button>
  </div>
</Dialog>

<style>
  :global(.invite-dialog) {
    width: min(600px, calc(100vw - 48px));
    max-height: calc(100vh - 48px);
    overflow-y: auto;
  }
  :global(.invite-dialog > h2) {
    margin-bottom: 4px;
  }
  p:not(.error, .hint) {
    color: var(--ink-2);
  }
  .make {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 10px;
    margin-top: 16px;
  }
  .make select {
    width: auto;
  }
  .make .primary {
    margin-inline-start: auto;
  }
  .made {
    display: grid;
    grid-template-columns: 250px minmax(0, 1fr);
    align-items: center;
    gap: 20px;
    margin-top: 12px;
  }
  .beside {
    display: grid;
    gap: 10px;
  }
  input {
    font: 12px var(--mono);
    text-overflow: ellipsis;
  }
  .caption {
    margin-top: 20px;
  }
  summary {
    width: fit-content;
    cursor: pointer;
  }
  li {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 10px;
    min-height: 36px;
    color: var(--ink-2);
    overflow-wrap: anywhere;
  }
  li + li {
    border-top: 1px solid var(--hair);
  }
  li .button {
    margin-inline-end: -13px;
  }
  .actions {
    display: flex;
    justify-content: flex-end;
    margin-top: 16px;
  }
</style>
