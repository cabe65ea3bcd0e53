<!-- A lesson's question. Shows a button for each answer, and later the correct one. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Answer } from '../../../src/simulation/lab/lessons/lesson.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';

  interface Props {
    question: string;
    /** In Chinese, the words for yes and no depend on the question. */
    labels: Readonly<Record<Answer, string>>;
    prediction: Answer | null;
    /** The correct answer, or null until it is known. */
    answer: Answer | null;
    isTooLate?: boolean;
    onpredict: (answer: Answer) => void;
    /** Rendered below the answer. */
    children?: Snippet;
  }
  let { question, labels, prediction, answer, isTooLate = false, onpredict, children }: Props = $props();
  const t = $derived(i18n.messages.lab);
  const choices = ['yes', 'no'] as const;
</script>

<div class="question" role="group" aria-label={t.predict} data-testid="lesson-question">
  <p><b>{t.predict}</b> {question}</p>
  {#if answer !== null}
    <p role="status" data-testid="lesson-answer">
      <b>{t.answerIs(labels[answer])}</b>
      {#if prediction !== null}{prediction === answer ? t.asPredicted : t.notAsPredicted}{/if}
    </p>
    {@render children?.()}
  {:else if !isTooLate}
    {#each choices as choice (choice)}
      <button
        type="button"
        class={['button', { primary: prediction === choice }]}
        aria-pressed={prediction === choice}
        data-testid="predict-{choice}"
        onclick={() => onpredict(choice)}
      >
        {labels[choice]}
      </button>
    {/each}
  {/if}
</div>

<style>
  .question {
    display: grid;
    grid-template-columns: 1fr 1fr;
    gap: 8px;
    margin-top: 10px;
    padding: 10px 12px;
    border-radius: var(--radius-small);
    background: var(--accent-soft);
    font-size: 14px;
    line-height: 1.5;
  }
  .question > :global(p) {
    grid-column: 1 / -1;
  }
</style>
