<script lang="ts">
  import type { Settings } from '../../src/api/shell/shell.ts';
  import Segments from '../ui/Segments.svelte';
  import { i18n } from '../i18n/i18n.svelte.ts';

  let { onchoose }: { onchoose: (words: Settings['words']) => void } = $props();
  const t = $derived(i18n.messages.lab);
</script>

<Segments
  label={t.words}
  choices={[
    { value: 'plain', name: t.plainWords },
    { value: 'raft', name: t.raftTerms },
  ]}
  current={i18n.isTechnical ? 'raft' : 'plain'}
  testId="lab-words"
  {onchoose}
/>
