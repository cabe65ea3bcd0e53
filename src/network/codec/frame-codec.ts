/**
 * Encodes and decodes the frames of the raft, hello and join protocols. Decoders accept untrusted input and only ever
 * throw DecodeError. Decoded payloads are views into the received frame.
 */
import type { LogIndex, MemberId } from '../../raft/types.ts';
import { DecodeError, guardDecode, lookUpEnum, required, text, checkStrings, wholeNumber } from '../../wire/checks.ts';
import { raftpad } from '../../wire/generated/raftpad.js';
import { conditionFromWire, conditionLimits, conditionToWire } from './condition-codec.ts';
import { invertTable, logIndex, maxMembers, memberId, memberIds, termNumber } from './entry-codec.ts';
import { imagesFromWire, imagesLimits, imagesToWire } from './images-codec.ts';
import { messageFromWire, messageToWire } from './message-codec.ts';
import type {
  ClusterRecovery,
  HelloInfo,
  JoinAnswer,
  LostLaptop,
  KnownMember,
  PeerFrame,
  RemovalRecord,
  SignedAdmission,
  MembershipStatus,
  StartupId,
} from '../types.ts';
import { presenceFromWire, presenceLimits, presenceToWire } from './presence-codec.ts';
import { networkLimits } from '../protocols.ts';

/** The size of a nonce, and of a commitment to one. */
export const nonceBytes = 32;

/** Lengths in UTF-16 code units. */
export const fieldLimits = {
  nameLength: 80,
  versionLength: 40,
  tagLength: 64,
  clusterIdLength: 64,
  addresses: 16,
  addressLength: 300,
  proofLength: 32,
  /** The longest chain of admissions from the sender to a member that the receiver knows. */
  admissions: 8,
  /** The maximum number of commands per message. */
  commands: 65_536,
  /** The maximum number of earlier epochs listed for a cluster. */
  epochs: 16,
} as const;

export interface HelloMessage {
  readonly info: HelloInfo;
  /** The addresses on which the sender listens. */
  readonly addresses: readonly string[];
  /** Proofs that the sender was admitted. */
  readonly admissions: readonly SignedAdmission[];
  /** The receiver's membership, as the sender sees it. */
  readonly membership: MembershipStatus;
}
export interface JoinAsk {
  readonly clusterId: string;
  readonly name: string;
  readonly addresses: readonly string[];
  readonly isRepair: boolean;
  /** The hash of the requester's nonce, or null for a repair. */
  readonly commitment: Uint8Array | null;
  readonly epoch?: number | undefined;
  readonly lostLaptop?: LostLaptop | undefined;
}
/** The member's replies, in order. An `answer` can end the exchange at any point. */
export type JoinReply =
  | { readonly type: 'commitment'; readonly commitment: Uint8Array }
  | { readonly type: 'nonce'; readonly nonce: Uint8Array }
  | { readonly type: 'answer'; readonly answer: JoinAnswer };

// ------------------------------------------------------------------------------------------------------- raft stream

export function encodePeerFrame(frame: PeerFrame): Uint8Array {
  return raftpad.PeerFrame.encode(peerFrameToWire(frame));
}

function peerFrameToWire(frame: PeerFrame): raftpad.PeerFrame {
  switch (frame.type) {
    case 'raft':
      return { raft: messageToWire(frame.message) };
    case 'join-asked': {
      const { peer, name, addresses, via, isRepair, code, epoch } = frame.request;
      const shown = code === null ? {} : { code };
      return {
        joinAsked: {
          peer,
          name,
          addresses: [...addresses],
          via,
          isRepair,
          ...shown,
          ...epochToWire(epoch),
          ...lostLaptopIn(frame.request),
        },
      };
    }
    case 'join-withdrawn':
      return { joinWithdrawn: { peer: frame.peer } };
    case 'progress':
      return { progress: { matches: frame.matches.map(({ member, matchIndex }) => ({ member, matchIndex })) } };
    case 'membership': {
      const { configurationIndex, members, newcomers, observers = [] } = frame;
      const named = newcomers?.map((newcomer) => knownMemberToWire({ ...newcomer, addresses: [] }));
      const later = named === undefined ? {} : { newcomers: { members: named } };
      const known = members.map(knownMemberToWire);
      return { membership: { configurationIndex, members: known, observers: [...observers], ...later } };
    }
    case 'snapshot-wanted': {
      const { request, atLeast, mergeBase } = frame;
      return { snapshotWanted: { request, atLeast, ...(mergeBase !== undefined && { mergeBase }) } };
    }
    case 'start-known':
      return { startKnown: { isPair: frame.isPair, ...(frame.latest === null ? {} : { latest: frame.latest }) } };
    case 'started':
      return { started: frame.start };
    case 'condition':
      return { condition: conditionToWire(frame) };
    case 'draft-part':
      return { draftPart: { data: frame.data, isLast: frame.isLast } };
    case 'draft-receipt':
      return { draftReceipt: { size: frame.size } };
    case 'images':
      return { images: imagesToWire(frame) };
    case 'presence':
      return { presence: presenceToWire(frame) };
    default:
      return frame satisfies never;
  }
}

