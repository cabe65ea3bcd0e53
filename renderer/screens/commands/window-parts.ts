/** Cycles focus between the sidebar, the note list, the page's panes, and an Undo toast. */
import { tick } from 'svelte';
import type { AppState } from '../../state/app-state.svelte.ts';

const parts = ['sidebar', 'list', 'page', 'message'] as const;
type WindowPart = (typeof parts)[number];

const controls = ':is(button, a[href], input, select, textarea, summary):not(:disabled, [tabindex="-1"])';
const find = (selector: string): HTMLElement | null => document.querySelector<HTMLElement>(selector);

/** Skips regions with nothing to focus, such as an empty list. Reveals the sidebar if it is hidden. */
export async function focusNextRegion(app: AppState, step: 1 | -1): Promise<void> {
  const { panes } = app;
  const shownPanes = app.navigation.screen === 'notes' ? panes.all : [];
  const nextPane = focusedPart() === 'page' ? shownPanes[shownPanes.indexOf(panes.focused) + step] : undefined;
  if (nextPane !== undefined) {
    panes.focus(nextPane);
    await tick();
    if (focusPart(app, 'page')) return;
  }
  const start = parts.indexOf(focusedPart());
  for (const distance of [1, 2, 3]) {
    const part = parts[(start + step * distance + parts.length) % parts.length] ?? 'page';
    if (part === 'sidebar' || part === 'list') app.sidebar.isShown = true;
    if (part === 'page') panes.focus(shownPanes.at(step > 0 ? 0 : -1) ?? panes.focused);
    await tick();
    if (focusPart(app, part)) return;
  }
}

/** Moves focus if necessary, so that it remains on a visible element. */
export async function toggleSidebar(app: AppState): Promise<void> {
  const { sidebar } = app;
  const wasOnPage = focusedPart() === 'page';
  sidebar.isShown = !sidebar.isShown;
  await tick();
  if (!sidebar.isShown && !wasOnPage) focusPart(app, 'page');
  else if (sidebar.isShown && (sidebar.isNarrow || !wasOnPage))
    void (focusPart(app, 'list') || focusPart(app, 'sidebar'));
}

function focusedPart(): WindowPart {
  const focused = document.activeElement;
  if (focused?.id === 'toast-action') return 'message';
  if (focused === null || !focused.matches('#sidebar *, #sidebar-rail *')) return 'page';
  return focused.matches('[data-note]') ? 'list' : 'sidebar';
}

function focusPart({ panes: { edited }, notes }: AppState, part: WindowPart): boolean {
  if (part === 'page' && edited?.view && !notes.showsHistory) {
    edited.view.focus();
    return true;
  }
  const target = targetIn(part);
  target?.focus();
  return target !== null && document.activeElement === target;
}

function targetIn(part: WindowPart): HTMLElement | null {
  if (part === 'sidebar') return find('#sidebar-start');
  if (part === 'message') return find('#toast-action');
  if (part === 'list') return find('#sidebar [data-note][tabindex="0"]');
  const page = find('.note-pane.focused') ?? find('main');
  const shown = [...(page?.querySelectorAll<HTMLElement>(controls) ?? [])].find((each) =>
    each.checkVisibility({ checkVisibilityCSS: true }),
  );
  if (shown === undefined) page?.setAttribute('tabindex', '-1');
  return shown ?? page;
}
