import type { Command, EditorView } from '@codemirror/view';
import { iconPaths } from '../../ui/icons.ts';

/** Paths in a square of 20 units, as in `Icon.svelte`. */
const paths = {
  heading: 'M5.5 4.5v11M14.5 4.5v11M5.5 10h9',
  bold: 'M6.5 4.5h4.3a2.7 2.7 0 0 1 0 5.4H6.5zM6.5 9.9h5a2.8 2.8 0 0 1 0 5.6h-5z',
  italic: 'M8.5 4.5h5M6.5 15.5h5M11.3 4.5l-2.6 11',
  link: 'M8.6 11.4a2.8 2.8 0 0 0 4 0l2.4-2.4a2.8 2.8 0 0 0-4-4l-.9.9M11.4 8.6a2.8 2.8 0 0 0-4 0L5 11a2.8 2.8 0 0 0 4 4l.9-.9',
  list: 'M8 5.5h8.5M8 10h8.5M8 14.5h8.5M4 5.5h.01M4 10h.01M4 14.5h.01',
  task: 'M5.5 4h9A1.5 1.5 0 0 1 16 5.5v9a1.5 1.5 0 0 1-1.5 1.5h-9A1.5 1.5 0 0 1 4 14.5v-9A1.5 1.5 0 0 1 5.5 4M7.2 10.2l2 2 3.8-4.2',
  comment: iconPaths.comment,
  addRow: 'M3.5 3.5h13v5.5h-13zM10 3.5V9M10 12v5M7.5 14.5h5',
  addColumn: 'M3.5 3.5H9v13H3.5zM3.5 10H9M14.5 7.5v5M12 10h5',
  removeRow: 'M3.5 3.5h13v5.5h-13zM10 3.5V9M8 12.5l4 4M12 12.5l-4 4',
  removeColumn: 'M3.5 3.5H9v13H3.5zM3.5 10H9M12.5 8l4 4M16.5 8l-4 4',
} as const;

export type ToolbarIcon = keyof typeof paths;

export function toolbarButton(view: EditorView, icon: ToolbarIcon, label: string, run: Command): HTMLButtonElement {
  const button = document.createElement('button');
  button.type = 'button';
  button.title = label;
  button.setAttribute('aria-label', label);
  button.append(drawIcon(icon));
  // The text keeps the focus and the selection.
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
  path.setAttribute('d', paths[name]);
  icon.append(path);
  return icon;
}
