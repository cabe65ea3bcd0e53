<!-- The card for a conflict, which keeps either version or both. -->
<script lang="ts">
  import type { EditorView } from '@codemirror/view';
  import { withoutCriticMarks } from '../../src/notes/text/critic-marks.ts';
  import { versionAuthorOf, type VersionChoice } from '../../src/text/second-version.ts';
  import { resolveConflictAt, conflictsField, type ConflictCard } from '../editor/comments/conflicts.ts';
  import { refuseIfSuggesting } from '../editor/suggesting/mode-commands.ts';
  import { i18n } from '../i18n/i18n.svelte.ts';
  import { useCommentHost, type ConflictAuthor } from './comment-host.ts';
  import { differingSentences } from './differing-sentences.ts';
  import Question from './Question.svelte';
  import { watch } from '../ui/watch.svelte.ts';

  interface Props {
    view: EditorView;
    card: ConflictCard;
    isActive: boolean;
    mayChoose: boolean;
  }
  let { view, card, isActive, mayChoose }: Props = $props();

  const host = useCommentHost();
  const t = $derived(i18n.messages.versions);
  const first = $derived(withoutCriticMarks(card.first));
  const second = $derived(withoutCriticMarks(card.versions.second.join('\n')));
  const [firstExcerpt, secondExcerpt] = $derived(differingSentences(first, second));
  const secondName = $derived(host.names.presentName(versionAuthorOf(card.versions.heading.text).name));
  let authors = $state.raw<readonly ConflictAuthor[]>([]);
  const labels = $derived(host.ownSideLabels?.(authors.map(({ member }) => member)) ?? null);
  /** Equal names do not tell the versions apart. */
  const showsTimes = $derived(labels !== null || authors[0]?.name === secondName);
  const sides = $derived(
    (['first', 'second'] as const).map((choice, side) => ({
      name: choice === 'first' ? (authors[side]?.name ?? t.first) : secondName,
      label: labels?.[side],
      atMs: showsTimes ? (authors[side]?.atMs ?? 0) : 0,
      text: truncated(choice === 'first' ? firstExcerpt : secondExcerpt),
      answer: mayChoose ? answerFor(choice) : null,
    })),
  );

  // Conflicts from one merge have identical headings, so after a choice this card is reused for the next one.
  watch(
    () => second,
    async () => (authors = await host.conflictAuthorsAt(card.versions.heading.number)),
  );

  /** Truncates long text, which is shown in full in the note beside the card. */
  function truncated(text: string): string {
    return text.replace(/^(.{2000}).+/su, '$1…');
  }

  function answerFor(choice: VersionChoice): { testId: string; choose: () => void } {
    return { testId: `keep-${choice}`, choose: () => keep(choice) };
  }

  function keep(choice: VersionChoice): void {
    if (refuseIfSuggesting(view)) return;
    const current = view.state.field(conflictsField).find(({ key }) => key === card.key);
    if (current !== undefined) resolveConflictAt(view, current.versions.heading.from, choice);
  }
</script>

<Question
  {view}
  key={card.key}
  {isActive}
  title={t.choice}
  hints={[labels === null ? t.choiceText : i18n.messages.ownLaptops.conflict]}
  {sides}
  neither={mayChoose ? { ...answerFor('both'), label: t.both } : null}
  testId="two-versions"
/>
