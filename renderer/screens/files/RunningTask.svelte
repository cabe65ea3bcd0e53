<!-- Runs an import, export or print job. Loaded on first use. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { useApp } from '../../state/app-state.svelte.ts';
  import ExportDialog from './export/ExportDialog.svelte';
  import PrintJob from './export/PrintJob.svelte';
  import type { FileTask } from '../../state/files/files-state.svelte.ts';
  import FolderImport from './import/FolderImport.svelte';
  import ReviewImport from './import/ReviewImport.svelte';

  let props: { task: FileTask } = $props();
  const app = useApp();
  // The work may outlive this component.
  const task = untrack(() => props.task);
  const onclose = (): void => app.files.end(task);
</script>

{#if task.type === 'import'}
  <FolderImport source={task.source} {onclose} />
{:else if task.type === 'review'}
  <ReviewImport source={task.source} note={task.note} {onclose} />
{:else if task.type === 'export'}
  <ExportDialog notes={task.notes} format={task.format} {onclose} />
{:else}
  <PrintJob notes={task.notes} {onclose} />
{/if}
