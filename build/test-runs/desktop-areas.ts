/** Which desktop tests show which part of the app. Both sides are path prefixes. */

export const desktopAreas: Readonly<Record<string, readonly string[]>> = {
  'test/desktop/editor/': [
    'renderer/editor/',
    'renderer/review/',
    'renderer/screens/notes/',
    'renderer/session/',
    'renderer/state/notes/',
    'src/markdown/',
    'src/merge/',
    'src/notebook/editing/',
    'src/sync/',
    'src/text/',
  ],
  'test/desktop/group/': [
    'renderer/screens/group/',
    'renderer/screens/notes/saving/',
    'renderer/state/group/',
    'src/cluster/',
    'src/lifecycle/',
    'src/membership/',
    'src/network/',
  ],
  'test/desktop/lab/': [
    'renderer/lab/',
    'renderer/lab-page/',
    'renderer/screens/raft/',
    'src/check/',
    'src/raft/',
    'src/simulation/',
  ],
  'test/desktop/notes/': [
    'renderer/screens/backups/',
    'renderer/screens/bin/',
    'renderer/screens/files/',
    'renderer/screens/for-me/',
    'renderer/screens/notes/',
    'renderer/screens/sidebar/',
    'renderer/screens/tags/',
    'renderer/state/files/',
    'renderer/state/notes/',
    'renderer/state/organizing/',
    'src/import-export/',
    'src/notebook/',
    'src/search/',
    'src/word/',
  ],
  'test/desktop/shell/': ['electron/', 'renderer/screens/commands/', 'renderer/screens/settings/', 'src/storage/'],
  'test/desktop/visitors/': [
    'renderer/review/',
    'renderer/screens/sharing/',
    'renderer/visitor-page/',
    'src/visitor-channel/',
    'src/visitors/',
  ],
};

/** The story in which real windows write together. It needs every layer of the app. */
export const writingTogether = 'test/desktop/group/writing-together.test.ts';

/** Returns the desktop tests for a changed file. An interface file outside every area can appear on any screen. */
export function desktopAreasOf(file: string): string[] {
  if (file.startsWith('docs/guide.')) return ['test/desktop/shell/help'];
  if (file.endsWith('.md') || !/^(src|renderer|electron)\//.test(file)) return [];
  const all = Object.entries(desktopAreas);
  const own = all.filter(([, starts]) => starts.some((start) => file.startsWith(start)));
  const areas = own.length === 0 && file.startsWith('renderer/') ? all : own;
  return [writingTogether, ...areas.map(([tests]) => tests)];
}
