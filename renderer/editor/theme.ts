import { EditorView } from '@codemirror/view';

/** Colours and sizes are those of app.css. */
export const theme = EditorView.theme({
  '&': { color: 'var(--ink)', backgroundColor: 'transparent' },
  '&.cm-focused': { outline: 'none' },
  // The text keeps its place when it becomes long enough to scroll. Lines have 27 pixels, because scroll positions are whole numbers.
  '.cm-scroller': { scrollbarGutter: 'stable', fontFamily: 'var(--sans)', fontSize: '16px', lineHeight: '1.6875' },
  // The browser draws cursor and selection. CodeMirror's `drawSelection` would add two style passes to each letter.
  '.cm-content': { padding: '0 0 40vh', caretColor: 'var(--ink)' },
  '.cm-line': { padding: '0' },
  // The invisible elements beside hidden marks must not make a line higher.
  '.cm-line .cm-widgetBuffer': { height: '.7em', verticalAlign: 'baseline' },
  '.cm-placeholder': { color: 'var(--ink-3)' },
  '.cm-link-target': { background: 'var(--selection)' },

  '.cm-heading': { fontWeight: '650' },
  '.cm-h1': { paddingBottom: '8px', fontSize: '24px', lineHeight: '1.3', letterSpacing: '-.02em' },
  '.cm-h2': { padding: '14px 0 4px', fontSize: '20px', lineHeight: '1.35' },
  '.cm-h3': { paddingTop: '8px', fontSize: '17px' },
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
  '.cm-quote': { paddingInlineStart: '14px', borderInlineStart: '3px solid var(--line)', color: 'var(--ink-2)' },
  '.cm-rule': {
    background: 'linear-gradient(var(--line), var(--line)) 0 50% / 100% 1px no-repeat',
  },
  '.cm-own-direction': { unicodeBidi: 'isolate' },

  // Bullets, numbers and boxes hang in front of the text.
  '.cm-item': { paddingBlock: '2px', paddingInlineStart: 'calc(26px * (var(--depth) + 1))' },
  '.cm-marker': {
    display: 'inline-block',
    boxSizing: 'border-box',
    minWidth: '26px',
    marginInlineStart: '-26px',
    color: 'var(--ink-3)',
  },
  // The cursor at the start of the line stands in front of the marker.
  '.cm-item:not(.cm-item-more) > .cm-widgetBuffer:first-child': { position: 'relative', insetInlineStart: '-28px' },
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

  '.cm-code': { padding: '0 14px', background: 'var(--paper-2)', fontFamily: 'var(--mono)', fontSize: '13.5px' },
  '.cm-code-first': { borderRadius: '8px 8px 0 0' },
  '.cm-code-last': { borderRadius: '0 0 8px 8px' },
  '.cm-front-matter': { padding: '0 14px', background: 'var(--paper-2)', fontSize: '13px', lineHeight: '22px' },
  '.cm-front-matter span': { color: 'inherit', font: 'inherit' },
  '.cm-front-matter .cm-front-matter-key': { color: 'var(--ink-3)' },
  '.cm-front-matter-edge': { lineHeight: '10px' },
  '.tok-keyword, .tok-operatorKeyword': { color: 'var(--candidate)' },
  '.tok-string, .tok-string2': { color: 'var(--learner)' },
  '.tok-number, .tok-bool, .tok-atom': { color: 'var(--leader)' },
  '.tok-comment, .tok-meta': { color: 'var(--ink-3)' },
  '.tok-typeName, .tok-className, .tok-propertyName': { color: 'var(--follower)' },

  '.cm-table': { display: 'grid', margin: '6px 0', fontSize: '14.5px', lineHeight: '1.5' },
  // Every row has the same columns. Chromium before version 117 has no subgrid.
  '.cm-row': { display: 'grid', gridTemplateColumns: 'repeat(var(--columns), minmax(0, 1fr))' },
  // CodeMirror's invisible elements are grid items too.
  '.cm-row > *': { gridRow: '1', gridColumn: '1' },
  '.cm-row > :not(.cm-cell)': { width: '0', pointerEvents: 'none' },
  '.cm-cell': { minWidth: '0', padding: '7px 20px 7px 0', borderBottom: '1px solid var(--line)' },
  '.cm-row-head .cm-cell': { color: 'var(--ink-2)', fontSize: '13px', fontWeight: '600' },
  '.cm-row-alignment': { height: '0', overflow: 'hidden', fontSize: '0', lineHeight: '0' },

  '.cm-formula-block': { display: 'block', padding: '6px 0', overflowX: 'auto', textAlign: 'center' },
  '.cm-collapsed': { height: '0', overflow: 'hidden', lineHeight: '0' },

  '.cm-tooltip': {
    border: '1px solid var(--line)',
    borderRadius: '10px',
    background: 'var(--raised)',
    boxShadow: 'var(--float)',
    overflow: 'hidden',
  },
  '.cm-toolbar': { display: 'flex', gap: '2px', padding: '3px' },
  '.cm-toolbar button': {
    display: 'grid',
    placeItems: 'center',
    padding: '0',
    width: '32px',
    height: '32px',
    border: '0',
    borderRadius: '7px',
    background: 'none',
    color: 'var(--ink)',
    cursor: 'pointer',
  },
  '.cm-toolbar button:hover': { background: 'var(--paper-3)' },
  '.cm-toolbar svg': {
    width: '18px',
    fill: 'none',
    stroke: 'currentcolor',
    strokeWidth: '1.5',
    strokeLinecap: 'round',
    strokeLinejoin: 'round',
  },
  '.cm-toolbar input': {
    width: '260px',
    height: '32px',
    padding: '0 8px',
    border: '0',
    borderRadius: '7px',
    background: 'none',
    color: 'var(--ink)',
    font: '14px var(--sans)',
  },
  '.cm-tooltip.cm-insert-menu > ul': { maxHeight: '320px', padding: '4px', fontFamily: 'var(--sans)' },
  '.cm-tooltip.cm-insert-menu > ul > li': { padding: '6px 10px', borderRadius: '6px', fontSize: '13.5px' },
  '.cm-tooltip.cm-insert-menu > ul > li[aria-selected]': { background: 'var(--accent-soft)', color: 'var(--ink)' },

  '.cm-panels': { borderColor: 'var(--line)', background: 'var(--raised)', color: 'var(--ink)' },
  '.cm-panel.cm-search': { padding: '8px 10px', fontSize: '13px' },
  '.cm-panel.cm-search label': { fontSize: '13px' },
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
  '.cm-searchMatch': { background: 'var(--warn-soft)' },
  '.cm-searchMatch-selected': { background: 'var(--selection)' },
});
