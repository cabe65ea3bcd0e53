<!-- A laptop on the Laptops page: where its user is, what needs attention, and a button to remove it. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { ClusterStatus, MemberLine, NewcomerLine } from '../../../../src/api/contract.ts';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import { lastHereAtMs } from '../../../client/last-here.ts';
  import { isLocalObserver } from '../../../client/quorum.ts';
  import OwnLaptopSwitch from './OwnLaptopSwitch.svelte';
  import Fingerprint from '../../shared/Fingerprint.svelte';

  interface Props {
    cluster: ClusterStatus;
    laptop: NewcomerLine;
    /** The user's avatar. Omitted if the row is below a heading that shows the person. */
    face?: Snippet;
    onremove: (member: MemberLine) => void;
  }
  let { cluster, laptop, face, onremove }: Props = $props();

  const app = useApp();
  const t = $derived(i18n.messages);
  /** Undefined for a laptop that joined while this one was away, until the log has caught up. */
  const member = $derived(cluster.members.find((each) => each.member === laptop.member));
  const isSelf = $derived(member?.self === true);
  const name = $derived(app.member.distinctNameOf(laptop.member));
  const namesake = $derived(app.member.namesakes.find((each) => each.member === laptop.member));
  const whose = $derived.by(() => {
    if (isSelf) return t.ownLaptops.thisLaptop;
    return app.member.isOwn(laptop.member) ? t.ownLaptops.otherLaptop : null;
  });
  const lastHereMs = $derived(isSelf || laptop.connected ? undefined : lastHereAtMs(app.member.status, laptop.member));
  const ownVersion = $derived(app.member.status?.self.appVersion ?? '');
  const whereabouts = $derived.by(() => {
    if (isSelf) return t.people.you;
    if (!laptop.connected) return t.people.away;
    const line = app.projector.isOn ? null : app.notes.find(app.presence.noteOf(laptop.member) ?? '');
    return line === null ? t.people.here : t.people.inNote(line.title || t.notes.untitled);
  });
</script>

<li data-testid="member-card" data-member={laptop.member} data-self={isSelf}>
  {@render face?.()}
  <div class="who">
    {#if face !== undefined}
      <b dir="auto">{name}</b>
    {:else if whose === null}
      <bdi>{name}</bdi>
    {:else}
      {whose}
      · <bdi>{name}</bdi>
    {/if}
    <p>
      <span class="one-line" data-testid="member-whereabouts">{whereabouts}</span>
      {#if member !== undefined}{@render details(member)}{/if}
      {#if namesake?.state === 'paused'}<span>{t.ownLaptops.paused}</span>{/if}
    </p>
  </div>
  {#if namesake !== undefined}<OwnLaptopSwitch laptop={namesake} />{/if}
  {#if member !== undefined && !isSelf && !isLocalObserver(cluster)}
    <button
      type="button"
      class="button quiet"
      aria-label={t.cluster.removeNamed(name)}
      data-testid="remove-member"
      onclick={() => onremove(member)}
    >
      {t.cluster.remove}
    </button>
  {/if}
</li>

{#snippet details(member: MemberLine)}
  {#if lastHereMs !== undefined}
    <span data-testid="member-since">{t.alone.lastHere(i18n.shortTime(lastHereMs))}</span>
  {/if}
  {#if member.guest}<span>{t.people.guest}</span>{/if}
  {#if member.through !== undefined}
    <span data-testid="member-through">{t.attendance.through(app.member.distinctNameOf(member.through))}</span>
  {/if}
  {#if member.foreign !== 'newer' && cluster.featureLevel.heldBackBy.some((each) => each.member === member.member)}
    <span class="warn" data-testid="member-outdated">{t.update.needed}</span>
  {:else if member.foreign !== null}
    <span class="warn" data-testid="member-foreign">{t.network.peers.foreign[member.foreign]}</span>
  {:else if member.appVersion !== null && member.appVersion !== ownVersion}
    <span class="warn" data-testid="member-version">
      {t.network.peers.versionDiffers(member.appVersion, ownVersion)}
    </span>
  {/if}
  {#if member.differs}<span class="warn" data-testid="member-differs">{t.cluster.differs}</span>{/if}
  {#if member.disk === 'full'}
    <span class="warn" data-testid="member-disk">{t.cluster.diskFull}</span>
  {:else if member.disk === 'low'}
    <span data-testid="member-disk">{t.cluster.diskLow}</span>
  {/if}
  <Fingerprint of={member} />
{/snippet}

<style>
  li {
    display: flex;
    align-items: center;
    gap: 12px;
    padding: 8px 0;
    border-top: 1px solid var(--hair);
  }
  .who {
    flex: 1;
    min-width: 0;
    overflow-wrap: anywhere;
  }
  b {
    font-weight: 600;
  }
  p {
    display: flex;
    flex-wrap: wrap;
    gap: 2px 10px;
    color: var(--ink-3);
    font-size: 12px;
  }
  .warn {
    color: var(--warn);
    font-weight: 500;
  }
  button {
    flex: none;
  }
</style>
