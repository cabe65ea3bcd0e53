<!-- Starts a group for a room with copies of the ticked notes, and then offers its invite. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { SvelteSet } from 'svelte/reactivity';
  import { withoutIsolation } from '../../../../src/api/shared/isolation.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import { startRoomGroup } from '../../../state/group/room-group.ts';
  import { Action } from '../../../ui/action.svelte.ts';
  import Failure from '../../../ui/feedback/Failure.svelte';
  import RoomNotes from './RoomNotes.svelte';

  interface Props {
    groupName: string;
    hasPast: boolean;
    /** The host would rather invite the room to the current group. */
    onstay: () => void;
  }
  let { groupName, hasPast, onstay }: Props = $props();
  const app = useApp();
  const t = $derived(i18n.messages.invite.room);
  const starting = new Action();
  const ticked = new SvelteSet<string>();
  const maxNameLength = 80;
  let name = $state(untrack(() => withoutIsolation(t.newGroup.suggestedName(groupName)).slice(0, maxNameLength)));
  const notes = $derived(app.notes.notes ?? []);
  /** Someone may delete a ticked note. */
  const chosen = $derived(notes.flatMap(({ note }) => (ticked.has(note) ? note : [])));
  const isFull = $derived(app.groups.free === null && !starting.busy);

  async function start(): Promise<void> {
    const started = startRoomGroup(app, { clusterName: name.trim(), name: app.member.status?.self.name ?? '' }, chosen);
    await app.groups.holdSwitchFor(started.then(() => undefined));
    await app.closing.switchTo(await started, { type: 'room' });
  }
</script>

<p data-testid="room-new-group">{hasPast ? t.past.found : ''} {t.newGroup.text}</p>
{#if isFull}
  <p role="status"><b>{i18n.messages.groups.full}</b></p>
{:else}
  <label>
    {t.newGroup.name}
    <input class="input" maxlength={maxNameLength} autocomplete="off" data-testid="room-group-name" bind:value={name} />
  </label>
  {#if notes.length > 0}<RoomNotes {notes} {ticked} />{/if}
  <p class="hint">{t.newGroup.included}</p>
{/if}
<Failure of={starting} />
<div class="steps">
  <button type="button" class="button" disabled={starting.busy} data-testid="invite-to-this-group" onclick={onstay}>
    {hasPast ? t.past.choose : t.newGroup.stay}
  </button>
  <button
    type="button"
    class="button primary large"
    disabled={isFull || starting.busy || name.trim() === ''}
    data-testid="start-room-group"
    onclick={() => starting.run(start)}
  >
    {starting.busy ? t.newGroup.starting : t.newGroup.start(chosen.length)}
  </button>
</div>

<style>
  p:not(.hint) {
    color: var(--ink-2);
  }
  p + p,
  .hint {
    margin-top: 8px;
  }
  label {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    align-items: center;
    gap: 10px;
    margin-block: 12px 8px;
  }
  .steps {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 10px;
    margin-top: 16px;
  }
  .primary {
    margin-inline-start: auto;
  }
</style>
