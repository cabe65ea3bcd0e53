/** Selectors for tests that pass a lesson in a browser. One button at a time leads on. */
export const lessonButtons = '[data-testid=lesson-start], [data-testid=lesson-solve], [data-testid=lesson-next]';

/** A tick in the list of lessons. The current lesson has none, so it appears when the next lesson has begun. */
export const lessonPassed = '[data-testid=lessons] > li > button > .tick.yes';
