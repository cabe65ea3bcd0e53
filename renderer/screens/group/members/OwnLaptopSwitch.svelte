<!-- Shows and changes whether a laptop with the user's name is theirs. -->
<script lang="ts">
  import type { NamesakeLine } from '../../../../src/api/contract.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import { useApp } from '../../../state/app-state.svelte.ts';

  let { laptop }: { laptop: NamesakeLine } = $props();
  const app = useApp();
  const words = $derived(i18n.messages.ownLaptops);
  const isMine = $derived(laptop.state === 'own' || laptop.state === 'paused');

  async function change(box: HTMLInputElement): Promise<void> {
    const answer = { member: laptop.member, isMine: box.checked };
    await app.toast.catching(() =>
      app.connection.call('setOwnLaptop', answer).catch((error: unknown) => {
        box.checked = isMine;
        throw error;
      }),
    );
  }
</script>

<label>
  <input
    type="checkbox"
    class="tick-box"
    role="switch"
    checked={isMine}
    data-testid="own-laptop-switch"
    onchange={({ currentTarget }) => void change(currentTarget)}
  />
  {laptop.isFormer ? words.wasMine : words.isMine}
  <span class="visually-hidden">{app.member.namesakeNameOf(laptop)}</span>
</label>

<style>
  label {
    position: relative;
    flex: none;
    display: flex;
    align-items: center;
    gap: 6px;
    min-height: 32px;
    color: var(--ink-2);
    cursor: pointer;
  }
</style>
