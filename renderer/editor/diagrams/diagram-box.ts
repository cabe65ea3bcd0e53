import { descriptionOf, describeDiagramProblem, type DiagramStrings } from './diagram-strings.ts';
import type { DiagramPicture, DiagramRequest, Drawing } from './drawing.ts';
import { painter } from './window-painter.ts';

/** Redrawing is debounced, because half-typed lines are syntax errors. */
const typingPauseMs = 300;
/** Below this scale the text is unreadable, so wider diagrams scroll instead. */
const smallestScale = 0.55;

export interface DiagramHost {
  words(): DiagramStrings;
  /** Returns an image URL for the SVG of a `DiagramPicture`. */
  addressOf(encodedSvg: string): string;
  /** Enlarges a diagram to fill the window. */
  enlarge(
    picture: Omit<DiagramPicture, 'type' | 'encodedSvg'> & Readonly<Record<'address' | 'label', string>>,
    source: string,
  ): void;
}

/** A diagram's DOM in the editor. It keeps the old image until the new one is ready, so that the text does not jump. */
export class DiagramBox {
  readonly dom = element('span', 'cm-diagram');
  readonly #host: DiagramHost;
  readonly #onResize: () => void;
  readonly #isEditable: boolean;
  readonly #darkScheme = matchMedia('(prefers-color-scheme: dark)');
  readonly #repeat = (): void => this.#request(0);
  #source = '';
  #drawnSource = '';
  #isBelowSource = false;
  #picture: HTMLElement | null = null;
  #drawing: DiagramPicture | null = null;
  #pending = new AbortController();

  constructor(host: DiagramHost, isEditable: boolean, onResize: () => void) {
    this.#host = host;
    this.#isEditable = isEditable;
    this.#onResize = onResize;
    this.#darkScheme.addEventListener('change', this.#repeat);
    this.dom.append(element('span', 'cm-diagram-wait', host.words().drawing));
  }

  show(source: string, isBelowSource: boolean): void {
    const delayMs = this.#source === '' ? 0 : typingPauseMs;
    this.#source = source;
    this.#isBelowSource = isBelowSource;
    this.#request(delayMs);
  }

  /** Returns false if there is no picture yet. */
  enlarge(): boolean {
    if (this.#drawing === null) return false;
    const { encodedSvg, width, height, background } = this.#drawing;
    const address = this.#host.addressOf(encodedSvg);
    this.#host.enlarge({ address, label: this.#host.words().title, width, height, background }, this.#drawnSource);
    return true;
  }

  /** The source of the picture, which lags behind while the text has a mistake. Null if there is no picture yet. */
  get drawnSource(): string | null {
    return this.#drawing === null ? null : this.#drawnSource;
  }

  destroy(): void {
    this.#pending.abort();
    this.#darkScheme.removeEventListener('change', this.#repeat);
  }

  #request(delayMs: number): void {
    this.#pending.abort();
    this.#pending = new AbortController();
    const { signal } = this.#pending;
    const request: DiagramRequest = { source: this.#source, scheme: this.#darkScheme.matches ? 'dark' : 'light' };
    const known = painter.known(request);
    if (known !== null) return this.#display(known);
    setTimeout(() => {
      void painter.draw(request, signal).then((drawing) => {
        if (drawing === null || signal.aborted) return;
        this.#display(drawing);
        this.#onResize();
      });
    }, delayMs);
  }

  #display(drawing: Drawing): void {
    this.dom.dataset['state'] = drawing.type;
    if (drawing.type === 'picture') {
      this.#drawing = drawing;
      this.#drawnSource = this.#source;
      this.#picture = this.#imageOf(drawing);
      const hasButton = this.#isEditable && !this.#isBelowSource;
      return this.dom.replaceChildren(this.#picture, hasButton ? this.#editButton() : '');
    }
    const message = element('span', 'cm-diagram-problem', describeDiagramProblem(drawing, this.#host.words()));
    // Fall back to showing the source, unless it is already visible.
    const rest = this.#isBelowSource ? this.#picture : element('span', 'cm-diagram-source', this.#source);
    this.dom.replaceChildren(message, rest ?? '');
  }

  /** Needs no handler, since any click outside the image opens the source. Keyboard users get there with the arrow keys. */
  #editButton(): HTMLElement {
    return Object.assign(element('span', 'cm-diagram-edit', this.#host.words().edit), { role: 'button' });
  }

  #imageOf({ encodedSvg, width, height, background }: DiagramPicture): HTMLImageElement {
    const image = new Image(width, height);
    image.alt = descriptionOf(this.#source, this.#host.words());
    image.draggable = false;
    Object.assign(image.style, { background, minWidth: `${width * smallestScale}px` });
    image.addEventListener('error', () => image.isConnected && this.#display({ type: 'failed' }));
    image.src = this.#host.addressOf(encodedSvg);
    return image;
  }
}

function element(tag: string, className: string, textContent = ''): HTMLElement {
  return Object.assign(document.createElement(tag), { className, textContent });
}
