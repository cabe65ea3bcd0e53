import { PracticeState } from './practice-state.svelte.ts';
import LabThread from './worker.ts?worker';

/** The practice lab of the app. It outlasts its screen, and the window loads it only when it is needed. */
export const appPractice = new PracticeState(LabThread);
