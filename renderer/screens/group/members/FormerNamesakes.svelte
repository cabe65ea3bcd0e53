<!-- The laptops with the user's name that have left the group, so that the user can still change their answer. -->
<script lang="ts">
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import OwnLaptopSwitch from './OwnLaptopSwitch.svelte';
  import Fingerprint from '../../shared/Fingerprint.svelte';

  const app = useApp();
  const former = $derived(app.member.namesakes.filter(({ isFormer }) => isFormer));
</script>

{#if former.length > 0}
  <div data-testid="former-namesakes">
    <h3 class="hint">{i18n.messages.ownLaptops.former}</h3>
    <ul>
      {#each former as laptop (laptop.member)}
        <li>
          <p><bdi>{app.member.namesakeNameOf(laptop)}</bdi> <Fingerprint of={laptop} /></p>
          <OwnLaptopSwitch {laptop} />
        </li>
      {/each}
    </ul>
  </div>
{/if}

<style>
  div {
    padding: 10px 0 8px;
    border-top: 1px solid var(--hair);
  }
  h3 {
    font-weight: 500;
  }
  li {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 12px;
    overflow-wrap: anywhere;
  }
</style>
