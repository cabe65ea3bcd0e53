import { EditorView } from '@codemirror/view';

const gridLine = '1px solid var(--line)';

/** Colours and sizes match `app.css`. */
export const theme = EditorView.theme({
  '&': { color: 'var(--ink)', backgroundColor: 'transparent' },
  '&.cm-focused': { outline: 'none' },
  // A stable gutter stops the text from shifting when a scrollbar appears. Lines are exactly 27 px high, because scroll
  // positions are integers.
  '.cm-scroller': { scrollbarGutter: 'stable', fontFamily: 'var(--sans)', fontSize: '16px', lineHeight: '1.6875' },
  // Use the native cursor and selection, since `drawSelection` would add two style passes per keystroke. Without
  // `minWidth`, the browser would recompute the paragraph's min-content width on every keystroke.
  '.cm-content': { minWidth: '0', padding: '0 0 40vh', caretColor: 'var(--ink)' },
  '.cm-line': { padding: '0' },
  // The invisible elements beside hidden marks must not increase the line height.
  '.cm-line .cm-widgetBuffer': { height: '.7em', verticalAlign: 'baseline' },
  '.cm-placeholder': { color: 'var(--ink-3)' },
  '.cm-link-target': { background: 'var(--selection)' },

  '.cm-heading': { fontWeight: '650' },
  '.cm-h1': { paddingBottom: '8px', fontSize: '24px', lineHeight: '1.3', letterSpacing: '-.02em' },
  '.cm-h2': { padding: '14px 0 4px', fontSize: '20px', lineHeight: '1.35' },
  '.cm-h3': { paddingTop: '8px', fontSize: '17px' },
  '.cm-underline': { fontSize: '10px', lineHeight: '10px' },
  '.cm-link': {
    color: 'var(--accent)',
    textDecoration: 'underline',
    textDecorationColor: 'color-mix(in srgb, var(--accent) 35%, transparent)',
    textUnderlineOffset: '3px',
  },
  '.cm-link span': { color: 'inherit' },
  '.cm-note-link, .cm-tag': { cursor: 'pointer' },
  '.cm-tag': {
    padding: '1px 5px',
    borderRadius: '6px',
    background: 'color-mix(in srgb, var(--accent) 10%, transparent)',
    color: 'var(--accent)',
  },
  '.cm-highlight': { borderRadius: '3px', background: 'color-mix(in srgb, var(--gold) 30%, transparent)' },
  '.cm-subscript, .cm-superscript, .cm-footnote, .cm-aside::before': {
    fontSize: '.75em',
    lineHeight: '0',
    verticalAlign: 'super',
  },
  '.cm-subscript': { verticalAlign: 'sub' },
  '.cm-footnote': { paddingInline: '1px', color: 'var(--accent)' },
  '.cm-aside': { color: 'var(--ink-3)', fontSize: '.85em' },
  '.cm-aside[data-number]::before': { content: 'attr(data-number)', paddingInline: '2px', color: 'var(--accent)' },
  '.cm-comment': { color: 'var(--ink-3)', fontStyle: 'italic', fontVariantLigatures: 'none' },
  '.cm-footnote-text': { color: 'var(--ink-2)', fontSize: '14px' },

  '.cm-nested': { marginInlineStart: 'var(--indent)', textIndent: 'var(--hanging)' },
  '.cm-nested > *': { textIndent: '0' },
  '.cm-quote': { position: 'relative', color: 'var(--ink-2)' },
  '.cm-quote::before': {
    content: '""',
    position: 'absolute',
    zIndex: '-1',
    insetBlock: '0',
    insetInline: 'calc(-1 * var(--indent)) 0',
    background: 'var(--bars)',
  },
  '.cm-callout': { paddingInlineEnd: '14px', color: 'var(--ink)' },
  '.cm-callout-title': { paddingTop: '6px', color: 'var(--tone)', fontWeight: '650' },
  '.cm-callout-type': { textTransform: 'capitalize' },
  '.cm-callout-last': { paddingBottom: '6px' },
  '.cm-rule': {
    background: 'linear-gradient(var(--line), var(--line)) 0 50% / 100% 1px no-repeat',
  },
  '.cm-own-direction': { unicodeBidi: 'isolate' },

  // Bullets, numbers and boxes hang in front of the text.
  '.cm-item': { paddingBlock: '2px' },
  '.cm-marker': {
    display: 'inline-block',
    boxSizing: 'border-box',
    minWidth: '26px',
    color: 'var(--ink-3)',
  },
  '.cm-marker input': {
    appearance: 'none',
    width: '17px',
    height: '17px',
    margin: '0',
    border: '1.5px solid var(--line-strong)',
    borderRadius: '5px',
    verticalAlign: '-3px',
    cursor: 'pointer',
  },
  '.cm-marker input:checked': {
    borderColor: 'var(--accent)',
    background: 'var(--accent)',
  },
  // A tick. The Content Security Policy blocks images in styles.
  '.cm-marker input:checked::after': {
    content: '""',
    display: 'block',
    height: '100%',
    background: 'var(--on-accent)',
    clipPath: 'polygon(18% 51%, 28% 41%, 42% 55%, 73% 24%, 83% 34%, 42% 75%)',
  },
  '.cm-done': { color: 'var(--ink-3)', textDecoration: 'line-through', textDecorationColor: 'var(--line-strong)' },
  // On a tinted background, the grey of a done task is too faint.
  '.cm-done .cm-merge-warning, .cm-done .cm-passage, .cm-done .cm-new-text': { color: 'var(--ink-2)' },

  '.cm-code': {
    padding: '0 14px',
    color: 'var(--ink)',
    background: 'var(--paper-2)',
    fontFamily: 'var(--mono)',
    fontSize: '13.5px',
  },
  '.cm-code-first': { borderRadius: '8px 8px 0 0' },
  '.cm-code-label, .cm-code-label span': { color: 'var(--ink-3)', fontFamily: 'var(--sans)', fontSize: '11px' },
  '.cm-code-last': { borderRadius: '0 0 8px 8px' },
  '.cm-front-matter': { padding: '0 14px', background: 'var(--paper-2)', fontSize: '13px', lineHeight: '22px' },
  '.cm-code-first.cm-code-last': { borderRadius: '8px' },
  // A transparent border adds space before the following text.
  '.cm-front-matter.cm-code-last': {
    borderBottom: '12px solid transparent',
    borderRadius: '0 0 8px 8px / 0 0 20px 20px',
    backgroundClip: 'padding-box',
  },
  '.cm-front-matter-edge': { lineHeight: '10px' },
  '.tok-keyword, .tok-operatorKeyword': { color: 'var(--candidate)' },
  '.tok-string, .tok-string2': { color: 'var(--learner)' },
  '.tok-number, .tok-bool, .tok-atom': { color: 'var(--leader)' },
  '.tok-comment, .tok-meta': { color: 'var(--ink-3)' },
  '.tok-typeName, .tok-className, .tok-propertyName': { color: 'var(--follower)' },

  '.cm-table': { overflow: 'auto hidden', fontSize: '14.5px', lineHeight: '1.5' },
  // Every row repeats the column definitions, because Chromium before version 117 has no subgrid.
  '.cm-row': { display: 'grid', gridTemplateColumns: 'var(--columns)', paddingBlock: '0', textIndent: '0' },
  // CodeMirror's invisible elements are grid items too.
  '.cm-row > *': { gridRow: '1', gridColumn: '1' },
  '.cm-row > :not(.cm-cell)': { width: '0', pointerEvents: 'none' },
  '.cm-cell': { minWidth: '0', padding: '7px 9px', borderBottom: gridLine, borderInlineEnd: gridLine },
  '.cm-cell-first': { borderInlineStart: gridLine },
  '.cm-row-head .cm-cell': {
    borderTop: gridLine,
    background: 'var(--hover)',
    color: 'var(--ink-2)',
    fontSize: '13px',
    fontWeight: '600',
  },
  '.cm-row-alignment': { height: '0', padding: '0', overflow: 'hidden', fontSize: '0', lineHeight: '0' },

  '.cm-formula-block': { display: 'inline-block', width: '100%', overflow: 'auto hidden', verticalAlign: 'middle' },
  // A long formula breaks at its operators, as in print.
  '.cm-formula-block .katex-display > .katex': { whiteSpace: 'normal' },
  '.cm-collapsed': { height: '0', padding: '0', overflow: 'hidden', lineHeight: '0' },

  '.cm-tooltip': {
    border: '1px solid var(--line)',
    borderRadius: '10px',
    background: 'var(--raised)',
    boxShadow: 'var(--float)',
    overflow: 'hidden',
  },

  '.cm-panels': { borderColor: 'var(--line)', background: 'var(--raised)', color: 'var(--ink)' },
  '.cm-file-problem': { display: 'flex', alignItems: 'center', gap: '12px', padding: '8px 10px', fontSize: '13px' },
  '.cm-file-problem span': { flex: '1', paddingInlineStart: '14px', color: 'var(--warn)', whiteSpace: 'pre-line' },
  '.cm-textfield': {
    minHeight: '32px',
    border: '1px solid var(--line-strong)',
    borderRadius: '8px',
    background: 'var(--paper)',
    color: 'var(--ink)',
    fontSize: '13.5px',
  },
  '.cm-button': {
    minHeight: '32px',
    border: '1px solid var(--line-strong)',
    borderRadius: '8px',
    background: 'none',
    color: 'var(--ink)',
    fontSize: '13px',
  },
  // Search matches must look different from comments, which are gold.
  '.cm-searchMatch, .cm-found-text': {
    borderRadius: '3px',
    background: 'color-mix(in srgb, var(--follower) 14%, transparent)',
    boxShadow: '0 0 0 1px var(--follower)',
  },
  '.cm-searchMatch-selected': { boxShadow: '0 0 0 2px var(--follower)' },
});
