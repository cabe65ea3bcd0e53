/** The IPC channels between the main process and the preload script. */
export const channels = {
  /** Page to main: `(method, params)`. Main answers. */
  call: 'raftpad:call',
  /** Main to page: a new port to the member. */
  memberPort: 'raftpad:member-port',
  /** Main to page: one of `shellEvents`. */
  event: (name: string) => `raftpad:${name.replace(/[A-Z]/g, '-$&').toLowerCase()}`,
} as const;
