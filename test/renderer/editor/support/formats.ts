/** These modules need DOM types, which the tests are compiled without, so hide the imports from the compiler. */
import type { CompletionSource } from '@codemirror/autocomplete';
import type { Extension } from '@codemirror/state';
import type { Command, EditorView } from '@codemirror/view';
import type { formattingEn } from '../../../../renderer/i18n/en/formatting.ts';

interface Format {
  readonly id: string;
  readonly label: string;
  readonly run: Command;
}
type Words = typeof formattingEn;

const load = (file: string): Promise<unknown> => import(`${import.meta.dirname}/../../../../renderer/editor/${file}`);

export const { formatChoice, formatsOf, textBar } = (await load('formats.ts')) as {
  formatsOf: (words: Words) => Format[];
  textBar: (words: Words, formats: Format[], comment: object) => { buttons: Format[] };
  formatChoice: (
    words: Words,
    formats: Format[],
  ) => { sectionsFor(typed: string, hasSelection: boolean): { entries: Format[] }[] };
};
export const { formatCompletion } = (await load('insert-menu.ts')) as {
  formatCompletion: (words: Words, formats: Format[]) => CompletionSource;
};
export const { beginTag, linkCompletion } = (await load('commands/note-completion.ts')) as {
  beginTag: (view: EditorView) => void;
  linkCompletion: (targets: { titles(): string[]; textOf(title: string): Promise<string | null> }) => CompletionSource;
};
export const { resetPictureSize } = (await load('preview/picture-size.ts')) as { resetPictureSize: Command };
export const { toggleTask } = (await load('preview/list-items.ts')) as {
  toggleTask: (view: EditorView, position: number) => boolean;
};

/** Returns the keymaps for images, files, links and the selection toolbar, stubbed so that they open nothing. */
export async function previewKeymaps(): Promise<Extension> {
  const ignore = (): void => undefined;
  const extensionOf = async (file: string, name: string, ...parameters: unknown[]): Promise<Extension> => {
    const exported = ((await load(file)) as Record<string, Extension | ((...all: unknown[]) => Extension)>)[name]!;
    return typeof exported === 'function' ? exported(...parameters) : exported;
  };
  return Promise.all([
    extensionOf('preview/attachments.ts', 'attachments', { act: ignore }),
    extensionOf('preview/file-chips.ts', 'fileChips'),
    extensionOf('preview/picture-size.ts', 'pictureSizes', ignore),
    extensionOf('preview/note-links.ts', 'openNoteLinks', { openLink: ignore, openTag: ignore }),
    extensionOf('preview/links.ts', 'openLinks', ignore),
    extensionOf('commands/selection-toolbar.ts', 'selectionToolbar', {}),
  ]);
}
