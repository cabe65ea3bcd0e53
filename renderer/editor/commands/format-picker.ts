/** A searchable list of all formats. Focus stays in the search field. */
import type { EditorView, TooltipView } from '@codemirror/view';
import { indexAfterKey } from '../../ui/input/navigation-keys.ts';
import type { BarEntry } from './format-bar.ts';

export interface FormatSection {
  /** Empty for search results. */
  readonly title: string;
  readonly entries: readonly BarEntry[];
}

export interface FormatChoice {
  readonly words: Readonly<Record<'field' | 'list' | 'none', string>>;
  sectionsFor(typed: string, hasSelection: boolean): readonly FormatSection[];
}

/** Receives null if the user cancels. */
type ChoiceListener = (entry: BarEntry | null) => void;

export class FormatPicker implements TooltipView {
  readonly dom: HTMLElement;
  readonly #field = element('input', { role: 'combobox', 'aria-controls': 'format-list', spellcheck: 'false' });
  readonly #list = element('div', { role: 'listbox', id: 'format-list' });
  readonly #none = element('p', { role: 'status' });
  readonly #view: EditorView;
  readonly #choice: FormatChoice;
  readonly #onChoice: ChoiceListener;
  #options: { readonly entry: BarEntry; readonly row: HTMLElement }[] = [];
  #current = 0;

  constructor(view: EditorView, dom: HTMLElement, choice: FormatChoice, onChoice: ChoiceListener) {
    this.dom = dom;
    this.#view = view;
    this.#choice = choice;
    this.#onChoice = onChoice;
    this.#field.placeholder = this.#field.ariaLabel = choice.words.field;
    this.#list.ariaLabel = choice.words.list;
    this.#field.addEventListener('input', () => this.#showEntries());
    this.#field.addEventListener('keydown', (event) => this.#keydown(event));
    dom.addEventListener('mousedown', (event) => event.target === this.#field || event.preventDefault());
    dom.classList.add('cm-format-picker');
    dom.append(this.#field, this.#list, this.#none);
    this.#showEntries();
  }

  mount(): void {
    this.#field.focus({ preventScroll: true });
  }

  #showEntries(): void {
    const sections = this.#choice.sectionsFor(this.#field.value, !this.#view.state.selection.main.empty);
    this.#options = [];
    this.#list.replaceChildren();
    for (const { title, entries } of sections) {
      const group = title === '' ? this.#list : element('div', { role: 'group', 'aria-label': title });
      if (group !== this.#list) this.#list.append(group);
      for (const entry of entries) this.#addOption(group, entry);
    }
    const isEmpty = this.#options.length === 0;
    this.#list.hidden = isEmpty;
    this.#list.scrollTop = 0;
    this.#field.ariaExpanded = String(!isEmpty);
    this.#none.textContent = isEmpty ? this.#choice.words.none : '';
    this.#select(0);
  }

  #addOption(group: HTMLElement, entry: BarEntry): void {
    const row = element('div', { role: 'option', id: `format-${this.#options.length}` });
    row.textContent = entry.label;
    row.addEventListener('click', () => this.#onChoice(entry));
    group.append(row);
    this.#options.push({ entry, row });
  }

  #select(index: number): void {
    this.#current = index;
    for (const [each, { row }] of this.#options.entries()) row.ariaSelected = String(each === index);
    this.#field.setAttribute('aria-activedescendant', this.#options[index]?.row.id ?? '');
  }

  #moveTo(index: number): void {
    this.#select(index);
    this.#options[index]?.row.scrollIntoView({ block: 'nearest' });
  }

  #keydown(event: KeyboardEvent): void {
    const { key, isComposing } = event;
    if (isComposing) return;
    const entry = this.#options[this.#current]?.entry;
    const next = indexAfterKey(event, this.#current, this.#options.length, 'options');
    if (next !== undefined) this.#moveTo(next);
    else if (key === 'Escape' || key === 'Tab') this.#onChoice(null);
    else if (key === 'Enter' && entry !== undefined) this.#onChoice(entry);
    else return;
    event.preventDefault();
    event.stopPropagation();
  }
}

function element<Tag extends keyof HTMLElementTagNameMap>(
  tag: Tag,
  attributes: Readonly<Record<string, string>>,
): HTMLElementTagNameMap[Tag] {
  const made = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) made.setAttribute(name, value);
  return made;
}
