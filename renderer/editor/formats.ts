/**
 * The catalogue of everything that a user can insert or format. The slash menu and the selection toolbar show the
 * common entries, and let the user search for the rest.
 */
import type { EditorState } from '@codemirror/state';
import type { Command } from '@codemirror/view';
import type { CalloutTone } from '../../src/markdown/callouts.ts';
import { lineMarksAt } from '../../src/markdown/typing/line-marks.ts';
import { cellAt } from '../../src/markdown/typing/table-cells.ts';
import type { Messages } from '../i18n/en/index.ts';
import {
  editProperties,
  insertAnchor,
  insertDetails,
  insertFootnote,
  toggleCallout,
  toggleFences,
} from './commands/blocks.ts';
import type { BarButton, BarContents, BarEntry } from './commands/format-bar.ts';
import type { FormatChoice, FormatSection } from './commands/format-picker.ts';
import { bulletList, heading, insertBlock, numberedList, quote, task, toggleBlock } from './commands/formatting.ts';
import { beginNoteLink, beginTagAtCursor } from './commands/note-completion.ts';
import { promptForUrl, chooseFormat } from './commands/selection-toolbar.ts';
import * as styles from './commands/styles.ts';
import { editorKeys } from './marks/editor-keys.ts';
import { collapseSelection } from './marks/refusal.ts';
import { chooseFiles, chooseImages } from './paste/dropped-files.ts';
import { actOnPicture, enlargePicture, resetPictureSize, stepPictureSize } from './preview/picture-size.ts';
import { insertTable } from './tables/table-commands.ts';

export type FormatStrings = Messages['formatting'];
type FormatId = keyof FormatStrings['names'];
type FormatGroup = keyof FormatStrings['groups'];

export interface Format extends BarEntry {
  readonly id: FormatId;
  readonly group: FormatGroup;
  /** Extra search terms, whatever the interface language: English, Chinese, pinyin and pinyin initials. */
  readonly keywords: readonly string[];
}

/** Returns the formats in the order of the menu. */
export function formatsOf(words: FormatStrings): Format[] {
  const keys: Readonly<Partial<Record<string, string>>> = editorKeys;
  const format = (group: FormatGroup, id: FormatId, run: Command, keywords: string): Format => ({
    id,
    group,
    label: words.names[id],
    run,
    key: keys[id],
    keywords: keywords.split(' '),
  });
  const callout = (tone: CalloutTone): Command => toggleCallout(tone, words.calloutTitles);
  const diagram = `\`\`\`mermaid\nflowchart LR\n  ${words.diagramSteps.join(' --> ')}`;
  return [
    format('lines', 'task', task, 'task todo to-do checkbox checklist 任务 待办 renwu rw daiban db'),
    format('lines', 'list', bulletList, 'list bullet ul 列表 无序列表 liebiao lb'),
    format('lines', 'numberedList', numberedList, 'numbered ordered ol list 编号 有序列表 bianhao bh'),
    format('lines', 'heading', heading, 'heading h2 heading2 标题 二级标题 biaoti bt'),
    format('lines', 'title', toggleBlock('# '), 'title h1 heading1 大标题 一级标题 dabiaoti dbt'),
    format('lines', 'subheading', toggleBlock('### '), 'subheading h3 heading3 小标题 三级标题 xiaobiaoti xbt'),
    format('lines', 'quote', quote, 'quote blockquote 引用 yinyong yy'),
    format('boxes', 'callout', callout('note'), 'callout note info box admonition 标注 高亮块 biaozhu bz'),
    format('insert', 'image', afterSelection(chooseImages), 'image img picture photo 图片 照片 tupian tp'),
    format('insert', 'file', afterSelection(chooseFiles), 'file attachment 文件 附件 wenjian wj fujian fj'),
    format('insert', 'table', afterSelection(insertTable), 'table grid 表格 biaoge bg'),
    format(
      'insert',
      'diagram',
      afterSelection(insertBlock(`${diagram}\n\`\`\``, diagram.length)),
      'diagram mermaid flowchart chart graph 图表 流程图 tubiao tb liuchengtu lct',
    ),
    format('boxes', 'codeBlock', toggleFences('```'), 'code codeblock pre 代码 daima dm'),
    format('boxes', 'formula', toggleFences('$$'), 'formula math equation latex tex 公式 数学 gongshi gs'),
    format(
      'insert',
      'rule',
      afterSelection(insertBlock('---\n', 4)),
      'line rule hr divider separator 分隔线 分割线 fengexian fgx',
    ),
    format('text', 'bold', styles.bold, 'bold strong 粗体 加粗 cuti ct jiacu jc'),
    format('text', 'italic', styles.italic, 'italic emphasis 斜体 xieti xt'),
    format('text', 'strikethrough', styles.strikethrough, 'strikethrough del cross 删除线 shanchuxian scx'),
    format('text', 'highlight', styles.highlight, 'highlight mark 高亮 gaoliang gl'),
    format('text', 'underline', styles.underline, 'underline u 下划线 xiahuaxian xhx'),
    format('text', 'code', styles.inlineCode, 'code inline monospace 代码 daima dm'),
    format('text', 'link', promptForUrl(words.address), 'link url address web 链接 网址 lianjie lj'),
    format('insert', 'noteLink', beginNoteLink, 'link note wiki page 链接 笔记 双链 lianjie lj biji bj'),
    format('insert', 'tag', beginTagAtCursor, 'tag hashtag 标签 biaoqian bq'),
    format('insert', 'footnote', insertFootnote, 'footnote reference 脚注 jiaozhu jz'),
    format('text', 'inlineFormula', styles.inlineFormula, 'formula math inline latex 公式 gongshi gs'),
    format('text', 'subscript', styles.subscript, 'subscript sub 下标 xiabiao xb'),
    format('text', 'superscript', styles.superscript, 'superscript sup 上标 shangbiao'),
    format('text', 'keyboardKey', styles.keyboardKey, 'key kbd keyboard shortcut 按键 anjian aj'),
    format('text', 'aside', styles.aside, 'aside footnote 旁注 pangzhu pz'),
    format('text', 'remark', styles.remark, 'remark hidden 备注 beizhu bz'),
    format('boxes', 'tip', callout('tip'), 'tip hint callout 提示 tishi ts'),
    format('boxes', 'warning', callout('warning'), 'warning caution callout 警告 注意 jinggao jg'),
    format('boxes', 'danger', callout('danger'), 'danger error callout 危险 weixian wx'),
    format('boxes', 'example', callout('example'), 'example callout 示例 shili sl'),
    format('boxes', 'citation', callout('quote'), 'citation quote callout 引文 yinwen yw'),
    format('boxes', 'details', insertDetails(words.summary), 'details toggle fold collapse 折叠 zhedie zd'),
    format('lines', 'heading4', toggleBlock('#### '), 'h4 heading4 四级标题'),
    format('lines', 'heading5', toggleBlock('##### '), 'h5 heading5 五级标题'),
    format('lines', 'heading6', toggleBlock('###### '), 'h6 heading6 六级标题'),
    format('lines', 'plainText', toggleBlock(''), 'text paragraph normal 正文 zhengwen zw'),
    format('insert', 'anchor', insertAnchor, 'anchor block id 锚点 maodian md'),
    format('insert', 'properties', editProperties, 'properties frontmatter yaml 属性 shuxing sx'),
  ];
}

