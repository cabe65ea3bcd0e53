/** Offers to keep one or both versions of lines that two people changed while they were apart. */
import { isolateHistory } from '@codemirror/commands';
import { Prec } from '@codemirror/state';
import type { Extension, Range } from '@codemirror/state';
import { Decoration, EditorView, keymap, ViewPlugin, WidgetType } from '@codemirror/view';
import type { DecorationSet, ViewUpdate } from '@codemirror/view';
import { keepPropertyVersion, propertyVersionsAt } from '../../../src/notes/markdown/property-versions.ts';
import { keepVersion, quoteMark, versionsAt } from '../../../src/notes/text/second-version.ts';
import type { TwoVersions, VersionChoice } from '../../../src/notes/text/second-version.ts';

export type VersionWords = Readonly<Record<VersionChoice | 'choice', string>>;

export function twoVersions(words: () => VersionWords): Extension {
  const plugin = ViewPlugin.define(
    (view) => ({
      decorations: decorate(view, words()),
      update({ docChanged, viewportChanged }: ViewUpdate): void {
        if (docChanged || viewportChanged) this.decorations = decorate(view, words());
      },
    }),
    { decorations: ({ decorations }) => decorations },
  );
  return [plugin, Prec.high(keymap.of([{ key: 'Tab', run: focusButtons }])), style];
}

const firstLine = Decoration.line({ class: 'cm-first-version' });
const secondLine = Decoration.line({ class: 'cm-second-version' });

function decorate(view: EditorView, words: VersionWords): DecorationSet {
  const { doc } = view.state;
  const ranges: Range<Decoration>[] = [];
  for (const { from, firstTo, heading, second } of visibleVersions(view)) {
    ranges.push(Decoration.widget({ widget: new Buttons(words), side: 1 }).range(heading.to));
    const last = Math.min(heading.number + second.length, doc.lineAt(view.viewport.to).number);
    for (let { number } = doc.lineAt(Math.max(from, view.viewport.from)); number <= last; number += 1) {
      const line = doc.line(number);
      if (number >= heading.number) ranges.push(secondLine.range(line.from));
      else if (line.from <= firstTo) ranges.push(firstLine.range(line.from));
    }
  }
  return Decoration.set(ranges, true);
}

function visibleVersions({ state: { doc }, viewport }: EditorView): TwoVersions[] {
  const found: TwoVersions[] = [];
  let { number } = doc.lineAt(viewport.from);
  for (const text of doc.iterLines(number, doc.lineAt(viewport.to).number + 1)) {
    const versions = text.startsWith(quoteMark)
      ? (versionsAt(doc, doc.line(number)) ?? propertyVersionsAt(doc, doc.line(number)))
      : null;
    if (versions !== null) found.push(versions);
    number += 1;
  }
  return found;
}

function focusButtons(view: EditorView): boolean {
  const { head } = view.state.selection.main;
  const versions = visibleVersions(view).find(({ heading, to }) => heading.from <= head && head <= to);
  const groups = [...view.contentDOM.querySelectorAll('.cm-version-choice')];
  const group = groups.find((each) => view.posAtDOM(each) === versions?.heading.to);
  group?.querySelector('button')?.focus();
  return group !== undefined;
}

class Buttons extends WidgetType {
  readonly #words: VersionWords;

  constructor(words: VersionWords) {
    super();
    this.#words = words;
  }

  override eq(other: Buttons): boolean {
    return other.#words === this.#words;
  }

  toDOM(view: EditorView): HTMLElement {
    const group = document.createElement('span');
    group.className = 'cm-version-choice';
    group.setAttribute('role', 'group');
    group.setAttribute('aria-label', this.#words.choice);
    group.addEventListener('keydown', ({ key }) => key === 'Escape' && view.focus());
    for (const choice of ['first', 'second', 'both'] as const) {
      const button = group.appendChild(document.createElement('button'));
      button.className = 'button';
      button.textContent = this.#words[choice];
      button.dataset['testid'] = `keep-${choice}`;
      button.addEventListener('click', () => keepVersionAt(view, view.posAtDOM(group), choice));
    }
    return group;
  }
}

export function keepVersionAt(view: EditorView, position: number, choice: VersionChoice): void {
  const { doc, readOnly } = view.state;
  const ofProperty = propertyVersionsAt(doc, doc.lineAt(position));
  const versions = ofProperty ?? versionsAt(doc, doc.lineAt(position));
  if (versions === null || readOnly) return;
  const changes = view.state.changes((ofProperty === null ? keepVersion : keepPropertyVersion)(versions, choice));
  const selection = { anchor: changes.mapPos(versions.to, 1) };
  view.dispatch({ changes, selection, annotations: isolateHistory.of('full') });
  view.focus();
}

const style = EditorView.theme({
  '.cm-line.cm-first-version': {
    background: 'var(--paper-2)',
    boxShadow: '-14px 0 var(--paper-2), -17px 0 var(--line-strong)',
  },
  '.cm-line.cm-second-version': {
    background: 'var(--warn-soft)',
    boxShadow: '-14px 0 var(--warn-soft), -17px 0 var(--gold)',
    color: 'var(--ink)',
  },
  // The box replaces the indentation and the bar of the quote.
  '.cm-line.cm-second-version.cm-nested': { margin: '0', paddingInlineStart: 'calc(var(--indent) - 17px)' },
  '.cm-line.cm-second-version::before': { display: 'none' },
  '.cm-version-choice': { display: 'inline-flex', flexWrap: 'wrap', gap: '4px', margin: '8px 0 4px 16px' },
  '.cm-version-choice .button': { minHeight: '32px', padding: '0 10px', font: '550 12.5px var(--sans)' },
});
