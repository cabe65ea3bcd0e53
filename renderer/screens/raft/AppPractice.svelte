<!-- The practice lab within the app. -->
<script lang="ts">
  import { appPractice } from '../../lab/practice/app-practice.ts';
  import { practiceUrl } from '../../lab/practice/practice-url.ts';
  import Practice from '../../lab/practice/Practice.svelte';
  import { useApp } from '../../state/app-state.svelte.ts';
  import LabBar from './LabBar.svelte';

  const app = useApp();
  const copyLink = (moment: string): Promise<void> => app.shell.copyText(`${practiceUrl}#${moment}`);
</script>

<Practice practice={appPractice} toast={app.toast} {copyLink}><LabBar /></Practice>