/** A new block never replaces selected text. */
const afterSelection =
  (insert: Command): Command =>
  (view) => {
    collapseSelection(view);
    return insert(view);
  };

/** The formats that the slash menu shows before anything is typed. */
const atSlash: readonly FormatId[] = [
  'task',
  'list',
  'numberedList',
  'heading',
  'quote',
  'callout',
  'image',
  'file',
  'table',
  'diagram',
  'codeBlock',
  'noteLink',
];

export const isCommonFormat = ({ id }: Format): boolean => atSlash.includes(id);

/**
 * Whether a format is available at a position. Cells and footnotes can't change block type, and headings can't contain
 * tags.
 */
export function isAvailableAt({ id, group }: Format, state: EditorState, position: number): boolean {
  const { heading: mark } = lineMarksAt(state, position);
  if (cellAt(state, position) !== null) return group !== 'lines' && id !== 'anchor';
  if (mark.startsWith('[^')) return group !== 'lines';
  return id !== 'tag' || !mark.includes('#');
}

/**
 * Ranks exact matches first, then prefixes, then substrings of the label. Ignores the `'` that IMEs put between
 * syllables.
 */
export function formatsFor(typed: string, formats: readonly Format[]): Format[] {
  const simplified = (text: string): string => text.toLowerCase().replace(/[' ]/g, '');
  const query = simplified(typed);
  const wordsOf = ({ label, keywords }: Format): string[] => [simplified(label), ...keywords];
  return [
    ...new Set([
      ...formats.filter((format) => wordsOf(format).includes(query)),
      ...formats.filter((format) => wordsOf(format).some((word) => word.startsWith(query))),
      ...formats.filter(({ label }) => simplified(label).includes(query)),
    ]),
  ];
}

/** The formats with a button of their own in the bar. */
const withButton = [
  'heading',
  'bold',
  'italic',
  'strikethrough',
  'highlight',
  'code',
  'link',
  'list',
  'task',
  'callout',
] as const;

/** Builds the toolbar for selected text, with `comment` as its last button. */
export function textBar(words: FormatStrings, formats: readonly Format[], comment: BarButton): BarContents {
  const buttons = withButton.flatMap((icon) =>
    formats.filter(({ id }) => id === icon).map((format) => ({ ...format, icon })),
  );
  const more: BarButton = { icon: 'more', label: words.more, run: chooseFormat };
  return { label: words.toolbar, buttons: [...buttons, more], last: comment };
}

/**
 * With a selection, lists text formats first, omitting those already in the toolbar. At a cursor, lists things to
 * insert first.
 */
export function formatChoice(words: FormatStrings, formats: readonly Format[]): FormatChoice {
  const grouped = (groups: readonly FormatGroup[], listed: readonly Format[]): FormatSection[] =>
    groups.map((name) => ({ title: words.groups[name], entries: listed.filter(({ group }) => group === name) }));
  const lacksButton = ({ id }: Format): boolean => withButton.every((button) => button !== id);
  return {
    words: words.picker,
    sectionsFor(typed, hasSelection) {
      if (typed.trim() !== '') return [{ title: '', entries: formatsFor(typed, formats) }];
      return hasSelection
        ? grouped(['text', 'lines', 'boxes', 'insert'], formats.filter(lacksButton))
        : grouped(['insert', 'boxes', 'lines', 'text'], formats);
    },
  };
}

export function pictureBar({ picture }: FormatStrings, comment: BarButton): BarContents {
  const buttons: readonly BarButton[] = [
    { icon: 'enlarge', label: picture.enlarge, run: enlargePicture, key: editorKeys.enlarge },
    { icon: 'smaller', label: picture.smaller, run: stepPictureSize(-1), key: editorKeys.smaller },
    { icon: 'larger', label: picture.larger, run: stepPictureSize(1), key: editorKeys.larger },
    { icon: 'usualSize', label: picture.usualSize, run: resetPictureSize },
    { icon: 'copy', label: picture.copy, run: actOnPicture('copy') },
    { icon: 'save', label: picture.save, run: actOnPicture('save') },
  ];
  return { label: picture.toolbar, buttons, last: comment };
}
