/** Writes a Word file off the UI thread. Only this worker loads the library. */
import { TooLargeForWordError, type WordFile, type WordSource } from '../../../../src/word/types.ts';
import { buildWordFile } from '../../../../src/word/word-file.ts';

export type WordWorkerResponse = WordFile | 'too-large' | 'failed';

addEventListener('message', ({ data }: MessageEvent<WordSource>) => {
  void buildWordFile(data)
    .catch((error: unknown): WordWorkerResponse => (error instanceof TooLargeForWordError ? 'too-large' : 'failed'))
    .then((answer) => self.postMessage(answer));
});
