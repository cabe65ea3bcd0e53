/** The “Who wrote this?” toggle. It applies to all notes until the window closes. */
export const authorsToggle = $state({ isOn: false });
