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
        interface EntryConfigurationChangesVotesFieldEvent {
            field: '$.configuration.changes[].votes';
            value: raftpad.VoteRule;
            index: number;
        }
        interface EntryConfigurationChangesIsObserverFieldEvent {
            field: '$.configuration.changes[].isObserver';
            value: boolean;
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
        interface EntryConfigurationVotesFieldEvent {
            field: '$.configuration.votes';
            value: raftpad.VoteRule;
        }
        interface EntryConfigurationObserversFieldEvent {
            field: '$.configuration.observers[]';
            index: number;
            value: string;
        }
        function encode(obj: Partial<Entry>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Entry>): Entry;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Entry>): Generator<EntryIndexFieldEvent | EntryTermFieldEvent | EntryCommandProposerFieldEvent | EntryCommandSequenceFieldEvent | EntryCommandPayloadFieldEvent | EntryConfigurationVotersFieldEvent | EntryConfigurationLearnersFieldEvent | EntryConfigurationChangesKindFieldEvent | EntryConfigurationChangesMemberFieldEvent | EntryConfigurationChangesBecauseFieldEvent | EntryConfigurationChangesVotesFieldEvent | EntryConfigurationChangesIsObserverFieldEvent | EntryConfigurationRequestedByFieldEvent | EntryConfigurationVotersOutgoingFieldEvent | EntryConfigurationDemotedFieldEvent | EntryConfigurationVotesFieldEvent | EntryConfigurationObserversFieldEvent>;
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
        interface EntriesEntriesConfigurationChangesVotesFieldEvent {
            field: '$.entries[].configuration.changes[].votes';
            value: raftpad.VoteRule;
            index: number;
        }
        interface EntriesEntriesConfigurationChangesIsObserverFieldEvent {
            field: '$.entries[].configuration.changes[].isObserver';
            value: boolean;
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
        interface EntriesEntriesConfigurationVotesFieldEvent {
            field: '$.entries[].configuration.votes';
            value: raftpad.VoteRule;
            index: number;
        }
        interface EntriesEntriesConfigurationObserversFieldEvent {
            field: '$.entries[].configuration.observers[]';
            index: number;
            value: string;
        }
        function encode(obj: Partial<Entries>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Entries>): Entries;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Entries>): Generator<EntriesProposersFieldEvent | EntriesEntriesIndexFieldEvent | EntriesEntriesTermFieldEvent | EntriesEntriesCommandProposerFieldEvent | EntriesEntriesCommandSequenceFieldEvent | EntriesEntriesCommandPayloadFieldEvent | EntriesEntriesConfigurationVotersFieldEvent | EntriesEntriesConfigurationLearnersFieldEvent | EntriesEntriesConfigurationChangesKindFieldEvent | EntriesEntriesConfigurationChangesMemberFieldEvent | EntriesEntriesConfigurationChangesBecauseFieldEvent | EntriesEntriesConfigurationChangesVotesFieldEvent | EntriesEntriesConfigurationChangesIsObserverFieldEvent | EntriesEntriesConfigurationRequestedByFieldEvent | EntriesEntriesConfigurationVotersOutgoingFieldEvent | EntriesEntriesConfigurationDemotedFieldEvent | EntriesEntriesConfigurationVotesFieldEvent | EntriesEntriesConfigurationObserversFieldEvent>;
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
        votes?: raftpad.VoteRule;
        observers: string[];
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
        interface ConfigurationBodyChangesVotesFieldEvent {
            field: '$.changes[].votes';
            value: raftpad.VoteRule;
            index: number;
        }
        interface ConfigurationBodyChangesIsObserverFieldEvent {
            field: '$.changes[].isObserver';
            value: boolean;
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
        interface ConfigurationBodyVotesFieldEvent {
            field: '$.votes';
            value: raftpad.VoteRule;
        }
        interface ConfigurationBodyObserversFieldEvent {
            field: '$.observers[]';
            index: number;
            value: string;
        }
        function encode(obj: Partial<ConfigurationBody>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<ConfigurationBody>): ConfigurationBody;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<ConfigurationBody>): Generator<ConfigurationBodyVotersFieldEvent | ConfigurationBodyLearnersFieldEvent | ConfigurationBodyChangesKindFieldEvent | ConfigurationBodyChangesMemberFieldEvent | ConfigurationBodyChangesBecauseFieldEvent | ConfigurationBodyChangesVotesFieldEvent | ConfigurationBodyChangesIsObserverFieldEvent | ConfigurationBodyRequestedByFieldEvent | ConfigurationBodyVotersOutgoingFieldEvent | ConfigurationBodyDemotedFieldEvent | ConfigurationBodyVotesFieldEvent | ConfigurationBodyObserversFieldEvent>;
    }
    enum VoteRule {
        VOTE_RULE_UNSPECIFIED = "VOTE_RULE_UNSPECIFIED",
        KEEP = "KEEP",
        SHRINK = "SHRINK"
    }
    namespace VoteRule {
        const codec: () => Codec<VoteRule>;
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
        votes?: raftpad.VoteRule;
        isObserver?: boolean;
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
        interface ConfigurationChangeVotesFieldEvent {
            field: '$.votes';
            value: raftpad.VoteRule;
        }
        interface ConfigurationChangeIsObserverFieldEvent {
            field: '$.isObserver';
            value: boolean;
        }
        function encode(obj: Partial<ConfigurationChange>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<ConfigurationChange>): ConfigurationChange;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<ConfigurationChange>): Generator<ConfigurationChangeKindFieldEvent | ConfigurationChangeMemberFieldEvent | ConfigurationChangeBecauseFieldEvent | ConfigurationChangeVotesFieldEvent | ConfigurationChangeIsObserverFieldEvent>;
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
        votes?: raftpad.VoteRule;
        observers: string[];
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
        interface SnapshotMetadataVotesFieldEvent {
            field: '$.votes';
            value: raftpad.VoteRule;
        }
        interface SnapshotMetadataObserversFieldEvent {
            field: '$.observers[]';
            index: number;
            value: string;
        }
        function encode(obj: Partial<SnapshotMetadata>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<SnapshotMetadata>): SnapshotMetadata;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<SnapshotMetadata>): Generator<SnapshotMetadataIndexFieldEvent | SnapshotMetadataTermFieldEvent | SnapshotMetadataVotersFieldEvent | SnapshotMetadataLearnersFieldEvent | SnapshotMetadataVotersOutgoingFieldEvent | SnapshotMetadataDemotedFieldEvent | SnapshotMetadataConfigurationIndexFieldEvent | SnapshotMetadataSessionsMemberFieldEvent | SnapshotMetadataSessionsSequenceFieldEvent | SnapshotMetadataVotesFieldEvent | SnapshotMetadataObserversFieldEvent>;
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
        draftPart?: raftpad.DraftPart;
        draftReceipt?: raftpad.DraftReceipt;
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
        interface PeerFrameRaftChangeRequestChangesVotesFieldEvent {
            field: '$.raft.changeRequest.changes[].votes';
            value: raftpad.VoteRule;
            index: number;
        }
        interface PeerFrameRaftChangeRequestChangesIsObserverFieldEvent {
            field: '$.raft.changeRequest.changes[].isObserver';
            value: boolean;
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
        interface PeerFrameRaftSnapshotOfferSnapshotVotesFieldEvent {
            field: '$.raft.snapshotOffer.snapshot.votes';
            value: raftpad.VoteRule;
        }
        interface PeerFrameRaftSnapshotOfferSnapshotObserversFieldEvent {
            field: '$.raft.snapshotOffer.snapshot.observers[]';
            index: number;
            value: string;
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
        interface PeerFrameMembershipNewcomersMembersMemberFieldEvent {
            field: '$.membership.newcomers.members[].member';
            value: string;
            index: number;
        }
        interface PeerFrameMembershipNewcomersMembersNameFieldEvent {
            field: '$.membership.newcomers.members[].name';
            value: string;
            index: number;
        }
        interface PeerFrameMembershipNewcomersMembersAddressesFieldEvent {
            field: '$.membership.newcomers.members[].addresses[]';
            index: number;
            value: string;
        }
        interface PeerFrameMembershipObserversFieldEvent {
            field: '$.membership.observers[]';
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
        interface PeerFrameConditionTakesDraftsFieldEvent {
            field: '$.condition.takesDrafts';
            value: boolean;
        }
        interface PeerFrameConditionInviteAgesInviteFieldEvent {
            field: '$.condition.inviteAges[].invite';
            value: Uint8Array;
            index: number;
        }
        interface PeerFrameConditionInviteAgesAgeMsFieldEvent {
            field: '$.condition.inviteAges[].ageMs';
            value: number;
            index: number;
        }
        interface PeerFrameConditionSharingReportMemberFieldEvent {
            field: '$.condition.sharing.report.member';
            value: string;
        }
        interface PeerFrameConditionSharingReportVersionFieldEvent {
            field: '$.condition.sharing.report.version';
            value: number;
        }
        interface PeerFrameConditionSharingReportLinksVisitFieldEvent {
            field: '$.condition.sharing.report.links[].visit';
            value: string;
            index: number;
        }
        interface PeerFrameConditionSharingReportLinksNoteFieldEvent {
            field: '$.condition.sharing.report.links[].note';
            value: string;
            index: number;
        }
        interface PeerFrameConditionSharingReportLinksTagFieldEvent {
            field: '$.condition.sharing.report.links[].tag';
            value: string;
            index: number;
        }
        interface PeerFrameConditionSharingReportLinksMayWriteFieldEvent {
            field: '$.condition.sharing.report.links[].mayWrite';
            value: boolean;
            index: number;
        }
        interface PeerFrameConditionSharingReportLinksExpiresInMsFieldEvent {
            field: '$.condition.sharing.report.links[].expiresInMs';
            value: number;
            index: number;
        }
        interface PeerFrameConditionSharingReportLinksVisitorsIdFieldEvent {
            field: '$.condition.sharing.report.links[].visitors[].id';
            value: string;
            index: number;
        }
        interface PeerFrameConditionSharingReportLinksVisitorsNameFieldEvent {
            field: '$.condition.sharing.report.links[].visitors[].name';
            value: string;
            index: number;
        }
        interface PeerFrameConditionSharingReportLinksVisitorsNoteFieldEvent {
            field: '$.condition.sharing.report.links[].visitors[].note';
            value: string;
            index: number;
        }
        interface PeerFrameConditionSharingReportLinksMaySuggestFieldEvent {
            field: '$.condition.sharing.report.links[].maySuggest';
            value: boolean;
            index: number;
        }
        interface PeerFrameConditionSharingReportWatchedFieldEvent {
            field: '$.condition.sharing.report.watched[]';
            index: number;
            value: string;
        }
        interface PeerFrameConditionSharingReportCursorsVisitFieldEvent {
            field: '$.condition.sharing.report.cursors[].visit';
            value: string;
            index: number;
        }
        interface PeerFrameConditionSharingReportCursorsNoteFieldEvent {
            field: '$.condition.sharing.report.cursors[].note';
            value: string;
            index: number;
        }
        interface PeerFrameConditionSharingReportAppliedIndexFieldEvent {
            field: '$.condition.sharing.report.appliedIndex';
            value: number;
        }
        interface PeerFrameConditionSharingReportHeldVisitFieldEvent {
            field: '$.condition.sharing.report.held[].visit';
            value: string;
            index: number;
        }
        interface PeerFrameConditionSharingReportHeldNoteFieldEvent {
            field: '$.condition.sharing.report.held[].note';
            value: string;
            index: number;
        }
        interface PeerFrameConditionSharingDecisionsVisitFieldEvent {
            field: '$.condition.sharing.decisions[].visit';
            value: string;
            index: number;
        }
        interface PeerFrameConditionSharingDecisionsNoteFieldEvent {
            field: '$.condition.sharing.decisions[].note';
            value: string;
            index: number;
        }
        interface PeerFrameConditionSharingDecisionsRoundFieldEvent {
            field: '$.condition.sharing.decisions[].round';
            value: number;
            index: number;
        }
        interface PeerFrameConditionSharingDecisionsIsSharedFieldEvent {
            field: '$.condition.sharing.decisions[].isShared';
            value: boolean;
            index: number;
        }
        interface PeerFrameConditionSharingIsCatchUpFieldEvent {
            field: '$.condition.sharing.isCatchUp';
            value: boolean;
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
        interface PeerFramePresenceDraftFieldEvent {
            field: '$.presence.draft';
            value: string;
        }
        interface PeerFramePresenceVisitorsNoteFieldEvent {
            field: '$.presence.visitors[].note';
            value: string;
            index: number;
        }
        interface PeerFramePresenceVisitorsVersionFieldEvent {
            field: '$.presence.visitors[].version';
            value: number;
            index: number;
        }
        interface PeerFramePresenceVisitorsAnchorFieldEvent {
            field: '$.presence.visitors[].anchor';
            value: number;
            index: number;
        }
        interface PeerFramePresenceVisitorsHeadFieldEvent {
            field: '$.presence.visitors[].head';
            value: number;
            index: number;
        }
        interface PeerFramePresenceVisitorsDraftFieldEvent {
            field: '$.presence.visitors[].draft';
            value: string;
            index: number;
        }
        interface PeerFramePresenceVisitorsIdFieldEvent {
            field: '$.presence.visitors[].id';
            value: string;
            index: number;
        }
        interface PeerFramePresenceVisitorsNameFieldEvent {
            field: '$.presence.visitors[].name';
            value: string;
            index: number;
        }
        interface PeerFramePresenceSharedTagsFieldEvent {
            field: '$.presence.sharedTags[]';
            index: number;
            value: string;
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
        interface PeerFrameDraftPartDataFieldEvent {
            field: '$.draftPart.data';
            value: Uint8Array;
        }
        interface PeerFrameDraftPartIsLastFieldEvent {
            field: '$.draftPart.isLast';
            value: boolean;
        }
        interface PeerFrameDraftReceiptSizeFieldEvent {
            field: '$.draftReceipt.size';
            value: number;
        }
        function encode(obj: Partial<PeerFrame>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<PeerFrame>): PeerFrame;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<PeerFrame>): Generator<PeerFrameRaftTermFieldEvent | PeerFrameRaftEpochFieldEvent | PeerFrameRaftEventFieldEvent | PeerFrameRaftPreVoteRequestLastLogIndexFieldEvent | PeerFrameRaftPreVoteRequestLastLogTermFieldEvent | PeerFrameRaftPreVoteResponseGrantedFieldEvent | PeerFrameRaftPreVoteResponseAskedTermFieldEvent | PeerFrameRaftVoteRequestLastLogIndexFieldEvent | PeerFrameRaftVoteRequestLastLogTermFieldEvent | PeerFrameRaftVoteResponseGrantedFieldEvent | PeerFrameRaftAppendRequestPreviousIndexFieldEvent | PeerFrameRaftAppendRequestPreviousTermFieldEvent | PeerFrameRaftAppendRequestEntriesFieldEvent | PeerFrameRaftAppendRequestLeaderCommitFieldEvent | PeerFrameRaftAppendRequestRoundFieldEvent | PeerFrameRaftAppendRequestNextMsFieldEvent | PeerFrameRaftAppendAcceptedMatchIndexFieldEvent | PeerFrameRaftAppendAcceptedRoundFieldEvent | PeerFrameRaftAppendAcceptedFullFieldEvent | PeerFrameRaftAppendAcceptedRestingFieldEvent | PeerFrameRaftAppendRejectedRejectedIndexFieldEvent | PeerFrameRaftAppendRejectedConflictIndexFieldEvent | PeerFrameRaftAppendRejectedConflictTermFieldEvent | PeerFrameRaftAppendRejectedRoundFieldEvent | PeerFrameRaftProposeCommandsSequenceFieldEvent | PeerFrameRaftProposeCommandsPayloadFieldEvent | PeerFrameRaftChangeRequestRequestFieldEvent | PeerFrameRaftChangeRequestChangesKindFieldEvent | PeerFrameRaftChangeRequestChangesMemberFieldEvent | PeerFrameRaftChangeRequestChangesBecauseFieldEvent | PeerFrameRaftChangeRequestChangesVotesFieldEvent | PeerFrameRaftChangeRequestChangesIsObserverFieldEvent | PeerFrameRaftChangeResponseRequestFieldEvent | PeerFrameRaftChangeResponseCommittedIndexFieldEvent | PeerFrameRaftChangeResponseRefusedReasonFieldEvent | PeerFrameRaftReadRequestRequestFieldEvent | PeerFrameRaftReadResponseRequestFieldEvent | PeerFrameRaftReadResponseReadIndexFieldEvent | PeerFrameRaftSnapshotOfferSnapshotIndexFieldEvent | PeerFrameRaftSnapshotOfferSnapshotTermFieldEvent | PeerFrameRaftSnapshotOfferSnapshotVotersFieldEvent | PeerFrameRaftSnapshotOfferSnapshotLearnersFieldEvent | PeerFrameRaftSnapshotOfferSnapshotVotersOutgoingFieldEvent | PeerFrameRaftSnapshotOfferSnapshotDemotedFieldEvent | PeerFrameRaftSnapshotOfferSnapshotConfigurationIndexFieldEvent | PeerFrameRaftSnapshotOfferSnapshotSessionsMemberFieldEvent | PeerFrameRaftSnapshotOfferSnapshotSessionsSequenceFieldEvent | PeerFrameRaftSnapshotOfferSnapshotVotesFieldEvent | PeerFrameRaftSnapshotOfferSnapshotObserversFieldEvent | PeerFrameRaftSnapshotOfferSessionFieldEvent | PeerFrameRaftSnapshotOfferRoundFieldEvent | PeerFrameRaftSnapshotOfferNextMsFieldEvent | PeerFrameRaftSnapshotAcceptedSessionFieldEvent | PeerFrameRaftSnapshotAcceptedRoundFieldEvent | PeerFrameRaftTimeoutNowSuccessorFieldEvent | PeerFrameRaftProposeHeldReasonFieldEvent | PeerFrameRaftTransferRequestRequestFieldEvent | PeerFrameRaftTransferRequestToFieldEvent | PeerFrameRaftTransferResponseRequestFieldEvent | PeerFrameRaftTransferResponseTransferredLeaderFieldEvent | PeerFrameRaftTransferResponseRefusedReasonFieldEvent | PeerFrameJoinAskedPeerFieldEvent | PeerFrameJoinAskedNameFieldEvent | PeerFrameJoinAskedAddressesFieldEvent | PeerFrameJoinAskedViaFieldEvent | PeerFrameJoinAskedIsRepairFieldEvent | PeerFrameJoinAskedCodeFieldEvent | PeerFrameJoinAskedEpochFieldEvent | PeerFrameJoinWithdrawnPeerFieldEvent | PeerFrameProgressMatchesMemberFieldEvent | PeerFrameProgressMatchesMatchIndexFieldEvent | PeerFrameMembershipConfigurationIndexFieldEvent | PeerFrameMembershipMembersMemberFieldEvent | PeerFrameMembershipMembersNameFieldEvent | PeerFrameMembershipMembersAddressesFieldEvent | PeerFrameMembershipNewcomersMembersMemberFieldEvent | PeerFrameMembershipNewcomersMembersNameFieldEvent | PeerFrameMembershipNewcomersMembersAddressesFieldEvent | PeerFrameMembershipObserversFieldEvent | PeerFrameSnapshotWantedRequestFieldEvent | PeerFrameSnapshotWantedAtLeastFieldEvent | PeerFrameConditionDiskFieldEvent | PeerFrameConditionTakesDraftsFieldEvent | PeerFrameConditionInviteAgesInviteFieldEvent | PeerFrameConditionInviteAgesAgeMsFieldEvent | PeerFrameConditionSharingReportMemberFieldEvent | PeerFrameConditionSharingReportVersionFieldEvent | PeerFrameConditionSharingReportLinksVisitFieldEvent | PeerFrameConditionSharingReportLinksNoteFieldEvent | PeerFrameConditionSharingReportLinksTagFieldEvent | PeerFrameConditionSharingReportLinksMayWriteFieldEvent | PeerFrameConditionSharingReportLinksExpiresInMsFieldEvent | PeerFrameConditionSharingReportLinksVisitorsIdFieldEvent | PeerFrameConditionSharingReportLinksVisitorsNameFieldEvent | PeerFrameConditionSharingReportLinksVisitorsNoteFieldEvent | PeerFrameConditionSharingReportLinksMaySuggestFieldEvent | PeerFrameConditionSharingReportWatchedFieldEvent | PeerFrameConditionSharingReportCursorsVisitFieldEvent | PeerFrameConditionSharingReportCursorsNoteFieldEvent | PeerFrameConditionSharingReportAppliedIndexFieldEvent | PeerFrameConditionSharingReportHeldVisitFieldEvent | PeerFrameConditionSharingReportHeldNoteFieldEvent | PeerFrameConditionSharingDecisionsVisitFieldEvent | PeerFrameConditionSharingDecisionsNoteFieldEvent | PeerFrameConditionSharingDecisionsRoundFieldEvent | PeerFrameConditionSharingDecisionsIsSharedFieldEvent | PeerFrameConditionSharingIsCatchUpFieldEvent | PeerFrameStartKnownLatestSessionFieldEvent | PeerFrameStartKnownLatestProofFieldEvent | PeerFrameStartKnownIsPairFieldEvent | PeerFrameStartedSessionFieldEvent | PeerFrameStartedProofFieldEvent | PeerFramePresenceNoteFieldEvent | PeerFramePresenceVersionFieldEvent | PeerFramePresenceAnchorFieldEvent | PeerFramePresenceHeadFieldEvent | PeerFramePresenceDraftFieldEvent | PeerFramePresenceVisitorsNoteFieldEvent | PeerFramePresenceVisitorsVersionFieldEvent | PeerFramePresenceVisitorsAnchorFieldEvent | PeerFramePresenceVisitorsHeadFieldEvent | PeerFramePresenceVisitorsDraftFieldEvent | PeerFramePresenceVisitorsIdFieldEvent | PeerFramePresenceVisitorsNameFieldEvent | PeerFramePresenceSharedTagsFieldEvent | PeerFrameImagesAddedNameFieldEvent | PeerFrameImagesAddedSizeFieldEvent | PeerFrameImagesAddedWidthFieldEvent | PeerFrameImagesAddedHeightFieldEvent | PeerFrameImagesRemovedFieldEvent | PeerFrameDraftPartDataFieldEvent | PeerFrameDraftPartIsLastFieldEvent | PeerFrameDraftReceiptSizeFieldEvent>;
    }
    interface DraftPart {
        data?: Uint8Array;
        isLast?: boolean;
    }
    namespace DraftPart {
        const codec: () => Codec<DraftPart>;
        interface DraftPartDataFieldEvent {
            field: '$.data';
            value: Uint8Array;
        }
        interface DraftPartIsLastFieldEvent {
            field: '$.isLast';
            value: boolean;
        }
        function encode(obj: Partial<DraftPart>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<DraftPart>): DraftPart;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<DraftPart>): Generator<DraftPartDataFieldEvent | DraftPartIsLastFieldEvent>;
    }
    interface DraftReceipt {
        size?: number;
    }
    namespace DraftReceipt {
        const codec: () => Codec<DraftReceipt>;
        interface DraftReceiptSizeFieldEvent {
            field: '$.size';
            value: number;
        }
        function encode(obj: Partial<DraftReceipt>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<DraftReceipt>): DraftReceipt;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<DraftReceipt>): Generator<DraftReceiptSizeFieldEvent>;
    }
    interface DraftMessage {
        note?: string;
        apart?: raftpad.DraftMessage.Apart;
        led?: raftpad.DraftMessage.Led;
        summary?: raftpad.DraftMessage.Summary;
        list?: raftpad.DraftMessage.List;
        want?: raftpad.DraftMessage.Want;
        version?: raftpad.DraftMessage.Version;
        edit?: raftpad.DraftMessage.Edit;
        step?: raftpad.DraftMessage.Edit;
        saved?: raftpad.DraftMessage.Saved;
    }
    namespace DraftMessage {
        interface Apart {
            sequencer?: string;
            hops?: number;
            parent?: string;
        }
        namespace Apart {
            const codec: () => Codec<Apart>;
            interface ApartSequencerFieldEvent {
                field: '$.sequencer';
                value: string;
            }
            interface ApartHopsFieldEvent {
                field: '$.hops';
                value: number;
            }
            interface ApartParentFieldEvent {
                field: '$.parent';
                value: string;
            }
            function encode(obj: Partial<Apart>): Uint8Array;
            function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Apart>): Apart;
            function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Apart>): Generator<ApartSequencerFieldEvent | ApartHopsFieldEvent | ApartParentFieldEvent>;
        }
        interface Led {
        }
        namespace Led {
            const codec: () => Codec<Led>;
            function encode(obj: Partial<Led>): Uint8Array;
            function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Led>): Led;
            function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Led>): Generator<{}>;
        }
        interface Summary {
            hashes: number[];
        }
        namespace Summary {
            const codec: () => Codec<Summary>;
            interface SummaryHashesFieldEvent {
                field: '$.hashes[]';
                index: number;
                value: number;
            }
            function encode(obj: Partial<Summary>): Uint8Array;
            function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Summary>): Summary;
            function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Summary>): Generator<SummaryHashesFieldEvent>;
        }
        interface List {
            groups: number[];
            notes: raftpad.DraftMessage.Listed[];
        }
        namespace List {
            const codec: () => Codec<List>;
            interface ListGroupsFieldEvent {
                field: '$.groups[]';
                index: number;
                value: number;
            }
            interface ListNotesNoteFieldEvent {
                field: '$.notes[].note';
                value: string;
                index: number;
            }
            interface ListNotesIdFieldEvent {
                field: '$.notes[].id';
                value: string;
                index: number;
            }
            function encode(obj: Partial<List>): Uint8Array;
            function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<List>): List;
            function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<List>): Generator<ListGroupsFieldEvent | ListNotesNoteFieldEvent | ListNotesIdFieldEvent>;
        }
        interface Listed {
            note?: string;
            id?: string;
        }
        namespace Listed {
            const codec: () => Codec<Listed>;
            interface ListedNoteFieldEvent {
                field: '$.note';
                value: string;
            }
            interface ListedIdFieldEvent {
                field: '$.id';
                value: string;
            }
            function encode(obj: Partial<Listed>): Uint8Array;
            function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Listed>): Listed;
            function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Listed>): Generator<ListedNoteFieldEvent | ListedIdFieldEvent>;
        }
        interface Want {
            isWhole?: boolean;
        }
        namespace Want {
            const codec: () => Codec<Want>;
            interface WantIsWholeFieldEvent {
                field: '$.isWhole';
                value: boolean;
            }
            function encode(obj: Partial<Want>): Uint8Array;
            function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Want>): Want;
            function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Want>): Generator<WantIsWholeFieldEvent>;
        }
        interface Version {
            base?: string;
            data?: Uint8Array;
            follows?: string;
            hops?: number;
        }
        namespace Version {
            const codec: () => Codec<Version>;
            interface VersionBaseFieldEvent {
                field: '$.base';
                value: string;
            }
            interface VersionDataFieldEvent {
                field: '$.data';
                value: Uint8Array;
            }
            interface VersionFollowsFieldEvent {
                field: '$.follows';
                value: string;
            }
            interface VersionHopsFieldEvent {
                field: '$.hops';
                value: number;
            }
            function encode(obj: Partial<Version>): Uint8Array;
            function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Version>): Version;
            function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Version>): Generator<VersionBaseFieldEvent | VersionDataFieldEvent | VersionFollowsFieldEvent | VersionHopsFieldEvent>;
        }
        interface Edit {
            base?: string;
            editor?: string;
            sequence?: number;
            changes: raftpad.ChangePart[];
            continues?: boolean;
            atMs?: number;
            sequencer?: string;
            writer?: string;
            step?: number;
            hops?: number;
            authors: raftpad.EditAuthor[];
            pairsWithoutComments?: boolean;
        }
        namespace Edit {
            const codec: () => Codec<Edit>;
            interface EditBaseFieldEvent {
                field: '$.base';
                value: string;
            }
            interface EditEditorFieldEvent {
                field: '$.editor';
                value: string;
            }
            interface EditSequenceFieldEvent {
                field: '$.sequence';
                value: number;
            }
            interface EditChangesKeepFieldEvent {
                field: '$.changes[].keep';
                value: number;
                index: number;
            }
            interface EditChangesReplaceDeletedFieldEvent {
                field: '$.changes[].replace.deleted';
                value: number;
                index: number;
            }
            interface EditChangesReplaceInsertedLinesFieldEvent {
                field: '$.changes[].replace.insertedLines[]';
                index: number;
                value: string;
            }
            interface EditContinuesFieldEvent {
                field: '$.continues';
                value: boolean;
            }
            interface EditAtMsFieldEvent {
                field: '$.atMs';
                value: number;
            }
            interface EditSequencerFieldEvent {
                field: '$.sequencer';
                value: string;
            }
            interface EditWriterFieldEvent {
                field: '$.writer';
                value: string;
            }
            interface EditStepFieldEvent {
                field: '$.step';
                value: number;
            }
            interface EditHopsFieldEvent {
                field: '$.hops';
                value: number;
            }
            interface EditAuthorsVisitorFieldEvent {
                field: '$.authors[].visitor';
                value: string;
                index: number;
            }
            interface EditAuthorsAtFieldEvent {
                field: '$.authors[].at';
                value: number;
                index: number;
            }
            interface EditPairsWithoutCommentsFieldEvent {
                field: '$.pairsWithoutComments';
                value: boolean;
            }
            function encode(obj: Partial<Edit>): Uint8Array;
            function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Edit>): Edit;
            function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Edit>): Generator<EditBaseFieldEvent | EditEditorFieldEvent | EditSequenceFieldEvent | EditChangesKeepFieldEvent | EditChangesReplaceDeletedFieldEvent | EditChangesReplaceInsertedLinesFieldEvent | EditContinuesFieldEvent | EditAtMsFieldEvent | EditSequencerFieldEvent | EditWriterFieldEvent | EditStepFieldEvent | EditHopsFieldEvent | EditAuthorsVisitorFieldEvent | EditAuthorsAtFieldEvent | EditPairsWithoutCommentsFieldEvent>;
        }
        interface Saved {
            id?: string;
            members: string[];
        }
        namespace Saved {
            const codec: () => Codec<Saved>;
            interface SavedIdFieldEvent {
                field: '$.id';
                value: string;
            }
            interface SavedMembersFieldEvent {
                field: '$.members[]';
                index: number;
                value: string;
            }
            function encode(obj: Partial<Saved>): Uint8Array;
            function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Saved>): Saved;
            function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Saved>): Generator<SavedIdFieldEvent | SavedMembersFieldEvent>;
        }
        const codec: () => Codec<DraftMessage>;
        interface DraftMessageNoteFieldEvent {
            field: '$.note';
            value: string;
        }
        interface DraftMessageApartSequencerFieldEvent {
            field: '$.apart.sequencer';
            value: string;
        }
        interface DraftMessageApartHopsFieldEvent {
            field: '$.apart.hops';
            value: number;
        }
        interface DraftMessageApartParentFieldEvent {
            field: '$.apart.parent';
            value: string;
        }
        interface DraftMessageSummaryHashesFieldEvent {
            field: '$.summary.hashes[]';
            index: number;
            value: number;
        }
        interface DraftMessageListGroupsFieldEvent {
            field: '$.list.groups[]';
            index: number;
            value: number;
        }
        interface DraftMessageListNotesNoteFieldEvent {
            field: '$.list.notes[].note';
            value: string;
            index: number;
        }
        interface DraftMessageListNotesIdFieldEvent {
            field: '$.list.notes[].id';
            value: string;
            index: number;
        }
        interface DraftMessageWantIsWholeFieldEvent {
            field: '$.want.isWhole';
            value: boolean;
        }
        interface DraftMessageVersionBaseFieldEvent {
            field: '$.version.base';
            value: string;
        }
        interface DraftMessageVersionDataFieldEvent {
            field: '$.version.data';
            value: Uint8Array;
        }
        interface DraftMessageVersionFollowsFieldEvent {
            field: '$.version.follows';
            value: string;
        }
        interface DraftMessageVersionHopsFieldEvent {
            field: '$.version.hops';
            value: number;
        }
        interface DraftMessageEditBaseFieldEvent {
            field: '$.edit.base';
            value: string;
        }
        interface DraftMessageEditEditorFieldEvent {
            field: '$.edit.editor';
            value: string;
        }
        interface DraftMessageEditSequenceFieldEvent {
            field: '$.edit.sequence';
            value: number;
        }
        interface DraftMessageEditChangesKeepFieldEvent {
            field: '$.edit.changes[].keep';
            value: number;
            index: number;
        }
        interface DraftMessageEditChangesReplaceDeletedFieldEvent {
            field: '$.edit.changes[].replace.deleted';
            value: number;
            index: number;
        }
        interface DraftMessageEditChangesReplaceInsertedLinesFieldEvent {
            field: '$.edit.changes[].replace.insertedLines[]';
            index: number;
            value: string;
        }
        interface DraftMessageEditContinuesFieldEvent {
            field: '$.edit.continues';
            value: boolean;
        }
        interface DraftMessageEditAtMsFieldEvent {
            field: '$.edit.atMs';
            value: number;
        }
        interface DraftMessageEditSequencerFieldEvent {
            field: '$.edit.sequencer';
            value: string;
        }
        interface DraftMessageEditWriterFieldEvent {
            field: '$.edit.writer';
            value: string;
        }
        interface DraftMessageEditStepFieldEvent {
            field: '$.edit.step';
            value: number;
        }
        interface DraftMessageEditHopsFieldEvent {
            field: '$.edit.hops';
            value: number;
        }
        interface DraftMessageEditAuthorsVisitorFieldEvent {
            field: '$.edit.authors[].visitor';
            value: string;
            index: number;
        }
        interface DraftMessageEditAuthorsAtFieldEvent {
            field: '$.edit.authors[].at';
            value: number;
            index: number;
        }
        interface DraftMessageEditPairsWithoutCommentsFieldEvent {
            field: '$.edit.pairsWithoutComments';
            value: boolean;
        }
        interface DraftMessageStepBaseFieldEvent {
            field: '$.step.base';
            value: string;
        }
        interface DraftMessageStepEditorFieldEvent {
            field: '$.step.editor';
            value: string;
        }
        interface DraftMessageStepSequenceFieldEvent {
            field: '$.step.sequence';
            value: number;
        }
        interface DraftMessageStepChangesKeepFieldEvent {
            field: '$.step.changes[].keep';
            value: number;
            index: number;
        }
        interface DraftMessageStepChangesReplaceDeletedFieldEvent {
            field: '$.step.changes[].replace.deleted';
            value: number;
            index: number;
        }
        interface DraftMessageStepChangesReplaceInsertedLinesFieldEvent {
            field: '$.step.changes[].replace.insertedLines[]';
            index: number;
            value: string;
        }
        interface DraftMessageStepContinuesFieldEvent {
            field: '$.step.continues';
            value: boolean;
        }
        interface DraftMessageStepAtMsFieldEvent {
            field: '$.step.atMs';
            value: number;
        }
        interface DraftMessageStepSequencerFieldEvent {
            field: '$.step.sequencer';
            value: string;
        }
        interface DraftMessageStepWriterFieldEvent {
            field: '$.step.writer';
            value: string;
        }
        interface DraftMessageStepStepFieldEvent {
            field: '$.step.step';
            value: number;
        }
        interface DraftMessageStepHopsFieldEvent {
            field: '$.step.hops';
            value: number;
        }
        interface DraftMessageStepAuthorsVisitorFieldEvent {
            field: '$.step.authors[].visitor';
            value: string;
            index: number;
        }
        interface DraftMessageStepAuthorsAtFieldEvent {
            field: '$.step.authors[].at';
            value: number;
            index: number;
        }
        interface DraftMessageStepPairsWithoutCommentsFieldEvent {
            field: '$.step.pairsWithoutComments';
            value: boolean;
        }
        interface DraftMessageSavedIdFieldEvent {
            field: '$.saved.id';
            value: string;
        }
        interface DraftMessageSavedMembersFieldEvent {
            field: '$.saved.members[]';
            index: number;
            value: string;
        }
        function encode(obj: Partial<DraftMessage>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<DraftMessage>): DraftMessage;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<DraftMessage>): Generator<DraftMessageNoteFieldEvent | DraftMessageApartSequencerFieldEvent | DraftMessageApartHopsFieldEvent | DraftMessageApartParentFieldEvent | DraftMessageSummaryHashesFieldEvent | DraftMessageListGroupsFieldEvent | DraftMessageListNotesNoteFieldEvent | DraftMessageListNotesIdFieldEvent | DraftMessageWantIsWholeFieldEvent | DraftMessageVersionBaseFieldEvent | DraftMessageVersionDataFieldEvent | DraftMessageVersionFollowsFieldEvent | DraftMessageVersionHopsFieldEvent | DraftMessageEditBaseFieldEvent | DraftMessageEditEditorFieldEvent | DraftMessageEditSequenceFieldEvent | DraftMessageEditChangesKeepFieldEvent | DraftMessageEditChangesReplaceDeletedFieldEvent | DraftMessageEditChangesReplaceInsertedLinesFieldEvent | DraftMessageEditContinuesFieldEvent | DraftMessageEditAtMsFieldEvent | DraftMessageEditSequencerFieldEvent | DraftMessageEditWriterFieldEvent | DraftMessageEditStepFieldEvent | DraftMessageEditHopsFieldEvent | DraftMessageEditAuthorsVisitorFieldEvent | DraftMessageEditAuthorsAtFieldEvent | DraftMessageEditPairsWithoutCommentsFieldEvent | DraftMessageStepBaseFieldEvent | DraftMessageStepEditorFieldEvent | DraftMessageStepSequenceFieldEvent | DraftMessageStepChangesKeepFieldEvent | DraftMessageStepChangesReplaceDeletedFieldEvent | DraftMessageStepChangesReplaceInsertedLinesFieldEvent | DraftMessageStepContinuesFieldEvent | DraftMessageStepAtMsFieldEvent | DraftMessageStepSequencerFieldEvent | DraftMessageStepWriterFieldEvent | DraftMessageStepStepFieldEvent | DraftMessageStepHopsFieldEvent | DraftMessageStepAuthorsVisitorFieldEvent | DraftMessageStepAuthorsAtFieldEvent | DraftMessageStepPairsWithoutCommentsFieldEvent | DraftMessageSavedIdFieldEvent | DraftMessageSavedMembersFieldEvent>;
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
        release?: raftpad.ReleaseRequest;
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
        interface ImageRequestReleaseNamesFieldEvent {
            field: '$.release.names[]';
            index: number;
            value: string;
        }
        interface ImageRequestReleaseIndexFieldEvent {
            field: '$.release.index';
            value: number;
        }
        interface ImageRequestReleaseWaivedIndexFieldEvent {
            field: '$.release.waivedIndex';
            value: number;
        }
        function encode(obj: Partial<ImageRequest>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<ImageRequest>): ImageRequest;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<ImageRequest>): Generator<ImageRequestNameFieldEvent | ImageRequestOffsetFieldEvent | ImageRequestSizeFieldEvent | ImageRequestReleaseNamesFieldEvent | ImageRequestReleaseIndexFieldEvent | ImageRequestReleaseWaivedIndexFieldEvent>;
    }
    interface ReleaseRequest {
        names: string[];
        index?: number;
        waivedIndex?: number;
    }
    namespace ReleaseRequest {
        const codec: () => Codec<ReleaseRequest>;
        interface ReleaseRequestNamesFieldEvent {
            field: '$.names[]';
            index: number;
            value: string;
        }
        interface ReleaseRequestIndexFieldEvent {
            field: '$.index';
            value: number;
        }
        interface ReleaseRequestWaivedIndexFieldEvent {
            field: '$.waivedIndex';
            value: number;
        }
        function encode(obj: Partial<ReleaseRequest>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<ReleaseRequest>): ReleaseRequest;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<ReleaseRequest>): Generator<ReleaseRequestNamesFieldEvent | ReleaseRequestIndexFieldEvent | ReleaseRequestWaivedIndexFieldEvent>;
    }
    interface Presence {
        note?: string;
        version?: number;
        anchor?: number;
        head?: number;
        draft?: string;
        visitors: raftpad.VisitorPresence[];
        sharedTags: string[];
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
        interface PresenceDraftFieldEvent {
            field: '$.draft';
            value: string;
        }
        interface PresenceVisitorsNoteFieldEvent {
            field: '$.visitors[].note';
            value: string;
            index: number;
        }
        interface PresenceVisitorsVersionFieldEvent {
            field: '$.visitors[].version';
            value: number;
            index: number;
        }
        interface PresenceVisitorsAnchorFieldEvent {
            field: '$.visitors[].anchor';
            value: number;
            index: number;
        }
        interface PresenceVisitorsHeadFieldEvent {
            field: '$.visitors[].head';
            value: number;
            index: number;
        }
        interface PresenceVisitorsDraftFieldEvent {
            field: '$.visitors[].draft';
            value: string;
            index: number;
        }
        interface PresenceVisitorsIdFieldEvent {
            field: '$.visitors[].id';
            value: string;
            index: number;
        }
        interface PresenceVisitorsNameFieldEvent {
            field: '$.visitors[].name';
            value: string;
            index: number;
        }
        interface PresenceSharedTagsFieldEvent {
            field: '$.sharedTags[]';
            index: number;
            value: string;
        }
        function encode(obj: Partial<Presence>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Presence>): Presence;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Presence>): Generator<PresenceNoteFieldEvent | PresenceVersionFieldEvent | PresenceAnchorFieldEvent | PresenceHeadFieldEvent | PresenceDraftFieldEvent | PresenceVisitorsNoteFieldEvent | PresenceVisitorsVersionFieldEvent | PresenceVisitorsAnchorFieldEvent | PresenceVisitorsHeadFieldEvent | PresenceVisitorsDraftFieldEvent | PresenceVisitorsIdFieldEvent | PresenceVisitorsNameFieldEvent | PresenceSharedTagsFieldEvent>;
    }
    interface VisitorPresence {
        note?: string;
        version?: number;
        anchor?: number;
        head?: number;
        draft?: string;
        id?: string;
        name?: string;
    }
    namespace VisitorPresence {
        const codec: () => Codec<VisitorPresence>;
        interface VisitorPresenceNoteFieldEvent {
            field: '$.note';
            value: string;
        }
        interface VisitorPresenceVersionFieldEvent {
            field: '$.version';
            value: number;
        }
        interface VisitorPresenceAnchorFieldEvent {
            field: '$.anchor';
            value: number;
        }
        interface VisitorPresenceHeadFieldEvent {
            field: '$.head';
            value: number;
        }
        interface VisitorPresenceDraftFieldEvent {
            field: '$.draft';
            value: string;
        }
        interface VisitorPresenceIdFieldEvent {
            field: '$.id';
            value: string;
        }
        interface VisitorPresenceNameFieldEvent {
            field: '$.name';
            value: string;
        }
        function encode(obj: Partial<VisitorPresence>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<VisitorPresence>): VisitorPresence;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<VisitorPresence>): Generator<VisitorPresenceNoteFieldEvent | VisitorPresenceVersionFieldEvent | VisitorPresenceAnchorFieldEvent | VisitorPresenceHeadFieldEvent | VisitorPresenceDraftFieldEvent | VisitorPresenceIdFieldEvent | VisitorPresenceNameFieldEvent>;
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
        interface RaftMessageChangeRequestChangesVotesFieldEvent {
            field: '$.changeRequest.changes[].votes';
            value: raftpad.VoteRule;
            index: number;
        }
        interface RaftMessageChangeRequestChangesIsObserverFieldEvent {
            field: '$.changeRequest.changes[].isObserver';
            value: boolean;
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
        interface RaftMessageSnapshotOfferSnapshotVotesFieldEvent {
            field: '$.snapshotOffer.snapshot.votes';
            value: raftpad.VoteRule;
        }
        interface RaftMessageSnapshotOfferSnapshotObserversFieldEvent {
            field: '$.snapshotOffer.snapshot.observers[]';
            index: number;
            value: string;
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
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<RaftMessage>): Generator<RaftMessageTermFieldEvent | RaftMessageEpochFieldEvent | RaftMessageEventFieldEvent | RaftMessagePreVoteRequestLastLogIndexFieldEvent | RaftMessagePreVoteRequestLastLogTermFieldEvent | RaftMessagePreVoteResponseGrantedFieldEvent | RaftMessagePreVoteResponseAskedTermFieldEvent | RaftMessageVoteRequestLastLogIndexFieldEvent | RaftMessageVoteRequestLastLogTermFieldEvent | RaftMessageVoteResponseGrantedFieldEvent | RaftMessageAppendRequestPreviousIndexFieldEvent | RaftMessageAppendRequestPreviousTermFieldEvent | RaftMessageAppendRequestEntriesFieldEvent | RaftMessageAppendRequestLeaderCommitFieldEvent | RaftMessageAppendRequestRoundFieldEvent | RaftMessageAppendRequestNextMsFieldEvent | RaftMessageAppendAcceptedMatchIndexFieldEvent | RaftMessageAppendAcceptedRoundFieldEvent | RaftMessageAppendAcceptedFullFieldEvent | RaftMessageAppendAcceptedRestingFieldEvent | RaftMessageAppendRejectedRejectedIndexFieldEvent | RaftMessageAppendRejectedConflictIndexFieldEvent | RaftMessageAppendRejectedConflictTermFieldEvent | RaftMessageAppendRejectedRoundFieldEvent | RaftMessageProposeCommandsSequenceFieldEvent | RaftMessageProposeCommandsPayloadFieldEvent | RaftMessageChangeRequestRequestFieldEvent | RaftMessageChangeRequestChangesKindFieldEvent | RaftMessageChangeRequestChangesMemberFieldEvent | RaftMessageChangeRequestChangesBecauseFieldEvent | RaftMessageChangeRequestChangesVotesFieldEvent | RaftMessageChangeRequestChangesIsObserverFieldEvent | RaftMessageChangeResponseRequestFieldEvent | RaftMessageChangeResponseCommittedIndexFieldEvent | RaftMessageChangeResponseRefusedReasonFieldEvent | RaftMessageReadRequestRequestFieldEvent | RaftMessageReadResponseRequestFieldEvent | RaftMessageReadResponseReadIndexFieldEvent | RaftMessageSnapshotOfferSnapshotIndexFieldEvent | RaftMessageSnapshotOfferSnapshotTermFieldEvent | RaftMessageSnapshotOfferSnapshotVotersFieldEvent | RaftMessageSnapshotOfferSnapshotLearnersFieldEvent | RaftMessageSnapshotOfferSnapshotVotersOutgoingFieldEvent | RaftMessageSnapshotOfferSnapshotDemotedFieldEvent | RaftMessageSnapshotOfferSnapshotConfigurationIndexFieldEvent | RaftMessageSnapshotOfferSnapshotSessionsMemberFieldEvent | RaftMessageSnapshotOfferSnapshotSessionsSequenceFieldEvent | RaftMessageSnapshotOfferSnapshotVotesFieldEvent | RaftMessageSnapshotOfferSnapshotObserversFieldEvent | RaftMessageSnapshotOfferSessionFieldEvent | RaftMessageSnapshotOfferRoundFieldEvent | RaftMessageSnapshotOfferNextMsFieldEvent | RaftMessageSnapshotAcceptedSessionFieldEvent | RaftMessageSnapshotAcceptedRoundFieldEvent | RaftMessageTimeoutNowSuccessorFieldEvent | RaftMessageProposeHeldReasonFieldEvent | RaftMessageTransferRequestRequestFieldEvent | RaftMessageTransferRequestToFieldEvent | RaftMessageTransferResponseRequestFieldEvent | RaftMessageTransferResponseTransferredLeaderFieldEvent | RaftMessageTransferResponseRefusedReasonFieldEvent>;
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
        interface SnapshotOfferSnapshotVotesFieldEvent {
            field: '$.snapshot.votes';
            value: raftpad.VoteRule;
        }
        interface SnapshotOfferSnapshotObserversFieldEvent {
            field: '$.snapshot.observers[]';
            index: number;
            value: string;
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
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<SnapshotOffer>): Generator<SnapshotOfferSnapshotIndexFieldEvent | SnapshotOfferSnapshotTermFieldEvent | SnapshotOfferSnapshotVotersFieldEvent | SnapshotOfferSnapshotLearnersFieldEvent | SnapshotOfferSnapshotVotersOutgoingFieldEvent | SnapshotOfferSnapshotDemotedFieldEvent | SnapshotOfferSnapshotConfigurationIndexFieldEvent | SnapshotOfferSnapshotSessionsMemberFieldEvent | SnapshotOfferSnapshotSessionsSequenceFieldEvent | SnapshotOfferSnapshotVotesFieldEvent | SnapshotOfferSnapshotObserversFieldEvent | SnapshotOfferSessionFieldEvent | SnapshotOfferRoundFieldEvent | SnapshotOfferNextMsFieldEvent>;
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
        TRANSFER_LEADERSHIP_LOST = "TRANSFER_LEADERSHIP_LOST",
        TRANSFER_OBSERVER = "TRANSFER_OBSERVER"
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
        interface ChangeRequestChangesVotesFieldEvent {
            field: '$.changes[].votes';
            value: raftpad.VoteRule;
            index: number;
        }
        interface ChangeRequestChangesIsObserverFieldEvent {
            field: '$.changes[].isObserver';
            value: boolean;
            index: number;
        }
        function encode(obj: Partial<ChangeRequest>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<ChangeRequest>): ChangeRequest;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<ChangeRequest>): Generator<ChangeRequestRequestFieldEvent | ChangeRequestChangesKindFieldEvent | ChangeRequestChangesMemberFieldEvent | ChangeRequestChangesBecauseFieldEvent | ChangeRequestChangesVotesFieldEvent | ChangeRequestChangesIsObserverFieldEvent>;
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
        TOO_MANY_MEMBERS = "TOO_MANY_MEMBERS",
        OBSERVER = "OBSERVER"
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
        newcomers?: raftpad.Membership.Newcomers;
        observers: string[];
    }
    namespace Membership {
        interface Newcomers {
            members: raftpad.KnownMember[];
        }
        namespace Newcomers {
            const codec: () => Codec<Newcomers>;
            interface NewcomersMembersMemberFieldEvent {
                field: '$.members[].member';
                value: string;
                index: number;
            }
            interface NewcomersMembersNameFieldEvent {
                field: '$.members[].name';
                value: string;
                index: number;
            }
            interface NewcomersMembersAddressesFieldEvent {
                field: '$.members[].addresses[]';
                index: number;
                value: string;
            }
            function encode(obj: Partial<Newcomers>): Uint8Array;
            function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Newcomers>): Newcomers;
            function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Newcomers>): Generator<NewcomersMembersMemberFieldEvent | NewcomersMembersNameFieldEvent | NewcomersMembersAddressesFieldEvent>;
        }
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
        interface MembershipNewcomersMembersMemberFieldEvent {
            field: '$.newcomers.members[].member';
            value: string;
            index: number;
        }
        interface MembershipNewcomersMembersNameFieldEvent {
            field: '$.newcomers.members[].name';
            value: string;
            index: number;
        }
        interface MembershipNewcomersMembersAddressesFieldEvent {
            field: '$.newcomers.members[].addresses[]';
            index: number;
            value: string;
        }
        interface MembershipObserversFieldEvent {
            field: '$.observers[]';
            index: number;
            value: string;
        }
        function encode(obj: Partial<Membership>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Membership>): Membership;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Membership>): Generator<MembershipConfigurationIndexFieldEvent | MembershipMembersMemberFieldEvent | MembershipMembersNameFieldEvent | MembershipMembersAddressesFieldEvent | MembershipNewcomersMembersMemberFieldEvent | MembershipNewcomersMembersNameFieldEvent | MembershipNewcomersMembersAddressesFieldEvent | MembershipObserversFieldEvent>;
    }
    interface SignedAdmission {
        member?: string;
        approver?: string;
        index?: number;
        signature?: Uint8Array;
        isObserver?: boolean;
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
        interface SignedAdmissionIsObserverFieldEvent {
            field: '$.isObserver';
            value: boolean;
        }
        function encode(obj: Partial<SignedAdmission>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<SignedAdmission>): SignedAdmission;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<SignedAdmission>): Generator<SignedAdmissionMemberFieldEvent | SignedAdmissionApproverFieldEvent | SignedAdmissionIndexFieldEvent | SignedAdmissionSignatureFieldEvent | SignedAdmissionIsObserverFieldEvent>;
    }
    interface SignedAdmissions {
        admissions: raftpad.SignedAdmission[];
        guests: raftpad.SignedAdmissions.Guest[];
        removals: string[];
        mergedEpochs: raftpad.SignedAdmissions.MergedEpoch[];
        carriedRemovals: raftpad.SignedAdmissions.CarriedRemoval[];
    }
    namespace SignedAdmissions {
        interface Guest {
            member?: string;
            invite?: Uint8Array;
            hasJoined?: boolean;
            isObserver?: boolean;
            usedInvites: Uint8Array[];
        }
        namespace Guest {
            const codec: () => Codec<Guest>;
            interface GuestMemberFieldEvent {
                field: '$.member';
                value: string;
            }
            interface GuestInviteFieldEvent {
                field: '$.invite';
                value: Uint8Array;
            }
            interface GuestHasJoinedFieldEvent {
                field: '$.hasJoined';
                value: boolean;
            }
            interface GuestIsObserverFieldEvent {
                field: '$.isObserver';
                value: boolean;
            }
            interface GuestUsedInvitesFieldEvent {
                field: '$.usedInvites[]';
                index: number;
                value: Uint8Array;
            }
            function encode(obj: Partial<Guest>): Uint8Array;
            function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Guest>): Guest;
            function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Guest>): Generator<GuestMemberFieldEvent | GuestInviteFieldEvent | GuestHasJoinedFieldEvent | GuestIsObserverFieldEvent | GuestUsedInvitesFieldEvent>;
        }
        interface MergedEpoch {
            epoch?: number;
            index?: number;
        }
        namespace MergedEpoch {
            const codec: () => Codec<MergedEpoch>;
            interface MergedEpochEpochFieldEvent {
                field: '$.epoch';
                value: number;
            }
            interface MergedEpochIndexFieldEvent {
                field: '$.index';
                value: number;
            }
            function encode(obj: Partial<MergedEpoch>): Uint8Array;
            function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<MergedEpoch>): MergedEpoch;
            function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<MergedEpoch>): Generator<MergedEpochEpochFieldEvent | MergedEpochIndexFieldEvent>;
        }
        interface CarriedRemoval {
            epoch?: number;
            member?: string;
            proposedBy?: string;
        }
        namespace CarriedRemoval {
            const codec: () => Codec<CarriedRemoval>;
            interface CarriedRemovalEpochFieldEvent {
                field: '$.epoch';
                value: number;
            }
            interface CarriedRemovalMemberFieldEvent {
                field: '$.member';
                value: string;
            }
            interface CarriedRemovalProposedByFieldEvent {
                field: '$.proposedBy';
                value: string;
            }
            function encode(obj: Partial<CarriedRemoval>): Uint8Array;
            function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<CarriedRemoval>): CarriedRemoval;
            function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<CarriedRemoval>): Generator<CarriedRemovalEpochFieldEvent | CarriedRemovalMemberFieldEvent | CarriedRemovalProposedByFieldEvent>;
        }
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
        interface SignedAdmissionsAdmissionsIsObserverFieldEvent {
            field: '$.admissions[].isObserver';
            value: boolean;
            index: number;
        }
        interface SignedAdmissionsGuestsMemberFieldEvent {
            field: '$.guests[].member';
            value: string;
            index: number;
        }
        interface SignedAdmissionsGuestsInviteFieldEvent {
            field: '$.guests[].invite';
            value: Uint8Array;
            index: number;
        }
        interface SignedAdmissionsGuestsHasJoinedFieldEvent {
            field: '$.guests[].hasJoined';
            value: boolean;
            index: number;
        }
        interface SignedAdmissionsGuestsIsObserverFieldEvent {
            field: '$.guests[].isObserver';
            value: boolean;
            index: number;
        }
        interface SignedAdmissionsGuestsUsedInvitesFieldEvent {
            field: '$.guests[].usedInvites[]';
            index: number;
            value: Uint8Array;
        }
        interface SignedAdmissionsRemovalsFieldEvent {
            field: '$.removals[]';
            index: number;
            value: string;
        }
        interface SignedAdmissionsMergedEpochsEpochFieldEvent {
            field: '$.mergedEpochs[].epoch';
            value: number;
            index: number;
        }
        interface SignedAdmissionsMergedEpochsIndexFieldEvent {
            field: '$.mergedEpochs[].index';
            value: number;
            index: number;
        }
        interface SignedAdmissionsCarriedRemovalsEpochFieldEvent {
            field: '$.carriedRemovals[].epoch';
            value: number;
            index: number;
        }
        interface SignedAdmissionsCarriedRemovalsMemberFieldEvent {
            field: '$.carriedRemovals[].member';
            value: string;
            index: number;
        }
        interface SignedAdmissionsCarriedRemovalsProposedByFieldEvent {
            field: '$.carriedRemovals[].proposedBy';
            value: string;
            index: number;
        }
        function encode(obj: Partial<SignedAdmissions>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<SignedAdmissions>): SignedAdmissions;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<SignedAdmissions>): Generator<SignedAdmissionsAdmissionsMemberFieldEvent | SignedAdmissionsAdmissionsApproverFieldEvent | SignedAdmissionsAdmissionsIndexFieldEvent | SignedAdmissionsAdmissionsSignatureFieldEvent | SignedAdmissionsAdmissionsIsObserverFieldEvent | SignedAdmissionsGuestsMemberFieldEvent | SignedAdmissionsGuestsInviteFieldEvent | SignedAdmissionsGuestsHasJoinedFieldEvent | SignedAdmissionsGuestsIsObserverFieldEvent | SignedAdmissionsGuestsUsedInvitesFieldEvent | SignedAdmissionsRemovalsFieldEvent | SignedAdmissionsMergedEpochsEpochFieldEvent | SignedAdmissionsMergedEpochsIndexFieldEvent | SignedAdmissionsCarriedRemovalsEpochFieldEvent | SignedAdmissionsCarriedRemovalsMemberFieldEvent | SignedAdmissionsCarriedRemovalsProposedByFieldEvent>;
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
        takesDrafts?: boolean;
        inviteAges: raftpad.Condition.InviteAge[];
        sharing?: raftpad.Sharing;
    }
    namespace Condition {
        interface InviteAge {
            invite?: Uint8Array;
            ageMs?: number;
        }
        namespace InviteAge {
            const codec: () => Codec<InviteAge>;
            interface InviteAgeInviteFieldEvent {
                field: '$.invite';
                value: Uint8Array;
            }
            interface InviteAgeAgeMsFieldEvent {
                field: '$.ageMs';
                value: number;
            }
            function encode(obj: Partial<InviteAge>): Uint8Array;
            function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<InviteAge>): InviteAge;
            function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<InviteAge>): Generator<InviteAgeInviteFieldEvent | InviteAgeAgeMsFieldEvent>;
        }
        const codec: () => Codec<Condition>;
        interface ConditionDiskFieldEvent {
            field: '$.disk';
            value: raftpad.DiskState;
        }
        interface ConditionTakesDraftsFieldEvent {
            field: '$.takesDrafts';
            value: boolean;
        }
        interface ConditionInviteAgesInviteFieldEvent {
            field: '$.inviteAges[].invite';
            value: Uint8Array;
            index: number;
        }
        interface ConditionInviteAgesAgeMsFieldEvent {
            field: '$.inviteAges[].ageMs';
            value: number;
            index: number;
        }
        interface ConditionSharingReportMemberFieldEvent {
            field: '$.sharing.report.member';
            value: string;
        }
        interface ConditionSharingReportVersionFieldEvent {
            field: '$.sharing.report.version';
            value: number;
        }
        interface ConditionSharingReportLinksVisitFieldEvent {
            field: '$.sharing.report.links[].visit';
            value: string;
            index: number;
        }
        interface ConditionSharingReportLinksNoteFieldEvent {
            field: '$.sharing.report.links[].note';
            value: string;
            index: number;
        }
        interface ConditionSharingReportLinksTagFieldEvent {
            field: '$.sharing.report.links[].tag';
            value: string;
            index: number;
        }
        interface ConditionSharingReportLinksMayWriteFieldEvent {
            field: '$.sharing.report.links[].mayWrite';
            value: boolean;
            index: number;
        }
        interface ConditionSharingReportLinksExpiresInMsFieldEvent {
            field: '$.sharing.report.links[].expiresInMs';
            value: number;
            index: number;
        }
        interface ConditionSharingReportLinksVisitorsIdFieldEvent {
            field: '$.sharing.report.links[].visitors[].id';
            value: string;
            index: number;
        }
        interface ConditionSharingReportLinksVisitorsNameFieldEvent {
            field: '$.sharing.report.links[].visitors[].name';
            value: string;
            index: number;
        }
        interface ConditionSharingReportLinksVisitorsNoteFieldEvent {
            field: '$.sharing.report.links[].visitors[].note';
            value: string;
            index: number;
        }
        interface ConditionSharingReportLinksMaySuggestFieldEvent {
            field: '$.sharing.report.links[].maySuggest';
            value: boolean;
            index: number;
        }
        interface ConditionSharingReportWatchedFieldEvent {
            field: '$.sharing.report.watched[]';
            index: number;
            value: string;
        }
        interface ConditionSharingReportCursorsVisitFieldEvent {
            field: '$.sharing.report.cursors[].visit';
            value: string;
            index: number;
        }
        interface ConditionSharingReportCursorsNoteFieldEvent {
            field: '$.sharing.report.cursors[].note';
            value: string;
            index: number;
        }
        interface ConditionSharingReportAppliedIndexFieldEvent {
            field: '$.sharing.report.appliedIndex';
            value: number;
        }
        interface ConditionSharingReportHeldVisitFieldEvent {
            field: '$.sharing.report.held[].visit';
            value: string;
            index: number;
        }
        interface ConditionSharingReportHeldNoteFieldEvent {
            field: '$.sharing.report.held[].note';
            value: string;
            index: number;
        }
        interface ConditionSharingDecisionsVisitFieldEvent {
            field: '$.sharing.decisions[].visit';
            value: string;
            index: number;
        }
        interface ConditionSharingDecisionsNoteFieldEvent {
            field: '$.sharing.decisions[].note';
            value: string;
            index: number;
        }
        interface ConditionSharingDecisionsRoundFieldEvent {
            field: '$.sharing.decisions[].round';
            value: number;
            index: number;
        }
        interface ConditionSharingDecisionsIsSharedFieldEvent {
            field: '$.sharing.decisions[].isShared';
            value: boolean;
            index: number;
        }
        interface ConditionSharingIsCatchUpFieldEvent {
            field: '$.sharing.isCatchUp';
            value: boolean;
        }
        function encode(obj: Partial<Condition>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Condition>): Condition;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Condition>): Generator<ConditionDiskFieldEvent | ConditionTakesDraftsFieldEvent | ConditionInviteAgesInviteFieldEvent | ConditionInviteAgesAgeMsFieldEvent | ConditionSharingReportMemberFieldEvent | ConditionSharingReportVersionFieldEvent | ConditionSharingReportLinksVisitFieldEvent | ConditionSharingReportLinksNoteFieldEvent | ConditionSharingReportLinksTagFieldEvent | ConditionSharingReportLinksMayWriteFieldEvent | ConditionSharingReportLinksExpiresInMsFieldEvent | ConditionSharingReportLinksVisitorsIdFieldEvent | ConditionSharingReportLinksVisitorsNameFieldEvent | ConditionSharingReportLinksVisitorsNoteFieldEvent | ConditionSharingReportLinksMaySuggestFieldEvent | ConditionSharingReportWatchedFieldEvent | ConditionSharingReportCursorsVisitFieldEvent | ConditionSharingReportCursorsNoteFieldEvent | ConditionSharingReportAppliedIndexFieldEvent | ConditionSharingReportHeldVisitFieldEvent | ConditionSharingReportHeldNoteFieldEvent | ConditionSharingDecisionsVisitFieldEvent | ConditionSharingDecisionsNoteFieldEvent | ConditionSharingDecisionsRoundFieldEvent | ConditionSharingDecisionsIsSharedFieldEvent | ConditionSharingIsCatchUpFieldEvent>;
    }
    interface Sharing {
        report?: raftpad.SharingReport;
        decisions: raftpad.SharingDecision[];
        isCatchUp?: boolean;
    }
    namespace Sharing {
        const codec: () => Codec<Sharing>;
        interface SharingReportMemberFieldEvent {
            field: '$.report.member';
            value: string;
        }
        interface SharingReportVersionFieldEvent {
            field: '$.report.version';
            value: number;
        }
        interface SharingReportLinksVisitFieldEvent {
            field: '$.report.links[].visit';
            value: string;
            index: number;
        }
        interface SharingReportLinksNoteFieldEvent {
            field: '$.report.links[].note';
            value: string;
            index: number;
        }
        interface SharingReportLinksTagFieldEvent {
            field: '$.report.links[].tag';
            value: string;
            index: number;
        }
        interface SharingReportLinksMayWriteFieldEvent {
            field: '$.report.links[].mayWrite';
            value: boolean;
            index: number;
        }
        interface SharingReportLinksExpiresInMsFieldEvent {
            field: '$.report.links[].expiresInMs';
            value: number;
            index: number;
        }
        interface SharingReportLinksVisitorsIdFieldEvent {
            field: '$.report.links[].visitors[].id';
            value: string;
            index: number;
        }
        interface SharingReportLinksVisitorsNameFieldEvent {
            field: '$.report.links[].visitors[].name';
            value: string;
            index: number;
        }
        interface SharingReportLinksVisitorsNoteFieldEvent {
            field: '$.report.links[].visitors[].note';
            value: string;
            index: number;
        }
        interface SharingReportLinksMaySuggestFieldEvent {
            field: '$.report.links[].maySuggest';
            value: boolean;
            index: number;
        }
        interface SharingReportWatchedFieldEvent {
            field: '$.report.watched[]';
            index: number;
            value: string;
        }
        interface SharingReportCursorsVisitFieldEvent {
            field: '$.report.cursors[].visit';
            value: string;
            index: number;
        }
        interface SharingReportCursorsNoteFieldEvent {
            field: '$.report.cursors[].note';
            value: string;
            index: number;
        }
        interface SharingReportAppliedIndexFieldEvent {
            field: '$.report.appliedIndex';
            value: number;
        }
        interface SharingReportHeldVisitFieldEvent {
            field: '$.report.held[].visit';
            value: string;
            index: number;
        }
        interface SharingReportHeldNoteFieldEvent {
            field: '$.report.held[].note';
            value: string;
            index: number;
        }
        interface SharingDecisionsVisitFieldEvent {
            field: '$.decisions[].visit';
            value: string;
            index: number;
        }
        interface SharingDecisionsNoteFieldEvent {
            field: '$.decisions[].note';
            value: string;
            index: number;
        }
        interface SharingDecisionsRoundFieldEvent {
            field: '$.decisions[].round';
            value: number;
            index: number;
        }
        interface SharingDecisionsIsSharedFieldEvent {
            field: '$.decisions[].isShared';
            value: boolean;
            index: number;
        }
        interface SharingIsCatchUpFieldEvent {
            field: '$.isCatchUp';
            value: boolean;
        }
        function encode(obj: Partial<Sharing>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Sharing>): Sharing;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Sharing>): Generator<SharingReportMemberFieldEvent | SharingReportVersionFieldEvent | SharingReportLinksVisitFieldEvent | SharingReportLinksNoteFieldEvent | SharingReportLinksTagFieldEvent | SharingReportLinksMayWriteFieldEvent | SharingReportLinksExpiresInMsFieldEvent | SharingReportLinksVisitorsIdFieldEvent | SharingReportLinksVisitorsNameFieldEvent | SharingReportLinksVisitorsNoteFieldEvent | SharingReportLinksMaySuggestFieldEvent | SharingReportWatchedFieldEvent | SharingReportCursorsVisitFieldEvent | SharingReportCursorsNoteFieldEvent | SharingReportAppliedIndexFieldEvent | SharingReportHeldVisitFieldEvent | SharingReportHeldNoteFieldEvent | SharingDecisionsVisitFieldEvent | SharingDecisionsNoteFieldEvent | SharingDecisionsRoundFieldEvent | SharingDecisionsIsSharedFieldEvent | SharingIsCatchUpFieldEvent>;
    }
    interface SharingReport {
        member?: string;
        version?: number;
        links: raftpad.AnnouncedLink[];
        watched: string[];
        cursors: raftpad.SharingReport.Cursor[];
        appliedIndex?: number;
        held: raftpad.SharingReport.Cursor[];
    }
    namespace SharingReport {
        interface Cursor {
            visit?: string;
            note?: string;
        }
        namespace Cursor {
            const codec: () => Codec<Cursor>;
            interface CursorVisitFieldEvent {
                field: '$.visit';
                value: string;
            }
            interface CursorNoteFieldEvent {
                field: '$.note';
                value: string;
            }
            function encode(obj: Partial<Cursor>): Uint8Array;
            function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Cursor>): Cursor;
            function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Cursor>): Generator<CursorVisitFieldEvent | CursorNoteFieldEvent>;
        }
        const codec: () => Codec<SharingReport>;
        interface SharingReportMemberFieldEvent {
            field: '$.member';
            value: string;
        }
        interface SharingReportVersionFieldEvent {
            field: '$.version';
            value: number;
        }
        interface SharingReportLinksVisitFieldEvent {
            field: '$.links[].visit';
            value: string;
            index: number;
        }
        interface SharingReportLinksNoteFieldEvent {
            field: '$.links[].note';
            value: string;
            index: number;
        }
        interface SharingReportLinksTagFieldEvent {
            field: '$.links[].tag';
            value: string;
            index: number;
        }
        interface SharingReportLinksMayWriteFieldEvent {
            field: '$.links[].mayWrite';
            value: boolean;
            index: number;
        }
        interface SharingReportLinksExpiresInMsFieldEvent {
            field: '$.links[].expiresInMs';
            value: number;
            index: number;
        }
        interface SharingReportLinksVisitorsIdFieldEvent {
            field: '$.links[].visitors[].id';
            value: string;
            index: number;
        }
        interface SharingReportLinksVisitorsNameFieldEvent {
            field: '$.links[].visitors[].name';
            value: string;
            index: number;
        }
        interface SharingReportLinksVisitorsNoteFieldEvent {
            field: '$.links[].visitors[].note';
            value: string;
            index: number;
        }
        interface SharingReportLinksMaySuggestFieldEvent {
            field: '$.links[].maySuggest';
            value: boolean;
            index: number;
        }
        interface SharingReportWatchedFieldEvent {
            field: '$.watched[]';
            index: number;
            value: string;
        }
        interface SharingReportCursorsVisitFieldEvent {
            field: '$.cursors[].visit';
            value: string;
            index: number;
        }
        interface SharingReportCursorsNoteFieldEvent {
            field: '$.cursors[].note';
            value: string;
            index: number;
        }
        interface SharingReportAppliedIndexFieldEvent {
            field: '$.appliedIndex';
            value: number;
        }
        interface SharingReportHeldVisitFieldEvent {
            field: '$.held[].visit';
            value: string;
            index: number;
        }
        interface SharingReportHeldNoteFieldEvent {
            field: '$.held[].note';
            value: string;
            index: number;
        }
        function encode(obj: Partial<SharingReport>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<SharingReport>): SharingReport;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<SharingReport>): Generator<SharingReportMemberFieldEvent | SharingReportVersionFieldEvent | SharingReportLinksVisitFieldEvent | SharingReportLinksNoteFieldEvent | SharingReportLinksTagFieldEvent | SharingReportLinksMayWriteFieldEvent | SharingReportLinksExpiresInMsFieldEvent | SharingReportLinksVisitorsIdFieldEvent | SharingReportLinksVisitorsNameFieldEvent | SharingReportLinksVisitorsNoteFieldEvent | SharingReportLinksMaySuggestFieldEvent | SharingReportWatchedFieldEvent | SharingReportCursorsVisitFieldEvent | SharingReportCursorsNoteFieldEvent | SharingReportAppliedIndexFieldEvent | SharingReportHeldVisitFieldEvent | SharingReportHeldNoteFieldEvent>;
    }
    interface AnnouncedLink {
        visit?: string;
        note?: string;
        tag?: string;
        mayWrite?: boolean;
        expiresInMs?: number;
        visitors: raftpad.AnnouncedLink.Visitor[];
        maySuggest?: boolean;
    }
    namespace AnnouncedLink {
        interface Visitor {
            id?: string;
            name?: string;
            note?: string;
        }
        namespace Visitor {
            const codec: () => Codec<Visitor>;
            interface VisitorIdFieldEvent {
                field: '$.id';
                value: string;
            }
            interface VisitorNameFieldEvent {
                field: '$.name';
                value: string;
            }
            interface VisitorNoteFieldEvent {
                field: '$.note';
                value: string;
            }
            function encode(obj: Partial<Visitor>): Uint8Array;
            function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Visitor>): Visitor;
            function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Visitor>): Generator<VisitorIdFieldEvent | VisitorNameFieldEvent | VisitorNoteFieldEvent>;
        }
        const codec: () => Codec<AnnouncedLink>;
        interface AnnouncedLinkVisitFieldEvent {
            field: '$.visit';
            value: string;
        }
        interface AnnouncedLinkNoteFieldEvent {
            field: '$.note';
            value: string;
        }
        interface AnnouncedLinkTagFieldEvent {
            field: '$.tag';
            value: string;
        }
        interface AnnouncedLinkMayWriteFieldEvent {
            field: '$.mayWrite';
            value: boolean;
        }
        interface AnnouncedLinkExpiresInMsFieldEvent {
            field: '$.expiresInMs';
            value: number;
        }
        interface AnnouncedLinkVisitorsIdFieldEvent {
            field: '$.visitors[].id';
            value: string;
            index: number;
        }
        interface AnnouncedLinkVisitorsNameFieldEvent {
            field: '$.visitors[].name';
            value: string;
            index: number;
        }
        interface AnnouncedLinkVisitorsNoteFieldEvent {
            field: '$.visitors[].note';
            value: string;
            index: number;
        }
        interface AnnouncedLinkMaySuggestFieldEvent {
            field: '$.maySuggest';
            value: boolean;
        }
        function encode(obj: Partial<AnnouncedLink>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<AnnouncedLink>): AnnouncedLink;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<AnnouncedLink>): Generator<AnnouncedLinkVisitFieldEvent | AnnouncedLinkNoteFieldEvent | AnnouncedLinkTagFieldEvent | AnnouncedLinkMayWriteFieldEvent | AnnouncedLinkExpiresInMsFieldEvent | AnnouncedLinkVisitorsIdFieldEvent | AnnouncedLinkVisitorsNameFieldEvent | AnnouncedLinkVisitorsNoteFieldEvent | AnnouncedLinkMaySuggestFieldEvent>;
    }
    interface SharingDecision {
        visit?: string;
        note?: string;
        round?: number;
        isShared?: boolean;
    }
    namespace SharingDecision {
        const codec: () => Codec<SharingDecision>;
        interface SharingDecisionVisitFieldEvent {
            field: '$.visit';
            value: string;
        }
        interface SharingDecisionNoteFieldEvent {
            field: '$.note';
            value: string;
        }
        interface SharingDecisionRoundFieldEvent {
            field: '$.round';
            value: number;
        }
        interface SharingDecisionIsSharedFieldEvent {
            field: '$.isShared';
            value: boolean;
        }
        function encode(obj: Partial<SharingDecision>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<SharingDecision>): SharingDecision;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<SharingDecision>): Generator<SharingDecisionVisitFieldEvent | SharingDecisionNoteFieldEvent | SharingDecisionRoundFieldEvent | SharingDecisionIsSharedFieldEvent>;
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
            isObserver?: boolean;
            hasMajority?: boolean;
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
            interface ClusterIsObserverFieldEvent {
                field: '$.isObserver';
                value: boolean;
            }
            interface ClusterHasMajorityFieldEvent {
                field: '$.hasMajority';
                value: boolean;
            }
            function encode(obj: Partial<Cluster>): Uint8Array;
            function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Cluster>): Cluster;
            function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Cluster>): Generator<ClusterIdFieldEvent | ClusterNameFieldEvent | ClusterMemberCountFieldEvent | ClusterEpochFieldEvent | ClusterRecoveryBeforeFieldEvent | ClusterRecoveryByFieldEvent | ClusterRecoveryAtMsFieldEvent | ClusterFeatureLevelFieldEvent | ClusterPeopleNameFieldEvent | ClusterPeopleColorFieldEvent | ClusterIsObserverFieldEvent | ClusterHasMajorityFieldEvent>;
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
            needsApproval?: boolean;
        }
        namespace Stranger {
            const codec: () => Codec<Stranger>;
            interface StrangerNeedsApprovalFieldEvent {
                field: '$.needsApproval';
                value: boolean;
            }
            function encode(obj: Partial<Stranger>): Uint8Array;
            function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Stranger>): Stranger;
            function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Stranger>): Generator<StrangerNeedsApprovalFieldEvent>;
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
        interface HelloInfoClusterIsObserverFieldEvent {
            field: '$.cluster.isObserver';
            value: boolean;
        }
        interface HelloInfoClusterHasMajorityFieldEvent {
            field: '$.cluster.hasMajority';
            value: boolean;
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
        interface HelloInfoAdmissionsIsObserverFieldEvent {
            field: '$.admissions[].isObserver';
            value: boolean;
            index: number;
        }
        interface HelloInfoStrangerNeedsApprovalFieldEvent {
            field: '$.stranger.needsApproval';
            value: boolean;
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
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<HelloInfo>): Generator<HelloInfoAppVersionFieldEvent | HelloInfoNameFieldEvent | HelloInfoClusterIdFieldEvent | HelloInfoClusterNameFieldEvent | HelloInfoClusterMemberCountFieldEvent | HelloInfoClusterEpochFieldEvent | HelloInfoClusterRecoveryBeforeFieldEvent | HelloInfoClusterRecoveryByFieldEvent | HelloInfoClusterRecoveryAtMsFieldEvent | HelloInfoClusterFeatureLevelFieldEvent | HelloInfoClusterPeopleNameFieldEvent | HelloInfoClusterPeopleColorFieldEvent | HelloInfoClusterIsObserverFieldEvent | HelloInfoClusterHasMajorityFieldEvent | HelloInfoAddressesFieldEvent | HelloInfoAdmissionsMemberFieldEvent | HelloInfoAdmissionsApproverFieldEvent | HelloInfoAdmissionsIndexFieldEvent | HelloInfoAdmissionsSignatureFieldEvent | HelloInfoAdmissionsIsObserverFieldEvent | HelloInfoStrangerNeedsApprovalFieldEvent | HelloInfoRemovedByFieldEvent | HelloInfoRemovedAtMsFieldEvent | HelloInfoRemovedIndexFieldEvent>;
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
            featureLevel?: number;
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
            interface ProofFeatureLevelFieldEvent {
                field: '$.featureLevel';
                value: number;
            }
            function encode(obj: Partial<Proof>): Uint8Array;
            function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Proof>): Proof;
            function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Proof>): Generator<ProofSignatureFieldEvent | ProofNameFieldEvent | ProofAddressesFieldEvent | ProofFeatureLevelFieldEvent>;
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
        interface InviteAskProofFeatureLevelFieldEvent {
            field: '$.proof.featureLevel';
            value: number;
        }
        function encode(obj: Partial<InviteAsk>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<InviteAsk>): InviteAsk;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<InviteAsk>): Generator<InviteAskHelloInviteFieldEvent | InviteAskHelloNonceFieldEvent | InviteAskProofSignatureFieldEvent | InviteAskProofNameFieldEvent | InviteAskProofAddressesFieldEvent | InviteAskProofFeatureLevelFieldEvent>;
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
        isForRoom?: boolean;
        isForObservers?: boolean;
    }
    namespace InviteLink {
        interface Laptop {
            publicKey?: Uint8Array;
            name?: string;
            addresses: Uint8Array[];
            hosts: string[];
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
            interface LaptopHostsFieldEvent {
                field: '$.hosts[]';
                index: number;
                value: string;
            }
            function encode(obj: Partial<Laptop>): Uint8Array;
            function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Laptop>): Laptop;
            function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Laptop>): Generator<LaptopPublicKeyFieldEvent | LaptopNameFieldEvent | LaptopAddressesFieldEvent | LaptopHostsFieldEvent>;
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
        interface InviteLinkInviterHostsFieldEvent {
            field: '$.inviter.hosts[]';
            index: number;
            value: string;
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
        interface InviteLinkOthersHostsFieldEvent {
            field: '$.others[].hosts[]';
            index: number;
            value: string;
        }
        interface InviteLinkIsForRoomFieldEvent {
            field: '$.isForRoom';
            value: boolean;
        }
        interface InviteLinkIsForObserversFieldEvent {
            field: '$.isForObservers';
            value: boolean;
        }
        function encode(obj: Partial<InviteLink>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<InviteLink>): InviteLink;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<InviteLink>): Generator<InviteLinkClusterIdFieldEvent | InviteLinkClusterNameFieldEvent | InviteLinkSecretFieldEvent | InviteLinkInviterPublicKeyFieldEvent | InviteLinkInviterNameFieldEvent | InviteLinkInviterAddressesFieldEvent | InviteLinkInviterHostsFieldEvent | InviteLinkOthersPublicKeyFieldEvent | InviteLinkOthersNameFieldEvent | InviteLinkOthersAddressesFieldEvent | InviteLinkOthersHostsFieldEvent | InviteLinkIsForRoomFieldEvent | InviteLinkIsForObserversFieldEvent>;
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
    interface NeighbourList {
        members: string[];
    }
    namespace NeighbourList {
        const codec: () => Codec<NeighbourList>;
        interface NeighbourListMembersFieldEvent {
            field: '$.members[]';
            index: number;
            value: string;
        }
        function encode(obj: Partial<NeighbourList>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<NeighbourList>): NeighbourList;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<NeighbourList>): Generator<NeighbourListMembersFieldEvent>;
    }
    interface CarryAsk {
        to?: string;
        from?: string;
    }
    namespace CarryAsk {
        const codec: () => Codec<CarryAsk>;
        interface CarryAskToFieldEvent {
            field: '$.to';
            value: string;
        }
        interface CarryAskFromFieldEvent {
            field: '$.from';
            value: string;
        }
        function encode(obj: Partial<CarryAsk>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<CarryAsk>): CarryAsk;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<CarryAsk>): Generator<CarryAskToFieldEvent | CarryAskFromFieldEvent>;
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
        mergeNote?: raftpad.MergeNote;
        updateLinks?: raftpad.UpdateLinks;
        withholdLines?: raftpad.WithholdLines;
        settleDoubt?: raftpad.SettleDoubt;
        reopenInvite?: raftpad.ReopenInvite;
        recordThreads?: raftpad.RecordThreads;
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
        interface CommandCreateNoteDatedFieldEvent {
            field: '$.createNote.dated';
            value: boolean;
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
        interface CommandDeleteNoteMovedFieldEvent {
            field: '$.deleteNote.moved';
            value: boolean;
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
        interface CommandEditNoteAfterBreakFieldEvent {
            field: '$.editNote.afterBreak';
            value: boolean;
        }
        interface CommandEditNoteAuthorsVisitorFieldEvent {
            field: '$.editNote.authors[].visitor';
            value: string;
            index: number;
        }
        interface CommandEditNoteAuthorsAtFieldEvent {
            field: '$.editNote.authors[].at';
            value: number;
            index: number;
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
        interface CommandEmptyBinOnlyFieldEvent {
            field: '$.emptyBin.only';
            value: string;
        }
        interface CommandEmptyBinTombstoneFieldEvent {
            field: '$.emptyBin.tombstone';
            value: Uint8Array;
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
        interface CommandBeginRevisionVisitorFieldEvent {
            field: '$.beginRevision.visitor';
            value: string;
        }
        interface CommandMergeNoteNoteFieldEvent {
            field: '$.mergeNote.note';
            value: string;
        }
        interface CommandMergeNoteDeltaFieldEvent {
            field: '$.mergeNote.delta';
            value: number;
        }
        interface CommandMergeNotePartFieldEvent {
            field: '$.mergeNote.part';
            value: number;
        }
        interface CommandMergeNotePartsFieldEvent {
            field: '$.mergeNote.parts';
            value: number;
        }
        interface CommandMergeNoteDataFieldEvent {
            field: '$.mergeNote.data';
            value: Uint8Array;
        }
        interface CommandMergeNoteOnlyIfCoversFieldEvent {
            field: '$.mergeNote.onlyIfCovers';
            value: boolean;
        }
        interface CommandMergeNoteAtMsFieldEvent {
            field: '$.mergeNote.atMs';
            value: number;
        }
        interface CommandUpdateLinksNoteFieldEvent {
            field: '$.updateLinks.note';
            value: string;
        }
        interface CommandUpdateLinksBaseFieldEvent {
            field: '$.updateLinks.base';
            value: number;
        }
        interface CommandUpdateLinksPlacesFieldEvent {
            field: '$.updateLinks.places[]';
            index: number;
            value: number;
        }
        interface CommandUpdateLinksOldTitleFieldEvent {
            field: '$.updateLinks.oldTitle';
            value: string;
        }
        interface CommandUpdateLinksNewTitleFieldEvent {
            field: '$.updateLinks.newTitle';
            value: string;
        }
        interface CommandUpdateLinksTargetFieldEvent {
            field: '$.updateLinks.target';
            value: string;
        }
        interface CommandUpdateLinksTitledIndexFieldEvent {
            field: '$.updateLinks.titledIndex';
            value: number;
        }
        interface CommandWithholdLinesNoteFieldEvent {
            field: '$.withholdLines.note';
            value: string;
        }
        interface CommandWithholdLinesTitleFieldEvent {
            field: '$.withholdLines.title';
            value: string;
        }
        interface CommandWithholdLinesNamesFieldEvent {
            field: '$.withholdLines.names[]';
            index: number;
            value: string;
        }
        interface CommandWithholdLinesTextFieldEvent {
            field: '$.withholdLines.text';
            value: string;
        }
        interface CommandSettleDoubtNoteFieldEvent {
            field: '$.settleDoubt.note';
            value: string;
        }
        interface CommandSettleDoubtDoubtFieldEvent {
            field: '$.settleDoubt.doubt';
            value: number;
        }
        interface CommandSettleDoubtSequenceFieldEvent {
            field: '$.settleDoubt.sequence';
            value: number;
        }
        interface CommandReopenInviteInviteFieldEvent {
            field: '$.reopenInvite.invite';
            value: Uint8Array;
        }
        interface CommandRecordThreadsNoteFieldEvent {
            field: '$.recordThreads.note';
            value: string;
        }
        interface CommandRecordThreadsSequenceFieldEvent {
            field: '$.recordThreads.sequence';
            value: number;
        }
        interface CommandRecordThreadsClosedIdFieldEvent {
            field: '$.recordThreads.closed[].id';
            value: string;
            index: number;
        }
        interface CommandRecordThreadsClosedOutcomeFieldEvent {
            field: '$.recordThreads.closed[].outcome';
            value: string;
            index: number;
        }
        interface CommandRecordThreadsClosedByFieldEvent {
            field: '$.recordThreads.closed[].by';
            value: string;
            index: number;
        }
        interface CommandRecordThreadsClosedAtMsFieldEvent {
            field: '$.recordThreads.closed[].atMs';
            value: number;
            index: number;
        }
        interface CommandRecordThreadsClosedPassageFieldEvent {
            field: '$.recordThreads.closed[].passage';
            value: string;
            index: number;
        }
        interface CommandRecordThreadsClosedPrefixFieldEvent {
            field: '$.recordThreads.closed[].prefix';
            value: string;
            index: number;
        }
        interface CommandRecordThreadsClosedSuffixFieldEvent {
            field: '$.recordThreads.closed[].suffix';
            value: string;
            index: number;
        }
        interface CommandRecordThreadsClosedLineFieldEvent {
            field: '$.recordThreads.closed[].line';
            value: number;
            index: number;
        }
        interface CommandRecordThreadsClosedCommentsFieldEvent {
            field: '$.recordThreads.closed[].comments[]';
            index: number;
            value: string;
        }
        interface CommandRecordThreadsRetractedFieldEvent {
            field: '$.recordThreads.retracted[]';
            index: number;
            value: string;
        }
        function encode(obj: Partial<Command>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Command>): Command;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<Command>): Generator<CommandCreateNoteNoteFieldEvent | CommandCreateNoteTitleFieldEvent | CommandCreateNoteAtMsFieldEvent | CommandCreateNoteDatedFieldEvent | CommandRenameNoteNoteFieldEvent | CommandRenameNoteTitleFieldEvent | CommandRenameNoteSequenceFieldEvent | CommandRenameNoteAtMsFieldEvent | CommandDeleteNoteNoteFieldEvent | CommandDeleteNoteBaseFieldEvent | CommandDeleteNoteSequenceFieldEvent | CommandDeleteNoteAtMsFieldEvent | CommandDeleteNoteMovedFieldEvent | CommandEditNoteNoteFieldEvent | CommandEditNoteBaseFieldEvent | CommandEditNoteSequenceFieldEvent | CommandEditNoteChangesKeepFieldEvent | CommandEditNoteChangesReplaceDeletedFieldEvent | CommandEditNoteChangesReplaceInsertedLinesFieldEvent | CommandEditNoteContinuesFieldEvent | CommandEditNoteAtMsFieldEvent | CommandEditNoteAfterBreakFieldEvent | CommandEditNoteAuthorsVisitorFieldEvent | CommandEditNoteAuthorsAtFieldEvent | CommandSetRegisterNameFieldEvent | CommandSetRegisterValueFieldEvent | CommandCompareAndSetRegisterNameFieldEvent | CommandCompareAndSetRegisterExpectedFieldEvent | CommandCompareAndSetRegisterValueFieldEvent | CommandIntroduceMemberMemberFieldEvent | CommandIntroduceMemberNameFieldEvent | CommandIntroduceMemberAddressesFieldEvent | CommandIntroduceMemberFeatureLevelFieldEvent | CommandNameClusterNameFieldEvent | CommandDigestReportMarkFieldEvent | CommandDigestReportDigestFieldEvent | CommandRaiseFeatureLevelLevelFieldEvent | CommandCreateInviteInviteFieldEvent | CommandCreateInvitePublicKeyFieldEvent | CommandCreateInviteDurationMsFieldEvent | CommandClaimInviteInviteFieldEvent | CommandClaimInviteNewcomerFieldEvent | CommandEndInviteInviteFieldEvent | CommandEndInviteIsExpiredFieldEvent | CommandRestoreNoteNoteFieldEvent | CommandRestoreNoteSequenceFieldEvent | CommandRestoreNoteAtMsFieldEvent | CommandEmptyBinUpToFieldEvent | CommandEmptyBinOnlyFieldEvent | CommandEmptyBinTombstoneFieldEvent | CommandPinNoteNoteFieldEvent | CommandPinNotePinnedFieldEvent | CommandPinNoteSequenceFieldEvent | CommandBeginRevisionNoteFieldEvent | CommandBeginRevisionSequenceFieldEvent | CommandBeginRevisionAtMsFieldEvent | CommandBeginRevisionVisitorFieldEvent | CommandMergeNoteNoteFieldEvent | CommandMergeNoteDeltaFieldEvent | CommandMergeNotePartFieldEvent | CommandMergeNotePartsFieldEvent | CommandMergeNoteDataFieldEvent | CommandMergeNoteOnlyIfCoversFieldEvent | CommandMergeNoteAtMsFieldEvent | CommandUpdateLinksNoteFieldEvent | CommandUpdateLinksBaseFieldEvent | CommandUpdateLinksPlacesFieldEvent | CommandUpdateLinksOldTitleFieldEvent | CommandUpdateLinksNewTitleFieldEvent | CommandUpdateLinksTargetFieldEvent | CommandUpdateLinksTitledIndexFieldEvent | CommandWithholdLinesNoteFieldEvent | CommandWithholdLinesTitleFieldEvent | CommandWithholdLinesNamesFieldEvent | CommandWithholdLinesTextFieldEvent | CommandSettleDoubtNoteFieldEvent | CommandSettleDoubtDoubtFieldEvent | CommandSettleDoubtSequenceFieldEvent | CommandReopenInviteInviteFieldEvent | CommandRecordThreadsNoteFieldEvent | CommandRecordThreadsSequenceFieldEvent | CommandRecordThreadsClosedIdFieldEvent | CommandRecordThreadsClosedOutcomeFieldEvent | CommandRecordThreadsClosedByFieldEvent | CommandRecordThreadsClosedAtMsFieldEvent | CommandRecordThreadsClosedPassageFieldEvent | CommandRecordThreadsClosedPrefixFieldEvent | CommandRecordThreadsClosedSuffixFieldEvent | CommandRecordThreadsClosedLineFieldEvent | CommandRecordThreadsClosedCommentsFieldEvent | CommandRecordThreadsRetractedFieldEvent>;
    }
    interface CreateNote {
        note?: string;
        title?: string;
        atMs?: number;
        dated?: boolean;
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
        interface CreateNoteDatedFieldEvent {
            field: '$.dated';
            value: boolean;
        }
        function encode(obj: Partial<CreateNote>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<CreateNote>): CreateNote;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<CreateNote>): Generator<CreateNoteNoteFieldEvent | CreateNoteTitleFieldEvent | CreateNoteAtMsFieldEvent | CreateNoteDatedFieldEvent>;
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
        moved?: boolean;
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
        interface DeleteNoteMovedFieldEvent {
            field: '$.moved';
            value: boolean;
        }
        function encode(obj: Partial<DeleteNote>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<DeleteNote>): DeleteNote;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<DeleteNote>): Generator<DeleteNoteNoteFieldEvent | DeleteNoteBaseFieldEvent | DeleteNoteSequenceFieldEvent | DeleteNoteAtMsFieldEvent | DeleteNoteMovedFieldEvent>;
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
    interface SettleDoubt {
        note?: string;
        doubt?: number;
        sequence?: number;
    }
    namespace SettleDoubt {
        const codec: () => Codec<SettleDoubt>;
        interface SettleDoubtNoteFieldEvent {
            field: '$.note';
            value: string;
        }
        interface SettleDoubtDoubtFieldEvent {
            field: '$.doubt';
            value: number;
        }
        interface SettleDoubtSequenceFieldEvent {
            field: '$.sequence';
            value: number;
        }
        function encode(obj: Partial<SettleDoubt>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<SettleDoubt>): SettleDoubt;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<SettleDoubt>): Generator<SettleDoubtNoteFieldEvent | SettleDoubtDoubtFieldEvent | SettleDoubtSequenceFieldEvent>;
    }
    interface RecordThreads {
        note?: string;
        sequence?: number;
        closed: raftpad.ClosedThread[];
        retracted: string[];
    }
    namespace RecordThreads {
        const codec: () => Codec<RecordThreads>;
        interface RecordThreadsNoteFieldEvent {
            field: '$.note';
            value: string;
        }
        interface RecordThreadsSequenceFieldEvent {
            field: '$.sequence';
            value: number;
        }
        interface RecordThreadsClosedIdFieldEvent {
            field: '$.closed[].id';
            value: string;
            index: number;
        }
        interface RecordThreadsClosedOutcomeFieldEvent {
            field: '$.closed[].outcome';
            value: string;
            index: number;
        }
        interface RecordThreadsClosedByFieldEvent {
            field: '$.closed[].by';
            value: string;
            index: number;
        }
        interface RecordThreadsClosedAtMsFieldEvent {
            field: '$.closed[].atMs';
            value: number;
            index: number;
        }
        interface RecordThreadsClosedPassageFieldEvent {
            field: '$.closed[].passage';
            value: string;
            index: number;
        }
        interface RecordThreadsClosedPrefixFieldEvent {
            field: '$.closed[].prefix';
            value: string;
            index: number;
        }
        interface RecordThreadsClosedSuffixFieldEvent {
            field: '$.closed[].suffix';
            value: string;
            index: number;
        }
        interface RecordThreadsClosedLineFieldEvent {
            field: '$.closed[].line';
            value: number;
            index: number;
        }
        interface RecordThreadsClosedCommentsFieldEvent {
            field: '$.closed[].comments[]';
            index: number;
            value: string;
        }
        interface RecordThreadsRetractedFieldEvent {
            field: '$.retracted[]';
            index: number;
            value: string;
        }
        function encode(obj: Partial<RecordThreads>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<RecordThreads>): RecordThreads;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<RecordThreads>): Generator<RecordThreadsNoteFieldEvent | RecordThreadsSequenceFieldEvent | RecordThreadsClosedIdFieldEvent | RecordThreadsClosedOutcomeFieldEvent | RecordThreadsClosedByFieldEvent | RecordThreadsClosedAtMsFieldEvent | RecordThreadsClosedPassageFieldEvent | RecordThreadsClosedPrefixFieldEvent | RecordThreadsClosedSuffixFieldEvent | RecordThreadsClosedLineFieldEvent | RecordThreadsClosedCommentsFieldEvent | RecordThreadsRetractedFieldEvent>;
    }
    interface ClosedThread {
        id?: string;
        outcome?: string;
        by?: string;
        atMs?: number;
        passage?: string;
        prefix?: string;
        suffix?: string;
        line?: number;
        comments: string[];
    }
    namespace ClosedThread {
        const codec: () => Codec<ClosedThread>;
        interface ClosedThreadIdFieldEvent {
            field: '$.id';
            value: string;
        }
        interface ClosedThreadOutcomeFieldEvent {
            field: '$.outcome';
            value: string;
        }
        interface ClosedThreadByFieldEvent {
            field: '$.by';
            value: string;
        }
        interface ClosedThreadAtMsFieldEvent {
            field: '$.atMs';
            value: number;
        }
        interface ClosedThreadPassageFieldEvent {
            field: '$.passage';
            value: string;
        }
        interface ClosedThreadPrefixFieldEvent {
            field: '$.prefix';
            value: string;
        }
        interface ClosedThreadSuffixFieldEvent {
            field: '$.suffix';
            value: string;
        }
        interface ClosedThreadLineFieldEvent {
            field: '$.line';
            value: number;
        }
        interface ClosedThreadCommentsFieldEvent {
            field: '$.comments[]';
            index: number;
            value: string;
        }
        function encode(obj: Partial<ClosedThread>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<ClosedThread>): ClosedThread;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<ClosedThread>): Generator<ClosedThreadIdFieldEvent | ClosedThreadOutcomeFieldEvent | ClosedThreadByFieldEvent | ClosedThreadAtMsFieldEvent | ClosedThreadPassageFieldEvent | ClosedThreadPrefixFieldEvent | ClosedThreadSuffixFieldEvent | ClosedThreadLineFieldEvent | ClosedThreadCommentsFieldEvent>;
    }
    interface BeginRevision {
        note?: string;
        sequence?: number;
        atMs?: number;
        visitor?: string;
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
        interface BeginRevisionVisitorFieldEvent {
            field: '$.visitor';
            value: string;
        }
        function encode(obj: Partial<BeginRevision>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<BeginRevision>): BeginRevision;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<BeginRevision>): Generator<BeginRevisionNoteFieldEvent | BeginRevisionSequenceFieldEvent | BeginRevisionAtMsFieldEvent | BeginRevisionVisitorFieldEvent>;
    }
    interface MergeNote {
        note?: string;
        delta?: number;
        part?: number;
        parts?: number;
        data?: Uint8Array;
        onlyIfCovers?: boolean;
        atMs?: number;
    }
    namespace MergeNote {
        const codec: () => Codec<MergeNote>;
        interface MergeNoteNoteFieldEvent {
            field: '$.note';
            value: string;
        }
        interface MergeNoteDeltaFieldEvent {
            field: '$.delta';
            value: number;
        }
        interface MergeNotePartFieldEvent {
            field: '$.part';
            value: number;
        }
        interface MergeNotePartsFieldEvent {
            field: '$.parts';
            value: number;
        }
        interface MergeNoteDataFieldEvent {
            field: '$.data';
            value: Uint8Array;
        }
        interface MergeNoteOnlyIfCoversFieldEvent {
            field: '$.onlyIfCovers';
            value: boolean;
        }
        interface MergeNoteAtMsFieldEvent {
            field: '$.atMs';
            value: number;
        }
        function encode(obj: Partial<MergeNote>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<MergeNote>): MergeNote;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<MergeNote>): Generator<MergeNoteNoteFieldEvent | MergeNoteDeltaFieldEvent | MergeNotePartFieldEvent | MergeNotePartsFieldEvent | MergeNoteDataFieldEvent | MergeNoteOnlyIfCoversFieldEvent | MergeNoteAtMsFieldEvent>;
    }
    interface UpdateLinks {
        note?: string;
        base?: number;
        places: number[];
        oldTitle?: string;
        newTitle?: string;
        target?: string;
        titledIndex?: number;
    }
    namespace UpdateLinks {
        const codec: () => Codec<UpdateLinks>;
        interface UpdateLinksNoteFieldEvent {
            field: '$.note';
            value: string;
        }
        interface UpdateLinksBaseFieldEvent {
            field: '$.base';
            value: number;
        }
        interface UpdateLinksPlacesFieldEvent {
            field: '$.places[]';
            index: number;
            value: number;
        }
        interface UpdateLinksOldTitleFieldEvent {
            field: '$.oldTitle';
            value: string;
        }
        interface UpdateLinksNewTitleFieldEvent {
            field: '$.newTitle';
            value: string;
        }
        interface UpdateLinksTargetFieldEvent {
            field: '$.target';
            value: string;
        }
        interface UpdateLinksTitledIndexFieldEvent {
            field: '$.titledIndex';
            value: number;
        }
        function encode(obj: Partial<UpdateLinks>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<UpdateLinks>): UpdateLinks;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<UpdateLinks>): Generator<UpdateLinksNoteFieldEvent | UpdateLinksBaseFieldEvent | UpdateLinksPlacesFieldEvent | UpdateLinksOldTitleFieldEvent | UpdateLinksNewTitleFieldEvent | UpdateLinksTargetFieldEvent | UpdateLinksTitledIndexFieldEvent>;
    }
    interface EmptyBin {
        upTo?: number;
        only?: string;
        tombstone?: Uint8Array;
    }
    namespace EmptyBin {
        const codec: () => Codec<EmptyBin>;
        interface EmptyBinUpToFieldEvent {
            field: '$.upTo';
            value: number;
        }
        interface EmptyBinOnlyFieldEvent {
            field: '$.only';
            value: string;
        }
        interface EmptyBinTombstoneFieldEvent {
            field: '$.tombstone';
            value: Uint8Array;
        }
        function encode(obj: Partial<EmptyBin>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<EmptyBin>): EmptyBin;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<EmptyBin>): Generator<EmptyBinUpToFieldEvent | EmptyBinOnlyFieldEvent | EmptyBinTombstoneFieldEvent>;
    }
    interface EditNote {
        note?: string;
        base?: number;
        sequence?: number;
        changes: raftpad.ChangePart[];
        continues?: boolean;
        atMs?: number;
        afterBreak?: boolean;
        authors: raftpad.EditAuthor[];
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
        interface EditNoteAfterBreakFieldEvent {
            field: '$.afterBreak';
            value: boolean;
        }
        interface EditNoteAuthorsVisitorFieldEvent {
            field: '$.authors[].visitor';
            value: string;
            index: number;
        }
        interface EditNoteAuthorsAtFieldEvent {
            field: '$.authors[].at';
            value: number;
            index: number;
        }
        function encode(obj: Partial<EditNote>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<EditNote>): EditNote;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<EditNote>): Generator<EditNoteNoteFieldEvent | EditNoteBaseFieldEvent | EditNoteSequenceFieldEvent | EditNoteChangesKeepFieldEvent | EditNoteChangesReplaceDeletedFieldEvent | EditNoteChangesReplaceInsertedLinesFieldEvent | EditNoteContinuesFieldEvent | EditNoteAtMsFieldEvent | EditNoteAfterBreakFieldEvent | EditNoteAuthorsVisitorFieldEvent | EditNoteAuthorsAtFieldEvent>;
    }
    interface EditAuthor {
        visitor?: string;
        at?: number;
    }
    namespace EditAuthor {
        const codec: () => Codec<EditAuthor>;
        interface EditAuthorVisitorFieldEvent {
            field: '$.visitor';
            value: string;
        }
        interface EditAuthorAtFieldEvent {
            field: '$.at';
            value: number;
        }
        function encode(obj: Partial<EditAuthor>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<EditAuthor>): EditAuthor;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<EditAuthor>): Generator<EditAuthorVisitorFieldEvent | EditAuthorAtFieldEvent>;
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
    interface ReopenInvite {
        invite?: Uint8Array;
    }
    namespace ReopenInvite {
        const codec: () => Codec<ReopenInvite>;
        interface ReopenInviteInviteFieldEvent {
            field: '$.invite';
            value: Uint8Array;
        }
        function encode(obj: Partial<ReopenInvite>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<ReopenInvite>): ReopenInvite;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<ReopenInvite>): Generator<ReopenInviteInviteFieldEvent>;
    }
    interface WithholdLines {
        note?: string;
        title?: string;
        names: string[];
        text?: string;
    }
    namespace WithholdLines {
        const codec: () => Codec<WithholdLines>;
        interface WithholdLinesNoteFieldEvent {
            field: '$.note';
            value: string;
        }
        interface WithholdLinesTitleFieldEvent {
            field: '$.title';
            value: string;
        }
        interface WithholdLinesNamesFieldEvent {
            field: '$.names[]';
            index: number;
            value: string;
        }
        interface WithholdLinesTextFieldEvent {
            field: '$.text';
            value: string;
        }
        function encode(obj: Partial<WithholdLines>): Uint8Array;
        function decode(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<WithholdLines>): WithholdLines;
        function stream(buf: Uint8Array | Uint8ArrayList, opts?: DecodeOptions<WithholdLines>): Generator<WithholdLinesNoteFieldEvent | WithholdLinesTitleFieldEvent | WithholdLinesNamesFieldEvent | WithholdLinesTextFieldEvent>;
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
