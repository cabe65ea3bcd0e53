import { lineBreak, type Block, type TextStyle, type Run } from '../../../../src/markdown/writing/content.ts';

/** Email clients write each line as a `div`. Consecutive lines form one paragraph. */
export type FlowBoundary = 'paragraph' | 'line';

interface TextContext extends TextStyle {
  readonly isCode: boolean;
  readonly keepsSpaces: boolean;
}

/** Collects text into lines and paragraphs, and collapses white space as a browser does. */
export class TextFlow {
  readonly #blocks: Block[] = [];
  #runs: Run[] = [];
  #border: FlowBoundary = 'line';
  /** The last paragraph's runs, for as long as more lines can be appended to it. */
  #open: Run[] | null = null;

  text(source: string, { marks, link, isCode, keepsSpaces }: TextContext): void {
    const lines = keepsSpaces ? source.split('\n') : [source.replace(/[ \t\n\r\f]+/g, ' ')];
    for (const [index, line] of lines.entries()) {
      if (index > 0) this.lineBreak();
      const last = this.#runs.at(-1);
      const isAfterSpace = last === undefined || (last.type !== 'picture' && /[ \n]/.test(last.text.slice(-1)));
      const text = (isAfterSpace && !keepsSpaces ? line.replace(/^ /, '') : line).replace(/[\u00ad\ufeff]/g, '');
      if (text !== '') this.run({ type: isCode ? 'code' : 'text', text, marks, link });
    }
  }

  lineBreak(): void {
    this.run(lineBreak);
  }

  run(run: Run): void {
    this.#runs.push(run);
  }

  add(...blocks: readonly Block[]): void {
    this.#endRuns();
    this.#open = null;
    this.#blocks.push(...blocks);
  }

  /** Enters an element, with a null `border` if it is inline. Returns a value to pass to `finish`. */
  begin(border: FlowBoundary | null): FlowBoundary {
    const outer = this.#border;
    if (border !== null) this.#endRuns();
    if (border === 'paragraph') this.#open = null;
    this.#border = border ?? outer;
    return outer;
  }

  finish(border: FlowBoundary | null, outer: FlowBoundary): void {
    if (border !== null) this.#endRuns();
    if (border === 'paragraph') this.#open = null;
    this.#border = outer;
  }

  end(): Block[] {
    this.#endRuns();
    return this.#blocks;
  }

  #endRuns(): void {
    const runs = this.#runs;
    this.#runs = [];
    if (runs.length === 0) return;
    if (runs.every((run) => run.type !== 'picture' && run.text.trim() === '')) this.#open = null;
    else if (this.#open !== null) {
      if (this.#open.at(-1) !== lineBreak) this.#open.push(lineBreak);
      for (const run of runs) this.#open.push(run);
    } else {
      this.#blocks.push({ type: 'paragraph', runs });
      this.#open = this.#border === 'line' ? runs : null;
    }
  }
}
