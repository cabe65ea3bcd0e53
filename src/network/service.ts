import { protocols } from './protocols.ts';

/** The names under which a program speaks and announces itself. Different services never find or talk to each other. */
export interface Service {
  /** Each name ends with a version number, which `detectNewerVersion` relies on. */
  readonly protocols: Readonly<Record<keyof typeof protocols, string>>;
  /** The DNS-SD service type. */
  readonly mdnsTag: string;
}

export const appService: Service = { protocols, mdnsTag: '_raftpad._udp.local' };
