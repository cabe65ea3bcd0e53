<!-- The empty state for a group: invite the others, and write or import the first notes. -->
<script lang="ts">
  import type { ClusterStatus, Results } from '../../../../src/api/contract.ts';
  import QrCode from '../../shared/QrCode.svelte';
  import Emphasis from '../../../ui/Emphasis.svelte';
  import Face from '../../../ui/people/Face.svelte';
  import Icon from '../../../ui/Icon.svelte';
  import { Action } from '../../../ui/action.svelte.ts';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import { createNote } from '../../../state/new-notes.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import { colorOfJoiner } from '../../../ui/people/person.ts';
  import Failure from '../../../ui/feedback/Failure.svelte';
  import ImportOffer from './ImportOffer.svelte';

  let { cluster }: { cluster: ClusterStatus } = $props();
  const app = useApp();
  const t = $derived(i18n.messages);
  const words = $derived(t.welcome.first);
  const inviting = new Action();
  const writing = new Action();
  const seats = 4;
  const dayMs = 24 * 3_600_000;
  /** Kept here, because the member only returns the link once. */
  let created = $state.raw<Results['createInvite'] | null>(null);
  let isCopied = $state(false);

  const isAlone = $derived(cluster.members.length === 1);
  const requests = $derived(app.member.status?.joinRequests ?? []);
  const people = $derived([
    ...app.member.people,
    ...requests.map(({ member, name }, index) => ({
      member,
      name,
      color: colorOfJoiner(name, app.member.laptops, index),
    })),
  ]);
  const asking = $derived.by(() => {
    const [first, second] = requests;
    if (first === undefined) return words.nobody;
    return second === undefined ? t.join.asks(first.name) : t.join.several(requests.length);
  });
  const invite = $derived.by(() => {
    const line = app.member.status?.invites.find((each) => each.invite === created?.invite);
    const hasEnded = line !== undefined && line.state !== 'open' && line.state !== 'claimed';
    return hasEnded ? null : created;
  });

  /** Invites are only created on request, because anyone who sees the code or link can join without approval. */
  async function createInvite(): Promise<Results['createInvite']> {
    created = invite ?? (await app.connection.call('createInvite', { expiresInMs: dayMs }));
    return created;
  }

  function copyLink(): void {
    void inviting.run(async () => {
      const { link } = await createInvite();
      await app.shell.copyText(link);
      isCopied = true;
      setTimeout(() => (isCopied = false), 2_000);
    });
  }
</script>

<div class="first" data-testid="first-steps">
  <h1 class="title">{isAlone ? words.title : words.together}</h1>
  <p class="lead"><Emphasis text={isAlone ? words.lead(cluster.name) : words.togetherLead(cluster.name)} /></p>
  {#if isAlone}
    <div class="seats">
      {#each people as { member, name, color } (member)}<Face {name} {color} size={46} />{/each}
      {#each { length: Math.max(0, seats - people.length) }, index}
        <span class="empty" style:opacity={0.9 - index * 0.25}></span>
      {/each}
      <p class="hint">{asking}</p>
    </div>
    <section class="pane invite">
      {#if invite === null}
        <button
          type="button"
          class="code"
          disabled={inviting.busy}
          data-testid="show-code"
          onclick={() => void inviting.run(createInvite)}
        >
          <Icon name="invite" size={32} />{words.showCode}
        </button>
      {:else}
        <QrCode text={invite.link} label={t.invite.qr} />
      {/if}
      <div>
        <h2>{words.inviteTitle}</h2>
        <p>{words.invite}</p>
        <button
          type="button"
          class="button primary"
          disabled={inviting.busy}
          data-testid="copy-invite"
          onclick={copyLink}
        >
          <Icon name={isCopied ? 'check' : 'link'} />{isCopied ? t.app.copied : t.invite.copy}
        </button>
        <Failure of={inviting} />
      </div>
    </section>
    <h2>{words.notesTitle}</h2>
  {/if}
  <div class="notes">
    {#each words.notes as { title, text } (title)}
      <button
        type="button"
        disabled={writing.busy}
        data-testid="first-note"
        onclick={() => void writing.run(() => createNote(app, { title, text, cursor: text.length }))}
      >
        <b>{title}</b>
        <span>{text.replace(/- \[ \] $/, '').replaceAll('- [ ]', '☐')}</span>
      </button>
    {/each}
  </div>
  <Failure of={writing} />
  <ImportOffer />
</div>

<style>
  .lead {
    margin-top: 8px;
  }
  .seats {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 8px;
    margin: 24px 0 22px;
  }
  .seats > p {
    margin-inline-start: 8px;
  }
  .empty {
    width: 46px;
    height: 46px;
    border: 1.5px dashed var(--line-strong);
    border-radius: 50%;
  }
  .invite {
    display: grid;
    grid-template-columns: 168px minmax(0, 1fr);
    align-items: center;
    gap: 24px;
    padding: 16px 20px 16px 16px;
  }
  .code {
    display: grid;
    place-content: center;
    justify-items: center;
    gap: 8px;
    aspect-ratio: 1;
    border: 1.5px dashed var(--line-strong);
    border-radius: var(--radius-small);
    background: none;
    color: var(--ink-2);
  }
  .code:hover {
    background: var(--hover);
    color: var(--ink);
  }
  h2 {
    font-size: 15px;
    font-weight: 650;
  }
  .invite :global(.error) {
    margin-top: 3px;
  }
  .invite p {
    margin-top: 3px;
    color: var(--ink-2);
    text-wrap: pretty;
  }
  .invite .button {
    margin-top: 16px;
  }
  .first > h2 {
    margin: 28px 0 10px;
  }
  .notes {
    display: grid;
    grid-template-columns: repeat(3, minmax(0, 1fr));
    gap: 12px;
    margin-top: 24px;
  }
  .first > h2 + .notes {
    margin-top: 0;
  }
  .notes > button {
    display: flex;
    flex-direction: column;
    gap: 3px;
    min-height: 112px;
    padding: 14px 15px;
    border: 0;
    border-radius: 12px;
    background: var(--raised);
    box-shadow: 0 0 0 1px var(--hair);
    text-align: start;
    transition:
      translate 0.15s,
      box-shadow 0.15s;
  }
  .notes > button:hover {
    translate: 0 -2px;
    box-shadow: var(--float);
  }
  b {
    font-size: 14px;
    font-weight: 650;
  }
  span {
    color: var(--ink-3);
    font-size: 12.5px;
    white-space: pre-line;
  }
  @media (max-width: 719px) {
    .invite {
      grid-template-columns: 120px minmax(0, 1fr);
      gap: 16px;
    }
  }
</style>
