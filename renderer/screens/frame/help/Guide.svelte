<!-- The guide of `docs/`. The keys of this system replace the list in its last section. -->
<script lang="ts">
  import english from '../../../../docs/guide.md?raw';
  import chinese from '../../../../docs/guide.zh-CN.md?raw';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import { markdownToHtml } from '../../files/export/note-markdown.ts';
  import Shortcuts from './Shortcuts.svelte';

  const html = $derived.by(() => {
    const text = { en: english, 'zh-CN': chinese }[i18n.language];
    const afterLastHeading = text.indexOf('\n', text.lastIndexOf('\n## ') + 1);
    // Unlike a note, the guide has line breaks within its sentences.
    return markdownToHtml(text.slice(text.indexOf('\n'), afterLastHeading)).replaceAll('<br>', '');
  });
</script>

<!-- eslint-disable-next-line svelte/no-at-html-tags -- the guide is part of the app, and its renderer escapes HTML -->
<article data-testid="guide">{@html html}</article>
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
    }
    h2:not(:first-child) {
      margin-top: 28px;
    }
    :is(ul, ol) {
      padding-inline-start: 22px;
      list-style: revert;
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
