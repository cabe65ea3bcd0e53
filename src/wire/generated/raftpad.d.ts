// Generated from src/wire/raftpad.proto by build/generate-wire.ts. Do not edit.
import type { Codec, DecodeOptions } from 'protons-runtime';
import type { Uint8ArrayList } from 'uint8arraylist';
export interface raftpad {
}
export declare namespace raftpad {
    interface Entry {
        index?: number;
        term?: number;
        noOp?: raftpad.NoOp;
        command?: raftpad.CommandBody;
        configuration?: raftpad.ConfigurationBody;
    }
    namespace Entry {
        const codec: () => Codec<Entry>;
        interface EntryIndexFieldEvent {
            field: '$.index';
            value: number;
        }
        interface EntryTermFieldEvent {
            field: '$.term';
            value: number;
        }
        interface EntryCommandProposerFieldEvent {
            field: '$.command.proposer';
            value: number;
        }
        interface EntryCommandSequenceFieldEvent {
            field: '$.command.sequence';
            value: number;
        }
        interface EntryCommandPayloadFieldEvent {
            field: '$.command.payload';
            value: Uint8Array;
        }
        interface EntryConfigurationVotersFieldEvent {
            field: '$.configuration.voters[]';
            index: number;
            value: string;
        }
        interface EntryConfigurationLearnersFieldEvent {
            field: '$.configuration.learners[]';
            index: number;
            value: string;
        }
        interface EntryConfigurationChangesKindFieldEvent {
            field: '$.configuration.changes[].kind';
            value: raftpad.ChangeKind;
            index: number;
        }
        interface EntryConfigurationChangesMemberFieldEvent {
            field: '$.configuration.changes[].member';
            value: string;
            index: number;
        }
        interface EntryConfigurationChangesBecauseFieldEvent {
            field: '$.configuration.changes[].because';
            value: raftpad.DemotionCause;
            index: number;
        }
        interface EntryConfigurationRequestedByFieldEvent {
            field: '$.configuration.requestedBy';
            value: string;
        }
        interface EntryConfigurationVotersOutgoingFieldEvent {
            field: '$.configuration.votersOutgoing[]';
            index: number;
            value: string;
        }
        interface EntryConfigurationDemotedFieldEvent {
            field: '$.configuration.demoted[]';
            index: number;
            value: string;
        }
        function encode(obj: Partial<Entry>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Entry>): Entry;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Entry>): Generator<EntryIndexFieldEvent | EntryTermFieldEvent | EntryCommandProposerFieldEvent | EntryCommandSequenceFieldEvent | EntryCommandPayloadFieldEvent | EntryConfigurationVotersFieldEvent | EntryConfigurationLearnersFieldEvent | EntryConfigurationChangesKindFieldEvent | EntryConfigurationChangesMemberFieldEvent | EntryConfigurationChangesBecauseFieldEvent | EntryConfigurationRequestedByFieldEvent | EntryConfigurationVotersOutgoingFieldEvent | EntryConfigurationDemotedFieldEvent>;
    }
    interface Entries {
        proposers: string[];
        entries: raftpad.Entry[];
    }
    namespace Entries {
        const codec: () => Codec<Entries>;
        interface EntriesProposersFieldEvent {
            field: '$.proposers[]';
            index: number;
            value: string;
        }
        interface EntriesEntriesIndexFieldEvent {
            field: '$.entries[].index';
            value: number;
            index: number;
        }
        interface EntriesEntriesTermFieldEvent {
            field: '$.entries[].term';
            value: number;
            index: number;
        }
        interface EntriesEntriesCommandProposerFieldEvent {
            field: '$.entries[].command.proposer';
            value: number;
            index: number;
        }
        interface EntriesEntriesCommandSequenceFieldEvent {
            field: '$.entries[].command.sequence';
            value: number;
            index: number;
        }
        interface EntriesEntriesCommandPayloadFieldEvent {
            field: '$.entries[].command.payload';
            value: Uint8Array;
            index: number;
        }
        interface EntriesEntriesConfigurationVotersFieldEvent {
            field: '$.entries[].configuration.voters[]';
            index: number;
            value: string;
        }
        interface EntriesEntriesConfigurationLearnersFieldEvent {
            field: '$.entries[].configuration.learners[]';
            index: number;
            value: string;
        }
        interface EntriesEntriesConfigurationChangesKindFieldEvent {
            field: '$.entries[].configuration.changes[].kind';
            value: raftpad.ChangeKind;
            index: number;
        }
        interface EntriesEntriesConfigurationChangesMemberFieldEvent {
            field: '$.entries[].configuration.changes[].member';
            value: string;
            index: number;
        }
        interface EntriesEntriesConfigurationChangesBecauseFieldEvent {
            field: '$.entries[].configuration.changes[].because';
            value: raftpad.DemotionCause;
            index: number;
        }
        interface EntriesEntriesConfigurationRequestedByFieldEvent {
            field: '$.entries[].configuration.requestedBy';
            value: string;
            index: number;
        }
        interface EntriesEntriesConfigurationVotersOutgoingFieldEvent {
            field: '$.entries[].configuration.votersOutgoing[]';
            index: number;
            value: string;
        }
        interface EntriesEntriesConfigurationDemotedFieldEvent {
            field: '$.entries[].configuration.demoted[]';
            index: number;
            value: string;
        }
        function encode(obj: Partial<Entries>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Entries>): Entries;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Entries>): Generator<EntriesProposersFieldEvent | EntriesEntriesIndexFieldEvent | EntriesEntriesTermFieldEvent | EntriesEntriesCommandProposerFieldEvent | EntriesEntriesCommandSequenceFieldEvent | EntriesEntriesCommandPayloadFieldEvent | EntriesEntriesConfigurationVotersFieldEvent | EntriesEntriesConfigurationLearnersFieldEvent | EntriesEntriesConfigurationChangesKindFieldEvent | EntriesEntriesConfigurationChangesMemberFieldEvent | EntriesEntriesConfigurationChangesBecauseFieldEvent | EntriesEntriesConfigurationRequestedByFieldEvent | EntriesEntriesConfigurationVotersOutgoingFieldEvent | EntriesEntriesConfigurationDemotedFieldEvent>;
    }
    interface NoOp {
    }
    namespace NoOp {
        const codec: () => Codec<NoOp>;
        function encode(obj: Partial<NoOp>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<NoOp>): NoOp;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<NoOp>): Generator<{}>;
    }
    interface CommandBody {
        proposer?: number;
        sequence?: number;
        payload?: Uint8Array;
    }
    namespace CommandBody {
        const codec: () => Codec<CommandBody>;
        interface CommandBodyProposerFieldEvent {
            field: '$.proposer';
            value: number;
        }
        interface CommandBodySequenceFieldEvent {
            field: '$.sequence';
            value: number;
        }
        interface CommandBodyPayloadFieldEvent {
            field: '$.payload';
            value: Uint8Array;
        }
        function encode(obj: Partial<CommandBody>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<CommandBody>): CommandBody;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<CommandBody>): Generator<CommandBodyProposerFieldEvent | CommandBodySequenceFieldEvent | CommandBodyPayloadFieldEvent>;
    }
    interface ConfigurationBody {
        voters: string[];
        learners: string[];
        changes: raftpad.ConfigurationChange[];
        requestedBy?: string;
        votersOutgoing: string[];
        demoted: string[];
    }
    namespace ConfigurationBody {
        const codec: () => Codec<ConfigurationBody>;
        interface ConfigurationBodyVotersFieldEvent {
            field: '$.voters[]';
            index: number;
            value: string;
        }
        interface ConfigurationBodyLearnersFieldEvent {
            field: '$.learners[]';
            index: number;
            value: string;
        }
        interface ConfigurationBodyChangesKindFieldEvent {
            field: '$.changes[].kind';
            value: raftpad.ChangeKind;
            index: number;
        }
        interface ConfigurationBodyChangesMemberFieldEvent {
            field: '$.changes[].member';
            value: string;
            index: number;
        }
        interface ConfigurationBodyChangesBecauseFieldEvent {
            field: '$.changes[].because';
            value: raftpad.DemotionCause;
            index: number;
        }
        interface ConfigurationBodyRequestedByFieldEvent {
            field: '$.requestedBy';
            value: string;
        }
        interface ConfigurationBodyVotersOutgoingFieldEvent {
            field: '$.votersOutgoing[]';
            index: number;
            value: string;
        }
        interface ConfigurationBodyDemotedFieldEvent {
            field: '$.demoted[]';
            index: number;
            value: string;
        }
        function encode(obj: Partial<ConfigurationBody>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<ConfigurationBody>): ConfigurationBody;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<ConfigurationBody>): Generator<ConfigurationBodyVotersFieldEvent | ConfigurationBodyLearnersFieldEvent | ConfigurationBodyChangesKindFieldEvent | ConfigurationBodyChangesMemberFieldEvent | ConfigurationBodyChangesBecauseFieldEvent | ConfigurationBodyRequestedByFieldEvent | ConfigurationBodyVotersOutgoingFieldEvent | ConfigurationBodyDemotedFieldEvent>;
    }
    enum ChangeKind {
        CHANGE_UNSPECIFIED = "CHANGE_UNSPECIFIED",
        CREATE = "CREATE",
        ADD_LEARNER = "ADD_LEARNER",
        PROMOTE = "PROMOTE",
        REMOVE = "REMOVE",
        DEMOTE = "DEMOTE",
        RECOVER = "RECOVER"
    }
    namespace ChangeKind {
        const codec: () => Codec<ChangeKind>;
    }
    enum DemotionCause {
        DEMOTION_UNSPECIFIED = "DEMOTION_UNSPECIFIED",
        RESTING = "RESTING",
        SILENT = "SILENT"
    }
    namespace DemotionCause {
        const codec: () => Codec<DemotionCause>;
    }
    interface ConfigurationChange {
        kind?: raftpad.ChangeKind;
        member?: string;
        because?: raftpad.DemotionCause;
    }
    namespace ConfigurationChange {
        const codec: () => Codec<ConfigurationChange>;
        interface ConfigurationChangeKindFieldEvent {
            field: '$.kind';
            value: raftpad.ChangeKind;
        }
        interface ConfigurationChangeMemberFieldEvent {
            field: '$.member';
            value: string;
        }
        interface ConfigurationChangeBecauseFieldEvent {
            field: '$.because';
            value: raftpad.DemotionCause;
        }
        function encode(obj: Partial<ConfigurationChange>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<ConfigurationChange>): ConfigurationChange;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<ConfigurationChange>): Generator<ConfigurationChangeKindFieldEvent | ConfigurationChangeMemberFieldEvent | ConfigurationChangeBecauseFieldEvent>;
    }
    interface SnapshotMetadata {
        index?: number;
        term?: number;
        voters: string[];
        learners: string[];
        votersOutgoing: string[];
        demoted: string[];
        configurationIndex?: number;
        sessions: raftpad.SnapshotMetadata.Session[];
    }
    namespace SnapshotMetadata {
        interface Session {
            member?: string;
            sequence?: number;
        }
        namespace Session {
            const codec: () => Codec<Session>;
            interface SessionMemberFieldEvent {
                field: '$.member';
                value: string;
            }
            interface SessionSequenceFieldEvent {
                field: '$.sequence';
                value: number;
            }
            function encode(obj: Partial<Session>): Uint8Array;
            function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Session>): Session;
            function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Session>): Generator<SessionMemberFieldEvent | SessionSequenceFieldEvent>;
        }
        const codec: () => Codec<SnapshotMetadata>;
        interface SnapshotMetadataIndexFieldEvent {
            field: '$.index';
            value: number;
        }
        interface SnapshotMetadataTermFieldEvent {
            field: '$.term';
            value: number;
        }
        interface SnapshotMetadataVotersFieldEvent {
            field: '$.voters[]';
            index: number;
            value: string;
        }
        interface SnapshotMetadataLearnersFieldEvent {
            field: '$.learners[]';
            index: number;
            value: string;
        }
        interface SnapshotMetadataVotersOutgoingFieldEvent {
            field: '$.votersOutgoing[]';
            index: number;
            value: string;
        }
        interface SnapshotMetadataDemotedFieldEvent {
            field: '$.demoted[]';
            index: number;
            value: string;
        }
        interface SnapshotMetadataConfigurationIndexFieldEvent {
            field: '$.configurationIndex';
            value: number;
        }
        interface SnapshotMetadataSessionsMemberFieldEvent {
            field: '$.sessions[].member';
            value: string;
            index: number;
        }
        interface SnapshotMetadataSessionsSequenceFieldEvent {
            field: '$.sessions[].sequence';
            value: number;
            index: number;
        }
        function encode(obj: Partial<SnapshotMetadata>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<SnapshotMetadata>): SnapshotMetadata;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<SnapshotMetadata>): Generator<SnapshotMetadataIndexFieldEvent | SnapshotMetadataTermFieldEvent | SnapshotMetadataVotersFieldEvent | SnapshotMetadataLearnersFieldEvent | SnapshotMetadataVotersOutgoingFieldEvent | SnapshotMetadataDemotedFieldEvent | SnapshotMetadataConfigurationIndexFieldEvent | SnapshotMetadataSessionsMemberFieldEvent | SnapshotMetadataSessionsSequenceFieldEvent>;
    }
    interface PeerFrame {
        raft?: raftpad.RaftMessage;
        joinAsked?: raftpad.JoinRequest;
        joinWithdrawn?: raftpad.JoinWithdrawn;
        progress?: raftpad.Progress;
        membership?: raftpad.Membership;
        snapshotWanted?: raftpad.SnapshotWanted;
        condition?: raftpad.Condition;
        startKnown?: raftpad.StartKnown;
        started?: raftpad.Start;
        presence?: raftpad.Presence;
        images?: raftpad.HeldImages;
    }
    namespace PeerFrame {
        const codec: () => Codec<PeerFrame>;
        interface PeerFrameRaftTermFieldEvent {
            field: '$.raft.term';
            value: number;
        }
        interface PeerFrameRaftEpochFieldEvent {
            field: '$.raft.epoch';
            value: number;
        }
        interface PeerFrameRaftEventFieldEvent {
            field: '$.raft.event';
            value: number;
        }
        interface PeerFrameRaftPreVoteRequestLastLogIndexFieldEvent {
            field: '$.raft.preVoteRequest.lastLogIndex';
            value: number;
        }
        interface PeerFrameRaftPreVoteRequestLastLogTermFieldEvent {
            field: '$.raft.preVoteRequest.lastLogTerm';
            value: number;
        }
        interface PeerFrameRaftPreVoteResponseGrantedFieldEvent {
            field: '$.raft.preVoteResponse.granted';
            value: boolean;
        }
        interface PeerFrameRaftPreVoteResponseAskedTermFieldEvent {
            field: '$.raft.preVoteResponse.askedTerm';
            value: number;
        }
        interface PeerFrameRaftVoteRequestLastLogIndexFieldEvent {
            field: '$.raft.voteRequest.lastLogIndex';
            value: number;
        }
        interface PeerFrameRaftVoteRequestLastLogTermFieldEvent {
            field: '$.raft.voteRequest.lastLogTerm';
            value: number;
        }
        interface PeerFrameRaftVoteResponseGrantedFieldEvent {
            field: '$.raft.voteResponse.granted';
            value: boolean;
        }
        interface PeerFrameRaftAppendRequestPreviousIndexFieldEvent {
            field: '$.raft.appendRequest.previousIndex';
            value: number;
        }
        interface PeerFrameRaftAppendRequestPreviousTermFieldEvent {
            field: '$.raft.appendRequest.previousTerm';
            value: number;
        }
        interface PeerFrameRaftAppendRequestEntriesFieldEvent {
            field: '$.raft.appendRequest.entries';
            value: Uint8Array;
        }
        interface PeerFrameRaftAppendRequestLeaderCommitFieldEvent {
            field: '$.raft.appendRequest.leaderCommit';
            value: number;
        }
        interface PeerFrameRaftAppendRequestRoundFieldEvent {
            field: '$.raft.appendRequest.round';
            value: number;
        }
        interface PeerFrameRaftAppendRequestNextMsFieldEvent {
            field: '$.raft.appendRequest.nextMs';
            value: number;
        }
        interface PeerFrameRaftAppendAcceptedMatchIndexFieldEvent {
            field: '$.raft.appendAccepted.matchIndex';
            value: number;
        }
        interface PeerFrameRaftAppendAcceptedRoundFieldEvent {
            field: '$.raft.appendAccepted.round';
            value: number;
        }
        interface PeerFrameRaftAppendAcceptedFullFieldEvent {
            field: '$.raft.appendAccepted.full';
            value: boolean;
        }
        interface PeerFrameRaftAppendAcceptedRestingFieldEvent {
            field: '$.raft.appendAccepted.resting';
            value: boolean;
        }
        interface PeerFrameRaftAppendRejectedRejectedIndexFieldEvent {
            field: '$.raft.appendRejected.rejectedIndex';
            value: number;
        }
        interface PeerFrameRaftAppendRejectedConflictIndexFieldEvent {
            field: '$.raft.appendRejected.conflictIndex';
            value: number;
        }
        interface PeerFrameRaftAppendRejectedConflictTermFieldEvent {
            field: '$.raft.appendRejected.conflictTerm';
            value: number;
        }
        interface PeerFrameRaftAppendRejectedRoundFieldEvent {
            field: '$.raft.appendRejected.round';
            value: number;
        }
        interface PeerFrameRaftProposeCommandsSequenceFieldEvent {
            field: '$.raft.propose.commands[].sequence';
            value: number;
            index: number;
        }
        interface PeerFrameRaftProposeCommandsPayloadFieldEvent {
            field: '$.raft.propose.commands[].payload';
            value: Uint8Array;
            index: number;
        }
        interface PeerFrameRaftChangeRequestRequestFieldEvent {
            field: '$.raft.changeRequest.request';
            value: number;
        }
        interface PeerFrameRaftChangeRequestChangesKindFieldEvent {
            field: '$.raft.changeRequest.changes[].kind';
            value: raftpad.ChangeKind;
            index: number;
        }
        interface PeerFrameRaftChangeRequestChangesMemberFieldEvent {
            field: '$.raft.changeRequest.changes[].member';
            value: string;
            index: number;
        }
        interface PeerFrameRaftChangeRequestChangesBecauseFieldEvent {
            field: '$.raft.changeRequest.changes[].because';
            value: raftpad.DemotionCause;
            index: number;
        }
        interface PeerFrameRaftChangeResponseRequestFieldEvent {
            field: '$.raft.changeResponse.request';
            value: number;
        }
        interface PeerFrameRaftChangeResponseCommittedIndexFieldEvent {
            field: '$.raft.changeResponse.committed.index';
            value: number;
        }
        interface PeerFrameRaftChangeResponseRefusedReasonFieldEvent {
            field: '$.raft.changeResponse.refused.reason';
            value: raftpad.ChangeRefusal;
        }
        interface PeerFrameRaftReadRequestRequestFieldEvent {
            field: '$.raft.readRequest.request';
            value: number;
        }
        interface PeerFrameRaftReadResponseRequestFieldEvent {
            field: '$.raft.readResponse.request';
            value: number;
        }
        interface PeerFrameRaftReadResponseReadIndexFieldEvent {
            field: '$.raft.readResponse.readIndex';
            value: number;
        }
        interface PeerFrameRaftSnapshotOfferSnapshotIndexFieldEvent {
            field: '$.raft.snapshotOffer.snapshot.index';
            value: number;
        }
        interface PeerFrameRaftSnapshotOfferSnapshotTermFieldEvent {
            field: '$.raft.snapshotOffer.snapshot.term';
            value: number;
        }
        interface PeerFrameRaftSnapshotOfferSnapshotVotersFieldEvent {
            field: '$.raft.snapshotOffer.snapshot.voters[]';
            index: number;
            value: string;
        }
        interface PeerFrameRaftSnapshotOfferSnapshotLearnersFieldEvent {
            field: '$.raft.snapshotOffer.snapshot.learners[]';
            index: number;
            value: string;
        }
        interface PeerFrameRaftSnapshotOfferSnapshotVotersOutgoingFieldEvent {
            field: '$.raft.snapshotOffer.snapshot.votersOutgoing[]';
            index: number;
            value: string;
        }
        interface PeerFrameRaftSnapshotOfferSnapshotDemotedFieldEvent {
            field: '$.raft.snapshotOffer.snapshot.demoted[]';
            index: number;
            value: string;
        }
        interface PeerFrameRaftSnapshotOfferSnapshotConfigurationIndexFieldEvent {
            field: '$.raft.snapshotOffer.snapshot.configurationIndex';
            value: number;
        }
        interface PeerFrameRaftSnapshotOfferSnapshotSessionsMemberFieldEvent {
            field: '$.raft.snapshotOffer.snapshot.sessions[].member';
            value: string;
            index: number;
        }
        interface PeerFrameRaftSnapshotOfferSnapshotSessionsSequenceFieldEvent {
            field: '$.raft.snapshotOffer.snapshot.sessions[].sequence';
            value: number;
            index: number;
        }
        interface PeerFrameRaftSnapshotOfferSessionFieldEvent {
            field: '$.raft.snapshotOffer.session';
            value: number;
        }
        interface PeerFrameRaftSnapshotOfferRoundFieldEvent {
            field: '$.raft.snapshotOffer.round';
            value: number;
        }
        interface PeerFrameRaftSnapshotOfferNextMsFieldEvent {
            field: '$.raft.snapshotOffer.nextMs';
            value: number;
        }
        interface PeerFrameRaftSnapshotAcceptedSessionFieldEvent {
            field: '$.raft.snapshotAccepted.session';
            value: number;
        }
        interface PeerFrameRaftSnapshotAcceptedRoundFieldEvent {
            field: '$.raft.snapshotAccepted.round';
            value: number;
        }
        interface PeerFrameRaftTimeoutNowSuccessorFieldEvent {
            field: '$.raft.timeoutNow.successor';
            value: string;
        }
        interface PeerFrameRaftProposeHeldReasonFieldEvent {
            field: '$.raft.proposeHeld.reason';
            value: raftpad.HoldReason;
        }
        interface PeerFrameRaftTransferRequestRequestFieldEvent {
            field: '$.raft.transferRequest.request';
            value: number;
        }
        interface PeerFrameRaftTransferRequestToFieldEvent {
            field: '$.raft.transferRequest.to';
            value: string;
        }
        interface PeerFrameRaftTransferResponseRequestFieldEvent {
            field: '$.raft.transferResponse.request';
            value: number;
        }
        interface PeerFrameRaftTransferResponseTransferredLeaderFieldEvent {
            field: '$.raft.transferResponse.transferred.leader';
            value: string;
        }
        interface PeerFrameRaftTransferResponseRefusedReasonFieldEvent {
            field: '$.raft.transferResponse.refused.reason';
            value: raftpad.TransferRefusal;
        }
        interface PeerFrameJoinAskedPeerFieldEvent {
            field: '$.joinAsked.peer';
            value: string;
        }
        interface PeerFrameJoinAskedNameFieldEvent {
            field: '$.joinAsked.name';
            value: string;
        }
        interface PeerFrameJoinAskedAddressesFieldEvent {
            field: '$.joinAsked.addresses[]';
            index: number;
            value: string;
        }
        interface PeerFrameJoinAskedViaFieldEvent {
            field: '$.joinAsked.via';
            value: string;
        }
        interface PeerFrameJoinAskedIsRepairFieldEvent {
            field: '$.joinAsked.isRepair';
            value: boolean;
        }
        interface PeerFrameJoinAskedCodeFieldEvent {
            field: '$.joinAsked.code';
            value: string;
        }
        interface PeerFrameJoinAskedEpochFieldEvent {
            field: '$.joinAsked.epoch';
            value: number;
        }
        interface PeerFrameJoinWithdrawnPeerFieldEvent {
            field: '$.joinWithdrawn.peer';
            value: string;
        }
        interface PeerFrameProgressMatchesMemberFieldEvent {
            field: '$.progress.matches[].member';
            value: string;
            index: number;
        }
        interface PeerFrameProgressMatchesMatchIndexFieldEvent {
            field: '$.progress.matches[].matchIndex';
            value: number;
            index: number;
        }
        interface PeerFrameMembershipConfigurationIndexFieldEvent {
            field: '$.membership.configurationIndex';
            value: number;
        }
        interface PeerFrameMembershipMembersMemberFieldEvent {
            field: '$.membership.members[].member';
            value: string;
            index: number;
        }
        interface PeerFrameMembershipMembersNameFieldEvent {
            field: '$.membership.members[].name';
            value: string;
            index: number;
        }
        interface PeerFrameMembershipMembersAddressesFieldEvent {
            field: '$.membership.members[].addresses[]';
            index: number;
            value: string;
        }
        interface PeerFrameSnapshotWantedRequestFieldEvent {
            field: '$.snapshotWanted.request';
            value: number;
        }
        interface PeerFrameSnapshotWantedAtLeastFieldEvent {
            field: '$.snapshotWanted.atLeast';
            value: number;
        }
        interface PeerFrameConditionDiskFieldEvent {
            field: '$.condition.disk';
            value: raftpad.DiskState;
        }
        interface PeerFrameStartKnownLatestSessionFieldEvent {
            field: '$.startKnown.latest.session';
            value: number;
        }
        interface PeerFrameStartKnownLatestProofFieldEvent {
            field: '$.startKnown.latest.proof';
            value: string;
        }
        interface PeerFrameStartKnownIsPairFieldEvent {
            field: '$.startKnown.isPair';
            value: boolean;
        }
        interface PeerFrameStartedSessionFieldEvent {
            field: '$.started.session';
            value: number;
        }
        interface PeerFrameStartedProofFieldEvent {
            field: '$.started.proof';
            value: string;
        }
        interface PeerFramePresenceNoteFieldEvent {
            field: '$.presence.note';
            value: string;
        }
        interface PeerFramePresenceVersionFieldEvent {
            field: '$.presence.version';
            value: number;
        }
        interface PeerFramePresenceAnchorFieldEvent {
            field: '$.presence.anchor';
            value: number;
        }
        interface PeerFramePresenceHeadFieldEvent {
            field: '$.presence.head';
            value: number;
        }
        interface PeerFrameImagesAddedNameFieldEvent {
            field: '$.images.added[].name';
            value: string;
            index: number;
        }
        interface PeerFrameImagesAddedSizeFieldEvent {
            field: '$.images.added[].size';
            value: number;
            index: number;
        }
        interface PeerFrameImagesAddedWidthFieldEvent {
            field: '$.images.added[].width';
            value: number;
            index: number;
        }
        interface PeerFrameImagesAddedHeightFieldEvent {
            field: '$.images.added[].height';
            value: number;
            index: number;
        }
        interface PeerFrameImagesRemovedFieldEvent {
            field: '$.images.removed[]';
            index: number;
            value: string;
        }
        function encode(obj: Partial<PeerFrame>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<PeerFrame>): PeerFrame;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<PeerFrame>): Generator<PeerFrameRaftTermFieldEvent | PeerFrameRaftEpochFieldEvent | PeerFrameRaftEventFieldEvent | PeerFrameRaftPreVoteRequestLastLogIndexFieldEvent | PeerFrameRaftPreVoteRequestLastLogTermFieldEvent | PeerFrameRaftPreVoteResponseGrantedFieldEvent | PeerFrameRaftPreVoteResponseAskedTermFieldEvent | PeerFrameRaftVoteRequestLastLogIndexFieldEvent | PeerFrameRaftVoteRequestLastLogTermFieldEvent | PeerFrameRaftVoteResponseGrantedFieldEvent | PeerFrameRaftAppendRequestPreviousIndexFieldEvent | PeerFrameRaftAppendRequestPreviousTermFieldEvent | PeerFrameRaftAppendRequestEntriesFieldEvent | PeerFrameRaftAppendRequestLeaderCommitFieldEvent | PeerFrameRaftAppendRequestRoundFieldEvent | PeerFrameRaftAppendRequestNextMsFieldEvent | PeerFrameRaftAppendAcceptedMatchIndexFieldEvent | PeerFrameRaftAppendAcceptedRoundFieldEvent | PeerFrameRaftAppendAcceptedFullFieldEvent | PeerFrameRaftAppendAcceptedRestingFieldEvent | PeerFrameRaftAppendRejectedRejectedIndexFieldEvent | PeerFrameRaftAppendRejectedConflictIndexFieldEvent | PeerFrameRaftAppendRejectedConflictTermFieldEvent | PeerFrameRaftAppendRejectedRoundFieldEvent | PeerFrameRaftProposeCommandsSequenceFieldEvent | PeerFrameRaftProposeCommandsPayloadFieldEvent | PeerFrameRaftChangeRequestRequestFieldEvent | PeerFrameRaftChangeRequestChangesKindFieldEvent | PeerFrameRaftChangeRequestChangesMemberFieldEvent | PeerFrameRaftChangeRequestChangesBecauseFieldEvent | PeerFrameRaftChangeResponseRequestFieldEvent | PeerFrameRaftChangeResponseCommittedIndexFieldEvent | PeerFrameRaftChangeResponseRefusedReasonFieldEvent | PeerFrameRaftReadRequestRequestFieldEvent | PeerFrameRaftReadResponseRequestFieldEvent | PeerFrameRaftReadResponseReadIndexFieldEvent | PeerFrameRaftSnapshotOfferSnapshotIndexFieldEvent | PeerFrameRaftSnapshotOfferSnapshotTermFieldEvent | PeerFrameRaftSnapshotOfferSnapshotVotersFieldEvent | PeerFrameRaftSnapshotOfferSnapshotLearnersFieldEvent | PeerFrameRaftSnapshotOfferSnapshotVotersOutgoingFieldEvent | PeerFrameRaftSnapshotOfferSnapshotDemotedFieldEvent | PeerFrameRaftSnapshotOfferSnapshotConfigurationIndexFieldEvent | PeerFrameRaftSnapshotOfferSnapshotSessionsMemberFieldEvent | PeerFrameRaftSnapshotOfferSnapshotSessionsSequenceFieldEvent | PeerFrameRaftSnapshotOfferSessionFieldEvent | PeerFrameRaftSnapshotOfferRoundFieldEvent | PeerFrameRaftSnapshotOfferNextMsFieldEvent | PeerFrameRaftSnapshotAcceptedSessionFieldEvent | PeerFrameRaftSnapshotAcceptedRoundFieldEvent | PeerFrameRaftTimeoutNowSuccessorFieldEvent | PeerFrameRaftProposeHeldReasonFieldEvent | PeerFrameRaftTransferRequestRequestFieldEvent | PeerFrameRaftTransferRequestToFieldEvent | PeerFrameRaftTransferResponseRequestFieldEvent | PeerFrameRaftTransferResponseTransferredLeaderFieldEvent | PeerFrameRaftTransferResponseRefusedReasonFieldEvent | PeerFrameJoinAskedPeerFieldEvent | PeerFrameJoinAskedNameFieldEvent | PeerFrameJoinAskedAddressesFieldEvent | PeerFrameJoinAskedViaFieldEvent | PeerFrameJoinAskedIsRepairFieldEvent | PeerFrameJoinAskedCodeFieldEvent | PeerFrameJoinAskedEpochFieldEvent | PeerFrameJoinWithdrawnPeerFieldEvent | PeerFrameProgressMatchesMemberFieldEvent | PeerFrameProgressMatchesMatchIndexFieldEvent | PeerFrameMembershipConfigurationIndexFieldEvent | PeerFrameMembershipMembersMemberFieldEvent | PeerFrameMembershipMembersNameFieldEvent | PeerFrameMembershipMembersAddressesFieldEvent | PeerFrameSnapshotWantedRequestFieldEvent | PeerFrameSnapshotWantedAtLeastFieldEvent | PeerFrameConditionDiskFieldEvent | PeerFrameStartKnownLatestSessionFieldEvent | PeerFrameStartKnownLatestProofFieldEvent | PeerFrameStartKnownIsPairFieldEvent | PeerFrameStartedSessionFieldEvent | PeerFrameStartedProofFieldEvent | PeerFramePresenceNoteFieldEvent | PeerFramePresenceVersionFieldEvent | PeerFramePresenceAnchorFieldEvent | PeerFramePresenceHeadFieldEvent | PeerFrameImagesAddedNameFieldEvent | PeerFrameImagesAddedSizeFieldEvent | PeerFrameImagesAddedWidthFieldEvent | PeerFrameImagesAddedHeightFieldEvent | PeerFrameImagesRemovedFieldEvent>;
    }
    interface HeldImages {
        added: raftpad.HeldImage[];
        removed: string[];
    }
    namespace HeldImages {
        const codec: () => Codec<HeldImages>;
        interface HeldImagesAddedNameFieldEvent {
            field: '$.added[].name';
            value: string;
            index: number;
        }
        interface HeldImagesAddedSizeFieldEvent {
            field: '$.added[].size';
            value: number;
            index: number;
        }
        interface HeldImagesAddedWidthFieldEvent {
            field: '$.added[].width';
            value: number;
            index: number;
        }
        interface HeldImagesAddedHeightFieldEvent {
            field: '$.added[].height';
            value: number;
            index: number;
        }
        interface HeldImagesRemovedFieldEvent {
            field: '$.removed[]';
            index: number;
            value: string;
        }
        function encode(obj: Partial<HeldImages>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<HeldImages>): HeldImages;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<HeldImages>): Generator<HeldImagesAddedNameFieldEvent | HeldImagesAddedSizeFieldEvent | HeldImagesAddedWidthFieldEvent | HeldImagesAddedHeightFieldEvent | HeldImagesRemovedFieldEvent>;
    }
    interface HeldImage {
        name?: string;
        size?: number;
        width?: number;
        height?: number;
    }
    namespace HeldImage {
        const codec: () => Codec<HeldImage>;
        interface HeldImageNameFieldEvent {
            field: '$.name';
            value: string;
        }
        interface HeldImageSizeFieldEvent {
            field: '$.size';
            value: number;
        }
        interface HeldImageWidthFieldEvent {
            field: '$.width';
            value: number;
        }
        interface HeldImageHeightFieldEvent {
            field: '$.height';
            value: number;
        }
        function encode(obj: Partial<HeldImage>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<HeldImage>): HeldImage;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<HeldImage>): Generator<HeldImageNameFieldEvent | HeldImageSizeFieldEvent | HeldImageWidthFieldEvent | HeldImageHeightFieldEvent>;
    }
    interface ImageRequest {
        name?: string;
        offset?: number;
        size?: number;
    }
    namespace ImageRequest {
        const codec: () => Codec<ImageRequest>;
        interface ImageRequestNameFieldEvent {
            field: '$.name';
            value: string;
        }
        interface ImageRequestOffsetFieldEvent {
            field: '$.offset';
            value: number;
        }
        interface ImageRequestSizeFieldEvent {
            field: '$.size';
            value: number;
        }
        function encode(obj: Partial<ImageRequest>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<ImageRequest>): ImageRequest;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<ImageRequest>): Generator<ImageRequestNameFieldEvent | ImageRequestOffsetFieldEvent | ImageRequestSizeFieldEvent>;
    }
    interface Presence {
        note?: string;
        version?: number;
        anchor?: number;
        head?: number;
    }
    namespace Presence {
        const codec: () => Codec<Presence>;
        interface PresenceNoteFieldEvent {
            field: '$.note';
            value: string;
        }
        interface PresenceVersionFieldEvent {
            field: '$.version';
            value: number;
        }
        interface PresenceAnchorFieldEvent {
            field: '$.anchor';
            value: number;
        }
        interface PresenceHeadFieldEvent {
            field: '$.head';
            value: number;
        }
        function encode(obj: Partial<Presence>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Presence>): Presence;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Presence>): Generator<PresenceNoteFieldEvent | PresenceVersionFieldEvent | PresenceAnchorFieldEvent | PresenceHeadFieldEvent>;
    }
    interface RaftMessage {
        term?: number;
        epoch?: number;
        event?: number;
        preVoteRequest?: raftpad.PreVoteRequest;
        preVoteResponse?: raftpad.PreVoteResponse;
        voteRequest?: raftpad.VoteRequest;
        voteResponse?: raftpad.VoteResponse;
        appendRequest?: raftpad.AppendRequest;
        appendAccepted?: raftpad.AppendAccepted;
        appendRejected?: raftpad.AppendRejected;
        propose?: raftpad.Propose;
        changeRequest?: raftpad.ChangeRequest;
        changeResponse?: raftpad.ChangeResponse;
        readRequest?: raftpad.ReadRequest;
        readResponse?: raftpad.ReadResponse;
        snapshotOffer?: raftpad.SnapshotOffer;
        snapshotAccepted?: raftpad.SnapshotAccepted;
        timeoutNow?: raftpad.TimeoutNow;
        proposeHeld?: raftpad.ProposeHeld;
        transferRequest?: raftpad.TransferRequest;
        transferResponse?: raftpad.TransferResponse;
    }
    namespace RaftMessage {
        const codec: () => Codec<RaftMessage>;
        interface RaftMessageTermFieldEvent {
            field: '$.term';
            value: number;
        }
        interface RaftMessageEpochFieldEvent {
            field: '$.epoch';
            value: number;
        }
        interface RaftMessageEventFieldEvent {
            field: '$.event';
            value: number;
        }
        interface RaftMessagePreVoteRequestLastLogIndexFieldEvent {
            field: '$.preVoteRequest.lastLogIndex';
            value: number;
        }
        interface RaftMessagePreVoteRequestLastLogTermFieldEvent {
            field: '$.preVoteRequest.lastLogTerm';
            value: number;
        }
        interface RaftMessagePreVoteResponseGrantedFieldEvent {
            field: '$.preVoteResponse.granted';
            value: boolean;
        }
        interface RaftMessagePreVoteResponseAskedTermFieldEvent {
            field: '$.preVoteResponse.askedTerm';
            value: number;
        }
        interface RaftMessageVoteRequestLastLogIndexFieldEvent {
            field: '$.voteRequest.lastLogIndex';
            value: number;
        }
        interface RaftMessageVoteRequestLastLogTermFieldEvent {
            field: '$.voteRequest.lastLogTerm';
            value: number;
        }
        interface RaftMessageVoteResponseGrantedFieldEvent {
            field: '$.voteResponse.granted';
            value: boolean;
        }
        interface RaftMessageAppendRequestPreviousIndexFieldEvent {
            field: '$.appendRequest.previousIndex';
            value: number;
        }
        interface RaftMessageAppendRequestPreviousTermFieldEvent {
            field: '$.appendRequest.previousTerm';
            value: number;
        }
        interface RaftMessageAppendRequestEntriesFieldEvent {
            field: '$.appendRequest.entries';
            value: Uint8Array;
        }
        interface RaftMessageAppendRequestLeaderCommitFieldEvent {
            field: '$.appendRequest.leaderCommit';
            value: number;
        }
        interface RaftMessageAppendRequestRoundFieldEvent {
            field: '$.appendRequest.round';
            value: number;
        }
        interface RaftMessageAppendRequestNextMsFieldEvent {
            field: '$.appendRequest.nextMs';
            value: number;
        }
        interface RaftMessageAppendAcceptedMatchIndexFieldEvent {
            field: '$.appendAccepted.matchIndex';
            value: number;
        }
        interface RaftMessageAppendAcceptedRoundFieldEvent {
            field: '$.appendAccepted.round';
            value: number;
        }
        interface RaftMessageAppendAcceptedFullFieldEvent {
            field: '$.appendAccepted.full';
            value: boolean;
        }
        interface RaftMessageAppendAcceptedRestingFieldEvent {
            field: '$.appendAccepted.resting';
            value: boolean;
        }
        interface RaftMessageAppendRejectedRejectedIndexFieldEvent {
            field: '$.appendRejected.rejectedIndex';
            value: number;
        }
        interface RaftMessageAppendRejectedConflictIndexFieldEvent {
            field: '$.appendRejected.conflictIndex';
            value: number;
        }
        interface RaftMessageAppendRejectedConflictTermFieldEvent {
            field: '$.appendRejected.conflictTerm';
            value: number;
        }
        interface RaftMessageAppendRejectedRoundFieldEvent {
            field: '$.appendRejected.round';
            value: number;
        }
        interface RaftMessageProposeCommandsSequenceFieldEvent {
            field: '$.propose.commands[].sequence';
            value: number;
            index: number;
        }
        interface RaftMessageProposeCommandsPayloadFieldEvent {
            field: '$.propose.commands[].payload';
            value: Uint8Array;
            index: number;
        }
        interface RaftMessageChangeRequestRequestFieldEvent {
            field: '$.changeRequest.request';
            value: number;
        }
        interface RaftMessageChangeRequestChangesKindFieldEvent {
            field: '$.changeRequest.changes[].kind';
            value: raftpad.ChangeKind;
            index: number;
        }
        interface RaftMessageChangeRequestChangesMemberFieldEvent {
            field: '$.changeRequest.changes[].member';
            value: string;
            index: number;
        }
        interface RaftMessageChangeRequestChangesBecauseFieldEvent {
            field: '$.changeRequest.changes[].because';
            value: raftpad.DemotionCause;
            index: number;
        }
        interface RaftMessageChangeResponseRequestFieldEvent {
            field: '$.changeResponse.request';
            value: number;
        }
        interface RaftMessageChangeResponseCommittedIndexFieldEvent {
            field: '$.changeResponse.committed.index';
            value: number;
        }
        interface RaftMessageChangeResponseRefusedReasonFieldEvent {
            field: '$.changeResponse.refused.reason';
            value: raftpad.ChangeRefusal;
        }
        interface RaftMessageReadRequestRequestFieldEvent {
            field: '$.readRequest.request';
            value: number;
        }
        interface RaftMessageReadResponseRequestFieldEvent {
            field: '$.readResponse.request';
            value: number;
        }
        interface RaftMessageReadResponseReadIndexFieldEvent {
            field: '$.readResponse.readIndex';
            value: number;
        }
        interface RaftMessageSnapshotOfferSnapshotIndexFieldEvent {
            field: '$.snapshotOffer.snapshot.index';
            value: number;
        }
        interface RaftMessageSnapshotOfferSnapshotTermFieldEvent {
            field: '$.snapshotOffer.snapshot.term';
            value: number;
        }
        interface RaftMessageSnapshotOfferSnapshotVotersFieldEvent {
            field: '$.snapshotOffer.snapshot.voters[]';
            index: number;
            value: string;
        }
        interface RaftMessageSnapshotOfferSnapshotLearnersFieldEvent {
            field: '$.snapshotOffer.snapshot.learners[]';
            index: number;
            value: string;
        }
        interface RaftMessageSnapshotOfferSnapshotVotersOutgoingFieldEvent {
            field: '$.snapshotOffer.snapshot.votersOutgoing[]';
            index: number;
            value: string;
        }
        interface RaftMessageSnapshotOfferSnapshotDemotedFieldEvent {
            field: '$.snapshotOffer.snapshot.demoted[]';
            index: number;
            value: string;
        }
        interface RaftMessageSnapshotOfferSnapshotConfigurationIndexFieldEvent {
            field: '$.snapshotOffer.snapshot.configurationIndex';
            value: number;
        }
        interface RaftMessageSnapshotOfferSnapshotSessionsMemberFieldEvent {
            field: '$.snapshotOffer.snapshot.sessions[].member';
            value: string;
            index: number;
        }
        interface RaftMessageSnapshotOfferSnapshotSessionsSequenceFieldEvent {
            field: '$.snapshotOffer.snapshot.sessions[].sequence';
            value: number;
            index: number;
        }
        interface RaftMessageSnapshotOfferSessionFieldEvent {
            field: '$.snapshotOffer.session';
            value: number;
        }
        interface RaftMessageSnapshotOfferRoundFieldEvent {
            field: '$.snapshotOffer.round';
            value: number;
        }
        interface RaftMessageSnapshotOfferNextMsFieldEvent {
            field: '$.snapshotOffer.nextMs';
            value: number;
        }
        interface RaftMessageSnapshotAcceptedSessionFieldEvent {
            field: '$.snapshotAccepted.session';
            value: number;
        }
        interface RaftMessageSnapshotAcceptedRoundFieldEvent {
            field: '$.snapshotAccepted.round';
            value: number;
        }
        interface RaftMessageTimeoutNowSuccessorFieldEvent {
            field: '$.timeoutNow.successor';
            value: string;
        }
        interface RaftMessageProposeHeldReasonFieldEvent {
            field: '$.proposeHeld.reason';
            value: raftpad.HoldReason;
        }
        interface RaftMessageTransferRequestRequestFieldEvent {
            field: '$.transferRequest.request';
            value: number;
        }
        interface RaftMessageTransferRequestToFieldEvent {
            field: '$.transferRequest.to';
            value: string;
        }
        interface RaftMessageTransferResponseRequestFieldEvent {
            field: '$.transferResponse.request';
            value: number;
        }
        interface RaftMessageTransferResponseTransferredLeaderFieldEvent {
            field: '$.transferResponse.transferred.leader';
            value: string;
        }
        interface RaftMessageTransferResponseRefusedReasonFieldEvent {
            field: '$.transferResponse.refused.reason';
            value: raftpad.TransferRefusal;
        }
        function encode(obj: Partial<RaftMessage>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<RaftMessage>): RaftMessage;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<RaftMessage>): Generator<RaftMessageTermFieldEvent | RaftMessageEpochFieldEvent | RaftMessageEventFieldEvent | RaftMessagePreVoteRequestLastLogIndexFieldEvent | RaftMessagePreVoteRequestLastLogTermFieldEvent | RaftMessagePreVoteResponseGrantedFieldEvent | RaftMessagePreVoteResponseAskedTermFieldEvent | RaftMessageVoteRequestLastLogIndexFieldEvent | RaftMessageVoteRequestLastLogTermFieldEvent | RaftMessageVoteResponseGrantedFieldEvent | RaftMessageAppendRequestPreviousIndexFieldEvent | RaftMessageAppendRequestPreviousTermFieldEvent | RaftMessageAppendRequestEntriesFieldEvent | RaftMessageAppendRequestLeaderCommitFieldEvent | RaftMessageAppendRequestRoundFieldEvent | RaftMessageAppendRequestNextMsFieldEvent | RaftMessageAppendAcceptedMatchIndexFieldEvent | RaftMessageAppendAcceptedRoundFieldEvent | RaftMessageAppendAcceptedFullFieldEvent | RaftMessageAppendAcceptedRestingFieldEvent | RaftMessageAppendRejectedRejectedIndexFieldEvent | RaftMessageAppendRejectedConflictIndexFieldEvent | RaftMessageAppendRejectedConflictTermFieldEvent | RaftMessageAppendRejectedRoundFieldEvent | RaftMessageProposeCommandsSequenceFieldEvent | RaftMessageProposeCommandsPayloadFieldEvent | RaftMessageChangeRequestRequestFieldEvent | RaftMessageChangeRequestChangesKindFieldEvent | RaftMessageChangeRequestChangesMemberFieldEvent | RaftMessageChangeRequestChangesBecauseFieldEvent | RaftMessageChangeResponseRequestFieldEvent | RaftMessageChangeResponseCommittedIndexFieldEvent | RaftMessageChangeResponseRefusedReasonFieldEvent | RaftMessageReadRequestRequestFieldEvent | RaftMessageReadResponseRequestFieldEvent | RaftMessageReadResponseReadIndexFieldEvent | RaftMessageSnapshotOfferSnapshotIndexFieldEvent | RaftMessageSnapshotOfferSnapshotTermFieldEvent | RaftMessageSnapshotOfferSnapshotVotersFieldEvent | RaftMessageSnapshotOfferSnapshotLearnersFieldEvent | RaftMessageSnapshotOfferSnapshotVotersOutgoingFieldEvent | RaftMessageSnapshotOfferSnapshotDemotedFieldEvent | RaftMessageSnapshotOfferSnapshotConfigurationIndexFieldEvent | RaftMessageSnapshotOfferSnapshotSessionsMemberFieldEvent | RaftMessageSnapshotOfferSnapshotSessionsSequenceFieldEvent | RaftMessageSnapshotOfferSessionFieldEvent | RaftMessageSnapshotOfferRoundFieldEvent | RaftMessageSnapshotOfferNextMsFieldEvent | RaftMessageSnapshotAcceptedSessionFieldEvent | RaftMessageSnapshotAcceptedRoundFieldEvent | RaftMessageTimeoutNowSuccessorFieldEvent | RaftMessageProposeHeldReasonFieldEvent | RaftMessageTransferRequestRequestFieldEvent | RaftMessageTransferRequestToFieldEvent | RaftMessageTransferResponseRequestFieldEvent | RaftMessageTransferResponseTransferredLeaderFieldEvent | RaftMessageTransferResponseRefusedReasonFieldEvent>;
    }
    interface SnapshotOffer {
        snapshot?: raftpad.SnapshotMetadata;
        session?: number;
        round?: number;
        nextMs?: number;
    }
    namespace SnapshotOffer {
        const codec: () => Codec<SnapshotOffer>;
        interface SnapshotOfferSnapshotIndexFieldEvent {
            field: '$.snapshot.index';
            value: number;
        }
        interface SnapshotOfferSnapshotTermFieldEvent {
            field: '$.snapshot.term';
            value: number;
        }
        interface SnapshotOfferSnapshotVotersFieldEvent {
            field: '$.snapshot.voters[]';
            index: number;
            value: string;
        }
        interface SnapshotOfferSnapshotLearnersFieldEvent {
            field: '$.snapshot.learners[]';
            index: number;
            value: string;
        }
        interface SnapshotOfferSnapshotVotersOutgoingFieldEvent {
            field: '$.snapshot.votersOutgoing[]';
            index: number;
            value: string;
        }
        interface SnapshotOfferSnapshotDemotedFieldEvent {
            field: '$.snapshot.demoted[]';
            index: number;
            value: string;
        }
        interface SnapshotOfferSnapshotConfigurationIndexFieldEvent {
            field: '$.snapshot.configurationIndex';
            value: number;
        }
        interface SnapshotOfferSnapshotSessionsMemberFieldEvent {
            field: '$.snapshot.sessions[].member';
            value: string;
            index: number;
        }
        interface SnapshotOfferSnapshotSessionsSequenceFieldEvent {
            field: '$.snapshot.sessions[].sequence';
            value: number;
            index: number;
        }
        interface SnapshotOfferSessionFieldEvent {
            field: '$.session';
            value: number;
        }
        interface SnapshotOfferRoundFieldEvent {
            field: '$.round';
            value: number;
        }
        interface SnapshotOfferNextMsFieldEvent {
            field: '$.nextMs';
            value: number;
        }
        function encode(obj: Partial<SnapshotOffer>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<SnapshotOffer>): SnapshotOffer;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<SnapshotOffer>): Generator<SnapshotOfferSnapshotIndexFieldEvent | SnapshotOfferSnapshotTermFieldEvent | SnapshotOfferSnapshotVotersFieldEvent | SnapshotOfferSnapshotLearnersFieldEvent | SnapshotOfferSnapshotVotersOutgoingFieldEvent | SnapshotOfferSnapshotDemotedFieldEvent | SnapshotOfferSnapshotConfigurationIndexFieldEvent | SnapshotOfferSnapshotSessionsMemberFieldEvent | SnapshotOfferSnapshotSessionsSequenceFieldEvent | SnapshotOfferSessionFieldEvent | SnapshotOfferRoundFieldEvent | SnapshotOfferNextMsFieldEvent>;
    }
    interface SnapshotAccepted {
        session?: number;
        round?: number;
    }
    namespace SnapshotAccepted {
        const codec: () => Codec<SnapshotAccepted>;
        interface SnapshotAcceptedSessionFieldEvent {
            field: '$.session';
            value: number;
        }
        interface SnapshotAcceptedRoundFieldEvent {
            field: '$.round';
            value: number;
        }
        function encode(obj: Partial<SnapshotAccepted>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<SnapshotAccepted>): SnapshotAccepted;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<SnapshotAccepted>): Generator<SnapshotAcceptedSessionFieldEvent | SnapshotAcceptedRoundFieldEvent>;
    }
    interface TimeoutNow {
        successor?: string;
    }
    namespace TimeoutNow {
        const codec: () => Codec<TimeoutNow>;
        interface TimeoutNowSuccessorFieldEvent {
            field: '$.successor';
            value: string;
        }
        function encode(obj: Partial<TimeoutNow>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<TimeoutNow>): TimeoutNow;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<TimeoutNow>): Generator<TimeoutNowSuccessorFieldEvent>;
    }
    enum HoldReason {
        HOLD_UNSPECIFIED = "HOLD_UNSPECIFIED",
        UNCOMMITTED_LOG_FULL = "UNCOMMITTED_LOG_FULL",
        LEADERSHIP_TRANSFER = "LEADERSHIP_TRANSFER",
        HOLD_DISK_FULL = "HOLD_DISK_FULL"
    }
    namespace HoldReason {
        const codec: () => Codec<HoldReason>;
    }
    interface ProposeHeld {
        reason?: raftpad.HoldReason;
    }
    namespace ProposeHeld {
        const codec: () => Codec<ProposeHeld>;
        interface ProposeHeldReasonFieldEvent {
            field: '$.reason';
            value: raftpad.HoldReason;
        }
        function encode(obj: Partial<ProposeHeld>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<ProposeHeld>): ProposeHeld;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<ProposeHeld>): Generator<ProposeHeldReasonFieldEvent>;
    }
    interface TransferRequest {
        request?: number;
        to?: string;
    }
    namespace TransferRequest {
        const codec: () => Codec<TransferRequest>;
        interface TransferRequestRequestFieldEvent {
            field: '$.request';
            value: number;
        }
        interface TransferRequestToFieldEvent {
            field: '$.to';
            value: string;
        }
        function encode(obj: Partial<TransferRequest>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<TransferRequest>): TransferRequest;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<TransferRequest>): Generator<TransferRequestRequestFieldEvent | TransferRequestToFieldEvent>;
    }
    enum TransferRefusal {
        TRANSFER_UNSPECIFIED = "TRANSFER_UNSPECIFIED",
        TRANSFER_NOT_LEADER = "TRANSFER_NOT_LEADER",
        TRANSFER_NOT_A_VOTER = "TRANSFER_NOT_A_VOTER",
        TRANSFER_NO_VOTER_PRESENT = "TRANSFER_NO_VOTER_PRESENT",
        TRANSFER_TARGET_BEHIND = "TRANSFER_TARGET_BEHIND",
        TRANSFER_TARGET_UNREACHABLE = "TRANSFER_TARGET_UNREACHABLE",
        TRANSFER_TIMEOUT = "TRANSFER_TIMEOUT",
        TRANSFER_UNDER_WAY = "TRANSFER_UNDER_WAY",
        TRANSFER_SUPERSEDED = "TRANSFER_SUPERSEDED",
        TRANSFER_LEADERSHIP_LOST = "TRANSFER_LEADERSHIP_LOST"
    }
    namespace TransferRefusal {
        const codec: () => Codec<TransferRefusal>;
    }
    interface TransferResponse {
        request?: number;
        transferred?: raftpad.TransferResponse.Transferred;
        already?: raftpad.TransferResponse.Already;
        refused?: raftpad.TransferResponse.Refused;
    }
    namespace TransferResponse {
        interface Transferred {
            leader?: string;
        }
        namespace Transferred {
            const codec: () => Codec<Transferred>;
            interface TransferredLeaderFieldEvent {
                field: '$.leader';
                value: string;
            }
            function encode(obj: Partial<Transferred>): Uint8Array;
            function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Transferred>): Transferred;
            function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Transferred>): Generator<TransferredLeaderFieldEvent>;
        }
        interface Already {
        }
        namespace Already {
            const codec: () => Codec<Already>;
            function encode(obj: Partial<Already>): Uint8Array;
            function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Already>): Already;
            function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Already>): Generator<{}>;
        }
        interface Refused {
            reason?: raftpad.TransferRefusal;
        }
        namespace Refused {
            const codec: () => Codec<Refused>;
            interface RefusedReasonFieldEvent {
                field: '$.reason';
                value: raftpad.TransferRefusal;
            }
            function encode(obj: Partial<Refused>): Uint8Array;
            function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Refused>): Refused;
            function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Refused>): Generator<RefusedReasonFieldEvent>;
        }
        const codec: () => Codec<TransferResponse>;
        interface TransferResponseRequestFieldEvent {
            field: '$.request';
            value: number;
        }
        interface TransferResponseTransferredLeaderFieldEvent {
            field: '$.transferred.leader';
            value: string;
        }
        interface TransferResponseRefusedReasonFieldEvent {
            field: '$.refused.reason';
            value: raftpad.TransferRefusal;
        }
        function encode(obj: Partial<TransferResponse>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<TransferResponse>): TransferResponse;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<TransferResponse>): Generator<TransferResponseRequestFieldEvent | TransferResponseTransferredLeaderFieldEvent | TransferResponseRefusedReasonFieldEvent>;
    }
    interface PreVoteRequest {
        lastLogIndex?: number;
        lastLogTerm?: number;
    }
    namespace PreVoteRequest {
        const codec: () => Codec<PreVoteRequest>;
        interface PreVoteRequestLastLogIndexFieldEvent {
            field: '$.lastLogIndex';
            value: number;
        }
        interface PreVoteRequestLastLogTermFieldEvent {
            field: '$.lastLogTerm';
            value: number;
        }
        function encode(obj: Partial<PreVoteRequest>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<PreVoteRequest>): PreVoteRequest;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<PreVoteRequest>): Generator<PreVoteRequestLastLogIndexFieldEvent | PreVoteRequestLastLogTermFieldEvent>;
    }
    interface PreVoteResponse {
        granted?: boolean;
        askedTerm?: number;
    }
    namespace PreVoteResponse {
        const codec: () => Codec<PreVoteResponse>;
        interface PreVoteResponseGrantedFieldEvent {
            field: '$.granted';
            value: boolean;
        }
        interface PreVoteResponseAskedTermFieldEvent {
            field: '$.askedTerm';
            value: number;
        }
        function encode(obj: Partial<PreVoteResponse>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<PreVoteResponse>): PreVoteResponse;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<PreVoteResponse>): Generator<PreVoteResponseGrantedFieldEvent | PreVoteResponseAskedTermFieldEvent>;
    }
    interface VoteRequest {
        lastLogIndex?: number;
        lastLogTerm?: number;
    }
    namespace VoteRequest {
        const codec: () => Codec<VoteRequest>;
        interface VoteRequestLastLogIndexFieldEvent {
            field: '$.lastLogIndex';
            value: number;
        }
        interface VoteRequestLastLogTermFieldEvent {
            field: '$.lastLogTerm';
            value: number;
        }
        function encode(obj: Partial<VoteRequest>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<VoteRequest>): VoteRequest;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<VoteRequest>): Generator<VoteRequestLastLogIndexFieldEvent | VoteRequestLastLogTermFieldEvent>;
    }
    interface VoteResponse {
        granted?: boolean;
    }
    namespace VoteResponse {
        const codec: () => Codec<VoteResponse>;
        interface VoteResponseGrantedFieldEvent {
            field: '$.granted';
            value: boolean;
        }
        function encode(obj: Partial<VoteResponse>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<VoteResponse>): VoteResponse;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<VoteResponse>): Generator<VoteResponseGrantedFieldEvent>;
    }
    interface AppendRequest {
        previousIndex?: number;
        previousTerm?: number;
        entries?: Uint8Array;
        leaderCommit?: number;
        round?: number;
        nextMs?: number;
    }
    namespace AppendRequest {
        const codec: () => Codec<AppendRequest>;
        interface AppendRequestPreviousIndexFieldEvent {
            field: '$.previousIndex';
            value: number;
        }
        interface AppendRequestPreviousTermFieldEvent {
            field: '$.previousTerm';
            value: number;
        }
        interface AppendRequestEntriesFieldEvent {
            field: '$.entries';
            value: Uint8Array;
        }
        interface AppendRequestLeaderCommitFieldEvent {
            field: '$.leaderCommit';
            value: number;
        }
        interface AppendRequestRoundFieldEvent {
            field: '$.round';
            value: number;
        }
        interface AppendRequestNextMsFieldEvent {
            field: '$.nextMs';
            value: number;
        }
        function encode(obj: Partial<AppendRequest>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<AppendRequest>): AppendRequest;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<AppendRequest>): Generator<AppendRequestPreviousIndexFieldEvent | AppendRequestPreviousTermFieldEvent | AppendRequestEntriesFieldEvent | AppendRequestLeaderCommitFieldEvent | AppendRequestRoundFieldEvent | AppendRequestNextMsFieldEvent>;
    }
    interface AppendAccepted {
        matchIndex?: number;
        round?: number;
        full?: boolean;
        resting?: boolean;
    }
    namespace AppendAccepted {
        const codec: () => Codec<AppendAccepted>;
        interface AppendAcceptedMatchIndexFieldEvent {
            field: '$.matchIndex';
            value: number;
        }
        interface AppendAcceptedRoundFieldEvent {
            field: '$.round';
            value: number;
        }
        interface AppendAcceptedFullFieldEvent {
            field: '$.full';
            value: boolean;
        }
        interface AppendAcceptedRestingFieldEvent {
            field: '$.resting';
            value: boolean;
        }
        function encode(obj: Partial<AppendAccepted>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<AppendAccepted>): AppendAccepted;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<AppendAccepted>): Generator<AppendAcceptedMatchIndexFieldEvent | AppendAcceptedRoundFieldEvent | AppendAcceptedFullFieldEvent | AppendAcceptedRestingFieldEvent>;
    }
    interface AppendRejected {
        rejectedIndex?: number;
        conflictIndex?: number;
        conflictTerm?: number;
        round?: number;
    }
    namespace AppendRejected {
        const codec: () => Codec<AppendRejected>;
        interface AppendRejectedRejectedIndexFieldEvent {
            field: '$.rejectedIndex';
            value: number;
        }
        interface AppendRejectedConflictIndexFieldEvent {
            field: '$.conflictIndex';
            value: number;
        }
        interface AppendRejectedConflictTermFieldEvent {
            field: '$.conflictTerm';
            value: number;
        }
        interface AppendRejectedRoundFieldEvent {
            field: '$.round';
            value: number;
        }
        function encode(obj: Partial<AppendRejected>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<AppendRejected>): AppendRejected;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<AppendRejected>): Generator<AppendRejectedRejectedIndexFieldEvent | AppendRejectedConflictIndexFieldEvent | AppendRejectedConflictTermFieldEvent | AppendRejectedRoundFieldEvent>;
    }
    interface Propose {
        commands: raftpad.ProposedCommand[];
    }
    namespace Propose {
        const codec: () => Codec<Propose>;
        interface ProposeCommandsSequenceFieldEvent {
            field: '$.commands[].sequence';
            value: number;
            index: number;
        }
        interface ProposeCommandsPayloadFieldEvent {
            field: '$.commands[].payload';
            value: Uint8Array;
            index: number;
        }
        function encode(obj: Partial<Propose>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Propose>): Propose;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Propose>): Generator<ProposeCommandsSequenceFieldEvent | ProposeCommandsPayloadFieldEvent>;
    }
    interface ProposedCommand {
        sequence?: number;
        payload?: Uint8Array;
    }
    namespace ProposedCommand {
        const codec: () => Codec<ProposedCommand>;
        interface ProposedCommandSequenceFieldEvent {
            field: '$.sequence';
            value: number;
        }
        interface ProposedCommandPayloadFieldEvent {
            field: '$.payload';
            value: Uint8Array;
        }
        function encode(obj: Partial<ProposedCommand>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<ProposedCommand>): ProposedCommand;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<ProposedCommand>): Generator<ProposedCommandSequenceFieldEvent | ProposedCommandPayloadFieldEvent>;
    }
    interface ChangeRequest {
        request?: number;
        changes: raftpad.ConfigurationChange[];
    }
    namespace ChangeRequest {
        const codec: () => Codec<ChangeRequest>;
        interface ChangeRequestRequestFieldEvent {
            field: '$.request';
            value: number;
        }
        interface ChangeRequestChangesKindFieldEvent {
            field: '$.changes[].kind';
            value: raftpad.ChangeKind;
            index: number;
        }
        interface ChangeRequestChangesMemberFieldEvent {
            field: '$.changes[].member';
            value: string;
            index: number;
        }
        interface ChangeRequestChangesBecauseFieldEvent {
            field: '$.changes[].because';
            value: raftpad.DemotionCause;
            index: number;
        }
        function encode(obj: Partial<ChangeRequest>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<ChangeRequest>): ChangeRequest;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<ChangeRequest>): Generator<ChangeRequestRequestFieldEvent | ChangeRequestChangesKindFieldEvent | ChangeRequestChangesMemberFieldEvent | ChangeRequestChangesBecauseFieldEvent>;
    }
    enum ChangeRefusal {
        REFUSAL_UNSPECIFIED = "REFUSAL_UNSPECIFIED",
        NOT_LEADER = "NOT_LEADER",
        CHANGE_IN_PROGRESS = "CHANGE_IN_PROGRESS",
        TERM_NOT_YET_COMMITTED = "TERM_NOT_YET_COMMITTED",
        LAST_VOTER = "LAST_VOTER",
        LEADERSHIP_LOST = "LEADERSHIP_LOST",
        TRANSFER_IN_PROGRESS = "TRANSFER_IN_PROGRESS",
        LEARNER_BEHIND = "LEARNER_BEHIND",
        NOT_A_MEMBER = "NOT_A_MEMBER",
        CONTRADICTORY = "CONTRADICTORY",
        TOO_MANY_MEMBERS = "TOO_MANY_MEMBERS"
    }
    namespace ChangeRefusal {
        const codec: () => Codec<ChangeRefusal>;
    }
    interface ChangeResponse {
        request?: number;
        committed?: raftpad.ChangeResponse.Committed;
        already?: raftpad.ChangeResponse.Already;
        refused?: raftpad.ChangeResponse.Refused;
    }
    namespace ChangeResponse {
        interface Committed {
            index?: number;
        }
        namespace Committed {
            const codec: () => Codec<Committed>;
            interface CommittedIndexFieldEvent {
                field: '$.index';
                value: number;
            }
            function encode(obj: Partial<Committed>): Uint8Array;
            function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Committed>): Committed;
            function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Committed>): Generator<CommittedIndexFieldEvent>;
        }
        interface Already {
        }
        namespace Already {
            const codec: () => Codec<Already>;
            function encode(obj: Partial<Already>): Uint8Array;
            function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Already>): Already;
            function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Already>): Generator<{}>;
        }
        interface Refused {
            reason?: raftpad.ChangeRefusal;
        }
        namespace Refused {
            const codec: () => Codec<Refused>;
            interface RefusedReasonFieldEvent {
                field: '$.reason';
                value: raftpad.ChangeRefusal;
            }
            function encode(obj: Partial<Refused>): Uint8Array;
            function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Refused>): Refused;
            function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Refused>): Generator<RefusedReasonFieldEvent>;
        }
        const codec: () => Codec<ChangeResponse>;
        interface ChangeResponseRequestFieldEvent {
            field: '$.request';
            value: number;
        }
        interface ChangeResponseCommittedIndexFieldEvent {
            field: '$.committed.index';
            value: number;
        }
        interface ChangeResponseRefusedReasonFieldEvent {
            field: '$.refused.reason';
            value: raftpad.ChangeRefusal;
        }
        function encode(obj: Partial<ChangeResponse>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<ChangeResponse>): ChangeResponse;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<ChangeResponse>): Generator<ChangeResponseRequestFieldEvent | ChangeResponseCommittedIndexFieldEvent | ChangeResponseRefusedReasonFieldEvent>;
    }
    interface ReadRequest {
        request?: number;
    }
    namespace ReadRequest {
        const codec: () => Codec<ReadRequest>;
        interface ReadRequestRequestFieldEvent {
            field: '$.request';
            value: number;
        }
        function encode(obj: Partial<ReadRequest>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<ReadRequest>): ReadRequest;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<ReadRequest>): Generator<ReadRequestRequestFieldEvent>;
    }
    interface ReadResponse {
        request?: number;
        readIndex?: number;
    }
    namespace ReadResponse {
        const codec: () => Codec<ReadResponse>;
        interface ReadResponseRequestFieldEvent {
            field: '$.request';
            value: number;
        }
        interface ReadResponseReadIndexFieldEvent {
            field: '$.readIndex';
            value: number;
        }
        function encode(obj: Partial<ReadResponse>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<ReadResponse>): ReadResponse;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<ReadResponse>): Generator<ReadResponseRequestFieldEvent | ReadResponseReadIndexFieldEvent>;
    }
    interface JoinRequest {
        peer?: string;
        name?: string;
        addresses: string[];
        via?: string;
        isRepair?: boolean;
        code?: string;
        epoch?: number;
    }
    namespace JoinRequest {
        const codec: () => Codec<JoinRequest>;
        interface JoinRequestPeerFieldEvent {
            field: '$.peer';
            value: string;
        }
        interface JoinRequestNameFieldEvent {
            field: '$.name';
            value: string;
        }
        interface JoinRequestAddressesFieldEvent {
            field: '$.addresses[]';
            index: number;
            value: string;
        }
        interface JoinRequestViaFieldEvent {
            field: '$.via';
            value: string;
        }
        interface JoinRequestIsRepairFieldEvent {
            field: '$.isRepair';
            value: boolean;
        }
        interface JoinRequestCodeFieldEvent {
            field: '$.code';
            value: string;
        }
        interface JoinRequestEpochFieldEvent {
            field: '$.epoch';
            value: number;
        }
        function encode(obj: Partial<JoinRequest>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<JoinRequest>): JoinRequest;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<JoinRequest>): Generator<JoinRequestPeerFieldEvent | JoinRequestNameFieldEvent | JoinRequestAddressesFieldEvent | JoinRequestViaFieldEvent | JoinRequestIsRepairFieldEvent | JoinRequestCodeFieldEvent | JoinRequestEpochFieldEvent>;
    }
    interface JoinWithdrawn {
        peer?: string;
    }
    namespace JoinWithdrawn {
        const codec: () => Codec<JoinWithdrawn>;
        interface JoinWithdrawnPeerFieldEvent {
            field: '$.peer';
            value: string;
        }
        function encode(obj: Partial<JoinWithdrawn>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<JoinWithdrawn>): JoinWithdrawn;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<JoinWithdrawn>): Generator<JoinWithdrawnPeerFieldEvent>;
    }
    interface Progress {
        matches: raftpad.Progress.Match[];
    }
    namespace Progress {
        interface Match {
            member?: string;
            matchIndex?: number;
        }
        namespace Match {
            const codec: () => Codec<Match>;
            interface MatchMemberFieldEvent {
                field: '$.member';
                value: string;
            }
            interface MatchMatchIndexFieldEvent {
                field: '$.matchIndex';
                value: number;
            }
            function encode(obj: Partial<Match>): Uint8Array;
            function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Match>): Match;
            function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Match>): Generator<MatchMemberFieldEvent | MatchMatchIndexFieldEvent>;
        }
        const codec: () => Codec<Progress>;
        interface ProgressMatchesMemberFieldEvent {
            field: '$.matches[].member';
            value: string;
            index: number;
        }
        interface ProgressMatchesMatchIndexFieldEvent {
            field: '$.matches[].matchIndex';
            value: number;
            index: number;
        }
        function encode(obj: Partial<Progress>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Progress>): Progress;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Progress>): Generator<ProgressMatchesMemberFieldEvent | ProgressMatchesMatchIndexFieldEvent>;
    }
    interface Membership {
        configurationIndex?: number;
        members: raftpad.KnownMember[];
    }
    namespace Membership {
        const codec: () => Codec<Membership>;
        interface MembershipConfigurationIndexFieldEvent {
            field: '$.configurationIndex';
            value: number;
        }
        interface MembershipMembersMemberFieldEvent {
            field: '$.members[].member';
            value: string;
            index: number;
        }
        interface MembershipMembersNameFieldEvent {
            field: '$.members[].name';
            value: string;
            index: number;
        }
        interface MembershipMembersAddressesFieldEvent {
            field: '$.members[].addresses[]';
            index: number;
            value: string;
        }
        function encode(obj: Partial<Membership>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Membership>): Membership;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Membership>): Generator<MembershipConfigurationIndexFieldEvent | MembershipMembersMemberFieldEvent | MembershipMembersNameFieldEvent | MembershipMembersAddressesFieldEvent>;
    }
    interface SignedAdmission {
        member?: string;
        approver?: string;
        index?: number;
        signature?: Uint8Array;
    }
    namespace SignedAdmission {
        const codec: () => Codec<SignedAdmission>;
        interface SignedAdmissionMemberFieldEvent {
            field: '$.member';
            value: string;
        }
        interface SignedAdmissionApproverFieldEvent {
            field: '$.approver';
            value: string;
        }
        interface SignedAdmissionIndexFieldEvent {
            field: '$.index';
            value: number;
        }
        interface SignedAdmissionSignatureFieldEvent {
            field: '$.signature';
            value: Uint8Array;
        }
        function encode(obj: Partial<SignedAdmission>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<SignedAdmission>): SignedAdmission;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<SignedAdmission>): Generator<SignedAdmissionMemberFieldEvent | SignedAdmissionApproverFieldEvent | SignedAdmissionIndexFieldEvent | SignedAdmissionSignatureFieldEvent>;
    }
    interface SignedAdmissions {
        admissions: raftpad.SignedAdmission[];
    }
    namespace SignedAdmissions {
        const codec: () => Codec<SignedAdmissions>;
        interface SignedAdmissionsAdmissionsMemberFieldEvent {
            field: '$.admissions[].member';
            value: string;
            index: number;
        }
        interface SignedAdmissionsAdmissionsApproverFieldEvent {
            field: '$.admissions[].approver';
            value: string;
            index: number;
        }
        interface SignedAdmissionsAdmissionsIndexFieldEvent {
            field: '$.admissions[].index';
            value: number;
            index: number;
        }
        interface SignedAdmissionsAdmissionsSignatureFieldEvent {
            field: '$.admissions[].signature';
            value: Uint8Array;
            index: number;
        }
        function encode(obj: Partial<SignedAdmissions>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<SignedAdmissions>): SignedAdmissions;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<SignedAdmissions>): Generator<SignedAdmissionsAdmissionsMemberFieldEvent | SignedAdmissionsAdmissionsApproverFieldEvent | SignedAdmissionsAdmissionsIndexFieldEvent | SignedAdmissionsAdmissionsSignatureFieldEvent>;
    }
    interface KnownMember {
        member?: string;
        name?: string;
        addresses: string[];
    }
    namespace KnownMember {
        const codec: () => Codec<KnownMember>;
        interface KnownMemberMemberFieldEvent {
            field: '$.member';
            value: string;
        }
        interface KnownMemberNameFieldEvent {
            field: '$.name';
            value: string;
        }
        interface KnownMemberAddressesFieldEvent {
            field: '$.addresses[]';
            index: number;
            value: string;
        }
        function encode(obj: Partial<KnownMember>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<KnownMember>): KnownMember;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<KnownMember>): Generator<KnownMemberMemberFieldEvent | KnownMemberNameFieldEvent | KnownMemberAddressesFieldEvent>;
    }
    interface SnapshotWanted {
        request?: number;
        atLeast?: number;
    }
    namespace SnapshotWanted {
        const codec: () => Codec<SnapshotWanted>;
        interface SnapshotWantedRequestFieldEvent {
            field: '$.request';
            value: number;
        }
        interface SnapshotWantedAtLeastFieldEvent {
            field: '$.atLeast';
            value: number;
        }
        function encode(obj: Partial<SnapshotWanted>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<SnapshotWanted>): SnapshotWanted;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<SnapshotWanted>): Generator<SnapshotWantedRequestFieldEvent | SnapshotWantedAtLeastFieldEvent>;
    }
    enum DiskState {
        DISK_UNSPECIFIED = "DISK_UNSPECIFIED",
        DISK_OK = "DISK_OK",
        DISK_LOW = "DISK_LOW",
        DISK_FULL = "DISK_FULL"
    }
    namespace DiskState {
        const codec: () => Codec<DiskState>;
    }
    interface Start {
        session?: number;
        proof?: string;
    }
    namespace Start {
        const codec: () => Codec<Start>;
        interface StartSessionFieldEvent {
            field: '$.session';
            value: number;
        }
        interface StartProofFieldEvent {
            field: '$.proof';
            value: string;
        }
        function encode(obj: Partial<Start>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Start>): Start;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Start>): Generator<StartSessionFieldEvent | StartProofFieldEvent>;
    }
    interface StartKnown {
        latest?: raftpad.Start;
        isPair?: boolean;
    }
    namespace StartKnown {
        const codec: () => Codec<StartKnown>;
        interface StartKnownLatestSessionFieldEvent {
            field: '$.latest.session';
            value: number;
        }
        interface StartKnownLatestProofFieldEvent {
            field: '$.latest.proof';
            value: string;
        }
        interface StartKnownIsPairFieldEvent {
            field: '$.isPair';
            value: boolean;
        }
        function encode(obj: Partial<StartKnown>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<StartKnown>): StartKnown;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<StartKnown>): Generator<StartKnownLatestSessionFieldEvent | StartKnownLatestProofFieldEvent | StartKnownIsPairFieldEvent>;
    }
    interface Condition {
        disk?: raftpad.DiskState;
    }
    namespace Condition {
        const codec: () => Codec<Condition>;
        interface ConditionDiskFieldEvent {
            field: '$.disk';
            value: raftpad.DiskState;
        }
        function encode(obj: Partial<Condition>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Condition>): Condition;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Condition>): Generator<ConditionDiskFieldEvent>;
    }
    interface Removed {
        by?: string;
        atMs?: number;
        index?: number;
    }
    namespace Removed {
        const codec: () => Codec<Removed>;
        interface RemovedByFieldEvent {
            field: '$.by';
            value: string;
        }
        interface RemovedAtMsFieldEvent {
            field: '$.atMs';
            value: number;
        }
        interface RemovedIndexFieldEvent {
            field: '$.index';
            value: number;
        }
        function encode(obj: Partial<Removed>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Removed>): Removed;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Removed>): Generator<RemovedByFieldEvent | RemovedAtMsFieldEvent | RemovedIndexFieldEvent>;
    }
    interface HelloInfo {
        appVersion?: string;
        name?: string;
        cluster?: raftpad.HelloInfo.Cluster;
        addresses: string[];
        admissions: raftpad.SignedAdmission[];
        stranger?: raftpad.HelloInfo.Stranger;
        member?: raftpad.HelloInfo.Member;
        removed?: raftpad.Removed;
    }
    namespace HelloInfo {
        interface Cluster {
            id?: string;
            name?: string;
            memberCount?: number;
            epoch?: number;
            recovery?: raftpad.HelloInfo.Recovery;
            featureLevel?: number;
            people: raftpad.HelloInfo.Person[];
        }
        namespace Cluster {
            const codec: () => Codec<Cluster>;
            interface ClusterIdFieldEvent {
                field: '$.id';
                value: string;
            }
            interface ClusterNameFieldEvent {
                field: '$.name';
                value: string;
            }
            interface ClusterMemberCountFieldEvent {
                field: '$.memberCount';
                value: number;
            }
            interface ClusterEpochFieldEvent {
                field: '$.epoch';
                value: number;
            }
            interface ClusterRecoveryBeforeFieldEvent {
                field: '$.recovery.before[]';
                index: number;
                value: number;
            }
            interface ClusterRecoveryByFieldEvent {
                field: '$.recovery.by';
                value: string;
            }
            interface ClusterRecoveryAtMsFieldEvent {
                field: '$.recovery.atMs';
                value: number;
            }
            interface ClusterFeatureLevelFieldEvent {
                field: '$.featureLevel';
                value: number;
            }
            interface ClusterPeopleNameFieldEvent {
                field: '$.people[].name';
                value: string;
                index: number;
            }
            interface ClusterPeopleColorFieldEvent {
                field: '$.people[].color';
                value: number;
                index: number;
            }
            function encode(obj: Partial<Cluster>): Uint8Array;
            function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Cluster>): Cluster;
            function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Cluster>): Generator<ClusterIdFieldEvent | ClusterNameFieldEvent | ClusterMemberCountFieldEvent | ClusterEpochFieldEvent | ClusterRecoveryBeforeFieldEvent | ClusterRecoveryByFieldEvent | ClusterRecoveryAtMsFieldEvent | ClusterFeatureLevelFieldEvent | ClusterPeopleNameFieldEvent | ClusterPeopleColorFieldEvent>;
        }
        interface Person {
            name?: string;
            color?: number;
        }
        namespace Person {
            const codec: () => Codec<Person>;
            interface PersonNameFieldEvent {
                field: '$.name';
                value: string;
            }
            interface PersonColorFieldEvent {
                field: '$.color';
                value: number;
            }
            function encode(obj: Partial<Person>): Uint8Array;
            function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Person>): Person;
            function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Person>): Generator<PersonNameFieldEvent | PersonColorFieldEvent>;
        }
        interface Recovery {
            before: number[];
            by?: string;
            atMs?: number;
        }
        namespace Recovery {
            const codec: () => Codec<Recovery>;
            interface RecoveryBeforeFieldEvent {
                field: '$.before[]';
                index: number;
                value: number;
            }
            interface RecoveryByFieldEvent {
                field: '$.by';
                value: string;
            }
            interface RecoveryAtMsFieldEvent {
                field: '$.atMs';
                value: number;
            }
            function encode(obj: Partial<Recovery>): Uint8Array;
            function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Recovery>): Recovery;
            function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Recovery>): Generator<RecoveryBeforeFieldEvent | RecoveryByFieldEvent | RecoveryAtMsFieldEvent>;
        }
        interface Stranger {
        }
        namespace Stranger {
            const codec: () => Codec<Stranger>;
            function encode(obj: Partial<Stranger>): Uint8Array;
            function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Stranger>): Stranger;
            function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Stranger>): Generator<{}>;
        }
        interface Member {
        }
        namespace Member {
            const codec: () => Codec<Member>;
            function encode(obj: Partial<Member>): Uint8Array;
            function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Member>): Member;
            function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Member>): Generator<{}>;
        }
        const codec: () => Codec<HelloInfo>;
        interface HelloInfoAppVersionFieldEvent {
            field: '$.appVersion';
            value: string;
        }
        interface HelloInfoNameFieldEvent {
            field: '$.name';
            value: string;
        }
        interface HelloInfoClusterIdFieldEvent {
            field: '$.cluster.id';
            value: string;
        }
        interface HelloInfoClusterNameFieldEvent {
            field: '$.cluster.name';
            value: string;
        }
        interface HelloInfoClusterMemberCountFieldEvent {
            field: '$.cluster.memberCount';
            value: number;
        }
        interface HelloInfoClusterEpochFieldEvent {
            field: '$.cluster.epoch';
            value: number;
        }
        interface HelloInfoClusterRecoveryBeforeFieldEvent {
            field: '$.cluster.recovery.before[]';
            index: number;
            value: number;
        }
        interface HelloInfoClusterRecoveryByFieldEvent {
            field: '$.cluster.recovery.by';
            value: string;
        }
        interface HelloInfoClusterRecoveryAtMsFieldEvent {
            field: '$.cluster.recovery.atMs';
            value: number;
        }
        interface HelloInfoClusterFeatureLevelFieldEvent {
            field: '$.cluster.featureLevel';
            value: number;
        }
        interface HelloInfoClusterPeopleNameFieldEvent {
            field: '$.cluster.people[].name';
            value: string;
            index: number;
        }
        interface HelloInfoClusterPeopleColorFieldEvent {
            field: '$.cluster.people[].color';
            value: number;
            index: number;
        }
        interface HelloInfoAddressesFieldEvent {
            field: '$.addresses[]';
            index: number;
            value: string;
        }
        interface HelloInfoAdmissionsMemberFieldEvent {
            field: '$.admissions[].member';
            value: string;
            index: number;
        }
        interface HelloInfoAdmissionsApproverFieldEvent {
            field: '$.admissions[].approver';
            value: string;
            index: number;
        }
        interface HelloInfoAdmissionsIndexFieldEvent {
            field: '$.admissions[].index';
            value: number;
            index: number;
        }
        interface HelloInfoAdmissionsSignatureFieldEvent {
            field: '$.admissions[].signature';
            value: Uint8Array;
            index: number;
        }
        interface HelloInfoRemovedByFieldEvent {
            field: '$.removed.by';
            value: string;
        }
        interface HelloInfoRemovedAtMsFieldEvent {
            field: '$.removed.atMs';
            value: number;
        }
        interface HelloInfoRemovedIndexFieldEvent {
            field: '$.removed.index';
            value: number;
        }
        function encode(obj: Partial<HelloInfo>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<HelloInfo>): HelloInfo;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<HelloInfo>): Generator<HelloInfoAppVersionFieldEvent | HelloInfoNameFieldEvent | HelloInfoClusterIdFieldEvent | HelloInfoClusterNameFieldEvent | HelloInfoClusterMemberCountFieldEvent | HelloInfoClusterEpochFieldEvent | HelloInfoClusterRecoveryBeforeFieldEvent | HelloInfoClusterRecoveryByFieldEvent | HelloInfoClusterRecoveryAtMsFieldEvent | HelloInfoClusterFeatureLevelFieldEvent | HelloInfoClusterPeopleNameFieldEvent | HelloInfoClusterPeopleColorFieldEvent | HelloInfoAddressesFieldEvent | HelloInfoAdmissionsMemberFieldEvent | HelloInfoAdmissionsApproverFieldEvent | HelloInfoAdmissionsIndexFieldEvent | HelloInfoAdmissionsSignatureFieldEvent | HelloInfoRemovedByFieldEvent | HelloInfoRemovedAtMsFieldEvent | HelloInfoRemovedIndexFieldEvent>;
    }
    interface JoinAsk {
        clusterId?: string;
        name?: string;
        addresses: string[];
        isRepair?: boolean;
        commitment?: Uint8Array;
        epoch?: number;
    }
    namespace JoinAsk {
        const codec: () => Codec<JoinAsk>;
        interface JoinAskClusterIdFieldEvent {
            field: '$.clusterId';
            value: string;
        }
        interface JoinAskNameFieldEvent {
            field: '$.name';
            value: string;
        }
        interface JoinAskAddressesFieldEvent {
            field: '$.addresses[]';
            index: number;
            value: string;
        }
        interface JoinAskIsRepairFieldEvent {
            field: '$.isRepair';
            value: boolean;
        }
        interface JoinAskCommitmentFieldEvent {
            field: '$.commitment';
            value: Uint8Array;
        }
        interface JoinAskEpochFieldEvent {
            field: '$.epoch';
            value: number;
        }
        function encode(obj: Partial<JoinAsk>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<JoinAsk>): JoinAsk;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<JoinAsk>): Generator<JoinAskClusterIdFieldEvent | JoinAskNameFieldEvent | JoinAskAddressesFieldEvent | JoinAskIsRepairFieldEvent | JoinAskCommitmentFieldEvent | JoinAskEpochFieldEvent>;
    }
    interface JoinReveal {
        nonce?: Uint8Array;
    }
    namespace JoinReveal {
        const codec: () => Codec<JoinReveal>;
        interface JoinRevealNonceFieldEvent {
            field: '$.nonce';
            value: Uint8Array;
        }
        function encode(obj: Partial<JoinReveal>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<JoinReveal>): JoinReveal;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<JoinReveal>): Generator<JoinRevealNonceFieldEvent>;
    }
    interface JoinReply {
        commitment?: Uint8Array;
        nonce?: Uint8Array;
        answer?: raftpad.JoinAnswer;
    }
    namespace JoinReply {
        const codec: () => Codec<JoinReply>;
        interface JoinReplyCommitmentFieldEvent {
            field: '$.commitment';
            value: Uint8Array;
        }
        interface JoinReplyNonceFieldEvent {
            field: '$.nonce';
            value: Uint8Array;
        }
        interface JoinReplyAnswerApprovedClusterIdFieldEvent {
            field: '$.answer.approved.clusterId';
            value: string;
        }
        interface JoinReplyAnswerApprovedClusterNameFieldEvent {
            field: '$.answer.approved.clusterName';
            value: string;
        }
        interface JoinReplyAnswerApprovedMembersMemberFieldEvent {
            field: '$.answer.approved.members[].member';
            value: string;
            index: number;
        }
        interface JoinReplyAnswerApprovedMembersNameFieldEvent {
            field: '$.answer.approved.members[].name';
            value: string;
            index: number;
        }
        interface JoinReplyAnswerApprovedMembersAddressesFieldEvent {
            field: '$.answer.approved.members[].addresses[]';
            index: number;
            value: string;
        }
        interface JoinReplyAnswerApprovedConfigurationIndexFieldEvent {
            field: '$.answer.approved.configurationIndex';
            value: number;
        }
        interface JoinReplyAnswerApprovedTermFieldEvent {
            field: '$.answer.approved.term';
            value: number;
        }
        interface JoinReplyAnswerApprovedEpochFieldEvent {
            field: '$.answer.approved.epoch';
            value: number;
        }
        interface JoinReplyAnswerRefusedByFieldEvent {
            field: '$.answer.refused.by';
            value: string;
        }
        interface JoinReplyAnswerUnavailableReasonFieldEvent {
            field: '$.answer.unavailable.reason';
            value: raftpad.JoinUnavailable;
        }
        interface JoinReplyAnswerRemovedByFieldEvent {
            field: '$.answer.removed.by';
            value: string;
        }
        interface JoinReplyAnswerRemovedAtMsFieldEvent {
            field: '$.answer.removed.atMs';
            value: number;
        }
        interface JoinReplyAnswerRemovedIndexFieldEvent {
            field: '$.answer.removed.index';
            value: number;
        }
        function encode(obj: Partial<JoinReply>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<JoinReply>): JoinReply;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<JoinReply>): Generator<JoinReplyCommitmentFieldEvent | JoinReplyNonceFieldEvent | JoinReplyAnswerApprovedClusterIdFieldEvent | JoinReplyAnswerApprovedClusterNameFieldEvent | JoinReplyAnswerApprovedMembersMemberFieldEvent | JoinReplyAnswerApprovedMembersNameFieldEvent | JoinReplyAnswerApprovedMembersAddressesFieldEvent | JoinReplyAnswerApprovedConfigurationIndexFieldEvent | JoinReplyAnswerApprovedTermFieldEvent | JoinReplyAnswerApprovedEpochFieldEvent | JoinReplyAnswerRefusedByFieldEvent | JoinReplyAnswerUnavailableReasonFieldEvent | JoinReplyAnswerRemovedByFieldEvent | JoinReplyAnswerRemovedAtMsFieldEvent | JoinReplyAnswerRemovedIndexFieldEvent>;
    }
    enum JoinUnavailable {
        UNAVAILABLE_UNSPECIFIED = "UNAVAILABLE_UNSPECIFIED",
        NO_CLUSTER = "NO_CLUSTER",
        OTHER_CLUSTER = "OTHER_CLUSTER",
        BUSY = "BUSY",
        TIMED_OUT = "TIMED_OUT",
        NO_MAJORITY = "NO_MAJORITY",
        OTHER_EPOCH = "OTHER_EPOCH"
    }
    namespace JoinUnavailable {
        const codec: () => Codec<JoinUnavailable>;
    }
    interface JoinAnswer {
        approved?: raftpad.JoinAnswer.Approved;
        refused?: raftpad.JoinAnswer.Refused;
        unavailable?: raftpad.JoinAnswer.Unavailable;
        removed?: raftpad.Removed;
    }
    namespace JoinAnswer {
        interface Approved {
            clusterId?: string;
            clusterName?: string;
            members: raftpad.KnownMember[];
            configurationIndex?: number;
            term?: number;
            epoch?: number;
        }
        namespace Approved {
            const codec: () => Codec<Approved>;
            interface ApprovedClusterIdFieldEvent {
                field: '$.clusterId';
                value: string;
            }
            interface ApprovedClusterNameFieldEvent {
                field: '$.clusterName';
                value: string;
            }
            interface ApprovedMembersMemberFieldEvent {
                field: '$.members[].member';
                value: string;
                index: number;
            }
            interface ApprovedMembersNameFieldEvent {
                field: '$.members[].name';
                value: string;
                index: number;
            }
            interface ApprovedMembersAddressesFieldEvent {
                field: '$.members[].addresses[]';
                index: number;
                value: string;
            }
            interface ApprovedConfigurationIndexFieldEvent {
                field: '$.configurationIndex';
                value: number;
            }
            interface ApprovedTermFieldEvent {
                field: '$.term';
                value: number;
            }
            interface ApprovedEpochFieldEvent {
                field: '$.epoch';
                value: number;
            }
            function encode(obj: Partial<Approved>): Uint8Array;
            function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Approved>): Approved;
            function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Approved>): Generator<ApprovedClusterIdFieldEvent | ApprovedClusterNameFieldEvent | ApprovedMembersMemberFieldEvent | ApprovedMembersNameFieldEvent | ApprovedMembersAddressesFieldEvent | ApprovedConfigurationIndexFieldEvent | ApprovedTermFieldEvent | ApprovedEpochFieldEvent>;
        }
        interface Refused {
            by?: string;
        }
        namespace Refused {
            const codec: () => Codec<Refused>;
            interface RefusedByFieldEvent {
                field: '$.by';
                value: string;
            }
            function encode(obj: Partial<Refused>): Uint8Array;
            function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Refused>): Refused;
            function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Refused>): Generator<RefusedByFieldEvent>;
        }
        interface Unavailable {
            reason?: raftpad.JoinUnavailable;
        }
        namespace Unavailable {
            const codec: () => Codec<Unavailable>;
            interface UnavailableReasonFieldEvent {
                field: '$.reason';
                value: raftpad.JoinUnavailable;
            }
            function encode(obj: Partial<Unavailable>): Uint8Array;
            function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Unavailable>): Unavailable;
            function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Unavailable>): Generator<UnavailableReasonFieldEvent>;
        }
        const codec: () => Codec<JoinAnswer>;
        interface JoinAnswerApprovedClusterIdFieldEvent {
            field: '$.approved.clusterId';
            value: string;
        }
        interface JoinAnswerApprovedClusterNameFieldEvent {
            field: '$.approved.clusterName';
            value: string;
        }
        interface JoinAnswerApprovedMembersMemberFieldEvent {
            field: '$.approved.members[].member';
            value: string;
            index: number;
        }
        interface JoinAnswerApprovedMembersNameFieldEvent {
            field: '$.approved.members[].name';
            value: string;
            index: number;
        }
        interface JoinAnswerApprovedMembersAddressesFieldEvent {
            field: '$.approved.members[].addresses[]';
            index: number;
            value: string;
        }
        interface JoinAnswerApprovedConfigurationIndexFieldEvent {
            field: '$.approved.configurationIndex';
            value: number;
        }
        interface JoinAnswerApprovedTermFieldEvent {
            field: '$.approved.term';
            value: number;
        }
        interface JoinAnswerApprovedEpochFieldEvent {
            field: '$.approved.epoch';
            value: number;
        }
        interface JoinAnswerRefusedByFieldEvent {
            field: '$.refused.by';
            value: string;
        }
        interface JoinAnswerUnavailableReasonFieldEvent {
            field: '$.unavailable.reason';
            value: raftpad.JoinUnavailable;
        }
        interface JoinAnswerRemovedByFieldEvent {
            field: '$.removed.by';
            value: string;
        }
        interface JoinAnswerRemovedAtMsFieldEvent {
            field: '$.removed.atMs';
            value: number;
        }
        interface JoinAnswerRemovedIndexFieldEvent {
            field: '$.removed.index';
            value: number;
        }
        function encode(obj: Partial<JoinAnswer>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<JoinAnswer>): JoinAnswer;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<JoinAnswer>): Generator<JoinAnswerApprovedClusterIdFieldEvent | JoinAnswerApprovedClusterNameFieldEvent | JoinAnswerApprovedMembersMemberFieldEvent | JoinAnswerApprovedMembersNameFieldEvent | JoinAnswerApprovedMembersAddressesFieldEvent | JoinAnswerApprovedConfigurationIndexFieldEvent | JoinAnswerApprovedTermFieldEvent | JoinAnswerApprovedEpochFieldEvent | JoinAnswerRefusedByFieldEvent | JoinAnswerUnavailableReasonFieldEvent | JoinAnswerRemovedByFieldEvent | JoinAnswerRemovedAtMsFieldEvent | JoinAnswerRemovedIndexFieldEvent>;
    }
    interface InviteAsk {
        hello?: raftpad.InviteAsk.Hello;
        proof?: raftpad.InviteAsk.Proof;
    }
    namespace InviteAsk {
        interface Hello {
            invite?: Uint8Array;
            nonce?: Uint8Array;
        }
        namespace Hello {
            const codec: () => Codec<Hello>;
            interface HelloInviteFieldEvent {
                field: '$.invite';
                value: Uint8Array;
            }
            interface HelloNonceFieldEvent {
                field: '$.nonce';
                value: Uint8Array;
            }
            function encode(obj: Partial<Hello>): Uint8Array;
            function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Hello>): Hello;
            function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Hello>): Generator<HelloInviteFieldEvent | HelloNonceFieldEvent>;
        }
        interface Proof {
            signature?: Uint8Array;
            name?: string;
            addresses: string[];
        }
        namespace Proof {
            const codec: () => Codec<Proof>;
            interface ProofSignatureFieldEvent {
                field: '$.signature';
                value: Uint8Array;
            }
            interface ProofNameFieldEvent {
                field: '$.name';
                value: string;
            }
            interface ProofAddressesFieldEvent {
                field: '$.addresses[]';
                index: number;
                value: string;
            }
            function encode(obj: Partial<Proof>): Uint8Array;
            function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Proof>): Proof;
            function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Proof>): Generator<ProofSignatureFieldEvent | ProofNameFieldEvent | ProofAddressesFieldEvent>;
        }
        const codec: () => Codec<InviteAsk>;
        interface InviteAskHelloInviteFieldEvent {
            field: '$.hello.invite';
            value: Uint8Array;
        }
        interface InviteAskHelloNonceFieldEvent {
            field: '$.hello.nonce';
            value: Uint8Array;
        }
        interface InviteAskProofSignatureFieldEvent {
            field: '$.proof.signature';
            value: Uint8Array;
        }
        interface InviteAskProofNameFieldEvent {
            field: '$.proof.name';
            value: string;
        }
        interface InviteAskProofAddressesFieldEvent {
            field: '$.proof.addresses[]';
            index: number;
            value: string;
        }
        function encode(obj: Partial<InviteAsk>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<InviteAsk>): InviteAsk;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<InviteAsk>): Generator<InviteAskHelloInviteFieldEvent | InviteAskHelloNonceFieldEvent | InviteAskProofSignatureFieldEvent | InviteAskProofNameFieldEvent | InviteAskProofAddressesFieldEvent>;
    }
    enum InviteRefusal {
        INVITE_REFUSAL_UNSPECIFIED = "INVITE_REFUSAL_UNSPECIFIED",
        INVITE_BUSY = "INVITE_BUSY",
        INVITE_EXPIRED = "INVITE_EXPIRED",
        INVITE_USED = "INVITE_USED",
        INVITE_REVOKED = "INVITE_REVOKED",
        INVITE_NO_MAJORITY = "INVITE_NO_MAJORITY",
        INVITE_CLUSTER_FULL = "INVITE_CLUSTER_FULL"
    }
    namespace InviteRefusal {
        const codec: () => Codec<InviteRefusal>;
    }
    interface InviteReply {
        challenge?: raftpad.InviteReply.Challenge;
        refused?: raftpad.InviteReply.Refused;
        answer?: Uint8Array;
    }
    namespace InviteReply {
        interface Challenge {
            nonce?: Uint8Array;
            proof?: Uint8Array;
        }
        namespace Challenge {
            const codec: () => Codec<Challenge>;
            interface ChallengeNonceFieldEvent {
                field: '$.nonce';
                value: Uint8Array;
            }
            interface ChallengeProofFieldEvent {
                field: '$.proof';
                value: Uint8Array;
            }
            function encode(obj: Partial<Challenge>): Uint8Array;
            function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Challenge>): Challenge;
            function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Challenge>): Generator<ChallengeNonceFieldEvent | ChallengeProofFieldEvent>;
        }
        interface Refused {
            reason?: raftpad.InviteRefusal;
        }
        namespace Refused {
            const codec: () => Codec<Refused>;
            interface RefusedReasonFieldEvent {
                field: '$.reason';
                value: raftpad.InviteRefusal;
            }
            function encode(obj: Partial<Refused>): Uint8Array;
            function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Refused>): Refused;
            function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Refused>): Generator<RefusedReasonFieldEvent>;
        }
        const codec: () => Codec<InviteReply>;
        interface InviteReplyChallengeNonceFieldEvent {
            field: '$.challenge.nonce';
            value: Uint8Array;
        }
        interface InviteReplyChallengeProofFieldEvent {
            field: '$.challenge.proof';
            value: Uint8Array;
        }
        interface InviteReplyRefusedReasonFieldEvent {
            field: '$.refused.reason';
            value: raftpad.InviteRefusal;
        }
        interface InviteReplyAnswerFieldEvent {
            field: '$.answer';
            value: Uint8Array;
        }
        function encode(obj: Partial<InviteReply>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<InviteReply>): InviteReply;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<InviteReply>): Generator<InviteReplyChallengeNonceFieldEvent | InviteReplyChallengeProofFieldEvent | InviteReplyRefusedReasonFieldEvent | InviteReplyAnswerFieldEvent>;
    }
    interface InviteLink {
        clusterId?: Uint8Array;
        clusterName?: string;
        secret?: Uint8Array;
        inviter?: raftpad.InviteLink.Laptop;
        others: raftpad.InviteLink.Laptop[];
    }
    namespace InviteLink {
        interface Laptop {
            publicKey?: Uint8Array;
            name?: string;
            addresses: Uint8Array[];
        }
        namespace Laptop {
            const codec: () => Codec<Laptop>;
            interface LaptopPublicKeyFieldEvent {
                field: '$.publicKey';
                value: Uint8Array;
            }
            interface LaptopNameFieldEvent {
                field: '$.name';
                value: string;
            }
            interface LaptopAddressesFieldEvent {
                field: '$.addresses[]';
                index: number;
                value: Uint8Array;
            }
            function encode(obj: Partial<Laptop>): Uint8Array;
            function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Laptop>): Laptop;
            function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Laptop>): Generator<LaptopPublicKeyFieldEvent | LaptopNameFieldEvent | LaptopAddressesFieldEvent>;
        }
        const codec: () => Codec<InviteLink>;
        interface InviteLinkClusterIdFieldEvent {
            field: '$.clusterId';
            value: Uint8Array;
        }
        interface InviteLinkClusterNameFieldEvent {
            field: '$.clusterName';
            value: string;
        }
        interface InviteLinkSecretFieldEvent {
            field: '$.secret';
            value: Uint8Array;
        }
        interface InviteLinkInviterPublicKeyFieldEvent {
            field: '$.inviter.publicKey';
            value: Uint8Array;
        }
        interface InviteLinkInviterNameFieldEvent {
            field: '$.inviter.name';
            value: string;
        }
        interface InviteLinkInviterAddressesFieldEvent {
            field: '$.inviter.addresses[]';
            index: number;
            value: Uint8Array;
        }
        interface InviteLinkOthersPublicKeyFieldEvent {
            field: '$.others[].publicKey';
            value: Uint8Array;
            index: number;
        }
        interface InviteLinkOthersNameFieldEvent {
            field: '$.others[].name';
            value: string;
            index: number;
        }
        interface InviteLinkOthersAddressesFieldEvent {
            field: '$.others[].addresses[]';
            index: number;
            value: Uint8Array;
        }
        function encode(obj: Partial<InviteLink>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<InviteLink>): InviteLink;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<InviteLink>): Generator<InviteLinkClusterIdFieldEvent | InviteLinkClusterNameFieldEvent | InviteLinkSecretFieldEvent | InviteLinkInviterPublicKeyFieldEvent | InviteLinkInviterNameFieldEvent | InviteLinkInviterAddressesFieldEvent | InviteLinkOthersPublicKeyFieldEvent | InviteLinkOthersNameFieldEvent | InviteLinkOthersAddressesFieldEvent>;
    }
    interface SnapshotTransfer {
        session?: number;
        index?: number;
        term?: number;
        totalBytes?: number;
        check?: number;
    }
    namespace SnapshotTransfer {
        const codec: () => Codec<SnapshotTransfer>;
        interface SnapshotTransferSessionFieldEvent {
            field: '$.session';
            value: number;
        }
        interface SnapshotTransferIndexFieldEvent {
            field: '$.index';
            value: number;
        }
        interface SnapshotTransferTermFieldEvent {
            field: '$.term';
            value: number;
        }
        interface SnapshotTransferTotalBytesFieldEvent {
            field: '$.totalBytes';
            value: number;
        }
        interface SnapshotTransferCheckFieldEvent {
            field: '$.check';
            value: number;
        }
        function encode(obj: Partial<SnapshotTransfer>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<SnapshotTransfer>): SnapshotTransfer;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<SnapshotTransfer>): Generator<SnapshotTransferSessionFieldEvent | SnapshotTransferIndexFieldEvent | SnapshotTransferTermFieldEvent | SnapshotTransferTotalBytesFieldEvent | SnapshotTransferCheckFieldEvent>;
    }
    interface SnapshotAnswer {
        accepted?: raftpad.SnapshotAnswer.Accepted;
        written?: raftpad.SnapshotAnswer.Written;
        finished?: raftpad.SnapshotAnswer.Finished;
        refused?: raftpad.SnapshotAnswer.Refused;
    }
    namespace SnapshotAnswer {
        interface Accepted {
            offset?: number;
        }
        namespace Accepted {
            const codec: () => Codec<Accepted>;
            interface AcceptedOffsetFieldEvent {
                field: '$.offset';
                value: number;
            }
            function encode(obj: Partial<Accepted>): Uint8Array;
            function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Accepted>): Accepted;
            function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Accepted>): Generator<AcceptedOffsetFieldEvent>;
        }
        interface Written {
            offset?: number;
        }
        namespace Written {
            const codec: () => Codec<Written>;
            interface WrittenOffsetFieldEvent {
                field: '$.offset';
                value: number;
            }
            function encode(obj: Partial<Written>): Uint8Array;
            function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Written>): Written;
            function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Written>): Generator<WrittenOffsetFieldEvent>;
        }
        interface Finished {
        }
        namespace Finished {
            const codec: () => Codec<Finished>;
            function encode(obj: Partial<Finished>): Uint8Array;
            function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Finished>): Finished;
            function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Finished>): Generator<{}>;
        }
        interface Refused {
            reason?: string;
        }
        namespace Refused {
            const codec: () => Codec<Refused>;
            interface RefusedReasonFieldEvent {
                field: '$.reason';
                value: string;
            }
            function encode(obj: Partial<Refused>): Uint8Array;
            function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Refused>): Refused;
            function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Refused>): Generator<RefusedReasonFieldEvent>;
        }
        const codec: () => Codec<SnapshotAnswer>;
        interface SnapshotAnswerAcceptedOffsetFieldEvent {
            field: '$.accepted.offset';
            value: number;
        }
        interface SnapshotAnswerWrittenOffsetFieldEvent {
            field: '$.written.offset';
            value: number;
        }
        interface SnapshotAnswerRefusedReasonFieldEvent {
            field: '$.refused.reason';
            value: string;
        }
        function encode(obj: Partial<SnapshotAnswer>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<SnapshotAnswer>): SnapshotAnswer;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<SnapshotAnswer>): Generator<SnapshotAnswerAcceptedOffsetFieldEvent | SnapshotAnswerWrittenOffsetFieldEvent | SnapshotAnswerRefusedReasonFieldEvent>;
    }
    interface ReachAsk {
        port?: number;
    }
    namespace ReachAsk {
        const codec: () => Codec<ReachAsk>;
        interface ReachAskPortFieldEvent {
            field: '$.port';
            value: number;
        }
        function encode(obj: Partial<ReachAsk>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<ReachAsk>): ReachAsk;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<ReachAsk>): Generator<ReachAskPortFieldEvent>;
    }
    enum ReachOutcome {
        REACH_UNSPECIFIED = "REACH_UNSPECIFIED",
        REACH_CONNECTED = "REACH_CONNECTED",
        REACH_REFUSED = "REACH_REFUSED",
        REACH_NO_ANSWER = "REACH_NO_ANSWER",
        REACH_NO_ROUTE = "REACH_NO_ROUTE",
        REACH_NOT_ALLOWED = "REACH_NOT_ALLOWED",
        REACH_FAILED = "REACH_FAILED",
        REACH_OTHER_PEER = "REACH_OTHER_PEER",
        REACH_BUSY = "REACH_BUSY"
    }
    namespace ReachOutcome {
        const codec: () => Codec<ReachOutcome>;
    }
    interface ReachAnswer {
        outcome?: raftpad.ReachOutcome;
        tookMs?: number;
        host?: string;
    }
    namespace ReachAnswer {
        const codec: () => Codec<ReachAnswer>;
        interface ReachAnswerOutcomeFieldEvent {
            field: '$.outcome';
            value: raftpad.ReachOutcome;
        }
        interface ReachAnswerTookMsFieldEvent {
            field: '$.tookMs';
            value: number;
        }
        interface ReachAnswerHostFieldEvent {
            field: '$.host';
            value: string;
        }
        function encode(obj: Partial<ReachAnswer>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<ReachAnswer>): ReachAnswer;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<ReachAnswer>): Generator<ReachAnswerOutcomeFieldEvent | ReachAnswerTookMsFieldEvent | ReachAnswerHostFieldEvent>;
    }
    interface TraceAsk {
        afterMs?: number;
    }
    namespace TraceAsk {
        const codec: () => Codec<TraceAsk>;
        interface TraceAskAfterMsFieldEvent {
            field: '$.afterMs';
            value: number;
        }
        function encode(obj: Partial<TraceAsk>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<TraceAsk>): TraceAsk;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<TraceAsk>): Generator<TraceAskAfterMsFieldEvent>;
    }
    interface TraceAnswer {
        members: string[];
        events: raftpad.TracedEvent[];
        isPast?: boolean;
        sentAtMs?: number;
        heldMs?: number;
    }
    namespace TraceAnswer {
        const codec: () => Codec<TraceAnswer>;
        interface TraceAnswerMembersFieldEvent {
            field: '$.members[]';
            index: number;
            value: string;
        }
        interface TraceAnswerEventsAtMsFieldEvent {
            field: '$.events[].atMs';
            value: number;
            index: number;
        }
        interface TraceAnswerEventsStateRoleRoleFieldEvent {
            field: '$.events[].state.role.role';
            value: raftpad.TracedRole;
            index: number;
        }
        interface TraceAnswerEventsStateRoleTermFieldEvent {
            field: '$.events[].state.role.term';
            value: number;
            index: number;
        }
        interface TraceAnswerEventsStateRoleLeaderFieldEvent {
            field: '$.events[].state.role.leader';
            value: number;
            index: number;
        }
        interface TraceAnswerEventsStateVotedForFieldEvent {
            field: '$.events[].state.votedFor';
            value: number;
            index: number;
        }
        interface TraceAnswerEventsStateCommitIndexFieldEvent {
            field: '$.events[].state.commitIndex';
            value: number;
            index: number;
        }
        interface TraceAnswerEventsStateLastIndexFieldEvent {
            field: '$.events[].state.lastIndex';
            value: number;
            index: number;
        }
        interface TraceAnswerEventsStateDurableIndexFieldEvent {
            field: '$.events[].state.durableIndex';
            value: number;
            index: number;
        }
        interface TraceAnswerEventsStateSnapshotIndexFieldEvent {
            field: '$.events[].state.snapshotIndex';
            value: number;
            index: number;
        }
        interface TraceAnswerEventsStateGroupIndexFieldEvent {
            field: '$.events[].state.group.index';
            value: number;
            index: number;
        }
        interface TraceAnswerEventsStateGroupVotersFieldEvent {
            field: '$.events[].state.group.voters[]';
            index: number;
            value: number;
        }
        interface TraceAnswerEventsStateGroupVotersOutgoingFieldEvent {
            field: '$.events[].state.group.votersOutgoing[]';
            index: number;
            value: number;
        }
        interface TraceAnswerEventsStateGroupLearnersFieldEvent {
            field: '$.events[].state.group.learners[]';
            index: number;
            value: number;
        }
        interface TraceAnswerEventsStateLogFromFieldEvent {
            field: '$.events[].state.log[].from';
            value: number;
            index: number;
        }
        interface TraceAnswerEventsStateLogToFieldEvent {
            field: '$.events[].state.log[].to';
            value: number;
            index: number;
        }
        interface TraceAnswerEventsStateLogTermFieldEvent {
            field: '$.events[].state.log[].term';
            value: number;
            index: number;
        }
        interface TraceAnswerEventsStateLogKindFieldEvent {
            field: '$.events[].state.log[].kind';
            value: raftpad.TracedEntry;
            index: number;
        }
        interface TraceAnswerEventsRoleRoleFieldEvent {
            field: '$.events[].role.role';
            value: raftpad.TracedRole;
            index: number;
        }
        interface TraceAnswerEventsRoleTermFieldEvent {
            field: '$.events[].role.term';
            value: number;
            index: number;
        }
        interface TraceAnswerEventsRoleLeaderFieldEvent {
            field: '$.events[].role.leader';
            value: number;
            index: number;
        }
        interface TraceAnswerEventsVoteTermFieldEvent {
            field: '$.events[].vote.term';
            value: number;
            index: number;
        }
        interface TraceAnswerEventsVoteCandidateFieldEvent {
            field: '$.events[].vote.candidate';
            value: number;
            index: number;
        }
        interface TraceAnswerEventsVoteGrantedFieldEvent {
            field: '$.events[].vote.granted';
            value: boolean;
            index: number;
        }
        interface TraceAnswerEventsVoteIsPreVoteFieldEvent {
            field: '$.events[].vote.isPreVote';
            value: boolean;
            index: number;
        }
        interface TraceAnswerEventsHeartbeatFieldEvent {
            field: '$.events[].heartbeat';
            value: number;
            index: number;
        }
        interface TraceAnswerEventsSentIdFieldEvent {
            field: '$.events[].sent.id';
            value: number;
            index: number;
        }
        interface TraceAnswerEventsSentToFieldEvent {
            field: '$.events[].sent.to';
            value: number;
            index: number;
        }
        interface TraceAnswerEventsSentKindFieldEvent {
            field: '$.events[].sent.kind';
            value: raftpad.TracedMessage;
            index: number;
        }
        interface TraceAnswerEventsSentTermFieldEvent {
            field: '$.events[].sent.term';
            value: number;
            index: number;
        }
        interface TraceAnswerEventsSentIndexFieldEvent {
            field: '$.events[].sent.index';
            value: number;
            index: number;
        }
        interface TraceAnswerEventsReceivedIdFieldEvent {
            field: '$.events[].received.id';
            value: number;
            index: number;
        }
        interface TraceAnswerEventsReceivedFromFieldEvent {
            field: '$.events[].received.from';
            value: number;
            index: number;
        }
        interface TraceAnswerEventsAppendedFromFieldEvent {
            field: '$.events[].appended.from';
            value: number;
            index: number;
        }
        interface TraceAnswerEventsAppendedToFieldEvent {
            field: '$.events[].appended.to';
            value: number;
            index: number;
        }
        interface TraceAnswerEventsAppendedTermFieldEvent {
            field: '$.events[].appended.term';
            value: number;
            index: number;
        }
        interface TraceAnswerEventsAppendedKindFieldEvent {
            field: '$.events[].appended.kind';
            value: raftpad.TracedEntry;
            index: number;
        }
        interface TraceAnswerEventsTruncatedFieldEvent {
            field: '$.events[].truncated';
            value: number;
            index: number;
        }
        interface TraceAnswerEventsStoredIndexFieldEvent {
            field: '$.events[].stored.index';
            value: number;
            index: number;
        }
        interface TraceAnswerEventsStoredTookMsFieldEvent {
            field: '$.events[].stored.tookMs';
            value: number;
            index: number;
        }
        interface TraceAnswerEventsCommittedFieldEvent {
            field: '$.events[].committed';
            value: number;
            index: number;
        }
        interface TraceAnswerEventsGroupIndexFieldEvent {
            field: '$.events[].group.index';
            value: number;
            index: number;
        }
        interface TraceAnswerEventsGroupVotersFieldEvent {
            field: '$.events[].group.voters[]';
            index: number;
            value: number;
        }
        interface TraceAnswerEventsGroupVotersOutgoingFieldEvent {
            field: '$.events[].group.votersOutgoing[]';
            index: number;
            value: number;
        }
        interface TraceAnswerEventsGroupLearnersFieldEvent {
            field: '$.events[].group.learners[]';
            index: number;
            value: number;
        }
        interface TraceAnswerEventsTransferFieldEvent {
            field: '$.events[].transfer';
            value: number;
            index: number;
        }
        interface TraceAnswerEventsSnapshotTakenFieldEvent {
            field: '$.events[].snapshotTaken';
            value: number;
            index: number;
        }
        interface TraceAnswerEventsSnapshotInstalledFieldEvent {
            field: '$.events[].snapshotInstalled';
            value: number;
            index: number;
        }
        interface TraceAnswerEventsSnapshotSentIndexFieldEvent {
            field: '$.events[].snapshotSent.index';
            value: number;
            index: number;
        }
        interface TraceAnswerEventsSnapshotSentToFieldEvent {
            field: '$.events[].snapshotSent.to';
            value: number;
            index: number;
        }
        interface TraceAnswerEventsSteppedDownFieldEvent {
            field: '$.events[].steppedDown';
            value: raftpad.TracedStepDown;
            index: number;
        }
        interface TraceAnswerIsPastFieldEvent {
            field: '$.isPast';
            value: boolean;
        }
        interface TraceAnswerSentAtMsFieldEvent {
            field: '$.sentAtMs';
            value: number;
        }
        interface TraceAnswerHeldMsFieldEvent {
            field: '$.heldMs';
            value: number;
        }
        function encode(obj: Partial<TraceAnswer>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<TraceAnswer>): TraceAnswer;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<TraceAnswer>): Generator<TraceAnswerMembersFieldEvent | TraceAnswerEventsAtMsFieldEvent | TraceAnswerEventsStateRoleRoleFieldEvent | TraceAnswerEventsStateRoleTermFieldEvent | TraceAnswerEventsStateRoleLeaderFieldEvent | TraceAnswerEventsStateVotedForFieldEvent | TraceAnswerEventsStateCommitIndexFieldEvent | TraceAnswerEventsStateLastIndexFieldEvent | TraceAnswerEventsStateDurableIndexFieldEvent | TraceAnswerEventsStateSnapshotIndexFieldEvent | TraceAnswerEventsStateGroupIndexFieldEvent | TraceAnswerEventsStateGroupVotersFieldEvent | TraceAnswerEventsStateGroupVotersOutgoingFieldEvent | TraceAnswerEventsStateGroupLearnersFieldEvent | TraceAnswerEventsStateLogFromFieldEvent | TraceAnswerEventsStateLogToFieldEvent | TraceAnswerEventsStateLogTermFieldEvent | TraceAnswerEventsStateLogKindFieldEvent | TraceAnswerEventsRoleRoleFieldEvent | TraceAnswerEventsRoleTermFieldEvent | TraceAnswerEventsRoleLeaderFieldEvent | TraceAnswerEventsVoteTermFieldEvent | TraceAnswerEventsVoteCandidateFieldEvent | TraceAnswerEventsVoteGrantedFieldEvent | TraceAnswerEventsVoteIsPreVoteFieldEvent | TraceAnswerEventsHeartbeatFieldEvent | TraceAnswerEventsSentIdFieldEvent | TraceAnswerEventsSentToFieldEvent | TraceAnswerEventsSentKindFieldEvent | TraceAnswerEventsSentTermFieldEvent | TraceAnswerEventsSentIndexFieldEvent | TraceAnswerEventsReceivedIdFieldEvent | TraceAnswerEventsReceivedFromFieldEvent | TraceAnswerEventsAppendedFromFieldEvent | TraceAnswerEventsAppendedToFieldEvent | TraceAnswerEventsAppendedTermFieldEvent | TraceAnswerEventsAppendedKindFieldEvent | TraceAnswerEventsTruncatedFieldEvent | TraceAnswerEventsStoredIndexFieldEvent | TraceAnswerEventsStoredTookMsFieldEvent | TraceAnswerEventsCommittedFieldEvent | TraceAnswerEventsGroupIndexFieldEvent | TraceAnswerEventsGroupVotersFieldEvent | TraceAnswerEventsGroupVotersOutgoingFieldEvent | TraceAnswerEventsGroupLearnersFieldEvent | TraceAnswerEventsTransferFieldEvent | TraceAnswerEventsSnapshotTakenFieldEvent | TraceAnswerEventsSnapshotInstalledFieldEvent | TraceAnswerEventsSnapshotSentIndexFieldEvent | TraceAnswerEventsSnapshotSentToFieldEvent | TraceAnswerEventsSteppedDownFieldEvent | TraceAnswerIsPastFieldEvent | TraceAnswerSentAtMsFieldEvent | TraceAnswerHeldMsFieldEvent>;
    }
    interface TracedEvent {
        atMs?: number;
        state?: raftpad.TracedEvent.State;
        role?: raftpad.TracedEvent.Role;
        vote?: raftpad.TracedEvent.Vote;
        heartbeat?: number;
        sent?: raftpad.TracedEvent.Sent;
        received?: raftpad.TracedEvent.Received;
        appended?: raftpad.TracedEvent.Appended;
        truncated?: number;
        stored?: raftpad.TracedEvent.Stored;
        committed?: number;
        group?: raftpad.TracedEvent.Group;
        transfer?: number;
        snapshotTaken?: number;
        snapshotInstalled?: number;
        snapshotSent?: raftpad.TracedEvent.SnapshotSent;
        steppedDown?: raftpad.TracedStepDown;
    }
    namespace TracedEvent {
        interface Role {
            role?: raftpad.TracedRole;
            term?: number;
            leader?: number;
        }
        namespace Role {
            const codec: () => Codec<Role>;
            interface RoleRoleFieldEvent {
                field: '$.role';
                value: raftpad.TracedRole;
            }
            interface RoleTermFieldEvent {
                field: '$.term';
                value: number;
            }
            interface RoleLeaderFieldEvent {
                field: '$.leader';
                value: number;
            }
            function encode(obj: Partial<Role>): Uint8Array;
            function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Role>): Role;
            function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Role>): Generator<RoleRoleFieldEvent | RoleTermFieldEvent | RoleLeaderFieldEvent>;
        }
        interface Vote {
            term?: number;
            candidate?: number;
            granted?: boolean;
            isPreVote?: boolean;
        }
        namespace Vote {
            const codec: () => Codec<Vote>;
            interface VoteTermFieldEvent {
                field: '$.term';
                value: number;
            }
            interface VoteCandidateFieldEvent {
                field: '$.candidate';
                value: number;
            }
            interface VoteGrantedFieldEvent {
                field: '$.granted';
                value: boolean;
            }
            interface VoteIsPreVoteFieldEvent {
                field: '$.isPreVote';
                value: boolean;
            }
            function encode(obj: Partial<Vote>): Uint8Array;
            function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Vote>): Vote;
            function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Vote>): Generator<VoteTermFieldEvent | VoteCandidateFieldEvent | VoteGrantedFieldEvent | VoteIsPreVoteFieldEvent>;
        }
        interface Group {
            index?: number;
            voters: number[];
            votersOutgoing: number[];
            learners: number[];
        }
        namespace Group {
            const codec: () => Codec<Group>;
            interface GroupIndexFieldEvent {
                field: '$.index';
                value: number;
            }
            interface GroupVotersFieldEvent {
                field: '$.voters[]';
                index: number;
                value: number;
            }
            interface GroupVotersOutgoingFieldEvent {
                field: '$.votersOutgoing[]';
                index: number;
                value: number;
            }
            interface GroupLearnersFieldEvent {
                field: '$.learners[]';
                index: number;
                value: number;
            }
            function encode(obj: Partial<Group>): Uint8Array;
            function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Group>): Group;
            function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Group>): Generator<GroupIndexFieldEvent | GroupVotersFieldEvent | GroupVotersOutgoingFieldEvent | GroupLearnersFieldEvent>;
        }
        interface State {
            role?: raftpad.TracedEvent.Role;
            votedFor?: number;
            commitIndex?: number;
            lastIndex?: number;
            durableIndex?: number;
            snapshotIndex?: number;
            group?: raftpad.TracedEvent.Group;
            log: raftpad.TracedEvent.Appended[];
        }
        namespace State {
            const codec: () => Codec<State>;
            interface StateRoleRoleFieldEvent {
                field: '$.role.role';
                value: raftpad.TracedRole;
            }
            interface StateRoleTermFieldEvent {
                field: '$.role.term';
                value: number;
            }
            interface StateRoleLeaderFieldEvent {
                field: '$.role.leader';
                value: number;
            }
            interface StateVotedForFieldEvent {
                field: '$.votedFor';
                value: number;
            }
            interface StateCommitIndexFieldEvent {
                field: '$.commitIndex';
                value: number;
            }
            interface StateLastIndexFieldEvent {
                field: '$.lastIndex';
                value: number;
            }
            interface StateDurableIndexFieldEvent {
                field: '$.durableIndex';
                value: number;
            }
            interface StateSnapshotIndexFieldEvent {
                field: '$.snapshotIndex';
                value: number;
            }
            interface StateGroupIndexFieldEvent {
                field: '$.group.index';
                value: number;
            }
            interface StateGroupVotersFieldEvent {
                field: '$.group.voters[]';
                index: number;
                value: number;
            }
            interface StateGroupVotersOutgoingFieldEvent {
                field: '$.group.votersOutgoing[]';
                index: number;
                value: number;
            }
            interface StateGroupLearnersFieldEvent {
                field: '$.group.learners[]';
                index: number;
                value: number;
            }
            interface StateLogFromFieldEvent {
                field: '$.log[].from';
                value: number;
                index: number;
            }
            interface StateLogToFieldEvent {
                field: '$.log[].to';
                value: number;
                index: number;
            }
            interface StateLogTermFieldEvent {
                field: '$.log[].term';
                value: number;
                index: number;
            }
            interface StateLogKindFieldEvent {
                field: '$.log[].kind';
                value: raftpad.TracedEntry;
                index: number;
            }
            function encode(obj: Partial<State>): Uint8Array;
            function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<State>): State;
            function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<State>): Generator<StateRoleRoleFieldEvent | StateRoleTermFieldEvent | StateRoleLeaderFieldEvent | StateVotedForFieldEvent | StateCommitIndexFieldEvent | StateLastIndexFieldEvent | StateDurableIndexFieldEvent | StateSnapshotIndexFieldEvent | StateGroupIndexFieldEvent | StateGroupVotersFieldEvent | StateGroupVotersOutgoingFieldEvent | StateGroupLearnersFieldEvent | StateLogFromFieldEvent | StateLogToFieldEvent | StateLogTermFieldEvent | StateLogKindFieldEvent>;
        }
        interface Sent {
            id?: number;
            to?: number;
            kind?: raftpad.TracedMessage;
            term?: number;
            index?: number;
        }
        namespace Sent {
            const codec: () => Codec<Sent>;
            interface SentIdFieldEvent {
                field: '$.id';
                value: number;
            }
            interface SentToFieldEvent {
                field: '$.to';
                value: number;
            }
            interface SentKindFieldEvent {
                field: '$.kind';
                value: raftpad.TracedMessage;
            }
            interface SentTermFieldEvent {
                field: '$.term';
                value: number;
            }
            interface SentIndexFieldEvent {
                field: '$.index';
                value: number;
            }
            function encode(obj: Partial<Sent>): Uint8Array;
            function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Sent>): Sent;
            function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Sent>): Generator<SentIdFieldEvent | SentToFieldEvent | SentKindFieldEvent | SentTermFieldEvent | SentIndexFieldEvent>;
        }
        interface Received {
            id?: number;
            from?: number;
        }
        namespace Received {
            const codec: () => Codec<Received>;
            interface ReceivedIdFieldEvent {
                field: '$.id';
                value: number;
            }
            interface ReceivedFromFieldEvent {
                field: '$.from';
                value: number;
            }
            function encode(obj: Partial<Received>): Uint8Array;
            function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Received>): Received;
            function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Received>): Generator<ReceivedIdFieldEvent | ReceivedFromFieldEvent>;
        }
        interface Appended {
            from?: number;
            to?: number;
            term?: number;
            kind?: raftpad.TracedEntry;
        }
        namespace Appended {
            const codec: () => Codec<Appended>;
            interface AppendedFromFieldEvent {
                field: '$.from';
                value: number;
            }
            interface AppendedToFieldEvent {
                field: '$.to';
                value: number;
            }
            interface AppendedTermFieldEvent {
                field: '$.term';
                value: number;
            }
            interface AppendedKindFieldEvent {
                field: '$.kind';
                value: raftpad.TracedEntry;
            }
            function encode(obj: Partial<Appended>): Uint8Array;
            function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Appended>): Appended;
            function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Appended>): Generator<AppendedFromFieldEvent | AppendedToFieldEvent | AppendedTermFieldEvent | AppendedKindFieldEvent>;
        }
        interface Stored {
            index?: number;
            tookMs?: number;
        }
        namespace Stored {
            const codec: () => Codec<Stored>;
            interface StoredIndexFieldEvent {
                field: '$.index';
                value: number;
            }
            interface StoredTookMsFieldEvent {
                field: '$.tookMs';
                value: number;
            }
            function encode(obj: Partial<Stored>): Uint8Array;
            function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Stored>): Stored;
            function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Stored>): Generator<StoredIndexFieldEvent | StoredTookMsFieldEvent>;
        }
        interface SnapshotSent {
            index?: number;
            to?: number;
        }
        namespace SnapshotSent {
            const codec: () => Codec<SnapshotSent>;
            interface SnapshotSentIndexFieldEvent {
                field: '$.index';
                value: number;
            }
            interface SnapshotSentToFieldEvent {
                field: '$.to';
                value: number;
            }
            function encode(obj: Partial<SnapshotSent>): Uint8Array;
            function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<SnapshotSent>): SnapshotSent;
            function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<SnapshotSent>): Generator<SnapshotSentIndexFieldEvent | SnapshotSentToFieldEvent>;
        }
        const codec: () => Codec<TracedEvent>;
        interface TracedEventAtMsFieldEvent {
            field: '$.atMs';
            value: number;
        }
        interface TracedEventStateRoleRoleFieldEvent {
            field: '$.state.role.role';
            value: raftpad.TracedRole;
        }
        interface TracedEventStateRoleTermFieldEvent {
            field: '$.state.role.term';
            value: number;
        }
        interface TracedEventStateRoleLeaderFieldEvent {
            field: '$.state.role.leader';
            value: number;
        }
        interface TracedEventStateVotedForFieldEvent {
            field: '$.state.votedFor';
            value: number;
        }
        interface TracedEventStateCommitIndexFieldEvent {
            field: '$.state.commitIndex';
            value: number;
        }
        interface TracedEventStateLastIndexFieldEvent {
            field: '$.state.lastIndex';
            value: number;
        }
        interface TracedEventStateDurableIndexFieldEvent {
            field: '$.state.durableIndex';
            value: number;
        }
        interface TracedEventStateSnapshotIndexFieldEvent {
            field: '$.state.snapshotIndex';
            value: number;
        }
        interface TracedEventStateGroupIndexFieldEvent {
            field: '$.state.group.index';
            value: number;
        }
        interface TracedEventStateGroupVotersFieldEvent {
            field: '$.state.group.voters[]';
            index: number;
            value: number;
        }
        interface TracedEventStateGroupVotersOutgoingFieldEvent {
            field: '$.state.group.votersOutgoing[]';
            index: number;
            value: number;
        }
        interface TracedEventStateGroupLearnersFieldEvent {
            field: '$.state.group.learners[]';
            index: number;
            value: number;
        }
        interface TracedEventStateLogFromFieldEvent {
            field: '$.state.log[].from';
            value: number;
            index: number;
        }
        interface TracedEventStateLogToFieldEvent {
            field: '$.state.log[].to';
            value: number;
            index: number;
        }
        interface TracedEventStateLogTermFieldEvent {
            field: '$.state.log[].term';
            value: number;
            index: number;
        }
        interface TracedEventStateLogKindFieldEvent {
            field: '$.state.log[].kind';
            value: raftpad.TracedEntry;
            index: number;
        }
        interface TracedEventRoleRoleFieldEvent {
            field: '$.role.role';
            value: raftpad.TracedRole;
        }
        interface TracedEventRoleTermFieldEvent {
            field: '$.role.term';
            value: number;
        }
        interface TracedEventRoleLeaderFieldEvent {
            field: '$.role.leader';
            value: number;
        }
        interface TracedEventVoteTermFieldEvent {
            field: '$.vote.term';
            value: number;
        }
        interface TracedEventVoteCandidateFieldEvent {
            field: '$.vote.candidate';
            value: number;
        }
        interface TracedEventVoteGrantedFieldEvent {
            field: '$.vote.granted';
            value: boolean;
        }
        interface TracedEventVoteIsPreVoteFieldEvent {
            field: '$.vote.isPreVote';
            value: boolean;
        }
        interface TracedEventHeartbeatFieldEvent {
            field: '$.heartbeat';
            value: number;
        }
        interface TracedEventSentIdFieldEvent {
            field: '$.sent.id';
            value: number;
        }
        interface TracedEventSentToFieldEvent {
            field: '$.sent.to';
            value: number;
        }
        interface TracedEventSentKindFieldEvent {
            field: '$.sent.kind';
            value: raftpad.TracedMessage;
        }
        interface TracedEventSentTermFieldEvent {
            field: '$.sent.term';
            value: number;
        }
        interface TracedEventSentIndexFieldEvent {
            field: '$.sent.index';
            value: number;
        }
        interface TracedEventReceivedIdFieldEvent {
            field: '$.received.id';
            value: number;
        }
        interface TracedEventReceivedFromFieldEvent {
            field: '$.received.from';
            value: number;
        }
        interface TracedEventAppendedFromFieldEvent {
            field: '$.appended.from';
            value: number;
        }
        interface TracedEventAppendedToFieldEvent {
            field: '$.appended.to';
            value: number;
        }
        interface TracedEventAppendedTermFieldEvent {
            field: '$.appended.term';
            value: number;
        }
        interface TracedEventAppendedKindFieldEvent {
            field: '$.appended.kind';
            value: raftpad.TracedEntry;
        }
        interface TracedEventTruncatedFieldEvent {
            field: '$.truncated';
            value: number;
        }
        interface TracedEventStoredIndexFieldEvent {
            field: '$.stored.index';
            value: number;
        }
        interface TracedEventStoredTookMsFieldEvent {
            field: '$.stored.tookMs';
            value: number;
        }
        interface TracedEventCommittedFieldEvent {
            field: '$.committed';
            value: number;
        }
        interface TracedEventGroupIndexFieldEvent {
            field: '$.group.index';
            value: number;
        }
        interface TracedEventGroupVotersFieldEvent {
            field: '$.group.voters[]';
            index: number;
            value: number;
        }
        interface TracedEventGroupVotersOutgoingFieldEvent {
            field: '$.group.votersOutgoing[]';
            index: number;
            value: number;
        }
        interface TracedEventGroupLearnersFieldEvent {
            field: '$.group.learners[]';
            index: number;
            value: number;
        }
        interface TracedEventTransferFieldEvent {
            field: '$.transfer';
            value: number;
        }
        interface TracedEventSnapshotTakenFieldEvent {
            field: '$.snapshotTaken';
            value: number;
        }
        interface TracedEventSnapshotInstalledFieldEvent {
            field: '$.snapshotInstalled';
            value: number;
        }
        interface TracedEventSnapshotSentIndexFieldEvent {
            field: '$.snapshotSent.index';
            value: number;
        }
        interface TracedEventSnapshotSentToFieldEvent {
            field: '$.snapshotSent.to';
            value: number;
        }
        interface TracedEventSteppedDownFieldEvent {
            field: '$.steppedDown';
            value: raftpad.TracedStepDown;
        }
        function encode(obj: Partial<TracedEvent>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<TracedEvent>): TracedEvent;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<TracedEvent>): Generator<TracedEventAtMsFieldEvent | TracedEventStateRoleRoleFieldEvent | TracedEventStateRoleTermFieldEvent | TracedEventStateRoleLeaderFieldEvent | TracedEventStateVotedForFieldEvent | TracedEventStateCommitIndexFieldEvent | TracedEventStateLastIndexFieldEvent | TracedEventStateDurableIndexFieldEvent | TracedEventStateSnapshotIndexFieldEvent | TracedEventStateGroupIndexFieldEvent | TracedEventStateGroupVotersFieldEvent | TracedEventStateGroupVotersOutgoingFieldEvent | TracedEventStateGroupLearnersFieldEvent | TracedEventStateLogFromFieldEvent | TracedEventStateLogToFieldEvent | TracedEventStateLogTermFieldEvent | TracedEventStateLogKindFieldEvent | TracedEventRoleRoleFieldEvent | TracedEventRoleTermFieldEvent | TracedEventRoleLeaderFieldEvent | TracedEventVoteTermFieldEvent | TracedEventVoteCandidateFieldEvent | TracedEventVoteGrantedFieldEvent | TracedEventVoteIsPreVoteFieldEvent | TracedEventHeartbeatFieldEvent | TracedEventSentIdFieldEvent | TracedEventSentToFieldEvent | TracedEventSentKindFieldEvent | TracedEventSentTermFieldEvent | TracedEventSentIndexFieldEvent | TracedEventReceivedIdFieldEvent | TracedEventReceivedFromFieldEvent | TracedEventAppendedFromFieldEvent | TracedEventAppendedToFieldEvent | TracedEventAppendedTermFieldEvent | TracedEventAppendedKindFieldEvent | TracedEventTruncatedFieldEvent | TracedEventStoredIndexFieldEvent | TracedEventStoredTookMsFieldEvent | TracedEventCommittedFieldEvent | TracedEventGroupIndexFieldEvent | TracedEventGroupVotersFieldEvent | TracedEventGroupVotersOutgoingFieldEvent | TracedEventGroupLearnersFieldEvent | TracedEventTransferFieldEvent | TracedEventSnapshotTakenFieldEvent | TracedEventSnapshotInstalledFieldEvent | TracedEventSnapshotSentIndexFieldEvent | TracedEventSnapshotSentToFieldEvent | TracedEventSteppedDownFieldEvent>;
    }
    enum TracedRole {
        TRACED_ROLE_UNSPECIFIED = "TRACED_ROLE_UNSPECIFIED",
        TRACED_FOLLOWER = "TRACED_FOLLOWER",
        TRACED_PRE_CANDIDATE = "TRACED_PRE_CANDIDATE",
        TRACED_CANDIDATE = "TRACED_CANDIDATE",
        TRACED_LEADER = "TRACED_LEADER"
    }
    namespace TracedRole {
        const codec: () => Codec<TracedRole>;
    }
    enum TracedEntry {
        TRACED_ENTRY_UNSPECIFIED = "TRACED_ENTRY_UNSPECIFIED",
        TRACED_COMMAND_ENTRY = "TRACED_COMMAND_ENTRY",
        TRACED_NO_OP = "TRACED_NO_OP",
        TRACED_CONFIGURATION = "TRACED_CONFIGURATION"
    }
    namespace TracedEntry {
        const codec: () => Codec<TracedEntry>;
    }
    enum TracedMessage {
        TRACED_MESSAGE_UNSPECIFIED = "TRACED_MESSAGE_UNSPECIFIED",
        TRACED_ENTRIES = "TRACED_ENTRIES",
        TRACED_STORED = "TRACED_STORED",
        TRACED_CONFLICT = "TRACED_CONFLICT",
        TRACED_PRE_VOTE_REQUEST = "TRACED_PRE_VOTE_REQUEST",
        TRACED_PRE_VOTE = "TRACED_PRE_VOTE",
        TRACED_VOTE_REQUEST = "TRACED_VOTE_REQUEST",
        TRACED_VOTE = "TRACED_VOTE",
        TRACED_NO_VOTE = "TRACED_NO_VOTE",
        TRACED_SNAPSHOT = "TRACED_SNAPSHOT",
        TRACED_COMMAND = "TRACED_COMMAND",
        TRACED_CAMPAIGN_NOW = "TRACED_CAMPAIGN_NOW",
        TRACED_OTHER = "TRACED_OTHER"
    }
    namespace TracedMessage {
        const codec: () => Codec<TracedMessage>;
    }
    enum TracedStepDown {
        TRACED_STEP_DOWN_UNSPECIFIED = "TRACED_STEP_DOWN_UNSPECIFIED",
        TRACED_DISK_STALLED = "TRACED_DISK_STALLED",
        TRACED_NO_QUORUM = "TRACED_NO_QUORUM",
        TRACED_REMOVED = "TRACED_REMOVED"
    }
    namespace TracedStepDown {
        const codec: () => Codec<TracedStepDown>;
    }
    interface CommandEnvelope {
        featureLevel?: number;
        body?: Uint8Array;
    }
    namespace CommandEnvelope {
        const codec: () => Codec<CommandEnvelope>;
        interface CommandEnvelopeFeatureLevelFieldEvent {
            field: '$.featureLevel';
            value: number;
        }
        interface CommandEnvelopeBodyFieldEvent {
            field: '$.body';
            value: Uint8Array;
        }
        function encode(obj: Partial<CommandEnvelope>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<CommandEnvelope>): CommandEnvelope;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<CommandEnvelope>): Generator<CommandEnvelopeFeatureLevelFieldEvent | CommandEnvelopeBodyFieldEvent>;
    }
    interface Command {
        createNote?: raftpad.CreateNote;
        renameNote?: raftpad.RenameNote;
        deleteNote?: raftpad.DeleteNote;
        editNote?: raftpad.EditNote;
        setRegister?: raftpad.SetRegister;
        compareAndSetRegister?: raftpad.CompareAndSetRegister;
        introduceMember?: raftpad.IntroduceMember;
        nameCluster?: raftpad.NameCluster;
        digestMark?: raftpad.DigestMark;
        digestReport?: raftpad.DigestReport;
        raiseFeatureLevel?: raftpad.RaiseFeatureLevel;
        createInvite?: raftpad.CreateInvite;
        claimInvite?: raftpad.ClaimInvite;
        endInvite?: raftpad.EndInvite;
        restoreNote?: raftpad.RestoreNote;
        emptyBin?: raftpad.EmptyBin;
        pinNote?: raftpad.PinNote;
        beginRevision?: raftpad.BeginRevision;
    }
    namespace Command {
        const codec: () => Codec<Command>;
        interface CommandCreateNoteNoteFieldEvent {
            field: '$.createNote.note';
            value: string;
        }
        interface CommandCreateNoteTitleFieldEvent {
            field: '$.createNote.title';
            value: string;
        }
        interface CommandCreateNoteAtMsFieldEvent {
            field: '$.createNote.atMs';
            value: number;
        }
        interface CommandRenameNoteNoteFieldEvent {
            field: '$.renameNote.note';
            value: string;
        }
        interface CommandRenameNoteTitleFieldEvent {
            field: '$.renameNote.title';
            value: string;
        }
        interface CommandRenameNoteSequenceFieldEvent {
            field: '$.renameNote.sequence';
            value: number;
        }
        interface CommandRenameNoteAtMsFieldEvent {
            field: '$.renameNote.atMs';
            value: number;
        }
        interface CommandDeleteNoteNoteFieldEvent {
            field: '$.deleteNote.note';
            value: string;
        }
        interface CommandDeleteNoteBaseFieldEvent {
            field: '$.deleteNote.base';
            value: number;
        }
        interface CommandDeleteNoteSequenceFieldEvent {
            field: '$.deleteNote.sequence';
            value: number;
        }
        interface CommandDeleteNoteAtMsFieldEvent {
            field: '$.deleteNote.atMs';
            value: number;
        }
        interface CommandEditNoteNoteFieldEvent {
            field: '$.editNote.note';
            value: string;
        }
        interface CommandEditNoteBaseFieldEvent {
            field: '$.editNote.base';
            value: number;
        }
        interface CommandEditNoteSequenceFieldEvent {
            field: '$.editNote.sequence';
            value: number;
        }
        interface CommandEditNoteChangesKeepFieldEvent {
            field: '$.editNote.changes[].keep';
            value: number;
            index: number;
        }
        interface CommandEditNoteChangesReplaceDeletedFieldEvent {
            field: '$.editNote.changes[].replace.deleted';
            value: number;
            index: number;
        }
        interface CommandEditNoteChangesReplaceInsertedLinesFieldEvent {
            field: '$.editNote.changes[].replace.insertedLines[]';
            index: number;
            value: string;
        }
        interface CommandEditNoteContinuesFieldEvent {
            field: '$.editNote.continues';
            value: boolean;
        }
        interface CommandEditNoteAtMsFieldEvent {
            field: '$.editNote.atMs';
            value: number;
        }
        interface CommandSetRegisterNameFieldEvent {
            field: '$.setRegister.name';
            value: string;
        }
        interface CommandSetRegisterValueFieldEvent {
            field: '$.setRegister.value';
            value: Uint8Array;
        }
        interface CommandCompareAndSetRegisterNameFieldEvent {
            field: '$.compareAndSetRegister.name';
            value: string;
        }
        interface CommandCompareAndSetRegisterExpectedFieldEvent {
            field: '$.compareAndSetRegister.expected';
            value: Uint8Array;
        }
        interface CommandCompareAndSetRegisterValueFieldEvent {
            field: '$.compareAndSetRegister.value';
            value: Uint8Array;
        }
        interface CommandIntroduceMemberMemberFieldEvent {
            field: '$.introduceMember.member';
            value: string;
        }
        interface CommandIntroduceMemberNameFieldEvent {
            field: '$.introduceMember.name';
            value: string;
        }
        interface CommandIntroduceMemberAddressesFieldEvent {
            field: '$.introduceMember.addresses[]';
            index: number;
            value: string;
        }
        interface CommandIntroduceMemberFeatureLevelFieldEvent {
            field: '$.introduceMember.featureLevel';
            value: number;
        }
        interface CommandNameClusterNameFieldEvent {
            field: '$.nameCluster.name';
            value: string;
        }
        interface CommandDigestReportMarkFieldEvent {
            field: '$.digestReport.mark';
            value: number;
        }
        interface CommandDigestReportDigestFieldEvent {
            field: '$.digestReport.digest';
            value: Uint8Array;
        }
        interface CommandRaiseFeatureLevelLevelFieldEvent {
            field: '$.raiseFeatureLevel.level';
            value: number;
        }
        interface CommandCreateInviteInviteFieldEvent {
            field: '$.createInvite.invite';
            value: Uint8Array;
        }
        interface CommandCreateInvitePublicKeyFieldEvent {
            field: '$.createInvite.publicKey';
            value: Uint8Array;
        }
        interface CommandCreateInviteDurationMsFieldEvent {
            field: '$.createInvite.durationMs';
            value: number;
        }
        interface CommandClaimInviteInviteFieldEvent {
            field: '$.claimInvite.invite';
            value: Uint8Array;
        }
        interface CommandClaimInviteNewcomerFieldEvent {
            field: '$.claimInvite.newcomer';
            value: string;
        }
        interface CommandEndInviteInviteFieldEvent {
            field: '$.endInvite.invite';
            value: Uint8Array;
        }
        interface CommandEndInviteIsExpiredFieldEvent {
            field: '$.endInvite.isExpired';
            value: boolean;
        }
        interface CommandRestoreNoteNoteFieldEvent {
            field: '$.restoreNote.note';
            value: string;
        }
        interface CommandRestoreNoteSequenceFieldEvent {
            field: '$.restoreNote.sequence';
            value: number;
        }
        interface CommandRestoreNoteAtMsFieldEvent {
            field: '$.restoreNote.atMs';
            value: number;
        }
        interface CommandEmptyBinUpToFieldEvent {
            field: '$.emptyBin.upTo';
            value: number;
        }
        interface CommandPinNoteNoteFieldEvent {
            field: '$.pinNote.note';
            value: string;
        }
        interface CommandPinNotePinnedFieldEvent {
            field: '$.pinNote.pinned';
            value: boolean;
        }
        interface CommandPinNoteSequenceFieldEvent {
            field: '$.pinNote.sequence';
            value: number;
        }
        interface CommandBeginRevisionNoteFieldEvent {
            field: '$.beginRevision.note';
            value: string;
        }
        interface CommandBeginRevisionSequenceFieldEvent {
            field: '$.beginRevision.sequence';
            value: number;
        }
        interface CommandBeginRevisionAtMsFieldEvent {
            field: '$.beginRevision.atMs';
            value: number;
        }
        function encode(obj: Partial<Command>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Command>): Command;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Command>): Generator<CommandCreateNoteNoteFieldEvent | CommandCreateNoteTitleFieldEvent | CommandCreateNoteAtMsFieldEvent | CommandRenameNoteNoteFieldEvent | CommandRenameNoteTitleFieldEvent | CommandRenameNoteSequenceFieldEvent | CommandRenameNoteAtMsFieldEvent | CommandDeleteNoteNoteFieldEvent | CommandDeleteNoteBaseFieldEvent | CommandDeleteNoteSequenceFieldEvent | CommandDeleteNoteAtMsFieldEvent | CommandEditNoteNoteFieldEvent | CommandEditNoteBaseFieldEvent | CommandEditNoteSequenceFieldEvent | CommandEditNoteChangesKeepFieldEvent | CommandEditNoteChangesReplaceDeletedFieldEvent | CommandEditNoteChangesReplaceInsertedLinesFieldEvent | CommandEditNoteContinuesFieldEvent | CommandEditNoteAtMsFieldEvent | CommandSetRegisterNameFieldEvent | CommandSetRegisterValueFieldEvent | CommandCompareAndSetRegisterNameFieldEvent | CommandCompareAndSetRegisterExpectedFieldEvent | CommandCompareAndSetRegisterValueFieldEvent | CommandIntroduceMemberMemberFieldEvent | CommandIntroduceMemberNameFieldEvent | CommandIntroduceMemberAddressesFieldEvent | CommandIntroduceMemberFeatureLevelFieldEvent | CommandNameClusterNameFieldEvent | CommandDigestReportMarkFieldEvent | CommandDigestReportDigestFieldEvent | CommandRaiseFeatureLevelLevelFieldEvent | CommandCreateInviteInviteFieldEvent | CommandCreateInvitePublicKeyFieldEvent | CommandCreateInviteDurationMsFieldEvent | CommandClaimInviteInviteFieldEvent | CommandClaimInviteNewcomerFieldEvent | CommandEndInviteInviteFieldEvent | CommandEndInviteIsExpiredFieldEvent | CommandRestoreNoteNoteFieldEvent | CommandRestoreNoteSequenceFieldEvent | CommandRestoreNoteAtMsFieldEvent | CommandEmptyBinUpToFieldEvent | CommandPinNoteNoteFieldEvent | CommandPinNotePinnedFieldEvent | CommandPinNoteSequenceFieldEvent | CommandBeginRevisionNoteFieldEvent | CommandBeginRevisionSequenceFieldEvent | CommandBeginRevisionAtMsFieldEvent>;
    }
    interface CreateNote {
        note?: string;
        title?: string;
        atMs?: number;
    }
    namespace CreateNote {
        const codec: () => Codec<CreateNote>;
        interface CreateNoteNoteFieldEvent {
            field: '$.note';
            value: string;
        }
        interface CreateNoteTitleFieldEvent {
            field: '$.title';
            value: string;
        }
        interface CreateNoteAtMsFieldEvent {
            field: '$.atMs';
            value: number;
        }
        function encode(obj: Partial<CreateNote>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<CreateNote>): CreateNote;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<CreateNote>): Generator<CreateNoteNoteFieldEvent | CreateNoteTitleFieldEvent | CreateNoteAtMsFieldEvent>;
    }
    interface RenameNote {
        note?: string;
        title?: string;
        sequence?: number;
        atMs?: number;
    }
    namespace RenameNote {
        const codec: () => Codec<RenameNote>;
        interface RenameNoteNoteFieldEvent {
            field: '$.note';
            value: string;
        }
        interface RenameNoteTitleFieldEvent {
            field: '$.title';
            value: string;
        }
        interface RenameNoteSequenceFieldEvent {
            field: '$.sequence';
            value: number;
        }
        interface RenameNoteAtMsFieldEvent {
            field: '$.atMs';
            value: number;
        }
        function encode(obj: Partial<RenameNote>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<RenameNote>): RenameNote;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<RenameNote>): Generator<RenameNoteNoteFieldEvent | RenameNoteTitleFieldEvent | RenameNoteSequenceFieldEvent | RenameNoteAtMsFieldEvent>;
    }
    interface DeleteNote {
        note?: string;
        base?: number;
        sequence?: number;
        atMs?: number;
    }
    namespace DeleteNote {
        const codec: () => Codec<DeleteNote>;
        interface DeleteNoteNoteFieldEvent {
            field: '$.note';
            value: string;
        }
        interface DeleteNoteBaseFieldEvent {
            field: '$.base';
            value: number;
        }
        interface DeleteNoteSequenceFieldEvent {
            field: '$.sequence';
            value: number;
        }
        interface DeleteNoteAtMsFieldEvent {
            field: '$.atMs';
            value: number;
        }
        function encode(obj: Partial<DeleteNote>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<DeleteNote>): DeleteNote;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<DeleteNote>): Generator<DeleteNoteNoteFieldEvent | DeleteNoteBaseFieldEvent | DeleteNoteSequenceFieldEvent | DeleteNoteAtMsFieldEvent>;
    }
    interface RestoreNote {
        note?: string;
        sequence?: number;
        atMs?: number;
    }
    namespace RestoreNote {
        const codec: () => Codec<RestoreNote>;
        interface RestoreNoteNoteFieldEvent {
            field: '$.note';
            value: string;
        }
        interface RestoreNoteSequenceFieldEvent {
            field: '$.sequence';
            value: number;
        }
        interface RestoreNoteAtMsFieldEvent {
            field: '$.atMs';
            value: number;
        }
        function encode(obj: Partial<RestoreNote>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<RestoreNote>): RestoreNote;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<RestoreNote>): Generator<RestoreNoteNoteFieldEvent | RestoreNoteSequenceFieldEvent | RestoreNoteAtMsFieldEvent>;
    }
    interface PinNote {
        note?: string;
        pinned?: boolean;
        sequence?: number;
    }
    namespace PinNote {
        const codec: () => Codec<PinNote>;
        interface PinNoteNoteFieldEvent {
            field: '$.note';
            value: string;
        }
        interface PinNotePinnedFieldEvent {
            field: '$.pinned';
            value: boolean;
        }
        interface PinNoteSequenceFieldEvent {
            field: '$.sequence';
            value: number;
        }
        function encode(obj: Partial<PinNote>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<PinNote>): PinNote;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<PinNote>): Generator<PinNoteNoteFieldEvent | PinNotePinnedFieldEvent | PinNoteSequenceFieldEvent>;
    }
    interface BeginRevision {
        note?: string;
        sequence?: number;
        atMs?: number;
    }
    namespace BeginRevision {
        const codec: () => Codec<BeginRevision>;
        interface BeginRevisionNoteFieldEvent {
            field: '$.note';
            value: string;
        }
        interface BeginRevisionSequenceFieldEvent {
            field: '$.sequence';
            value: number;
        }
        interface BeginRevisionAtMsFieldEvent {
            field: '$.atMs';
            value: number;
        }
        function encode(obj: Partial<BeginRevision>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<BeginRevision>): BeginRevision;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<BeginRevision>): Generator<BeginRevisionNoteFieldEvent | BeginRevisionSequenceFieldEvent | BeginRevisionAtMsFieldEvent>;
    }
    interface EmptyBin {
        upTo?: number;
    }
    namespace EmptyBin {
        const codec: () => Codec<EmptyBin>;
        interface EmptyBinUpToFieldEvent {
            field: '$.upTo';
            value: number;
        }
        function encode(obj: Partial<EmptyBin>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<EmptyBin>): EmptyBin;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<EmptyBin>): Generator<EmptyBinUpToFieldEvent>;
    }
    interface EditNote {
        note?: string;
        base?: number;
        sequence?: number;
        changes: raftpad.ChangePart[];
        continues?: boolean;
        atMs?: number;
    }
    namespace EditNote {
        const codec: () => Codec<EditNote>;
        interface EditNoteNoteFieldEvent {
            field: '$.note';
            value: string;
        }
        interface EditNoteBaseFieldEvent {
            field: '$.base';
            value: number;
        }
        interface EditNoteSequenceFieldEvent {
            field: '$.sequence';
            value: number;
        }
        interface EditNoteChangesKeepFieldEvent {
            field: '$.changes[].keep';
            value: number;
            index: number;
        }
        interface EditNoteChangesReplaceDeletedFieldEvent {
            field: '$.changes[].replace.deleted';
            value: number;
            index: number;
        }
        interface EditNoteChangesReplaceInsertedLinesFieldEvent {
            field: '$.changes[].replace.insertedLines[]';
            index: number;
            value: string;
        }
        interface EditNoteContinuesFieldEvent {
            field: '$.continues';
            value: boolean;
        }
        interface EditNoteAtMsFieldEvent {
            field: '$.atMs';
            value: number;
        }
        function encode(obj: Partial<EditNote>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<EditNote>): EditNote;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<EditNote>): Generator<EditNoteNoteFieldEvent | EditNoteBaseFieldEvent | EditNoteSequenceFieldEvent | EditNoteChangesKeepFieldEvent | EditNoteChangesReplaceDeletedFieldEvent | EditNoteChangesReplaceInsertedLinesFieldEvent | EditNoteContinuesFieldEvent | EditNoteAtMsFieldEvent>;
    }
    interface ChangePart {
        keep?: number;
        replace?: raftpad.Replacement;
    }
    namespace ChangePart {
        const codec: () => Codec<ChangePart>;
        interface ChangePartKeepFieldEvent {
            field: '$.keep';
            value: number;
        }
        interface ChangePartReplaceDeletedFieldEvent {
            field: '$.replace.deleted';
            value: number;
        }
        interface ChangePartReplaceInsertedLinesFieldEvent {
            field: '$.replace.insertedLines[]';
            index: number;
            value: string;
        }
        function encode(obj: Partial<ChangePart>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<ChangePart>): ChangePart;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<ChangePart>): Generator<ChangePartKeepFieldEvent | ChangePartReplaceDeletedFieldEvent | ChangePartReplaceInsertedLinesFieldEvent>;
    }
    interface Replacement {
        deleted?: number;
        insertedLines: string[];
    }
    namespace Replacement {
        const codec: () => Codec<Replacement>;
        interface ReplacementDeletedFieldEvent {
            field: '$.deleted';
            value: number;
        }
        interface ReplacementInsertedLinesFieldEvent {
            field: '$.insertedLines[]';
            index: number;
            value: string;
        }
        function encode(obj: Partial<Replacement>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Replacement>): Replacement;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Replacement>): Generator<ReplacementDeletedFieldEvent | ReplacementInsertedLinesFieldEvent>;
    }
    interface SetRegister {
        name?: string;
        value?: Uint8Array;
    }
    namespace SetRegister {
        const codec: () => Codec<SetRegister>;
        interface SetRegisterNameFieldEvent {
            field: '$.name';
            value: string;
        }
        interface SetRegisterValueFieldEvent {
            field: '$.value';
            value: Uint8Array;
        }
        function encode(obj: Partial<SetRegister>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<SetRegister>): SetRegister;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<SetRegister>): Generator<SetRegisterNameFieldEvent | SetRegisterValueFieldEvent>;
    }
    interface CompareAndSetRegister {
        name?: string;
        expected?: Uint8Array;
        value?: Uint8Array;
    }
    namespace CompareAndSetRegister {
        const codec: () => Codec<CompareAndSetRegister>;
        interface CompareAndSetRegisterNameFieldEvent {
            field: '$.name';
            value: string;
        }
        interface CompareAndSetRegisterExpectedFieldEvent {
            field: '$.expected';
            value: Uint8Array;
        }
        interface CompareAndSetRegisterValueFieldEvent {
            field: '$.value';
            value: Uint8Array;
        }
        function encode(obj: Partial<CompareAndSetRegister>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<CompareAndSetRegister>): CompareAndSetRegister;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<CompareAndSetRegister>): Generator<CompareAndSetRegisterNameFieldEvent | CompareAndSetRegisterExpectedFieldEvent | CompareAndSetRegisterValueFieldEvent>;
    }
    interface IntroduceMember {
        member?: string;
        name?: string;
        addresses: string[];
        featureLevel?: number;
    }
    namespace IntroduceMember {
        const codec: () => Codec<IntroduceMember>;
        interface IntroduceMemberMemberFieldEvent {
            field: '$.member';
            value: string;
        }
        interface IntroduceMemberNameFieldEvent {
            field: '$.name';
            value: string;
        }
        interface IntroduceMemberAddressesFieldEvent {
            field: '$.addresses[]';
            index: number;
            value: string;
        }
        interface IntroduceMemberFeatureLevelFieldEvent {
            field: '$.featureLevel';
            value: number;
        }
        function encode(obj: Partial<IntroduceMember>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<IntroduceMember>): IntroduceMember;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<IntroduceMember>): Generator<IntroduceMemberMemberFieldEvent | IntroduceMemberNameFieldEvent | IntroduceMemberAddressesFieldEvent | IntroduceMemberFeatureLevelFieldEvent>;
    }
    interface NameCluster {
        name?: string;
    }
    namespace NameCluster {
        const codec: () => Codec<NameCluster>;
        interface NameClusterNameFieldEvent {
            field: '$.name';
            value: string;
        }
        function encode(obj: Partial<NameCluster>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<NameCluster>): NameCluster;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<NameCluster>): Generator<NameClusterNameFieldEvent>;
    }
    interface RaiseFeatureLevel {
        level?: number;
    }
    namespace RaiseFeatureLevel {
        const codec: () => Codec<RaiseFeatureLevel>;
        interface RaiseFeatureLevelLevelFieldEvent {
            field: '$.level';
            value: number;
        }
        function encode(obj: Partial<RaiseFeatureLevel>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<RaiseFeatureLevel>): RaiseFeatureLevel;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<RaiseFeatureLevel>): Generator<RaiseFeatureLevelLevelFieldEvent>;
    }
    interface CreateInvite {
        invite?: Uint8Array;
        publicKey?: Uint8Array;
        durationMs?: number;
    }
    namespace CreateInvite {
        const codec: () => Codec<CreateInvite>;
        interface CreateInviteInviteFieldEvent {
            field: '$.invite';
            value: Uint8Array;
        }
        interface CreateInvitePublicKeyFieldEvent {
            field: '$.publicKey';
            value: Uint8Array;
        }
        interface CreateInviteDurationMsFieldEvent {
            field: '$.durationMs';
            value: number;
        }
        function encode(obj: Partial<CreateInvite>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<CreateInvite>): CreateInvite;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<CreateInvite>): Generator<CreateInviteInviteFieldEvent | CreateInvitePublicKeyFieldEvent | CreateInviteDurationMsFieldEvent>;
    }
    interface ClaimInvite {
        invite?: Uint8Array;
        newcomer?: string;
    }
    namespace ClaimInvite {
        const codec: () => Codec<ClaimInvite>;
        interface ClaimInviteInviteFieldEvent {
            field: '$.invite';
            value: Uint8Array;
        }
        interface ClaimInviteNewcomerFieldEvent {
            field: '$.newcomer';
            value: string;
        }
        function encode(obj: Partial<ClaimInvite>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<ClaimInvite>): ClaimInvite;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<ClaimInvite>): Generator<ClaimInviteInviteFieldEvent | ClaimInviteNewcomerFieldEvent>;
    }
    interface EndInvite {
        invite?: Uint8Array;
        isExpired?: boolean;
    }
    namespace EndInvite {
        const codec: () => Codec<EndInvite>;
        interface EndInviteInviteFieldEvent {
            field: '$.invite';
            value: Uint8Array;
        }
        interface EndInviteIsExpiredFieldEvent {
            field: '$.isExpired';
            value: boolean;
        }
        function encode(obj: Partial<EndInvite>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<EndInvite>): EndInvite;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<EndInvite>): Generator<EndInviteInviteFieldEvent | EndInviteIsExpiredFieldEvent>;
    }
    interface DigestMark {
    }
    namespace DigestMark {
        const codec: () => Codec<DigestMark>;
        function encode(obj: Partial<DigestMark>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<DigestMark>): DigestMark;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<DigestMark>): Generator<{}>;
    }
    interface DigestReport {
        mark?: number;
        digest?: Uint8Array;
    }
    namespace DigestReport {
        const codec: () => Codec<DigestReport>;
        interface DigestReportMarkFieldEvent {
            field: '$.mark';
            value: number;
        }
        interface DigestReportDigestFieldEvent {
            field: '$.digest';
            value: Uint8Array;
        }
        function encode(obj: Partial<DigestReport>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<DigestReport>): DigestReport;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<DigestReport>): Generator<DigestReportMarkFieldEvent | DigestReportDigestFieldEvent>;
    }
    const codec: () => Codec<raftpad>;
    function encode(obj: Partial<raftpad>): Uint8Array;
    function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<raftpad>): raftpad;
    function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<raftpad>): Generator<{}>;
}
