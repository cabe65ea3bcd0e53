<!-- Comes before asking to join. Nothing is preselected, because a wrong answer lets a thief in or locks the user out. -->
<script lang="ts">
  import type { RestoreStep } from '../../../../src/api/shell/guided-restore.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import Choices from '../../../ui/Choices.svelte';
  import { isOldLaptopLost } from './old-laptop.ts';

  let { steps }: { steps: readonly RestoreStep[] } = $props();
  const app = useApp();
  const words = $derived(i18n.messages.access.oldLaptop);
  const isLost = $derived(isOldLaptopLost(steps));
  const answers = ['lost', 'kept'] as const;
</script>

<h2>{words.question}</h2>
<Choices
  label={words.question}
  choices={answers.map((value) => ({ value, ...words[value] }))}
  current={isLost === null ? null : isLost ? 'lost' : 'kept'}
  columns={2}
  testId="old-laptop"
  onchoose={(answer) => app.restore.answerOldLaptop(answer === 'lost')}
/>

<style>
  h2 {
    margin: 24px 0 10px;
    font-size: 15px;
    font-weight: 650;
  }
</style>
