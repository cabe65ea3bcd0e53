<!-- The welcome screen of a laptop without a group. Its main button joins a nearby group, or else starts one. -->
<script lang="ts">
  import type { MemberStatus } from '../../../../src/api/contract.ts';
  import { privateFolder } from '../../../../src/api/shell/groups.ts';
  import Face from '../../../ui/people/Face.svelte';
  import Icon from '../../../ui/Icon.svelte';
  import { command } from '../../commands/commands.ts';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import RestoreFromFolder from '../../backups/RestoreFromFolder.svelte';
  import Fold from './Fold.svelte';
  import FormerGroups from './FormerGroups.svelte';
  import JoinByAddress from './JoinByAddress.svelte';
  import Nearby from './Nearby.svelte';
  import { colorOfJoiner } from '../../../ui/people/person.ts';
  import RestoreBackup from './RestoreBackup.svelte';
  import StartCluster from './StartCluster.svelte';

  let { self }: { self: MemberStatus['self'] } = $props();
  const app = useApp();
  const words = $derived(i18n.messages.welcome);

  // Once the user types, this overrides any name that loads later.
  let typedName = $state<string | null>(null);
  const knownName = $derived(self.name === '' ? (app.settings.info?.defaultName ?? '') : self.name);
  const shownName = $derived(typedName ?? knownName);
  const laptopName = $derived(shownName.trim());

  /** Saves the name, so that nearby laptops see it and it survives switching screens. */
  async function saveName(): Promise<void> {
    if (laptopName !== '') await app.connection.call('setName', { name: laptopName }).catch(() => undefined);
  }

  let isStarting = $state(false);
  const hasGroupNearby = $derived((app.member.nearby?.clusters.length ?? 0) > 0);
  const color = $derived(colorOfJoiner(laptopName, app.member.nearby?.clusters[0]?.people ?? []));
</script>

<div data-testid="welcome">
  <h1 class="title">{words.title}</h1>
  <p class="lead">{words.lead}</p>
  <label>
    <Face name={laptopName} {color} size={34} />
    <span>{words.seenAs}</span>
    <input
      class="input"
      maxlength="80"
      autocomplete="off"
      spellcheck="false"
      placeholder={words.yourName}
      aria-invalid={laptopName === ''}
      data-testid="create-laptop-name"
      value={shownName}
      oninput={(event) => (typedName = event.currentTarget.value)}
      onchange={() => void saveName()}
    />
  </label>
  <StartCluster {laptopName} isMain={!hasGroupNearby} bind:isOpen={isStarting} />
  <!-- Groups appear below the button, so that it does not move under the pointer. -->
  <Nearby {laptopName} mdns={self.mdns} isMain={!isStarting} />
  <div class="fold">
    <button
      type="button"
      class="row-button"
      data-testid="just-write"
      onclick={() => void app.closing.switchTo(privateFolder, { type: 'write', laptopName })}
    >
      <Icon name="pen" />
      <span>{i18n.messages.groups.justWrite} <span class="hint">{i18n.messages.groups.justWriteHint}</span></span>
    </button>
  </div>
  <div class="fold"><RestoreFromFolder isRow /></div>
  <Fold icon="more" title={words.ways} testId="other-ways" isOpen={!self.mdns}>
    <JoinByAddress {laptopName} />
    <RestoreBackup {laptopName} />
    <button
      type="button"
      class="row-button"
      data-testid="open-recording"
      onclick={() => app.openedFiles.chooseRecording()}
    >
      <Icon name="play" />{command(app, 'recording').label}
    </button>
  </Fold>
  <div class="fold">
    <button
      type="button"
      class="row-button"
      data-testid="practice-without-group"
      onclick={() => app.navigation.show('practice')}
    >
      <Icon name="flask" />{i18n.messages.lab.practiceWithRaft}
    </button>
  </div>
  <FormerGroups />
</div>

<style>
  .lead {
    margin-top: 8px;
  }
  .hint {
    font-weight: 400;
  }
  label {
    display: flex;
    align-items: center;
    gap: 12px;
    margin: 28px 0 20px;
    color: var(--ink-2);
    font-size: 14.5px;
  }
  .input {
    flex: 1;
    max-width: 240px;
    font-weight: 600;
  }
</style>
