/** The wording, validation and action of a tag dialog. */
import type { TagBranch } from '../../../src/api/contract.ts';
import { isWithin, isWritableTag } from '../../../src/markdown/tags/tag-names.ts';
import { tagKey } from '../../../src/notes/text/tags-and-links.ts';
import { i18n } from '../../i18n/i18n.svelte.ts';
import type { TagPrompt, TagsState } from '../../state/organizing/tags-state.svelte.ts';
import { isMac } from '../../ui/input/shortcuts.ts';

export interface TagForm {
  readonly title: string;
  readonly action: string;
  readonly hint: string;
  /** Why the entered name is invalid, or null. */
  readonly refusal: string | null;
  readonly choices: readonly TagBranch[];
  readonly run: () => Promise<void>;
}

/** `name` is the entered name. `present` holds the tag keys of the affected notes, or null until they have loaded. */
export function tagForm(
  question: TagPrompt,
  name: string,
  tags: TagsState,
  present: readonly string[] | null,
): TagForm {
  const t = i18n.messages.tags;
  const refusal = isWritableTag(name) ? null : t.invalid;
  const outside = (parent: string): TagBranch[] => tags.branches.filter(({ tag }) => !isWithin(tag, parent));
  const existing = tags.branches.find(({ tag }) => tag === tagKey(name))?.name;
  switch (question.type) {
    case 'add':
      return {
        title: t.addTitle(question.notes.length),
        action: t.addAction,
        hint: t.nestingHint,
        refusal,
        choices: tags.branches,
        run: () => tags.add(name, question.notes),
      };
    case 'move':
      return {
        title: t.moveTitle(question.notes.length, question.tag),
        action: t.moveAction,
        hint: t.moveHint(isMac ? '⌥' : 'Ctrl'),
        refusal,
        choices: tags.branches.filter(({ tag }) => tag !== tagKey(question.tag)),
        run: () => tags.move(question.tag, existing ?? name, question.notes),
      };
    case 'remove':
      return {
        title: t.takeTitle(question.notes.length),
        action: t.takeAction,
        hint: t.takeHint,
        refusal: (present?.includes(tagKey(name)) ?? name !== '') ? null : t.absent,
        choices: tags.branches.filter(({ tag }) => present?.includes(tag)),
        run: () => tags.removeFrom(name, question.notes),
      };
    case 'rename': {
      const { branch } = question;
      const merged = isWithin(name, branch.tag) ? undefined : existing;
      return {
        title: t.renameTitle(branch.name),
        action: merged === undefined ? t.renameAction : t.mergeAction,
        hint: merged === undefined ? t.renameHint(branch.notes) : t.mergeHint(merged, branch.notes),
        refusal,
        choices: outside(branch.tag),
        run: () => tags.rename(branch.name, merged ?? name),
      };
    }
    case 'nest': {
      const { branch } = question;
      return {
        title: t.nestTitle(branch.name),
        action: t.moveAction,
        hint: t.nestHint,
        refusal: name === '' ? null : isWithin(name, branch.tag) ? t.intoItself : refusal,
        choices: outside(branch.tag),
        run: () => tags.nest(branch.name, name === '' ? null : (existing ?? name)),
      };
    }
  }
}

/** Returns the tag that a question is about, if a colleague has renamed or removed it meanwhile. */
export function missingTag(question: TagPrompt, tags: TagsState): string | null {
  const subject = subjectOf(question);
  if (subject === null || tags.tree?.isComplete !== true) return null;
  const key = tagKey(subject);
  return tags.branches.some(({ tag }) => tag === key) ? null : subject;
}

function subjectOf(question: TagPrompt): string | null {
  switch (question.type) {
    case 'add':
    case 'remove':
      return null;
    case 'move':
      return question.tag;
    case 'rename':
    case 'nest':
      return question.branch.name;
  }
}
