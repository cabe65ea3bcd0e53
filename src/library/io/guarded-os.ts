/** Stands in for `node:os` in the library's bundle. libp2p lists the interfaces in timers, where a failure would be fatal. */
import os from 'node:os';
import { withLastKnownInterfaces } from '../../network/transport/list-interfaces.ts';

export const networkInterfaces = withLastKnownInterfaces(os.networkInterfaces);
export const { homedir, hostname, platform, uptime } = os;
export default { ...os, networkInterfaces };
