/** Selects the button that advances a lesson in a browser. Only one of these is present at a time. */
export const lessonButtons = '[data-testid=lesson-start], [data-testid=lesson-solve], [data-testid=lesson-next]';

/**
 * Selects a tick in the lesson list. The current lesson is never ticked, so the tick only appears once the next one
 * starts.
 */
export const lessonPassed = '[data-testid=lessons] > li > button > .tick.yes';