const knownMembersLimits = { members: maxMembers, members$: { addresses: fieldLimits.addresses } };
const peerFrameLimits = {
  condition: conditionLimits,
  raft: { propose: { commands: fieldLimits.commands } },
  joinAsked: { addresses: fieldLimits.addresses },
  progress: { matches: maxMembers },
  membership: { ...knownMembersLimits, newcomers: knownMembersLimits, observers: maxMembers },
  images: imagesLimits,
  presence: presenceLimits,
};

export function decodePeerFrame(bytes: Uint8Array): PeerFrame {
  return guardDecode('frame', () => {
    const wire = raftpad.PeerFrame.decode(bytes, { limits: peerFrameLimits });
    if (wire.raft) return { type: 'raft', message: messageFromWire(wire.raft) };
    if (wire.joinAsked) {
      const { peer, via, code } = wire.joinAsked;
      const isRepair = required(wire.joinAsked.isRepair, 'isRepair');
      const asker = { peer: memberId(peer, 'peer'), ...introduction(wire.joinAsked) };
      const said = {
        code: isRepair ? null : sixDigits(code),
        ...epochFromWire(wire.joinAsked),
        ...lostLaptopIn(wire.joinAsked),
      };
      return { type: 'join-asked', request: { ...asker, via: memberId(via, 'via'), isRepair, ...said } };
    }
    if (wire.joinWithdrawn) return { type: 'join-withdrawn', peer: memberId(wire.joinWithdrawn.peer, 'peer') };
    if (wire.progress) return { type: 'progress', matches: wire.progress.matches.map(matchFromWire) };
    if (wire.snapshotWanted) {
      const { request, atLeast, mergeBase } = wire.snapshotWanted;
      return {
        type: 'snapshot-wanted',
        request: wholeNumber(request, 'request'),
        atLeast: logIndex(atLeast, 'atLeast'),
        ...(mergeBase !== undefined && { mergeBase: logIndex(mergeBase, 'mergeBase') }),
      };
    }
    if (wire.startKnown) {
      const { latest, isPair = false } = wire.startKnown;
      return { type: 'start-known', latest: latest === undefined ? null : startFromWire(latest), isPair };
    }
    if (wire.started) return { type: 'started', start: startFromWire(wire.started) };
    if (wire.condition) return conditionFromWire(wire.condition);
    if (wire.draftPart) return { type: 'draft-part', ...draftPartFromWire(wire.draftPart) };
    if (wire.draftReceipt) return { type: 'draft-receipt', size: wholeNumber(wire.draftReceipt.size, 'receipt.size') };
    if (wire.images) return imagesFromWire(wire.images);
    if (wire.presence) return { type: 'presence', ...presenceFromWire(wire.presence) };
    if (wire.membership) {
      const { membership } = wire;
      const further = { ...newcomersFromWire(membership), ...observersFromWire(membership) };
      return { type: 'membership', ...membershipFromWire(membership), ...further };
    }
    throw new DecodeError('unknown kind of frame');
  });
}

