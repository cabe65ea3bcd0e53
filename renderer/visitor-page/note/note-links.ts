/** Opens links on tap. Links to other notes only work if those are shared too. */
import { EditorView } from '@codemirror/view';
import { ParsedNote } from '../../../src/markdown/parsed-note.ts';
import { findLinkAnchor, linkAnchorsOf } from '../../../src/markdown/places.ts';
import { titleKey } from '../../../src/notes/text/tags-and-links.ts';
import { failureCode } from '../../client/failure.ts';
import { linkAt } from '../../editor/preview/links.ts';
import type { ClickedLink, LinkTargets } from '../../editor/preview/note-links.ts';
import { isOpenableUrl } from '../../../src/markdown/addresses.ts';
import { sharedTextOf } from '../../editor/suggesting/mode-state.ts';
import { i18n } from '../../i18n/i18n.svelte.ts';
import { revealRange, type Range } from '../../session/editor-positions.ts';
import type { VisitState } from '../state/visit-state.svelte.ts';

export function linkTargets(visit: VisitState, source: string): LinkTargets {
  visit.noteLinks.prepare(source);
  return {
    titles: () => visit.notes.notes?.map(({ title }) => title) ?? [],
    textOf: () => Promise.resolve(null),
    tags: () => Promise.resolve([]),
    people: () => visit.member.mentionable,
    names: () => visit.member.names,
    openLink: (link) => void openLink(visit, source, link),
    openTag(tag) {
      if (!visit.hasList) return;
      visit.query = `tag:${tag}`;
      visit.show(null);
    },
  };
}

async function openLink(visit: VisitState, source: string, { title, heading, at }: ClickedLink): Promise<void> {
  if (titleKey(title) === '') return visit.show(source, heading);
  try {
    const target = await visit.noteLinks.targetOf(title, source, at);
    if (target === undefined) visit.toast.show(i18n.messages.visitorPage.linkNotShared(title.trim()));
    else visit.show(target, heading);
  } catch (error) {
    visit.toast.show(i18n.messages.failures[failureCode(error)]);
  }
}

/** Scrolls to a range or heading without focusing the editor, which would open the keyboard. */
export function revealPlace(view: EditorView, place: Range | string): void {
  const range = typeof place === 'string' ? rangeOfHeading(place, sharedTextOf(view.state).toString()) : place;
  if (range !== null) view.dispatch(revealRange(view.state, range));
}

function rangeOfHeading(heading: string, text: string): Range | null {
  const found = findLinkAnchor(linkAnchorsOf(ParsedNote.of(text)), heading);
  return found === undefined ? null : [found.from, found.to];
}

export function openWebLink(address: string): void {
  if (isOpenableUrl(address)) window.open(address, '_blank', 'noopener,noreferrer');
}

/** A tap opens a link, unless the cursor is already inside it for editing. Note links follow the same rule. */
export const webLinksByTouch = EditorView.domEventHandlers({
  mousedown({ target, button, shiftKey }, view) {
    const link = target instanceof Element ? target.closest('.cm-link[data-address]') : null;
    if (link === null || button !== 0 || shiftKey) return false;
    const address = linkAt(view.state, view.posAtDOM(link));
    const isEdited =
      view.hasFocus && !view.state.readOnly && linkAt(view.state, view.state.selection.main.head) === address;
    if (address === null || isEdited) return false;
    openWebLink(address);
    return true;
  },
});
