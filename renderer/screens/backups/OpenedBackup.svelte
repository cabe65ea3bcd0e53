<!-- A backup that the user opened. Imports it into the group, or restores it if there is none or its notes are private. -->
<script lang="ts">
  import type { MemberStatus } from '../../../src/api/contract.ts';
  import { useApp } from '../../state/app-state.svelte.ts';
  import type { ChosenBackup } from '../../state/files/opened-files-state.svelte.ts';
  import ImportDialog from './ImportDialog.svelte';
  import RestoreDialog from './RestoreDialog.svelte';

  interface Props {
    file: ChosenBackup;
    status: MemberStatus;
    /** Called with a summary of an import. */
    ondone: (text: string) => void;
    onclose: () => void;
  }
  let { file, status, ondone, onclose }: Props = $props();
  const app = useApp();
  // Read once, because a restore creates the group while the dialog is still open.
  // svelte-ignore state_referenced_locally
  const clusterName = status.cluster?.name ?? null;
  const laptopName = $derived(status.self.name === '' ? (app.settings.info?.defaultName ?? '') : status.self.name);
</script>

{#if clusterName === null || (file.backup.isPrivate === true && !app.groups.isPrivate)}
  <RestoreDialog {file} {laptopName} {onclose} />
{:else}
  <ImportDialog {file} {clusterName} {ondone} {onclose} />
{/if}
