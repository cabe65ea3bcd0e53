import { privateKeyFromProtobuf } from '@libp2p/crypto/keys';
import { peerIdFromPrivateKey } from '@libp2p/peer-id';
import { asMemberId, type MemberId } from '../../raft/types.ts';

/** Returns the ID of the member that has this private key. */
export function memberOf(key: Uint8Array): MemberId {
  return asMemberId(peerIdFromPrivateKey(privateKeyFromProtobuf(key)).toString());
}
