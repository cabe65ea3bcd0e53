import type { Params, Results } from '../../src/api/contract.ts';
import { CallError, type MemberProcess } from '../support/members/harness.ts';

/** Invites a room, whatever past the group has. Earlier releases reject `sharePast`, so it is only sent when asked for. */
export async function inviteRoom(
  host: MemberProcess,
  params: Params<'createInvite'>,
): Promise<Results['createInvite']> {
  try {
    return await host.call('createInvite', { ...params, room: true });
  } catch (error) {
    if (!(error instanceof CallError) || error.code !== 'has-past') throw error;
    return await host.call('createInvite', { ...params, room: true, sharePast: true });
  }
}