function draftPartFromWire(wire: raftpad.DraftPart): { data: Uint8Array; isLast: boolean } {
  const data = required(wire.data, 'part.data');
  if (data.byteLength === 0 || data.byteLength > networkLimits.draftPartBytes)
    throw new DecodeError('part.data is empty or too long');
  return { data, isLast: required(wire.isLast, 'part.isLast') };
}
function startFromWire({ session, proof }: raftpad.Start): StartupId {
  return { session: wholeNumber(session, 'start.session'), proof: text(proof, fieldLimits.proofLength, 'start.proof') };
}
function matchFromWire(wire: raftpad.Progress.Match) {
  return { member: memberId(wire.member, 'progress.member'), matchIndex: logIndex(wire.matchIndex, 'matchIndex') };
}
interface Membership {
  readonly configurationIndex: LogIndex;
  readonly members: readonly KnownMember[];
}
function membershipFromWire(wire: Pick<raftpad.Membership, 'configurationIndex' | 'members'>): Membership {
  return {
    configurationIndex: logIndex(wire.configurationIndex, 'configurationIndex'),
    members: wire.members.map((member) => ({ member: memberId(member.member, 'member'), ...introduction(member) })),
  };
}
function newcomersFromWire({ newcomers }: raftpad.Membership): { newcomers?: Pick<KnownMember, 'member' | 'name'>[] } {
  const named = newcomers?.members.map((each) => ({
    member: memberId(each.member, 'newcomer'),
    name: introduction(each).name,
  }));
  return named === undefined ? {} : { newcomers: named };
}
function observersFromWire({ observers }: raftpad.Membership): { observers?: readonly MemberId[] } {
  return observers.length === 0 ? {} : { observers: memberIds(observers, 'observers') };
}
/** Encodes the value of the log register for admissions. */
export function encodeAdmissions(admissions: readonly SignedAdmission[]): Uint8Array {
  return raftpad.SignedAdmissions.encode({ admissions: [...admissions] });
}
export function decodeAdmissions(bytes: Uint8Array): readonly SignedAdmission[] {
  return guardDecode('admissions', () => raftpad.SignedAdmissions.decode(bytes).admissions.map(admissionFromWire));
}
function admissionFromWire({
  member,
  approver,
  index,
  isObserver,
  signature,
}: raftpad.SignedAdmission): SignedAdmission {
  return {
    member: memberId(member, 'admission.member'),
    approver: memberId(approver, 'admission.approver'),
    index: logIndex(index, 'admission.index'),
    ...observerFlag({ isObserver }),
    signature: ofBytes(64, signature, 'admission.signature'),
  };
}
function knownMemberToWire({ member, name, addresses }: KnownMember): raftpad.KnownMember {
  return { member, name, addresses: [...addresses] };
}
function removalFromWire(wire: raftpad.Removed): RemovalRecord {
  return {
    type: 'removed',
    by: text(wire.by, fieldLimits.nameLength, 'removed.by'),
    atMs: wholeNumber(wire.atMs, 'removed.atMs'),
    index: logIndex(wire.index, 'removed.index'),
  };
}

// ------------------------------------------------------------------------------------------------------------- hello

const helloLimits = {
  addresses: fieldLimits.addresses,
  admissions: fieldLimits.admissions,
  cluster: { recovery: { before: fieldLimits.epochs }, people: networkLimits.shownPeople },
};

export function encodeHello(message: HelloMessage): Uint8Array {
  return raftpad.HelloInfo.encode(helloToWire(message));
}
export function decodeHello(bytes: Uint8Array): HelloMessage {
  return guardDecode('hello', () => helloFromWire(raftpad.HelloInfo.decode(bytes, { limits: helloLimits })));
}

