/** Makes pasted lines continue the list that they land in. `keep-marks.ts` explains the examples. */
import { isOneOf, kindOf, nameOf, type NodeNames } from '../node-kinds.ts';
import { ParsedNote } from '../parsed-note.ts';
import { itemStart, nextMarker } from './line-marks.ts';

/**
 * Returns the text as items, starting with `marker`. If it is a list, its items get the new markers, and otherwise each line
 * becomes an item. Indented lines stay below their item, and `box` is added unless the text has tasks of its own.
 *
 *     '1. a⏎2. ‸' Paste:"- b⏎  - c⏎- d" → '1. a⏎2. b⏎   - c⏎3. d‸'
 *     '- [x] a‸' Paste:"1. b⏎2. c" → '- [x] a⏎- [ ] b⏎- [ ] c‸'
 *     '- [ ] ‸' Paste:"a⏎⏎b⏎" → '- [ ] a⏎- [ ] b‸'
 *     '- ‸' Paste:"1. a⏎⏎b" → '- a⏎⏎b‸'
 */
export function asItems(text: string, marker: string, box: string): string {
  const isList = itemStart.test(text);
  const addedBox = box === '' || /^\S+ \[[ xX]\] /m.test(text) ? '' : '[ ] ';
  const end = isList ? text.search(/^(?![-+*] |\d{1,9}[.)] )\S|$(?![^])/m) : text.length;
  const lines = text.slice(0, end).split('\n');
  let next = marker;
  let shift = 0;
  const items = (isList ? lines : lines.filter((line) => line.trim() !== '')).map((line, index) => {
    const [start = '', ownMarker = '', ownBox] = itemStart.exec(line) ?? [];
    const isItem = index === 0 || (/^\S/.test(line) && isList === (start !== ''));
    if (!isItem)
      return line === '' ? line : line.replace(/^ */, ({ length }) => ' '.repeat(Math.max(0, length + shift)));
    const current = next;
    next = nextMarker(current);
    shift = current.length - ownMarker.length;
    return current + (ownBox ?? (/^\[[ xX]\] /.test(line) ? '' : addedBox)) + line.slice(start.length);
  });
  return items.join('\n') + text.slice(end);
}

// prettier-ignore
const plainBlocks: NodeNames = [
  'Document', 'Section', 'Paragraph', 'BulletList', 'OrderedList', 'ListItem', 'ListMark', 'Task', 'TaskMarker',
];

/**
 * Whether each line can stand alone. Other blocks stay in the current item, and so do attachments, and a remark or style that spans lines.
 *
 *     '- ‸' Paste:"```⏎a⏎```" → '- ```⏎  a⏎  ```‸'
 *     '- ‸' Paste:"a %%b⏎c%%" → '- a %%b⏎  c%%‸'
 */
export function hasSeparateLines(text: string): boolean {
  let isSeparate = !text.startsWith('\n') && !text.includes('](attachments/');
  ParsedNote.of(text).tree.iterate({
    enter({ from, to, node }) {
      const isInline = kindOf(node).place === 'inline';
      isSeparate &&= isInline ? !text.slice(from, to).includes('\n') : isOneOf(nameOf(node), plainBlocks);
      return isSeparate && !isInline;
    },
  });
  return isSeparate;
}
