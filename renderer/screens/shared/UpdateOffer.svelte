<!-- The next step towards a newer Raftpad. Every screen that asks for an update shows this. -->
<script lang="ts">
  import type { FailureCode } from '../../client/rpc.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { useApp } from '../../state/app-state.svelte.ts';
  import { isMac } from '../../ui/input/shortcuts.ts';

  interface Props {
    /** If given, the offer appears only after a failure that an update would solve. */
    after?: FailureCode | null;
    /** The name of a colleague who is known to have the newer version. */
    colleague?: string | undefined;
  }
  let { after, colleague }: Props = $props();
  const { settings, shell } = useApp();
  const t = $derived(i18n.messages.update);
  const solved: readonly (FailureCode | null | undefined)[] = [
    undefined,
    'newer-version',
    'invite-newer',
    'backup-newer',
    'update-needed',
  ];
</script>

{#if solved.includes(after)}
  <span class="offer" data-testid="update-offer">
    {#if settings.update?.isInstalled === true}
      <button type="button" class="button" data-testid="restart-app" onclick={() => void shell.restartApp()}>
        {t.restart}
      </button>
    {:else if settings.releasePage === null}
      {t.askFor(colleague ?? settings.update?.laptop ?? null)}
    {:else}
      <button
        type="button"
        class="button"
        data-testid="download-update"
        onclick={() => void shell.openRelease('installer')}
      >
        {t.download}
      </button>
      <button
        type="button"
        class="button quiet"
        data-testid="update-changes"
        onclick={() => void shell.openRelease('changes')}
      >
        {t.changes}
      </button>
    {/if}
    {#if isMac && settings.update?.isInstalled !== true}
      <span class="hint" data-testid="quit-first">
        {t.quitFirst}
      </span>
    {/if}
  </span>
{/if}

<style>
  .offer {
    display: inline-flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 8px;
  }
</style>
