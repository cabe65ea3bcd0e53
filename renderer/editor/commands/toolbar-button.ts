import type { Command, EditorView } from '@codemirror/view';
import { iconPaths } from '../../ui/icons.ts';

/** SVG paths in a 20 × 20 view box, as in `Icon.svelte`. */
export const toolbarPaths = {
  undo: 'M7.5 4.5L4 8l3.5 3.5M4 8h8.3a3.7 3.7 0 0 1 0 7.4H9',
  redo: 'M12.5 4.5L16 8l-3.5 3.5M16 8H7.7a3.7 3.7 0 0 0 0 7.4H11',
  heading: 'M5.5 4.5v11M14.5 4.5v11M5.5 10h9',
  bold: 'M6.5 4.5h4.3a2.7 2.7 0 0 1 0 5.4H6.5zM6.5 9.9h5a2.8 2.8 0 0 1 0 5.6h-5z',
  italic: 'M8.5 4.5h5M6.5 15.5h5M11.3 4.5l-2.6 11',
  strikethrough:
    'M3.5 10h13M13.6 6.6C13.2 5.2 11.9 4.4 10 4.4 7.9 4.4 6.6 5.4 6.6 6.9c0 .3 0 .6.2.9M6.2 13.2c.4 1.6 1.8 2.4 3.9 2.4 2.2 0 3.6-1 3.6-2.6 0-.3 0-.6-.1-.8',
  highlight: 'M7.5 9.5l6-6 3 3-6 6zM7.5 9.5L5.5 13.5h3l2-1M4 16.8h12',
  code: 'M7 6l-4 4 4 4M13 6l4 4-4 4',
  callout:
    'M5 4.5h10A1.5 1.5 0 0 1 16.5 6v8a1.5 1.5 0 0 1-1.5 1.5H5A1.5 1.5 0 0 1 3.5 14V6A1.5 1.5 0 0 1 5 4.5M10 7.3v3.2M10 12.8h.01',
  more: iconPaths.more,
  enlarge: 'M11.5 4H16v4.5M16 4l-4.5 4.5M8.5 16H4v-4.5M4 16l4.5-4.5',
  smaller: 'M4.5 10h11',
  larger: iconPaths.plus,
  usualSize: iconPaths.again,
  copy: iconPaths.copy,
  save: iconPaths.export,
  link: 'M8.6 11.4a2.8 2.8 0 0 0 4 0l2.4-2.4a2.8 2.8 0 0 0-4-4l-.9.9M11.4 8.6a2.8 2.8 0 0 0-4 0L5 11a2.8 2.8 0 0 0 4 4l.9-.9',
  list: 'M8 5.5h8.5M8 10h8.5M8 14.5h8.5M4 5.5h.01M4 10h.01M4 14.5h.01',
  task: 'M5.5 4h9A1.5 1.5 0 0 1 16 5.5v9a1.5 1.5 0 0 1-1.5 1.5h-9A1.5 1.5 0 0 1 4 14.5v-9A1.5 1.5 0 0 1 5.5 4M7.2 10.2l2 2 3.8-4.2',
  comment: iconPaths.comment,
  suggest: iconPaths.suggest,
  photo: iconPaths.image,
  addRow: 'M3.5 3.5h13v5.5h-13zM10 3.5V9M10 12v5M7.5 14.5h5',
  addColumn: 'M3.5 3.5H9v13H3.5zM3.5 10H9M14.5 7.5v5M12 10h5',
  removeRow: 'M3.5 3.5h13v5.5h-13zM10 3.5V9M8 12.5l4 4M12 12.5l-4 4',
  removeColumn: 'M3.5 3.5H9v13H3.5zM3.5 10H9M12.5 8l4 4M16.5 8l-4 4',
} as const;

export type ToolbarIcon = keyof typeof toolbarPaths;

export function toolbarButton(view: EditorView, icon: ToolbarIcon, label: string, run: Command): HTMLButtonElement {
  const button = document.createElement('button');
  button.type = 'button';
  button.title = label;
  button.setAttribute('aria-label', label);
  button.append(drawIcon(icon));
  // Keep the focus and selection in the editor.
  button.addEventListener('mousedown', (event) => event.preventDefault());
  button.addEventListener('click', () => {
    view.focus();
    run(view);
  });
  return button;
}

function drawIcon(name: ToolbarIcon): SVGElement {
  const namespace = 'http://www.w3.org/2000/svg';
  const icon = document.createElementNS(namespace, 'svg');
  icon.setAttribute('viewBox', '0 0 20 20');
  icon.setAttribute('aria-hidden', 'true');
  const path = document.createElementNS(namespace, 'path');
  path.setAttribute('d', toolbarPaths[name]);
  icon.append(path);
  return icon;
}
