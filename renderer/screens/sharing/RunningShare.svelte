<!-- An active link's QR code. Its permissions, visitors and troubleshooting help are collapsed. -->
<script lang="ts">
  import type { VisitLine } from '../../../src/api/contract.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { useApp } from '../../state/app-state.svelte.ts';
  import { Action } from '../../ui/action.svelte.ts';
  import { closeDialog } from '../../ui/dialogs/close-dialog.ts';
  import Icon from '../../ui/Icon.svelte';
  import Failure from '../../ui/feedback/Failure.svelte';
  import QrCode from '../shared/QrCode.svelte';
  import CopyButton from '../shared/CopyButton.svelte';
  import UnreachableShare from '../shared/UnreachableShare.svelte';
  import ExtendShare from './ExtendShare.svelte';
  import PausedNotes from './PausedNotes.svelte';
  import ProjectedCode from './ProjectedCode.svelte';
  import Visitors from './Visitors.svelte';
  import { describeShareTerms } from './share-words.ts';

  let { link }: { link: VisitLine } = $props();
  const app = useApp();
  const { shares } = app;
  const t = $derived(i18n.messages);
  const id = $props.id();
  const ending = new Action();
  let chosenUrl = $state<string | null>(null);
  let isProjected = $state(false);
  /** The chosen address may have disappeared along with its network. */
  const url = $derived(link.urls.find((each) => each === chosenUrl) ?? link.urls[0]);

  function diagnose(): void {
    shares.page = null;
    app.navigation.show('network');
  }
</script>

{#if url === undefined}
  <UnreachableShare />
{:else}
  <div class="code">
    <QrCode text={url} label={t.sharing.qr} />
    <p>{link.scope.type === 'lab' ? t.sharing.scan : t.sharing.scanTo(link.access)}</p>
    <CopyButton text={url} label={t.invite.copy} isPrimary />
  </div>
  {#if isProjected}<ProjectedCode {link} {url} onclose={() => (isProjected = false)} />{/if}
{/if}
<PausedNotes {link} />
<details class="fold" data-testid="share-details">
  <summary><Icon name="info" />{t.sharing.details}<Icon name="turn" size={16} /></summary>
  <div class="inside">
    <p>{describeShareTerms(link)}</p>
    <div class="buttons">
      <ExtendShare {link} /><ExtendShare {link} duration="day" />
      {#if link.scope.type !== 'lab'}
        <button
          type="button"
          class="button"
          data-testid="another-share"
          onclick={() => (shares.page = { type: 'new', scope: link.scope })}
        >
          {t.sharing.another}
        </button>
      {/if}
      {#if url !== undefined}
        <button type="button" class="button" data-testid="project-share" onclick={() => (isProjected = true)}>
          <Icon name="projector" size={16} />{t.sharing.enlarge}
        </button>
      {/if}
    </div>
    {#if link.scope.type !== 'lab'}<Visitors {link} />{/if}
    {#if url !== undefined && shares.port !== null}
      <input
        class="input"
        readonly
        aria-label={t.sharing.link}
        data-testid="share-link"
        value={url}
        onfocus={(event) => event.currentTarget.select()}
      />
      <h3 class="caption">{t.sharing.help}</h3>
      {#if link.urls.length > 1}
        <div class="field">
          <label for={id}>{t.sharing.address}</label>
          <select
            {id}
            class="input"
            data-testid="share-address"
            bind:value={() => url, (chosen: string) => (chosenUrl = chosen)}
          >
            {#each link.urls as each (each)}<option value={each}>{new URL(each).hostname}</option>{/each}
          </select>
        </div>
      {/if}
      <p>{t.sharing.obstacles(shares.port)}</p>
      <div>
        <button type="button" class="link" data-testid="share-diagnose" onclick={diagnose}>{t.sharing.diagnose}</button>
      </div>
    {/if}
  </div>
</details>
<Failure of={ending} />
<div class="actions">
  <button
    type="button"
    class="button danger"
    disabled={ending.busy}
    data-testid="end-share"
    onclick={() => void ending.run(() => shares.end(link))}
  >
    {t.sharing.end}
  </button>
  <button
    type="button"
    class={['button', { primary: url === undefined }]}
    data-testid="close-button"
    onclick={closeDialog}
  >
    {t.app.close}
  </button>
</div>

<style>
  .code {
    display: grid;
    justify-items: center;
    gap: 12px;
    text-align: center;
  }
  .code > :global(svg) {
    max-width: 220px;
  }
  .inside {
    display: grid;
    gap: 10px;
  }
  .buttons {
    display: flex;
    flex-wrap: wrap;
    gap: 8px;
  }
  input {
    font: 12px var(--mono);
    text-overflow: ellipsis;
  }
  .fold {
    margin-block: -6px;
  }
  /* Keeps the End button visible in a small window or with a long visitor list. The dialog has 20 px of padding. */
  div.actions {
    position: sticky;
    bottom: -20px;
    margin-bottom: -20px;
    padding-block: 8px 20px;
    background: var(--raised);
  }
</style>
