/** An import between two files. Paths use `/` and are relative to the project root. */
export interface FileImport {
  readonly from: string;
  readonly to: string;
}

/** For each entry of a folder: the other entries that it imports, each with one import as evidence. */
type Graph = Map<string, Map<string, FileImport>>;

/**
 * Returns the cycles among the entries of any folder, each as the imports that form it. A subfolder counts as one entry with all
 * that it contains, and so does each loose file. So `a/x.ts → b/y.ts` and `b/z.ts → a/w.ts` are a cycle, and so are
 * `main.ts → a/x.ts` and `a/w.ts → main.ts`.
 */
export function folderCycles(imports: readonly FileImport[]): FileImport[][] {
  const graph = graphOf(imports);
  const cycles: FileImport[][] = [];
  const finished = new Set<string>();
  /** `way[i]` is the import that leaves `entries[i]`. */
  const visit = (entry: string, entries: readonly string[], way: readonly FileImport[]): void => {
    if (entries.includes(entry)) {
      cycles.push(way.slice(entries.indexOf(entry)));
    } else if (!finished.has(entry)) {
      for (const [next, evidence] of graph.get(entry) ?? []) visit(next, [...entries, entry], [...way, evidence]);
      finished.add(entry);
    }
  };
  for (const entry of graph.keys()) visit(entry, [], []);
  return cycles;
}

/** An import connects the two entries at which its paths diverge: `a/b/c/x.ts → a/d/y.ts` connects `a/b` with `a/d`. */
function graphOf(imports: readonly FileImport[]): Graph {
  const graph: Graph = new Map();
  for (const each of imports) {
    const from = each.from.split('/');
    const to = each.to.split('/');
    const depth = from.findIndex((name, index) => name !== to[index]) + 1;
    const source = from.slice(0, depth).join('/');
    graph.getOrInsertComputed(source, () => new Map()).set(to.slice(0, depth).join('/'), each);
  }
  return graph;
}
