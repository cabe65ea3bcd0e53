import type { Plugin } from 'vite';

/**
 * Leaves out electron-log's HTTP transport, which Raftpad never uses. It imports `https`, which makes Node read its
 * certificates in a thread. An early `app.exit()`, as in a second launch, does not wait for that thread and can abort.
 */
export function noRemoteLog(): Plugin {
  return {
    name: 'no-remote-log',
    load: {
      filter: { id: '**/electron-log/src/node/transports/remote.js' },
      handler: () => 'module.exports = () => null;',
    },
  };
}
