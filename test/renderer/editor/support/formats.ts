/** The tests are checked without the types of a browser, which these modules need. So the compiler must not follow the imports. */
import type { CompletionSource } from '@codemirror/autocomplete';
import type { Command } from '@codemirror/view';
import type { formattingEn } from '../../../../renderer/i18n/en/formatting.ts';

interface Format {
  readonly id: string;
  readonly label: string;
  readonly run: Command;
}
type Words = typeof formattingEn;

const load = (file: string): Promise<unknown> => import(`${import.meta.dirname}/../../../../renderer/editor/${file}`);

export const { formatsOf, textBar } = (await load('formats.ts')) as {
  formatsOf: (words: Words) => Format[];
  textBar: (
    words: Words,
    formats: Format[],
    comment: object,
  ) => { buttons: Format[]; menu: { columns: { entries: Format[] }[] } };
};
export const { formatCompletion } = (await load('insert-menu.ts')) as {
  formatCompletion: (words: Words, formats: Format[]) => CompletionSource;
};
export const { linkCompletion } = (await load('commands/note-completion.ts')) as {
  linkCompletion: (targets: { titles(): string[]; textOf(title: string): Promise<string | null> }) => CompletionSource;
};
export const { resetPictureSize } = (await load('preview/picture-size.ts')) as { resetPictureSize: Command };
