/** The switch “Who wrote this?”. It holds for all notes, until the window closes. */
export const authorsSwitch = $state({ isOn: false });