function helloToWire({ info, addresses, admissions, membership }: HelloMessage): raftpad.HelloInfo {
  const { appVersion, name, cluster } = info;
  return {
    appVersion,
    name,
    addresses: [...addresses],
    admissions: [...admissions],
    ...(cluster === null ? {} : { cluster: clusterToWire(cluster) }),
    ...statusToWire(membership),
  };
}
function clusterToWire(cluster: NonNullable<HelloInfo['cluster']>) {
  const { id, name, memberCount, featureLevel, epoch, recovery, people = [] } = cluster;
  const said = recovery === undefined ? {} : { recovery: { ...recovery, before: [...recovery.before] } };
  const level = featureLevel === undefined ? {} : { featureLevel };
  return {
    id,
    name,
    memberCount,
    people: [...people],
    ...level,
    ...epochToWire(epoch),
    ...said,
    ...majorityFlag(cluster),
    ...observerFlag(cluster),
  };
}
function helloFromWire(wire: raftpad.HelloInfo): HelloMessage {
  const appVersion = text(wire.appVersion, fieldLimits.versionLength, 'appVersion');
  const { name, addresses } = introduction(wire);
  const info = { appVersion, name, cluster: wire.cluster ? clusterFromWire(wire.cluster) : null };
  return { info, addresses, admissions: wire.admissions.map(admissionFromWire), membership: statusFromWire(wire) };
}
function clusterFromWire(wire: raftpad.HelloInfo.Cluster): NonNullable<HelloInfo['cluster']> {
  return {
    id: text(wire.id, fieldLimits.clusterIdLength, 'cluster.id'),
    name: text(wire.name, fieldLimits.nameLength, 'cluster.name'),
    memberCount: wholeNumber(wire.memberCount, 'cluster.memberCount'),
    ...(wire.featureLevel === undefined
      ? {}
      : { featureLevel: wholeNumber(wire.featureLevel, 'cluster.featureLevel') }),
    ...epochFromWire(wire),
    ...(wire.recovery === undefined ? {} : { recovery: recoveryFromWire(wire.recovery) }),
    ...(wire.people.length === 0 ? {} : { people: wire.people.map(personFromWire) }),
    ...majorityFlag(wire),
    ...observerFlag(wire),
  };
}
function observerFlag({ isObserver }: { readonly isObserver?: boolean | undefined }): { isObserver?: true } {
  return isObserver === true ? { isObserver } : {};
}
function majorityFlag({ hasMajority }: { readonly hasMajority?: boolean }): { hasMajority?: boolean } {
  return hasMajority === undefined ? {} : { hasMajority };
}
function approvalFlag({ needsApproval }: { readonly needsApproval?: boolean }): { needsApproval?: true } {
  return needsApproval === true ? { needsApproval } : {};
}
function personFromWire({ name, color }: raftpad.HelloInfo.Person): { readonly name: string; readonly color?: number } {
  return {
    name: text(name, fieldLimits.nameLength, 'person.name'),
    ...(color === undefined ? {} : { color: wholeNumber(color, 'person.color') }),
  };
}
function recoveryFromWire({ before, by, atMs }: raftpad.HelloInfo.Recovery): ClusterRecovery {
  return {
    before: before.map((epoch) => wholeNumber(epoch, 'recovery.before')),
    by: text(by, fieldLimits.nameLength, 'recovery.by'),
    atMs: wholeNumber(atMs, 'recovery.atMs'),
  };
}
const epochToWire = (epoch: number | undefined): { epoch?: number } => (epoch === undefined ? {} : { epoch });
function epochFromWire({ epoch }: { readonly epoch?: number }): { epoch?: number } {
  return epoch === undefined ? {} : { epoch: wholeNumber(epoch, 'epoch') };
}
function statusToWire(membership: MembershipStatus): Pick<raftpad.HelloInfo, 'stranger' | 'member' | 'removed'> {
  switch (membership.type) {
    case 'stranger':
      return { stranger: approvalFlag(membership) };
    case 'member':
      return { member: {} };
    case 'removed':
      return { removed: { by: membership.by, atMs: membership.atMs, index: membership.index } };
    default:
      return membership satisfies never;
  }
}
function statusFromWire(wire: raftpad.HelloInfo): MembershipStatus {
  if (wire.stranger) return { type: 'stranger', ...approvalFlag(wire.stranger) };
  if (wire.member) return { type: 'member' };
  if (wire.removed) return removalFromWire(wire.removed);
  throw new DecodeError('unknown membership status');
}

// -------------------------------------------------------------------------------------------------------------- join

export function encodeJoinAsk(ask: JoinAsk): Uint8Array {
  const { clusterId, name, addresses, isRepair, commitment, epoch } = ask;
  const committed = commitment === null ? {} : { commitment };
  return raftpad.JoinAsk.encode({
    clusterId,
    name,
    addresses: [...addresses],
    isRepair,
    ...committed,
    ...epochToWire(epoch),
    ...lostLaptopIn(ask),
  });
}
export function decodeJoinAsk(bytes: Uint8Array): JoinAsk {
  return guardDecode('join request', () => {
    const wire = raftpad.JoinAsk.decode(bytes, { limits: { addresses: fieldLimits.addresses } });
    const clusterId = text(wire.clusterId, fieldLimits.clusterIdLength, 'clusterId');
    const isRepair = required(wire.isRepair, 'isRepair');
    const commitment = isRepair ? null : nonceOrHash(wire.commitment, 'commitment');
    return { clusterId, ...introduction(wire), isRepair, commitment, ...epochFromWire(wire), ...lostLaptopIn(wire) };
  });
}

/** The field has the same shape on the wire. */
function lostLaptopIn({ lostLaptop }: Pick<JoinAsk, 'lostLaptop'>): { readonly lostLaptop?: { tag?: string } } {
  if (lostLaptop === undefined) return {};
  const { tag } = lostLaptop;
  return { lostLaptop: tag === undefined ? {} : { tag: text(tag, fieldLimits.tagLength, 'lostLaptop.tag') } };
}

export function encodeJoinReveal(nonce: Uint8Array): Uint8Array {
  return raftpad.JoinReveal.encode({ nonce });
}
export function decodeJoinReveal(bytes: Uint8Array): Uint8Array {
  return guardDecode('join reveal', () => nonceOrHash(raftpad.JoinReveal.decode(bytes).nonce, 'nonce'));
}

