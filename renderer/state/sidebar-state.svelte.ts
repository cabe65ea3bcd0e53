import { MediaQuery } from 'svelte/reactivity';
import { remember, remembered } from '../ui/window-memory.ts';

const memoryKey = 'sidebar-hidden';

/** Shows and hides the sidebar. In a narrow window it covers the page, and only until the person has chosen something. */
export class SidebarState {
  readonly #narrow = new MediaQuery('(max-width: 719px)');
  #isHidden = $state(remembered(memoryKey) === true);
  #isDrawnOut = $state(false);

  get isNarrow(): boolean {
    return this.#narrow.current;
  }

  get isShown(): boolean {
    return this.isNarrow ? this.#isDrawnOut : !this.#isHidden;
  }

  set isShown(isShown: boolean) {
    if (this.isNarrow) this.#isDrawnOut = isShown;
    else remember(memoryKey, (this.#isHidden = !isShown));
  }

  uncoverPage(): void {
    this.#isDrawnOut = false;
  }
}
