<!-- Comes before asking to join. Nothing is preselected, because a wrong answer lets a thief in or locks the user out. -->
<script lang="ts">
  import type { RestoreStep } from '../../../../src/api/shell/guided-restore.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import Choices from '../../../ui/Choices.svelte';
  import { isOldLaptopLost, stepsInDoubt } from './old-laptop.ts';

  let { steps }: { steps: readonly RestoreStep[] } = $props();
  const app = useApp();
  const words = $derived(i18n.messages.access.oldLaptop);
  const isLost = $derived(isOldLaptopLost(steps));
  const inDoubt = $derived(stepsInDoubt(steps));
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
{#if inDoubt.length > 0}
  {const vouching = $derived(i18n.messages.restore.vouch)}
  {const question = $derived(
    vouching.question(i18n.time(Math.max(...inDoubt.map(({ unsentAtMs = 0 }) => unsentAtMs)))),
  )}
  {const isOpen = $derived(inDoubt.some(({ vouch }) => vouch === undefined))}
  <h2>{question}</h2>
  <Choices
    label={question}
    choices={(['yes', 'no'] as const).map((value) => ({ value, ...vouching[value] }))}
    current={isOpen ? null : inDoubt.every(({ vouch }) => vouch) ? 'yes' : 'no'}
    columns={2}
    testId="vouch"
    onchoose={(answer) => app.restore.answerVouch(answer === 'yes')}
  />
{/if}

<style>
  h2 {
    margin: 24px 0 10px;
    font-size: 15px;
    font-weight: 650;
  }
</style>