export function encodeJoinReply(reply: JoinReply): Uint8Array {
  switch (reply.type) {
    case 'commitment':
      return raftpad.JoinReply.encode({ commitment: reply.commitment });
    case 'nonce':
      return raftpad.JoinReply.encode({ nonce: reply.nonce });
    case 'answer':
      return raftpad.JoinReply.encode({ answer: joinAnswerToWire(reply.answer) });
    default:
      return reply satisfies never;
  }
}
export function decodeJoinReply(bytes: Uint8Array): JoinReply {
  return guardDecode('join reply', () => {
    const wire = raftpad.JoinReply.decode(bytes, { limits: { answer: { approved: knownMembersLimits } } });
    if (wire.commitment) return { type: 'commitment', commitment: nonceOrHash(wire.commitment, 'commitment') };
    if (wire.nonce) return { type: 'nonce', nonce: nonceOrHash(wire.nonce, 'nonce') };
    if (wire.answer) return { type: 'answer', answer: joinAnswerFromWire(wire.answer) };
    throw new DecodeError('unknown kind of join reply');
  });
}

/** A nonce and its hash have the same length. */
function nonceOrHash(value: Uint8Array | undefined, field: string): Uint8Array {
  return ofBytes(nonceBytes, value, field);
}
function ofBytes(length: number, value: Uint8Array | undefined, field: string): Uint8Array {
  const bytes = required(value, field);
  if (bytes.byteLength !== length) throw new DecodeError(`${field} does not have ${length} bytes`);
  return bytes;
}
function sixDigits(value: string | undefined): string {
  const code = required(value, 'code');
  if (!/^[0-9]{6}$/.test(code)) throw new DecodeError('code does not have six digits');
  return code;
}

const unavailable = {
  'no-cluster': raftpad.JoinUnavailable.NO_CLUSTER,
  'other-cluster': raftpad.JoinUnavailable.OTHER_CLUSTER,
  busy: raftpad.JoinUnavailable.BUSY,
  'timed-out': raftpad.JoinUnavailable.TIMED_OUT,
  'no-majority': raftpad.JoinUnavailable.NO_MAJORITY,
  'other-epoch': raftpad.JoinUnavailable.OTHER_EPOCH,
} as const;
const unavailableReasons = invertTable(unavailable);

export function encodeJoinAnswer(answer: JoinAnswer): Uint8Array {
  return raftpad.JoinAnswer.encode(joinAnswerToWire(answer));
}
function joinAnswerToWire(answer: JoinAnswer): raftpad.JoinAnswer {
  switch (answer.type) {
    case 'approved': {
      const { clusterId, clusterName, configurationIndex, term, epoch } = answer;
      const members = answer.members.map(knownMemberToWire);
      return { approved: { clusterId, clusterName, configurationIndex, term, members, epoch } };
    }
    case 'refused':
      return { refused: { by: answer.by } };
    case 'unavailable':
      return { unavailable: { reason: unavailable[answer.reason] } };
    case 'removed':
      return { removed: { by: answer.by, atMs: answer.atMs, index: answer.index } };
    default:
      return answer satisfies never;
  }
}

export function decodeJoinAnswer(bytes: Uint8Array): JoinAnswer {
  const limits = { approved: knownMembersLimits };
  return guardDecode('join answer', () => joinAnswerFromWire(raftpad.JoinAnswer.decode(bytes, { limits })));
}
function joinAnswerFromWire(wire: raftpad.JoinAnswer): JoinAnswer {
  if (wire.approved) {
    return {
      type: 'approved',
      clusterId: text(wire.approved.clusterId, fieldLimits.clusterIdLength, 'clusterId'),
      clusterName: text(wire.approved.clusterName, fieldLimits.nameLength, 'clusterName'),
      ...membershipFromWire(wire.approved),
      term: termNumber(wire.approved.term, 'approved.term'),
      epoch: wholeNumber(wire.approved.epoch, 'approved.epoch'),
    };
  }
  if (wire.refused) return { type: 'refused', by: text(wire.refused.by, fieldLimits.nameLength, 'by') };
  if (wire.unavailable) {
    return { type: 'unavailable', reason: lookUpEnum(unavailableReasons, wire.unavailable.reason, 'reason') };
  }
  if (wire.removed) return removalFromWire(wire.removed);
  throw new DecodeError('unknown kind of join answer');
}

function introduction(wire: { readonly name?: string; readonly addresses: readonly string[] }) {
  return {
    name: text(wire.name, fieldLimits.nameLength, 'name'),
    addresses: checkStrings(wire.addresses, fieldLimits.addresses, fieldLimits.addressLength, 'addresses'),
  };
}
