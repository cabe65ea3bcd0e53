/** An editor state without a window. Its transactions pass through the same typing rules as those of the real editor. */
import { EditorState, StateField, Text, type ChangeDesc, type Extension } from '@codemirror/state';
import { TreeFragment, type ChangedRange, type Input, type Tree } from '@lezer/common';
import { bodyParser } from '../grammar/note-parser.ts';
import { SectionedParser } from '../grammar/sectioned-parser.ts';
import { keepDetails } from './details-tags.ts';
import { pairFences } from './fences.ts';
import { dropHardBreaks } from './hard-breaks.ts';
import { preserveNodeKinds } from './preserve-node-kinds.ts';
import { keepMarks } from './keep-marks.ts';
import { treeSource } from './syntax.ts';

export const headlessParser = new SectionedParser(bodyParser);

const typingRules: Extension = [dropHardBreaks, preserveNodeKinds, pairFences, keepDetails, keepMarks];

/** Without a `tree`, the text is parsed when a rule first needs it. */
export function headlessEditor(text: string, tree: Tree | null = null, rules = typingRules): EditorState {
  return EditorState.create({
    doc: Text.of(text.split('\n')),
    extensions: [
      lazyTree.init(({ doc }) => new LazyTree(doc, [], tree)),
      treeSource.of((state) => state.field(lazyTree).tree),
      rules,
    ],
  });
}

/** Returns the parts of earlier trees that the parser can reuse after a change. */
export function fragmentsAfter(fragments: readonly TreeFragment[], changes: ChangeDesc): readonly TreeFragment[] {
  const ranges: ChangedRange[] = [];
  changes.iterChangedRanges((fromA, toA, fromB, toB) => ranges.push({ fromA, toA, fromB, toB }));
  return TreeFragment.applyChanges(fragments, ranges);
}

const lazyTree = StateField.define<LazyTree>({
  create: ({ doc }) => new LazyTree(doc, []),
  update: (tree, { changes, newDoc }) => (changes.empty ? tree : tree.after(changes, newDoc)),
});

class LazyTree {
  readonly #doc: Text;
  readonly #fragments: readonly TreeFragment[];
  #tree: Tree | null;

  constructor(doc: Text, fragments: readonly TreeFragment[], tree: Tree | null = null) {
    this.#doc = doc;
    this.#fragments = fragments;
    this.#tree = tree;
  }

  get tree(): Tree {
    this.#tree ??= headlessParser.parse(inputOf(this.#doc), this.#fragments);
    return this.#tree;
  }

  after(changes: ChangeDesc, doc: Text): LazyTree {
    const fragments = this.#tree === null ? this.#fragments : TreeFragment.addTree(this.#tree);
    return new LazyTree(doc, fragmentsAfter(fragments, changes));
  }
}

function inputOf(doc: Text): Input {
  return {
    length: doc.length,
    lineChunks: false,
    chunk: (from) => doc.sliceString(from, doc.lineAt(from).to + 1),
    read: (from, to) => doc.sliceString(from, to),
  };
}
