<!-- The user guide from `docs/`. The list in its last section is replaced with this platform's shortcuts. -->
<script lang="ts">
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import { guideHtml } from './guide-html.ts';
  import Shortcuts from './Shortcuts.svelte';

  const app = useApp();

  /** Scrolls to a section without changing the window's URL. */
  function followLink(event: MouseEvent): void {
    const { target } = event;
    if (!(target instanceof HTMLAnchorElement)) return;
    event.preventDefault();
    reveal(document.getElementById(decodeURIComponent(target.hash.slice(1))));
  }

  /** Waits for the pictures, which would push the heading down again. */
  async function revealWantedHeading(article: HTMLElement): Promise<void> {
    const wanted = app.guideHeading;
    app.guideHeading = null;
    if (wanted === null) return;
    await Promise.allSettled(Array.from(article.querySelectorAll('img'), (image) => image.decode()));
    reveal([...article.querySelectorAll('h2')].find(({ textContent }) => textContent === wanted) ?? null);
  }

  function reveal(heading: HTMLElement | null): void {
    if (heading === null) return;
    heading.tabIndex = -1;
    heading.focus();
    heading.scrollIntoView();
  }
</script>

<!-- Enter on a link sends a click too. -->
<!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_noninteractive_element_interactions -->
<article data-testid="guide" onclick={followLink} {@attach (article: HTMLElement) => void revealWantedHeading(article)}>
  <!-- eslint-disable-next-line svelte/no-at-html-tags -- the guide is part of the app, and its renderer escapes HTML -->
  {@html guideHtml(i18n.language)}
</article>
<Shortcuts />

<style>
  article {
    font-size: 14.5px;
    line-height: 1.6;
    user-select: text;
  }
  article :global {
    :is(p, ul, ol, table, pre, h2, h3) {
      margin-bottom: 10px;
    }
    h2 {
      font-size: 17px;
      outline: none;
      scroll-margin-top: 14px;
    }
    h2:not(:first-child) {
      margin-top: 28px;
    }
    :is(ul, ol) {
      padding-inline-start: 22px;
      list-style: revert;
    }
    a {
      color: inherit;
      text-decoration: underline;
    }
    img {
      display: block;
      max-width: 100%;
      margin-inline: auto;
      border: 1px solid var(--hair);
      border-radius: 8px;
    }
    .caption {
      display: none;
    }
    table {
      width: 100%;
      border-collapse: collapse;
    }
    :is(th, td) {
      padding: 5px 16px 5px 0;
      border-bottom: 1px solid var(--hair);
      text-align: start;
      vertical-align: top;
    }
    code {
      font: 13px var(--mono);
      white-space: pre-wrap;
    }
  }
</style>
