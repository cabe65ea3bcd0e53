export const writingAidsEn = {
  diagrams: {
    description: (source: string) => `Diagram: ${source}`,
    title: 'Diagram',
    edit: 'Edit the diagram',
    drawing: 'Drawing the diagram…',
    mistake: (line: number, detail: string) => `Line ${line} of this diagram has a mistake. ${detail}`,
    problems: {
      'unknown-kind': 'Begin the diagram with its kind, such as “flowchart LR”, “sequenceDiagram” or “pie”.',
      'too-large': 'This diagram is too large to draw. Split it into smaller ones.',
      failed: 'This diagram could not be drawn.',
    },
  },
  spelling: {
    title: 'Spelling',
    check: 'Check spelling in notes',
    hint: 'Underlines mistakes in American and British English. A right-click suggests words. No text leaves this laptop.',
    systemHint: 'Uses the languages and the dictionary of macOS. A right-click suggests words.',
    add: 'Add to dictionary',
    notAdded: 'The word was not added, because the settings could not be saved.',
    ownWords: 'Words that you have added',
    remove: (word: string) => `Remove “${word}” from the dictionary`,
  },
};
