/** Keeps a failure to list the network interfaces from ending the process. Import this before libp2p. */
import { syncBuiltinESMExports } from 'node:module';
import os from 'node:os';
import { withLastKnownInterfaces } from './list-interfaces.ts';

// libp2p and multicast-dns list the interfaces in their own timers, where nothing could catch the exception.
os.networkInterfaces = withLastKnownInterfaces(os.networkInterfaces);
syncBuiltinESMExports();
