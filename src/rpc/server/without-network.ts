import { ApiError } from '../errors.ts';
import type { Handlers } from './rpc.ts';

/** Returns the handlers for `--listen none`, which refuse anything that would connect the member to another device. */
export function withoutNetwork(handlers: Handlers): Handlers {
  return {
    ...handlers,
    createInvite: refuse,
    joinByInvite: refuse,
    requestJoin: refuse,
    network: refuse,
    testPeer: refuse,
    unplug: refuse,
    'visits.create': refuse,
  };
}

function refuse(): never {
  throw new ApiError('refused', 'These notes are private, so networking is turned off for them. Nothing was changed.');
}
