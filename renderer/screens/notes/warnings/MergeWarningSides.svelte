<!-- The card for a merge warning. Lets the user choose between what each side wrote and the merged result. -->
<script lang="ts">
  import type { EditorView } from '@codemirror/view';
  import { withoutCriticMarks } from '../../../../src/notes/text/critic-marks.ts';
  import { sideWithLaterEdits } from '../../../../src/text/side-with-later-edits.ts';
  import type { WarningCard } from '../../../editor/comments/merge-warnings.ts';
  import { editorKeys } from '../../../editor/marks/editor-keys.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import Question from '../../../review/Question.svelte';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import { shortcutName } from '../../../ui/input/shortcuts.ts';
  import { ownSideLabels } from '../own-sides.ts';
  import { explanationOf } from './explanation.ts';

  interface Props {
    view: EditorView;
    card: WarningCard;
    isActive: boolean;
  }
  let { view, card, isActive }: Props = $props();

  const app = useApp();
  const t = $derived(i18n.messages.warnings);
  const warning = $derived(card.warning);
  const result = $derived(withoutCriticMarks(warning.text));
  const explanation = $derived(explanationOf(warning, result, t));
  const labels = $derived(
    ownSideLabels(
      warning.sides.map(({ by }) => by?.member),
      app.member,
    ),
  );
  const sides = $derived(
    ([0, 1] as const).map((side) => {
      const { by, atMs } = warning.sides[side];
      const text = warning.isCut ? warning.sides[side].text : sideWithLaterEdits(warning, side);
      const answer = warning.isCut || text === result ? null : { testId: 'take-side', choose: () => void settle(side) };
      return { name: by?.name ?? t.unknown, label: labels?.[side], atMs, text, answer };
    }),
  );
  const hasLaterEdits = $derived(sides.some(({ text }, side) => text !== warning.sides[side]?.text));
  let isSettling = false;

  /** Choosing a side is a single undo step in the editor. */
  async function settle(take?: 0 | 1): Promise<void> {
    if (isSettling) return;
    isSettling = true;
    // Capture these, because the card is unmounted before the call returns.
    const words = t;
    const { note, doubt: id } = warning;
    const call = (): Promise<unknown> => app.connection.call('doubts.settle', { note, doubt: id, take });
    view.focus();
    await app.toast.catching(async () => {
      const isReplaced = await app.openNotes.sessionOf(note)?.undoable(call, () => undefined);
      if (isReplaced === true) app.toast.showStep(words.taken(shortcutName(editorKeys.undo)));
      else app.toast.show(words.kept);
    });
    isSettling = false;
  }
</script>

<Question
  {view}
  key={card.key}
  {isActive}
  title={t.title}
  hints={[explanation.summary, ...(warning.isCut ? [t.isCut] : []), ...(hasLaterEdits ? [t.laterEdits] : [])]}
  {sides}
  absence={explanation.absence}
  neither={{ label: t.keep, testId: 'keep-result', choose: () => void settle() }}
  testId="merge-warning"
/>
