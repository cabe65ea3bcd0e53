<!-- Lists the group's people and what they are viewing, with a button to invite more. -->
<script lang="ts">
  import type { ClusterStatus, MemberStatus } from '../../../src/api/contract.ts';
  import { isLocalObserver } from '../../client/quorum.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { useApp } from '../../state/app-state.svelte.ts';
  import Face from '../../ui/people/Face.svelte';
  import Icon from '../../ui/Icon.svelte';
  import { isLargeGroup, type Person } from '../../ui/people/person.ts';
  import InviteDialog from './invites/InviteDialog.svelte';

  let { status, cluster }: { status: MemberStatus; cluster: ClusterStatus } = $props();
  const app = useApp();
  const t = $derived(i18n.messages);
  let isInviting = $state(false);

  function whereabouts({ member, offline }: Person): string {
    if (member === app.member.self) return t.people.you;
    if (offline) return t.people.away;
    const line = app.notes.find(app.presence.noteOf(member) ?? '');
    return line === null ? t.people.here : t.people.inNote(line.title || t.notes.untitled);
  }
</script>

<main class="screen" data-testid="people">
  <div class="sheet">
    <div>
      <header>
        <h1 class="title">{cluster.name}</h1>
        {#if !isLocalObserver(cluster)}
          <button type="button" class="button primary" data-testid="invite-button" onclick={() => (isInviting = true)}
            ><Icon name="invite" />{t.invite.action}</button
          >{/if}
      </header>
      <p class="lead">{isLocalObserver(cluster) ? t.observers.self : t.people.lead}</p>
      <ul class:columns={isLargeGroup(cluster.members)}>
        {#each app.member.people as person (person.member)}
          <li data-testid="person">
            <Face
              name={person.name}
              color={person.color}
              initials={person.initials}
              offline={person.offline}
              size={34}
            />
            <b class="one-line" dir="auto" title={person.name}>{app.member.nameOf(person.member)}</b>
            <span class="hint one-line">{whereabouts(person)}</span>
          </li>
        {/each}
      </ul>
      <button type="button" class="link" data-testid="to-laptops" onclick={() => app.show('cluster')}
        >{t.people.laptops}</button
      >
    </div>
  </div>
</main>

{#if isInviting}<InviteDialog {cluster} invites={status.invites} onclose={() => (isInviting = false)} />{/if}

<style>
  header {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 16px;
  }
  .lead {
    margin: 6px 0 22px;
    font-size: 14.5px;
  }
  li {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr) fit-content(50%);
    align-items: center;
    gap: 14px;
    padding: 11px 0;
    border-bottom: 1px solid var(--hair);
  }
  li:first-child {
    border-top: 1px solid var(--hair);
  }
  b {
    font-size: 15px;
    font-weight: 600;
  }
  .columns {
    columns: 190px;
    column-gap: 16px;
  }
  .columns > li {
    grid-template-columns: auto minmax(0, 1fr);
    gap: 0 10px;
    padding: 4px 0;
    border: 0;
    line-height: 1.3;
    break-inside: avoid;
  }
  .columns > li > :global(.face) {
    grid-row: span 2;
  }
  .columns b {
    font-size: 13.5px;
  }
  .link {
    margin-top: 14px;
  }
</style>
