// Generated from src/wire/raftpad.proto by build/generate-wire.ts. Do not edit.
import { decodeMessage, encodeMessage, enumeration, MaxLengthError, message, streamMessage } from 'protons-runtime';
export var raftpad;
(function (raftpad) {
    let Entry;
    (function (Entry) {
        let _codec;
        Entry.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    obj = { ...obj };
                    if (obj.configuration != null) {
                        obj.command = undefined;
                        obj.noOp = undefined;
                    }
                    if (obj.command != null) {
                        obj.configuration = undefined;
                        obj.noOp = undefined;
                    }
                    if (obj.noOp != null) {
                        obj.configuration = undefined;
                        obj.command = undefined;
                    }
                    if (obj.index != null) {
                        w.uint32(8);
                        w.uint64Number(obj.index);
                    }
                    if (obj.term != null) {
                        w.uint32(16);
                        w.uint64Number(obj.term);
                    }
                    if (obj.noOp != null) {
                        w.uint32(26);
                        raftpad.NoOp.codec().encode(obj.noOp, w);
                    }
                    if (obj.command != null) {
                        w.uint32(34);
                        raftpad.CommandBody.codec().encode(obj.command, w);
                    }
                    if (obj.configuration != null) {
                        w.uint32(42);
                        raftpad.ConfigurationBody.codec().encode(obj.configuration, w);
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {};
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                obj.index = reader.uint64Number();
                                break;
                            }
                            case 2: {
                                obj.term = reader.uint64Number();
                                break;
                            }
                            case 3: {
                                obj.noOp = raftpad.NoOp.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.noOp
                                });
                                break;
                            }
                            case 4: {
                                obj.command = raftpad.CommandBody.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.command
                                });
                                break;
                            }
                            case 5: {
                                obj.configuration = raftpad.ConfigurationBody.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.configuration
                                });
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    if (obj.configuration != null) {
                        delete obj.command;
                        delete obj.noOp;
                    }
                    if (obj.command != null) {
                        delete obj.configuration;
                        delete obj.noOp;
                    }
                    if (obj.noOp != null) {
                        delete obj.configuration;
                        delete obj.command;
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                yield {
                                    field: `${prefix}.index`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            case 2: {
                                yield {
                                    field: `${prefix}.term`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            case 3: {
                                yield* raftpad.NoOp.codec().stream(reader, reader.uint32(), `${prefix}.noOp`, {
                                    limits: opts.limits?.noOp
                                });
                                break;
                            }
                            case 4: {
                                yield* raftpad.CommandBody.codec().stream(reader, reader.uint32(), `${prefix}.command`, {
                                    limits: opts.limits?.command
                                });
                                break;
                            }
                            case 5: {
                                yield* raftpad.ConfigurationBody.codec().stream(reader, reader.uint32(), `${prefix}.configuration`, {
                                    limits: opts.limits?.configuration
                                });
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, Entry.codec());
        }
        Entry.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, Entry.codec(), opts);
        }
        Entry.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, Entry.codec(), opts);
        }
        Entry.stream = stream;
    })(Entry = raftpad.Entry || (raftpad.Entry = {}));
    let Entries;
    (function (Entries) {
        let _codec;
        Entries.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    if (obj.proposers != null && obj.proposers.length > 0) {
                        for (const value of obj.proposers) {
                            w.uint32(10);
                            w.string(value);
                        }
                    }
                    if (obj.entries != null && obj.entries.length > 0) {
                        for (const value of obj.entries) {
                            w.uint32(18);
                            raftpad.Entry.codec().encode(value, w);
                        }
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {
                        proposers: [],
                        entries: []
                    };
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                if (opts.limits?.proposers != null && obj.proposers.length === opts.limits.proposers) {
                                    throw new MaxLengthError('Decode error - repeated field "proposers" had too many elements');
                                }
                                obj.proposers.push(reader.string());
                                break;
                            }
                            case 2: {
                                if (opts.limits?.entries != null && obj.entries.length === opts.limits.entries) {
                                    throw new MaxLengthError('Decode error - repeated field "entries" had too many elements');
                                }
                                obj.entries.push(raftpad.Entry.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.entries$
                                }));
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const obj = {
                        proposers: 0,
                        entries: 0
                    };
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                if (opts.limits?.proposers != null && obj.proposers === opts.limits.proposers) {
                                    throw new MaxLengthError('Streaming decode error - repeated field "proposers" had too many elements');
                                }
                                yield {
                                    field: `${prefix}.proposers[]`,
                                    index: obj.proposers,
                                    value: reader.string()
                                };
                                obj.proposers++;
                                break;
                            }
                            case 2: {
                                if (opts.limits?.entries != null && obj.entries === opts.limits.entries) {
                                    throw new MaxLengthError('Streaming decode error - repeated field "entries" had too many elements');
                                }
                                for (const evt of raftpad.Entry.codec().stream(reader, reader.uint32(), `${prefix}.entries[]`, {
                                    limits: opts.limits?.entries$
                                })) {
                                    yield {
                                        ...evt,
                                        index: obj.entries
                                    };
                                }
                                obj.entries++;
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, Entries.codec());
        }
        Entries.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, Entries.codec(), opts);
        }
        Entries.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, Entries.codec(), opts);
        }
        Entries.stream = stream;
    })(Entries = raftpad.Entries || (raftpad.Entries = {}));
    let NoOp;
    (function (NoOp) {
        let _codec;
        NoOp.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {};
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, NoOp.codec());
        }
        NoOp.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, NoOp.codec(), opts);
        }
        NoOp.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, NoOp.codec(), opts);
        }
        NoOp.stream = stream;
    })(NoOp = raftpad.NoOp || (raftpad.NoOp = {}));
    let CommandBody;
    (function (CommandBody) {
        let _codec;
        CommandBody.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    if (obj.proposer != null) {
                        w.uint32(8);
                        w.uint32(obj.proposer);
                    }
                    if (obj.sequence != null) {
                        w.uint32(16);
                        w.uint64Number(obj.sequence);
                    }
                    if (obj.payload != null) {
                        w.uint32(26);
                        w.bytes(obj.payload);
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {};
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                obj.proposer = reader.uint32();
                                break;
                            }
                            case 2: {
                                obj.sequence = reader.uint64Number();
                                break;
                            }
                            case 3: {
                                obj.payload = reader.bytes();
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                yield {
                                    field: `${prefix}.proposer`,
                                    value: reader.uint32()
                                };
                                break;
                            }
                            case 2: {
                                yield {
                                    field: `${prefix}.sequence`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            case 3: {
                                yield {
                                    field: `${prefix}.payload`,
                                    value: reader.bytes()
                                };
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, CommandBody.codec());
        }
        CommandBody.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, CommandBody.codec(), opts);
        }
        CommandBody.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, CommandBody.codec(), opts);
        }
        CommandBody.stream = stream;
    })(CommandBody = raftpad.CommandBody || (raftpad.CommandBody = {}));
    let ConfigurationBody;
    (function (ConfigurationBody) {
        let _codec;
        ConfigurationBody.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    if (obj.voters != null && obj.voters.length > 0) {
                        for (const value of obj.voters) {
                            w.uint32(10);
                            w.string(value);
                        }
                    }
                    if (obj.learners != null && obj.learners.length > 0) {
                        for (const value of obj.learners) {
                            w.uint32(18);
                            w.string(value);
                        }
                    }
                    if (obj.changes != null && obj.changes.length > 0) {
                        for (const value of obj.changes) {
                            w.uint32(26);
                            raftpad.ConfigurationChange.codec().encode(value, w);
                        }
                    }
                    if (obj.requestedBy != null) {
                        w.uint32(34);
                        w.string(obj.requestedBy);
                    }
                    if (obj.votersOutgoing != null && obj.votersOutgoing.length > 0) {
                        for (const value of obj.votersOutgoing) {
                            w.uint32(42);
                            w.string(value);
                        }
                    }
                    if (obj.demoted != null && obj.demoted.length > 0) {
                        for (const value of obj.demoted) {
                            w.uint32(50);
                            w.string(value);
                        }
                    }
                    if (obj.votes != null) {
                        w.uint32(56);
                        raftpad.VoteRule.codec().encode(obj.votes, w);
                    }
                    if (obj.observers != null && obj.observers.length > 0) {
                        for (const value of obj.observers) {
                            w.uint32(66);
                            w.string(value);
                        }
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {
                        voters: [],
                        learners: [],
                        changes: [],
                        votersOutgoing: [],
                        demoted: [],
                        observers: []
                    };
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                if (opts.limits?.voters != null && obj.voters.length === opts.limits.voters) {
                                    throw new MaxLengthError('Decode error - repeated field "voters" had too many elements');
                                }
                                obj.voters.push(reader.string());
                                break;
                            }
                            case 2: {
                                if (opts.limits?.learners != null && obj.learners.length === opts.limits.learners) {
                                    throw new MaxLengthError('Decode error - repeated field "learners" had too many elements');
                                }
                                obj.learners.push(reader.string());
                                break;
                            }
                            case 3: {
                                if (opts.limits?.changes != null && obj.changes.length === opts.limits.changes) {
                                    throw new MaxLengthError('Decode error - repeated field "changes" had too many elements');
                                }
                                obj.changes.push(raftpad.ConfigurationChange.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.changes$
                                }));
                                break;
                            }
                            case 4: {
                                obj.requestedBy = reader.string();
                                break;
                            }
                            case 5: {
                                if (opts.limits?.votersOutgoing != null && obj.votersOutgoing.length === opts.limits.votersOutgoing) {
                                    throw new MaxLengthError('Decode error - repeated field "votersOutgoing" had too many elements');
                                }
                                obj.votersOutgoing.push(reader.string());
                                break;
                            }
                            case 6: {
                                if (opts.limits?.demoted != null && obj.demoted.length === opts.limits.demoted) {
                                    throw new MaxLengthError('Decode error - repeated field "demoted" had too many elements');
                                }
                                obj.demoted.push(reader.string());
                                break;
                            }
                            case 7: {
                                obj.votes = raftpad.VoteRule.codec().decode(reader);
                                break;
                            }
                            case 8: {
                                if (opts.limits?.observers != null && obj.observers.length === opts.limits.observers) {
                                    throw new MaxLengthError('Decode error - repeated field "observers" had too many elements');
                                }
                                obj.observers.push(reader.string());
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const obj = {
                        voters: 0,
                        learners: 0,
                        changes: 0,
                        votersOutgoing: 0,
                        demoted: 0,
                        observers: 0
                    };
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                if (opts.limits?.voters != null && obj.voters === opts.limits.voters) {
                                    throw new MaxLengthError('Streaming decode error - repeated field "voters" had too many elements');
                                }
                                yield {
                                    field: `${prefix}.voters[]`,
                                    index: obj.voters,
                                    value: reader.string()
                                };
                                obj.voters++;
                                break;
                            }
                            case 2: {
                                if (opts.limits?.learners != null && obj.learners === opts.limits.learners) {
                                    throw new MaxLengthError('Streaming decode error - repeated field "learners" had too many elements');
                                }
                                yield {
                                    field: `${prefix}.learners[]`,
                                    index: obj.learners,
                                    value: reader.string()
                                };
                                obj.learners++;
                                break;
                            }
                            case 3: {
                                if (opts.limits?.changes != null && obj.changes === opts.limits.changes) {
                                    throw new MaxLengthError('Streaming decode error - repeated field "changes" had too many elements');
                                }
                                for (const evt of raftpad.ConfigurationChange.codec().stream(reader, reader.uint32(), `${prefix}.changes[]`, {
                                    limits: opts.limits?.changes$
                                })) {
                                    yield {
                                        ...evt,
                                        index: obj.changes
                                    };
                                }
                                obj.changes++;
                                break;
                            }
                            case 4: {
                                yield {
                                    field: `${prefix}.requestedBy`,
                                    value: reader.string()
                                };
                                break;
                            }
                            case 5: {
                                if (opts.limits?.votersOutgoing != null && obj.votersOutgoing === opts.limits.votersOutgoing) {
                                    throw new MaxLengthError('Streaming decode error - repeated field "votersOutgoing" had too many elements');
                                }
                                yield {
                                    field: `${prefix}.votersOutgoing[]`,
                                    index: obj.votersOutgoing,
                                    value: reader.string()
                                };
                                obj.votersOutgoing++;
                                break;
                            }
                            case 6: {
                                if (opts.limits?.demoted != null && obj.demoted === opts.limits.demoted) {
                                    throw new MaxLengthError('Streaming decode error - repeated field "demoted" had too many elements');
                                }
                                yield {
                                    field: `${prefix}.demoted[]`,
                                    index: obj.demoted,
                                    value: reader.string()
                                };
                                obj.demoted++;
                                break;
                            }
                            case 7: {
                                yield {
                                    field: `${prefix}.votes`,
                                    value: raftpad.VoteRule.codec().decode(reader)
                                };
                                break;
                            }
                            case 8: {
                                if (opts.limits?.observers != null && obj.observers === opts.limits.observers) {
                                    throw new MaxLengthError('Streaming decode error - repeated field "observers" had too many elements');
                                }
                                yield {
                                    field: `${prefix}.observers[]`,
                                    index: obj.observers,
                                    value: reader.string()
                                };
                                obj.observers++;
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, ConfigurationBody.codec());
        }
        ConfigurationBody.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, ConfigurationBody.codec(), opts);
        }
        ConfigurationBody.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, ConfigurationBody.codec(), opts);
        }
        ConfigurationBody.stream = stream;
    })(ConfigurationBody = raftpad.ConfigurationBody || (raftpad.ConfigurationBody = {}));
    let VoteRule;
    (function (VoteRule) {
        VoteRule["VOTE_RULE_UNSPECIFIED"] = "VOTE_RULE_UNSPECIFIED";
        VoteRule["KEEP"] = "KEEP";
        VoteRule["SHRINK"] = "SHRINK";
    })(VoteRule = raftpad.VoteRule || (raftpad.VoteRule = {}));
    let __VoteRuleValues;
    (function (__VoteRuleValues) {
        __VoteRuleValues[__VoteRuleValues["VOTE_RULE_UNSPECIFIED"] = 0] = "VOTE_RULE_UNSPECIFIED";
        __VoteRuleValues[__VoteRuleValues["KEEP"] = 1] = "KEEP";
        __VoteRuleValues[__VoteRuleValues["SHRINK"] = 2] = "SHRINK";
    })(__VoteRuleValues || (__VoteRuleValues = {}));
    (function (VoteRule) {
        VoteRule.codec = () => {
            return enumeration(__VoteRuleValues);
        };
    })(VoteRule = raftpad.VoteRule || (raftpad.VoteRule = {}));
    let ChangeKind;
    (function (ChangeKind) {
        ChangeKind["CHANGE_UNSPECIFIED"] = "CHANGE_UNSPECIFIED";
        ChangeKind["CREATE"] = "CREATE";
        ChangeKind["ADD_LEARNER"] = "ADD_LEARNER";
        ChangeKind["PROMOTE"] = "PROMOTE";
        ChangeKind["REMOVE"] = "REMOVE";
        ChangeKind["DEMOTE"] = "DEMOTE";
        ChangeKind["RECOVER"] = "RECOVER";
    })(ChangeKind = raftpad.ChangeKind || (raftpad.ChangeKind = {}));
    let __ChangeKindValues;
    (function (__ChangeKindValues) {
        __ChangeKindValues[__ChangeKindValues["CHANGE_UNSPECIFIED"] = 0] = "CHANGE_UNSPECIFIED";
        __ChangeKindValues[__ChangeKindValues["CREATE"] = 1] = "CREATE";
        __ChangeKindValues[__ChangeKindValues["ADD_LEARNER"] = 2] = "ADD_LEARNER";
        __ChangeKindValues[__ChangeKindValues["PROMOTE"] = 3] = "PROMOTE";
        __ChangeKindValues[__ChangeKindValues["REMOVE"] = 4] = "REMOVE";
        __ChangeKindValues[__ChangeKindValues["DEMOTE"] = 5] = "DEMOTE";
        __ChangeKindValues[__ChangeKindValues["RECOVER"] = 6] = "RECOVER";
    })(__ChangeKindValues || (__ChangeKindValues = {}));
    (function (ChangeKind) {
        ChangeKind.codec = () => {
            return enumeration(__ChangeKindValues);
        };
    })(ChangeKind = raftpad.ChangeKind || (raftpad.ChangeKind = {}));
    let DemotionCause;
    (function (DemotionCause) {
        DemotionCause["DEMOTION_UNSPECIFIED"] = "DEMOTION_UNSPECIFIED";
        DemotionCause["RESTING"] = "RESTING";
        DemotionCause["SILENT"] = "SILENT";
    })(DemotionCause = raftpad.DemotionCause || (raftpad.DemotionCause = {}));
    let __DemotionCauseValues;
    (function (__DemotionCauseValues) {
        __DemotionCauseValues[__DemotionCauseValues["DEMOTION_UNSPECIFIED"] = 0] = "DEMOTION_UNSPECIFIED";
        __DemotionCauseValues[__DemotionCauseValues["RESTING"] = 1] = "RESTING";
        __DemotionCauseValues[__DemotionCauseValues["SILENT"] = 2] = "SILENT";
    })(__DemotionCauseValues || (__DemotionCauseValues = {}));
    (function (DemotionCause) {
        DemotionCause.codec = () => {
            return enumeration(__DemotionCauseValues);
        };
    })(DemotionCause = raftpad.DemotionCause || (raftpad.DemotionCause = {}));
    let ConfigurationChange;
    (function (ConfigurationChange) {
        let _codec;
        ConfigurationChange.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    if (obj.kind != null) {
                        w.uint32(8);
                        raftpad.ChangeKind.codec().encode(obj.kind, w);
                    }
                    if (obj.member != null) {
                        w.uint32(18);
                        w.string(obj.member);
                    }
                    if (obj.because != null) {
                        w.uint32(24);
                        raftpad.DemotionCause.codec().encode(obj.because, w);
                    }
                    if (obj.votes != null) {
                        w.uint32(32);
                        raftpad.VoteRule.codec().encode(obj.votes, w);
                    }
                    if (obj.isObserver != null) {
                        w.uint32(40);
                        w.bool(obj.isObserver);
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {};
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                obj.kind = raftpad.ChangeKind.codec().decode(reader);
                                break;
                            }
                            case 2: {
                                obj.member = reader.string();
                                break;
                            }
                            case 3: {
                                obj.because = raftpad.DemotionCause.codec().decode(reader);
                                break;
                            }
                            case 4: {
                                obj.votes = raftpad.VoteRule.codec().decode(reader);
                                break;
                            }
                            case 5: {
                                obj.isObserver = reader.bool();
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                yield {
                                    field: `${prefix}.kind`,
                                    value: raftpad.ChangeKind.codec().decode(reader)
                                };
                                break;
                            }
                            case 2: {
                                yield {
                                    field: `${prefix}.member`,
                                    value: reader.string()
                                };
                                break;
                            }
                            case 3: {
                                yield {
                                    field: `${prefix}.because`,
                                    value: raftpad.DemotionCause.codec().decode(reader)
                                };
                                break;
                            }
                            case 4: {
                                yield {
                                    field: `${prefix}.votes`,
                                    value: raftpad.VoteRule.codec().decode(reader)
                                };
                                break;
                            }
                            case 5: {
                                yield {
                                    field: `${prefix}.isObserver`,
                                    value: reader.bool()
                                };
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, ConfigurationChange.codec());
        }
        ConfigurationChange.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, ConfigurationChange.codec(), opts);
        }
        ConfigurationChange.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, ConfigurationChange.codec(), opts);
        }
        ConfigurationChange.stream = stream;
    })(ConfigurationChange = raftpad.ConfigurationChange || (raftpad.ConfigurationChange = {}));
    let SnapshotMetadata;
    (function (SnapshotMetadata) {
        let Session;
        (function (Session) {
            let _codec;
            Session.codec = () => {
                if (_codec == null) {
                    _codec = message((obj, w, opts = {}) => {
                        if (opts.lengthDelimited !== false) {
                            w.fork();
                        }
                        if (obj.member != null) {
                            w.uint32(10);
                            w.string(obj.member);
                        }
                        if (obj.sequence != null) {
                            w.uint32(16);
                            w.uint64Number(obj.sequence);
                        }
                        if (opts.lengthDelimited !== false) {
                            w.ldelim();
                        }
                    }, (reader, length, opts = {}) => {
                        const obj = {};
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                case 1: {
                                    obj.member = reader.string();
                                    break;
                                }
                                case 2: {
                                    obj.sequence = reader.uint64Number();
                                    break;
                                }
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                        return obj;
                    }, function* (reader, length, prefix, opts = {}) {
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                case 1: {
                                    yield {
                                        field: `${prefix}.member`,
                                        value: reader.string()
                                    };
                                    break;
                                }
                                case 2: {
                                    yield {
                                        field: `${prefix}.sequence`,
                                        value: reader.uint64Number()
                                    };
                                    break;
                                }
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                    });
                }
                return _codec;
            };
            function encode(obj) {
                return encodeMessage(obj, Session.codec());
            }
            Session.encode = encode;
            function decode(buf, opts) {
                return decodeMessage(buf, Session.codec(), opts);
            }
            Session.decode = decode;
            function stream(buf, opts) {
                return streamMessage(buf, Session.codec(), opts);
            }
            Session.stream = stream;
        })(Session = SnapshotMetadata.Session || (SnapshotMetadata.Session = {}));
        let _codec;
        SnapshotMetadata.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    if (obj.index != null) {
                        w.uint32(8);
                        w.uint64Number(obj.index);
                    }
                    if (obj.term != null) {
                        w.uint32(16);
                        w.uint64Number(obj.term);
                    }
                    if (obj.voters != null && obj.voters.length > 0) {
                        for (const value of obj.voters) {
                            w.uint32(26);
                            w.string(value);
                        }
                    }
                    if (obj.learners != null && obj.learners.length > 0) {
                        for (const value of obj.learners) {
                            w.uint32(34);
                            w.string(value);
                        }
                    }
                    if (obj.votersOutgoing != null && obj.votersOutgoing.length > 0) {
                        for (const value of obj.votersOutgoing) {
                            w.uint32(42);
                            w.string(value);
                        }
                    }
                    if (obj.demoted != null && obj.demoted.length > 0) {
                        for (const value of obj.demoted) {
                            w.uint32(50);
                            w.string(value);
                        }
                    }
                    if (obj.configurationIndex != null) {
                        w.uint32(56);
                        w.uint64Number(obj.configurationIndex);
                    }
                    if (obj.sessions != null && obj.sessions.length > 0) {
                        for (const value of obj.sessions) {
                            w.uint32(66);
                            raftpad.SnapshotMetadata.Session.codec().encode(value, w);
                        }
                    }
                    if (obj.votes != null) {
                        w.uint32(72);
                        raftpad.VoteRule.codec().encode(obj.votes, w);
                    }
                    if (obj.observers != null && obj.observers.length > 0) {
                        for (const value of obj.observers) {
                            w.uint32(82);
                            w.string(value);
                        }
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {
                        voters: [],
                        learners: [],
                        votersOutgoing: [],
                        demoted: [],
                        sessions: [],
                        observers: []
                    };
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                obj.index = reader.uint64Number();
                                break;
                            }
                            case 2: {
                                obj.term = reader.uint64Number();
                                break;
                            }
                            case 3: {
                                if (opts.limits?.voters != null && obj.voters.length === opts.limits.voters) {
                                    throw new MaxLengthError('Decode error - repeated field "voters" had too many elements');
                                }
                                obj.voters.push(reader.string());
                                break;
                            }
                            case 4: {
                                if (opts.limits?.learners != null && obj.learners.length === opts.limits.learners) {
                                    throw new MaxLengthError('Decode error - repeated field "learners" had too many elements');
                                }
                                obj.learners.push(reader.string());
                                break;
                            }
                            case 5: {
                                if (opts.limits?.votersOutgoing != null && obj.votersOutgoing.length === opts.limits.votersOutgoing) {
                                    throw new MaxLengthError('Decode error - repeated field "votersOutgoing" had too many elements');
                                }
                                obj.votersOutgoing.push(reader.string());
                                break;
                            }
                            case 6: {
                                if (opts.limits?.demoted != null && obj.demoted.length === opts.limits.demoted) {
                                    throw new MaxLengthError('Decode error - repeated field "demoted" had too many elements');
                                }
                                obj.demoted.push(reader.string());
                                break;
                            }
                            case 7: {
                                obj.configurationIndex = reader.uint64Number();
                                break;
                            }
                            case 8: {
                                if (opts.limits?.sessions != null && obj.sessions.length === opts.limits.sessions) {
                                    throw new MaxLengthError('Decode error - repeated field "sessions" had too many elements');
                                }
                                obj.sessions.push(raftpad.SnapshotMetadata.Session.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.sessions$
                                }));
                                break;
                            }
                            case 9: {
                                obj.votes = raftpad.VoteRule.codec().decode(reader);
                                break;
                            }
                            case 10: {
                                if (opts.limits?.observers != null && obj.observers.length === opts.limits.observers) {
                                    throw new MaxLengthError('Decode error - repeated field "observers" had too many elements');
                                }
                                obj.observers.push(reader.string());
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const obj = {
                        voters: 0,
                        learners: 0,
                        votersOutgoing: 0,
                        demoted: 0,
                        sessions: 0,
                        observers: 0
                    };
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                yield {
                                    field: `${prefix}.index`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            case 2: {
                                yield {
                                    field: `${prefix}.term`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            case 3: {
                                if (opts.limits?.voters != null && obj.voters === opts.limits.voters) {
                                    throw new MaxLengthError('Streaming decode error - repeated field "voters" had too many elements');
                                }
                                yield {
                                    field: `${prefix}.voters[]`,
                                    index: obj.voters,
                                    value: reader.string()
                                };
                                obj.voters++;
                                break;
                            }
                            case 4: {
                                if (opts.limits?.learners != null && obj.learners === opts.limits.learners) {
                                    throw new MaxLengthError('Streaming decode error - repeated field "learners" had too many elements');
                                }
                                yield {
                                    field: `${prefix}.learners[]`,
                                    index: obj.learners,
                                    value: reader.string()
                                };
                                obj.learners++;
                                break;
                            }
                            case 5: {
                                if (opts.limits?.votersOutgoing != null && obj.votersOutgoing === opts.limits.votersOutgoing) {
                                    throw new MaxLengthError('Streaming decode error - repeated field "votersOutgoing" had too many elements');
                                }
                                yield {
                                    field: `${prefix}.votersOutgoing[]`,
                                    index: obj.votersOutgoing,
                                    value: reader.string()
                                };
                                obj.votersOutgoing++;
                                break;
                            }
                            case 6: {
                                if (opts.limits?.demoted != null && obj.demoted === opts.limits.demoted) {
                                    throw new MaxLengthError('Streaming decode error - repeated field "demoted" had too many elements');
                                }
                                yield {
                                    field: `${prefix}.demoted[]`,
                                    index: obj.demoted,
                                    value: reader.string()
                                };
                                obj.demoted++;
                                break;
                            }
                            case 7: {
                                yield {
                                    field: `${prefix}.configurationIndex`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            case 8: {
                                if (opts.limits?.sessions != null && obj.sessions === opts.limits.sessions) {
                                    throw new MaxLengthError('Streaming decode error - repeated field "sessions" had too many elements');
                                }
                                for (const evt of raftpad.SnapshotMetadata.Session.codec().stream(reader, reader.uint32(), `${prefix}.sessions[]`, {
                                    limits: opts.limits?.sessions$
                                })) {
                                    yield {
                                        ...evt,
                                        index: obj.sessions
                                    };
                                }
                                obj.sessions++;
                                break;
                            }
                            case 9: {
                                yield {
                                    field: `${prefix}.votes`,
                                    value: raftpad.VoteRule.codec().decode(reader)
                                };
                                break;
                            }
                            case 10: {
                                if (opts.limits?.observers != null && obj.observers === opts.limits.observers) {
                                    throw new MaxLengthError('Streaming decode error - repeated field "observers" had too many elements');
                                }
                                yield {
                                    field: `${prefix}.observers[]`,
                                    index: obj.observers,
                                    value: reader.string()
                                };
                                obj.observers++;
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, SnapshotMetadata.codec());
        }
        SnapshotMetadata.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, SnapshotMetadata.codec(), opts);
        }
        SnapshotMetadata.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, SnapshotMetadata.codec(), opts);
        }
        SnapshotMetadata.stream = stream;
    })(SnapshotMetadata = raftpad.SnapshotMetadata || (raftpad.SnapshotMetadata = {}));
    let PeerFrame;
    (function (PeerFrame) {
        let _codec;
        PeerFrame.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    obj = { ...obj };
                    if (obj.draftReceipt != null) {
                        obj.draftPart = undefined;
                        obj.images = undefined;
                        obj.presence = undefined;
                        obj.started = undefined;
                        obj.startKnown = undefined;
                        obj.condition = undefined;
                        obj.snapshotWanted = undefined;
                        obj.membership = undefined;
                        obj.progress = undefined;
                        obj.joinWithdrawn = undefined;
                        obj.joinAsked = undefined;
                        obj.raft = undefined;
                    }
                    if (obj.draftPart != null) {
                        obj.draftReceipt = undefined;
                        obj.images = undefined;
                        obj.presence = undefined;
                        obj.started = undefined;
                        obj.startKnown = undefined;
                        obj.condition = undefined;
                        obj.snapshotWanted = undefined;
                        obj.membership = undefined;
                        obj.progress = undefined;
                        obj.joinWithdrawn = undefined;
                        obj.joinAsked = undefined;
                        obj.raft = undefined;
                    }
                    if (obj.images != null) {
                        obj.draftReceipt = undefined;
                        obj.draftPart = undefined;
                        obj.presence = undefined;
                        obj.started = undefined;
                        obj.startKnown = undefined;
                        obj.condition = undefined;
                        obj.snapshotWanted = undefined;
                        obj.membership = undefined;
                        obj.progress = undefined;
                        obj.joinWithdrawn = undefined;
                        obj.joinAsked = undefined;
                        obj.raft = undefined;
                    }
                    if (obj.presence != null) {
                        obj.draftReceipt = undefined;
                        obj.draftPart = undefined;
                        obj.images = undefined;
                        obj.started = undefined;
                        obj.startKnown = undefined;
                        obj.condition = undefined;
                        obj.snapshotWanted = undefined;
                        obj.membership = undefined;
                        obj.progress = undefined;
                        obj.joinWithdrawn = undefined;
                        obj.joinAsked = undefined;
                        obj.raft = undefined;
                    }
                    if (obj.started != null) {
                        obj.draftReceipt = undefined;
                        obj.draftPart = undefined;
                        obj.images = undefined;
                        obj.presence = undefined;
                        obj.startKnown = undefined;
                        obj.condition = undefined;
                        obj.snapshotWanted = undefined;
                        obj.membership = undefined;
                        obj.progress = undefined;
                        obj.joinWithdrawn = undefined;
                        obj.joinAsked = undefined;
                        obj.raft = undefined;
                    }
                    if (obj.startKnown != null) {
                        obj.draftReceipt = undefined;
                        obj.draftPart = undefined;
                        obj.images = undefined;
                        obj.presence = undefined;
                        obj.started = undefined;
                        obj.condition = undefined;
                        obj.snapshotWanted = undefined;
                        obj.membership = undefined;
                        obj.progress = undefined;
                        obj.joinWithdrawn = undefined;
                        obj.joinAsked = undefined;
                        obj.raft = undefined;
                    }
                    if (obj.condition != null) {
                        obj.draftReceipt = undefined;
                        obj.draftPart = undefined;
                        obj.images = undefined;
                        obj.presence = undefined;
                        obj.started = undefined;
                        obj.startKnown = undefined;
                        obj.snapshotWanted = undefined;
                        obj.membership = undefined;
                        obj.progress = undefined;
                        obj.joinWithdrawn = undefined;
                        obj.joinAsked = undefined;
                        obj.raft = undefined;
                    }
                    if (obj.snapshotWanted != null) {
                        obj.draftReceipt = undefined;
                        obj.draftPart = undefined;
                        obj.images = undefined;
                        obj.presence = undefined;
                        obj.started = undefined;
                        obj.startKnown = undefined;
                        obj.condition = undefined;
                        obj.membership = undefined;
                        obj.progress = undefined;
                        obj.joinWithdrawn = undefined;
                        obj.joinAsked = undefined;
                        obj.raft = undefined;
                    }
                    if (obj.membership != null) {
                        obj.draftReceipt = undefined;
                        obj.draftPart = undefined;
                        obj.images = undefined;
                        obj.presence = undefined;
                        obj.started = undefined;
                        obj.startKnown = undefined;
                        obj.condition = undefined;
                        obj.snapshotWanted = undefined;
                        obj.progress = undefined;
                        obj.joinWithdrawn = undefined;
                        obj.joinAsked = undefined;
                        obj.raft = undefined;
                    }
                    if (obj.progress != null) {
                        obj.draftReceipt = undefined;
                        obj.draftPart = undefined;
                        obj.images = undefined;
                        obj.presence = undefined;
                        obj.started = undefined;
                        obj.startKnown = undefined;
                        obj.condition = undefined;
                        obj.snapshotWanted = undefined;
                        obj.membership = undefined;
                        obj.joinWithdrawn = undefined;
                        obj.joinAsked = undefined;
                        obj.raft = undefined;
                    }
                    if (obj.joinWithdrawn != null) {
                        obj.draftReceipt = undefined;
                        obj.draftPart = undefined;
                        obj.images = undefined;
                        obj.presence = undefined;
                        obj.started = undefined;
                        obj.startKnown = undefined;
                        obj.condition = undefined;
                        obj.snapshotWanted = undefined;
                        obj.membership = undefined;
                        obj.progress = undefined;
                        obj.joinAsked = undefined;
                        obj.raft = undefined;
                    }
                    if (obj.joinAsked != null) {
                        obj.draftReceipt = undefined;
                        obj.draftPart = undefined;
                        obj.images = undefined;
                        obj.presence = undefined;
                        obj.started = undefined;
                        obj.startKnown = undefined;
                        obj.condition = undefined;
                        obj.snapshotWanted = undefined;
                        obj.membership = undefined;
                        obj.progress = undefined;
                        obj.joinWithdrawn = undefined;
                        obj.raft = undefined;
                    }
                    if (obj.raft != null) {
                        obj.draftReceipt = undefined;
                        obj.draftPart = undefined;
                        obj.images = undefined;
                        obj.presence = undefined;
                        obj.started = undefined;
                        obj.startKnown = undefined;
                        obj.condition = undefined;
                        obj.snapshotWanted = undefined;
                        obj.membership = undefined;
                        obj.progress = undefined;
                        obj.joinWithdrawn = undefined;
                        obj.joinAsked = undefined;
                    }
                    if (obj.raft != null) {
                        w.uint32(10);
                        raftpad.RaftMessage.codec().encode(obj.raft, w);
                    }
                    if (obj.joinAsked != null) {
                        w.uint32(18);
                        raftpad.JoinRequest.codec().encode(obj.joinAsked, w);
                    }
                    if (obj.joinWithdrawn != null) {
                        w.uint32(26);
                        raftpad.JoinWithdrawn.codec().encode(obj.joinWithdrawn, w);
                    }
                    if (obj.progress != null) {
                        w.uint32(34);
                        raftpad.Progress.codec().encode(obj.progress, w);
                    }
                    if (obj.membership != null) {
                        w.uint32(42);
                        raftpad.Membership.codec().encode(obj.membership, w);
                    }
                    if (obj.snapshotWanted != null) {
                        w.uint32(50);
                        raftpad.SnapshotWanted.codec().encode(obj.snapshotWanted, w);
                    }
                    if (obj.condition != null) {
                        w.uint32(58);
                        raftpad.Condition.codec().encode(obj.condition, w);
                    }
                    if (obj.startKnown != null) {
                        w.uint32(66);
                        raftpad.StartKnown.codec().encode(obj.startKnown, w);
                    }
                    if (obj.started != null) {
                        w.uint32(74);
                        raftpad.Start.codec().encode(obj.started, w);
                    }
                    if (obj.presence != null) {
                        w.uint32(82);
                        raftpad.Presence.codec().encode(obj.presence, w);
                    }
                    if (obj.images != null) {
                        w.uint32(90);
                        raftpad.HeldImages.codec().encode(obj.images, w);
                    }
                    if (obj.draftPart != null) {
                        w.uint32(98);
                        raftpad.DraftPart.codec().encode(obj.draftPart, w);
                    }
                    if (obj.draftReceipt != null) {
                        w.uint32(106);
                        raftpad.DraftReceipt.codec().encode(obj.draftReceipt, w);
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {};
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                obj.raft = raftpad.RaftMessage.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.raft
                                });
                                break;
                            }
                            case 2: {
                                obj.joinAsked = raftpad.JoinRequest.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.joinAsked
                                });
                                break;
                            }
                            case 3: {
                                obj.joinWithdrawn = raftpad.JoinWithdrawn.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.joinWithdrawn
                                });
                                break;
                            }
                            case 4: {
                                obj.progress = raftpad.Progress.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.progress
                                });
                                break;
                            }
                            case 5: {
                                obj.membership = raftpad.Membership.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.membership
                                });
                                break;
                            }
                            case 6: {
                                obj.snapshotWanted = raftpad.SnapshotWanted.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.snapshotWanted
                                });
                                break;
                            }
                            case 7: {
                                obj.condition = raftpad.Condition.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.condition
                                });
                                break;
                            }
                            case 8: {
                                obj.startKnown = raftpad.StartKnown.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.startKnown
                                });
                                break;
                            }
                            case 9: {
                                obj.started = raftpad.Start.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.started
                                });
                                break;
                            }
                            case 10: {
                                obj.presence = raftpad.Presence.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.presence
                                });
                                break;
                            }
                            case 11: {
                                obj.images = raftpad.HeldImages.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.images
                                });
                                break;
                            }
                            case 12: {
                                obj.draftPart = raftpad.DraftPart.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.draftPart
                                });
                                break;
                            }
                            case 13: {
                                obj.draftReceipt = raftpad.DraftReceipt.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.draftReceipt
                                });
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    if (obj.draftReceipt != null) {
                        delete obj.draftPart;
                        delete obj.images;
                        delete obj.presence;
                        delete obj.started;
                        delete obj.startKnown;
                        delete obj.condition;
                        delete obj.snapshotWanted;
                        delete obj.membership;
                        delete obj.progress;
                        delete obj.joinWithdrawn;
                        delete obj.joinAsked;
                        delete obj.raft;
                    }
                    if (obj.draftPart != null) {
                        delete obj.draftReceipt;
                        delete obj.images;
                        delete obj.presence;
                        delete obj.started;
                        delete obj.startKnown;
                        delete obj.condition;
                        delete obj.snapshotWanted;
                        delete obj.membership;
                        delete obj.progress;
                        delete obj.joinWithdrawn;
                        delete obj.joinAsked;
                        delete obj.raft;
                    }
                    if (obj.images != null) {
                        delete obj.draftReceipt;
                        delete obj.draftPart;
                        delete obj.presence;
                        delete obj.started;
                        delete obj.startKnown;
                        delete obj.condition;
                        delete obj.snapshotWanted;
                        delete obj.membership;
                        delete obj.progress;
                        delete obj.joinWithdrawn;
                        delete obj.joinAsked;
                        delete obj.raft;
                    }
                    if (obj.presence != null) {
                        delete obj.draftReceipt;
                        delete obj.draftPart;
                        delete obj.images;
                        delete obj.started;
                        delete obj.startKnown;
                        delete obj.condition;
                        delete obj.snapshotWanted;
                        delete obj.membership;
                        delete obj.progress;
                        delete obj.joinWithdrawn;
                        delete obj.joinAsked;
                        delete obj.raft;
                    }
                    if (obj.started != null) {
                        delete obj.draftReceipt;
                        delete obj.draftPart;
                        delete obj.images;
                        delete obj.presence;
                        delete obj.startKnown;
                        delete obj.condition;
                        delete obj.snapshotWanted;
                        delete obj.membership;
                        delete obj.progress;
                        delete obj.joinWithdrawn;
                        delete obj.joinAsked;
                        delete obj.raft;
                    }
                    if (obj.startKnown != null) {
                        delete obj.draftReceipt;
                        delete obj.draftPart;
                        delete obj.images;
                        delete obj.presence;
                        delete obj.started;
                        delete obj.condition;
                        delete obj.snapshotWanted;
                        delete obj.membership;
                        delete obj.progress;
                        delete obj.joinWithdrawn;
                        delete obj.joinAsked;
                        delete obj.raft;
                    }
                    if (obj.condition != null) {
                        delete obj.draftReceipt;
                        delete obj.draftPart;
                        delete obj.images;
                        delete obj.presence;
                        delete obj.started;
                        delete obj.startKnown;
                        delete obj.snapshotWanted;
                        delete obj.membership;
                        delete obj.progress;
                        delete obj.joinWithdrawn;
                        delete obj.joinAsked;
                        delete obj.raft;
                    }
                    if (obj.snapshotWanted != null) {
                        delete obj.draftReceipt;
                        delete obj.draftPart;
                        delete obj.images;
                        delete obj.presence;
                        delete obj.started;
                        delete obj.startKnown;
                        delete obj.condition;
                        delete obj.membership;
                        delete obj.progress;
                        delete obj.joinWithdrawn;
                        delete obj.joinAsked;
                        delete obj.raft;
                    }
                    if (obj.membership != null) {
                        delete obj.draftReceipt;
                        delete obj.draftPart;
                        delete obj.images;
                        delete obj.presence;
                        delete obj.started;
                        delete obj.startKnown;
                        delete obj.condition;
                        delete obj.snapshotWanted;
                        delete obj.progress;
                        delete obj.joinWithdrawn;
                        delete obj.joinAsked;
                        delete obj.raft;
                    }
                    if (obj.progress != null) {
                        delete obj.draftReceipt;
                        delete obj.draftPart;
                        delete obj.images;
                        delete obj.presence;
                        delete obj.started;
                        delete obj.startKnown;
                        delete obj.condition;
                        delete obj.snapshotWanted;
                        delete obj.membership;
                        delete obj.joinWithdrawn;
                        delete obj.joinAsked;
                        delete obj.raft;
                    }
                    if (obj.joinWithdrawn != null) {
                        delete obj.draftReceipt;
                        delete obj.draftPart;
                        delete obj.images;
                        delete obj.presence;
                        delete obj.started;
                        delete obj.startKnown;
                        delete obj.condition;
                        delete obj.snapshotWanted;
                        delete obj.membership;
                        delete obj.progress;
                        delete obj.joinAsked;
                        delete obj.raft;
                    }
                    if (obj.joinAsked != null) {
                        delete obj.draftReceipt;
                        delete obj.draftPart;
                        delete obj.images;
                        delete obj.presence;
                        delete obj.started;
                        delete obj.startKnown;
                        delete obj.condition;
                        delete obj.snapshotWanted;
                        delete obj.membership;
                        delete obj.progress;
                        delete obj.joinWithdrawn;
                        delete obj.raft;
                    }
                    if (obj.raft != null) {
                        delete obj.draftReceipt;
                        delete obj.draftPart;
                        delete obj.images;
                        delete obj.presence;
                        delete obj.started;
                        delete obj.startKnown;
                        delete obj.condition;
                        delete obj.snapshotWanted;
                        delete obj.membership;
                        delete obj.progress;
                        delete obj.joinWithdrawn;
                        delete obj.joinAsked;
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                yield* raftpad.RaftMessage.codec().stream(reader, reader.uint32(), `${prefix}.raft`, {
                                    limits: opts.limits?.raft
                                });
                                break;
                            }
                            case 2: {
                                yield* raftpad.JoinRequest.codec().stream(reader, reader.uint32(), `${prefix}.joinAsked`, {
                                    limits: opts.limits?.joinAsked
                                });
                                break;
                            }
                            case 3: {
                                yield* raftpad.JoinWithdrawn.codec().stream(reader, reader.uint32(), `${prefix}.joinWithdrawn`, {
                                    limits: opts.limits?.joinWithdrawn
                                });
                                break;
                            }
                            case 4: {
                                yield* raftpad.Progress.codec().stream(reader, reader.uint32(), `${prefix}.progress`, {
                                    limits: opts.limits?.progress
                                });
                                break;
                            }
                            case 5: {
                                yield* raftpad.Membership.codec().stream(reader, reader.uint32(), `${prefix}.membership`, {
                                    limits: opts.limits?.membership
                                });
                                break;
                            }
                            case 6: {
                                yield* raftpad.SnapshotWanted.codec().stream(reader, reader.uint32(), `${prefix}.snapshotWanted`, {
                                    limits: opts.limits?.snapshotWanted
                                });
                                break;
                            }
                            case 7: {
                                yield* raftpad.Condition.codec().stream(reader, reader.uint32(), `${prefix}.condition`, {
                                    limits: opts.limits?.condition
                                });
                                break;
                            }
                            case 8: {
                                yield* raftpad.StartKnown.codec().stream(reader, reader.uint32(), `${prefix}.startKnown`, {
                                    limits: opts.limits?.startKnown
                                });
                                break;
                            }
                            case 9: {
                                yield* raftpad.Start.codec().stream(reader, reader.uint32(), `${prefix}.started`, {
                                    limits: opts.limits?.started
                                });
                                break;
                            }
                            case 10: {
                                yield* raftpad.Presence.codec().stream(reader, reader.uint32(), `${prefix}.presence`, {
                                    limits: opts.limits?.presence
                                });
                                break;
                            }
                            case 11: {
                                yield* raftpad.HeldImages.codec().stream(reader, reader.uint32(), `${prefix}.images`, {
                                    limits: opts.limits?.images
                                });
                                break;
                            }
                            case 12: {
                                yield* raftpad.DraftPart.codec().stream(reader, reader.uint32(), `${prefix}.draftPart`, {
                                    limits: opts.limits?.draftPart
                                });
                                break;
                            }
                            case 13: {
                                yield* raftpad.DraftReceipt.codec().stream(reader, reader.uint32(), `${prefix}.draftReceipt`, {
                                    limits: opts.limits?.draftReceipt
                                });
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, PeerFrame.codec());
        }
        PeerFrame.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, PeerFrame.codec(), opts);
        }
        PeerFrame.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, PeerFrame.codec(), opts);
        }
        PeerFrame.stream = stream;
    })(PeerFrame = raftpad.PeerFrame || (raftpad.PeerFrame = {}));
    let DraftPart;
    (function (DraftPart) {
        let _codec;
        DraftPart.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    if (obj.data != null) {
                        w.uint32(10);
                        w.bytes(obj.data);
                    }
                    if (obj.isLast != null) {
                        w.uint32(16);
                        w.bool(obj.isLast);
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {};
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                obj.data = reader.bytes();
                                break;
                            }
                            case 2: {
                                obj.isLast = reader.bool();
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                yield {
                                    field: `${prefix}.data`,
                                    value: reader.bytes()
                                };
                                break;
                            }
                            case 2: {
                                yield {
                                    field: `${prefix}.isLast`,
                                    value: reader.bool()
                                };
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, DraftPart.codec());
        }
        DraftPart.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, DraftPart.codec(), opts);
        }
        DraftPart.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, DraftPart.codec(), opts);
        }
        DraftPart.stream = stream;
    })(DraftPart = raftpad.DraftPart || (raftpad.DraftPart = {}));
    let DraftReceipt;
    (function (DraftReceipt) {
        let _codec;
        DraftReceipt.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    if (obj.size != null) {
                        w.uint32(8);
                        w.uint32(obj.size);
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {};
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                obj.size = reader.uint32();
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                yield {
                                    field: `${prefix}.size`,
                                    value: reader.uint32()
                                };
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, DraftReceipt.codec());
        }
        DraftReceipt.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, DraftReceipt.codec(), opts);
        }
        DraftReceipt.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, DraftReceipt.codec(), opts);
        }
        DraftReceipt.stream = stream;
    })(DraftReceipt = raftpad.DraftReceipt || (raftpad.DraftReceipt = {}));
    let DraftMessage;
    (function (DraftMessage) {
        let Apart;
        (function (Apart) {
            let _codec;
            Apart.codec = () => {
                if (_codec == null) {
                    _codec = message((obj, w, opts = {}) => {
                        if (opts.lengthDelimited !== false) {
                            w.fork();
                        }
                        if (obj.sequencer != null) {
                            w.uint32(10);
                            w.string(obj.sequencer);
                        }
                        if (obj.hops != null) {
                            w.uint32(16);
                            w.uint32(obj.hops);
                        }
                        if (obj.parent != null) {
                            w.uint32(26);
                            w.string(obj.parent);
                        }
                        if (opts.lengthDelimited !== false) {
                            w.ldelim();
                        }
                    }, (reader, length, opts = {}) => {
                        const obj = {};
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                case 1: {
                                    obj.sequencer = reader.string();
                                    break;
                                }
                                case 2: {
                                    obj.hops = reader.uint32();
                                    break;
                                }
                                case 3: {
                                    obj.parent = reader.string();
                                    break;
                                }
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                        return obj;
                    }, function* (reader, length, prefix, opts = {}) {
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                case 1: {
                                    yield {
                                        field: `${prefix}.sequencer`,
                                        value: reader.string()
                                    };
                                    break;
                                }
                                case 2: {
                                    yield {
                                        field: `${prefix}.hops`,
                                        value: reader.uint32()
                                    };
                                    break;
                                }
                                case 3: {
                                    yield {
                                        field: `${prefix}.parent`,
                                        value: reader.string()
                                    };
                                    break;
                                }
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                    });
                }
                return _codec;
            };
            function encode(obj) {
                return encodeMessage(obj, Apart.codec());
            }
            Apart.encode = encode;
            function decode(buf, opts) {
                return decodeMessage(buf, Apart.codec(), opts);
            }
            Apart.decode = decode;
            function stream(buf, opts) {
                return streamMessage(buf, Apart.codec(), opts);
            }
            Apart.stream = stream;
        })(Apart = DraftMessage.Apart || (DraftMessage.Apart = {}));
        let Led;
        (function (Led) {
            let _codec;
            Led.codec = () => {
                if (_codec == null) {
                    _codec = message((obj, w, opts = {}) => {
                        if (opts.lengthDelimited !== false) {
                            w.fork();
                        }
                        if (opts.lengthDelimited !== false) {
                            w.ldelim();
                        }
                    }, (reader, length, opts = {}) => {
                        const obj = {};
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                        return obj;
                    }, function* (reader, length, prefix, opts = {}) {
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                    });
                }
                return _codec;
            };
            function encode(obj) {
                return encodeMessage(obj, Led.codec());
            }
            Led.encode = encode;
            function decode(buf, opts) {
                return decodeMessage(buf, Led.codec(), opts);
            }
            Led.decode = decode;
            function stream(buf, opts) {
                return streamMessage(buf, Led.codec(), opts);
            }
            Led.stream = stream;
        })(Led = DraftMessage.Led || (DraftMessage.Led = {}));
        let Summary;
        (function (Summary) {
            let _codec;
            Summary.codec = () => {
                if (_codec == null) {
                    _codec = message((obj, w, opts = {}) => {
                        if (opts.lengthDelimited !== false) {
                            w.fork();
                        }
                        if (obj.hashes != null && obj.hashes.length > 0) {
                            for (const value of obj.hashes) {
                                w.uint32(8);
                                w.uint32(value);
                            }
                        }
                        if (opts.lengthDelimited !== false) {
                            w.ldelim();
                        }
                    }, (reader, length, opts = {}) => {
                        const obj = {
                            hashes: []
                        };
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                case 1: {
                                    if (opts.limits?.hashes != null && obj.hashes.length === opts.limits.hashes) {
                                        throw new MaxLengthError('Decode error - repeated field "hashes" had too many elements');
                                    }
                                    obj.hashes.push(reader.uint32());
                                    break;
                                }
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                        return obj;
                    }, function* (reader, length, prefix, opts = {}) {
                        const obj = {
                            hashes: 0
                        };
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                case 1: {
                                    if (opts.limits?.hashes != null && obj.hashes === opts.limits.hashes) {
                                        throw new MaxLengthError('Streaming decode error - repeated field "hashes" had too many elements');
                                    }
                                    yield {
                                        field: `${prefix}.hashes[]`,
                                        index: obj.hashes,
                                        value: reader.uint32()
                                    };
                                    obj.hashes++;
                                    break;
                                }
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                    });
                }
                return _codec;
            };
            function encode(obj) {
                return encodeMessage(obj, Summary.codec());
            }
            Summary.encode = encode;
            function decode(buf, opts) {
                return decodeMessage(buf, Summary.codec(), opts);
            }
            Summary.decode = decode;
            function stream(buf, opts) {
                return streamMessage(buf, Summary.codec(), opts);
            }
            Summary.stream = stream;
        })(Summary = DraftMessage.Summary || (DraftMessage.Summary = {}));
        let List;
        (function (List) {
            let _codec;
            List.codec = () => {
                if (_codec == null) {
                    _codec = message((obj, w, opts = {}) => {
                        if (opts.lengthDelimited !== false) {
                            w.fork();
                        }
                        if (obj.groups != null && obj.groups.length > 0) {
                            for (const value of obj.groups) {
                                w.uint32(8);
                                w.uint32(value);
                            }
                        }
                        if (obj.notes != null && obj.notes.length > 0) {
                            for (const value of obj.notes) {
                                w.uint32(18);
                                raftpad.DraftMessage.Listed.codec().encode(value, w);
                            }
                        }
                        if (opts.lengthDelimited !== false) {
                            w.ldelim();
                        }
                    }, (reader, length, opts = {}) => {
                        const obj = {
                            groups: [],
                            notes: []
                        };
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                case 1: {
                                    if (opts.limits?.groups != null && obj.groups.length === opts.limits.groups) {
                                        throw new MaxLengthError('Decode error - repeated field "groups" had too many elements');
                                    }
                                    obj.groups.push(reader.uint32());
                                    break;
                                }
                                case 2: {
                                    if (opts.limits?.notes != null && obj.notes.length === opts.limits.notes) {
                                        throw new MaxLengthError('Decode error - repeated field "notes" had too many elements');
                                    }
                                    obj.notes.push(raftpad.DraftMessage.Listed.codec().decode(reader, reader.uint32(), {
                                        limits: opts.limits?.notes$
                                    }));
                                    break;
                                }
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                        return obj;
                    }, function* (reader, length, prefix, opts = {}) {
                        const obj = {
                            groups: 0,
                            notes: 0
                        };
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                case 1: {
                                    if (opts.limits?.groups != null && obj.groups === opts.limits.groups) {
                                        throw new MaxLengthError('Streaming decode error - repeated field "groups" had too many elements');
                                    }
                                    yield {
                                        field: `${prefix}.groups[]`,
                                        index: obj.groups,
                                        value: reader.uint32()
                                    };
                                    obj.groups++;
                                    break;
                                }
                                case 2: {
                                    if (opts.limits?.notes != null && obj.notes === opts.limits.notes) {
                                        throw new MaxLengthError('Streaming decode error - repeated field "notes" had too many elements');
                                    }
                                    for (const evt of raftpad.DraftMessage.Listed.codec().stream(reader, reader.uint32(), `${prefix}.notes[]`, {
                                        limits: opts.limits?.notes$
                                    })) {
                                        yield {
                                            ...evt,
                                            index: obj.notes
                                        };
                                    }
                                    obj.notes++;
                                    break;
                                }
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                    });
                }
                return _codec;
            };
            function encode(obj) {
                return encodeMessage(obj, List.codec());
            }
            List.encode = encode;
            function decode(buf, opts) {
                return decodeMessage(buf, List.codec(), opts);
            }
            List.decode = decode;
            function stream(buf, opts) {
                return streamMessage(buf, List.codec(), opts);
            }
            List.stream = stream;
        })(List = DraftMessage.List || (DraftMessage.List = {}));
        let Listed;
        (function (Listed) {
            let _codec;
            Listed.codec = () => {
                if (_codec == null) {
                    _codec = message((obj, w, opts = {}) => {
                        if (opts.lengthDelimited !== false) {
                            w.fork();
                        }
                        if (obj.note != null) {
                            w.uint32(10);
                            w.string(obj.note);
                        }
                        if (obj.id != null) {
                            w.uint32(18);
                            w.string(obj.id);
                        }
                        if (opts.lengthDelimited !== false) {
                            w.ldelim();
                        }
                    }, (reader, length, opts = {}) => {
                        const obj = {};
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                case 1: {
                                    obj.note = reader.string();
                                    break;
                                }
                                case 2: {
                                    obj.id = reader.string();
                                    break;
                                }
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                        return obj;
                    }, function* (reader, length, prefix, opts = {}) {
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                case 1: {
                                    yield {
                                        field: `${prefix}.note`,
                                        value: reader.string()
                                    };
                                    break;
                                }
                                case 2: {
                                    yield {
                                        field: `${prefix}.id`,
                                        value: reader.string()
                                    };
                                    break;
                                }
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                    });
                }
                return _codec;
            };
            function encode(obj) {
                return encodeMessage(obj, Listed.codec());
            }
            Listed.encode = encode;
            function decode(buf, opts) {
                return decodeMessage(buf, Listed.codec(), opts);
            }
            Listed.decode = decode;
            function stream(buf, opts) {
                return streamMessage(buf, Listed.codec(), opts);
            }
            Listed.stream = stream;
        })(Listed = DraftMessage.Listed || (DraftMessage.Listed = {}));
        let Want;
        (function (Want) {
            let _codec;
            Want.codec = () => {
                if (_codec == null) {
                    _codec = message((obj, w, opts = {}) => {
                        if (opts.lengthDelimited !== false) {
                            w.fork();
                        }
                        if (obj.isWhole != null) {
                            w.uint32(8);
                            w.bool(obj.isWhole);
                        }
                        if (opts.lengthDelimited !== false) {
                            w.ldelim();
                        }
                    }, (reader, length, opts = {}) => {
                        const obj = {};
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                case 1: {
                                    obj.isWhole = reader.bool();
                                    break;
                                }
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                        return obj;
                    }, function* (reader, length, prefix, opts = {}) {
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                case 1: {
                                    yield {
                                        field: `${prefix}.isWhole`,
                                        value: reader.bool()
                                    };
                                    break;
                                }
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                    });
                }
                return _codec;
            };
            function encode(obj) {
                return encodeMessage(obj, Want.codec());
            }
            Want.encode = encode;
            function decode(buf, opts) {
                return decodeMessage(buf, Want.codec(), opts);
            }
            Want.decode = decode;
            function stream(buf, opts) {
                return streamMessage(buf, Want.codec(), opts);
            }
            Want.stream = stream;
        })(Want = DraftMessage.Want || (DraftMessage.Want = {}));
        let Version;
        (function (Version) {
            let _codec;
            Version.codec = () => {
                if (_codec == null) {
                    _codec = message((obj, w, opts = {}) => {
                        if (opts.lengthDelimited !== false) {
                            w.fork();
                        }
                        if (obj.base != null) {
                            w.uint32(10);
                            w.string(obj.base);
                        }
                        if (obj.data != null) {
                            w.uint32(18);
                            w.bytes(obj.data);
                        }
                        if (obj.follows != null) {
                            w.uint32(26);
                            w.string(obj.follows);
                        }
                        if (obj.hops != null) {
                            w.uint32(32);
                            w.uint32(obj.hops);
                        }
                        if (opts.lengthDelimited !== false) {
                            w.ldelim();
                        }
                    }, (reader, length, opts = {}) => {
                        const obj = {};
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                case 1: {
                                    obj.base = reader.string();
                                    break;
                                }
                                case 2: {
                                    obj.data = reader.bytes();
                                    break;
                                }
                                case 3: {
                                    obj.follows = reader.string();
                                    break;
                                }
                                case 4: {
                                    obj.hops = reader.uint32();
                                    break;
                                }
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                        return obj;
                    }, function* (reader, length, prefix, opts = {}) {
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                case 1: {
                                    yield {
                                        field: `${prefix}.base`,
                                        value: reader.string()
                                    };
                                    break;
                                }
                                case 2: {
                                    yield {
                                        field: `${prefix}.data`,
                                        value: reader.bytes()
                                    };
                                    break;
                                }
                                case 3: {
                                    yield {
                                        field: `${prefix}.follows`,
                                        value: reader.string()
                                    };
                                    break;
                                }
                                case 4: {
                                    yield {
                                        field: `${prefix}.hops`,
                                        value: reader.uint32()
                                    };
                                    break;
                                }
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                    });
                }
                return _codec;
            };
            function encode(obj) {
                return encodeMessage(obj, Version.codec());
            }
            Version.encode = encode;
            function decode(buf, opts) {
                return decodeMessage(buf, Version.codec(), opts);
            }
            Version.decode = decode;
            function stream(buf, opts) {
                return streamMessage(buf, Version.codec(), opts);
            }
            Version.stream = stream;
        })(Version = DraftMessage.Version || (DraftMessage.Version = {}));
        let Edit;
        (function (Edit) {
            let _codec;
            Edit.codec = () => {
                if (_codec == null) {
                    _codec = message((obj, w, opts = {}) => {
                        if (opts.lengthDelimited !== false) {
                            w.fork();
                        }
                        if (obj.base != null) {
                            w.uint32(10);
                            w.string(obj.base);
                        }
                        if (obj.editor != null) {
                            w.uint32(18);
                            w.string(obj.editor);
                        }
                        if (obj.sequence != null) {
                            w.uint32(24);
                            w.uint64Number(obj.sequence);
                        }
                        if (obj.changes != null && obj.changes.length > 0) {
                            for (const value of obj.changes) {
                                w.uint32(34);
                                raftpad.ChangePart.codec().encode(value, w);
                            }
                        }
                        if (obj.continues != null) {
                            w.uint32(40);
                            w.bool(obj.continues);
                        }
                        if (obj.atMs != null) {
                            w.uint32(48);
                            w.uint64Number(obj.atMs);
                        }
                        if (obj.sequencer != null) {
                            w.uint32(58);
                            w.string(obj.sequencer);
                        }
                        if (obj.writer != null) {
                            w.uint32(66);
                            w.string(obj.writer);
                        }
                        if (obj.step != null) {
                            w.uint32(72);
                            w.uint64Number(obj.step);
                        }
                        if (obj.hops != null) {
                            w.uint32(80);
                            w.uint32(obj.hops);
                        }
                        if (obj.authors != null && obj.authors.length > 0) {
                            for (const value of obj.authors) {
                                w.uint32(90);
                                raftpad.EditAuthor.codec().encode(value, w);
                            }
                        }
                        if (obj.pairsWithoutComments != null) {
                            w.uint32(96);
                            w.bool(obj.pairsWithoutComments);
                        }
                        if (opts.lengthDelimited !== false) {
                            w.ldelim();
                        }
                    }, (reader, length, opts = {}) => {
                        const obj = {
                            changes: [],
                            authors: []
                        };
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                case 1: {
                                    obj.base = reader.string();
                                    break;
                                }
                                case 2: {
                                    obj.editor = reader.string();
                                    break;
                                }
                                case 3: {
                                    obj.sequence = reader.uint64Number();
                                    break;
                                }
                                case 4: {
                                    if (opts.limits?.changes != null && obj.changes.length === opts.limits.changes) {
                                        throw new MaxLengthError('Decode error - repeated field "changes" had too many elements');
                                    }
                                    obj.changes.push(raftpad.ChangePart.codec().decode(reader, reader.uint32(), {
                                        limits: opts.limits?.changes$
                                    }));
                                    break;
                                }
                                case 5: {
                                    obj.continues = reader.bool();
                                    break;
                                }
                                case 6: {
                                    obj.atMs = reader.uint64Number();
                                    break;
                                }
                                case 7: {
                                    obj.sequencer = reader.string();
                                    break;
                                }
                                case 8: {
                                    obj.writer = reader.string();
                                    break;
                                }
                                case 9: {
                                    obj.step = reader.uint64Number();
                                    break;
                                }
                                case 10: {
                                    obj.hops = reader.uint32();
                                    break;
                                }
                                case 11: {
                                    if (opts.limits?.authors != null && obj.authors.length === opts.limits.authors) {
                                        throw new MaxLengthError('Decode error - repeated field "authors" had too many elements');
                                    }
                                    obj.authors.push(raftpad.EditAuthor.codec().decode(reader, reader.uint32(), {
                                        limits: opts.limits?.authors$
                                    }));
                                    break;
                                }
                                case 12: {
                                    obj.pairsWithoutComments = reader.bool();
                                    break;
                                }
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                        return obj;
                    }, function* (reader, length, prefix, opts = {}) {
                        const obj = {
                            changes: 0,
                            authors: 0
                        };
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                case 1: {
                                    yield {
                                        field: `${prefix}.base`,
                                        value: reader.string()
                                    };
                                    break;
                                }
                                case 2: {
                                    yield {
                                        field: `${prefix}.editor`,
                                        value: reader.string()
                                    };
                                    break;
                                }
                                case 3: {
                                    yield {
                                        field: `${prefix}.sequence`,
                                        value: reader.uint64Number()
                                    };
                                    break;
                                }
                                case 4: {
                                    if (opts.limits?.changes != null && obj.changes === opts.limits.changes) {
                                        throw new MaxLengthError('Streaming decode error - repeated field "changes" had too many elements');
                                    }
                                    for (const evt of raftpad.ChangePart.codec().stream(reader, reader.uint32(), `${prefix}.changes[]`, {
                                        limits: opts.limits?.changes$
                                    })) {
                                        yield {
                                            ...evt,
                                            index: obj.changes
                                        };
                                    }
                                    obj.changes++;
                                    break;
                                }
                                case 5: {
                                    yield {
                                        field: `${prefix}.continues`,
                                        value: reader.bool()
                                    };
                                    break;
                                }
                                case 6: {
                                    yield {
                                        field: `${prefix}.atMs`,
                                        value: reader.uint64Number()
                                    };
                                    break;
                                }
                                case 7: {
                                    yield {
                                        field: `${prefix}.sequencer`,
                                        value: reader.string()
                                    };
                                    break;
                                }
                                case 8: {
                                    yield {
                                        field: `${prefix}.writer`,
                                        value: reader.string()
                                    };
                                    break;
                                }
                                case 9: {
                                    yield {
                                        field: `${prefix}.step`,
                                        value: reader.uint64Number()
                                    };
                                    break;
                                }
                                case 10: {
                                    yield {
                                        field: `${prefix}.hops`,
                                        value: reader.uint32()
                                    };
                                    break;
                                }
                                case 11: {
                                    if (opts.limits?.authors != null && obj.authors === opts.limits.authors) {
                                        throw new MaxLengthError('Streaming decode error - repeated field "authors" had too many elements');
                                    }
                                    for (const evt of raftpad.EditAuthor.codec().stream(reader, reader.uint32(), `${prefix}.authors[]`, {
                                        limits: opts.limits?.authors$
                                    })) {
                                        yield {
                                            ...evt,
                                            index: obj.authors
                                        };
                                    }
                                    obj.authors++;
                                    break;
                                }
                                case 12: {
                                    yield {
                                        field: `${prefix}.pairsWithoutComments`,
                                        value: reader.bool()
                                    };
                                    break;
                                }
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                    });
                }
                return _codec;
            };
            function encode(obj) {
                return encodeMessage(obj, Edit.codec());
            }
            Edit.encode = encode;
            function decode(buf, opts) {
                return decodeMessage(buf, Edit.codec(), opts);
            }
            Edit.decode = decode;
            function stream(buf, opts) {
                return streamMessage(buf, Edit.codec(), opts);
            }
            Edit.stream = stream;
        })(Edit = DraftMessage.Edit || (DraftMessage.Edit = {}));
        let Saved;
        (function (Saved) {
            let _codec;
            Saved.codec = () => {
                if (_codec == null) {
                    _codec = message((obj, w, opts = {}) => {
                        if (opts.lengthDelimited !== false) {
                            w.fork();
                        }
                        if (obj.id != null) {
                            w.uint32(10);
                            w.string(obj.id);
                        }
                        if (obj.members != null && obj.members.length > 0) {
                            for (const value of obj.members) {
                                w.uint32(18);
                                w.string(value);
                            }
                        }
                        if (opts.lengthDelimited !== false) {
                            w.ldelim();
                        }
                    }, (reader, length, opts = {}) => {
                        const obj = {
                            members: []
                        };
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                case 1: {
                                    obj.id = reader.string();
                                    break;
                                }
                                case 2: {
                                    if (opts.limits?.members != null && obj.members.length === opts.limits.members) {
                                        throw new MaxLengthError('Decode error - repeated field "members" had too many elements');
                                    }
                                    obj.members.push(reader.string());
                                    break;
                                }
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                        return obj;
                    }, function* (reader, length, prefix, opts = {}) {
                        const obj = {
                            members: 0
                        };
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                case 1: {
                                    yield {
                                        field: `${prefix}.id`,
                                        value: reader.string()
                                    };
                                    break;
                                }
                                case 2: {
                                    if (opts.limits?.members != null && obj.members === opts.limits.members) {
                                        throw new MaxLengthError('Streaming decode error - repeated field "members" had too many elements');
                                    }
                                    yield {
                                        field: `${prefix}.members[]`,
                                        index: obj.members,
                                        value: reader.string()
                                    };
                                    obj.members++;
                                    break;
                                }
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                    });
                }
                return _codec;
            };
            function encode(obj) {
                return encodeMessage(obj, Saved.codec());
            }
            Saved.encode = encode;
            function decode(buf, opts) {
                return decodeMessage(buf, Saved.codec(), opts);
            }
            Saved.decode = decode;
            function stream(buf, opts) {
                return streamMessage(buf, Saved.codec(), opts);
            }
            Saved.stream = stream;
        })(Saved = DraftMessage.Saved || (DraftMessage.Saved = {}));
        let _codec;
        DraftMessage.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    obj = { ...obj };
                    if (obj.saved != null) {
                        obj.step = undefined;
                        obj.edit = undefined;
                        obj.version = undefined;
                        obj.want = undefined;
                        obj.list = undefined;
                        obj.summary = undefined;
                        obj.led = undefined;
                        obj.apart = undefined;
                    }
                    if (obj.step != null) {
                        obj.saved = undefined;
                        obj.edit = undefined;
                        obj.version = undefined;
                        obj.want = undefined;
                        obj.list = undefined;
                        obj.summary = undefined;
                        obj.led = undefined;
                        obj.apart = undefined;
                    }
                    if (obj.edit != null) {
                        obj.saved = undefined;
                        obj.step = undefined;
                        obj.version = undefined;
                        obj.want = undefined;
                        obj.list = undefined;
                        obj.summary = undefined;
                        obj.led = undefined;
                        obj.apart = undefined;
                    }
                    if (obj.version != null) {
                        obj.saved = undefined;
                        obj.step = undefined;
                        obj.edit = undefined;
                        obj.want = undefined;
                        obj.list = undefined;
                        obj.summary = undefined;
                        obj.led = undefined;
                        obj.apart = undefined;
                    }
                    if (obj.want != null) {
                        obj.saved = undefined;
                        obj.step = undefined;
                        obj.edit = undefined;
                        obj.version = undefined;
                        obj.list = undefined;
                        obj.summary = undefined;
                        obj.led = undefined;
                        obj.apart = undefined;
                    }
                    if (obj.list != null) {
                        obj.saved = undefined;
                        obj.step = undefined;
                        obj.edit = undefined;
                        obj.version = undefined;
                        obj.want = undefined;
                        obj.summary = undefined;
                        obj.led = undefined;
                        obj.apart = undefined;
                    }
                    if (obj.summary != null) {
                        obj.saved = undefined;
                        obj.step = undefined;
                        obj.edit = undefined;
                        obj.version = undefined;
                        obj.want = undefined;
                        obj.list = undefined;
                        obj.led = undefined;
                        obj.apart = undefined;
                    }
                    if (obj.led != null) {
                        obj.saved = undefined;
                        obj.step = undefined;
                        obj.edit = undefined;
                        obj.version = undefined;
                        obj.want = undefined;
                        obj.list = undefined;
                        obj.summary = undefined;
                        obj.apart = undefined;
                    }
                    if (obj.apart != null) {
                        obj.saved = undefined;
                        obj.step = undefined;
                        obj.edit = undefined;
                        obj.version = undefined;
                        obj.want = undefined;
                        obj.list = undefined;
                        obj.summary = undefined;
                        obj.led = undefined;
                    }
                    if (obj.note != null) {
                        w.uint32(10);
                        w.string(obj.note);
                    }
                    if (obj.apart != null) {
                        w.uint32(18);
                        raftpad.DraftMessage.Apart.codec().encode(obj.apart, w);
                    }
                    if (obj.led != null) {
                        w.uint32(26);
                        raftpad.DraftMessage.Led.codec().encode(obj.led, w);
                    }
                    if (obj.summary != null) {
                        w.uint32(34);
                        raftpad.DraftMessage.Summary.codec().encode(obj.summary, w);
                    }
                    if (obj.list != null) {
                        w.uint32(42);
                        raftpad.DraftMessage.List.codec().encode(obj.list, w);
                    }
                    if (obj.want != null) {
                        w.uint32(50);
                        raftpad.DraftMessage.Want.codec().encode(obj.want, w);
                    }
                    if (obj.version != null) {
                        w.uint32(58);
                        raftpad.DraftMessage.Version.codec().encode(obj.version, w);
                    }
                    if (obj.edit != null) {
                        w.uint32(66);
                        raftpad.DraftMessage.Edit.codec().encode(obj.edit, w);
                    }
                    if (obj.step != null) {
                        w.uint32(74);
                        raftpad.DraftMessage.Edit.codec().encode(obj.step, w);
                    }
                    if (obj.saved != null) {
                        w.uint32(82);
                        raftpad.DraftMessage.Saved.codec().encode(obj.saved, w);
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {};
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                obj.note = reader.string();
                                break;
                            }
                            case 2: {
                                obj.apart = raftpad.DraftMessage.Apart.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.apart
                                });
                                break;
                            }
                            case 3: {
                                obj.led = raftpad.DraftMessage.Led.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.led
                                });
                                break;
                            }
                            case 4: {
                                obj.summary = raftpad.DraftMessage.Summary.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.summary
                                });
                                break;
                            }
                            case 5: {
                                obj.list = raftpad.DraftMessage.List.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.list
                                });
                                break;
                            }
                            case 6: {
                                obj.want = raftpad.DraftMessage.Want.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.want
                                });
                                break;
                            }
                            case 7: {
                                obj.version = raftpad.DraftMessage.Version.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.version
                                });
                                break;
                            }
                            case 8: {
                                obj.edit = raftpad.DraftMessage.Edit.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.edit
                                });
                                break;
                            }
                            case 9: {
                                obj.step = raftpad.DraftMessage.Edit.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.step
                                });
                                break;
                            }
                            case 10: {
                                obj.saved = raftpad.DraftMessage.Saved.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.saved
                                });
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    if (obj.saved != null) {
                        delete obj.step;
                        delete obj.edit;
                        delete obj.version;
                        delete obj.want;
                        delete obj.list;
                        delete obj.summary;
                        delete obj.led;
                        delete obj.apart;
                    }
                    if (obj.step != null) {
                        delete obj.saved;
                        delete obj.edit;
                        delete obj.version;
                        delete obj.want;
                        delete obj.list;
                        delete obj.summary;
                        delete obj.led;
                        delete obj.apart;
                    }
                    if (obj.edit != null) {
                        delete obj.saved;
                        delete obj.step;
                        delete obj.version;
                        delete obj.want;
                        delete obj.list;
                        delete obj.summary;
                        delete obj.led;
                        delete obj.apart;
                    }
                    if (obj.version != null) {
                        delete obj.saved;
                        delete obj.step;
                        delete obj.edit;
                        delete obj.want;
                        delete obj.list;
                        delete obj.summary;
                        delete obj.led;
                        delete obj.apart;
                    }
                    if (obj.want != null) {
                        delete obj.saved;
                        delete obj.step;
                        delete obj.edit;
                        delete obj.version;
                        delete obj.list;
                        delete obj.summary;
                        delete obj.led;
                        delete obj.apart;
                    }
                    if (obj.list != null) {
                        delete obj.saved;
                        delete obj.step;
                        delete obj.edit;
                        delete obj.version;
                        delete obj.want;
                        delete obj.summary;
                        delete obj.led;
                        delete obj.apart;
                    }
                    if (obj.summary != null) {
                        delete obj.saved;
                        delete obj.step;
                        delete obj.edit;
                        delete obj.version;
                        delete obj.want;
                        delete obj.list;
                        delete obj.led;
                        delete obj.apart;
                    }
                    if (obj.led != null) {
                        delete obj.saved;
                        delete obj.step;
                        delete obj.edit;
                        delete obj.version;
                        delete obj.want;
                        delete obj.list;
                        delete obj.summary;
                        delete obj.apart;
                    }
                    if (obj.apart != null) {
                        delete obj.saved;
                        delete obj.step;
                        delete obj.edit;
                        delete obj.version;
                        delete obj.want;
                        delete obj.list;
                        delete obj.summary;
                        delete obj.led;
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                yield {
                                    field: `${prefix}.note`,
                                    value: reader.string()
                                };
                                break;
                            }
                            case 2: {
                                yield* raftpad.DraftMessage.Apart.codec().stream(reader, reader.uint32(), `${prefix}.apart`, {
                                    limits: opts.limits?.apart
                                });
                                break;
                            }
                            case 3: {
                                yield* raftpad.DraftMessage.Led.codec().stream(reader, reader.uint32(), `${prefix}.led`, {
                                    limits: opts.limits?.led
                                });
                                break;
                            }
                            case 4: {
                                yield* raftpad.DraftMessage.Summary.codec().stream(reader, reader.uint32(), `${prefix}.summary`, {
                                    limits: opts.limits?.summary
                                });
                                break;
                            }
                            case 5: {
                                yield* raftpad.DraftMessage.List.codec().stream(reader, reader.uint32(), `${prefix}.list`, {
                                    limits: opts.limits?.list
                                });
                                break;
                            }
                            case 6: {
                                yield* raftpad.DraftMessage.Want.codec().stream(reader, reader.uint32(), `${prefix}.want`, {
                                    limits: opts.limits?.want
                                });
                                break;
                            }
                            case 7: {
                                yield* raftpad.DraftMessage.Version.codec().stream(reader, reader.uint32(), `${prefix}.version`, {
                                    limits: opts.limits?.version
                                });
                                break;
                            }
                            case 8: {
                                yield* raftpad.DraftMessage.Edit.codec().stream(reader, reader.uint32(), `${prefix}.edit`, {
                                    limits: opts.limits?.edit
                                });
                                break;
                            }
                            case 9: {
                                yield* raftpad.DraftMessage.Edit.codec().stream(reader, reader.uint32(), `${prefix}.step`, {
                                    limits: opts.limits?.step
                                });
                                break;
                            }
                            case 10: {
                                yield* raftpad.DraftMessage.Saved.codec().stream(reader, reader.uint32(), `${prefix}.saved`, {
                                    limits: opts.limits?.saved
                                });
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, DraftMessage.codec());
        }
        DraftMessage.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, DraftMessage.codec(), opts);
        }
        DraftMessage.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, DraftMessage.codec(), opts);
        }
        DraftMessage.stream = stream;
    })(DraftMessage = raftpad.DraftMessage || (raftpad.DraftMessage = {}));
    let HeldImages;
    (function (HeldImages) {
        let _codec;
        HeldImages.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    if (obj.added != null && obj.added.length > 0) {
                        for (const value of obj.added) {
                            w.uint32(10);
                            raftpad.HeldImage.codec().encode(value, w);
                        }
                    }
                    if (obj.removed != null && obj.removed.length > 0) {
                        for (const value of obj.removed) {
                            w.uint32(18);
                            w.string(value);
                        }
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {
                        added: [],
                        removed: []
                    };
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                if (opts.limits?.added != null && obj.added.length === opts.limits.added) {
                                    throw new MaxLengthError('Decode error - repeated field "added" had too many elements');
                                }
                                obj.added.push(raftpad.HeldImage.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.added$
                                }));
                                break;
                            }
                            case 2: {
                                if (opts.limits?.removed != null && obj.removed.length === opts.limits.removed) {
                                    throw new MaxLengthError('Decode error - repeated field "removed" had too many elements');
                                }
                                obj.removed.push(reader.string());
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const obj = {
                        added: 0,
                        removed: 0
                    };
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                if (opts.limits?.added != null && obj.added === opts.limits.added) {
                                    throw new MaxLengthError('Streaming decode error - repeated field "added" had too many elements');
                                }
                                for (const evt of raftpad.HeldImage.codec().stream(reader, reader.uint32(), `${prefix}.added[]`, {
                                    limits: opts.limits?.added$
                                })) {
                                    yield {
                                        ...evt,
                                        index: obj.added
                                    };
                                }
                                obj.added++;
                                break;
                            }
                            case 2: {
                                if (opts.limits?.removed != null && obj.removed === opts.limits.removed) {
                                    throw new MaxLengthError('Streaming decode error - repeated field "removed" had too many elements');
                                }
                                yield {
                                    field: `${prefix}.removed[]`,
                                    index: obj.removed,
                                    value: reader.string()
                                };
                                obj.removed++;
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, HeldImages.codec());
        }
        HeldImages.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, HeldImages.codec(), opts);
        }
        HeldImages.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, HeldImages.codec(), opts);
        }
        HeldImages.stream = stream;
    })(HeldImages = raftpad.HeldImages || (raftpad.HeldImages = {}));
    let HeldImage;
    (function (HeldImage) {
        let _codec;
        HeldImage.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    if (obj.name != null) {
                        w.uint32(10);
                        w.string(obj.name);
                    }
                    if (obj.size != null) {
                        w.uint32(16);
                        w.uint32(obj.size);
                    }
                    if (obj.width != null) {
                        w.uint32(24);
                        w.uint32(obj.width);
                    }
                    if (obj.height != null) {
                        w.uint32(32);
                        w.uint32(obj.height);
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {};
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                obj.name = reader.string();
                                break;
                            }
                            case 2: {
                                obj.size = reader.uint32();
                                break;
                            }
                            case 3: {
                                obj.width = reader.uint32();
                                break;
                            }
                            case 4: {
                                obj.height = reader.uint32();
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                yield {
                                    field: `${prefix}.name`,
                                    value: reader.string()
                                };
                                break;
                            }
                            case 2: {
                                yield {
                                    field: `${prefix}.size`,
                                    value: reader.uint32()
                                };
                                break;
                            }
                            case 3: {
                                yield {
                                    field: `${prefix}.width`,
                                    value: reader.uint32()
                                };
                                break;
                            }
                            case 4: {
                                yield {
                                    field: `${prefix}.height`,
                                    value: reader.uint32()
                                };
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, HeldImage.codec());
        }
        HeldImage.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, HeldImage.codec(), opts);
        }
        HeldImage.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, HeldImage.codec(), opts);
        }
        HeldImage.stream = stream;
    })(HeldImage = raftpad.HeldImage || (raftpad.HeldImage = {}));
    let ImageRequest;
    (function (ImageRequest) {
        let _codec;
        ImageRequest.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    if (obj.name != null) {
                        w.uint32(10);
                        w.string(obj.name);
                    }
                    if (obj.offset != null) {
                        w.uint32(16);
                        w.uint32(obj.offset);
                    }
                    if (obj.size != null) {
                        w.uint32(24);
                        w.uint32(obj.size);
                    }
                    if (obj.release != null) {
                        w.uint32(34);
                        raftpad.ReleaseRequest.codec().encode(obj.release, w);
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {};
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                obj.name = reader.string();
                                break;
                            }
                            case 2: {
                                obj.offset = reader.uint32();
                                break;
                            }
                            case 3: {
                                obj.size = reader.uint32();
                                break;
                            }
                            case 4: {
                                obj.release = raftpad.ReleaseRequest.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.release
                                });
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                yield {
                                    field: `${prefix}.name`,
                                    value: reader.string()
                                };
                                break;
                            }
                            case 2: {
                                yield {
                                    field: `${prefix}.offset`,
                                    value: reader.uint32()
                                };
                                break;
                            }
                            case 3: {
                                yield {
                                    field: `${prefix}.size`,
                                    value: reader.uint32()
                                };
                                break;
                            }
                            case 4: {
                                yield* raftpad.ReleaseRequest.codec().stream(reader, reader.uint32(), `${prefix}.release`, {
                                    limits: opts.limits?.release
                                });
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, ImageRequest.codec());
        }
        ImageRequest.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, ImageRequest.codec(), opts);
        }
        ImageRequest.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, ImageRequest.codec(), opts);
        }
        ImageRequest.stream = stream;
    })(ImageRequest = raftpad.ImageRequest || (raftpad.ImageRequest = {}));
    let ReleaseRequest;
    (function (ReleaseRequest) {
        let _codec;
        ReleaseRequest.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    if (obj.names != null && obj.names.length > 0) {
                        for (const value of obj.names) {
                            w.uint32(10);
                            w.string(value);
                        }
                    }
                    if (obj.index != null) {
                        w.uint32(16);
                        w.uint64Number(obj.index);
                    }
                    if (obj.waivedIndex != null) {
                        w.uint32(24);
                        w.uint64Number(obj.waivedIndex);
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {
                        names: []
                    };
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                if (opts.limits?.names != null && obj.names.length === opts.limits.names) {
                                    throw new MaxLengthError('Decode error - repeated field "names" had too many elements');
                                }
                                obj.names.push(reader.string());
                                break;
                            }
                            case 2: {
                                obj.index = reader.uint64Number();
                                break;
                            }
                            case 3: {
                                obj.waivedIndex = reader.uint64Number();
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const obj = {
                        names: 0
                    };
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                if (opts.limits?.names != null && obj.names === opts.limits.names) {
                                    throw new MaxLengthError('Streaming decode error - repeated field "names" had too many elements');
                                }
                                yield {
                                    field: `${prefix}.names[]`,
                                    index: obj.names,
                                    value: reader.string()
                                };
                                obj.names++;
                                break;
                            }
                            case 2: {
                                yield {
                                    field: `${prefix}.index`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            case 3: {
                                yield {
                                    field: `${prefix}.waivedIndex`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, ReleaseRequest.codec());
        }
        ReleaseRequest.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, ReleaseRequest.codec(), opts);
        }
        ReleaseRequest.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, ReleaseRequest.codec(), opts);
        }
        ReleaseRequest.stream = stream;
    })(ReleaseRequest = raftpad.ReleaseRequest || (raftpad.ReleaseRequest = {}));
    let Presence;
    (function (Presence) {
        let _codec;
        Presence.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    if (obj.note != null) {
                        w.uint32(10);
                        w.string(obj.note);
                    }
                    if (obj.version != null) {
                        w.uint32(16);
                        w.uint64Number(obj.version);
                    }
                    if (obj.anchor != null) {
                        w.uint32(24);
                        w.uint64Number(obj.anchor);
                    }
                    if (obj.head != null) {
                        w.uint32(32);
                        w.uint64Number(obj.head);
                    }
                    if (obj.draft != null) {
                        w.uint32(42);
                        w.string(obj.draft);
                    }
                    if (obj.visitors != null && obj.visitors.length > 0) {
                        for (const value of obj.visitors) {
                            w.uint32(50);
                            raftpad.VisitorPresence.codec().encode(value, w);
                        }
                    }
                    if (obj.sharedTags != null && obj.sharedTags.length > 0) {
                        for (const value of obj.sharedTags) {
                            w.uint32(58);
                            w.string(value);
                        }
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {
                        visitors: [],
                        sharedTags: []
                    };
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                obj.note = reader.string();
                                break;
                            }
                            case 2: {
                                obj.version = reader.uint64Number();
                                break;
                            }
                            case 3: {
                                obj.anchor = reader.uint64Number();
                                break;
                            }
                            case 4: {
                                obj.head = reader.uint64Number();
                                break;
                            }
                            case 5: {
                                obj.draft = reader.string();
                                break;
                            }
                            case 6: {
                                if (opts.limits?.visitors != null && obj.visitors.length === opts.limits.visitors) {
                                    throw new MaxLengthError('Decode error - repeated field "visitors" had too many elements');
                                }
                                obj.visitors.push(raftpad.VisitorPresence.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.visitors$
                                }));
                                break;
                            }
                            case 7: {
                                if (opts.limits?.sharedTags != null && obj.sharedTags.length === opts.limits.sharedTags) {
                                    throw new MaxLengthError('Decode error - repeated field "sharedTags" had too many elements');
                                }
                                obj.sharedTags.push(reader.string());
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const obj = {
                        visitors: 0,
                        sharedTags: 0
                    };
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                yield {
                                    field: `${prefix}.note`,
                                    value: reader.string()
                                };
                                break;
                            }
                            case 2: {
                                yield {
                                    field: `${prefix}.version`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            case 3: {
                                yield {
                                    field: `${prefix}.anchor`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            case 4: {
                                yield {
                                    field: `${prefix}.head`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            case 5: {
                                yield {
                                    field: `${prefix}.draft`,
                                    value: reader.string()
                                };
                                break;
                            }
                            case 6: {
                                if (opts.limits?.visitors != null && obj.visitors === opts.limits.visitors) {
                                    throw new MaxLengthError('Streaming decode error - repeated field "visitors" had too many elements');
                                }
                                for (const evt of raftpad.VisitorPresence.codec().stream(reader, reader.uint32(), `${prefix}.visitors[]`, {
                                    limits: opts.limits?.visitors$
                                })) {
                                    yield {
                                        ...evt,
                                        index: obj.visitors
                                    };
                                }
                                obj.visitors++;
                                break;
                            }
                            case 7: {
                                if (opts.limits?.sharedTags != null && obj.sharedTags === opts.limits.sharedTags) {
                                    throw new MaxLengthError('Streaming decode error - repeated field "sharedTags" had too many elements');
                                }
                                yield {
                                    field: `${prefix}.sharedTags[]`,
                                    index: obj.sharedTags,
                                    value: reader.string()
                                };
                                obj.sharedTags++;
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, Presence.codec());
        }
        Presence.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, Presence.codec(), opts);
        }
        Presence.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, Presence.codec(), opts);
        }
        Presence.stream = stream;
    })(Presence = raftpad.Presence || (raftpad.Presence = {}));
    let VisitorPresence;
    (function (VisitorPresence) {
        let _codec;
        VisitorPresence.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    if (obj.note != null) {
                        w.uint32(10);
                        w.string(obj.note);
                    }
                    if (obj.version != null) {
                        w.uint32(16);
                        w.uint64Number(obj.version);
                    }
                    if (obj.anchor != null) {
                        w.uint32(24);
                        w.uint64Number(obj.anchor);
                    }
                    if (obj.head != null) {
                        w.uint32(32);
                        w.uint64Number(obj.head);
                    }
                    if (obj.draft != null) {
                        w.uint32(42);
                        w.string(obj.draft);
                    }
                    if (obj.id != null) {
                        w.uint32(50);
                        w.string(obj.id);
                    }
                    if (obj.name != null) {
                        w.uint32(58);
                        w.string(obj.name);
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {};
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                obj.note = reader.string();
                                break;
                            }
                            case 2: {
                                obj.version = reader.uint64Number();
                                break;
                            }
                            case 3: {
                                obj.anchor = reader.uint64Number();
                                break;
                            }
                            case 4: {
                                obj.head = reader.uint64Number();
                                break;
                            }
                            case 5: {
                                obj.draft = reader.string();
                                break;
                            }
                            case 6: {
                                obj.id = reader.string();
                                break;
                            }
                            case 7: {
                                obj.name = reader.string();
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                yield {
                                    field: `${prefix}.note`,
                                    value: reader.string()
                                };
                                break;
                            }
                            case 2: {
                                yield {
                                    field: `${prefix}.version`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            case 3: {
                                yield {
                                    field: `${prefix}.anchor`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            case 4: {
                                yield {
                                    field: `${prefix}.head`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            case 5: {
                                yield {
                                    field: `${prefix}.draft`,
                                    value: reader.string()
                                };
                                break;
                            }
                            case 6: {
                                yield {
                                    field: `${prefix}.id`,
                                    value: reader.string()
                                };
                                break;
                            }
                            case 7: {
                                yield {
                                    field: `${prefix}.name`,
                                    value: reader.string()
                                };
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, VisitorPresence.codec());
        }
        VisitorPresence.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, VisitorPresence.codec(), opts);
        }
        VisitorPresence.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, VisitorPresence.codec(), opts);
        }
        VisitorPresence.stream = stream;
    })(VisitorPresence = raftpad.VisitorPresence || (raftpad.VisitorPresence = {}));
    let RaftMessage;
    (function (RaftMessage) {
        let _codec;
        RaftMessage.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    obj = { ...obj };
                    if (obj.transferResponse != null) {
                        obj.transferRequest = undefined;
                        obj.proposeHeld = undefined;
                        obj.timeoutNow = undefined;
                        obj.snapshotAccepted = undefined;
                        obj.snapshotOffer = undefined;
                        obj.readResponse = undefined;
                        obj.readRequest = undefined;
                        obj.changeResponse = undefined;
                        obj.changeRequest = undefined;
                        obj.propose = undefined;
                        obj.appendRejected = undefined;
                        obj.appendAccepted = undefined;
                        obj.appendRequest = undefined;
                        obj.voteResponse = undefined;
                        obj.voteRequest = undefined;
                        obj.preVoteResponse = undefined;
                        obj.preVoteRequest = undefined;
                    }
                    if (obj.transferRequest != null) {
                        obj.transferResponse = undefined;
                        obj.proposeHeld = undefined;
                        obj.timeoutNow = undefined;
                        obj.snapshotAccepted = undefined;
                        obj.snapshotOffer = undefined;
                        obj.readResponse = undefined;
                        obj.readRequest = undefined;
                        obj.changeResponse = undefined;
                        obj.changeRequest = undefined;
                        obj.propose = undefined;
                        obj.appendRejected = undefined;
                        obj.appendAccepted = undefined;
                        obj.appendRequest = undefined;
                        obj.voteResponse = undefined;
                        obj.voteRequest = undefined;
                        obj.preVoteResponse = undefined;
                        obj.preVoteRequest = undefined;
                    }
                    if (obj.proposeHeld != null) {
                        obj.transferResponse = undefined;
                        obj.transferRequest = undefined;
                        obj.timeoutNow = undefined;
                        obj.snapshotAccepted = undefined;
                        obj.snapshotOffer = undefined;
                        obj.readResponse = undefined;
                        obj.readRequest = undefined;
                        obj.changeResponse = undefined;
                        obj.changeRequest = undefined;
                        obj.propose = undefined;
                        obj.appendRejected = undefined;
                        obj.appendAccepted = undefined;
                        obj.appendRequest = undefined;
                        obj.voteResponse = undefined;
                        obj.voteRequest = undefined;
                        obj.preVoteResponse = undefined;
                        obj.preVoteRequest = undefined;
                    }
                    if (obj.timeoutNow != null) {
                        obj.transferResponse = undefined;
                        obj.transferRequest = undefined;
                        obj.proposeHeld = undefined;
                        obj.snapshotAccepted = undefined;
                        obj.snapshotOffer = undefined;
                        obj.readResponse = undefined;
                        obj.readRequest = undefined;
                        obj.changeResponse = undefined;
                        obj.changeRequest = undefined;
                        obj.propose = undefined;
                        obj.appendRejected = undefined;
                        obj.appendAccepted = undefined;
                        obj.appendRequest = undefined;
                        obj.voteResponse = undefined;
                        obj.voteRequest = undefined;
                        obj.preVoteResponse = undefined;
                        obj.preVoteRequest = undefined;
                    }
                    if (obj.snapshotAccepted != null) {
                        obj.transferResponse = undefined;
                        obj.transferRequest = undefined;
                        obj.proposeHeld = undefined;
                        obj.timeoutNow = undefined;
                        obj.snapshotOffer = undefined;
                        obj.readResponse = undefined;
                        obj.readRequest = undefined;
                        obj.changeResponse = undefined;
                        obj.changeRequest = undefined;
                        obj.propose = undefined;
                        obj.appendRejected = undefined;
                        obj.appendAccepted = undefined;
                        obj.appendRequest = undefined;
                        obj.voteResponse = undefined;
                        obj.voteRequest = undefined;
                        obj.preVoteResponse = undefined;
                        obj.preVoteRequest = undefined;
                    }
                    if (obj.snapshotOffer != null) {
                        obj.transferResponse = undefined;
                        obj.transferRequest = undefined;
                        obj.proposeHeld = undefined;
                        obj.timeoutNow = undefined;
                        obj.snapshotAccepted = undefined;
                        obj.readResponse = undefined;
                        obj.readRequest = undefined;
                        obj.changeResponse = undefined;
                        obj.changeRequest = undefined;
                        obj.propose = undefined;
                        obj.appendRejected = undefined;
                        obj.appendAccepted = undefined;
                        obj.appendRequest = undefined;
                        obj.voteResponse = undefined;
                        obj.voteRequest = undefined;
                        obj.preVoteResponse = undefined;
                        obj.preVoteRequest = undefined;
                    }
                    if (obj.readResponse != null) {
                        obj.transferResponse = undefined;
                        obj.transferRequest = undefined;
                        obj.proposeHeld = undefined;
                        obj.timeoutNow = undefined;
                        obj.snapshotAccepted = undefined;
                        obj.snapshotOffer = undefined;
                        obj.readRequest = undefined;
                        obj.changeResponse = undefined;
                        obj.changeRequest = undefined;
                        obj.propose = undefined;
                        obj.appendRejected = undefined;
                        obj.appendAccepted = undefined;
                        obj.appendRequest = undefined;
                        obj.voteResponse = undefined;
                        obj.voteRequest = undefined;
                        obj.preVoteResponse = undefined;
                        obj.preVoteRequest = undefined;
                    }
                    if (obj.readRequest != null) {
                        obj.transferResponse = undefined;
                        obj.transferRequest = undefined;
                        obj.proposeHeld = undefined;
                        obj.timeoutNow = undefined;
                        obj.snapshotAccepted = undefined;
                        obj.snapshotOffer = undefined;
                        obj.readResponse = undefined;
                        obj.changeResponse = undefined;
                        obj.changeRequest = undefined;
                        obj.propose = undefined;
                        obj.appendRejected = undefined;
                        obj.appendAccepted = undefined;
                        obj.appendRequest = undefined;
                        obj.voteResponse = undefined;
                        obj.voteRequest = undefined;
                        obj.preVoteResponse = undefined;
                        obj.preVoteRequest = undefined;
                    }
                    if (obj.changeResponse != null) {
                        obj.transferResponse = undefined;
                        obj.transferRequest = undefined;
                        obj.proposeHeld = undefined;
                        obj.timeoutNow = undefined;
                        obj.snapshotAccepted = undefined;
                        obj.snapshotOffer = undefined;
                        obj.readResponse = undefined;
                        obj.readRequest = undefined;
                        obj.changeRequest = undefined;
                        obj.propose = undefined;
                        obj.appendRejected = undefined;
                        obj.appendAccepted = undefined;
                        obj.appendRequest = undefined;
                        obj.voteResponse = undefined;
                        obj.voteRequest = undefined;
                        obj.preVoteResponse = undefined;
                        obj.preVoteRequest = undefined;
                    }
                    if (obj.changeRequest != null) {
                        obj.transferResponse = undefined;
                        obj.transferRequest = undefined;
                        obj.proposeHeld = undefined;
                        obj.timeoutNow = undefined;
                        obj.snapshotAccepted = undefined;
                        obj.snapshotOffer = undefined;
                        obj.readResponse = undefined;
                        obj.readRequest = undefined;
                        obj.changeResponse = undefined;
                        obj.propose = undefined;
                        obj.appendRejected = undefined;
                        obj.appendAccepted = undefined;
                        obj.appendRequest = undefined;
                        obj.voteResponse = undefined;
                        obj.voteRequest = undefined;
                        obj.preVoteResponse = undefined;
                        obj.preVoteRequest = undefined;
                    }
                    if (obj.propose != null) {
                        obj.transferResponse = undefined;
                        obj.transferRequest = undefined;
                        obj.proposeHeld = undefined;
                        obj.timeoutNow = undefined;
                        obj.snapshotAccepted = undefined;
                        obj.snapshotOffer = undefined;
                        obj.readResponse = undefined;
                        obj.readRequest = undefined;
                        obj.changeResponse = undefined;
                        obj.changeRequest = undefined;
                        obj.appendRejected = undefined;
                        obj.appendAccepted = undefined;
                        obj.appendRequest = undefined;
                        obj.voteResponse = undefined;
                        obj.voteRequest = undefined;
                        obj.preVoteResponse = undefined;
                        obj.preVoteRequest = undefined;
                    }
                    if (obj.appendRejected != null) {
                        obj.transferResponse = undefined;
                        obj.transferRequest = undefined;
                        obj.proposeHeld = undefined;
                        obj.timeoutNow = undefined;
                        obj.snapshotAccepted = undefined;
                        obj.snapshotOffer = undefined;
                        obj.readResponse = undefined;
                        obj.readRequest = undefined;
                        obj.changeResponse = undefined;
                        obj.changeRequest = undefined;
                        obj.propose = undefined;
                        obj.appendAccepted = undefined;
                        obj.appendRequest = undefined;
                        obj.voteResponse = undefined;
                        obj.voteRequest = undefined;
                        obj.preVoteResponse = undefined;
                        obj.preVoteRequest = undefined;
                    }
                    if (obj.appendAccepted != null) {
                        obj.transferResponse = undefined;
                        obj.transferRequest = undefined;
                        obj.proposeHeld = undefined;
                        obj.timeoutNow = undefined;
                        obj.snapshotAccepted = undefined;
                        obj.snapshotOffer = undefined;
                        obj.readResponse = undefined;
                        obj.readRequest = undefined;
                        obj.changeResponse = undefined;
                        obj.changeRequest = undefined;
                        obj.propose = undefined;
                        obj.appendRejected = undefined;
                        obj.appendRequest = undefined;
                        obj.voteResponse = undefined;
                        obj.voteRequest = undefined;
                        obj.preVoteResponse = undefined;
                        obj.preVoteRequest = undefined;
                    }
                    if (obj.appendRequest != null) {
                        obj.transferResponse = undefined;
                        obj.transferRequest = undefined;
                        obj.proposeHeld = undefined;
                        obj.timeoutNow = undefined;
                        obj.snapshotAccepted = undefined;
                        obj.snapshotOffer = undefined;
                        obj.readResponse = undefined;
                        obj.readRequest = undefined;
                        obj.changeResponse = undefined;
                        obj.changeRequest = undefined;
                        obj.propose = undefined;
                        obj.appendRejected = undefined;
                        obj.appendAccepted = undefined;
                        obj.voteResponse = undefined;
                        obj.voteRequest = undefined;
                        obj.preVoteResponse = undefined;
                        obj.preVoteRequest = undefined;
                    }
                    if (obj.voteResponse != null) {
                        obj.transferResponse = undefined;
                        obj.transferRequest = undefined;
                        obj.proposeHeld = undefined;
                        obj.timeoutNow = undefined;
                        obj.snapshotAccepted = undefined;
                        obj.snapshotOffer = undefined;
                        obj.readResponse = undefined;
                        obj.readRequest = undefined;
                        obj.changeResponse = undefined;
                        obj.changeRequest = undefined;
                        obj.propose = undefined;
                        obj.appendRejected = undefined;
                        obj.appendAccepted = undefined;
                        obj.appendRequest = undefined;
                        obj.voteRequest = undefined;
                        obj.preVoteResponse = undefined;
                        obj.preVoteRequest = undefined;
                    }
                    if (obj.voteRequest != null) {
                        obj.transferResponse = undefined;
                        obj.transferRequest = undefined;
                        obj.proposeHeld = undefined;
                        obj.timeoutNow = undefined;
                        obj.snapshotAccepted = undefined;
                        obj.snapshotOffer = undefined;
                        obj.readResponse = undefined;
                        obj.readRequest = undefined;
                        obj.changeResponse = undefined;
                        obj.changeRequest = undefined;
                        obj.propose = undefined;
                        obj.appendRejected = undefined;
                        obj.appendAccepted = undefined;
                        obj.appendRequest = undefined;
                        obj.voteResponse = undefined;
                        obj.preVoteResponse = undefined;
                        obj.preVoteRequest = undefined;
                    }
                    if (obj.preVoteResponse != null) {
                        obj.transferResponse = undefined;
                        obj.transferRequest = undefined;
                        obj.proposeHeld = undefined;
                        obj.timeoutNow = undefined;
                        obj.snapshotAccepted = undefined;
                        obj.snapshotOffer = undefined;
                        obj.readResponse = undefined;
                        obj.readRequest = undefined;
                        obj.changeResponse = undefined;
                        obj.changeRequest = undefined;
                        obj.propose = undefined;
                        obj.appendRejected = undefined;
                        obj.appendAccepted = undefined;
                        obj.appendRequest = undefined;
                        obj.voteResponse = undefined;
                        obj.voteRequest = undefined;
                        obj.preVoteRequest = undefined;
                    }
                    if (obj.preVoteRequest != null) {
                        obj.transferResponse = undefined;
                        obj.transferRequest = undefined;
                        obj.proposeHeld = undefined;
                        obj.timeoutNow = undefined;
                        obj.snapshotAccepted = undefined;
                        obj.snapshotOffer = undefined;
                        obj.readResponse = undefined;
                        obj.readRequest = undefined;
                        obj.changeResponse = undefined;
                        obj.changeRequest = undefined;
                        obj.propose = undefined;
                        obj.appendRejected = undefined;
                        obj.appendAccepted = undefined;
                        obj.appendRequest = undefined;
                        obj.voteResponse = undefined;
                        obj.voteRequest = undefined;
                        obj.preVoteResponse = undefined;
                    }
                    if (obj.term != null) {
                        w.uint32(8);
                        w.uint64Number(obj.term);
                    }
                    if (obj.epoch != null) {
                        w.uint32(16);
                        w.uint64Number(obj.epoch);
                    }
                    if (obj.event != null) {
                        w.uint32(24);
                        w.uint64Number(obj.event);
                    }
                    if (obj.preVoteRequest != null) {
                        w.uint32(34);
                        raftpad.PreVoteRequest.codec().encode(obj.preVoteRequest, w);
                    }
                    if (obj.preVoteResponse != null) {
                        w.uint32(42);
                        raftpad.PreVoteResponse.codec().encode(obj.preVoteResponse, w);
                    }
                    if (obj.voteRequest != null) {
                        w.uint32(50);
                        raftpad.VoteRequest.codec().encode(obj.voteRequest, w);
                    }
                    if (obj.voteResponse != null) {
                        w.uint32(58);
                        raftpad.VoteResponse.codec().encode(obj.voteResponse, w);
                    }
                    if (obj.appendRequest != null) {
                        w.uint32(66);
                        raftpad.AppendRequest.codec().encode(obj.appendRequest, w);
                    }
                    if (obj.appendAccepted != null) {
                        w.uint32(74);
                        raftpad.AppendAccepted.codec().encode(obj.appendAccepted, w);
                    }
                    if (obj.appendRejected != null) {
                        w.uint32(82);
                        raftpad.AppendRejected.codec().encode(obj.appendRejected, w);
                    }
                    if (obj.propose != null) {
                        w.uint32(90);
                        raftpad.Propose.codec().encode(obj.propose, w);
                    }
                    if (obj.changeRequest != null) {
                        w.uint32(98);
                        raftpad.ChangeRequest.codec().encode(obj.changeRequest, w);
                    }
                    if (obj.changeResponse != null) {
                        w.uint32(106);
                        raftpad.ChangeResponse.codec().encode(obj.changeResponse, w);
                    }
                    if (obj.readRequest != null) {
                        w.uint32(114);
                        raftpad.ReadRequest.codec().encode(obj.readRequest, w);
                    }
                    if (obj.readResponse != null) {
                        w.uint32(122);
                        raftpad.ReadResponse.codec().encode(obj.readResponse, w);
                    }
                    if (obj.snapshotOffer != null) {
                        w.uint32(130);
                        raftpad.SnapshotOffer.codec().encode(obj.snapshotOffer, w);
                    }
                    if (obj.snapshotAccepted != null) {
                        w.uint32(138);
                        raftpad.SnapshotAccepted.codec().encode(obj.snapshotAccepted, w);
                    }
                    if (obj.timeoutNow != null) {
                        w.uint32(146);
                        raftpad.TimeoutNow.codec().encode(obj.timeoutNow, w);
                    }
                    if (obj.proposeHeld != null) {
                        w.uint32(154);
                        raftpad.ProposeHeld.codec().encode(obj.proposeHeld, w);
                    }
                    if (obj.transferRequest != null) {
                        w.uint32(162);
                        raftpad.TransferRequest.codec().encode(obj.transferRequest, w);
                    }
                    if (obj.transferResponse != null) {
                        w.uint32(170);
                        raftpad.TransferResponse.codec().encode(obj.transferResponse, w);
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {};
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                obj.term = reader.uint64Number();
                                break;
                            }
                            case 2: {
                                obj.epoch = reader.uint64Number();
                                break;
                            }
                            case 3: {
                                obj.event = reader.uint64Number();
                                break;
                            }
                            case 4: {
                                obj.preVoteRequest = raftpad.PreVoteRequest.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.preVoteRequest
                                });
                                break;
                            }
                            case 5: {
                                obj.preVoteResponse = raftpad.PreVoteResponse.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.preVoteResponse
                                });
                                break;
                            }
                            case 6: {
                                obj.voteRequest = raftpad.VoteRequest.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.voteRequest
                                });
                                break;
                            }
                            case 7: {
                                obj.voteResponse = raftpad.VoteResponse.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.voteResponse
                                });
                                break;
                            }
                            case 8: {
                                obj.appendRequest = raftpad.AppendRequest.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.appendRequest
                                });
                                break;
                            }
                            case 9: {
                                obj.appendAccepted = raftpad.AppendAccepted.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.appendAccepted
                                });
                                break;
                            }
                            case 10: {
                                obj.appendRejected = raftpad.AppendRejected.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.appendRejected
                                });
                                break;
                            }
                            case 11: {
                                obj.propose = raftpad.Propose.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.propose
                                });
                                break;
                            }
                            case 12: {
                                obj.changeRequest = raftpad.ChangeRequest.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.changeRequest
                                });
                                break;
                            }
                            case 13: {
                                obj.changeResponse = raftpad.ChangeResponse.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.changeResponse
                                });
                                break;
                            }
                            case 14: {
                                obj.readRequest = raftpad.ReadRequest.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.readRequest
                                });
                                break;
                            }
                            case 15: {
                                obj.readResponse = raftpad.ReadResponse.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.readResponse
                                });
                                break;
                            }
                            case 16: {
                                obj.snapshotOffer = raftpad.SnapshotOffer.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.snapshotOffer
                                });
                                break;
                            }
                            case 17: {
                                obj.snapshotAccepted = raftpad.SnapshotAccepted.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.snapshotAccepted
                                });
                                break;
                            }
                            case 18: {
                                obj.timeoutNow = raftpad.TimeoutNow.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.timeoutNow
                                });
                                break;
                            }
                            case 19: {
                                obj.proposeHeld = raftpad.ProposeHeld.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.proposeHeld
                                });
                                break;
                            }
                            case 20: {
                                obj.transferRequest = raftpad.TransferRequest.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.transferRequest
                                });
                                break;
                            }
                            case 21: {
                                obj.transferResponse = raftpad.TransferResponse.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.transferResponse
                                });
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    if (obj.transferResponse != null) {
                        delete obj.transferRequest;
                        delete obj.proposeHeld;
                        delete obj.timeoutNow;
                        delete obj.snapshotAccepted;
                        delete obj.snapshotOffer;
                        delete obj.readResponse;
                        delete obj.readRequest;
                        delete obj.changeResponse;
                        delete obj.changeRequest;
                        delete obj.propose;
                        delete obj.appendRejected;
                        delete obj.appendAccepted;
                        delete obj.appendRequest;
                        delete obj.voteResponse;
                        delete obj.voteRequest;
                        delete obj.preVoteResponse;
                        delete obj.preVoteRequest;
                    }
                    if (obj.transferRequest != null) {
                        delete obj.transferResponse;
                        delete obj.proposeHeld;
                        delete obj.timeoutNow;
                        delete obj.snapshotAccepted;
                        delete obj.snapshotOffer;
                        delete obj.readResponse;
                        delete obj.readRequest;
                        delete obj.changeResponse;
                        delete obj.changeRequest;
                        delete obj.propose;
                        delete obj.appendRejected;
                        delete obj.appendAccepted;
                        delete obj.appendRequest;
                        delete obj.voteResponse;
                        delete obj.voteRequest;
                        delete obj.preVoteResponse;
                        delete obj.preVoteRequest;
                    }
                    if (obj.proposeHeld != null) {
                        delete obj.transferResponse;
                        delete obj.transferRequest;
                        delete obj.timeoutNow;
                        delete obj.snapshotAccepted;
                        delete obj.snapshotOffer;
                        delete obj.readResponse;
                        delete obj.readRequest;
                        delete obj.changeResponse;
                        delete obj.changeRequest;
                        delete obj.propose;
                        delete obj.appendRejected;
                        delete obj.appendAccepted;
                        delete obj.appendRequest;
                        delete obj.voteResponse;
                        delete obj.voteRequest;
                        delete obj.preVoteResponse;
                        delete obj.preVoteRequest;
                    }
                    if (obj.timeoutNow != null) {
                        delete obj.transferResponse;
                        delete obj.transferRequest;
                        delete obj.proposeHeld;
                        delete obj.snapshotAccepted;
                        delete obj.snapshotOffer;
                        delete obj.readResponse;
                        delete obj.readRequest;
                        delete obj.changeResponse;
                        delete obj.changeRequest;
                        delete obj.propose;
                        delete obj.appendRejected;
                        delete obj.appendAccepted;
                        delete obj.appendRequest;
                        delete obj.voteResponse;
                        delete obj.voteRequest;
                        delete obj.preVoteResponse;
                        delete obj.preVoteRequest;
                    }
                    if (obj.snapshotAccepted != null) {
                        delete obj.transferResponse;
                        delete obj.transferRequest;
                        delete obj.proposeHeld;
                        delete obj.timeoutNow;
                        delete obj.snapshotOffer;
                        delete obj.readResponse;
                        delete obj.readRequest;
                        delete obj.changeResponse;
                        delete obj.changeRequest;
                        delete obj.propose;
                        delete obj.appendRejected;
                        delete obj.appendAccepted;
                        delete obj.appendRequest;
                        delete obj.voteResponse;
                        delete obj.voteRequest;
                        delete obj.preVoteResponse;
                        delete obj.preVoteRequest;
                    }
                    if (obj.snapshotOffer != null) {
                        delete obj.transferResponse;
                        delete obj.transferRequest;
                        delete obj.proposeHeld;
                        delete obj.timeoutNow;
                        delete obj.snapshotAccepted;
                        delete obj.readResponse;
                        delete obj.readRequest;
                        delete obj.changeResponse;
                        delete obj.changeRequest;
                        delete obj.propose;
                        delete obj.appendRejected;
                        delete obj.appendAccepted;
                        delete obj.appendRequest;
                        delete obj.voteResponse;
                        delete obj.voteRequest;
                        delete obj.preVoteResponse;
                        delete obj.preVoteRequest;
                    }
                    if (obj.readResponse != null) {
                        delete obj.transferResponse;
                        delete obj.transferRequest;
                        delete obj.proposeHeld;
                        delete obj.timeoutNow;
                        delete obj.snapshotAccepted;
                        delete obj.snapshotOffer;
                        delete obj.readRequest;
                        delete obj.changeResponse;
                        delete obj.changeRequest;
                        delete obj.propose;
                        delete obj.appendRejected;
                        delete obj.appendAccepted;
                        delete obj.appendRequest;
                        delete obj.voteResponse;
                        delete obj.voteRequest;
                        delete obj.preVoteResponse;
                        delete obj.preVoteRequest;
                    }
                    if (obj.readRequest != null) {
                        delete obj.transferResponse;
                        delete obj.transferRequest;
                        delete obj.proposeHeld;
                        delete obj.timeoutNow;
                        delete obj.snapshotAccepted;
                        delete obj.snapshotOffer;
                        delete obj.readResponse;
                        delete obj.changeResponse;
                        delete obj.changeRequest;
                        delete obj.propose;
                        delete obj.appendRejected;
                        delete obj.appendAccepted;
                        delete obj.appendRequest;
                        delete obj.voteResponse;
                        delete obj.voteRequest;
                        delete obj.preVoteResponse;
                        delete obj.preVoteRequest;
                    }
                    if (obj.changeResponse != null) {
                        delete obj.transferResponse;
                        delete obj.transferRequest;
                        delete obj.proposeHeld;
                        delete obj.timeoutNow;
                        delete obj.snapshotAccepted;
                        delete obj.snapshotOffer;
                        delete obj.readResponse;
                        delete obj.readRequest;
                        delete obj.changeRequest;
                        delete obj.propose;
                        delete obj.appendRejected;
                        delete obj.appendAccepted;
                        delete obj.appendRequest;
                        delete obj.voteResponse;
                        delete obj.voteRequest;
                        delete obj.preVoteResponse;
                        delete obj.preVoteRequest;
                    }
                    if (obj.changeRequest != null) {
                        delete obj.transferResponse;
                        delete obj.transferRequest;
                        delete obj.proposeHeld;
                        delete obj.timeoutNow;
                        delete obj.snapshotAccepted;
                        delete obj.snapshotOffer;
                        delete obj.readResponse;
                        delete obj.readRequest;
                        delete obj.changeResponse;
                        delete obj.propose;
                        delete obj.appendRejected;
                        delete obj.appendAccepted;
                        delete obj.appendRequest;
                        delete obj.voteResponse;
                        delete obj.voteRequest;
                        delete obj.preVoteResponse;
                        delete obj.preVoteRequest;
                    }
                    if (obj.propose != null) {
                        delete obj.transferResponse;
                        delete obj.transferRequest;
                        delete obj.proposeHeld;
                        delete obj.timeoutNow;
                        delete obj.snapshotAccepted;
                        delete obj.snapshotOffer;
                        delete obj.readResponse;
                        delete obj.readRequest;
                        delete obj.changeResponse;
                        delete obj.changeRequest;
                        delete obj.appendRejected;
                        delete obj.appendAccepted;
                        delete obj.appendRequest;
                        delete obj.voteResponse;
                        delete obj.voteRequest;
                        delete obj.preVoteResponse;
                        delete obj.preVoteRequest;
                    }
                    if (obj.appendRejected != null) {
                        delete obj.transferResponse;
                        delete obj.transferRequest;
                        delete obj.proposeHeld;
                        delete obj.timeoutNow;
                        delete obj.snapshotAccepted;
                        delete obj.snapshotOffer;
                        delete obj.readResponse;
                        delete obj.readRequest;
                        delete obj.changeResponse;
                        delete obj.changeRequest;
                        delete obj.propose;
                        delete obj.appendAccepted;
                        delete obj.appendRequest;
                        delete obj.voteResponse;
                        delete obj.voteRequest;
                        delete obj.preVoteResponse;
                        delete obj.preVoteRequest;
                    }
                    if (obj.appendAccepted != null) {
                        delete obj.transferResponse;
                        delete obj.transferRequest;
                        delete obj.proposeHeld;
                        delete obj.timeoutNow;
                        delete obj.snapshotAccepted;
                        delete obj.snapshotOffer;
                        delete obj.readResponse;
                        delete obj.readRequest;
                        delete obj.changeResponse;
                        delete obj.changeRequest;
                        delete obj.propose;
                        delete obj.appendRejected;
                        delete obj.appendRequest;
                        delete obj.voteResponse;
                        delete obj.voteRequest;
                        delete obj.preVoteResponse;
                        delete obj.preVoteRequest;
                    }
                    if (obj.appendRequest != null) {
                        delete obj.transferResponse;
                        delete obj.transferRequest;
                        delete obj.proposeHeld;
                        delete obj.timeoutNow;
                        delete obj.snapshotAccepted;
                        delete obj.snapshotOffer;
                        delete obj.readResponse;
                        delete obj.readRequest;
                        delete obj.changeResponse;
                        delete obj.changeRequest;
                        delete obj.propose;
                        delete obj.appendRejected;
                        delete obj.appendAccepted;
                        delete obj.voteResponse;
                        delete obj.voteRequest;
                        delete obj.preVoteResponse;
                        delete obj.preVoteRequest;
                    }
                    if (obj.voteResponse != null) {
                        delete obj.transferResponse;
                        delete obj.transferRequest;
                        delete obj.proposeHeld;
                        delete obj.timeoutNow;
                        delete obj.snapshotAccepted;
                        delete obj.snapshotOffer;
                        delete obj.readResponse;
                        delete obj.readRequest;
                        delete obj.changeResponse;
                        delete obj.changeRequest;
                        delete obj.propose;
                        delete obj.appendRejected;
                        delete obj.appendAccepted;
                        delete obj.appendRequest;
                        delete obj.voteRequest;
                        delete obj.preVoteResponse;
                        delete obj.preVoteRequest;
                    }
                    if (obj.voteRequest != null) {
                        delete obj.transferResponse;
                        delete obj.transferRequest;
                        delete obj.proposeHeld;
                        delete obj.timeoutNow;
                        delete obj.snapshotAccepted;
                        delete obj.snapshotOffer;
                        delete obj.readResponse;
                        delete obj.readRequest;
                        delete obj.changeResponse;
                        delete obj.changeRequest;
                        delete obj.propose;
                        delete obj.appendRejected;
                        delete obj.appendAccepted;
                        delete obj.appendRequest;
                        delete obj.voteResponse;
                        delete obj.preVoteResponse;
                        delete obj.preVoteRequest;
                    }
                    if (obj.preVoteResponse != null) {
                        delete obj.transferResponse;
                        delete obj.transferRequest;
                        delete obj.proposeHeld;
                        delete obj.timeoutNow;
                        delete obj.snapshotAccepted;
                        delete obj.snapshotOffer;
                        delete obj.readResponse;
                        delete obj.readRequest;
                        delete obj.changeResponse;
                        delete obj.changeRequest;
                        delete obj.propose;
                        delete obj.appendRejected;
                        delete obj.appendAccepted;
                        delete obj.appendRequest;
                        delete obj.voteResponse;
                        delete obj.voteRequest;
                        delete obj.preVoteRequest;
                    }
                    if (obj.preVoteRequest != null) {
                        delete obj.transferResponse;
                        delete obj.transferRequest;
                        delete obj.proposeHeld;
                        delete obj.timeoutNow;
                        delete obj.snapshotAccepted;
                        delete obj.snapshotOffer;
                        delete obj.readResponse;
                        delete obj.readRequest;
                        delete obj.changeResponse;
                        delete obj.changeRequest;
                        delete obj.propose;
                        delete obj.appendRejected;
                        delete obj.appendAccepted;
                        delete obj.appendRequest;
                        delete obj.voteResponse;
                        delete obj.voteRequest;
                        delete obj.preVoteResponse;
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                yield {
                                    field: `${prefix}.term`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            case 2: {
                                yield {
                                    field: `${prefix}.epoch`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            case 3: {
                                yield {
                                    field: `${prefix}.event`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            case 4: {
                                yield* raftpad.PreVoteRequest.codec().stream(reader, reader.uint32(), `${prefix}.preVoteRequest`, {
                                    limits: opts.limits?.preVoteRequest
                                });
                                break;
                            }
                            case 5: {
                                yield* raftpad.PreVoteResponse.codec().stream(reader, reader.uint32(), `${prefix}.preVoteResponse`, {
                                    limits: opts.limits?.preVoteResponse
                                });
                                break;
                            }
                            case 6: {
                                yield* raftpad.VoteRequest.codec().stream(reader, reader.uint32(), `${prefix}.voteRequest`, {
                                    limits: opts.limits?.voteRequest
                                });
                                break;
                            }
                            case 7: {
                                yield* raftpad.VoteResponse.codec().stream(reader, reader.uint32(), `${prefix}.voteResponse`, {
                                    limits: opts.limits?.voteResponse
                                });
                                break;
                            }
                            case 8: {
                                yield* raftpad.AppendRequest.codec().stream(reader, reader.uint32(), `${prefix}.appendRequest`, {
                                    limits: opts.limits?.appendRequest
                                });
                                break;
                            }
                            case 9: {
                                yield* raftpad.AppendAccepted.codec().stream(reader, reader.uint32(), `${prefix}.appendAccepted`, {
                                    limits: opts.limits?.appendAccepted
                                });
                                break;
                            }
                            case 10: {
                                yield* raftpad.AppendRejected.codec().stream(reader, reader.uint32(), `${prefix}.appendRejected`, {
                                    limits: opts.limits?.appendRejected
                                });
                                break;
                            }
                            case 11: {
                                yield* raftpad.Propose.codec().stream(reader, reader.uint32(), `${prefix}.propose`, {
                                    limits: opts.limits?.propose
                                });
                                break;
                            }
                            case 12: {
                                yield* raftpad.ChangeRequest.codec().stream(reader, reader.uint32(), `${prefix}.changeRequest`, {
                                    limits: opts.limits?.changeRequest
                                });
                                break;
                            }
                            case 13: {
                                yield* raftpad.ChangeResponse.codec().stream(reader, reader.uint32(), `${prefix}.changeResponse`, {
                                    limits: opts.limits?.changeResponse
                                });
                                break;
                            }
                            case 14: {
                                yield* raftpad.ReadRequest.codec().stream(reader, reader.uint32(), `${prefix}.readRequest`, {
                                    limits: opts.limits?.readRequest
                                });
                                break;
                            }
                            case 15: {
                                yield* raftpad.ReadResponse.codec().stream(reader, reader.uint32(), `${prefix}.readResponse`, {
                                    limits: opts.limits?.readResponse
                                });
                                break;
                            }
                            case 16: {
                                yield* raftpad.SnapshotOffer.codec().stream(reader, reader.uint32(), `${prefix}.snapshotOffer`, {
                                    limits: opts.limits?.snapshotOffer
                                });
                                break;
                            }
                            case 17: {
                                yield* raftpad.SnapshotAccepted.codec().stream(reader, reader.uint32(), `${prefix}.snapshotAccepted`, {
                                    limits: opts.limits?.snapshotAccepted
                                });
                                break;
                            }
                            case 18: {
                                yield* raftpad.TimeoutNow.codec().stream(reader, reader.uint32(), `${prefix}.timeoutNow`, {
                                    limits: opts.limits?.timeoutNow
                                });
                                break;
                            }
                            case 19: {
                                yield* raftpad.ProposeHeld.codec().stream(reader, reader.uint32(), `${prefix}.proposeHeld`, {
                                    limits: opts.limits?.proposeHeld
                                });
                                break;
                            }
                            case 20: {
                                yield* raftpad.TransferRequest.codec().stream(reader, reader.uint32(), `${prefix}.transferRequest`, {
                                    limits: opts.limits?.transferRequest
                                });
                                break;
                            }
                            case 21: {
                                yield* raftpad.TransferResponse.codec().stream(reader, reader.uint32(), `${prefix}.transferResponse`, {
                                    limits: opts.limits?.transferResponse
                                });
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, RaftMessage.codec());
        }
        RaftMessage.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, RaftMessage.codec(), opts);
        }
        RaftMessage.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, RaftMessage.codec(), opts);
        }
        RaftMessage.stream = stream;
    })(RaftMessage = raftpad.RaftMessage || (raftpad.RaftMessage = {}));
    let SnapshotOffer;
    (function (SnapshotOffer) {
        let _codec;
        SnapshotOffer.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    if (obj.snapshot != null) {
                        w.uint32(10);
                        raftpad.SnapshotMetadata.codec().encode(obj.snapshot, w);
                    }
                    if (obj.session != null) {
                        w.uint32(16);
                        w.uint64Number(obj.session);
                    }
                    if (obj.round != null) {
                        w.uint32(24);
                        w.uint64Number(obj.round);
                    }
                    if (obj.nextMs != null) {
                        w.uint32(32);
                        w.uint64Number(obj.nextMs);
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {};
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                obj.snapshot = raftpad.SnapshotMetadata.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.snapshot
                                });
                                break;
                            }
                            case 2: {
                                obj.session = reader.uint64Number();
                                break;
                            }
                            case 3: {
                                obj.round = reader.uint64Number();
                                break;
                            }
                            case 4: {
                                obj.nextMs = reader.uint64Number();
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                yield* raftpad.SnapshotMetadata.codec().stream(reader, reader.uint32(), `${prefix}.snapshot`, {
                                    limits: opts.limits?.snapshot
                                });
                                break;
                            }
                            case 2: {
                                yield {
                                    field: `${prefix}.session`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            case 3: {
                                yield {
                                    field: `${prefix}.round`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            case 4: {
                                yield {
                                    field: `${prefix}.nextMs`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, SnapshotOffer.codec());
        }
        SnapshotOffer.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, SnapshotOffer.codec(), opts);
        }
        SnapshotOffer.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, SnapshotOffer.codec(), opts);
        }
        SnapshotOffer.stream = stream;
    })(SnapshotOffer = raftpad.SnapshotOffer || (raftpad.SnapshotOffer = {}));
    let SnapshotAccepted;
    (function (SnapshotAccepted) {
        let _codec;
        SnapshotAccepted.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    if (obj.session != null) {
                        w.uint32(8);
                        w.uint64Number(obj.session);
                    }
                    if (obj.round != null) {
                        w.uint32(16);
                        w.uint64Number(obj.round);
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {};
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                obj.session = reader.uint64Number();
                                break;
                            }
                            case 2: {
                                obj.round = reader.uint64Number();
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                yield {
                                    field: `${prefix}.session`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            case 2: {
                                yield {
                                    field: `${prefix}.round`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, SnapshotAccepted.codec());
        }
        SnapshotAccepted.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, SnapshotAccepted.codec(), opts);
        }
        SnapshotAccepted.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, SnapshotAccepted.codec(), opts);
        }
        SnapshotAccepted.stream = stream;
    })(SnapshotAccepted = raftpad.SnapshotAccepted || (raftpad.SnapshotAccepted = {}));
    let TimeoutNow;
    (function (TimeoutNow) {
        let _codec;
        TimeoutNow.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    if (obj.successor != null) {
                        w.uint32(10);
                        w.string(obj.successor);
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {};
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                obj.successor = reader.string();
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                yield {
                                    field: `${prefix}.successor`,
                                    value: reader.string()
                                };
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, TimeoutNow.codec());
        }
        TimeoutNow.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, TimeoutNow.codec(), opts);
        }
        TimeoutNow.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, TimeoutNow.codec(), opts);
        }
        TimeoutNow.stream = stream;
    })(TimeoutNow = raftpad.TimeoutNow || (raftpad.TimeoutNow = {}));
    let HoldReason;
    (function (HoldReason) {
        HoldReason["HOLD_UNSPECIFIED"] = "HOLD_UNSPECIFIED";
        HoldReason["UNCOMMITTED_LOG_FULL"] = "UNCOMMITTED_LOG_FULL";
        HoldReason["LEADERSHIP_TRANSFER"] = "LEADERSHIP_TRANSFER";
        HoldReason["HOLD_DISK_FULL"] = "HOLD_DISK_FULL";
    })(HoldReason = raftpad.HoldReason || (raftpad.HoldReason = {}));
    let __HoldReasonValues;
    (function (__HoldReasonValues) {
        __HoldReasonValues[__HoldReasonValues["HOLD_UNSPECIFIED"] = 0] = "HOLD_UNSPECIFIED";
        __HoldReasonValues[__HoldReasonValues["UNCOMMITTED_LOG_FULL"] = 1] = "UNCOMMITTED_LOG_FULL";
        __HoldReasonValues[__HoldReasonValues["LEADERSHIP_TRANSFER"] = 2] = "LEADERSHIP_TRANSFER";
        __HoldReasonValues[__HoldReasonValues["HOLD_DISK_FULL"] = 3] = "HOLD_DISK_FULL";
    })(__HoldReasonValues || (__HoldReasonValues = {}));
    (function (HoldReason) {
        HoldReason.codec = () => {
            return enumeration(__HoldReasonValues);
        };
    })(HoldReason = raftpad.HoldReason || (raftpad.HoldReason = {}));
    let ProposeHeld;
    (function (ProposeHeld) {
        let _codec;
        ProposeHeld.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    if (obj.reason != null) {
                        w.uint32(8);
                        raftpad.HoldReason.codec().encode(obj.reason, w);
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {};
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                obj.reason = raftpad.HoldReason.codec().decode(reader);
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                yield {
                                    field: `${prefix}.reason`,
                                    value: raftpad.HoldReason.codec().decode(reader)
                                };
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, ProposeHeld.codec());
        }
        ProposeHeld.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, ProposeHeld.codec(), opts);
        }
        ProposeHeld.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, ProposeHeld.codec(), opts);
        }
        ProposeHeld.stream = stream;
    })(ProposeHeld = raftpad.ProposeHeld || (raftpad.ProposeHeld = {}));
    let TransferRequest;
    (function (TransferRequest) {
        let _codec;
        TransferRequest.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    if (obj.request != null) {
                        w.uint32(8);
                        w.uint64Number(obj.request);
                    }
                    if (obj.to != null) {
                        w.uint32(18);
                        w.string(obj.to);
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {};
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                obj.request = reader.uint64Number();
                                break;
                            }
                            case 2: {
                                obj.to = reader.string();
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                yield {
                                    field: `${prefix}.request`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            case 2: {
                                yield {
                                    field: `${prefix}.to`,
                                    value: reader.string()
                                };
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, TransferRequest.codec());
        }
        TransferRequest.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, TransferRequest.codec(), opts);
        }
        TransferRequest.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, TransferRequest.codec(), opts);
        }
        TransferRequest.stream = stream;
    })(TransferRequest = raftpad.TransferRequest || (raftpad.TransferRequest = {}));
    let TransferRefusal;
    (function (TransferRefusal) {
        TransferRefusal["TRANSFER_UNSPECIFIED"] = "TRANSFER_UNSPECIFIED";
        TransferRefusal["TRANSFER_NOT_LEADER"] = "TRANSFER_NOT_LEADER";
        TransferRefusal["TRANSFER_NOT_A_VOTER"] = "TRANSFER_NOT_A_VOTER";
        TransferRefusal["TRANSFER_NO_VOTER_PRESENT"] = "TRANSFER_NO_VOTER_PRESENT";
        TransferRefusal["TRANSFER_TARGET_BEHIND"] = "TRANSFER_TARGET_BEHIND";
        TransferRefusal["TRANSFER_TARGET_UNREACHABLE"] = "TRANSFER_TARGET_UNREACHABLE";
        TransferRefusal["TRANSFER_TIMEOUT"] = "TRANSFER_TIMEOUT";
        TransferRefusal["TRANSFER_UNDER_WAY"] = "TRANSFER_UNDER_WAY";
        TransferRefusal["TRANSFER_SUPERSEDED"] = "TRANSFER_SUPERSEDED";
        TransferRefusal["TRANSFER_LEADERSHIP_LOST"] = "TRANSFER_LEADERSHIP_LOST";
        TransferRefusal["TRANSFER_OBSERVER"] = "TRANSFER_OBSERVER";
    })(TransferRefusal = raftpad.TransferRefusal || (raftpad.TransferRefusal = {}));
    let __TransferRefusalValues;
    (function (__TransferRefusalValues) {
        __TransferRefusalValues[__TransferRefusalValues["TRANSFER_UNSPECIFIED"] = 0] = "TRANSFER_UNSPECIFIED";
        __TransferRefusalValues[__TransferRefusalValues["TRANSFER_NOT_LEADER"] = 1] = "TRANSFER_NOT_LEADER";
        __TransferRefusalValues[__TransferRefusalValues["TRANSFER_NOT_A_VOTER"] = 2] = "TRANSFER_NOT_A_VOTER";
        __TransferRefusalValues[__TransferRefusalValues["TRANSFER_NO_VOTER_PRESENT"] = 3] = "TRANSFER_NO_VOTER_PRESENT";
        __TransferRefusalValues[__TransferRefusalValues["TRANSFER_TARGET_BEHIND"] = 4] = "TRANSFER_TARGET_BEHIND";
        __TransferRefusalValues[__TransferRefusalValues["TRANSFER_TARGET_UNREACHABLE"] = 5] = "TRANSFER_TARGET_UNREACHABLE";
        __TransferRefusalValues[__TransferRefusalValues["TRANSFER_TIMEOUT"] = 6] = "TRANSFER_TIMEOUT";
        __TransferRefusalValues[__TransferRefusalValues["TRANSFER_UNDER_WAY"] = 7] = "TRANSFER_UNDER_WAY";
        __TransferRefusalValues[__TransferRefusalValues["TRANSFER_SUPERSEDED"] = 8] = "TRANSFER_SUPERSEDED";
        __TransferRefusalValues[__TransferRefusalValues["TRANSFER_LEADERSHIP_LOST"] = 9] = "TRANSFER_LEADERSHIP_LOST";
        __TransferRefusalValues[__TransferRefusalValues["TRANSFER_OBSERVER"] = 10] = "TRANSFER_OBSERVER";
    })(__TransferRefusalValues || (__TransferRefusalValues = {}));
    (function (TransferRefusal) {
        TransferRefusal.codec = () => {
            return enumeration(__TransferRefusalValues);
        };
    })(TransferRefusal = raftpad.TransferRefusal || (raftpad.TransferRefusal = {}));
    let TransferResponse;
    (function (TransferResponse) {
        let Transferred;
        (function (Transferred) {
            let _codec;
            Transferred.codec = () => {
                if (_codec == null) {
                    _codec = message((obj, w, opts = {}) => {
                        if (opts.lengthDelimited !== false) {
                            w.fork();
                        }
                        if (obj.leader != null) {
                            w.uint32(10);
                            w.string(obj.leader);
                        }
                        if (opts.lengthDelimited !== false) {
                            w.ldelim();
                        }
                    }, (reader, length, opts = {}) => {
                        const obj = {};
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                case 1: {
                                    obj.leader = reader.string();
                                    break;
                                }
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                        return obj;
                    }, function* (reader, length, prefix, opts = {}) {
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                case 1: {
                                    yield {
                                        field: `${prefix}.leader`,
                                        value: reader.string()
                                    };
                                    break;
                                }
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                    });
                }
                return _codec;
            };
            function encode(obj) {
                return encodeMessage(obj, Transferred.codec());
            }
            Transferred.encode = encode;
            function decode(buf, opts) {
                return decodeMessage(buf, Transferred.codec(), opts);
            }
            Transferred.decode = decode;
            function stream(buf, opts) {
                return streamMessage(buf, Transferred.codec(), opts);
            }
            Transferred.stream = stream;
        })(Transferred = TransferResponse.Transferred || (TransferResponse.Transferred = {}));
        let Already;
        (function (Already) {
            let _codec;
            Already.codec = () => {
                if (_codec == null) {
                    _codec = message((obj, w, opts = {}) => {
                        if (opts.lengthDelimited !== false) {
                            w.fork();
                        }
                        if (opts.lengthDelimited !== false) {
                            w.ldelim();
                        }
                    }, (reader, length, opts = {}) => {
                        const obj = {};
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                        return obj;
                    }, function* (reader, length, prefix, opts = {}) {
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                    });
                }
                return _codec;
            };
            function encode(obj) {
                return encodeMessage(obj, Already.codec());
            }
            Already.encode = encode;
            function decode(buf, opts) {
                return decodeMessage(buf, Already.codec(), opts);
            }
            Already.decode = decode;
            function stream(buf, opts) {
                return streamMessage(buf, Already.codec(), opts);
            }
            Already.stream = stream;
        })(Already = TransferResponse.Already || (TransferResponse.Already = {}));
        let Refused;
        (function (Refused) {
            let _codec;
            Refused.codec = () => {
                if (_codec == null) {
                    _codec = message((obj, w, opts = {}) => {
                        if (opts.lengthDelimited !== false) {
                            w.fork();
                        }
                        if (obj.reason != null) {
                            w.uint32(8);
                            raftpad.TransferRefusal.codec().encode(obj.reason, w);
                        }
                        if (opts.lengthDelimited !== false) {
                            w.ldelim();
                        }
                    }, (reader, length, opts = {}) => {
                        const obj = {};
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                case 1: {
                                    obj.reason = raftpad.TransferRefusal.codec().decode(reader);
                                    break;
                                }
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                        return obj;
                    }, function* (reader, length, prefix, opts = {}) {
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                case 1: {
                                    yield {
                                        field: `${prefix}.reason`,
                                        value: raftpad.TransferRefusal.codec().decode(reader)
                                    };
                                    break;
                                }
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                    });
                }
                return _codec;
            };
            function encode(obj) {
                return encodeMessage(obj, Refused.codec());
            }
            Refused.encode = encode;
            function decode(buf, opts) {
                return decodeMessage(buf, Refused.codec(), opts);
            }
            Refused.decode = decode;
            function stream(buf, opts) {
                return streamMessage(buf, Refused.codec(), opts);
            }
            Refused.stream = stream;
        })(Refused = TransferResponse.Refused || (TransferResponse.Refused = {}));
        let _codec;
        TransferResponse.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    obj = { ...obj };
                    if (obj.refused != null) {
                        obj.already = undefined;
                        obj.transferred = undefined;
                    }
                    if (obj.already != null) {
                        obj.refused = undefined;
                        obj.transferred = undefined;
                    }
                    if (obj.transferred != null) {
                        obj.refused = undefined;
                        obj.already = undefined;
                    }
                    if (obj.request != null) {
                        w.uint32(8);
                        w.uint64Number(obj.request);
                    }
                    if (obj.transferred != null) {
                        w.uint32(18);
                        raftpad.TransferResponse.Transferred.codec().encode(obj.transferred, w);
                    }
                    if (obj.already != null) {
                        w.uint32(26);
                        raftpad.TransferResponse.Already.codec().encode(obj.already, w);
                    }
                    if (obj.refused != null) {
                        w.uint32(34);
                        raftpad.TransferResponse.Refused.codec().encode(obj.refused, w);
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {};
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                obj.request = reader.uint64Number();
                                break;
                            }
                            case 2: {
                                obj.transferred = raftpad.TransferResponse.Transferred.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.transferred
                                });
                                break;
                            }
                            case 3: {
                                obj.already = raftpad.TransferResponse.Already.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.already
                                });
                                break;
                            }
                            case 4: {
                                obj.refused = raftpad.TransferResponse.Refused.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.refused
                                });
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    if (obj.refused != null) {
                        delete obj.already;
                        delete obj.transferred;
                    }
                    if (obj.already != null) {
                        delete obj.refused;
                        delete obj.transferred;
                    }
                    if (obj.transferred != null) {
                        delete obj.refused;
                        delete obj.already;
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                yield {
                                    field: `${prefix}.request`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            case 2: {
                                yield* raftpad.TransferResponse.Transferred.codec().stream(reader, reader.uint32(), `${prefix}.transferred`, {
                                    limits: opts.limits?.transferred
                                });
                                break;
                            }
                            case 3: {
                                yield* raftpad.TransferResponse.Already.codec().stream(reader, reader.uint32(), `${prefix}.already`, {
                                    limits: opts.limits?.already
                                });
                                break;
                            }
                            case 4: {
                                yield* raftpad.TransferResponse.Refused.codec().stream(reader, reader.uint32(), `${prefix}.refused`, {
                                    limits: opts.limits?.refused
                                });
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, TransferResponse.codec());
        }
        TransferResponse.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, TransferResponse.codec(), opts);
        }
        TransferResponse.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, TransferResponse.codec(), opts);
        }
        TransferResponse.stream = stream;
    })(TransferResponse = raftpad.TransferResponse || (raftpad.TransferResponse = {}));
    let PreVoteRequest;
    (function (PreVoteRequest) {
        let _codec;
        PreVoteRequest.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    if (obj.lastLogIndex != null) {
                        w.uint32(8);
                        w.uint64Number(obj.lastLogIndex);
                    }
                    if (obj.lastLogTerm != null) {
                        w.uint32(16);
                        w.uint64Number(obj.lastLogTerm);
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {};
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                obj.lastLogIndex = reader.uint64Number();
                                break;
                            }
                            case 2: {
                                obj.lastLogTerm = reader.uint64Number();
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                yield {
                                    field: `${prefix}.lastLogIndex`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            case 2: {
                                yield {
                                    field: `${prefix}.lastLogTerm`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, PreVoteRequest.codec());
        }
        PreVoteRequest.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, PreVoteRequest.codec(), opts);
        }
        PreVoteRequest.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, PreVoteRequest.codec(), opts);
        }
        PreVoteRequest.stream = stream;
    })(PreVoteRequest = raftpad.PreVoteRequest || (raftpad.PreVoteRequest = {}));
    let PreVoteResponse;
    (function (PreVoteResponse) {
        let _codec;
        PreVoteResponse.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    if (obj.granted != null) {
                        w.uint32(8);
                        w.bool(obj.granted);
                    }
                    if (obj.askedTerm != null) {
                        w.uint32(16);
                        w.uint64Number(obj.askedTerm);
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {};
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                obj.granted = reader.bool();
                                break;
                            }
                            case 2: {
                                obj.askedTerm = reader.uint64Number();
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                yield {
                                    field: `${prefix}.granted`,
                                    value: reader.bool()
                                };
                                break;
                            }
                            case 2: {
                                yield {
                                    field: `${prefix}.askedTerm`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, PreVoteResponse.codec());
        }
        PreVoteResponse.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, PreVoteResponse.codec(), opts);
        }
        PreVoteResponse.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, PreVoteResponse.codec(), opts);
        }
        PreVoteResponse.stream = stream;
    })(PreVoteResponse = raftpad.PreVoteResponse || (raftpad.PreVoteResponse = {}));
    let VoteRequest;
    (function (VoteRequest) {
        let _codec;
        VoteRequest.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    if (obj.lastLogIndex != null) {
                        w.uint32(8);
                        w.uint64Number(obj.lastLogIndex);
                    }
                    if (obj.lastLogTerm != null) {
                        w.uint32(16);
                        w.uint64Number(obj.lastLogTerm);
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {};
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                obj.lastLogIndex = reader.uint64Number();
                                break;
                            }
                            case 2: {
                                obj.lastLogTerm = reader.uint64Number();
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                yield {
                                    field: `${prefix}.lastLogIndex`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            case 2: {
                                yield {
                                    field: `${prefix}.lastLogTerm`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, VoteRequest.codec());
        }
        VoteRequest.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, VoteRequest.codec(), opts);
        }
        VoteRequest.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, VoteRequest.codec(), opts);
        }
        VoteRequest.stream = stream;
    })(VoteRequest = raftpad.VoteRequest || (raftpad.VoteRequest = {}));
    let VoteResponse;
    (function (VoteResponse) {
        let _codec;
        VoteResponse.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    if (obj.granted != null) {
                        w.uint32(8);
                        w.bool(obj.granted);
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {};
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                obj.granted = reader.bool();
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                yield {
                                    field: `${prefix}.granted`,
                                    value: reader.bool()
                                };
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, VoteResponse.codec());
        }
        VoteResponse.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, VoteResponse.codec(), opts);
        }
        VoteResponse.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, VoteResponse.codec(), opts);
        }
        VoteResponse.stream = stream;
    })(VoteResponse = raftpad.VoteResponse || (raftpad.VoteResponse = {}));
    let AppendRequest;
    (function (AppendRequest) {
        let _codec;
        AppendRequest.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    if (obj.previousIndex != null) {
                        w.uint32(8);
                        w.uint64Number(obj.previousIndex);
                    }
                    if (obj.previousTerm != null) {
                        w.uint32(16);
                        w.uint64Number(obj.previousTerm);
                    }
                    if (obj.entries != null) {
                        w.uint32(26);
                        w.bytes(obj.entries);
                    }
                    if (obj.leaderCommit != null) {
                        w.uint32(32);
                        w.uint64Number(obj.leaderCommit);
                    }
                    if (obj.round != null) {
                        w.uint32(40);
                        w.uint64Number(obj.round);
                    }
                    if (obj.nextMs != null) {
                        w.uint32(48);
                        w.uint64Number(obj.nextMs);
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {};
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                obj.previousIndex = reader.uint64Number();
                                break;
                            }
                            case 2: {
                                obj.previousTerm = reader.uint64Number();
                                break;
                            }
                            case 3: {
                                obj.entries = reader.bytes();
                                break;
                            }
                            case 4: {
                                obj.leaderCommit = reader.uint64Number();
                                break;
                            }
                            case 5: {
                                obj.round = reader.uint64Number();
                                break;
                            }
                            case 6: {
                                obj.nextMs = reader.uint64Number();
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                yield {
                                    field: `${prefix}.previousIndex`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            case 2: {
                                yield {
                                    field: `${prefix}.previousTerm`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            case 3: {
                                yield {
                                    field: `${prefix}.entries`,
                                    value: reader.bytes()
                                };
                                break;
                            }
                            case 4: {
                                yield {
                                    field: `${prefix}.leaderCommit`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            case 5: {
                                yield {
                                    field: `${prefix}.round`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            case 6: {
                                yield {
                                    field: `${prefix}.nextMs`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, AppendRequest.codec());
        }
        AppendRequest.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, AppendRequest.codec(), opts);
        }
        AppendRequest.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, AppendRequest.codec(), opts);
        }
        AppendRequest.stream = stream;
    })(AppendRequest = raftpad.AppendRequest || (raftpad.AppendRequest = {}));
    let AppendAccepted;
    (function (AppendAccepted) {
        let _codec;
        AppendAccepted.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    if (obj.matchIndex != null) {
                        w.uint32(8);
                        w.uint64Number(obj.matchIndex);
                    }
                    if (obj.round != null) {
                        w.uint32(16);
                        w.uint64Number(obj.round);
                    }
                    if (obj.full != null) {
                        w.uint32(24);
                        w.bool(obj.full);
                    }
                    if (obj.resting != null) {
                        w.uint32(32);
                        w.bool(obj.resting);
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {};
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                obj.matchIndex = reader.uint64Number();
                                break;
                            }
                            case 2: {
                                obj.round = reader.uint64Number();
                                break;
                            }
                            case 3: {
                                obj.full = reader.bool();
                                break;
                            }
                            case 4: {
                                obj.resting = reader.bool();
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                yield {
                                    field: `${prefix}.matchIndex`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            case 2: {
                                yield {
                                    field: `${prefix}.round`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            case 3: {
                                yield {
                                    field: `${prefix}.full`,
                                    value: reader.bool()
                                };
                                break;
                            }
                            case 4: {
                                yield {
                                    field: `${prefix}.resting`,
                                    value: reader.bool()
                                };
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, AppendAccepted.codec());
        }
        AppendAccepted.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, AppendAccepted.codec(), opts);
        }
        AppendAccepted.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, AppendAccepted.codec(), opts);
        }
        AppendAccepted.stream = stream;
    })(AppendAccepted = raftpad.AppendAccepted || (raftpad.AppendAccepted = {}));
    let AppendRejected;
    (function (AppendRejected) {
        let _codec;
        AppendRejected.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    if (obj.rejectedIndex != null) {
                        w.uint32(8);
                        w.uint64Number(obj.rejectedIndex);
                    }
                    if (obj.conflictIndex != null) {
                        w.uint32(16);
                        w.uint64Number(obj.conflictIndex);
                    }
                    if (obj.conflictTerm != null) {
                        w.uint32(24);
                        w.uint64Number(obj.conflictTerm);
                    }
                    if (obj.round != null) {
                        w.uint32(32);
                        w.uint64Number(obj.round);
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {};
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                obj.rejectedIndex = reader.uint64Number();
                                break;
                            }
                            case 2: {
                                obj.conflictIndex = reader.uint64Number();
                                break;
                            }
                            case 3: {
                                obj.conflictTerm = reader.uint64Number();
                                break;
                            }
                            case 4: {
                                obj.round = reader.uint64Number();
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                yield {
                                    field: `${prefix}.rejectedIndex`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            case 2: {
                                yield {
                                    field: `${prefix}.conflictIndex`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            case 3: {
                                yield {
                                    field: `${prefix}.conflictTerm`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            case 4: {
                                yield {
                                    field: `${prefix}.round`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, AppendRejected.codec());
        }
        AppendRejected.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, AppendRejected.codec(), opts);
        }
        AppendRejected.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, AppendRejected.codec(), opts);
        }
        AppendRejected.stream = stream;
    })(AppendRejected = raftpad.AppendRejected || (raftpad.AppendRejected = {}));
    let Propose;
    (function (Propose) {
        let _codec;
        Propose.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    if (obj.commands != null && obj.commands.length > 0) {
                        for (const value of obj.commands) {
                            w.uint32(10);
                            raftpad.ProposedCommand.codec().encode(value, w);
                        }
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {
                        commands: []
                    };
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                if (opts.limits?.commands != null && obj.commands.length === opts.limits.commands) {
                                    throw new MaxLengthError('Decode error - repeated field "commands" had too many elements');
                                }
                                obj.commands.push(raftpad.ProposedCommand.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.commands$
                                }));
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const obj = {
                        commands: 0
                    };
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                if (opts.limits?.commands != null && obj.commands === opts.limits.commands) {
                                    throw new MaxLengthError('Streaming decode error - repeated field "commands" had too many elements');
                                }
                                for (const evt of raftpad.ProposedCommand.codec().stream(reader, reader.uint32(), `${prefix}.commands[]`, {
                                    limits: opts.limits?.commands$
                                })) {
                                    yield {
                                        ...evt,
                                        index: obj.commands
                                    };
                                }
                                obj.commands++;
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, Propose.codec());
        }
        Propose.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, Propose.codec(), opts);
        }
        Propose.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, Propose.codec(), opts);
        }
        Propose.stream = stream;
    })(Propose = raftpad.Propose || (raftpad.Propose = {}));
    let ProposedCommand;
    (function (ProposedCommand) {
        let _codec;
        ProposedCommand.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    if (obj.sequence != null) {
                        w.uint32(8);
                        w.uint64Number(obj.sequence);
                    }
                    if (obj.payload != null) {
                        w.uint32(18);
                        w.bytes(obj.payload);
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {};
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                obj.sequence = reader.uint64Number();
                                break;
                            }
                            case 2: {
                                obj.payload = reader.bytes();
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                yield {
                                    field: `${prefix}.sequence`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            case 2: {
                                yield {
                                    field: `${prefix}.payload`,
                                    value: reader.bytes()
                                };
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, ProposedCommand.codec());
        }
        ProposedCommand.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, ProposedCommand.codec(), opts);
        }
        ProposedCommand.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, ProposedCommand.codec(), opts);
        }
        ProposedCommand.stream = stream;
    })(ProposedCommand = raftpad.ProposedCommand || (raftpad.ProposedCommand = {}));
    let ChangeRequest;
    (function (ChangeRequest) {
        let _codec;
        ChangeRequest.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    if (obj.request != null) {
                        w.uint32(8);
                        w.uint64Number(obj.request);
                    }
                    if (obj.changes != null && obj.changes.length > 0) {
                        for (const value of obj.changes) {
                            w.uint32(18);
                            raftpad.ConfigurationChange.codec().encode(value, w);
                        }
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {
                        changes: []
                    };
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                obj.request = reader.uint64Number();
                                break;
                            }
                            case 2: {
                                if (opts.limits?.changes != null && obj.changes.length === opts.limits.changes) {
                                    throw new MaxLengthError('Decode error - repeated field "changes" had too many elements');
                                }
                                obj.changes.push(raftpad.ConfigurationChange.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.changes$
                                }));
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const obj = {
                        changes: 0
                    };
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                yield {
                                    field: `${prefix}.request`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            case 2: {
                                if (opts.limits?.changes != null && obj.changes === opts.limits.changes) {
                                    throw new MaxLengthError('Streaming decode error - repeated field "changes" had too many elements');
                                }
                                for (const evt of raftpad.ConfigurationChange.codec().stream(reader, reader.uint32(), `${prefix}.changes[]`, {
                                    limits: opts.limits?.changes$
                                })) {
                                    yield {
                                        ...evt,
                                        index: obj.changes
                                    };
                                }
                                obj.changes++;
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, ChangeRequest.codec());
        }
        ChangeRequest.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, ChangeRequest.codec(), opts);
        }
        ChangeRequest.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, ChangeRequest.codec(), opts);
        }
        ChangeRequest.stream = stream;
    })(ChangeRequest = raftpad.ChangeRequest || (raftpad.ChangeRequest = {}));
    let ChangeRefusal;
    (function (ChangeRefusal) {
        ChangeRefusal["REFUSAL_UNSPECIFIED"] = "REFUSAL_UNSPECIFIED";
        ChangeRefusal["NOT_LEADER"] = "NOT_LEADER";
        ChangeRefusal["CHANGE_IN_PROGRESS"] = "CHANGE_IN_PROGRESS";
        ChangeRefusal["TERM_NOT_YET_COMMITTED"] = "TERM_NOT_YET_COMMITTED";
        ChangeRefusal["LAST_VOTER"] = "LAST_VOTER";
        ChangeRefusal["LEADERSHIP_LOST"] = "LEADERSHIP_LOST";
        ChangeRefusal["TRANSFER_IN_PROGRESS"] = "TRANSFER_IN_PROGRESS";
        ChangeRefusal["LEARNER_BEHIND"] = "LEARNER_BEHIND";
        ChangeRefusal["NOT_A_MEMBER"] = "NOT_A_MEMBER";
        ChangeRefusal["CONTRADICTORY"] = "CONTRADICTORY";
        ChangeRefusal["TOO_MANY_MEMBERS"] = "TOO_MANY_MEMBERS";
        ChangeRefusal["OBSERVER"] = "OBSERVER";
    })(ChangeRefusal = raftpad.ChangeRefusal || (raftpad.ChangeRefusal = {}));
    let __ChangeRefusalValues;
    (function (__ChangeRefusalValues) {
        __ChangeRefusalValues[__ChangeRefusalValues["REFUSAL_UNSPECIFIED"] = 0] = "REFUSAL_UNSPECIFIED";
        __ChangeRefusalValues[__ChangeRefusalValues["NOT_LEADER"] = 1] = "NOT_LEADER";
        __ChangeRefusalValues[__ChangeRefusalValues["CHANGE_IN_PROGRESS"] = 2] = "CHANGE_IN_PROGRESS";
        __ChangeRefusalValues[__ChangeRefusalValues["TERM_NOT_YET_COMMITTED"] = 3] = "TERM_NOT_YET_COMMITTED";
        __ChangeRefusalValues[__ChangeRefusalValues["LAST_VOTER"] = 4] = "LAST_VOTER";
        __ChangeRefusalValues[__ChangeRefusalValues["LEADERSHIP_LOST"] = 5] = "LEADERSHIP_LOST";
        __ChangeRefusalValues[__ChangeRefusalValues["TRANSFER_IN_PROGRESS"] = 6] = "TRANSFER_IN_PROGRESS";
        __ChangeRefusalValues[__ChangeRefusalValues["LEARNER_BEHIND"] = 7] = "LEARNER_BEHIND";
        __ChangeRefusalValues[__ChangeRefusalValues["NOT_A_MEMBER"] = 8] = "NOT_A_MEMBER";
        __ChangeRefusalValues[__ChangeRefusalValues["CONTRADICTORY"] = 9] = "CONTRADICTORY";
        __ChangeRefusalValues[__ChangeRefusalValues["TOO_MANY_MEMBERS"] = 10] = "TOO_MANY_MEMBERS";
        __ChangeRefusalValues[__ChangeRefusalValues["OBSERVER"] = 11] = "OBSERVER";
    })(__ChangeRefusalValues || (__ChangeRefusalValues = {}));
    (function (ChangeRefusal) {
        ChangeRefusal.codec = () => {
            return enumeration(__ChangeRefusalValues);
        };
    })(ChangeRefusal = raftpad.ChangeRefusal || (raftpad.ChangeRefusal = {}));
    let ChangeResponse;
    (function (ChangeResponse) {
        let Committed;
        (function (Committed) {
            let _codec;
            Committed.codec = () => {
                if (_codec == null) {
                    _codec = message((obj, w, opts = {}) => {
                        if (opts.lengthDelimited !== false) {
                            w.fork();
                        }
                        if (obj.index != null) {
                            w.uint32(8);
                            w.uint64Number(obj.index);
                        }
                        if (opts.lengthDelimited !== false) {
                            w.ldelim();
                        }
                    }, (reader, length, opts = {}) => {
                        const obj = {};
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                case 1: {
                                    obj.index = reader.uint64Number();
                                    break;
                                }
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                        return obj;
                    }, function* (reader, length, prefix, opts = {}) {
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                case 1: {
                                    yield {
                                        field: `${prefix}.index`,
                                        value: reader.uint64Number()
                                    };
                                    break;
                                }
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                    });
                }
                return _codec;
            };
            function encode(obj) {
                return encodeMessage(obj, Committed.codec());
            }
            Committed.encode = encode;
            function decode(buf, opts) {
                return decodeMessage(buf, Committed.codec(), opts);
            }
            Committed.decode = decode;
            function stream(buf, opts) {
                return streamMessage(buf, Committed.codec(), opts);
            }
            Committed.stream = stream;
        })(Committed = ChangeResponse.Committed || (ChangeResponse.Committed = {}));
        let Already;
        (function (Already) {
            let _codec;
            Already.codec = () => {
                if (_codec == null) {
                    _codec = message((obj, w, opts = {}) => {
                        if (opts.lengthDelimited !== false) {
                            w.fork();
                        }
                        if (opts.lengthDelimited !== false) {
                            w.ldelim();
                        }
                    }, (reader, length, opts = {}) => {
                        const obj = {};
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                        return obj;
                    }, function* (reader, length, prefix, opts = {}) {
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                    });
                }
                return _codec;
            };
            function encode(obj) {
                return encodeMessage(obj, Already.codec());
            }
            Already.encode = encode;
            function decode(buf, opts) {
                return decodeMessage(buf, Already.codec(), opts);
            }
            Already.decode = decode;
            function stream(buf, opts) {
                return streamMessage(buf, Already.codec(), opts);
            }
            Already.stream = stream;
        })(Already = ChangeResponse.Already || (ChangeResponse.Already = {}));
        let Refused;
        (function (Refused) {
            let _codec;
            Refused.codec = () => {
                if (_codec == null) {
                    _codec = message((obj, w, opts = {}) => {
                        if (opts.lengthDelimited !== false) {
                            w.fork();
                        }
                        if (obj.reason != null) {
                            w.uint32(8);
                            raftpad.ChangeRefusal.codec().encode(obj.reason, w);
                        }
                        if (opts.lengthDelimited !== false) {
                            w.ldelim();
                        }
                    }, (reader, length, opts = {}) => {
                        const obj = {};
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                case 1: {
                                    obj.reason = raftpad.ChangeRefusal.codec().decode(reader);
                                    break;
                                }
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                        return obj;
                    }, function* (reader, length, prefix, opts = {}) {
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                case 1: {
                                    yield {
                                        field: `${prefix}.reason`,
                                        value: raftpad.ChangeRefusal.codec().decode(reader)
                                    };
                                    break;
                                }
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                    });
                }
                return _codec;
            };
            function encode(obj) {
                return encodeMessage(obj, Refused.codec());
            }
            Refused.encode = encode;
            function decode(buf, opts) {
                return decodeMessage(buf, Refused.codec(), opts);
            }
            Refused.decode = decode;
            function stream(buf, opts) {
                return streamMessage(buf, Refused.codec(), opts);
            }
            Refused.stream = stream;
        })(Refused = ChangeResponse.Refused || (ChangeResponse.Refused = {}));
        let _codec;
        ChangeResponse.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    obj = { ...obj };
                    if (obj.refused != null) {
                        obj.already = undefined;
                        obj.committed = undefined;
                    }
                    if (obj.already != null) {
                        obj.refused = undefined;
                        obj.committed = undefined;
                    }
                    if (obj.committed != null) {
                        obj.refused = undefined;
                        obj.already = undefined;
                    }
                    if (obj.request != null) {
                        w.uint32(8);
                        w.uint64Number(obj.request);
                    }
                    if (obj.committed != null) {
                        w.uint32(18);
                        raftpad.ChangeResponse.Committed.codec().encode(obj.committed, w);
                    }
                    if (obj.already != null) {
                        w.uint32(26);
                        raftpad.ChangeResponse.Already.codec().encode(obj.already, w);
                    }
                    if (obj.refused != null) {
                        w.uint32(34);
                        raftpad.ChangeResponse.Refused.codec().encode(obj.refused, w);
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {};
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                obj.request = reader.uint64Number();
                                break;
                            }
                            case 2: {
                                obj.committed = raftpad.ChangeResponse.Committed.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.committed
                                });
                                break;
                            }
                            case 3: {
                                obj.already = raftpad.ChangeResponse.Already.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.already
                                });
                                break;
                            }
                            case 4: {
                                obj.refused = raftpad.ChangeResponse.Refused.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.refused
                                });
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    if (obj.refused != null) {
                        delete obj.already;
                        delete obj.committed;
                    }
                    if (obj.already != null) {
                        delete obj.refused;
                        delete obj.committed;
                    }
                    if (obj.committed != null) {
                        delete obj.refused;
                        delete obj.already;
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                yield {
                                    field: `${prefix}.request`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            case 2: {
                                yield* raftpad.ChangeResponse.Committed.codec().stream(reader, reader.uint32(), `${prefix}.committed`, {
                                    limits: opts.limits?.committed
                                });
                                break;
                            }
                            case 3: {
                                yield* raftpad.ChangeResponse.Already.codec().stream(reader, reader.uint32(), `${prefix}.already`, {
                                    limits: opts.limits?.already
                                });
                                break;
                            }
                            case 4: {
                                yield* raftpad.ChangeResponse.Refused.codec().stream(reader, reader.uint32(), `${prefix}.refused`, {
                                    limits: opts.limits?.refused
                                });
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, ChangeResponse.codec());
        }
        ChangeResponse.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, ChangeResponse.codec(), opts);
        }
        ChangeResponse.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, ChangeResponse.codec(), opts);
        }
        ChangeResponse.stream = stream;
    })(ChangeResponse = raftpad.ChangeResponse || (raftpad.ChangeResponse = {}));
    let ReadRequest;
    (function (ReadRequest) {
        let _codec;
        ReadRequest.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    if (obj.request != null) {
                        w.uint32(8);
                        w.uint64Number(obj.request);
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {};
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                obj.request = reader.uint64Number();
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                yield {
                                    field: `${prefix}.request`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, ReadRequest.codec());
        }
        ReadRequest.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, ReadRequest.codec(), opts);
        }
        ReadRequest.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, ReadRequest.codec(), opts);
        }
        ReadRequest.stream = stream;
    })(ReadRequest = raftpad.ReadRequest || (raftpad.ReadRequest = {}));
    let ReadResponse;
    (function (ReadResponse) {
        let _codec;
        ReadResponse.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    if (obj.request != null) {
                        w.uint32(8);
                        w.uint64Number(obj.request);
                    }
                    if (obj.readIndex != null) {
                        w.uint32(16);
                        w.uint64Number(obj.readIndex);
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {};
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                obj.request = reader.uint64Number();
                                break;
                            }
                            case 2: {
                                obj.readIndex = reader.uint64Number();
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                yield {
                                    field: `${prefix}.request`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            case 2: {
                                yield {
                                    field: `${prefix}.readIndex`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, ReadResponse.codec());
        }
        ReadResponse.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, ReadResponse.codec(), opts);
        }
        ReadResponse.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, ReadResponse.codec(), opts);
        }
        ReadResponse.stream = stream;
    })(ReadResponse = raftpad.ReadResponse || (raftpad.ReadResponse = {}));
    let JoinRequest;
    (function (JoinRequest) {
        let _codec;
        JoinRequest.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    if (obj.peer != null) {
                        w.uint32(10);
                        w.string(obj.peer);
                    }
                    if (obj.name != null) {
                        w.uint32(18);
                        w.string(obj.name);
                    }
                    if (obj.addresses != null && obj.addresses.length > 0) {
                        for (const value of obj.addresses) {
                            w.uint32(26);
                            w.string(value);
                        }
                    }
                    if (obj.via != null) {
                        w.uint32(34);
                        w.string(obj.via);
                    }
                    if (obj.isRepair != null) {
                        w.uint32(40);
                        w.bool(obj.isRepair);
                    }
                    if (obj.code != null) {
                        w.uint32(50);
                        w.string(obj.code);
                    }
                    if (obj.epoch != null) {
                        w.uint32(56);
                        w.uint64Number(obj.epoch);
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {
                        addresses: []
                    };
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                obj.peer = reader.string();
                                break;
                            }
                            case 2: {
                                obj.name = reader.string();
                                break;
                            }
                            case 3: {
                                if (opts.limits?.addresses != null && obj.addresses.length === opts.limits.addresses) {
                                    throw new MaxLengthError('Decode error - repeated field "addresses" had too many elements');
                                }
                                obj.addresses.push(reader.string());
                                break;
                            }
                            case 4: {
                                obj.via = reader.string();
                                break;
                            }
                            case 5: {
                                obj.isRepair = reader.bool();
                                break;
                            }
                            case 6: {
                                obj.code = reader.string();
                                break;
                            }
                            case 7: {
                                obj.epoch = reader.uint64Number();
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const obj = {
                        addresses: 0
                    };
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                yield {
                                    field: `${prefix}.peer`,
                                    value: reader.string()
                                };
                                break;
                            }
                            case 2: {
                                yield {
                                    field: `${prefix}.name`,
                                    value: reader.string()
                                };
                                break;
                            }
                            case 3: {
                                if (opts.limits?.addresses != null && obj.addresses === opts.limits.addresses) {
                                    throw new MaxLengthError('Streaming decode error - repeated field "addresses" had too many elements');
                                }
                                yield {
                                    field: `${prefix}.addresses[]`,
                                    index: obj.addresses,
                                    value: reader.string()
                                };
                                obj.addresses++;
                                break;
                            }
                            case 4: {
                                yield {
                                    field: `${prefix}.via`,
                                    value: reader.string()
                                };
                                break;
                            }
                            case 5: {
                                yield {
                                    field: `${prefix}.isRepair`,
                                    value: reader.bool()
                                };
                                break;
                            }
                            case 6: {
                                yield {
                                    field: `${prefix}.code`,
                                    value: reader.string()
                                };
                                break;
                            }
                            case 7: {
                                yield {
                                    field: `${prefix}.epoch`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, JoinRequest.codec());
        }
        JoinRequest.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, JoinRequest.codec(), opts);
        }
        JoinRequest.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, JoinRequest.codec(), opts);
        }
        JoinRequest.stream = stream;
    })(JoinRequest = raftpad.JoinRequest || (raftpad.JoinRequest = {}));
    let JoinWithdrawn;
    (function (JoinWithdrawn) {
        let _codec;
        JoinWithdrawn.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    if (obj.peer != null) {
                        w.uint32(10);
                        w.string(obj.peer);
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {};
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                obj.peer = reader.string();
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                yield {
                                    field: `${prefix}.peer`,
                                    value: reader.string()
                                };
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, JoinWithdrawn.codec());
        }
        JoinWithdrawn.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, JoinWithdrawn.codec(), opts);
        }
        JoinWithdrawn.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, JoinWithdrawn.codec(), opts);
        }
        JoinWithdrawn.stream = stream;
    })(JoinWithdrawn = raftpad.JoinWithdrawn || (raftpad.JoinWithdrawn = {}));
    let Progress;
    (function (Progress) {
        let Match;
        (function (Match) {
            let _codec;
            Match.codec = () => {
                if (_codec == null) {
                    _codec = message((obj, w, opts = {}) => {
                        if (opts.lengthDelimited !== false) {
                            w.fork();
                        }
                        if (obj.member != null) {
                            w.uint32(10);
                            w.string(obj.member);
                        }
                        if (obj.matchIndex != null) {
                            w.uint32(16);
                            w.uint64Number(obj.matchIndex);
                        }
                        if (opts.lengthDelimited !== false) {
                            w.ldelim();
                        }
                    }, (reader, length, opts = {}) => {
                        const obj = {};
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                case 1: {
                                    obj.member = reader.string();
                                    break;
                                }
                                case 2: {
                                    obj.matchIndex = reader.uint64Number();
                                    break;
                                }
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                        return obj;
                    }, function* (reader, length, prefix, opts = {}) {
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                case 1: {
                                    yield {
                                        field: `${prefix}.member`,
                                        value: reader.string()
                                    };
                                    break;
                                }
                                case 2: {
                                    yield {
                                        field: `${prefix}.matchIndex`,
                                        value: reader.uint64Number()
                                    };
                                    break;
                                }
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                    });
                }
                return _codec;
            };
            function encode(obj) {
                return encodeMessage(obj, Match.codec());
            }
            Match.encode = encode;
            function decode(buf, opts) {
                return decodeMessage(buf, Match.codec(), opts);
            }
            Match.decode = decode;
            function stream(buf, opts) {
                return streamMessage(buf, Match.codec(), opts);
            }
            Match.stream = stream;
        })(Match = Progress.Match || (Progress.Match = {}));
        let _codec;
        Progress.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    if (obj.matches != null && obj.matches.length > 0) {
                        for (const value of obj.matches) {
                            w.uint32(10);
                            raftpad.Progress.Match.codec().encode(value, w);
                        }
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {
                        matches: []
                    };
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                if (opts.limits?.matches != null && obj.matches.length === opts.limits.matches) {
                                    throw new MaxLengthError('Decode error - repeated field "matches" had too many elements');
                                }
                                obj.matches.push(raftpad.Progress.Match.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.matches$
                                }));
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const obj = {
                        matches: 0
                    };
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                if (opts.limits?.matches != null && obj.matches === opts.limits.matches) {
                                    throw new MaxLengthError('Streaming decode error - repeated field "matches" had too many elements');
                                }
                                for (const evt of raftpad.Progress.Match.codec().stream(reader, reader.uint32(), `${prefix}.matches[]`, {
                                    limits: opts.limits?.matches$
                                })) {
                                    yield {
                                        ...evt,
                                        index: obj.matches
                                    };
                                }
                                obj.matches++;
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, Progress.codec());
        }
        Progress.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, Progress.codec(), opts);
        }
        Progress.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, Progress.codec(), opts);
        }
        Progress.stream = stream;
    })(Progress = raftpad.Progress || (raftpad.Progress = {}));
    let Membership;
    (function (Membership) {
        let Newcomers;
        (function (Newcomers) {
            let _codec;
            Newcomers.codec = () => {
                if (_codec == null) {
                    _codec = message((obj, w, opts = {}) => {
                        if (opts.lengthDelimited !== false) {
                            w.fork();
                        }
                        if (obj.members != null && obj.members.length > 0) {
                            for (const value of obj.members) {
                                w.uint32(10);
                                raftpad.KnownMember.codec().encode(value, w);
                            }
                        }
                        if (opts.lengthDelimited !== false) {
                            w.ldelim();
                        }
                    }, (reader, length, opts = {}) => {
                        const obj = {
                            members: []
                        };
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                case 1: {
                                    if (opts.limits?.members != null && obj.members.length === opts.limits.members) {
                                        throw new MaxLengthError('Decode error - repeated field "members" had too many elements');
                                    }
                                    obj.members.push(raftpad.KnownMember.codec().decode(reader, reader.uint32(), {
                                        limits: opts.limits?.members$
                                    }));
                                    break;
                                }
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                        return obj;
                    }, function* (reader, length, prefix, opts = {}) {
                        const obj = {
                            members: 0
                        };
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                case 1: {
                                    if (opts.limits?.members != null && obj.members === opts.limits.members) {
                                        throw new MaxLengthError('Streaming decode error - repeated field "members" had too many elements');
                                    }
                                    for (const evt of raftpad.KnownMember.codec().stream(reader, reader.uint32(), `${prefix}.members[]`, {
                                        limits: opts.limits?.members$
                                    })) {
                                        yield {
                                            ...evt,
                                            index: obj.members
                                        };
                                    }
                                    obj.members++;
                                    break;
                                }
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                    });
                }
                return _codec;
            };
            function encode(obj) {
                return encodeMessage(obj, Newcomers.codec());
            }
            Newcomers.encode = encode;
            function decode(buf, opts) {
                return decodeMessage(buf, Newcomers.codec(), opts);
            }
            Newcomers.decode = decode;
            function stream(buf, opts) {
                return streamMessage(buf, Newcomers.codec(), opts);
            }
            Newcomers.stream = stream;
        })(Newcomers = Membership.Newcomers || (Membership.Newcomers = {}));
        let _codec;
        Membership.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    if (obj.configurationIndex != null) {
                        w.uint32(8);
                        w.uint64Number(obj.configurationIndex);
                    }
                    if (obj.members != null && obj.members.length > 0) {
                        for (const value of obj.members) {
                            w.uint32(18);
                            raftpad.KnownMember.codec().encode(value, w);
                        }
                    }
                    if (obj.newcomers != null) {
                        w.uint32(26);
                        raftpad.Membership.Newcomers.codec().encode(obj.newcomers, w);
                    }
                    if (obj.observers != null && obj.observers.length > 0) {
                        for (const value of obj.observers) {
                            w.uint32(34);
                            w.string(value);
                        }
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {
                        members: [],
                        observers: []
                    };
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                obj.configurationIndex = reader.uint64Number();
                                break;
                            }
                            case 2: {
                                if (opts.limits?.members != null && obj.members.length === opts.limits.members) {
                                    throw new MaxLengthError('Decode error - repeated field "members" had too many elements');
                                }
                                obj.members.push(raftpad.KnownMember.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.members$
                                }));
                                break;
                            }
                            case 3: {
                                obj.newcomers = raftpad.Membership.Newcomers.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.newcomers
                                });
                                break;
                            }
                            case 4: {
                                if (opts.limits?.observers != null && obj.observers.length === opts.limits.observers) {
                                    throw new MaxLengthError('Decode error - repeated field "observers" had too many elements');
                                }
                                obj.observers.push(reader.string());
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const obj = {
                        members: 0,
                        observers: 0
                    };
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                yield {
                                    field: `${prefix}.configurationIndex`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            case 2: {
                                if (opts.limits?.members != null && obj.members === opts.limits.members) {
                                    throw new MaxLengthError('Streaming decode error - repeated field "members" had too many elements');
                                }
                                for (const evt of raftpad.KnownMember.codec().stream(reader, reader.uint32(), `${prefix}.members[]`, {
                                    limits: opts.limits?.members$
                                })) {
                                    yield {
                                        ...evt,
                                        index: obj.members
                                    };
                                }
                                obj.members++;
                                break;
                            }
                            case 3: {
                                yield* raftpad.Membership.Newcomers.codec().stream(reader, reader.uint32(), `${prefix}.newcomers`, {
                                    limits: opts.limits?.newcomers
                                });
                                break;
                            }
                            case 4: {
                                if (opts.limits?.observers != null && obj.observers === opts.limits.observers) {
                                    throw new MaxLengthError('Streaming decode error - repeated field "observers" had too many elements');
                                }
                                yield {
                                    field: `${prefix}.observers[]`,
                                    index: obj.observers,
                                    value: reader.string()
                                };
                                obj.observers++;
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, Membership.codec());
        }
        Membership.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, Membership.codec(), opts);
        }
        Membership.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, Membership.codec(), opts);
        }
        Membership.stream = stream;
    })(Membership = raftpad.Membership || (raftpad.Membership = {}));
    let SignedAdmission;
    (function (SignedAdmission) {
        let _codec;
        SignedAdmission.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    if (obj.member != null) {
                        w.uint32(10);
                        w.string(obj.member);
                    }
                    if (obj.approver != null) {
                        w.uint32(18);
                        w.string(obj.approver);
                    }
                    if (obj.index != null) {
                        w.uint32(24);
                        w.uint64Number(obj.index);
                    }
                    if (obj.signature != null) {
                        w.uint32(34);
                        w.bytes(obj.signature);
                    }
                    if (obj.isObserver != null) {
                        w.uint32(40);
                        w.bool(obj.isObserver);
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {};
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                obj.member = reader.string();
                                break;
                            }
                            case 2: {
                                obj.approver = reader.string();
                                break;
                            }
                            case 3: {
                                obj.index = reader.uint64Number();
                                break;
                            }
                            case 4: {
                                obj.signature = reader.bytes();
                                break;
                            }
                            case 5: {
                                obj.isObserver = reader.bool();
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                yield {
                                    field: `${prefix}.member`,
                                    value: reader.string()
                                };
                                break;
                            }
                            case 2: {
                                yield {
                                    field: `${prefix}.approver`,
                                    value: reader.string()
                                };
                                break;
                            }
                            case 3: {
                                yield {
                                    field: `${prefix}.index`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            case 4: {
                                yield {
                                    field: `${prefix}.signature`,
                                    value: reader.bytes()
                                };
                                break;
                            }
                            case 5: {
                                yield {
                                    field: `${prefix}.isObserver`,
                                    value: reader.bool()
                                };
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, SignedAdmission.codec());
        }
        SignedAdmission.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, SignedAdmission.codec(), opts);
        }
        SignedAdmission.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, SignedAdmission.codec(), opts);
        }
        SignedAdmission.stream = stream;
    })(SignedAdmission = raftpad.SignedAdmission || (raftpad.SignedAdmission = {}));
    let SignedAdmissions;
    (function (SignedAdmissions) {
        let Guest;
        (function (Guest) {
            let _codec;
            Guest.codec = () => {
                if (_codec == null) {
                    _codec = message((obj, w, opts = {}) => {
                        if (opts.lengthDelimited !== false) {
                            w.fork();
                        }
                        if (obj.member != null) {
                            w.uint32(10);
                            w.string(obj.member);
                        }
                        if (obj.invite != null) {
                            w.uint32(18);
                            w.bytes(obj.invite);
                        }
                        if (obj.hasJoined != null) {
                            w.uint32(24);
                            w.bool(obj.hasJoined);
                        }
                        if (obj.isObserver != null) {
                            w.uint32(32);
                            w.bool(obj.isObserver);
                        }
                        if (obj.usedInvites != null && obj.usedInvites.length > 0) {
                            for (const value of obj.usedInvites) {
                                w.uint32(42);
                                w.bytes(value);
                            }
                        }
                        if (opts.lengthDelimited !== false) {
                            w.ldelim();
                        }
                    }, (reader, length, opts = {}) => {
                        const obj = {
                            usedInvites: []
                        };
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                case 1: {
                                    obj.member = reader.string();
                                    break;
                                }
                                case 2: {
                                    obj.invite = reader.bytes();
                                    break;
                                }
                                case 3: {
                                    obj.hasJoined = reader.bool();
                                    break;
                                }
                                case 4: {
                                    obj.isObserver = reader.bool();
                                    break;
                                }
                                case 5: {
                                    if (opts.limits?.usedInvites != null && obj.usedInvites.length === opts.limits.usedInvites) {
                                        throw new MaxLengthError('Decode error - repeated field "usedInvites" had too many elements');
                                    }
                                    obj.usedInvites.push(reader.bytes());
                                    break;
                                }
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                        return obj;
                    }, function* (reader, length, prefix, opts = {}) {
                        const obj = {
                            usedInvites: 0
                        };
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                case 1: {
                                    yield {
                                        field: `${prefix}.member`,
                                        value: reader.string()
                                    };
                                    break;
                                }
                                case 2: {
                                    yield {
                                        field: `${prefix}.invite`,
                                        value: reader.bytes()
                                    };
                                    break;
                                }
                                case 3: {
                                    yield {
                                        field: `${prefix}.hasJoined`,
                                        value: reader.bool()
                                    };
                                    break;
                                }
                                case 4: {
                                    yield {
                                        field: `${prefix}.isObserver`,
                                        value: reader.bool()
                                    };
                                    break;
                                }
                                case 5: {
                                    if (opts.limits?.usedInvites != null && obj.usedInvites === opts.limits.usedInvites) {
                                        throw new MaxLengthError('Streaming decode error - repeated field "usedInvites" had too many elements');
                                    }
                                    yield {
                                        field: `${prefix}.usedInvites[]`,
                                        index: obj.usedInvites,
                                        value: reader.bytes()
                                    };
                                    obj.usedInvites++;
                                    break;
                                }
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                    });
                }
                return _codec;
            };
            function encode(obj) {
                return encodeMessage(obj, Guest.codec());
            }
            Guest.encode = encode;
            function decode(buf, opts) {
                return decodeMessage(buf, Guest.codec(), opts);
            }
            Guest.decode = decode;
            function stream(buf, opts) {
                return streamMessage(buf, Guest.codec(), opts);
            }
            Guest.stream = stream;
        })(Guest = SignedAdmissions.Guest || (SignedAdmissions.Guest = {}));
        let MergedEpoch;
        (function (MergedEpoch) {
            let _codec;
            MergedEpoch.codec = () => {
                if (_codec == null) {
                    _codec = message((obj, w, opts = {}) => {
                        if (opts.lengthDelimited !== false) {
                            w.fork();
                        }
                        if (obj.epoch != null) {
                            w.uint32(8);
                            w.uint64Number(obj.epoch);
                        }
                        if (obj.index != null) {
                            w.uint32(16);
                            w.uint64Number(obj.index);
                        }
                        if (opts.lengthDelimited !== false) {
                            w.ldelim();
                        }
                    }, (reader, length, opts = {}) => {
                        const obj = {};
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                case 1: {
                                    obj.epoch = reader.uint64Number();
                                    break;
                                }
                                case 2: {
                                    obj.index = reader.uint64Number();
                                    break;
                                }
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                        return obj;
                    }, function* (reader, length, prefix, opts = {}) {
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                case 1: {
                                    yield {
                                        field: `${prefix}.epoch`,
                                        value: reader.uint64Number()
                                    };
                                    break;
                                }
                                case 2: {
                                    yield {
                                        field: `${prefix}.index`,
                                        value: reader.uint64Number()
                                    };
                                    break;
                                }
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                    });
                }
                return _codec;
            };
            function encode(obj) {
                return encodeMessage(obj, MergedEpoch.codec());
            }
            MergedEpoch.encode = encode;
            function decode(buf, opts) {
                return decodeMessage(buf, MergedEpoch.codec(), opts);
            }
            MergedEpoch.decode = decode;
            function stream(buf, opts) {
                return streamMessage(buf, MergedEpoch.codec(), opts);
            }
            MergedEpoch.stream = stream;
        })(MergedEpoch = SignedAdmissions.MergedEpoch || (SignedAdmissions.MergedEpoch = {}));
        let CarriedRemoval;
        (function (CarriedRemoval) {
            let _codec;
            CarriedRemoval.codec = () => {
                if (_codec == null) {
                    _codec = message((obj, w, opts = {}) => {
                        if (opts.lengthDelimited !== false) {
                            w.fork();
                        }
                        if (obj.epoch != null) {
                            w.uint32(8);
                            w.uint64Number(obj.epoch);
                        }
                        if (obj.member != null) {
                            w.uint32(18);
                            w.string(obj.member);
                        }
                        if (obj.proposedBy != null) {
                            w.uint32(26);
                            w.string(obj.proposedBy);
                        }
                        if (opts.lengthDelimited !== false) {
                            w.ldelim();
                        }
                    }, (reader, length, opts = {}) => {
                        const obj = {};
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                case 1: {
                                    obj.epoch = reader.uint64Number();
                                    break;
                                }
                                case 2: {
                                    obj.member = reader.string();
                                    break;
                                }
                                case 3: {
                                    obj.proposedBy = reader.string();
                                    break;
                                }
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                        return obj;
                    }, function* (reader, length, prefix, opts = {}) {
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                case 1: {
                                    yield {
                                        field: `${prefix}.epoch`,
                                        value: reader.uint64Number()
                                    };
                                    break;
                                }
                                case 2: {
                                    yield {
                                        field: `${prefix}.member`,
                                        value: reader.string()
                                    };
                                    break;
                                }
                                case 3: {
                                    yield {
                                        field: `${prefix}.proposedBy`,
                                        value: reader.string()
                                    };
                                    break;
                                }
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                    });
                }
                return _codec;
            };
            function encode(obj) {
                return encodeMessage(obj, CarriedRemoval.codec());
            }
            CarriedRemoval.encode = encode;
            function decode(buf, opts) {
                return decodeMessage(buf, CarriedRemoval.codec(), opts);
            }
            CarriedRemoval.decode = decode;
            function stream(buf, opts) {
                return streamMessage(buf, CarriedRemoval.codec(), opts);
            }
            CarriedRemoval.stream = stream;
        })(CarriedRemoval = SignedAdmissions.CarriedRemoval || (SignedAdmissions.CarriedRemoval = {}));
        let _codec;
        SignedAdmissions.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    if (obj.admissions != null && obj.admissions.length > 0) {
                        for (const value of obj.admissions) {
                            w.uint32(10);
                            raftpad.SignedAdmission.codec().encode(value, w);
                        }
                    }
                    if (obj.guests != null && obj.guests.length > 0) {
                        for (const value of obj.guests) {
                            w.uint32(18);
                            raftpad.SignedAdmissions.Guest.codec().encode(value, w);
                        }
                    }
                    if (obj.removals != null && obj.removals.length > 0) {
                        for (const value of obj.removals) {
                            w.uint32(26);
                            w.string(value);
                        }
                    }
                    if (obj.mergedEpochs != null && obj.mergedEpochs.length > 0) {
                        for (const value of obj.mergedEpochs) {
                            w.uint32(34);
                            raftpad.SignedAdmissions.MergedEpoch.codec().encode(value, w);
                        }
                    }
                    if (obj.carriedRemovals != null && obj.carriedRemovals.length > 0) {
                        for (const value of obj.carriedRemovals) {
                            w.uint32(42);
                            raftpad.SignedAdmissions.CarriedRemoval.codec().encode(value, w);
                        }
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {
                        admissions: [],
                        guests: [],
                        removals: [],
                        mergedEpochs: [],
                        carriedRemovals: []
                    };
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                if (opts.limits?.admissions != null && obj.admissions.length === opts.limits.admissions) {
                                    throw new MaxLengthError('Decode error - repeated field "admissions" had too many elements');
                                }
                                obj.admissions.push(raftpad.SignedAdmission.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.admissions$
                                }));
                                break;
                            }
                            case 2: {
                                if (opts.limits?.guests != null && obj.guests.length === opts.limits.guests) {
                                    throw new MaxLengthError('Decode error - repeated field "guests" had too many elements');
                                }
                                obj.guests.push(raftpad.SignedAdmissions.Guest.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.guests$
                                }));
                                break;
                            }
                            case 3: {
                                if (opts.limits?.removals != null && obj.removals.length === opts.limits.removals) {
                                    throw new MaxLengthError('Decode error - repeated field "removals" had too many elements');
                                }
                                obj.removals.push(reader.string());
                                break;
                            }
                            case 4: {
                                if (opts.limits?.mergedEpochs != null && obj.mergedEpochs.length === opts.limits.mergedEpochs) {
                                    throw new MaxLengthError('Decode error - repeated field "mergedEpochs" had too many elements');
                                }
                                obj.mergedEpochs.push(raftpad.SignedAdmissions.MergedEpoch.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.mergedEpochs$
                                }));
                                break;
                            }
                            case 5: {
                                if (opts.limits?.carriedRemovals != null && obj.carriedRemovals.length === opts.limits.carriedRemovals) {
                                    throw new MaxLengthError('Decode error - repeated field "carriedRemovals" had too many elements');
                                }
                                obj.carriedRemovals.push(raftpad.SignedAdmissions.CarriedRemoval.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.carriedRemovals$
                                }));
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const obj = {
                        admissions: 0,
                        guests: 0,
                        removals: 0,
                        mergedEpochs: 0,
                        carriedRemovals: 0
                    };
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                if (opts.limits?.admissions != null && obj.admissions === opts.limits.admissions) {
                                    throw new MaxLengthError('Streaming decode error - repeated field "admissions" had too many elements');
                                }
                                for (const evt of raftpad.SignedAdmission.codec().stream(reader, reader.uint32(), `${prefix}.admissions[]`, {
                                    limits: opts.limits?.admissions$
                                })) {
                                    yield {
                                        ...evt,
                                        index: obj.admissions
                                    };
                                }
                                obj.admissions++;
                                break;
                            }
                            case 2: {
                                if (opts.limits?.guests != null && obj.guests === opts.limits.guests) {
                                    throw new MaxLengthError('Streaming decode error - repeated field "guests" had too many elements');
                                }
                                for (const evt of raftpad.SignedAdmissions.Guest.codec().stream(reader, reader.uint32(), `${prefix}.guests[]`, {
                                    limits: opts.limits?.guests$
                                })) {
                                    yield {
                                        ...evt,
                                        index: obj.guests
                                    };
                                }
                                obj.guests++;
                                break;
                            }
                            case 3: {
                                if (opts.limits?.removals != null && obj.removals === opts.limits.removals) {
                                    throw new MaxLengthError('Streaming decode error - repeated field "removals" had too many elements');
                                }
                                yield {
                                    field: `${prefix}.removals[]`,
                                    index: obj.removals,
                                    value: reader.string()
                                };
                                obj.removals++;
                                break;
                            }
                            case 4: {
                                if (opts.limits?.mergedEpochs != null && obj.mergedEpochs === opts.limits.mergedEpochs) {
                                    throw new MaxLengthError('Streaming decode error - repeated field "mergedEpochs" had too many elements');
                                }
                                for (const evt of raftpad.SignedAdmissions.MergedEpoch.codec().stream(reader, reader.uint32(), `${prefix}.mergedEpochs[]`, {
                                    limits: opts.limits?.mergedEpochs$
                                })) {
                                    yield {
                                        ...evt,
                                        index: obj.mergedEpochs
                                    };
                                }
                                obj.mergedEpochs++;
                                break;
                            }
                            case 5: {
                                if (opts.limits?.carriedRemovals != null && obj.carriedRemovals === opts.limits.carriedRemovals) {
                                    throw new MaxLengthError('Streaming decode error - repeated field "carriedRemovals" had too many elements');
                                }
                                for (const evt of raftpad.SignedAdmissions.CarriedRemoval.codec().stream(reader, reader.uint32(), `${prefix}.carriedRemovals[]`, {
                                    limits: opts.limits?.carriedRemovals$
                                })) {
                                    yield {
                                        ...evt,
                                        index: obj.carriedRemovals
                                    };
                                }
                                obj.carriedRemovals++;
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, SignedAdmissions.codec());
        }
        SignedAdmissions.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, SignedAdmissions.codec(), opts);
        }
        SignedAdmissions.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, SignedAdmissions.codec(), opts);
        }
        SignedAdmissions.stream = stream;
    })(SignedAdmissions = raftpad.SignedAdmissions || (raftpad.SignedAdmissions = {}));
    let KnownMember;
    (function (KnownMember) {
        let _codec;
        KnownMember.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    if (obj.member != null) {
                        w.uint32(10);
                        w.string(obj.member);
                    }
                    if (obj.name != null) {
                        w.uint32(18);
                        w.string(obj.name);
                    }
                    if (obj.addresses != null && obj.addresses.length > 0) {
                        for (const value of obj.addresses) {
                            w.uint32(26);
                            w.string(value);
                        }
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {
                        addresses: []
                    };
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                obj.member = reader.string();
                                break;
                            }
                            case 2: {
                                obj.name = reader.string();
                                break;
                            }
                            case 3: {
                                if (opts.limits?.addresses != null && obj.addresses.length === opts.limits.addresses) {
                                    throw new MaxLengthError('Decode error - repeated field "addresses" had too many elements');
                                }
                                obj.addresses.push(reader.string());
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const obj = {
                        addresses: 0
                    };
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                yield {
                                    field: `${prefix}.member`,
                                    value: reader.string()
                                };
                                break;
                            }
                            case 2: {
                                yield {
                                    field: `${prefix}.name`,
                                    value: reader.string()
                                };
                                break;
                            }
                            case 3: {
                                if (opts.limits?.addresses != null && obj.addresses === opts.limits.addresses) {
                                    throw new MaxLengthError('Streaming decode error - repeated field "addresses" had too many elements');
                                }
                                yield {
                                    field: `${prefix}.addresses[]`,
                                    index: obj.addresses,
                                    value: reader.string()
                                };
                                obj.addresses++;
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, KnownMember.codec());
        }
        KnownMember.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, KnownMember.codec(), opts);
        }
        KnownMember.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, KnownMember.codec(), opts);
        }
        KnownMember.stream = stream;
    })(KnownMember = raftpad.KnownMember || (raftpad.KnownMember = {}));
    let SnapshotWanted;
    (function (SnapshotWanted) {
        let _codec;
        SnapshotWanted.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    if (obj.request != null) {
                        w.uint32(8);
                        w.uint64Number(obj.request);
                    }
                    if (obj.atLeast != null) {
                        w.uint32(16);
                        w.uint64Number(obj.atLeast);
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {};
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                obj.request = reader.uint64Number();
                                break;
                            }
                            case 2: {
                                obj.atLeast = reader.uint64Number();
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                yield {
                                    field: `${prefix}.request`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            case 2: {
                                yield {
                                    field: `${prefix}.atLeast`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, SnapshotWanted.codec());
        }
        SnapshotWanted.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, SnapshotWanted.codec(), opts);
        }
        SnapshotWanted.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, SnapshotWanted.codec(), opts);
        }
        SnapshotWanted.stream = stream;
    })(SnapshotWanted = raftpad.SnapshotWanted || (raftpad.SnapshotWanted = {}));
    let DiskState;
    (function (DiskState) {
        DiskState["DISK_UNSPECIFIED"] = "DISK_UNSPECIFIED";
        DiskState["DISK_OK"] = "DISK_OK";
        DiskState["DISK_LOW"] = "DISK_LOW";
        DiskState["DISK_FULL"] = "DISK_FULL";
    })(DiskState = raftpad.DiskState || (raftpad.DiskState = {}));
    let __DiskStateValues;
    (function (__DiskStateValues) {
        __DiskStateValues[__DiskStateValues["DISK_UNSPECIFIED"] = 0] = "DISK_UNSPECIFIED";
        __DiskStateValues[__DiskStateValues["DISK_OK"] = 1] = "DISK_OK";
        __DiskStateValues[__DiskStateValues["DISK_LOW"] = 2] = "DISK_LOW";
        __DiskStateValues[__DiskStateValues["DISK_FULL"] = 3] = "DISK_FULL";
    })(__DiskStateValues || (__DiskStateValues = {}));
    (function (DiskState) {
        DiskState.codec = () => {
            return enumeration(__DiskStateValues);
        };
    })(DiskState = raftpad.DiskState || (raftpad.DiskState = {}));
    let Start;
    (function (Start) {
        let _codec;
        Start.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    if (obj.session != null) {
                        w.uint32(8);
                        w.uint64Number(obj.session);
                    }
                    if (obj.proof != null) {
                        w.uint32(18);
                        w.string(obj.proof);
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {};
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                obj.session = reader.uint64Number();
                                break;
                            }
                            case 2: {
                                obj.proof = reader.string();
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                yield {
                                    field: `${prefix}.session`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            case 2: {
                                yield {
                                    field: `${prefix}.proof`,
                                    value: reader.string()
                                };
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, Start.codec());
        }
        Start.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, Start.codec(), opts);
        }
        Start.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, Start.codec(), opts);
        }
        Start.stream = stream;
    })(Start = raftpad.Start || (raftpad.Start = {}));
    let StartKnown;
    (function (StartKnown) {
        let _codec;
        StartKnown.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    if (obj.latest != null) {
                        w.uint32(10);
                        raftpad.Start.codec().encode(obj.latest, w);
                    }
                    if (obj.isPair != null) {
                        w.uint32(16);
                        w.bool(obj.isPair);
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {};
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                obj.latest = raftpad.Start.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.latest
                                });
                                break;
                            }
                            case 2: {
                                obj.isPair = reader.bool();
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                yield* raftpad.Start.codec().stream(reader, reader.uint32(), `${prefix}.latest`, {
                                    limits: opts.limits?.latest
                                });
                                break;
                            }
                            case 2: {
                                yield {
                                    field: `${prefix}.isPair`,
                                    value: reader.bool()
                                };
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, StartKnown.codec());
        }
        StartKnown.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, StartKnown.codec(), opts);
        }
        StartKnown.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, StartKnown.codec(), opts);
        }
        StartKnown.stream = stream;
    })(StartKnown = raftpad.StartKnown || (raftpad.StartKnown = {}));
    let Condition;
    (function (Condition) {
        let InviteAge;
        (function (InviteAge) {
            let _codec;
            InviteAge.codec = () => {
                if (_codec == null) {
                    _codec = message((obj, w, opts = {}) => {
                        if (opts.lengthDelimited !== false) {
                            w.fork();
                        }
                        if (obj.invite != null) {
                            w.uint32(10);
                            w.bytes(obj.invite);
                        }
                        if (obj.ageMs != null) {
                            w.uint32(16);
                            w.uint64Number(obj.ageMs);
                        }
                        if (opts.lengthDelimited !== false) {
                            w.ldelim();
                        }
                    }, (reader, length, opts = {}) => {
                        const obj = {};
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                case 1: {
                                    obj.invite = reader.bytes();
                                    break;
                                }
                                case 2: {
                                    obj.ageMs = reader.uint64Number();
                                    break;
                                }
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                        return obj;
                    }, function* (reader, length, prefix, opts = {}) {
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                case 1: {
                                    yield {
                                        field: `${prefix}.invite`,
                                        value: reader.bytes()
                                    };
                                    break;
                                }
                                case 2: {
                                    yield {
                                        field: `${prefix}.ageMs`,
                                        value: reader.uint64Number()
                                    };
                                    break;
                                }
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                    });
                }
                return _codec;
            };
            function encode(obj) {
                return encodeMessage(obj, InviteAge.codec());
            }
            InviteAge.encode = encode;
            function decode(buf, opts) {
                return decodeMessage(buf, InviteAge.codec(), opts);
            }
            InviteAge.decode = decode;
            function stream(buf, opts) {
                return streamMessage(buf, InviteAge.codec(), opts);
            }
            InviteAge.stream = stream;
        })(InviteAge = Condition.InviteAge || (Condition.InviteAge = {}));
        let _codec;
        Condition.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    if (obj.disk != null) {
                        w.uint32(8);
                        raftpad.DiskState.codec().encode(obj.disk, w);
                    }
                    if (obj.takesDrafts != null) {
                        w.uint32(16);
                        w.bool(obj.takesDrafts);
                    }
                    if (obj.inviteAges != null && obj.inviteAges.length > 0) {
                        for (const value of obj.inviteAges) {
                            w.uint32(26);
                            raftpad.Condition.InviteAge.codec().encode(value, w);
                        }
                    }
                    if (obj.sharing != null) {
                        w.uint32(34);
                        raftpad.Sharing.codec().encode(obj.sharing, w);
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {
                        inviteAges: []
                    };
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                obj.disk = raftpad.DiskState.codec().decode(reader);
                                break;
                            }
                            case 2: {
                                obj.takesDrafts = reader.bool();
                                break;
                            }
                            case 3: {
                                if (opts.limits?.inviteAges != null && obj.inviteAges.length === opts.limits.inviteAges) {
                                    throw new MaxLengthError('Decode error - repeated field "inviteAges" had too many elements');
                                }
                                obj.inviteAges.push(raftpad.Condition.InviteAge.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.inviteAges$
                                }));
                                break;
                            }
                            case 4: {
                                obj.sharing = raftpad.Sharing.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.sharing
                                });
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const obj = {
                        inviteAges: 0
                    };
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                yield {
                                    field: `${prefix}.disk`,
                                    value: raftpad.DiskState.codec().decode(reader)
                                };
                                break;
                            }
                            case 2: {
                                yield {
                                    field: `${prefix}.takesDrafts`,
                                    value: reader.bool()
                                };
                                break;
                            }
                            case 3: {
                                if (opts.limits?.inviteAges != null && obj.inviteAges === opts.limits.inviteAges) {
                                    throw new MaxLengthError('Streaming decode error - repeated field "inviteAges" had too many elements');
                                }
                                for (const evt of raftpad.Condition.InviteAge.codec().stream(reader, reader.uint32(), `${prefix}.inviteAges[]`, {
                                    limits: opts.limits?.inviteAges$
                                })) {
                                    yield {
                                        ...evt,
                                        index: obj.inviteAges
                                    };
                                }
                                obj.inviteAges++;
                                break;
                            }
                            case 4: {
                                yield* raftpad.Sharing.codec().stream(reader, reader.uint32(), `${prefix}.sharing`, {
                                    limits: opts.limits?.sharing
                                });
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, Condition.codec());
        }
        Condition.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, Condition.codec(), opts);
        }
        Condition.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, Condition.codec(), opts);
        }
        Condition.stream = stream;
    })(Condition = raftpad.Condition || (raftpad.Condition = {}));
    let Sharing;
    (function (Sharing) {
        let _codec;
        Sharing.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    if (obj.report != null) {
                        w.uint32(10);
                        raftpad.SharingReport.codec().encode(obj.report, w);
                    }
                    if (obj.decisions != null && obj.decisions.length > 0) {
                        for (const value of obj.decisions) {
                            w.uint32(18);
                            raftpad.SharingDecision.codec().encode(value, w);
                        }
                    }
                    if (obj.isCatchUp != null) {
                        w.uint32(24);
                        w.bool(obj.isCatchUp);
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {
                        decisions: []
                    };
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                obj.report = raftpad.SharingReport.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.report
                                });
                                break;
                            }
                            case 2: {
                                if (opts.limits?.decisions != null && obj.decisions.length === opts.limits.decisions) {
                                    throw new MaxLengthError('Decode error - repeated field "decisions" had too many elements');
                                }
                                obj.decisions.push(raftpad.SharingDecision.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.decisions$
                                }));
                                break;
                            }
                            case 3: {
                                obj.isCatchUp = reader.bool();
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const obj = {
                        decisions: 0
                    };
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                yield* raftpad.SharingReport.codec().stream(reader, reader.uint32(), `${prefix}.report`, {
                                    limits: opts.limits?.report
                                });
                                break;
                            }
                            case 2: {
                                if (opts.limits?.decisions != null && obj.decisions === opts.limits.decisions) {
                                    throw new MaxLengthError('Streaming decode error - repeated field "decisions" had too many elements');
                                }
                                for (const evt of raftpad.SharingDecision.codec().stream(reader, reader.uint32(), `${prefix}.decisions[]`, {
                                    limits: opts.limits?.decisions$
                                })) {
                                    yield {
                                        ...evt,
                                        index: obj.decisions
                                    };
                                }
                                obj.decisions++;
                                break;
                            }
                            case 3: {
                                yield {
                                    field: `${prefix}.isCatchUp`,
                                    value: reader.bool()
                                };
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, Sharing.codec());
        }
        Sharing.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, Sharing.codec(), opts);
        }
        Sharing.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, Sharing.codec(), opts);
        }
        Sharing.stream = stream;
    })(Sharing = raftpad.Sharing || (raftpad.Sharing = {}));
    let SharingReport;
    (function (SharingReport) {
        let Cursor;
        (function (Cursor) {
            let _codec;
            Cursor.codec = () => {
                if (_codec == null) {
                    _codec = message((obj, w, opts = {}) => {
                        if (opts.lengthDelimited !== false) {
                            w.fork();
                        }
                        if (obj.visit != null) {
                            w.uint32(10);
                            w.string(obj.visit);
                        }
                        if (obj.note != null) {
                            w.uint32(18);
                            w.string(obj.note);
                        }
                        if (opts.lengthDelimited !== false) {
                            w.ldelim();
                        }
                    }, (reader, length, opts = {}) => {
                        const obj = {};
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                case 1: {
                                    obj.visit = reader.string();
                                    break;
                                }
                                case 2: {
                                    obj.note = reader.string();
                                    break;
                                }
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                        return obj;
                    }, function* (reader, length, prefix, opts = {}) {
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                case 1: {
                                    yield {
                                        field: `${prefix}.visit`,
                                        value: reader.string()
                                    };
                                    break;
                                }
                                case 2: {
                                    yield {
                                        field: `${prefix}.note`,
                                        value: reader.string()
                                    };
                                    break;
                                }
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                    });
                }
                return _codec;
            };
            function encode(obj) {
                return encodeMessage(obj, Cursor.codec());
            }
            Cursor.encode = encode;
            function decode(buf, opts) {
                return decodeMessage(buf, Cursor.codec(), opts);
            }
            Cursor.decode = decode;
            function stream(buf, opts) {
                return streamMessage(buf, Cursor.codec(), opts);
            }
            Cursor.stream = stream;
        })(Cursor = SharingReport.Cursor || (SharingReport.Cursor = {}));
        let _codec;
        SharingReport.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    if (obj.member != null) {
                        w.uint32(10);
                        w.string(obj.member);
                    }
                    if (obj.version != null) {
                        w.uint32(16);
                        w.uint64Number(obj.version);
                    }
                    if (obj.links != null && obj.links.length > 0) {
                        for (const value of obj.links) {
                            w.uint32(26);
                            raftpad.AnnouncedLink.codec().encode(value, w);
                        }
                    }
                    if (obj.watched != null && obj.watched.length > 0) {
                        for (const value of obj.watched) {
                            w.uint32(34);
                            w.string(value);
                        }
                    }
                    if (obj.cursors != null && obj.cursors.length > 0) {
                        for (const value of obj.cursors) {
                            w.uint32(42);
                            raftpad.SharingReport.Cursor.codec().encode(value, w);
                        }
                    }
                    if (obj.appliedIndex != null) {
                        w.uint32(48);
                        w.uint64Number(obj.appliedIndex);
                    }
                    if (obj.held != null && obj.held.length > 0) {
                        for (const value of obj.held) {
                            w.uint32(58);
                            raftpad.SharingReport.Cursor.codec().encode(value, w);
                        }
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {
                        links: [],
                        watched: [],
                        cursors: [],
                        held: []
                    };
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                obj.member = reader.string();
                                break;
                            }
                            case 2: {
                                obj.version = reader.uint64Number();
                                break;
                            }
                            case 3: {
                                if (opts.limits?.links != null && obj.links.length === opts.limits.links) {
                                    throw new MaxLengthError('Decode error - repeated field "links" had too many elements');
                                }
                                obj.links.push(raftpad.AnnouncedLink.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.links$
                                }));
                                break;
                            }
                            case 4: {
                                if (opts.limits?.watched != null && obj.watched.length === opts.limits.watched) {
                                    throw new MaxLengthError('Decode error - repeated field "watched" had too many elements');
                                }
                                obj.watched.push(reader.string());
                                break;
                            }
                            case 5: {
                                if (opts.limits?.cursors != null && obj.cursors.length === opts.limits.cursors) {
                                    throw new MaxLengthError('Decode error - repeated field "cursors" had too many elements');
                                }
                                obj.cursors.push(raftpad.SharingReport.Cursor.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.cursors$
                                }));
                                break;
                            }
                            case 6: {
                                obj.appliedIndex = reader.uint64Number();
                                break;
                            }
                            case 7: {
                                if (opts.limits?.held != null && obj.held.length === opts.limits.held) {
                                    throw new MaxLengthError('Decode error - repeated field "held" had too many elements');
                                }
                                obj.held.push(raftpad.SharingReport.Cursor.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.held$
                                }));
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const obj = {
                        links: 0,
                        watched: 0,
                        cursors: 0,
                        held: 0
                    };
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                yield {
                                    field: `${prefix}.member`,
                                    value: reader.string()
                                };
                                break;
                            }
                            case 2: {
                                yield {
                                    field: `${prefix}.version`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            case 3: {
                                if (opts.limits?.links != null && obj.links === opts.limits.links) {
                                    throw new MaxLengthError('Streaming decode error - repeated field "links" had too many elements');
                                }
                                for (const evt of raftpad.AnnouncedLink.codec().stream(reader, reader.uint32(), `${prefix}.links[]`, {
                                    limits: opts.limits?.links$
                                })) {
                                    yield {
                                        ...evt,
                                        index: obj.links
                                    };
                                }
                                obj.links++;
                                break;
                            }
                            case 4: {
                                if (opts.limits?.watched != null && obj.watched === opts.limits.watched) {
                                    throw new MaxLengthError('Streaming decode error - repeated field "watched" had too many elements');
                                }
                                yield {
                                    field: `${prefix}.watched[]`,
                                    index: obj.watched,
                                    value: reader.string()
                                };
                                obj.watched++;
                                break;
                            }
                            case 5: {
                                if (opts.limits?.cursors != null && obj.cursors === opts.limits.cursors) {
                                    throw new MaxLengthError('Streaming decode error - repeated field "cursors" had too many elements');
                                }
                                for (const evt of raftpad.SharingReport.Cursor.codec().stream(reader, reader.uint32(), `${prefix}.cursors[]`, {
                                    limits: opts.limits?.cursors$
                                })) {
                                    yield {
                                        ...evt,
                                        index: obj.cursors
                                    };
                                }
                                obj.cursors++;
                                break;
                            }
                            case 6: {
                                yield {
                                    field: `${prefix}.appliedIndex`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            case 7: {
                                if (opts.limits?.held != null && obj.held === opts.limits.held) {
                                    throw new MaxLengthError('Streaming decode error - repeated field "held" had too many elements');
                                }
                                for (const evt of raftpad.SharingReport.Cursor.codec().stream(reader, reader.uint32(), `${prefix}.held[]`, {
                                    limits: opts.limits?.held$
                                })) {
                                    yield {
                                        ...evt,
                                        index: obj.held
                                    };
                                }
                                obj.held++;
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, SharingReport.codec());
        }
        SharingReport.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, SharingReport.codec(), opts);
        }
        SharingReport.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, SharingReport.codec(), opts);
        }
        SharingReport.stream = stream;
    })(SharingReport = raftpad.SharingReport || (raftpad.SharingReport = {}));
    let AnnouncedLink;
    (function (AnnouncedLink) {
        let Visitor;
        (function (Visitor) {
            let _codec;
            Visitor.codec = () => {
                if (_codec == null) {
                    _codec = message((obj, w, opts = {}) => {
                        if (opts.lengthDelimited !== false) {
                            w.fork();
                        }
                        if (obj.id != null) {
                            w.uint32(10);
                            w.string(obj.id);
                        }
                        if (obj.name != null) {
                            w.uint32(18);
                            w.string(obj.name);
                        }
                        if (obj.note != null) {
                            w.uint32(26);
                            w.string(obj.note);
                        }
                        if (opts.lengthDelimited !== false) {
                            w.ldelim();
                        }
                    }, (reader, length, opts = {}) => {
                        const obj = {};
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                case 1: {
                                    obj.id = reader.string();
                                    break;
                                }
                                case 2: {
                                    obj.name = reader.string();
                                    break;
                                }
                                case 3: {
                                    obj.note = reader.string();
                                    break;
                                }
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                        return obj;
                    }, function* (reader, length, prefix, opts = {}) {
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                case 1: {
                                    yield {
                                        field: `${prefix}.id`,
                                        value: reader.string()
                                    };
                                    break;
                                }
                                case 2: {
                                    yield {
                                        field: `${prefix}.name`,
                                        value: reader.string()
                                    };
                                    break;
                                }
                                case 3: {
                                    yield {
                                        field: `${prefix}.note`,
                                        value: reader.string()
                                    };
                                    break;
                                }
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                    });
                }
                return _codec;
            };
            function encode(obj) {
                return encodeMessage(obj, Visitor.codec());
            }
            Visitor.encode = encode;
            function decode(buf, opts) {
                return decodeMessage(buf, Visitor.codec(), opts);
            }
            Visitor.decode = decode;
            function stream(buf, opts) {
                return streamMessage(buf, Visitor.codec(), opts);
            }
            Visitor.stream = stream;
        })(Visitor = AnnouncedLink.Visitor || (AnnouncedLink.Visitor = {}));
        let _codec;
        AnnouncedLink.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    if (obj.visit != null) {
                        w.uint32(10);
                        w.string(obj.visit);
                    }
                    if (obj.note != null) {
                        w.uint32(18);
                        w.string(obj.note);
                    }
                    if (obj.tag != null) {
                        w.uint32(26);
                        w.string(obj.tag);
                    }
                    if (obj.mayWrite != null) {
                        w.uint32(32);
                        w.bool(obj.mayWrite);
                    }
                    if (obj.expiresInMs != null) {
                        w.uint32(40);
                        w.uint64Number(obj.expiresInMs);
                    }
                    if (obj.visitors != null && obj.visitors.length > 0) {
                        for (const value of obj.visitors) {
                            w.uint32(50);
                            raftpad.AnnouncedLink.Visitor.codec().encode(value, w);
                        }
                    }
                    if (obj.maySuggest != null) {
                        w.uint32(56);
                        w.bool(obj.maySuggest);
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {
                        visitors: []
                    };
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                obj.visit = reader.string();
                                break;
                            }
                            case 2: {
                                obj.note = reader.string();
                                break;
                            }
                            case 3: {
                                obj.tag = reader.string();
                                break;
                            }
                            case 4: {
                                obj.mayWrite = reader.bool();
                                break;
                            }
                            case 5: {
                                obj.expiresInMs = reader.uint64Number();
                                break;
                            }
                            case 6: {
                                if (opts.limits?.visitors != null && obj.visitors.length === opts.limits.visitors) {
                                    throw new MaxLengthError('Decode error - repeated field "visitors" had too many elements');
                                }
                                obj.visitors.push(raftpad.AnnouncedLink.Visitor.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.visitors$
                                }));
                                break;
                            }
                            case 7: {
                                obj.maySuggest = reader.bool();
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const obj = {
                        visitors: 0
                    };
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                yield {
                                    field: `${prefix}.visit`,
                                    value: reader.string()
                                };
                                break;
                            }
                            case 2: {
                                yield {
                                    field: `${prefix}.note`,
                                    value: reader.string()
                                };
                                break;
                            }
                            case 3: {
                                yield {
                                    field: `${prefix}.tag`,
                                    value: reader.string()
                                };
                                break;
                            }
                            case 4: {
                                yield {
                                    field: `${prefix}.mayWrite`,
                                    value: reader.bool()
                                };
                                break;
                            }
                            case 5: {
                                yield {
                                    field: `${prefix}.expiresInMs`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            case 6: {
                                if (opts.limits?.visitors != null && obj.visitors === opts.limits.visitors) {
                                    throw new MaxLengthError('Streaming decode error - repeated field "visitors" had too many elements');
                                }
                                for (const evt of raftpad.AnnouncedLink.Visitor.codec().stream(reader, reader.uint32(), `${prefix}.visitors[]`, {
                                    limits: opts.limits?.visitors$
                                })) {
                                    yield {
                                        ...evt,
                                        index: obj.visitors
                                    };
                                }
                                obj.visitors++;
                                break;
                            }
                            case 7: {
                                yield {
                                    field: `${prefix}.maySuggest`,
                                    value: reader.bool()
                                };
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, AnnouncedLink.codec());
        }
        AnnouncedLink.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, AnnouncedLink.codec(), opts);
        }
        AnnouncedLink.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, AnnouncedLink.codec(), opts);
        }
        AnnouncedLink.stream = stream;
    })(AnnouncedLink = raftpad.AnnouncedLink || (raftpad.AnnouncedLink = {}));
    let SharingDecision;
    (function (SharingDecision) {
        let _codec;
        SharingDecision.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    if (obj.visit != null) {
                        w.uint32(10);
                        w.string(obj.visit);
                    }
                    if (obj.note != null) {
                        w.uint32(18);
                        w.string(obj.note);
                    }
                    if (obj.round != null) {
                        w.uint32(24);
                        w.uint32(obj.round);
                    }
                    if (obj.isShared != null) {
                        w.uint32(32);
                        w.bool(obj.isShared);
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {};
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                obj.visit = reader.string();
                                break;
                            }
                            case 2: {
                                obj.note = reader.string();
                                break;
                            }
                            case 3: {
                                obj.round = reader.uint32();
                                break;
                            }
                            case 4: {
                                obj.isShared = reader.bool();
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                yield {
                                    field: `${prefix}.visit`,
                                    value: reader.string()
                                };
                                break;
                            }
                            case 2: {
                                yield {
                                    field: `${prefix}.note`,
                                    value: reader.string()
                                };
                                break;
                            }
                            case 3: {
                                yield {
                                    field: `${prefix}.round`,
                                    value: reader.uint32()
                                };
                                break;
                            }
                            case 4: {
                                yield {
                                    field: `${prefix}.isShared`,
                                    value: reader.bool()
                                };
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, SharingDecision.codec());
        }
        SharingDecision.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, SharingDecision.codec(), opts);
        }
        SharingDecision.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, SharingDecision.codec(), opts);
        }
        SharingDecision.stream = stream;
    })(SharingDecision = raftpad.SharingDecision || (raftpad.SharingDecision = {}));
    let Removed;
    (function (Removed) {
        let _codec;
        Removed.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    if (obj.by != null) {
                        w.uint32(10);
                        w.string(obj.by);
                    }
                    if (obj.atMs != null) {
                        w.uint32(16);
                        w.uint64Number(obj.atMs);
                    }
                    if (obj.index != null) {
                        w.uint32(24);
                        w.uint64Number(obj.index);
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {};
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                obj.by = reader.string();
                                break;
                            }
                            case 2: {
                                obj.atMs = reader.uint64Number();
                                break;
                            }
                            case 3: {
                                obj.index = reader.uint64Number();
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                yield {
                                    field: `${prefix}.by`,
                                    value: reader.string()
                                };
                                break;
                            }
                            case 2: {
                                yield {
                                    field: `${prefix}.atMs`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            case 3: {
                                yield {
                                    field: `${prefix}.index`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, Removed.codec());
        }
        Removed.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, Removed.codec(), opts);
        }
        Removed.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, Removed.codec(), opts);
        }
        Removed.stream = stream;
    })(Removed = raftpad.Removed || (raftpad.Removed = {}));
    let HelloInfo;
    (function (HelloInfo) {
        let Cluster;
        (function (Cluster) {
            let _codec;
            Cluster.codec = () => {
                if (_codec == null) {
                    _codec = message((obj, w, opts = {}) => {
                        if (opts.lengthDelimited !== false) {
                            w.fork();
                        }
                        if (obj.id != null) {
                            w.uint32(10);
                            w.string(obj.id);
                        }
                        if (obj.name != null) {
                            w.uint32(18);
                            w.string(obj.name);
                        }
                        if (obj.memberCount != null) {
                            w.uint32(24);
                            w.uint64Number(obj.memberCount);
                        }
                        if (obj.epoch != null) {
                            w.uint32(32);
                            w.uint64Number(obj.epoch);
                        }
                        if (obj.recovery != null) {
                            w.uint32(42);
                            raftpad.HelloInfo.Recovery.codec().encode(obj.recovery, w);
                        }
                        if (obj.featureLevel != null) {
                            w.uint32(48);
                            w.uint64Number(obj.featureLevel);
                        }
                        if (obj.people != null && obj.people.length > 0) {
                            for (const value of obj.people) {
                                w.uint32(58);
                                raftpad.HelloInfo.Person.codec().encode(value, w);
                            }
                        }
                        if (obj.isObserver != null) {
                            w.uint32(64);
                            w.bool(obj.isObserver);
                        }
                        if (obj.hasMajority != null) {
                            w.uint32(72);
                            w.bool(obj.hasMajority);
                        }
                        if (opts.lengthDelimited !== false) {
                            w.ldelim();
                        }
                    }, (reader, length, opts = {}) => {
                        const obj = {
                            people: []
                        };
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                case 1: {
                                    obj.id = reader.string();
                                    break;
                                }
                                case 2: {
                                    obj.name = reader.string();
                                    break;
                                }
                                case 3: {
                                    obj.memberCount = reader.uint64Number();
                                    break;
                                }
                                case 4: {
                                    obj.epoch = reader.uint64Number();
                                    break;
                                }
                                case 5: {
                                    obj.recovery = raftpad.HelloInfo.Recovery.codec().decode(reader, reader.uint32(), {
                                        limits: opts.limits?.recovery
                                    });
                                    break;
                                }
                                case 6: {
                                    obj.featureLevel = reader.uint64Number();
                                    break;
                                }
                                case 7: {
                                    if (opts.limits?.people != null && obj.people.length === opts.limits.people) {
                                        throw new MaxLengthError('Decode error - repeated field "people" had too many elements');
                                    }
                                    obj.people.push(raftpad.HelloInfo.Person.codec().decode(reader, reader.uint32(), {
                                        limits: opts.limits?.people$
                                    }));
                                    break;
                                }
                                case 8: {
                                    obj.isObserver = reader.bool();
                                    break;
                                }
                                case 9: {
                                    obj.hasMajority = reader.bool();
                                    break;
                                }
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                        return obj;
                    }, function* (reader, length, prefix, opts = {}) {
                        const obj = {
                            people: 0
                        };
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                case 1: {
                                    yield {
                                        field: `${prefix}.id`,
                                        value: reader.string()
                                    };
                                    break;
                                }
                                case 2: {
                                    yield {
                                        field: `${prefix}.name`,
                                        value: reader.string()
                                    };
                                    break;
                                }
                                case 3: {
                                    yield {
                                        field: `${prefix}.memberCount`,
                                        value: reader.uint64Number()
                                    };
                                    break;
                                }
                                case 4: {
                                    yield {
                                        field: `${prefix}.epoch`,
                                        value: reader.uint64Number()
                                    };
                                    break;
                                }
                                case 5: {
                                    yield* raftpad.HelloInfo.Recovery.codec().stream(reader, reader.uint32(), `${prefix}.recovery`, {
                                        limits: opts.limits?.recovery
                                    });
                                    break;
                                }
                                case 6: {
                                    yield {
                                        field: `${prefix}.featureLevel`,
                                        value: reader.uint64Number()
                                    };
                                    break;
                                }
                                case 7: {
                                    if (opts.limits?.people != null && obj.people === opts.limits.people) {
                                        throw new MaxLengthError('Streaming decode error - repeated field "people" had too many elements');
                                    }
                                    for (const evt of raftpad.HelloInfo.Person.codec().stream(reader, reader.uint32(), `${prefix}.people[]`, {
                                        limits: opts.limits?.people$
                                    })) {
                                        yield {
                                            ...evt,
                                            index: obj.people
                                        };
                                    }
                                    obj.people++;
                                    break;
                                }
                                case 8: {
                                    yield {
                                        field: `${prefix}.isObserver`,
                                        value: reader.bool()
                                    };
                                    break;
                                }
                                case 9: {
                                    yield {
                                        field: `${prefix}.hasMajority`,
                                        value: reader.bool()
                                    };
                                    break;
                                }
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                    });
                }
                return _codec;
            };
            function encode(obj) {
                return encodeMessage(obj, Cluster.codec());
            }
            Cluster.encode = encode;
            function decode(buf, opts) {
                return decodeMessage(buf, Cluster.codec(), opts);
            }
            Cluster.decode = decode;
            function stream(buf, opts) {
                return streamMessage(buf, Cluster.codec(), opts);
            }
            Cluster.stream = stream;
        })(Cluster = HelloInfo.Cluster || (HelloInfo.Cluster = {}));
        let Person;
        (function (Person) {
            let _codec;
            Person.codec = () => {
                if (_codec == null) {
                    _codec = message((obj, w, opts = {}) => {
                        if (opts.lengthDelimited !== false) {
                            w.fork();
                        }
                        if (obj.name != null) {
                            w.uint32(10);
                            w.string(obj.name);
                        }
                        if (obj.color != null) {
                            w.uint32(16);
                            w.uint64Number(obj.color);
                        }
                        if (opts.lengthDelimited !== false) {
                            w.ldelim();
                        }
                    }, (reader, length, opts = {}) => {
                        const obj = {};
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                case 1: {
                                    obj.name = reader.string();
                                    break;
                                }
                                case 2: {
                                    obj.color = reader.uint64Number();
                                    break;
                                }
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                        return obj;
                    }, function* (reader, length, prefix, opts = {}) {
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                case 1: {
                                    yield {
                                        field: `${prefix}.name`,
                                        value: reader.string()
                                    };
                                    break;
                                }
                                case 2: {
                                    yield {
                                        field: `${prefix}.color`,
                                        value: reader.uint64Number()
                                    };
                                    break;
                                }
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                    });
                }
                return _codec;
            };
            function encode(obj) {
                return encodeMessage(obj, Person.codec());
            }
            Person.encode = encode;
            function decode(buf, opts) {
                return decodeMessage(buf, Person.codec(), opts);
            }
            Person.decode = decode;
            function stream(buf, opts) {
                return streamMessage(buf, Person.codec(), opts);
            }
            Person.stream = stream;
        })(Person = HelloInfo.Person || (HelloInfo.Person = {}));
        let Recovery;
        (function (Recovery) {
            let _codec;
            Recovery.codec = () => {
                if (_codec == null) {
                    _codec = message((obj, w, opts = {}) => {
                        if (opts.lengthDelimited !== false) {
                            w.fork();
                        }
                        if (obj.before != null && obj.before.length > 0) {
                            for (const value of obj.before) {
                                w.uint32(8);
                                w.uint64Number(value);
                            }
                        }
                        if (obj.by != null) {
                            w.uint32(18);
                            w.string(obj.by);
                        }
                        if (obj.atMs != null) {
                            w.uint32(24);
                            w.uint64Number(obj.atMs);
                        }
                        if (opts.lengthDelimited !== false) {
                            w.ldelim();
                        }
                    }, (reader, length, opts = {}) => {
                        const obj = {
                            before: []
                        };
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                case 1: {
                                    if (opts.limits?.before != null && obj.before.length === opts.limits.before) {
                                        throw new MaxLengthError('Decode error - repeated field "before" had too many elements');
                                    }
                                    obj.before.push(reader.uint64Number());
                                    break;
                                }
                                case 2: {
                                    obj.by = reader.string();
                                    break;
                                }
                                case 3: {
                                    obj.atMs = reader.uint64Number();
                                    break;
                                }
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                        return obj;
                    }, function* (reader, length, prefix, opts = {}) {
                        const obj = {
                            before: 0
                        };
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                case 1: {
                                    if (opts.limits?.before != null && obj.before === opts.limits.before) {
                                        throw new MaxLengthError('Streaming decode error - repeated field "before" had too many elements');
                                    }
                                    yield {
                                        field: `${prefix}.before[]`,
                                        index: obj.before,
                                        value: reader.uint64Number()
                                    };
                                    obj.before++;
                                    break;
                                }
                                case 2: {
                                    yield {
                                        field: `${prefix}.by`,
                                        value: reader.string()
                                    };
                                    break;
                                }
                                case 3: {
                                    yield {
                                        field: `${prefix}.atMs`,
                                        value: reader.uint64Number()
                                    };
                                    break;
                                }
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                    });
                }
                return _codec;
            };
            function encode(obj) {
                return encodeMessage(obj, Recovery.codec());
            }
            Recovery.encode = encode;
            function decode(buf, opts) {
                return decodeMessage(buf, Recovery.codec(), opts);
            }
            Recovery.decode = decode;
            function stream(buf, opts) {
                return streamMessage(buf, Recovery.codec(), opts);
            }
            Recovery.stream = stream;
        })(Recovery = HelloInfo.Recovery || (HelloInfo.Recovery = {}));
        let Stranger;
        (function (Stranger) {
            let _codec;
            Stranger.codec = () => {
                if (_codec == null) {
                    _codec = message((obj, w, opts = {}) => {
                        if (opts.lengthDelimited !== false) {
                            w.fork();
                        }
                        if (obj.needsApproval != null) {
                            w.uint32(8);
                            w.bool(obj.needsApproval);
                        }
                        if (opts.lengthDelimited !== false) {
                            w.ldelim();
                        }
                    }, (reader, length, opts = {}) => {
                        const obj = {};
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                case 1: {
                                    obj.needsApproval = reader.bool();
                                    break;
                                }
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                        return obj;
                    }, function* (reader, length, prefix, opts = {}) {
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                case 1: {
                                    yield {
                                        field: `${prefix}.needsApproval`,
                                        value: reader.bool()
                                    };
                                    break;
                                }
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                    });
                }
                return _codec;
            };
            function encode(obj) {
                return encodeMessage(obj, Stranger.codec());
            }
            Stranger.encode = encode;
            function decode(buf, opts) {
                return decodeMessage(buf, Stranger.codec(), opts);
            }
            Stranger.decode = decode;
            function stream(buf, opts) {
                return streamMessage(buf, Stranger.codec(), opts);
            }
            Stranger.stream = stream;
        })(Stranger = HelloInfo.Stranger || (HelloInfo.Stranger = {}));
        let Member;
        (function (Member) {
            let _codec;
            Member.codec = () => {
                if (_codec == null) {
                    _codec = message((obj, w, opts = {}) => {
                        if (opts.lengthDelimited !== false) {
                            w.fork();
                        }
                        if (opts.lengthDelimited !== false) {
                            w.ldelim();
                        }
                    }, (reader, length, opts = {}) => {
                        const obj = {};
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                        return obj;
                    }, function* (reader, length, prefix, opts = {}) {
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                    });
                }
                return _codec;
            };
            function encode(obj) {
                return encodeMessage(obj, Member.codec());
            }
            Member.encode = encode;
            function decode(buf, opts) {
                return decodeMessage(buf, Member.codec(), opts);
            }
            Member.decode = decode;
            function stream(buf, opts) {
                return streamMessage(buf, Member.codec(), opts);
            }
            Member.stream = stream;
        })(Member = HelloInfo.Member || (HelloInfo.Member = {}));
        let _codec;
        HelloInfo.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    obj = { ...obj };
                    if (obj.removed != null) {
                        obj.member = undefined;
                        obj.stranger = undefined;
                    }
                    if (obj.member != null) {
                        obj.removed = undefined;
                        obj.stranger = undefined;
                    }
                    if (obj.stranger != null) {
                        obj.removed = undefined;
                        obj.member = undefined;
                    }
                    if (obj.appVersion != null) {
                        w.uint32(10);
                        w.string(obj.appVersion);
                    }
                    if (obj.name != null) {
                        w.uint32(18);
                        w.string(obj.name);
                    }
                    if (obj.cluster != null) {
                        w.uint32(26);
                        raftpad.HelloInfo.Cluster.codec().encode(obj.cluster, w);
                    }
                    if (obj.addresses != null && obj.addresses.length > 0) {
                        for (const value of obj.addresses) {
                            w.uint32(34);
                            w.string(value);
                        }
                    }
                    if (obj.admissions != null && obj.admissions.length > 0) {
                        for (const value of obj.admissions) {
                            w.uint32(42);
                            raftpad.SignedAdmission.codec().encode(value, w);
                        }
                    }
                    if (obj.stranger != null) {
                        w.uint32(50);
                        raftpad.HelloInfo.Stranger.codec().encode(obj.stranger, w);
                    }
                    if (obj.member != null) {
                        w.uint32(58);
                        raftpad.HelloInfo.Member.codec().encode(obj.member, w);
                    }
                    if (obj.removed != null) {
                        w.uint32(66);
                        raftpad.Removed.codec().encode(obj.removed, w);
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {
                        addresses: [],
                        admissions: []
                    };
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                obj.appVersion = reader.string();
                                break;
                            }
                            case 2: {
                                obj.name = reader.string();
                                break;
                            }
                            case 3: {
                                obj.cluster = raftpad.HelloInfo.Cluster.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.cluster
                                });
                                break;
                            }
                            case 4: {
                                if (opts.limits?.addresses != null && obj.addresses.length === opts.limits.addresses) {
                                    throw new MaxLengthError('Decode error - repeated field "addresses" had too many elements');
                                }
                                obj.addresses.push(reader.string());
                                break;
                            }
                            case 5: {
                                if (opts.limits?.admissions != null && obj.admissions.length === opts.limits.admissions) {
                                    throw new MaxLengthError('Decode error - repeated field "admissions" had too many elements');
                                }
                                obj.admissions.push(raftpad.SignedAdmission.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.admissions$
                                }));
                                break;
                            }
                            case 6: {
                                obj.stranger = raftpad.HelloInfo.Stranger.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.stranger
                                });
                                break;
                            }
                            case 7: {
                                obj.member = raftpad.HelloInfo.Member.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.member
                                });
                                break;
                            }
                            case 8: {
                                obj.removed = raftpad.Removed.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.removed
                                });
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    if (obj.removed != null) {
                        delete obj.member;
                        delete obj.stranger;
                    }
                    if (obj.member != null) {
                        delete obj.removed;
                        delete obj.stranger;
                    }
                    if (obj.stranger != null) {
                        delete obj.removed;
                        delete obj.member;
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const obj = {
                        addresses: 0,
                        admissions: 0
                    };
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                yield {
                                    field: `${prefix}.appVersion`,
                                    value: reader.string()
                                };
                                break;
                            }
                            case 2: {
                                yield {
                                    field: `${prefix}.name`,
                                    value: reader.string()
                                };
                                break;
                            }
                            case 3: {
                                yield* raftpad.HelloInfo.Cluster.codec().stream(reader, reader.uint32(), `${prefix}.cluster`, {
                                    limits: opts.limits?.cluster
                                });
                                break;
                            }
                            case 4: {
                                if (opts.limits?.addresses != null && obj.addresses === opts.limits.addresses) {
                                    throw new MaxLengthError('Streaming decode error - repeated field "addresses" had too many elements');
                                }
                                yield {
                                    field: `${prefix}.addresses[]`,
                                    index: obj.addresses,
                                    value: reader.string()
                                };
                                obj.addresses++;
                                break;
                            }
                            case 5: {
                                if (opts.limits?.admissions != null && obj.admissions === opts.limits.admissions) {
                                    throw new MaxLengthError('Streaming decode error - repeated field "admissions" had too many elements');
                                }
                                for (const evt of raftpad.SignedAdmission.codec().stream(reader, reader.uint32(), `${prefix}.admissions[]`, {
                                    limits: opts.limits?.admissions$
                                })) {
                                    yield {
                                        ...evt,
                                        index: obj.admissions
                                    };
                                }
                                obj.admissions++;
                                break;
                            }
                            case 6: {
                                yield* raftpad.HelloInfo.Stranger.codec().stream(reader, reader.uint32(), `${prefix}.stranger`, {
                                    limits: opts.limits?.stranger
                                });
                                break;
                            }
                            case 7: {
                                yield* raftpad.HelloInfo.Member.codec().stream(reader, reader.uint32(), `${prefix}.member`, {
                                    limits: opts.limits?.member
                                });
                                break;
                            }
                            case 8: {
                                yield* raftpad.Removed.codec().stream(reader, reader.uint32(), `${prefix}.removed`, {
                                    limits: opts.limits?.removed
                                });
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, HelloInfo.codec());
        }
        HelloInfo.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, HelloInfo.codec(), opts);
        }
        HelloInfo.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, HelloInfo.codec(), opts);
        }
        HelloInfo.stream = stream;
    })(HelloInfo = raftpad.HelloInfo || (raftpad.HelloInfo = {}));
    let JoinAsk;
    (function (JoinAsk) {
        let _codec;
        JoinAsk.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    if (obj.clusterId != null) {
                        w.uint32(10);
                        w.string(obj.clusterId);
                    }
                    if (obj.name != null) {
                        w.uint32(18);
                        w.string(obj.name);
                    }
                    if (obj.addresses != null && obj.addresses.length > 0) {
                        for (const value of obj.addresses) {
                            w.uint32(26);
                            w.string(value);
                        }
                    }
                    if (obj.isRepair != null) {
                        w.uint32(32);
                        w.bool(obj.isRepair);
                    }
                    if (obj.commitment != null) {
                        w.uint32(42);
                        w.bytes(obj.commitment);
                    }
                    if (obj.epoch != null) {
                        w.uint32(48);
                        w.uint64Number(obj.epoch);
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {
                        addresses: []
                    };
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                obj.clusterId = reader.string();
                                break;
                            }
                            case 2: {
                                obj.name = reader.string();
                                break;
                            }
                            case 3: {
                                if (opts.limits?.addresses != null && obj.addresses.length === opts.limits.addresses) {
                                    throw new MaxLengthError('Decode error - repeated field "addresses" had too many elements');
                                }
                                obj.addresses.push(reader.string());
                                break;
                            }
                            case 4: {
                                obj.isRepair = reader.bool();
                                break;
                            }
                            case 5: {
                                obj.commitment = reader.bytes();
                                break;
                            }
                            case 6: {
                                obj.epoch = reader.uint64Number();
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const obj = {
                        addresses: 0
                    };
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                yield {
                                    field: `${prefix}.clusterId`,
                                    value: reader.string()
                                };
                                break;
                            }
                            case 2: {
                                yield {
                                    field: `${prefix}.name`,
                                    value: reader.string()
                                };
                                break;
                            }
                            case 3: {
                                if (opts.limits?.addresses != null && obj.addresses === opts.limits.addresses) {
                                    throw new MaxLengthError('Streaming decode error - repeated field "addresses" had too many elements');
                                }
                                yield {
                                    field: `${prefix}.addresses[]`,
                                    index: obj.addresses,
                                    value: reader.string()
                                };
                                obj.addresses++;
                                break;
                            }
                            case 4: {
                                yield {
                                    field: `${prefix}.isRepair`,
                                    value: reader.bool()
                                };
                                break;
                            }
                            case 5: {
                                yield {
                                    field: `${prefix}.commitment`,
                                    value: reader.bytes()
                                };
                                break;
                            }
                            case 6: {
                                yield {
                                    field: `${prefix}.epoch`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, JoinAsk.codec());
        }
        JoinAsk.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, JoinAsk.codec(), opts);
        }
        JoinAsk.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, JoinAsk.codec(), opts);
        }
        JoinAsk.stream = stream;
    })(JoinAsk = raftpad.JoinAsk || (raftpad.JoinAsk = {}));
    let JoinReveal;
    (function (JoinReveal) {
        let _codec;
        JoinReveal.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    if (obj.nonce != null) {
                        w.uint32(10);
                        w.bytes(obj.nonce);
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {};
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                obj.nonce = reader.bytes();
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                yield {
                                    field: `${prefix}.nonce`,
                                    value: reader.bytes()
                                };
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, JoinReveal.codec());
        }
        JoinReveal.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, JoinReveal.codec(), opts);
        }
        JoinReveal.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, JoinReveal.codec(), opts);
        }
        JoinReveal.stream = stream;
    })(JoinReveal = raftpad.JoinReveal || (raftpad.JoinReveal = {}));
    let JoinReply;
    (function (JoinReply) {
        let _codec;
        JoinReply.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    obj = { ...obj };
                    if (obj.answer != null) {
                        obj.nonce = undefined;
                        obj.commitment = undefined;
                    }
                    if (obj.nonce != null) {
                        obj.answer = undefined;
                        obj.commitment = undefined;
                    }
                    if (obj.commitment != null) {
                        obj.answer = undefined;
                        obj.nonce = undefined;
                    }
                    if (obj.commitment != null) {
                        w.uint32(10);
                        w.bytes(obj.commitment);
                    }
                    if (obj.nonce != null) {
                        w.uint32(18);
                        w.bytes(obj.nonce);
                    }
                    if (obj.answer != null) {
                        w.uint32(26);
                        raftpad.JoinAnswer.codec().encode(obj.answer, w);
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {};
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                obj.commitment = reader.bytes();
                                break;
                            }
                            case 2: {
                                obj.nonce = reader.bytes();
                                break;
                            }
                            case 3: {
                                obj.answer = raftpad.JoinAnswer.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.answer
                                });
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    if (obj.answer != null) {
                        delete obj.nonce;
                        delete obj.commitment;
                    }
                    if (obj.nonce != null) {
                        delete obj.answer;
                        delete obj.commitment;
                    }
                    if (obj.commitment != null) {
                        delete obj.answer;
                        delete obj.nonce;
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                yield {
                                    field: `${prefix}.commitment`,
                                    value: reader.bytes()
                                };
                                break;
                            }
                            case 2: {
                                yield {
                                    field: `${prefix}.nonce`,
                                    value: reader.bytes()
                                };
                                break;
                            }
                            case 3: {
                                yield* raftpad.JoinAnswer.codec().stream(reader, reader.uint32(), `${prefix}.answer`, {
                                    limits: opts.limits?.answer
                                });
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, JoinReply.codec());
        }
        JoinReply.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, JoinReply.codec(), opts);
        }
        JoinReply.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, JoinReply.codec(), opts);
        }
        JoinReply.stream = stream;
    })(JoinReply = raftpad.JoinReply || (raftpad.JoinReply = {}));
    let JoinUnavailable;
    (function (JoinUnavailable) {
        JoinUnavailable["UNAVAILABLE_UNSPECIFIED"] = "UNAVAILABLE_UNSPECIFIED";
        JoinUnavailable["NO_CLUSTER"] = "NO_CLUSTER";
        JoinUnavailable["OTHER_CLUSTER"] = "OTHER_CLUSTER";
        JoinUnavailable["BUSY"] = "BUSY";
        JoinUnavailable["TIMED_OUT"] = "TIMED_OUT";
        JoinUnavailable["NO_MAJORITY"] = "NO_MAJORITY";
        JoinUnavailable["OTHER_EPOCH"] = "OTHER_EPOCH";
    })(JoinUnavailable = raftpad.JoinUnavailable || (raftpad.JoinUnavailable = {}));
    let __JoinUnavailableValues;
    (function (__JoinUnavailableValues) {
        __JoinUnavailableValues[__JoinUnavailableValues["UNAVAILABLE_UNSPECIFIED"] = 0] = "UNAVAILABLE_UNSPECIFIED";
        __JoinUnavailableValues[__JoinUnavailableValues["NO_CLUSTER"] = 1] = "NO_CLUSTER";
        __JoinUnavailableValues[__JoinUnavailableValues["OTHER_CLUSTER"] = 2] = "OTHER_CLUSTER";
        __JoinUnavailableValues[__JoinUnavailableValues["BUSY"] = 3] = "BUSY";
        __JoinUnavailableValues[__JoinUnavailableValues["TIMED_OUT"] = 4] = "TIMED_OUT";
        __JoinUnavailableValues[__JoinUnavailableValues["NO_MAJORITY"] = 5] = "NO_MAJORITY";
        __JoinUnavailableValues[__JoinUnavailableValues["OTHER_EPOCH"] = 6] = "OTHER_EPOCH";
    })(__JoinUnavailableValues || (__JoinUnavailableValues = {}));
    (function (JoinUnavailable) {
        JoinUnavailable.codec = () => {
            return enumeration(__JoinUnavailableValues);
        };
    })(JoinUnavailable = raftpad.JoinUnavailable || (raftpad.JoinUnavailable = {}));
    let JoinAnswer;
    (function (JoinAnswer) {
        let Approved;
        (function (Approved) {
            let _codec;
            Approved.codec = () => {
                if (_codec == null) {
                    _codec = message((obj, w, opts = {}) => {
                        if (opts.lengthDelimited !== false) {
                            w.fork();
                        }
                        if (obj.clusterId != null) {
                            w.uint32(10);
                            w.string(obj.clusterId);
                        }
                        if (obj.clusterName != null) {
                            w.uint32(18);
                            w.string(obj.clusterName);
                        }
                        if (obj.members != null && obj.members.length > 0) {
                            for (const value of obj.members) {
                                w.uint32(26);
                                raftpad.KnownMember.codec().encode(value, w);
                            }
                        }
                        if (obj.configurationIndex != null) {
                            w.uint32(32);
                            w.uint64Number(obj.configurationIndex);
                        }
                        if (obj.term != null) {
                            w.uint32(40);
                            w.uint64Number(obj.term);
                        }
                        if (obj.epoch != null) {
                            w.uint32(48);
                            w.uint64Number(obj.epoch);
                        }
                        if (opts.lengthDelimited !== false) {
                            w.ldelim();
                        }
                    }, (reader, length, opts = {}) => {
                        const obj = {
                            members: []
                        };
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                case 1: {
                                    obj.clusterId = reader.string();
                                    break;
                                }
                                case 2: {
                                    obj.clusterName = reader.string();
                                    break;
                                }
                                case 3: {
                                    if (opts.limits?.members != null && obj.members.length === opts.limits.members) {
                                        throw new MaxLengthError('Decode error - repeated field "members" had too many elements');
                                    }
                                    obj.members.push(raftpad.KnownMember.codec().decode(reader, reader.uint32(), {
                                        limits: opts.limits?.members$
                                    }));
                                    break;
                                }
                                case 4: {
                                    obj.configurationIndex = reader.uint64Number();
                                    break;
                                }
                                case 5: {
                                    obj.term = reader.uint64Number();
                                    break;
                                }
                                case 6: {
                                    obj.epoch = reader.uint64Number();
                                    break;
                                }
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                        return obj;
                    }, function* (reader, length, prefix, opts = {}) {
                        const obj = {
                            members: 0
                        };
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                case 1: {
                                    yield {
                                        field: `${prefix}.clusterId`,
                                        value: reader.string()
                                    };
                                    break;
                                }
                                case 2: {
                                    yield {
                                        field: `${prefix}.clusterName`,
                                        value: reader.string()
                                    };
                                    break;
                                }
                                case 3: {
                                    if (opts.limits?.members != null && obj.members === opts.limits.members) {
                                        throw new MaxLengthError('Streaming decode error - repeated field "members" had too many elements');
                                    }
                                    for (const evt of raftpad.KnownMember.codec().stream(reader, reader.uint32(), `${prefix}.members[]`, {
                                        limits: opts.limits?.members$
                                    })) {
                                        yield {
                                            ...evt,
                                            index: obj.members
                                        };
                                    }
                                    obj.members++;
                                    break;
                                }
                                case 4: {
                                    yield {
                                        field: `${prefix}.configurationIndex`,
                                        value: reader.uint64Number()
                                    };
                                    break;
                                }
                                case 5: {
                                    yield {
                                        field: `${prefix}.term`,
                                        value: reader.uint64Number()
                                    };
                                    break;
                                }
                                case 6: {
                                    yield {
                                        field: `${prefix}.epoch`,
                                        value: reader.uint64Number()
                                    };
                                    break;
                                }
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                    });
                }
                return _codec;
            };
            function encode(obj) {
                return encodeMessage(obj, Approved.codec());
            }
            Approved.encode = encode;
            function decode(buf, opts) {
                return decodeMessage(buf, Approved.codec(), opts);
            }
            Approved.decode = decode;
            function stream(buf, opts) {
                return streamMessage(buf, Approved.codec(), opts);
            }
            Approved.stream = stream;
        })(Approved = JoinAnswer.Approved || (JoinAnswer.Approved = {}));
        let Refused;
        (function (Refused) {
            let _codec;
            Refused.codec = () => {
                if (_codec == null) {
                    _codec = message((obj, w, opts = {}) => {
                        if (opts.lengthDelimited !== false) {
                            w.fork();
                        }
                        if (obj.by != null) {
                            w.uint32(10);
                            w.string(obj.by);
                        }
                        if (opts.lengthDelimited !== false) {
                            w.ldelim();
                        }
                    }, (reader, length, opts = {}) => {
                        const obj = {};
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                case 1: {
                                    obj.by = reader.string();
                                    break;
                                }
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                        return obj;
                    }, function* (reader, length, prefix, opts = {}) {
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                case 1: {
                                    yield {
                                        field: `${prefix}.by`,
                                        value: reader.string()
                                    };
                                    break;
                                }
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                    });
                }
                return _codec;
            };
            function encode(obj) {
                return encodeMessage(obj, Refused.codec());
            }
            Refused.encode = encode;
            function decode(buf, opts) {
                return decodeMessage(buf, Refused.codec(), opts);
            }
            Refused.decode = decode;
            function stream(buf, opts) {
                return streamMessage(buf, Refused.codec(), opts);
            }
            Refused.stream = stream;
        })(Refused = JoinAnswer.Refused || (JoinAnswer.Refused = {}));
        let Unavailable;
        (function (Unavailable) {
            let _codec;
            Unavailable.codec = () => {
                if (_codec == null) {
                    _codec = message((obj, w, opts = {}) => {
                        if (opts.lengthDelimited !== false) {
                            w.fork();
                        }
                        if (obj.reason != null) {
                            w.uint32(8);
                            raftpad.JoinUnavailable.codec().encode(obj.reason, w);
                        }
                        if (opts.lengthDelimited !== false) {
                            w.ldelim();
                        }
                    }, (reader, length, opts = {}) => {
                        const obj = {};
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                case 1: {
                                    obj.reason = raftpad.JoinUnavailable.codec().decode(reader);
                                    break;
                                }
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                        return obj;
                    }, function* (reader, length, prefix, opts = {}) {
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                case 1: {
                                    yield {
                                        field: `${prefix}.reason`,
                                        value: raftpad.JoinUnavailable.codec().decode(reader)
                                    };
                                    break;
                                }
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                    });
                }
                return _codec;
            };
            function encode(obj) {
                return encodeMessage(obj, Unavailable.codec());
            }
            Unavailable.encode = encode;
            function decode(buf, opts) {
                return decodeMessage(buf, Unavailable.codec(), opts);
            }
            Unavailable.decode = decode;
            function stream(buf, opts) {
                return streamMessage(buf, Unavailable.codec(), opts);
            }
            Unavailable.stream = stream;
        })(Unavailable = JoinAnswer.Unavailable || (JoinAnswer.Unavailable = {}));
        let _codec;
        JoinAnswer.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    obj = { ...obj };
                    if (obj.removed != null) {
                        obj.unavailable = undefined;
                        obj.refused = undefined;
                        obj.approved = undefined;
                    }
                    if (obj.unavailable != null) {
                        obj.removed = undefined;
                        obj.refused = undefined;
                        obj.approved = undefined;
                    }
                    if (obj.refused != null) {
                        obj.removed = undefined;
                        obj.unavailable = undefined;
                        obj.approved = undefined;
                    }
                    if (obj.approved != null) {
                        obj.removed = undefined;
                        obj.unavailable = undefined;
                        obj.refused = undefined;
                    }
                    if (obj.approved != null) {
                        w.uint32(10);
                        raftpad.JoinAnswer.Approved.codec().encode(obj.approved, w);
                    }
                    if (obj.refused != null) {
                        w.uint32(18);
                        raftpad.JoinAnswer.Refused.codec().encode(obj.refused, w);
                    }
                    if (obj.unavailable != null) {
                        w.uint32(26);
                        raftpad.JoinAnswer.Unavailable.codec().encode(obj.unavailable, w);
                    }
                    if (obj.removed != null) {
                        w.uint32(34);
                        raftpad.Removed.codec().encode(obj.removed, w);
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {};
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                obj.approved = raftpad.JoinAnswer.Approved.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.approved
                                });
                                break;
                            }
                            case 2: {
                                obj.refused = raftpad.JoinAnswer.Refused.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.refused
                                });
                                break;
                            }
                            case 3: {
                                obj.unavailable = raftpad.JoinAnswer.Unavailable.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.unavailable
                                });
                                break;
                            }
                            case 4: {
                                obj.removed = raftpad.Removed.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.removed
                                });
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    if (obj.removed != null) {
                        delete obj.unavailable;
                        delete obj.refused;
                        delete obj.approved;
                    }
                    if (obj.unavailable != null) {
                        delete obj.removed;
                        delete obj.refused;
                        delete obj.approved;
                    }
                    if (obj.refused != null) {
                        delete obj.removed;
                        delete obj.unavailable;
                        delete obj.approved;
                    }
                    if (obj.approved != null) {
                        delete obj.removed;
                        delete obj.unavailable;
                        delete obj.refused;
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                yield* raftpad.JoinAnswer.Approved.codec().stream(reader, reader.uint32(), `${prefix}.approved`, {
                                    limits: opts.limits?.approved
                                });
                                break;
                            }
                            case 2: {
                                yield* raftpad.JoinAnswer.Refused.codec().stream(reader, reader.uint32(), `${prefix}.refused`, {
                                    limits: opts.limits?.refused
                                });
                                break;
                            }
                            case 3: {
                                yield* raftpad.JoinAnswer.Unavailable.codec().stream(reader, reader.uint32(), `${prefix}.unavailable`, {
                                    limits: opts.limits?.unavailable
                                });
                                break;
                            }
                            case 4: {
                                yield* raftpad.Removed.codec().stream(reader, reader.uint32(), `${prefix}.removed`, {
                                    limits: opts.limits?.removed
                                });
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, JoinAnswer.codec());
        }
        JoinAnswer.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, JoinAnswer.codec(), opts);
        }
        JoinAnswer.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, JoinAnswer.codec(), opts);
        }
        JoinAnswer.stream = stream;
    })(JoinAnswer = raftpad.JoinAnswer || (raftpad.JoinAnswer = {}));
    let InviteAsk;
    (function (InviteAsk) {
        let Hello;
        (function (Hello) {
            let _codec;
            Hello.codec = () => {
                if (_codec == null) {
                    _codec = message((obj, w, opts = {}) => {
                        if (opts.lengthDelimited !== false) {
                            w.fork();
                        }
                        if (obj.invite != null) {
                            w.uint32(10);
                            w.bytes(obj.invite);
                        }
                        if (obj.nonce != null) {
                            w.uint32(18);
                            w.bytes(obj.nonce);
                        }
                        if (opts.lengthDelimited !== false) {
                            w.ldelim();
                        }
                    }, (reader, length, opts = {}) => {
                        const obj = {};
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                case 1: {
                                    obj.invite = reader.bytes();
                                    break;
                                }
                                case 2: {
                                    obj.nonce = reader.bytes();
                                    break;
                                }
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                        return obj;
                    }, function* (reader, length, prefix, opts = {}) {
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                case 1: {
                                    yield {
                                        field: `${prefix}.invite`,
                                        value: reader.bytes()
                                    };
                                    break;
                                }
                                case 2: {
                                    yield {
                                        field: `${prefix}.nonce`,
                                        value: reader.bytes()
                                    };
                                    break;
                                }
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                    });
                }
                return _codec;
            };
            function encode(obj) {
                return encodeMessage(obj, Hello.codec());
            }
            Hello.encode = encode;
            function decode(buf, opts) {
                return decodeMessage(buf, Hello.codec(), opts);
            }
            Hello.decode = decode;
            function stream(buf, opts) {
                return streamMessage(buf, Hello.codec(), opts);
            }
            Hello.stream = stream;
        })(Hello = InviteAsk.Hello || (InviteAsk.Hello = {}));
        let Proof;
        (function (Proof) {
            let _codec;
            Proof.codec = () => {
                if (_codec == null) {
                    _codec = message((obj, w, opts = {}) => {
                        if (opts.lengthDelimited !== false) {
                            w.fork();
                        }
                        if (obj.signature != null) {
                            w.uint32(10);
                            w.bytes(obj.signature);
                        }
                        if (obj.name != null) {
                            w.uint32(18);
                            w.string(obj.name);
                        }
                        if (obj.addresses != null && obj.addresses.length > 0) {
                            for (const value of obj.addresses) {
                                w.uint32(26);
                                w.string(value);
                            }
                        }
                        if (obj.featureLevel != null) {
                            w.uint32(32);
                            w.uint32(obj.featureLevel);
                        }
                        if (opts.lengthDelimited !== false) {
                            w.ldelim();
                        }
                    }, (reader, length, opts = {}) => {
                        const obj = {
                            addresses: []
                        };
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                case 1: {
                                    obj.signature = reader.bytes();
                                    break;
                                }
                                case 2: {
                                    obj.name = reader.string();
                                    break;
                                }
                                case 3: {
                                    if (opts.limits?.addresses != null && obj.addresses.length === opts.limits.addresses) {
                                        throw new MaxLengthError('Decode error - repeated field "addresses" had too many elements');
                                    }
                                    obj.addresses.push(reader.string());
                                    break;
                                }
                                case 4: {
                                    obj.featureLevel = reader.uint32();
                                    break;
                                }
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                        return obj;
                    }, function* (reader, length, prefix, opts = {}) {
                        const obj = {
                            addresses: 0
                        };
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                case 1: {
                                    yield {
                                        field: `${prefix}.signature`,
                                        value: reader.bytes()
                                    };
                                    break;
                                }
                                case 2: {
                                    yield {
                                        field: `${prefix}.name`,
                                        value: reader.string()
                                    };
                                    break;
                                }
                                case 3: {
                                    if (opts.limits?.addresses != null && obj.addresses === opts.limits.addresses) {
                                        throw new MaxLengthError('Streaming decode error - repeated field "addresses" had too many elements');
                                    }
                                    yield {
                                        field: `${prefix}.addresses[]`,
                                        index: obj.addresses,
                                        value: reader.string()
                                    };
                                    obj.addresses++;
                                    break;
                                }
                                case 4: {
                                    yield {
                                        field: `${prefix}.featureLevel`,
                                        value: reader.uint32()
                                    };
                                    break;
                                }
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                    });
                }
                return _codec;
            };
            function encode(obj) {
                return encodeMessage(obj, Proof.codec());
            }
            Proof.encode = encode;
            function decode(buf, opts) {
                return decodeMessage(buf, Proof.codec(), opts);
            }
            Proof.decode = decode;
            function stream(buf, opts) {
                return streamMessage(buf, Proof.codec(), opts);
            }
            Proof.stream = stream;
        })(Proof = InviteAsk.Proof || (InviteAsk.Proof = {}));
        let _codec;
        InviteAsk.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    obj = { ...obj };
                    if (obj.proof != null) {
                        obj.hello = undefined;
                    }
                    if (obj.hello != null) {
                        obj.proof = undefined;
                    }
                    if (obj.hello != null) {
                        w.uint32(10);
                        raftpad.InviteAsk.Hello.codec().encode(obj.hello, w);
                    }
                    if (obj.proof != null) {
                        w.uint32(18);
                        raftpad.InviteAsk.Proof.codec().encode(obj.proof, w);
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {};
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                obj.hello = raftpad.InviteAsk.Hello.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.hello
                                });
                                break;
                            }
                            case 2: {
                                obj.proof = raftpad.InviteAsk.Proof.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.proof
                                });
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    if (obj.proof != null) {
                        delete obj.hello;
                    }
                    if (obj.hello != null) {
                        delete obj.proof;
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                yield* raftpad.InviteAsk.Hello.codec().stream(reader, reader.uint32(), `${prefix}.hello`, {
                                    limits: opts.limits?.hello
                                });
                                break;
                            }
                            case 2: {
                                yield* raftpad.InviteAsk.Proof.codec().stream(reader, reader.uint32(), `${prefix}.proof`, {
                                    limits: opts.limits?.proof
                                });
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, InviteAsk.codec());
        }
        InviteAsk.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, InviteAsk.codec(), opts);
        }
        InviteAsk.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, InviteAsk.codec(), opts);
        }
        InviteAsk.stream = stream;
    })(InviteAsk = raftpad.InviteAsk || (raftpad.InviteAsk = {}));
    let InviteRefusal;
    (function (InviteRefusal) {
        InviteRefusal["INVITE_REFUSAL_UNSPECIFIED"] = "INVITE_REFUSAL_UNSPECIFIED";
        InviteRefusal["INVITE_BUSY"] = "INVITE_BUSY";
        InviteRefusal["INVITE_EXPIRED"] = "INVITE_EXPIRED";
        InviteRefusal["INVITE_USED"] = "INVITE_USED";
        InviteRefusal["INVITE_REVOKED"] = "INVITE_REVOKED";
        InviteRefusal["INVITE_NO_MAJORITY"] = "INVITE_NO_MAJORITY";
        InviteRefusal["INVITE_CLUSTER_FULL"] = "INVITE_CLUSTER_FULL";
    })(InviteRefusal = raftpad.InviteRefusal || (raftpad.InviteRefusal = {}));
    let __InviteRefusalValues;
    (function (__InviteRefusalValues) {
        __InviteRefusalValues[__InviteRefusalValues["INVITE_REFUSAL_UNSPECIFIED"] = 0] = "INVITE_REFUSAL_UNSPECIFIED";
        __InviteRefusalValues[__InviteRefusalValues["INVITE_BUSY"] = 1] = "INVITE_BUSY";
        __InviteRefusalValues[__InviteRefusalValues["INVITE_EXPIRED"] = 2] = "INVITE_EXPIRED";
        __InviteRefusalValues[__InviteRefusalValues["INVITE_USED"] = 3] = "INVITE_USED";
        __InviteRefusalValues[__InviteRefusalValues["INVITE_REVOKED"] = 4] = "INVITE_REVOKED";
        __InviteRefusalValues[__InviteRefusalValues["INVITE_NO_MAJORITY"] = 5] = "INVITE_NO_MAJORITY";
        __InviteRefusalValues[__InviteRefusalValues["INVITE_CLUSTER_FULL"] = 6] = "INVITE_CLUSTER_FULL";
    })(__InviteRefusalValues || (__InviteRefusalValues = {}));
    (function (InviteRefusal) {
        InviteRefusal.codec = () => {
            return enumeration(__InviteRefusalValues);
        };
    })(InviteRefusal = raftpad.InviteRefusal || (raftpad.InviteRefusal = {}));
    let InviteReply;
    (function (InviteReply) {
        let Challenge;
        (function (Challenge) {
            let _codec;
            Challenge.codec = () => {
                if (_codec == null) {
                    _codec = message((obj, w, opts = {}) => {
                        if (opts.lengthDelimited !== false) {
                            w.fork();
                        }
                        if (obj.nonce != null) {
                            w.uint32(10);
                            w.bytes(obj.nonce);
                        }
                        if (obj.proof != null) {
                            w.uint32(18);
                            w.bytes(obj.proof);
                        }
                        if (opts.lengthDelimited !== false) {
                            w.ldelim();
                        }
                    }, (reader, length, opts = {}) => {
                        const obj = {};
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                case 1: {
                                    obj.nonce = reader.bytes();
                                    break;
                                }
                                case 2: {
                                    obj.proof = reader.bytes();
                                    break;
                                }
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                        return obj;
                    }, function* (reader, length, prefix, opts = {}) {
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                case 1: {
                                    yield {
                                        field: `${prefix}.nonce`,
                                        value: reader.bytes()
                                    };
                                    break;
                                }
                                case 2: {
                                    yield {
                                        field: `${prefix}.proof`,
                                        value: reader.bytes()
                                    };
                                    break;
                                }
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                    });
                }
                return _codec;
            };
            function encode(obj) {
                return encodeMessage(obj, Challenge.codec());
            }
            Challenge.encode = encode;
            function decode(buf, opts) {
                return decodeMessage(buf, Challenge.codec(), opts);
            }
            Challenge.decode = decode;
            function stream(buf, opts) {
                return streamMessage(buf, Challenge.codec(), opts);
            }
            Challenge.stream = stream;
        })(Challenge = InviteReply.Challenge || (InviteReply.Challenge = {}));
        let Refused;
        (function (Refused) {
            let _codec;
            Refused.codec = () => {
                if (_codec == null) {
                    _codec = message((obj, w, opts = {}) => {
                        if (opts.lengthDelimited !== false) {
                            w.fork();
                        }
                        if (obj.reason != null) {
                            w.uint32(8);
                            raftpad.InviteRefusal.codec().encode(obj.reason, w);
                        }
                        if (opts.lengthDelimited !== false) {
                            w.ldelim();
                        }
                    }, (reader, length, opts = {}) => {
                        const obj = {};
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                case 1: {
                                    obj.reason = raftpad.InviteRefusal.codec().decode(reader);
                                    break;
                                }
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                        return obj;
                    }, function* (reader, length, prefix, opts = {}) {
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                case 1: {
                                    yield {
                                        field: `${prefix}.reason`,
                                        value: raftpad.InviteRefusal.codec().decode(reader)
                                    };
                                    break;
                                }
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                    });
                }
                return _codec;
            };
            function encode(obj) {
                return encodeMessage(obj, Refused.codec());
            }
            Refused.encode = encode;
            function decode(buf, opts) {
                return decodeMessage(buf, Refused.codec(), opts);
            }
            Refused.decode = decode;
            function stream(buf, opts) {
                return streamMessage(buf, Refused.codec(), opts);
            }
            Refused.stream = stream;
        })(Refused = InviteReply.Refused || (InviteReply.Refused = {}));
        let _codec;
        InviteReply.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    obj = { ...obj };
                    if (obj.answer != null) {
                        obj.refused = undefined;
                        obj.challenge = undefined;
                    }
                    if (obj.refused != null) {
                        obj.answer = undefined;
                        obj.challenge = undefined;
                    }
                    if (obj.challenge != null) {
                        obj.answer = undefined;
                        obj.refused = undefined;
                    }
                    if (obj.challenge != null) {
                        w.uint32(10);
                        raftpad.InviteReply.Challenge.codec().encode(obj.challenge, w);
                    }
                    if (obj.refused != null) {
                        w.uint32(18);
                        raftpad.InviteReply.Refused.codec().encode(obj.refused, w);
                    }
                    if (obj.answer != null) {
                        w.uint32(26);
                        w.bytes(obj.answer);
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {};
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                obj.challenge = raftpad.InviteReply.Challenge.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.challenge
                                });
                                break;
                            }
                            case 2: {
                                obj.refused = raftpad.InviteReply.Refused.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.refused
                                });
                                break;
                            }
                            case 3: {
                                obj.answer = reader.bytes();
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    if (obj.answer != null) {
                        delete obj.refused;
                        delete obj.challenge;
                    }
                    if (obj.refused != null) {
                        delete obj.answer;
                        delete obj.challenge;
                    }
                    if (obj.challenge != null) {
                        delete obj.answer;
                        delete obj.refused;
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                yield* raftpad.InviteReply.Challenge.codec().stream(reader, reader.uint32(), `${prefix}.challenge`, {
                                    limits: opts.limits?.challenge
                                });
                                break;
                            }
                            case 2: {
                                yield* raftpad.InviteReply.Refused.codec().stream(reader, reader.uint32(), `${prefix}.refused`, {
                                    limits: opts.limits?.refused
                                });
                                break;
                            }
                            case 3: {
                                yield {
                                    field: `${prefix}.answer`,
                                    value: reader.bytes()
                                };
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, InviteReply.codec());
        }
        InviteReply.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, InviteReply.codec(), opts);
        }
        InviteReply.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, InviteReply.codec(), opts);
        }
        InviteReply.stream = stream;
    })(InviteReply = raftpad.InviteReply || (raftpad.InviteReply = {}));
    let InviteLink;
    (function (InviteLink) {
        let Laptop;
        (function (Laptop) {
            let _codec;
            Laptop.codec = () => {
                if (_codec == null) {
                    _codec = message((obj, w, opts = {}) => {
                        if (opts.lengthDelimited !== false) {
                            w.fork();
                        }
                        if (obj.publicKey != null) {
                            w.uint32(10);
                            w.bytes(obj.publicKey);
                        }
                        if (obj.name != null) {
                            w.uint32(18);
                            w.string(obj.name);
                        }
                        if (obj.addresses != null && obj.addresses.length > 0) {
                            for (const value of obj.addresses) {
                                w.uint32(26);
                                w.bytes(value);
                            }
                        }
                        if (obj.hosts != null && obj.hosts.length > 0) {
                            for (const value of obj.hosts) {
                                w.uint32(34);
                                w.string(value);
                            }
                        }
                        if (opts.lengthDelimited !== false) {
                            w.ldelim();
                        }
                    }, (reader, length, opts = {}) => {
                        const obj = {
                            addresses: [],
                            hosts: []
                        };
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                case 1: {
                                    obj.publicKey = reader.bytes();
                                    break;
                                }
                                case 2: {
                                    obj.name = reader.string();
                                    break;
                                }
                                case 3: {
                                    if (opts.limits?.addresses != null && obj.addresses.length === opts.limits.addresses) {
                                        throw new MaxLengthError('Decode error - repeated field "addresses" had too many elements');
                                    }
                                    obj.addresses.push(reader.bytes());
                                    break;
                                }
                                case 4: {
                                    if (opts.limits?.hosts != null && obj.hosts.length === opts.limits.hosts) {
                                        throw new MaxLengthError('Decode error - repeated field "hosts" had too many elements');
                                    }
                                    obj.hosts.push(reader.string());
                                    break;
                                }
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                        return obj;
                    }, function* (reader, length, prefix, opts = {}) {
                        const obj = {
                            addresses: 0,
                            hosts: 0
                        };
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                case 1: {
                                    yield {
                                        field: `${prefix}.publicKey`,
                                        value: reader.bytes()
                                    };
                                    break;
                                }
                                case 2: {
                                    yield {
                                        field: `${prefix}.name`,
                                        value: reader.string()
                                    };
                                    break;
                                }
                                case 3: {
                                    if (opts.limits?.addresses != null && obj.addresses === opts.limits.addresses) {
                                        throw new MaxLengthError('Streaming decode error - repeated field "addresses" had too many elements');
                                    }
                                    yield {
                                        field: `${prefix}.addresses[]`,
                                        index: obj.addresses,
                                        value: reader.bytes()
                                    };
                                    obj.addresses++;
                                    break;
                                }
                                case 4: {
                                    if (opts.limits?.hosts != null && obj.hosts === opts.limits.hosts) {
                                        throw new MaxLengthError('Streaming decode error - repeated field "hosts" had too many elements');
                                    }
                                    yield {
                                        field: `${prefix}.hosts[]`,
                                        index: obj.hosts,
                                        value: reader.string()
                                    };
                                    obj.hosts++;
                                    break;
                                }
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                    });
                }
                return _codec;
            };
            function encode(obj) {
                return encodeMessage(obj, Laptop.codec());
            }
            Laptop.encode = encode;
            function decode(buf, opts) {
                return decodeMessage(buf, Laptop.codec(), opts);
            }
            Laptop.decode = decode;
            function stream(buf, opts) {
                return streamMessage(buf, Laptop.codec(), opts);
            }
            Laptop.stream = stream;
        })(Laptop = InviteLink.Laptop || (InviteLink.Laptop = {}));
        let _codec;
        InviteLink.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    if (obj.clusterId != null) {
                        w.uint32(10);
                        w.bytes(obj.clusterId);
                    }
                    if (obj.clusterName != null) {
                        w.uint32(18);
                        w.string(obj.clusterName);
                    }
                    if (obj.secret != null) {
                        w.uint32(26);
                        w.bytes(obj.secret);
                    }
                    if (obj.inviter != null) {
                        w.uint32(34);
                        raftpad.InviteLink.Laptop.codec().encode(obj.inviter, w);
                    }
                    if (obj.others != null && obj.others.length > 0) {
                        for (const value of obj.others) {
                            w.uint32(42);
                            raftpad.InviteLink.Laptop.codec().encode(value, w);
                        }
                    }
                    if (obj.isForRoom != null) {
                        w.uint32(48);
                        w.bool(obj.isForRoom);
                    }
                    if (obj.isForObservers != null) {
                        w.uint32(56);
                        w.bool(obj.isForObservers);
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {
                        others: []
                    };
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                obj.clusterId = reader.bytes();
                                break;
                            }
                            case 2: {
                                obj.clusterName = reader.string();
                                break;
                            }
                            case 3: {
                                obj.secret = reader.bytes();
                                break;
                            }
                            case 4: {
                                obj.inviter = raftpad.InviteLink.Laptop.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.inviter
                                });
                                break;
                            }
                            case 5: {
                                if (opts.limits?.others != null && obj.others.length === opts.limits.others) {
                                    throw new MaxLengthError('Decode error - repeated field "others" had too many elements');
                                }
                                obj.others.push(raftpad.InviteLink.Laptop.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.others$
                                }));
                                break;
                            }
                            case 6: {
                                obj.isForRoom = reader.bool();
                                break;
                            }
                            case 7: {
                                obj.isForObservers = reader.bool();
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const obj = {
                        others: 0
                    };
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                yield {
                                    field: `${prefix}.clusterId`,
                                    value: reader.bytes()
                                };
                                break;
                            }
                            case 2: {
                                yield {
                                    field: `${prefix}.clusterName`,
                                    value: reader.string()
                                };
                                break;
                            }
                            case 3: {
                                yield {
                                    field: `${prefix}.secret`,
                                    value: reader.bytes()
                                };
                                break;
                            }
                            case 4: {
                                yield* raftpad.InviteLink.Laptop.codec().stream(reader, reader.uint32(), `${prefix}.inviter`, {
                                    limits: opts.limits?.inviter
                                });
                                break;
                            }
                            case 5: {
                                if (opts.limits?.others != null && obj.others === opts.limits.others) {
                                    throw new MaxLengthError('Streaming decode error - repeated field "others" had too many elements');
                                }
                                for (const evt of raftpad.InviteLink.Laptop.codec().stream(reader, reader.uint32(), `${prefix}.others[]`, {
                                    limits: opts.limits?.others$
                                })) {
                                    yield {
                                        ...evt,
                                        index: obj.others
                                    };
                                }
                                obj.others++;
                                break;
                            }
                            case 6: {
                                yield {
                                    field: `${prefix}.isForRoom`,
                                    value: reader.bool()
                                };
                                break;
                            }
                            case 7: {
                                yield {
                                    field: `${prefix}.isForObservers`,
                                    value: reader.bool()
                                };
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, InviteLink.codec());
        }
        InviteLink.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, InviteLink.codec(), opts);
        }
        InviteLink.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, InviteLink.codec(), opts);
        }
        InviteLink.stream = stream;
    })(InviteLink = raftpad.InviteLink || (raftpad.InviteLink = {}));
    let SnapshotTransfer;
    (function (SnapshotTransfer) {
        let _codec;
        SnapshotTransfer.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    if (obj.session != null) {
                        w.uint32(8);
                        w.uint64Number(obj.session);
                    }
                    if (obj.index != null) {
                        w.uint32(16);
                        w.uint64Number(obj.index);
                    }
                    if (obj.term != null) {
                        w.uint32(24);
                        w.uint64Number(obj.term);
                    }
                    if (obj.totalBytes != null) {
                        w.uint32(32);
                        w.uint64Number(obj.totalBytes);
                    }
                    if (obj.check != null) {
                        w.uint32(40);
                        w.uint64Number(obj.check);
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {};
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                obj.session = reader.uint64Number();
                                break;
                            }
                            case 2: {
                                obj.index = reader.uint64Number();
                                break;
                            }
                            case 3: {
                                obj.term = reader.uint64Number();
                                break;
                            }
                            case 4: {
                                obj.totalBytes = reader.uint64Number();
                                break;
                            }
                            case 5: {
                                obj.check = reader.uint64Number();
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                yield {
                                    field: `${prefix}.session`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            case 2: {
                                yield {
                                    field: `${prefix}.index`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            case 3: {
                                yield {
                                    field: `${prefix}.term`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            case 4: {
                                yield {
                                    field: `${prefix}.totalBytes`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            case 5: {
                                yield {
                                    field: `${prefix}.check`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, SnapshotTransfer.codec());
        }
        SnapshotTransfer.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, SnapshotTransfer.codec(), opts);
        }
        SnapshotTransfer.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, SnapshotTransfer.codec(), opts);
        }
        SnapshotTransfer.stream = stream;
    })(SnapshotTransfer = raftpad.SnapshotTransfer || (raftpad.SnapshotTransfer = {}));
    let SnapshotAnswer;
    (function (SnapshotAnswer) {
        let Accepted;
        (function (Accepted) {
            let _codec;
            Accepted.codec = () => {
                if (_codec == null) {
                    _codec = message((obj, w, opts = {}) => {
                        if (opts.lengthDelimited !== false) {
                            w.fork();
                        }
                        if (obj.offset != null) {
                            w.uint32(8);
                            w.uint64Number(obj.offset);
                        }
                        if (opts.lengthDelimited !== false) {
                            w.ldelim();
                        }
                    }, (reader, length, opts = {}) => {
                        const obj = {};
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                case 1: {
                                    obj.offset = reader.uint64Number();
                                    break;
                                }
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                        return obj;
                    }, function* (reader, length, prefix, opts = {}) {
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                case 1: {
                                    yield {
                                        field: `${prefix}.offset`,
                                        value: reader.uint64Number()
                                    };
                                    break;
                                }
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                    });
                }
                return _codec;
            };
            function encode(obj) {
                return encodeMessage(obj, Accepted.codec());
            }
            Accepted.encode = encode;
            function decode(buf, opts) {
                return decodeMessage(buf, Accepted.codec(), opts);
            }
            Accepted.decode = decode;
            function stream(buf, opts) {
                return streamMessage(buf, Accepted.codec(), opts);
            }
            Accepted.stream = stream;
        })(Accepted = SnapshotAnswer.Accepted || (SnapshotAnswer.Accepted = {}));
        let Written;
        (function (Written) {
            let _codec;
            Written.codec = () => {
                if (_codec == null) {
                    _codec = message((obj, w, opts = {}) => {
                        if (opts.lengthDelimited !== false) {
                            w.fork();
                        }
                        if (obj.offset != null) {
                            w.uint32(8);
                            w.uint64Number(obj.offset);
                        }
                        if (opts.lengthDelimited !== false) {
                            w.ldelim();
                        }
                    }, (reader, length, opts = {}) => {
                        const obj = {};
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                case 1: {
                                    obj.offset = reader.uint64Number();
                                    break;
                                }
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                        return obj;
                    }, function* (reader, length, prefix, opts = {}) {
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                case 1: {
                                    yield {
                                        field: `${prefix}.offset`,
                                        value: reader.uint64Number()
                                    };
                                    break;
                                }
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                    });
                }
                return _codec;
            };
            function encode(obj) {
                return encodeMessage(obj, Written.codec());
            }
            Written.encode = encode;
            function decode(buf, opts) {
                return decodeMessage(buf, Written.codec(), opts);
            }
            Written.decode = decode;
            function stream(buf, opts) {
                return streamMessage(buf, Written.codec(), opts);
            }
            Written.stream = stream;
        })(Written = SnapshotAnswer.Written || (SnapshotAnswer.Written = {}));
        let Finished;
        (function (Finished) {
            let _codec;
            Finished.codec = () => {
                if (_codec == null) {
                    _codec = message((obj, w, opts = {}) => {
                        if (opts.lengthDelimited !== false) {
                            w.fork();
                        }
                        if (opts.lengthDelimited !== false) {
                            w.ldelim();
                        }
                    }, (reader, length, opts = {}) => {
                        const obj = {};
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                        return obj;
                    }, function* (reader, length, prefix, opts = {}) {
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                    });
                }
                return _codec;
            };
            function encode(obj) {
                return encodeMessage(obj, Finished.codec());
            }
            Finished.encode = encode;
            function decode(buf, opts) {
                return decodeMessage(buf, Finished.codec(), opts);
            }
            Finished.decode = decode;
            function stream(buf, opts) {
                return streamMessage(buf, Finished.codec(), opts);
            }
            Finished.stream = stream;
        })(Finished = SnapshotAnswer.Finished || (SnapshotAnswer.Finished = {}));
        let Refused;
        (function (Refused) {
            let _codec;
            Refused.codec = () => {
                if (_codec == null) {
                    _codec = message((obj, w, opts = {}) => {
                        if (opts.lengthDelimited !== false) {
                            w.fork();
                        }
                        if (obj.reason != null) {
                            w.uint32(10);
                            w.string(obj.reason);
                        }
                        if (opts.lengthDelimited !== false) {
                            w.ldelim();
                        }
                    }, (reader, length, opts = {}) => {
                        const obj = {};
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                case 1: {
                                    obj.reason = reader.string();
                                    break;
                                }
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                        return obj;
                    }, function* (reader, length, prefix, opts = {}) {
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                case 1: {
                                    yield {
                                        field: `${prefix}.reason`,
                                        value: reader.string()
                                    };
                                    break;
                                }
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                    });
                }
                return _codec;
            };
            function encode(obj) {
                return encodeMessage(obj, Refused.codec());
            }
            Refused.encode = encode;
            function decode(buf, opts) {
                return decodeMessage(buf, Refused.codec(), opts);
            }
            Refused.decode = decode;
            function stream(buf, opts) {
                return streamMessage(buf, Refused.codec(), opts);
            }
            Refused.stream = stream;
        })(Refused = SnapshotAnswer.Refused || (SnapshotAnswer.Refused = {}));
        let _codec;
        SnapshotAnswer.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    obj = { ...obj };
                    if (obj.refused != null) {
                        obj.finished = undefined;
                        obj.written = undefined;
                        obj.accepted = undefined;
                    }
                    if (obj.finished != null) {
                        obj.refused = undefined;
                        obj.written = undefined;
                        obj.accepted = undefined;
                    }
                    if (obj.written != null) {
                        obj.refused = undefined;
                        obj.finished = undefined;
                        obj.accepted = undefined;
                    }
                    if (obj.accepted != null) {
                        obj.refused = undefined;
                        obj.finished = undefined;
                        obj.written = undefined;
                    }
                    if (obj.accepted != null) {
                        w.uint32(10);
                        raftpad.SnapshotAnswer.Accepted.codec().encode(obj.accepted, w);
                    }
                    if (obj.written != null) {
                        w.uint32(18);
                        raftpad.SnapshotAnswer.Written.codec().encode(obj.written, w);
                    }
                    if (obj.finished != null) {
                        w.uint32(26);
                        raftpad.SnapshotAnswer.Finished.codec().encode(obj.finished, w);
                    }
                    if (obj.refused != null) {
                        w.uint32(34);
                        raftpad.SnapshotAnswer.Refused.codec().encode(obj.refused, w);
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {};
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                obj.accepted = raftpad.SnapshotAnswer.Accepted.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.accepted
                                });
                                break;
                            }
                            case 2: {
                                obj.written = raftpad.SnapshotAnswer.Written.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.written
                                });
                                break;
                            }
                            case 3: {
                                obj.finished = raftpad.SnapshotAnswer.Finished.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.finished
                                });
                                break;
                            }
                            case 4: {
                                obj.refused = raftpad.SnapshotAnswer.Refused.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.refused
                                });
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    if (obj.refused != null) {
                        delete obj.finished;
                        delete obj.written;
                        delete obj.accepted;
                    }
                    if (obj.finished != null) {
                        delete obj.refused;
                        delete obj.written;
                        delete obj.accepted;
                    }
                    if (obj.written != null) {
                        delete obj.refused;
                        delete obj.finished;
                        delete obj.accepted;
                    }
                    if (obj.accepted != null) {
                        delete obj.refused;
                        delete obj.finished;
                        delete obj.written;
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                yield* raftpad.SnapshotAnswer.Accepted.codec().stream(reader, reader.uint32(), `${prefix}.accepted`, {
                                    limits: opts.limits?.accepted
                                });
                                break;
                            }
                            case 2: {
                                yield* raftpad.SnapshotAnswer.Written.codec().stream(reader, reader.uint32(), `${prefix}.written`, {
                                    limits: opts.limits?.written
                                });
                                break;
                            }
                            case 3: {
                                yield* raftpad.SnapshotAnswer.Finished.codec().stream(reader, reader.uint32(), `${prefix}.finished`, {
                                    limits: opts.limits?.finished
                                });
                                break;
                            }
                            case 4: {
                                yield* raftpad.SnapshotAnswer.Refused.codec().stream(reader, reader.uint32(), `${prefix}.refused`, {
                                    limits: opts.limits?.refused
                                });
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, SnapshotAnswer.codec());
        }
        SnapshotAnswer.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, SnapshotAnswer.codec(), opts);
        }
        SnapshotAnswer.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, SnapshotAnswer.codec(), opts);
        }
        SnapshotAnswer.stream = stream;
    })(SnapshotAnswer = raftpad.SnapshotAnswer || (raftpad.SnapshotAnswer = {}));
    let ReachAsk;
    (function (ReachAsk) {
        let _codec;
        ReachAsk.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    if (obj.port != null) {
                        w.uint32(8);
                        w.uint64Number(obj.port);
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {};
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                obj.port = reader.uint64Number();
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                yield {
                                    field: `${prefix}.port`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, ReachAsk.codec());
        }
        ReachAsk.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, ReachAsk.codec(), opts);
        }
        ReachAsk.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, ReachAsk.codec(), opts);
        }
        ReachAsk.stream = stream;
    })(ReachAsk = raftpad.ReachAsk || (raftpad.ReachAsk = {}));
    let ReachOutcome;
    (function (ReachOutcome) {
        ReachOutcome["REACH_UNSPECIFIED"] = "REACH_UNSPECIFIED";
        ReachOutcome["REACH_CONNECTED"] = "REACH_CONNECTED";
        ReachOutcome["REACH_REFUSED"] = "REACH_REFUSED";
        ReachOutcome["REACH_NO_ANSWER"] = "REACH_NO_ANSWER";
        ReachOutcome["REACH_NO_ROUTE"] = "REACH_NO_ROUTE";
        ReachOutcome["REACH_NOT_ALLOWED"] = "REACH_NOT_ALLOWED";
        ReachOutcome["REACH_FAILED"] = "REACH_FAILED";
        ReachOutcome["REACH_OTHER_PEER"] = "REACH_OTHER_PEER";
        ReachOutcome["REACH_BUSY"] = "REACH_BUSY";
    })(ReachOutcome = raftpad.ReachOutcome || (raftpad.ReachOutcome = {}));
    let __ReachOutcomeValues;
    (function (__ReachOutcomeValues) {
        __ReachOutcomeValues[__ReachOutcomeValues["REACH_UNSPECIFIED"] = 0] = "REACH_UNSPECIFIED";
        __ReachOutcomeValues[__ReachOutcomeValues["REACH_CONNECTED"] = 1] = "REACH_CONNECTED";
        __ReachOutcomeValues[__ReachOutcomeValues["REACH_REFUSED"] = 2] = "REACH_REFUSED";
        __ReachOutcomeValues[__ReachOutcomeValues["REACH_NO_ANSWER"] = 3] = "REACH_NO_ANSWER";
        __ReachOutcomeValues[__ReachOutcomeValues["REACH_NO_ROUTE"] = 4] = "REACH_NO_ROUTE";
        __ReachOutcomeValues[__ReachOutcomeValues["REACH_NOT_ALLOWED"] = 5] = "REACH_NOT_ALLOWED";
        __ReachOutcomeValues[__ReachOutcomeValues["REACH_FAILED"] = 6] = "REACH_FAILED";
        __ReachOutcomeValues[__ReachOutcomeValues["REACH_OTHER_PEER"] = 7] = "REACH_OTHER_PEER";
        __ReachOutcomeValues[__ReachOutcomeValues["REACH_BUSY"] = 8] = "REACH_BUSY";
    })(__ReachOutcomeValues || (__ReachOutcomeValues = {}));
    (function (ReachOutcome) {
        ReachOutcome.codec = () => {
            return enumeration(__ReachOutcomeValues);
        };
    })(ReachOutcome = raftpad.ReachOutcome || (raftpad.ReachOutcome = {}));
    let ReachAnswer;
    (function (ReachAnswer) {
        let _codec;
        ReachAnswer.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    if (obj.outcome != null) {
                        w.uint32(8);
                        raftpad.ReachOutcome.codec().encode(obj.outcome, w);
                    }
                    if (obj.tookMs != null) {
                        w.uint32(16);
                        w.uint64Number(obj.tookMs);
                    }
                    if (obj.host != null) {
                        w.uint32(26);
                        w.string(obj.host);
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {};
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                obj.outcome = raftpad.ReachOutcome.codec().decode(reader);
                                break;
                            }
                            case 2: {
                                obj.tookMs = reader.uint64Number();
                                break;
                            }
                            case 3: {
                                obj.host = reader.string();
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                yield {
                                    field: `${prefix}.outcome`,
                                    value: raftpad.ReachOutcome.codec().decode(reader)
                                };
                                break;
                            }
                            case 2: {
                                yield {
                                    field: `${prefix}.tookMs`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            case 3: {
                                yield {
                                    field: `${prefix}.host`,
                                    value: reader.string()
                                };
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, ReachAnswer.codec());
        }
        ReachAnswer.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, ReachAnswer.codec(), opts);
        }
        ReachAnswer.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, ReachAnswer.codec(), opts);
        }
        ReachAnswer.stream = stream;
    })(ReachAnswer = raftpad.ReachAnswer || (raftpad.ReachAnswer = {}));
    let NeighbourList;
    (function (NeighbourList) {
        let _codec;
        NeighbourList.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    if (obj.members != null && obj.members.length > 0) {
                        for (const value of obj.members) {
                            w.uint32(10);
                            w.string(value);
                        }
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {
                        members: []
                    };
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                if (opts.limits?.members != null && obj.members.length === opts.limits.members) {
                                    throw new MaxLengthError('Decode error - repeated field "members" had too many elements');
                                }
                                obj.members.push(reader.string());
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const obj = {
                        members: 0
                    };
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                if (opts.limits?.members != null && obj.members === opts.limits.members) {
                                    throw new MaxLengthError('Streaming decode error - repeated field "members" had too many elements');
                                }
                                yield {
                                    field: `${prefix}.members[]`,
                                    index: obj.members,
                                    value: reader.string()
                                };
                                obj.members++;
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, NeighbourList.codec());
        }
        NeighbourList.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, NeighbourList.codec(), opts);
        }
        NeighbourList.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, NeighbourList.codec(), opts);
        }
        NeighbourList.stream = stream;
    })(NeighbourList = raftpad.NeighbourList || (raftpad.NeighbourList = {}));
    let CarryAsk;
    (function (CarryAsk) {
        let _codec;
        CarryAsk.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    obj = { ...obj };
                    if (obj.from != null) {
                        obj.to = undefined;
                    }
                    if (obj.to != null) {
                        obj.from = undefined;
                    }
                    if (obj.to != null) {
                        w.uint32(10);
                        w.string(obj.to);
                    }
                    if (obj.from != null) {
                        w.uint32(18);
                        w.string(obj.from);
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {};
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                obj.to = reader.string();
                                break;
                            }
                            case 2: {
                                obj.from = reader.string();
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    if (obj.from != null) {
                        delete obj.to;
                    }
                    if (obj.to != null) {
                        delete obj.from;
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                yield {
                                    field: `${prefix}.to`,
                                    value: reader.string()
                                };
                                break;
                            }
                            case 2: {
                                yield {
                                    field: `${prefix}.from`,
                                    value: reader.string()
                                };
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, CarryAsk.codec());
        }
        CarryAsk.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, CarryAsk.codec(), opts);
        }
        CarryAsk.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, CarryAsk.codec(), opts);
        }
        CarryAsk.stream = stream;
    })(CarryAsk = raftpad.CarryAsk || (raftpad.CarryAsk = {}));
    let TraceAsk;
    (function (TraceAsk) {
        let _codec;
        TraceAsk.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    if (obj.afterMs != null) {
                        w.uint32(9);
                        w.double(obj.afterMs);
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {};
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                obj.afterMs = reader.double();
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                yield {
                                    field: `${prefix}.afterMs`,
                                    value: reader.double()
                                };
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, TraceAsk.codec());
        }
        TraceAsk.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, TraceAsk.codec(), opts);
        }
        TraceAsk.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, TraceAsk.codec(), opts);
        }
        TraceAsk.stream = stream;
    })(TraceAsk = raftpad.TraceAsk || (raftpad.TraceAsk = {}));
    let TraceAnswer;
    (function (TraceAnswer) {
        let _codec;
        TraceAnswer.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    if (obj.members != null && obj.members.length > 0) {
                        for (const value of obj.members) {
                            w.uint32(10);
                            w.string(value);
                        }
                    }
                    if (obj.events != null && obj.events.length > 0) {
                        for (const value of obj.events) {
                            w.uint32(18);
                            raftpad.TracedEvent.codec().encode(value, w);
                        }
                    }
                    if (obj.isPast != null) {
                        w.uint32(24);
                        w.bool(obj.isPast);
                    }
                    if (obj.sentAtMs != null) {
                        w.uint32(33);
                        w.double(obj.sentAtMs);
                    }
                    if (obj.heldMs != null) {
                        w.uint32(41);
                        w.double(obj.heldMs);
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {
                        members: [],
                        events: []
                    };
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                if (opts.limits?.members != null && obj.members.length === opts.limits.members) {
                                    throw new MaxLengthError('Decode error - repeated field "members" had too many elements');
                                }
                                obj.members.push(reader.string());
                                break;
                            }
                            case 2: {
                                if (opts.limits?.events != null && obj.events.length === opts.limits.events) {
                                    throw new MaxLengthError('Decode error - repeated field "events" had too many elements');
                                }
                                obj.events.push(raftpad.TracedEvent.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.events$
                                }));
                                break;
                            }
                            case 3: {
                                obj.isPast = reader.bool();
                                break;
                            }
                            case 4: {
                                obj.sentAtMs = reader.double();
                                break;
                            }
                            case 5: {
                                obj.heldMs = reader.double();
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const obj = {
                        members: 0,
                        events: 0
                    };
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                if (opts.limits?.members != null && obj.members === opts.limits.members) {
                                    throw new MaxLengthError('Streaming decode error - repeated field "members" had too many elements');
                                }
                                yield {
                                    field: `${prefix}.members[]`,
                                    index: obj.members,
                                    value: reader.string()
                                };
                                obj.members++;
                                break;
                            }
                            case 2: {
                                if (opts.limits?.events != null && obj.events === opts.limits.events) {
                                    throw new MaxLengthError('Streaming decode error - repeated field "events" had too many elements');
                                }
                                for (const evt of raftpad.TracedEvent.codec().stream(reader, reader.uint32(), `${prefix}.events[]`, {
                                    limits: opts.limits?.events$
                                })) {
                                    yield {
                                        ...evt,
                                        index: obj.events
                                    };
                                }
                                obj.events++;
                                break;
                            }
                            case 3: {
                                yield {
                                    field: `${prefix}.isPast`,
                                    value: reader.bool()
                                };
                                break;
                            }
                            case 4: {
                                yield {
                                    field: `${prefix}.sentAtMs`,
                                    value: reader.double()
                                };
                                break;
                            }
                            case 5: {
                                yield {
                                    field: `${prefix}.heldMs`,
                                    value: reader.double()
                                };
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, TraceAnswer.codec());
        }
        TraceAnswer.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, TraceAnswer.codec(), opts);
        }
        TraceAnswer.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, TraceAnswer.codec(), opts);
        }
        TraceAnswer.stream = stream;
    })(TraceAnswer = raftpad.TraceAnswer || (raftpad.TraceAnswer = {}));
    let TracedEvent;
    (function (TracedEvent) {
        let Role;
        (function (Role) {
            let _codec;
            Role.codec = () => {
                if (_codec == null) {
                    _codec = message((obj, w, opts = {}) => {
                        if (opts.lengthDelimited !== false) {
                            w.fork();
                        }
                        if (obj.role != null) {
                            w.uint32(8);
                            raftpad.TracedRole.codec().encode(obj.role, w);
                        }
                        if (obj.term != null) {
                            w.uint32(16);
                            w.uint64Number(obj.term);
                        }
                        if (obj.leader != null) {
                            w.uint32(24);
                            w.uint32(obj.leader);
                        }
                        if (opts.lengthDelimited !== false) {
                            w.ldelim();
                        }
                    }, (reader, length, opts = {}) => {
                        const obj = {};
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                case 1: {
                                    obj.role = raftpad.TracedRole.codec().decode(reader);
                                    break;
                                }
                                case 2: {
                                    obj.term = reader.uint64Number();
                                    break;
                                }
                                case 3: {
                                    obj.leader = reader.uint32();
                                    break;
                                }
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                        return obj;
                    }, function* (reader, length, prefix, opts = {}) {
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                case 1: {
                                    yield {
                                        field: `${prefix}.role`,
                                        value: raftpad.TracedRole.codec().decode(reader)
                                    };
                                    break;
                                }
                                case 2: {
                                    yield {
                                        field: `${prefix}.term`,
                                        value: reader.uint64Number()
                                    };
                                    break;
                                }
                                case 3: {
                                    yield {
                                        field: `${prefix}.leader`,
                                        value: reader.uint32()
                                    };
                                    break;
                                }
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                    });
                }
                return _codec;
            };
            function encode(obj) {
                return encodeMessage(obj, Role.codec());
            }
            Role.encode = encode;
            function decode(buf, opts) {
                return decodeMessage(buf, Role.codec(), opts);
            }
            Role.decode = decode;
            function stream(buf, opts) {
                return streamMessage(buf, Role.codec(), opts);
            }
            Role.stream = stream;
        })(Role = TracedEvent.Role || (TracedEvent.Role = {}));
        let Vote;
        (function (Vote) {
            let _codec;
            Vote.codec = () => {
                if (_codec == null) {
                    _codec = message((obj, w, opts = {}) => {
                        if (opts.lengthDelimited !== false) {
                            w.fork();
                        }
                        if (obj.term != null) {
                            w.uint32(8);
                            w.uint64Number(obj.term);
                        }
                        if (obj.candidate != null) {
                            w.uint32(16);
                            w.uint32(obj.candidate);
                        }
                        if (obj.granted != null) {
                            w.uint32(24);
                            w.bool(obj.granted);
                        }
                        if (obj.isPreVote != null) {
                            w.uint32(32);
                            w.bool(obj.isPreVote);
                        }
                        if (opts.lengthDelimited !== false) {
                            w.ldelim();
                        }
                    }, (reader, length, opts = {}) => {
                        const obj = {};
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                case 1: {
                                    obj.term = reader.uint64Number();
                                    break;
                                }
                                case 2: {
                                    obj.candidate = reader.uint32();
                                    break;
                                }
                                case 3: {
                                    obj.granted = reader.bool();
                                    break;
                                }
                                case 4: {
                                    obj.isPreVote = reader.bool();
                                    break;
                                }
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                        return obj;
                    }, function* (reader, length, prefix, opts = {}) {
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                case 1: {
                                    yield {
                                        field: `${prefix}.term`,
                                        value: reader.uint64Number()
                                    };
                                    break;
                                }
                                case 2: {
                                    yield {
                                        field: `${prefix}.candidate`,
                                        value: reader.uint32()
                                    };
                                    break;
                                }
                                case 3: {
                                    yield {
                                        field: `${prefix}.granted`,
                                        value: reader.bool()
                                    };
                                    break;
                                }
                                case 4: {
                                    yield {
                                        field: `${prefix}.isPreVote`,
                                        value: reader.bool()
                                    };
                                    break;
                                }
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                    });
                }
                return _codec;
            };
            function encode(obj) {
                return encodeMessage(obj, Vote.codec());
            }
            Vote.encode = encode;
            function decode(buf, opts) {
                return decodeMessage(buf, Vote.codec(), opts);
            }
            Vote.decode = decode;
            function stream(buf, opts) {
                return streamMessage(buf, Vote.codec(), opts);
            }
            Vote.stream = stream;
        })(Vote = TracedEvent.Vote || (TracedEvent.Vote = {}));
        let Group;
        (function (Group) {
            let _codec;
            Group.codec = () => {
                if (_codec == null) {
                    _codec = message((obj, w, opts = {}) => {
                        if (opts.lengthDelimited !== false) {
                            w.fork();
                        }
                        if (obj.index != null) {
                            w.uint32(8);
                            w.uint64Number(obj.index);
                        }
                        if (obj.voters != null && obj.voters.length > 0) {
                            for (const value of obj.voters) {
                                w.uint32(16);
                                w.uint32(value);
                            }
                        }
                        if (obj.votersOutgoing != null && obj.votersOutgoing.length > 0) {
                            for (const value of obj.votersOutgoing) {
                                w.uint32(24);
                                w.uint32(value);
                            }
                        }
                        if (obj.learners != null && obj.learners.length > 0) {
                            for (const value of obj.learners) {
                                w.uint32(32);
                                w.uint32(value);
                            }
                        }
                        if (opts.lengthDelimited !== false) {
                            w.ldelim();
                        }
                    }, (reader, length, opts = {}) => {
                        const obj = {
                            voters: [],
                            votersOutgoing: [],
                            learners: []
                        };
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                case 1: {
                                    obj.index = reader.uint64Number();
                                    break;
                                }
                                case 2: {
                                    if (opts.limits?.voters != null && obj.voters.length === opts.limits.voters) {
                                        throw new MaxLengthError('Decode error - repeated field "voters" had too many elements');
                                    }
                                    obj.voters.push(reader.uint32());
                                    break;
                                }
                                case 3: {
                                    if (opts.limits?.votersOutgoing != null && obj.votersOutgoing.length === opts.limits.votersOutgoing) {
                                        throw new MaxLengthError('Decode error - repeated field "votersOutgoing" had too many elements');
                                    }
                                    obj.votersOutgoing.push(reader.uint32());
                                    break;
                                }
                                case 4: {
                                    if (opts.limits?.learners != null && obj.learners.length === opts.limits.learners) {
                                        throw new MaxLengthError('Decode error - repeated field "learners" had too many elements');
                                    }
                                    obj.learners.push(reader.uint32());
                                    break;
                                }
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                        return obj;
                    }, function* (reader, length, prefix, opts = {}) {
                        const obj = {
                            voters: 0,
                            votersOutgoing: 0,
                            learners: 0
                        };
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                case 1: {
                                    yield {
                                        field: `${prefix}.index`,
                                        value: reader.uint64Number()
                                    };
                                    break;
                                }
                                case 2: {
                                    if (opts.limits?.voters != null && obj.voters === opts.limits.voters) {
                                        throw new MaxLengthError('Streaming decode error - repeated field "voters" had too many elements');
                                    }
                                    yield {
                                        field: `${prefix}.voters[]`,
                                        index: obj.voters,
                                        value: reader.uint32()
                                    };
                                    obj.voters++;
                                    break;
                                }
                                case 3: {
                                    if (opts.limits?.votersOutgoing != null && obj.votersOutgoing === opts.limits.votersOutgoing) {
                                        throw new MaxLengthError('Streaming decode error - repeated field "votersOutgoing" had too many elements');
                                    }
                                    yield {
                                        field: `${prefix}.votersOutgoing[]`,
                                        index: obj.votersOutgoing,
                                        value: reader.uint32()
                                    };
                                    obj.votersOutgoing++;
                                    break;
                                }
                                case 4: {
                                    if (opts.limits?.learners != null && obj.learners === opts.limits.learners) {
                                        throw new MaxLengthError('Streaming decode error - repeated field "learners" had too many elements');
                                    }
                                    yield {
                                        field: `${prefix}.learners[]`,
                                        index: obj.learners,
                                        value: reader.uint32()
                                    };
                                    obj.learners++;
                                    break;
                                }
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                    });
                }
                return _codec;
            };
            function encode(obj) {
                return encodeMessage(obj, Group.codec());
            }
            Group.encode = encode;
            function decode(buf, opts) {
                return decodeMessage(buf, Group.codec(), opts);
            }
            Group.decode = decode;
            function stream(buf, opts) {
                return streamMessage(buf, Group.codec(), opts);
            }
            Group.stream = stream;
        })(Group = TracedEvent.Group || (TracedEvent.Group = {}));
        let State;
        (function (State) {
            let _codec;
            State.codec = () => {
                if (_codec == null) {
                    _codec = message((obj, w, opts = {}) => {
                        if (opts.lengthDelimited !== false) {
                            w.fork();
                        }
                        if (obj.role != null) {
                            w.uint32(10);
                            raftpad.TracedEvent.Role.codec().encode(obj.role, w);
                        }
                        if (obj.votedFor != null) {
                            w.uint32(16);
                            w.uint32(obj.votedFor);
                        }
                        if (obj.commitIndex != null) {
                            w.uint32(24);
                            w.uint64Number(obj.commitIndex);
                        }
                        if (obj.lastIndex != null) {
                            w.uint32(32);
                            w.uint64Number(obj.lastIndex);
                        }
                        if (obj.durableIndex != null) {
                            w.uint32(40);
                            w.uint64Number(obj.durableIndex);
                        }
                        if (obj.snapshotIndex != null) {
                            w.uint32(48);
                            w.uint64Number(obj.snapshotIndex);
                        }
                        if (obj.group != null) {
                            w.uint32(58);
                            raftpad.TracedEvent.Group.codec().encode(obj.group, w);
                        }
                        if (obj.log != null && obj.log.length > 0) {
                            for (const value of obj.log) {
                                w.uint32(66);
                                raftpad.TracedEvent.Appended.codec().encode(value, w);
                            }
                        }
                        if (opts.lengthDelimited !== false) {
                            w.ldelim();
                        }
                    }, (reader, length, opts = {}) => {
                        const obj = {
                            log: []
                        };
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                case 1: {
                                    obj.role = raftpad.TracedEvent.Role.codec().decode(reader, reader.uint32(), {
                                        limits: opts.limits?.role
                                    });
                                    break;
                                }
                                case 2: {
                                    obj.votedFor = reader.uint32();
                                    break;
                                }
                                case 3: {
                                    obj.commitIndex = reader.uint64Number();
                                    break;
                                }
                                case 4: {
                                    obj.lastIndex = reader.uint64Number();
                                    break;
                                }
                                case 5: {
                                    obj.durableIndex = reader.uint64Number();
                                    break;
                                }
                                case 6: {
                                    obj.snapshotIndex = reader.uint64Number();
                                    break;
                                }
                                case 7: {
                                    obj.group = raftpad.TracedEvent.Group.codec().decode(reader, reader.uint32(), {
                                        limits: opts.limits?.group
                                    });
                                    break;
                                }
                                case 8: {
                                    if (opts.limits?.log != null && obj.log.length === opts.limits.log) {
                                        throw new MaxLengthError('Decode error - repeated field "log" had too many elements');
                                    }
                                    obj.log.push(raftpad.TracedEvent.Appended.codec().decode(reader, reader.uint32(), {
                                        limits: opts.limits?.log$
                                    }));
                                    break;
                                }
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                        return obj;
                    }, function* (reader, length, prefix, opts = {}) {
                        const obj = {
                            log: 0
                        };
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                case 1: {
                                    yield* raftpad.TracedEvent.Role.codec().stream(reader, reader.uint32(), `${prefix}.role`, {
                                        limits: opts.limits?.role
                                    });
                                    break;
                                }
                                case 2: {
                                    yield {
                                        field: `${prefix}.votedFor`,
                                        value: reader.uint32()
                                    };
                                    break;
                                }
                                case 3: {
                                    yield {
                                        field: `${prefix}.commitIndex`,
                                        value: reader.uint64Number()
                                    };
                                    break;
                                }
                                case 4: {
                                    yield {
                                        field: `${prefix}.lastIndex`,
                                        value: reader.uint64Number()
                                    };
                                    break;
                                }
                                case 5: {
                                    yield {
                                        field: `${prefix}.durableIndex`,
                                        value: reader.uint64Number()
                                    };
                                    break;
                                }
                                case 6: {
                                    yield {
                                        field: `${prefix}.snapshotIndex`,
                                        value: reader.uint64Number()
                                    };
                                    break;
                                }
                                case 7: {
                                    yield* raftpad.TracedEvent.Group.codec().stream(reader, reader.uint32(), `${prefix}.group`, {
                                        limits: opts.limits?.group
                                    });
                                    break;
                                }
                                case 8: {
                                    if (opts.limits?.log != null && obj.log === opts.limits.log) {
                                        throw new MaxLengthError('Streaming decode error - repeated field "log" had too many elements');
                                    }
                                    for (const evt of raftpad.TracedEvent.Appended.codec().stream(reader, reader.uint32(), `${prefix}.log[]`, {
                                        limits: opts.limits?.log$
                                    })) {
                                        yield {
                                            ...evt,
                                            index: obj.log
                                        };
                                    }
                                    obj.log++;
                                    break;
                                }
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                    });
                }
                return _codec;
            };
            function encode(obj) {
                return encodeMessage(obj, State.codec());
            }
            State.encode = encode;
            function decode(buf, opts) {
                return decodeMessage(buf, State.codec(), opts);
            }
            State.decode = decode;
            function stream(buf, opts) {
                return streamMessage(buf, State.codec(), opts);
            }
            State.stream = stream;
        })(State = TracedEvent.State || (TracedEvent.State = {}));
        let Sent;
        (function (Sent) {
            let _codec;
            Sent.codec = () => {
                if (_codec == null) {
                    _codec = message((obj, w, opts = {}) => {
                        if (opts.lengthDelimited !== false) {
                            w.fork();
                        }
                        if (obj.id != null) {
                            w.uint32(8);
                            w.uint64Number(obj.id);
                        }
                        if (obj.to != null) {
                            w.uint32(16);
                            w.uint32(obj.to);
                        }
                        if (obj.kind != null) {
                            w.uint32(24);
                            raftpad.TracedMessage.codec().encode(obj.kind, w);
                        }
                        if (obj.term != null) {
                            w.uint32(32);
                            w.uint64Number(obj.term);
                        }
                        if (obj.index != null) {
                            w.uint32(40);
                            w.uint64Number(obj.index);
                        }
                        if (opts.lengthDelimited !== false) {
                            w.ldelim();
                        }
                    }, (reader, length, opts = {}) => {
                        const obj = {};
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                case 1: {
                                    obj.id = reader.uint64Number();
                                    break;
                                }
                                case 2: {
                                    obj.to = reader.uint32();
                                    break;
                                }
                                case 3: {
                                    obj.kind = raftpad.TracedMessage.codec().decode(reader);
                                    break;
                                }
                                case 4: {
                                    obj.term = reader.uint64Number();
                                    break;
                                }
                                case 5: {
                                    obj.index = reader.uint64Number();
                                    break;
                                }
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                        return obj;
                    }, function* (reader, length, prefix, opts = {}) {
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                case 1: {
                                    yield {
                                        field: `${prefix}.id`,
                                        value: reader.uint64Number()
                                    };
                                    break;
                                }
                                case 2: {
                                    yield {
                                        field: `${prefix}.to`,
                                        value: reader.uint32()
                                    };
                                    break;
                                }
                                case 3: {
                                    yield {
                                        field: `${prefix}.kind`,
                                        value: raftpad.TracedMessage.codec().decode(reader)
                                    };
                                    break;
                                }
                                case 4: {
                                    yield {
                                        field: `${prefix}.term`,
                                        value: reader.uint64Number()
                                    };
                                    break;
                                }
                                case 5: {
                                    yield {
                                        field: `${prefix}.index`,
                                        value: reader.uint64Number()
                                    };
                                    break;
                                }
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                    });
                }
                return _codec;
            };
            function encode(obj) {
                return encodeMessage(obj, Sent.codec());
            }
            Sent.encode = encode;
            function decode(buf, opts) {
                return decodeMessage(buf, Sent.codec(), opts);
            }
            Sent.decode = decode;
            function stream(buf, opts) {
                return streamMessage(buf, Sent.codec(), opts);
            }
            Sent.stream = stream;
        })(Sent = TracedEvent.Sent || (TracedEvent.Sent = {}));
        let Received;
        (function (Received) {
            let _codec;
            Received.codec = () => {
                if (_codec == null) {
                    _codec = message((obj, w, opts = {}) => {
                        if (opts.lengthDelimited !== false) {
                            w.fork();
                        }
                        if (obj.id != null) {
                            w.uint32(8);
                            w.uint64Number(obj.id);
                        }
                        if (obj.from != null) {
                            w.uint32(16);
                            w.uint32(obj.from);
                        }
                        if (opts.lengthDelimited !== false) {
                            w.ldelim();
                        }
                    }, (reader, length, opts = {}) => {
                        const obj = {};
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                case 1: {
                                    obj.id = reader.uint64Number();
                                    break;
                                }
                                case 2: {
                                    obj.from = reader.uint32();
                                    break;
                                }
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                        return obj;
                    }, function* (reader, length, prefix, opts = {}) {
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                case 1: {
                                    yield {
                                        field: `${prefix}.id`,
                                        value: reader.uint64Number()
                                    };
                                    break;
                                }
                                case 2: {
                                    yield {
                                        field: `${prefix}.from`,
                                        value: reader.uint32()
                                    };
                                    break;
                                }
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                    });
                }
                return _codec;
            };
            function encode(obj) {
                return encodeMessage(obj, Received.codec());
            }
            Received.encode = encode;
            function decode(buf, opts) {
                return decodeMessage(buf, Received.codec(), opts);
            }
            Received.decode = decode;
            function stream(buf, opts) {
                return streamMessage(buf, Received.codec(), opts);
            }
            Received.stream = stream;
        })(Received = TracedEvent.Received || (TracedEvent.Received = {}));
        let Appended;
        (function (Appended) {
            let _codec;
            Appended.codec = () => {
                if (_codec == null) {
                    _codec = message((obj, w, opts = {}) => {
                        if (opts.lengthDelimited !== false) {
                            w.fork();
                        }
                        if (obj.from != null) {
                            w.uint32(8);
                            w.uint64Number(obj.from);
                        }
                        if (obj.to != null) {
                            w.uint32(16);
                            w.uint64Number(obj.to);
                        }
                        if (obj.term != null) {
                            w.uint32(24);
                            w.uint64Number(obj.term);
                        }
                        if (obj.kind != null) {
                            w.uint32(32);
                            raftpad.TracedEntry.codec().encode(obj.kind, w);
                        }
                        if (opts.lengthDelimited !== false) {
                            w.ldelim();
                        }
                    }, (reader, length, opts = {}) => {
                        const obj = {};
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                case 1: {
                                    obj.from = reader.uint64Number();
                                    break;
                                }
                                case 2: {
                                    obj.to = reader.uint64Number();
                                    break;
                                }
                                case 3: {
                                    obj.term = reader.uint64Number();
                                    break;
                                }
                                case 4: {
                                    obj.kind = raftpad.TracedEntry.codec().decode(reader);
                                    break;
                                }
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                        return obj;
                    }, function* (reader, length, prefix, opts = {}) {
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                case 1: {
                                    yield {
                                        field: `${prefix}.from`,
                                        value: reader.uint64Number()
                                    };
                                    break;
                                }
                                case 2: {
                                    yield {
                                        field: `${prefix}.to`,
                                        value: reader.uint64Number()
                                    };
                                    break;
                                }
                                case 3: {
                                    yield {
                                        field: `${prefix}.term`,
                                        value: reader.uint64Number()
                                    };
                                    break;
                                }
                                case 4: {
                                    yield {
                                        field: `${prefix}.kind`,
                                        value: raftpad.TracedEntry.codec().decode(reader)
                                    };
                                    break;
                                }
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                    });
                }
                return _codec;
            };
            function encode(obj) {
                return encodeMessage(obj, Appended.codec());
            }
            Appended.encode = encode;
            function decode(buf, opts) {
                return decodeMessage(buf, Appended.codec(), opts);
            }
            Appended.decode = decode;
            function stream(buf, opts) {
                return streamMessage(buf, Appended.codec(), opts);
            }
            Appended.stream = stream;
        })(Appended = TracedEvent.Appended || (TracedEvent.Appended = {}));
        let Stored;
        (function (Stored) {
            let _codec;
            Stored.codec = () => {
                if (_codec == null) {
                    _codec = message((obj, w, opts = {}) => {
                        if (opts.lengthDelimited !== false) {
                            w.fork();
                        }
                        if (obj.index != null) {
                            w.uint32(8);
                            w.uint64Number(obj.index);
                        }
                        if (obj.tookMs != null) {
                            w.uint32(17);
                            w.double(obj.tookMs);
                        }
                        if (opts.lengthDelimited !== false) {
                            w.ldelim();
                        }
                    }, (reader, length, opts = {}) => {
                        const obj = {};
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                case 1: {
                                    obj.index = reader.uint64Number();
                                    break;
                                }
                                case 2: {
                                    obj.tookMs = reader.double();
                                    break;
                                }
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                        return obj;
                    }, function* (reader, length, prefix, opts = {}) {
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                case 1: {
                                    yield {
                                        field: `${prefix}.index`,
                                        value: reader.uint64Number()
                                    };
                                    break;
                                }
                                case 2: {
                                    yield {
                                        field: `${prefix}.tookMs`,
                                        value: reader.double()
                                    };
                                    break;
                                }
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                    });
                }
                return _codec;
            };
            function encode(obj) {
                return encodeMessage(obj, Stored.codec());
            }
            Stored.encode = encode;
            function decode(buf, opts) {
                return decodeMessage(buf, Stored.codec(), opts);
            }
            Stored.decode = decode;
            function stream(buf, opts) {
                return streamMessage(buf, Stored.codec(), opts);
            }
            Stored.stream = stream;
        })(Stored = TracedEvent.Stored || (TracedEvent.Stored = {}));
        let SnapshotSent;
        (function (SnapshotSent) {
            let _codec;
            SnapshotSent.codec = () => {
                if (_codec == null) {
                    _codec = message((obj, w, opts = {}) => {
                        if (opts.lengthDelimited !== false) {
                            w.fork();
                        }
                        if (obj.index != null) {
                            w.uint32(8);
                            w.uint64Number(obj.index);
                        }
                        if (obj.to != null) {
                            w.uint32(16);
                            w.uint32(obj.to);
                        }
                        if (opts.lengthDelimited !== false) {
                            w.ldelim();
                        }
                    }, (reader, length, opts = {}) => {
                        const obj = {};
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                case 1: {
                                    obj.index = reader.uint64Number();
                                    break;
                                }
                                case 2: {
                                    obj.to = reader.uint32();
                                    break;
                                }
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                        return obj;
                    }, function* (reader, length, prefix, opts = {}) {
                        const end = length == null ? reader.len : reader.pos + length;
                        while (reader.pos < end) {
                            const tag = reader.uint32();
                            switch (tag >>> 3) {
                                case 1: {
                                    yield {
                                        field: `${prefix}.index`,
                                        value: reader.uint64Number()
                                    };
                                    break;
                                }
                                case 2: {
                                    yield {
                                        field: `${prefix}.to`,
                                        value: reader.uint32()
                                    };
                                    break;
                                }
                                default: {
                                    reader.skipType(tag & 7);
                                    break;
                                }
                            }
                        }
                    });
                }
                return _codec;
            };
            function encode(obj) {
                return encodeMessage(obj, SnapshotSent.codec());
            }
            SnapshotSent.encode = encode;
            function decode(buf, opts) {
                return decodeMessage(buf, SnapshotSent.codec(), opts);
            }
            SnapshotSent.decode = decode;
            function stream(buf, opts) {
                return streamMessage(buf, SnapshotSent.codec(), opts);
            }
            SnapshotSent.stream = stream;
        })(SnapshotSent = TracedEvent.SnapshotSent || (TracedEvent.SnapshotSent = {}));
        let _codec;
        TracedEvent.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    obj = { ...obj };
                    if (obj.steppedDown != null) {
                        obj.snapshotSent = undefined;
                        obj.snapshotInstalled = undefined;
                        obj.snapshotTaken = undefined;
                        obj.transfer = undefined;
                        obj.group = undefined;
                        obj.committed = undefined;
                        obj.stored = undefined;
                        obj.truncated = undefined;
                        obj.appended = undefined;
                        obj.received = undefined;
                        obj.sent = undefined;
                        obj.heartbeat = undefined;
                        obj.vote = undefined;
                        obj.role = undefined;
                        obj.state = undefined;
                    }
                    if (obj.snapshotSent != null) {
                        obj.steppedDown = undefined;
                        obj.snapshotInstalled = undefined;
                        obj.snapshotTaken = undefined;
                        obj.transfer = undefined;
                        obj.group = undefined;
                        obj.committed = undefined;
                        obj.stored = undefined;
                        obj.truncated = undefined;
                        obj.appended = undefined;
                        obj.received = undefined;
                        obj.sent = undefined;
                        obj.heartbeat = undefined;
                        obj.vote = undefined;
                        obj.role = undefined;
                        obj.state = undefined;
                    }
                    if (obj.snapshotInstalled != null) {
                        obj.steppedDown = undefined;
                        obj.snapshotSent = undefined;
                        obj.snapshotTaken = undefined;
                        obj.transfer = undefined;
                        obj.group = undefined;
                        obj.committed = undefined;
                        obj.stored = undefined;
                        obj.truncated = undefined;
                        obj.appended = undefined;
                        obj.received = undefined;
                        obj.sent = undefined;
                        obj.heartbeat = undefined;
                        obj.vote = undefined;
                        obj.role = undefined;
                        obj.state = undefined;
                    }
                    if (obj.snapshotTaken != null) {
                        obj.steppedDown = undefined;
                        obj.snapshotSent = undefined;
                        obj.snapshotInstalled = undefined;
                        obj.transfer = undefined;
                        obj.group = undefined;
                        obj.committed = undefined;
                        obj.stored = undefined;
                        obj.truncated = undefined;
                        obj.appended = undefined;
                        obj.received = undefined;
                        obj.sent = undefined;
                        obj.heartbeat = undefined;
                        obj.vote = undefined;
                        obj.role = undefined;
                        obj.state = undefined;
                    }
                    if (obj.transfer != null) {
                        obj.steppedDown = undefined;
                        obj.snapshotSent = undefined;
                        obj.snapshotInstalled = undefined;
                        obj.snapshotTaken = undefined;
                        obj.group = undefined;
                        obj.committed = undefined;
                        obj.stored = undefined;
                        obj.truncated = undefined;
                        obj.appended = undefined;
                        obj.received = undefined;
                        obj.sent = undefined;
                        obj.heartbeat = undefined;
                        obj.vote = undefined;
                        obj.role = undefined;
                        obj.state = undefined;
                    }
                    if (obj.group != null) {
                        obj.steppedDown = undefined;
                        obj.snapshotSent = undefined;
                        obj.snapshotInstalled = undefined;
                        obj.snapshotTaken = undefined;
                        obj.transfer = undefined;
                        obj.committed = undefined;
                        obj.stored = undefined;
                        obj.truncated = undefined;
                        obj.appended = undefined;
                        obj.received = undefined;
                        obj.sent = undefined;
                        obj.heartbeat = undefined;
                        obj.vote = undefined;
                        obj.role = undefined;
                        obj.state = undefined;
                    }
                    if (obj.committed != null) {
                        obj.steppedDown = undefined;
                        obj.snapshotSent = undefined;
                        obj.snapshotInstalled = undefined;
                        obj.snapshotTaken = undefined;
                        obj.transfer = undefined;
                        obj.group = undefined;
                        obj.stored = undefined;
                        obj.truncated = undefined;
                        obj.appended = undefined;
                        obj.received = undefined;
                        obj.sent = undefined;
                        obj.heartbeat = undefined;
                        obj.vote = undefined;
                        obj.role = undefined;
                        obj.state = undefined;
                    }
                    if (obj.stored != null) {
                        obj.steppedDown = undefined;
                        obj.snapshotSent = undefined;
                        obj.snapshotInstalled = undefined;
                        obj.snapshotTaken = undefined;
                        obj.transfer = undefined;
                        obj.group = undefined;
                        obj.committed = undefined;
                        obj.truncated = undefined;
                        obj.appended = undefined;
                        obj.received = undefined;
                        obj.sent = undefined;
                        obj.heartbeat = undefined;
                        obj.vote = undefined;
                        obj.role = undefined;
                        obj.state = undefined;
                    }
                    if (obj.truncated != null) {
                        obj.steppedDown = undefined;
                        obj.snapshotSent = undefined;
                        obj.snapshotInstalled = undefined;
                        obj.snapshotTaken = undefined;
                        obj.transfer = undefined;
                        obj.group = undefined;
                        obj.committed = undefined;
                        obj.stored = undefined;
                        obj.appended = undefined;
                        obj.received = undefined;
                        obj.sent = undefined;
                        obj.heartbeat = undefined;
                        obj.vote = undefined;
                        obj.role = undefined;
                        obj.state = undefined;
                    }
                    if (obj.appended != null) {
                        obj.steppedDown = undefined;
                        obj.snapshotSent = undefined;
                        obj.snapshotInstalled = undefined;
                        obj.snapshotTaken = undefined;
                        obj.transfer = undefined;
                        obj.group = undefined;
                        obj.committed = undefined;
                        obj.stored = undefined;
                        obj.truncated = undefined;
                        obj.received = undefined;
                        obj.sent = undefined;
                        obj.heartbeat = undefined;
                        obj.vote = undefined;
                        obj.role = undefined;
                        obj.state = undefined;
                    }
                    if (obj.received != null) {
                        obj.steppedDown = undefined;
                        obj.snapshotSent = undefined;
                        obj.snapshotInstalled = undefined;
                        obj.snapshotTaken = undefined;
                        obj.transfer = undefined;
                        obj.group = undefined;
                        obj.committed = undefined;
                        obj.stored = undefined;
                        obj.truncated = undefined;
                        obj.appended = undefined;
                        obj.sent = undefined;
                        obj.heartbeat = undefined;
                        obj.vote = undefined;
                        obj.role = undefined;
                        obj.state = undefined;
                    }
                    if (obj.sent != null) {
                        obj.steppedDown = undefined;
                        obj.snapshotSent = undefined;
                        obj.snapshotInstalled = undefined;
                        obj.snapshotTaken = undefined;
                        obj.transfer = undefined;
                        obj.group = undefined;
                        obj.committed = undefined;
                        obj.stored = undefined;
                        obj.truncated = undefined;
                        obj.appended = undefined;
                        obj.received = undefined;
                        obj.heartbeat = undefined;
                        obj.vote = undefined;
                        obj.role = undefined;
                        obj.state = undefined;
                    }
                    if (obj.heartbeat != null) {
                        obj.steppedDown = undefined;
                        obj.snapshotSent = undefined;
                        obj.snapshotInstalled = undefined;
                        obj.snapshotTaken = undefined;
                        obj.transfer = undefined;
                        obj.group = undefined;
                        obj.committed = undefined;
                        obj.stored = undefined;
                        obj.truncated = undefined;
                        obj.appended = undefined;
                        obj.received = undefined;
                        obj.sent = undefined;
                        obj.vote = undefined;
                        obj.role = undefined;
                        obj.state = undefined;
                    }
                    if (obj.vote != null) {
                        obj.steppedDown = undefined;
                        obj.snapshotSent = undefined;
                        obj.snapshotInstalled = undefined;
                        obj.snapshotTaken = undefined;
                        obj.transfer = undefined;
                        obj.group = undefined;
                        obj.committed = undefined;
                        obj.stored = undefined;
                        obj.truncated = undefined;
                        obj.appended = undefined;
                        obj.received = undefined;
                        obj.sent = undefined;
                        obj.heartbeat = undefined;
                        obj.role = undefined;
                        obj.state = undefined;
                    }
                    if (obj.role != null) {
                        obj.steppedDown = undefined;
                        obj.snapshotSent = undefined;
                        obj.snapshotInstalled = undefined;
                        obj.snapshotTaken = undefined;
                        obj.transfer = undefined;
                        obj.group = undefined;
                        obj.committed = undefined;
                        obj.stored = undefined;
                        obj.truncated = undefined;
                        obj.appended = undefined;
                        obj.received = undefined;
                        obj.sent = undefined;
                        obj.heartbeat = undefined;
                        obj.vote = undefined;
                        obj.state = undefined;
                    }
                    if (obj.state != null) {
                        obj.steppedDown = undefined;
                        obj.snapshotSent = undefined;
                        obj.snapshotInstalled = undefined;
                        obj.snapshotTaken = undefined;
                        obj.transfer = undefined;
                        obj.group = undefined;
                        obj.committed = undefined;
                        obj.stored = undefined;
                        obj.truncated = undefined;
                        obj.appended = undefined;
                        obj.received = undefined;
                        obj.sent = undefined;
                        obj.heartbeat = undefined;
                        obj.vote = undefined;
                        obj.role = undefined;
                    }
                    if (obj.atMs != null) {
                        w.uint32(9);
                        w.double(obj.atMs);
                    }
                    if (obj.state != null) {
                        w.uint32(18);
                        raftpad.TracedEvent.State.codec().encode(obj.state, w);
                    }
                    if (obj.role != null) {
                        w.uint32(26);
                        raftpad.TracedEvent.Role.codec().encode(obj.role, w);
                    }
                    if (obj.vote != null) {
                        w.uint32(34);
                        raftpad.TracedEvent.Vote.codec().encode(obj.vote, w);
                    }
                    if (obj.heartbeat != null) {
                        w.uint32(40);
                        w.uint64Number(obj.heartbeat);
                    }
                    if (obj.sent != null) {
                        w.uint32(50);
                        raftpad.TracedEvent.Sent.codec().encode(obj.sent, w);
                    }
                    if (obj.received != null) {
                        w.uint32(58);
                        raftpad.TracedEvent.Received.codec().encode(obj.received, w);
                    }
                    if (obj.appended != null) {
                        w.uint32(66);
                        raftpad.TracedEvent.Appended.codec().encode(obj.appended, w);
                    }
                    if (obj.truncated != null) {
                        w.uint32(72);
                        w.uint64Number(obj.truncated);
                    }
                    if (obj.stored != null) {
                        w.uint32(82);
                        raftpad.TracedEvent.Stored.codec().encode(obj.stored, w);
                    }
                    if (obj.committed != null) {
                        w.uint32(88);
                        w.uint64Number(obj.committed);
                    }
                    if (obj.group != null) {
                        w.uint32(98);
                        raftpad.TracedEvent.Group.codec().encode(obj.group, w);
                    }
                    if (obj.transfer != null) {
                        w.uint32(104);
                        w.uint32(obj.transfer);
                    }
                    if (obj.snapshotTaken != null) {
                        w.uint32(112);
                        w.uint64Number(obj.snapshotTaken);
                    }
                    if (obj.snapshotInstalled != null) {
                        w.uint32(120);
                        w.uint64Number(obj.snapshotInstalled);
                    }
                    if (obj.snapshotSent != null) {
                        w.uint32(130);
                        raftpad.TracedEvent.SnapshotSent.codec().encode(obj.snapshotSent, w);
                    }
                    if (obj.steppedDown != null) {
                        w.uint32(136);
                        raftpad.TracedStepDown.codec().encode(obj.steppedDown, w);
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {};
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                obj.atMs = reader.double();
                                break;
                            }
                            case 2: {
                                obj.state = raftpad.TracedEvent.State.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.state
                                });
                                break;
                            }
                            case 3: {
                                obj.role = raftpad.TracedEvent.Role.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.role
                                });
                                break;
                            }
                            case 4: {
                                obj.vote = raftpad.TracedEvent.Vote.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.vote
                                });
                                break;
                            }
                            case 5: {
                                obj.heartbeat = reader.uint64Number();
                                break;
                            }
                            case 6: {
                                obj.sent = raftpad.TracedEvent.Sent.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.sent
                                });
                                break;
                            }
                            case 7: {
                                obj.received = raftpad.TracedEvent.Received.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.received
                                });
                                break;
                            }
                            case 8: {
                                obj.appended = raftpad.TracedEvent.Appended.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.appended
                                });
                                break;
                            }
                            case 9: {
                                obj.truncated = reader.uint64Number();
                                break;
                            }
                            case 10: {
                                obj.stored = raftpad.TracedEvent.Stored.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.stored
                                });
                                break;
                            }
                            case 11: {
                                obj.committed = reader.uint64Number();
                                break;
                            }
                            case 12: {
                                obj.group = raftpad.TracedEvent.Group.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.group
                                });
                                break;
                            }
                            case 13: {
                                obj.transfer = reader.uint32();
                                break;
                            }
                            case 14: {
                                obj.snapshotTaken = reader.uint64Number();
                                break;
                            }
                            case 15: {
                                obj.snapshotInstalled = reader.uint64Number();
                                break;
                            }
                            case 16: {
                                obj.snapshotSent = raftpad.TracedEvent.SnapshotSent.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.snapshotSent
                                });
                                break;
                            }
                            case 17: {
                                obj.steppedDown = raftpad.TracedStepDown.codec().decode(reader);
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    if (obj.steppedDown != null) {
                        delete obj.snapshotSent;
                        delete obj.snapshotInstalled;
                        delete obj.snapshotTaken;
                        delete obj.transfer;
                        delete obj.group;
                        delete obj.committed;
                        delete obj.stored;
                        delete obj.truncated;
                        delete obj.appended;
                        delete obj.received;
                        delete obj.sent;
                        delete obj.heartbeat;
                        delete obj.vote;
                        delete obj.role;
                        delete obj.state;
                    }
                    if (obj.snapshotSent != null) {
                        delete obj.steppedDown;
                        delete obj.snapshotInstalled;
                        delete obj.snapshotTaken;
                        delete obj.transfer;
                        delete obj.group;
                        delete obj.committed;
                        delete obj.stored;
                        delete obj.truncated;
                        delete obj.appended;
                        delete obj.received;
                        delete obj.sent;
                        delete obj.heartbeat;
                        delete obj.vote;
                        delete obj.role;
                        delete obj.state;
                    }
                    if (obj.snapshotInstalled != null) {
                        delete obj.steppedDown;
                        delete obj.snapshotSent;
                        delete obj.snapshotTaken;
                        delete obj.transfer;
                        delete obj.group;
                        delete obj.committed;
                        delete obj.stored;
                        delete obj.truncated;
                        delete obj.appended;
                        delete obj.received;
                        delete obj.sent;
                        delete obj.heartbeat;
                        delete obj.vote;
                        delete obj.role;
                        delete obj.state;
                    }
                    if (obj.snapshotTaken != null) {
                        delete obj.steppedDown;
                        delete obj.snapshotSent;
                        delete obj.snapshotInstalled;
                        delete obj.transfer;
                        delete obj.group;
                        delete obj.committed;
                        delete obj.stored;
                        delete obj.truncated;
                        delete obj.appended;
                        delete obj.received;
                        delete obj.sent;
                        delete obj.heartbeat;
                        delete obj.vote;
                        delete obj.role;
                        delete obj.state;
                    }
                    if (obj.transfer != null) {
                        delete obj.steppedDown;
                        delete obj.snapshotSent;
                        delete obj.snapshotInstalled;
                        delete obj.snapshotTaken;
                        delete obj.group;
                        delete obj.committed;
                        delete obj.stored;
                        delete obj.truncated;
                        delete obj.appended;
                        delete obj.received;
                        delete obj.sent;
                        delete obj.heartbeat;
                        delete obj.vote;
                        delete obj.role;
                        delete obj.state;
                    }
                    if (obj.group != null) {
                        delete obj.steppedDown;
                        delete obj.snapshotSent;
                        delete obj.snapshotInstalled;
                        delete obj.snapshotTaken;
                        delete obj.transfer;
                        delete obj.committed;
                        delete obj.stored;
                        delete obj.truncated;
                        delete obj.appended;
                        delete obj.received;
                        delete obj.sent;
                        delete obj.heartbeat;
                        delete obj.vote;
                        delete obj.role;
                        delete obj.state;
                    }
                    if (obj.committed != null) {
                        delete obj.steppedDown;
                        delete obj.snapshotSent;
                        delete obj.snapshotInstalled;
                        delete obj.snapshotTaken;
                        delete obj.transfer;
                        delete obj.group;
                        delete obj.stored;
                        delete obj.truncated;
                        delete obj.appended;
                        delete obj.received;
                        delete obj.sent;
                        delete obj.heartbeat;
                        delete obj.vote;
                        delete obj.role;
                        delete obj.state;
                    }
                    if (obj.stored != null) {
                        delete obj.steppedDown;
                        delete obj.snapshotSent;
                        delete obj.snapshotInstalled;
                        delete obj.snapshotTaken;
                        delete obj.transfer;
                        delete obj.group;
                        delete obj.committed;
                        delete obj.truncated;
                        delete obj.appended;
                        delete obj.received;
                        delete obj.sent;
                        delete obj.heartbeat;
                        delete obj.vote;
                        delete obj.role;
                        delete obj.state;
                    }
                    if (obj.truncated != null) {
                        delete obj.steppedDown;
                        delete obj.snapshotSent;
                        delete obj.snapshotInstalled;
                        delete obj.snapshotTaken;
                        delete obj.transfer;
                        delete obj.group;
                        delete obj.committed;
                        delete obj.stored;
                        delete obj.appended;
                        delete obj.received;
                        delete obj.sent;
                        delete obj.heartbeat;
                        delete obj.vote;
                        delete obj.role;
                        delete obj.state;
                    }
                    if (obj.appended != null) {
                        delete obj.steppedDown;
                        delete obj.snapshotSent;
                        delete obj.snapshotInstalled;
                        delete obj.snapshotTaken;
                        delete obj.transfer;
                        delete obj.group;
                        delete obj.committed;
                        delete obj.stored;
                        delete obj.truncated;
                        delete obj.received;
                        delete obj.sent;
                        delete obj.heartbeat;
                        delete obj.vote;
                        delete obj.role;
                        delete obj.state;
                    }
                    if (obj.received != null) {
                        delete obj.steppedDown;
                        delete obj.snapshotSent;
                        delete obj.snapshotInstalled;
                        delete obj.snapshotTaken;
                        delete obj.transfer;
                        delete obj.group;
                        delete obj.committed;
                        delete obj.stored;
                        delete obj.truncated;
                        delete obj.appended;
                        delete obj.sent;
                        delete obj.heartbeat;
                        delete obj.vote;
                        delete obj.role;
                        delete obj.state;
                    }
                    if (obj.sent != null) {
                        delete obj.steppedDown;
                        delete obj.snapshotSent;
                        delete obj.snapshotInstalled;
                        delete obj.snapshotTaken;
                        delete obj.transfer;
                        delete obj.group;
                        delete obj.committed;
                        delete obj.stored;
                        delete obj.truncated;
                        delete obj.appended;
                        delete obj.received;
                        delete obj.heartbeat;
                        delete obj.vote;
                        delete obj.role;
                        delete obj.state;
                    }
                    if (obj.heartbeat != null) {
                        delete obj.steppedDown;
                        delete obj.snapshotSent;
                        delete obj.snapshotInstalled;
                        delete obj.snapshotTaken;
                        delete obj.transfer;
                        delete obj.group;
                        delete obj.committed;
                        delete obj.stored;
                        delete obj.truncated;
                        delete obj.appended;
                        delete obj.received;
                        delete obj.sent;
                        delete obj.vote;
                        delete obj.role;
                        delete obj.state;
                    }
                    if (obj.vote != null) {
                        delete obj.steppedDown;
                        delete obj.snapshotSent;
                        delete obj.snapshotInstalled;
                        delete obj.snapshotTaken;
                        delete obj.transfer;
                        delete obj.group;
                        delete obj.committed;
                        delete obj.stored;
                        delete obj.truncated;
                        delete obj.appended;
                        delete obj.received;
                        delete obj.sent;
                        delete obj.heartbeat;
                        delete obj.role;
                        delete obj.state;
                    }
                    if (obj.role != null) {
                        delete obj.steppedDown;
                        delete obj.snapshotSent;
                        delete obj.snapshotInstalled;
                        delete obj.snapshotTaken;
                        delete obj.transfer;
                        delete obj.group;
                        delete obj.committed;
                        delete obj.stored;
                        delete obj.truncated;
                        delete obj.appended;
                        delete obj.received;
                        delete obj.sent;
                        delete obj.heartbeat;
                        delete obj.vote;
                        delete obj.state;
                    }
                    if (obj.state != null) {
                        delete obj.steppedDown;
                        delete obj.snapshotSent;
                        delete obj.snapshotInstalled;
                        delete obj.snapshotTaken;
                        delete obj.transfer;
                        delete obj.group;
                        delete obj.committed;
                        delete obj.stored;
                        delete obj.truncated;
                        delete obj.appended;
                        delete obj.received;
                        delete obj.sent;
                        delete obj.heartbeat;
                        delete obj.vote;
                        delete obj.role;
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                yield {
                                    field: `${prefix}.atMs`,
                                    value: reader.double()
                                };
                                break;
                            }
                            case 2: {
                                yield* raftpad.TracedEvent.State.codec().stream(reader, reader.uint32(), `${prefix}.state`, {
                                    limits: opts.limits?.state
                                });
                                break;
                            }
                            case 3: {
                                yield* raftpad.TracedEvent.Role.codec().stream(reader, reader.uint32(), `${prefix}.role`, {
                                    limits: opts.limits?.role
                                });
                                break;
                            }
                            case 4: {
                                yield* raftpad.TracedEvent.Vote.codec().stream(reader, reader.uint32(), `${prefix}.vote`, {
                                    limits: opts.limits?.vote
                                });
                                break;
                            }
                            case 5: {
                                yield {
                                    field: `${prefix}.heartbeat`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            case 6: {
                                yield* raftpad.TracedEvent.Sent.codec().stream(reader, reader.uint32(), `${prefix}.sent`, {
                                    limits: opts.limits?.sent
                                });
                                break;
                            }
                            case 7: {
                                yield* raftpad.TracedEvent.Received.codec().stream(reader, reader.uint32(), `${prefix}.received`, {
                                    limits: opts.limits?.received
                                });
                                break;
                            }
                            case 8: {
                                yield* raftpad.TracedEvent.Appended.codec().stream(reader, reader.uint32(), `${prefix}.appended`, {
                                    limits: opts.limits?.appended
                                });
                                break;
                            }
                            case 9: {
                                yield {
                                    field: `${prefix}.truncated`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            case 10: {
                                yield* raftpad.TracedEvent.Stored.codec().stream(reader, reader.uint32(), `${prefix}.stored`, {
                                    limits: opts.limits?.stored
                                });
                                break;
                            }
                            case 11: {
                                yield {
                                    field: `${prefix}.committed`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            case 12: {
                                yield* raftpad.TracedEvent.Group.codec().stream(reader, reader.uint32(), `${prefix}.group`, {
                                    limits: opts.limits?.group
                                });
                                break;
                            }
                            case 13: {
                                yield {
                                    field: `${prefix}.transfer`,
                                    value: reader.uint32()
                                };
                                break;
                            }
                            case 14: {
                                yield {
                                    field: `${prefix}.snapshotTaken`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            case 15: {
                                yield {
                                    field: `${prefix}.snapshotInstalled`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            case 16: {
                                yield* raftpad.TracedEvent.SnapshotSent.codec().stream(reader, reader.uint32(), `${prefix}.snapshotSent`, {
                                    limits: opts.limits?.snapshotSent
                                });
                                break;
                            }
                            case 17: {
                                yield {
                                    field: `${prefix}.steppedDown`,
                                    value: raftpad.TracedStepDown.codec().decode(reader)
                                };
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, TracedEvent.codec());
        }
        TracedEvent.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, TracedEvent.codec(), opts);
        }
        TracedEvent.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, TracedEvent.codec(), opts);
        }
        TracedEvent.stream = stream;
    })(TracedEvent = raftpad.TracedEvent || (raftpad.TracedEvent = {}));
    let TracedRole;
    (function (TracedRole) {
        TracedRole["TRACED_ROLE_UNSPECIFIED"] = "TRACED_ROLE_UNSPECIFIED";
        TracedRole["TRACED_FOLLOWER"] = "TRACED_FOLLOWER";
        TracedRole["TRACED_PRE_CANDIDATE"] = "TRACED_PRE_CANDIDATE";
        TracedRole["TRACED_CANDIDATE"] = "TRACED_CANDIDATE";
        TracedRole["TRACED_LEADER"] = "TRACED_LEADER";
    })(TracedRole = raftpad.TracedRole || (raftpad.TracedRole = {}));
    let __TracedRoleValues;
    (function (__TracedRoleValues) {
        __TracedRoleValues[__TracedRoleValues["TRACED_ROLE_UNSPECIFIED"] = 0] = "TRACED_ROLE_UNSPECIFIED";
        __TracedRoleValues[__TracedRoleValues["TRACED_FOLLOWER"] = 1] = "TRACED_FOLLOWER";
        __TracedRoleValues[__TracedRoleValues["TRACED_PRE_CANDIDATE"] = 2] = "TRACED_PRE_CANDIDATE";
        __TracedRoleValues[__TracedRoleValues["TRACED_CANDIDATE"] = 3] = "TRACED_CANDIDATE";
        __TracedRoleValues[__TracedRoleValues["TRACED_LEADER"] = 4] = "TRACED_LEADER";
    })(__TracedRoleValues || (__TracedRoleValues = {}));
    (function (TracedRole) {
        TracedRole.codec = () => {
            return enumeration(__TracedRoleValues);
        };
    })(TracedRole = raftpad.TracedRole || (raftpad.TracedRole = {}));
    let TracedEntry;
    (function (TracedEntry) {
        TracedEntry["TRACED_ENTRY_UNSPECIFIED"] = "TRACED_ENTRY_UNSPECIFIED";
        TracedEntry["TRACED_COMMAND_ENTRY"] = "TRACED_COMMAND_ENTRY";
        TracedEntry["TRACED_NO_OP"] = "TRACED_NO_OP";
        TracedEntry["TRACED_CONFIGURATION"] = "TRACED_CONFIGURATION";
    })(TracedEntry = raftpad.TracedEntry || (raftpad.TracedEntry = {}));
    let __TracedEntryValues;
    (function (__TracedEntryValues) {
        __TracedEntryValues[__TracedEntryValues["TRACED_ENTRY_UNSPECIFIED"] = 0] = "TRACED_ENTRY_UNSPECIFIED";
        __TracedEntryValues[__TracedEntryValues["TRACED_COMMAND_ENTRY"] = 1] = "TRACED_COMMAND_ENTRY";
        __TracedEntryValues[__TracedEntryValues["TRACED_NO_OP"] = 2] = "TRACED_NO_OP";
        __TracedEntryValues[__TracedEntryValues["TRACED_CONFIGURATION"] = 3] = "TRACED_CONFIGURATION";
    })(__TracedEntryValues || (__TracedEntryValues = {}));
    (function (TracedEntry) {
        TracedEntry.codec = () => {
            return enumeration(__TracedEntryValues);
        };
    })(TracedEntry = raftpad.TracedEntry || (raftpad.TracedEntry = {}));
    let TracedMessage;
    (function (TracedMessage) {
        TracedMessage["TRACED_MESSAGE_UNSPECIFIED"] = "TRACED_MESSAGE_UNSPECIFIED";
        TracedMessage["TRACED_ENTRIES"] = "TRACED_ENTRIES";
        TracedMessage["TRACED_STORED"] = "TRACED_STORED";
        TracedMessage["TRACED_CONFLICT"] = "TRACED_CONFLICT";
        TracedMessage["TRACED_PRE_VOTE_REQUEST"] = "TRACED_PRE_VOTE_REQUEST";
        TracedMessage["TRACED_PRE_VOTE"] = "TRACED_PRE_VOTE";
        TracedMessage["TRACED_VOTE_REQUEST"] = "TRACED_VOTE_REQUEST";
        TracedMessage["TRACED_VOTE"] = "TRACED_VOTE";
        TracedMessage["TRACED_NO_VOTE"] = "TRACED_NO_VOTE";
        TracedMessage["TRACED_SNAPSHOT"] = "TRACED_SNAPSHOT";
        TracedMessage["TRACED_COMMAND"] = "TRACED_COMMAND";
        TracedMessage["TRACED_CAMPAIGN_NOW"] = "TRACED_CAMPAIGN_NOW";
        TracedMessage["TRACED_OTHER"] = "TRACED_OTHER";
    })(TracedMessage = raftpad.TracedMessage || (raftpad.TracedMessage = {}));
    let __TracedMessageValues;
    (function (__TracedMessageValues) {
        __TracedMessageValues[__TracedMessageValues["TRACED_MESSAGE_UNSPECIFIED"] = 0] = "TRACED_MESSAGE_UNSPECIFIED";
        __TracedMessageValues[__TracedMessageValues["TRACED_ENTRIES"] = 1] = "TRACED_ENTRIES";
        __TracedMessageValues[__TracedMessageValues["TRACED_STORED"] = 2] = "TRACED_STORED";
        __TracedMessageValues[__TracedMessageValues["TRACED_CONFLICT"] = 3] = "TRACED_CONFLICT";
        __TracedMessageValues[__TracedMessageValues["TRACED_PRE_VOTE_REQUEST"] = 4] = "TRACED_PRE_VOTE_REQUEST";
        __TracedMessageValues[__TracedMessageValues["TRACED_PRE_VOTE"] = 5] = "TRACED_PRE_VOTE";
        __TracedMessageValues[__TracedMessageValues["TRACED_VOTE_REQUEST"] = 6] = "TRACED_VOTE_REQUEST";
        __TracedMessageValues[__TracedMessageValues["TRACED_VOTE"] = 7] = "TRACED_VOTE";
        __TracedMessageValues[__TracedMessageValues["TRACED_NO_VOTE"] = 8] = "TRACED_NO_VOTE";
        __TracedMessageValues[__TracedMessageValues["TRACED_SNAPSHOT"] = 9] = "TRACED_SNAPSHOT";
        __TracedMessageValues[__TracedMessageValues["TRACED_COMMAND"] = 10] = "TRACED_COMMAND";
        __TracedMessageValues[__TracedMessageValues["TRACED_CAMPAIGN_NOW"] = 11] = "TRACED_CAMPAIGN_NOW";
        __TracedMessageValues[__TracedMessageValues["TRACED_OTHER"] = 12] = "TRACED_OTHER";
    })(__TracedMessageValues || (__TracedMessageValues = {}));
    (function (TracedMessage) {
        TracedMessage.codec = () => {
            return enumeration(__TracedMessageValues);
        };
    })(TracedMessage = raftpad.TracedMessage || (raftpad.TracedMessage = {}));
    let TracedStepDown;
    (function (TracedStepDown) {
        TracedStepDown["TRACED_STEP_DOWN_UNSPECIFIED"] = "TRACED_STEP_DOWN_UNSPECIFIED";
        TracedStepDown["TRACED_DISK_STALLED"] = "TRACED_DISK_STALLED";
        TracedStepDown["TRACED_NO_QUORUM"] = "TRACED_NO_QUORUM";
        TracedStepDown["TRACED_REMOVED"] = "TRACED_REMOVED";
    })(TracedStepDown = raftpad.TracedStepDown || (raftpad.TracedStepDown = {}));
    let __TracedStepDownValues;
    (function (__TracedStepDownValues) {
        __TracedStepDownValues[__TracedStepDownValues["TRACED_STEP_DOWN_UNSPECIFIED"] = 0] = "TRACED_STEP_DOWN_UNSPECIFIED";
        __TracedStepDownValues[__TracedStepDownValues["TRACED_DISK_STALLED"] = 1] = "TRACED_DISK_STALLED";
        __TracedStepDownValues[__TracedStepDownValues["TRACED_NO_QUORUM"] = 2] = "TRACED_NO_QUORUM";
        __TracedStepDownValues[__TracedStepDownValues["TRACED_REMOVED"] = 3] = "TRACED_REMOVED";
    })(__TracedStepDownValues || (__TracedStepDownValues = {}));
    (function (TracedStepDown) {
        TracedStepDown.codec = () => {
            return enumeration(__TracedStepDownValues);
        };
    })(TracedStepDown = raftpad.TracedStepDown || (raftpad.TracedStepDown = {}));
    let CommandEnvelope;
    (function (CommandEnvelope) {
        let _codec;
        CommandEnvelope.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    if (obj.featureLevel != null) {
                        w.uint32(8);
                        w.uint64Number(obj.featureLevel);
                    }
                    if (obj.body != null) {
                        w.uint32(18);
                        w.bytes(obj.body);
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {};
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                obj.featureLevel = reader.uint64Number();
                                break;
                            }
                            case 2: {
                                obj.body = reader.bytes();
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                yield {
                                    field: `${prefix}.featureLevel`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            case 2: {
                                yield {
                                    field: `${prefix}.body`,
                                    value: reader.bytes()
                                };
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, CommandEnvelope.codec());
        }
        CommandEnvelope.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, CommandEnvelope.codec(), opts);
        }
        CommandEnvelope.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, CommandEnvelope.codec(), opts);
        }
        CommandEnvelope.stream = stream;
    })(CommandEnvelope = raftpad.CommandEnvelope || (raftpad.CommandEnvelope = {}));
    let Command;
    (function (Command) {
        let _codec;
        Command.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    obj = { ...obj };
                    if (obj.recordThreads != null) {
                        obj.reopenInvite = undefined;
                        obj.settleDoubt = undefined;
                        obj.withholdLines = undefined;
                        obj.updateLinks = undefined;
                        obj.mergeNote = undefined;
                        obj.beginRevision = undefined;
                        obj.pinNote = undefined;
                        obj.emptyBin = undefined;
                        obj.restoreNote = undefined;
                        obj.endInvite = undefined;
                        obj.claimInvite = undefined;
                        obj.createInvite = undefined;
                        obj.raiseFeatureLevel = undefined;
                        obj.digestReport = undefined;
                        obj.digestMark = undefined;
                        obj.nameCluster = undefined;
                        obj.introduceMember = undefined;
                        obj.compareAndSetRegister = undefined;
                        obj.setRegister = undefined;
                        obj.editNote = undefined;
                        obj.deleteNote = undefined;
                        obj.renameNote = undefined;
                        obj.createNote = undefined;
                    }
                    if (obj.reopenInvite != null) {
                        obj.recordThreads = undefined;
                        obj.settleDoubt = undefined;
                        obj.withholdLines = undefined;
                        obj.updateLinks = undefined;
                        obj.mergeNote = undefined;
                        obj.beginRevision = undefined;
                        obj.pinNote = undefined;
                        obj.emptyBin = undefined;
                        obj.restoreNote = undefined;
                        obj.endInvite = undefined;
                        obj.claimInvite = undefined;
                        obj.createInvite = undefined;
                        obj.raiseFeatureLevel = undefined;
                        obj.digestReport = undefined;
                        obj.digestMark = undefined;
                        obj.nameCluster = undefined;
                        obj.introduceMember = undefined;
                        obj.compareAndSetRegister = undefined;
                        obj.setRegister = undefined;
                        obj.editNote = undefined;
                        obj.deleteNote = undefined;
                        obj.renameNote = undefined;
                        obj.createNote = undefined;
                    }
                    if (obj.settleDoubt != null) {
                        obj.recordThreads = undefined;
                        obj.reopenInvite = undefined;
                        obj.withholdLines = undefined;
                        obj.updateLinks = undefined;
                        obj.mergeNote = undefined;
                        obj.beginRevision = undefined;
                        obj.pinNote = undefined;
                        obj.emptyBin = undefined;
                        obj.restoreNote = undefined;
                        obj.endInvite = undefined;
                        obj.claimInvite = undefined;
                        obj.createInvite = undefined;
                        obj.raiseFeatureLevel = undefined;
                        obj.digestReport = undefined;
                        obj.digestMark = undefined;
                        obj.nameCluster = undefined;
                        obj.introduceMember = undefined;
                        obj.compareAndSetRegister = undefined;
                        obj.setRegister = undefined;
                        obj.editNote = undefined;
                        obj.deleteNote = undefined;
                        obj.renameNote = undefined;
                        obj.createNote = undefined;
                    }
                    if (obj.withholdLines != null) {
                        obj.recordThreads = undefined;
                        obj.reopenInvite = undefined;
                        obj.settleDoubt = undefined;
                        obj.updateLinks = undefined;
                        obj.mergeNote = undefined;
                        obj.beginRevision = undefined;
                        obj.pinNote = undefined;
                        obj.emptyBin = undefined;
                        obj.restoreNote = undefined;
                        obj.endInvite = undefined;
                        obj.claimInvite = undefined;
                        obj.createInvite = undefined;
                        obj.raiseFeatureLevel = undefined;
                        obj.digestReport = undefined;
                        obj.digestMark = undefined;
                        obj.nameCluster = undefined;
                        obj.introduceMember = undefined;
                        obj.compareAndSetRegister = undefined;
                        obj.setRegister = undefined;
                        obj.editNote = undefined;
                        obj.deleteNote = undefined;
                        obj.renameNote = undefined;
                        obj.createNote = undefined;
                    }
                    if (obj.updateLinks != null) {
                        obj.recordThreads = undefined;
                        obj.reopenInvite = undefined;
                        obj.settleDoubt = undefined;
                        obj.withholdLines = undefined;
                        obj.mergeNote = undefined;
                        obj.beginRevision = undefined;
                        obj.pinNote = undefined;
                        obj.emptyBin = undefined;
                        obj.restoreNote = undefined;
                        obj.endInvite = undefined;
                        obj.claimInvite = undefined;
                        obj.createInvite = undefined;
                        obj.raiseFeatureLevel = undefined;
                        obj.digestReport = undefined;
                        obj.digestMark = undefined;
                        obj.nameCluster = undefined;
                        obj.introduceMember = undefined;
                        obj.compareAndSetRegister = undefined;
                        obj.setRegister = undefined;
                        obj.editNote = undefined;
                        obj.deleteNote = undefined;
                        obj.renameNote = undefined;
                        obj.createNote = undefined;
                    }
                    if (obj.mergeNote != null) {
                        obj.recordThreads = undefined;
                        obj.reopenInvite = undefined;
                        obj.settleDoubt = undefined;
                        obj.withholdLines = undefined;
                        obj.updateLinks = undefined;
                        obj.beginRevision = undefined;
                        obj.pinNote = undefined;
                        obj.emptyBin = undefined;
                        obj.restoreNote = undefined;
                        obj.endInvite = undefined;
                        obj.claimInvite = undefined;
                        obj.createInvite = undefined;
                        obj.raiseFeatureLevel = undefined;
                        obj.digestReport = undefined;
                        obj.digestMark = undefined;
                        obj.nameCluster = undefined;
                        obj.introduceMember = undefined;
                        obj.compareAndSetRegister = undefined;
                        obj.setRegister = undefined;
                        obj.editNote = undefined;
                        obj.deleteNote = undefined;
                        obj.renameNote = undefined;
                        obj.createNote = undefined;
                    }
                    if (obj.beginRevision != null) {
                        obj.recordThreads = undefined;
                        obj.reopenInvite = undefined;
                        obj.settleDoubt = undefined;
                        obj.withholdLines = undefined;
                        obj.updateLinks = undefined;
                        obj.mergeNote = undefined;
                        obj.pinNote = undefined;
                        obj.emptyBin = undefined;
                        obj.restoreNote = undefined;
                        obj.endInvite = undefined;
                        obj.claimInvite = undefined;
                        obj.createInvite = undefined;
                        obj.raiseFeatureLevel = undefined;
                        obj.digestReport = undefined;
                        obj.digestMark = undefined;
                        obj.nameCluster = undefined;
                        obj.introduceMember = undefined;
                        obj.compareAndSetRegister = undefined;
                        obj.setRegister = undefined;
                        obj.editNote = undefined;
                        obj.deleteNote = undefined;
                        obj.renameNote = undefined;
                        obj.createNote = undefined;
                    }
                    if (obj.pinNote != null) {
                        obj.recordThreads = undefined;
                        obj.reopenInvite = undefined;
                        obj.settleDoubt = undefined;
                        obj.withholdLines = undefined;
                        obj.updateLinks = undefined;
                        obj.mergeNote = undefined;
                        obj.beginRevision = undefined;
                        obj.emptyBin = undefined;
                        obj.restoreNote = undefined;
                        obj.endInvite = undefined;
                        obj.claimInvite = undefined;
                        obj.createInvite = undefined;
                        obj.raiseFeatureLevel = undefined;
                        obj.digestReport = undefined;
                        obj.digestMark = undefined;
                        obj.nameCluster = undefined;
                        obj.introduceMember = undefined;
                        obj.compareAndSetRegister = undefined;
                        obj.setRegister = undefined;
                        obj.editNote = undefined;
                        obj.deleteNote = undefined;
                        obj.renameNote = undefined;
                        obj.createNote = undefined;
                    }
                    if (obj.emptyBin != null) {
                        obj.recordThreads = undefined;
                        obj.reopenInvite = undefined;
                        obj.settleDoubt = undefined;
                        obj.withholdLines = undefined;
                        obj.updateLinks = undefined;
                        obj.mergeNote = undefined;
                        obj.beginRevision = undefined;
                        obj.pinNote = undefined;
                        obj.restoreNote = undefined;
                        obj.endInvite = undefined;
                        obj.claimInvite = undefined;
                        obj.createInvite = undefined;
                        obj.raiseFeatureLevel = undefined;
                        obj.digestReport = undefined;
                        obj.digestMark = undefined;
                        obj.nameCluster = undefined;
                        obj.introduceMember = undefined;
                        obj.compareAndSetRegister = undefined;
                        obj.setRegister = undefined;
                        obj.editNote = undefined;
                        obj.deleteNote = undefined;
                        obj.renameNote = undefined;
                        obj.createNote = undefined;
                    }
                    if (obj.restoreNote != null) {
                        obj.recordThreads = undefined;
                        obj.reopenInvite = undefined;
                        obj.settleDoubt = undefined;
                        obj.withholdLines = undefined;
                        obj.updateLinks = undefined;
                        obj.mergeNote = undefined;
                        obj.beginRevision = undefined;
                        obj.pinNote = undefined;
                        obj.emptyBin = undefined;
                        obj.endInvite = undefined;
                        obj.claimInvite = undefined;
                        obj.createInvite = undefined;
                        obj.raiseFeatureLevel = undefined;
                        obj.digestReport = undefined;
                        obj.digestMark = undefined;
                        obj.nameCluster = undefined;
                        obj.introduceMember = undefined;
                        obj.compareAndSetRegister = undefined;
                        obj.setRegister = undefined;
                        obj.editNote = undefined;
                        obj.deleteNote = undefined;
                        obj.renameNote = undefined;
                        obj.createNote = undefined;
                    }
                    if (obj.endInvite != null) {
                        obj.recordThreads = undefined;
                        obj.reopenInvite = undefined;
                        obj.settleDoubt = undefined;
                        obj.withholdLines = undefined;
                        obj.updateLinks = undefined;
                        obj.mergeNote = undefined;
                        obj.beginRevision = undefined;
                        obj.pinNote = undefined;
                        obj.emptyBin = undefined;
                        obj.restoreNote = undefined;
                        obj.claimInvite = undefined;
                        obj.createInvite = undefined;
                        obj.raiseFeatureLevel = undefined;
                        obj.digestReport = undefined;
                        obj.digestMark = undefined;
                        obj.nameCluster = undefined;
                        obj.introduceMember = undefined;
                        obj.compareAndSetRegister = undefined;
                        obj.setRegister = undefined;
                        obj.editNote = undefined;
                        obj.deleteNote = undefined;
                        obj.renameNote = undefined;
                        obj.createNote = undefined;
                    }
                    if (obj.claimInvite != null) {
                        obj.recordThreads = undefined;
                        obj.reopenInvite = undefined;
                        obj.settleDoubt = undefined;
                        obj.withholdLines = undefined;
                        obj.updateLinks = undefined;
                        obj.mergeNote = undefined;
                        obj.beginRevision = undefined;
                        obj.pinNote = undefined;
                        obj.emptyBin = undefined;
                        obj.restoreNote = undefined;
                        obj.endInvite = undefined;
                        obj.createInvite = undefined;
                        obj.raiseFeatureLevel = undefined;
                        obj.digestReport = undefined;
                        obj.digestMark = undefined;
                        obj.nameCluster = undefined;
                        obj.introduceMember = undefined;
                        obj.compareAndSetRegister = undefined;
                        obj.setRegister = undefined;
                        obj.editNote = undefined;
                        obj.deleteNote = undefined;
                        obj.renameNote = undefined;
                        obj.createNote = undefined;
                    }
                    if (obj.createInvite != null) {
                        obj.recordThreads = undefined;
                        obj.reopenInvite = undefined;
                        obj.settleDoubt = undefined;
                        obj.withholdLines = undefined;
                        obj.updateLinks = undefined;
                        obj.mergeNote = undefined;
                        obj.beginRevision = undefined;
                        obj.pinNote = undefined;
                        obj.emptyBin = undefined;
                        obj.restoreNote = undefined;
                        obj.endInvite = undefined;
                        obj.claimInvite = undefined;
                        obj.raiseFeatureLevel = undefined;
                        obj.digestReport = undefined;
                        obj.digestMark = undefined;
                        obj.nameCluster = undefined;
                        obj.introduceMember = undefined;
                        obj.compareAndSetRegister = undefined;
                        obj.setRegister = undefined;
                        obj.editNote = undefined;
                        obj.deleteNote = undefined;
                        obj.renameNote = undefined;
                        obj.createNote = undefined;
                    }
                    if (obj.raiseFeatureLevel != null) {
                        obj.recordThreads = undefined;
                        obj.reopenInvite = undefined;
                        obj.settleDoubt = undefined;
                        obj.withholdLines = undefined;
                        obj.updateLinks = undefined;
                        obj.mergeNote = undefined;
                        obj.beginRevision = undefined;
                        obj.pinNote = undefined;
                        obj.emptyBin = undefined;
                        obj.restoreNote = undefined;
                        obj.endInvite = undefined;
                        obj.claimInvite = undefined;
                        obj.createInvite = undefined;
                        obj.digestReport = undefined;
                        obj.digestMark = undefined;
                        obj.nameCluster = undefined;
                        obj.introduceMember = undefined;
                        obj.compareAndSetRegister = undefined;
                        obj.setRegister = undefined;
                        obj.editNote = undefined;
                        obj.deleteNote = undefined;
                        obj.renameNote = undefined;
                        obj.createNote = undefined;
                    }
                    if (obj.digestReport != null) {
                        obj.recordThreads = undefined;
                        obj.reopenInvite = undefined;
                        obj.settleDoubt = undefined;
                        obj.withholdLines = undefined;
                        obj.updateLinks = undefined;
                        obj.mergeNote = undefined;
                        obj.beginRevision = undefined;
                        obj.pinNote = undefined;
                        obj.emptyBin = undefined;
                        obj.restoreNote = undefined;
                        obj.endInvite = undefined;
                        obj.claimInvite = undefined;
                        obj.createInvite = undefined;
                        obj.raiseFeatureLevel = undefined;
                        obj.digestMark = undefined;
                        obj.nameCluster = undefined;
                        obj.introduceMember = undefined;
                        obj.compareAndSetRegister = undefined;
                        obj.setRegister = undefined;
                        obj.editNote = undefined;
                        obj.deleteNote = undefined;
                        obj.renameNote = undefined;
                        obj.createNote = undefined;
                    }
                    if (obj.digestMark != null) {
                        obj.recordThreads = undefined;
                        obj.reopenInvite = undefined;
                        obj.settleDoubt = undefined;
                        obj.withholdLines = undefined;
                        obj.updateLinks = undefined;
                        obj.mergeNote = undefined;
                        obj.beginRevision = undefined;
                        obj.pinNote = undefined;
                        obj.emptyBin = undefined;
                        obj.restoreNote = undefined;
                        obj.endInvite = undefined;
                        obj.claimInvite = undefined;
                        obj.createInvite = undefined;
                        obj.raiseFeatureLevel = undefined;
                        obj.digestReport = undefined;
                        obj.nameCluster = undefined;
                        obj.introduceMember = undefined;
                        obj.compareAndSetRegister = undefined;
                        obj.setRegister = undefined;
                        obj.editNote = undefined;
                        obj.deleteNote = undefined;
                        obj.renameNote = undefined;
                        obj.createNote = undefined;
                    }
                    if (obj.nameCluster != null) {
                        obj.recordThreads = undefined;
                        obj.reopenInvite = undefined;
                        obj.settleDoubt = undefined;
                        obj.withholdLines = undefined;
                        obj.updateLinks = undefined;
                        obj.mergeNote = undefined;
                        obj.beginRevision = undefined;
                        obj.pinNote = undefined;
                        obj.emptyBin = undefined;
                        obj.restoreNote = undefined;
                        obj.endInvite = undefined;
                        obj.claimInvite = undefined;
                        obj.createInvite = undefined;
                        obj.raiseFeatureLevel = undefined;
                        obj.digestReport = undefined;
                        obj.digestMark = undefined;
                        obj.introduceMember = undefined;
                        obj.compareAndSetRegister = undefined;
                        obj.setRegister = undefined;
                        obj.editNote = undefined;
                        obj.deleteNote = undefined;
                        obj.renameNote = undefined;
                        obj.createNote = undefined;
                    }
                    if (obj.introduceMember != null) {
                        obj.recordThreads = undefined;
                        obj.reopenInvite = undefined;
                        obj.settleDoubt = undefined;
                        obj.withholdLines = undefined;
                        obj.updateLinks = undefined;
                        obj.mergeNote = undefined;
                        obj.beginRevision = undefined;
                        obj.pinNote = undefined;
                        obj.emptyBin = undefined;
                        obj.restoreNote = undefined;
                        obj.endInvite = undefined;
                        obj.claimInvite = undefined;
                        obj.createInvite = undefined;
                        obj.raiseFeatureLevel = undefined;
                        obj.digestReport = undefined;
                        obj.digestMark = undefined;
                        obj.nameCluster = undefined;
                        obj.compareAndSetRegister = undefined;
                        obj.setRegister = undefined;
                        obj.editNote = undefined;
                        obj.deleteNote = undefined;
                        obj.renameNote = undefined;
                        obj.createNote = undefined;
                    }
                    if (obj.compareAndSetRegister != null) {
                        obj.recordThreads = undefined;
                        obj.reopenInvite = undefined;
                        obj.settleDoubt = undefined;
                        obj.withholdLines = undefined;
                        obj.updateLinks = undefined;
                        obj.mergeNote = undefined;
                        obj.beginRevision = undefined;
                        obj.pinNote = undefined;
                        obj.emptyBin = undefined;
                        obj.restoreNote = undefined;
                        obj.endInvite = undefined;
                        obj.claimInvite = undefined;
                        obj.createInvite = undefined;
                        obj.raiseFeatureLevel = undefined;
                        obj.digestReport = undefined;
                        obj.digestMark = undefined;
                        obj.nameCluster = undefined;
                        obj.introduceMember = undefined;
                        obj.setRegister = undefined;
                        obj.editNote = undefined;
                        obj.deleteNote = undefined;
                        obj.renameNote = undefined;
                        obj.createNote = undefined;
                    }
                    if (obj.setRegister != null) {
                        obj.recordThreads = undefined;
                        obj.reopenInvite = undefined;
                        obj.settleDoubt = undefined;
                        obj.withholdLines = undefined;
                        obj.updateLinks = undefined;
                        obj.mergeNote = undefined;
                        obj.beginRevision = undefined;
                        obj.pinNote = undefined;
                        obj.emptyBin = undefined;
                        obj.restoreNote = undefined;
                        obj.endInvite = undefined;
                        obj.claimInvite = undefined;
                        obj.createInvite = undefined;
                        obj.raiseFeatureLevel = undefined;
                        obj.digestReport = undefined;
                        obj.digestMark = undefined;
                        obj.nameCluster = undefined;
                        obj.introduceMember = undefined;
                        obj.compareAndSetRegister = undefined;
                        obj.editNote = undefined;
                        obj.deleteNote = undefined;
                        obj.renameNote = undefined;
                        obj.createNote = undefined;
                    }
                    if (obj.editNote != null) {
                        obj.recordThreads = undefined;
                        obj.reopenInvite = undefined;
                        obj.settleDoubt = undefined;
                        obj.withholdLines = undefined;
                        obj.updateLinks = undefined;
                        obj.mergeNote = undefined;
                        obj.beginRevision = undefined;
                        obj.pinNote = undefined;
                        obj.emptyBin = undefined;
                        obj.restoreNote = undefined;
                        obj.endInvite = undefined;
                        obj.claimInvite = undefined;
                        obj.createInvite = undefined;
                        obj.raiseFeatureLevel = undefined;
                        obj.digestReport = undefined;
                        obj.digestMark = undefined;
                        obj.nameCluster = undefined;
                        obj.introduceMember = undefined;
                        obj.compareAndSetRegister = undefined;
                        obj.setRegister = undefined;
                        obj.deleteNote = undefined;
                        obj.renameNote = undefined;
                        obj.createNote = undefined;
                    }
                    if (obj.deleteNote != null) {
                        obj.recordThreads = undefined;
                        obj.reopenInvite = undefined;
                        obj.settleDoubt = undefined;
                        obj.withholdLines = undefined;
                        obj.updateLinks = undefined;
                        obj.mergeNote = undefined;
                        obj.beginRevision = undefined;
                        obj.pinNote = undefined;
                        obj.emptyBin = undefined;
                        obj.restoreNote = undefined;
                        obj.endInvite = undefined;
                        obj.claimInvite = undefined;
                        obj.createInvite = undefined;
                        obj.raiseFeatureLevel = undefined;
                        obj.digestReport = undefined;
                        obj.digestMark = undefined;
                        obj.nameCluster = undefined;
                        obj.introduceMember = undefined;
                        obj.compareAndSetRegister = undefined;
                        obj.setRegister = undefined;
                        obj.editNote = undefined;
                        obj.renameNote = undefined;
                        obj.createNote = undefined;
                    }
                    if (obj.renameNote != null) {
                        obj.recordThreads = undefined;
                        obj.reopenInvite = undefined;
                        obj.settleDoubt = undefined;
                        obj.withholdLines = undefined;
                        obj.updateLinks = undefined;
                        obj.mergeNote = undefined;
                        obj.beginRevision = undefined;
                        obj.pinNote = undefined;
                        obj.emptyBin = undefined;
                        obj.restoreNote = undefined;
                        obj.endInvite = undefined;
                        obj.claimInvite = undefined;
                        obj.createInvite = undefined;
                        obj.raiseFeatureLevel = undefined;
                        obj.digestReport = undefined;
                        obj.digestMark = undefined;
                        obj.nameCluster = undefined;
                        obj.introduceMember = undefined;
                        obj.compareAndSetRegister = undefined;
                        obj.setRegister = undefined;
                        obj.editNote = undefined;
                        obj.deleteNote = undefined;
                        obj.createNote = undefined;
                    }
                    if (obj.createNote != null) {
                        obj.recordThreads = undefined;
                        obj.reopenInvite = undefined;
                        obj.settleDoubt = undefined;
                        obj.withholdLines = undefined;
                        obj.updateLinks = undefined;
                        obj.mergeNote = undefined;
                        obj.beginRevision = undefined;
                        obj.pinNote = undefined;
                        obj.emptyBin = undefined;
                        obj.restoreNote = undefined;
                        obj.endInvite = undefined;
                        obj.claimInvite = undefined;
                        obj.createInvite = undefined;
                        obj.raiseFeatureLevel = undefined;
                        obj.digestReport = undefined;
                        obj.digestMark = undefined;
                        obj.nameCluster = undefined;
                        obj.introduceMember = undefined;
                        obj.compareAndSetRegister = undefined;
                        obj.setRegister = undefined;
                        obj.editNote = undefined;
                        obj.deleteNote = undefined;
                        obj.renameNote = undefined;
                    }
                    if (obj.createNote != null) {
                        w.uint32(10);
                        raftpad.CreateNote.codec().encode(obj.createNote, w);
                    }
                    if (obj.renameNote != null) {
                        w.uint32(18);
                        raftpad.RenameNote.codec().encode(obj.renameNote, w);
                    }
                    if (obj.deleteNote != null) {
                        w.uint32(26);
                        raftpad.DeleteNote.codec().encode(obj.deleteNote, w);
                    }
                    if (obj.editNote != null) {
                        w.uint32(34);
                        raftpad.EditNote.codec().encode(obj.editNote, w);
                    }
                    if (obj.setRegister != null) {
                        w.uint32(42);
                        raftpad.SetRegister.codec().encode(obj.setRegister, w);
                    }
                    if (obj.compareAndSetRegister != null) {
                        w.uint32(50);
                        raftpad.CompareAndSetRegister.codec().encode(obj.compareAndSetRegister, w);
                    }
                    if (obj.introduceMember != null) {
                        w.uint32(58);
                        raftpad.IntroduceMember.codec().encode(obj.introduceMember, w);
                    }
                    if (obj.nameCluster != null) {
                        w.uint32(66);
                        raftpad.NameCluster.codec().encode(obj.nameCluster, w);
                    }
                    if (obj.digestMark != null) {
                        w.uint32(74);
                        raftpad.DigestMark.codec().encode(obj.digestMark, w);
                    }
                    if (obj.digestReport != null) {
                        w.uint32(82);
                        raftpad.DigestReport.codec().encode(obj.digestReport, w);
                    }
                    if (obj.raiseFeatureLevel != null) {
                        w.uint32(90);
                        raftpad.RaiseFeatureLevel.codec().encode(obj.raiseFeatureLevel, w);
                    }
                    if (obj.createInvite != null) {
                        w.uint32(98);
                        raftpad.CreateInvite.codec().encode(obj.createInvite, w);
                    }
                    if (obj.claimInvite != null) {
                        w.uint32(106);
                        raftpad.ClaimInvite.codec().encode(obj.claimInvite, w);
                    }
                    if (obj.endInvite != null) {
                        w.uint32(114);
                        raftpad.EndInvite.codec().encode(obj.endInvite, w);
                    }
                    if (obj.restoreNote != null) {
                        w.uint32(122);
                        raftpad.RestoreNote.codec().encode(obj.restoreNote, w);
                    }
                    if (obj.emptyBin != null) {
                        w.uint32(130);
                        raftpad.EmptyBin.codec().encode(obj.emptyBin, w);
                    }
                    if (obj.pinNote != null) {
                        w.uint32(138);
                        raftpad.PinNote.codec().encode(obj.pinNote, w);
                    }
                    if (obj.beginRevision != null) {
                        w.uint32(146);
                        raftpad.BeginRevision.codec().encode(obj.beginRevision, w);
                    }
                    if (obj.mergeNote != null) {
                        w.uint32(154);
                        raftpad.MergeNote.codec().encode(obj.mergeNote, w);
                    }
                    if (obj.updateLinks != null) {
                        w.uint32(162);
                        raftpad.UpdateLinks.codec().encode(obj.updateLinks, w);
                    }
                    if (obj.withholdLines != null) {
                        w.uint32(170);
                        raftpad.WithholdLines.codec().encode(obj.withholdLines, w);
                    }
                    if (obj.settleDoubt != null) {
                        w.uint32(178);
                        raftpad.SettleDoubt.codec().encode(obj.settleDoubt, w);
                    }
                    if (obj.reopenInvite != null) {
                        w.uint32(186);
                        raftpad.ReopenInvite.codec().encode(obj.reopenInvite, w);
                    }
                    if (obj.recordThreads != null) {
                        w.uint32(194);
                        raftpad.RecordThreads.codec().encode(obj.recordThreads, w);
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {};
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                obj.createNote = raftpad.CreateNote.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.createNote
                                });
                                break;
                            }
                            case 2: {
                                obj.renameNote = raftpad.RenameNote.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.renameNote
                                });
                                break;
                            }
                            case 3: {
                                obj.deleteNote = raftpad.DeleteNote.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.deleteNote
                                });
                                break;
                            }
                            case 4: {
                                obj.editNote = raftpad.EditNote.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.editNote
                                });
                                break;
                            }
                            case 5: {
                                obj.setRegister = raftpad.SetRegister.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.setRegister
                                });
                                break;
                            }
                            case 6: {
                                obj.compareAndSetRegister = raftpad.CompareAndSetRegister.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.compareAndSetRegister
                                });
                                break;
                            }
                            case 7: {
                                obj.introduceMember = raftpad.IntroduceMember.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.introduceMember
                                });
                                break;
                            }
                            case 8: {
                                obj.nameCluster = raftpad.NameCluster.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.nameCluster
                                });
                                break;
                            }
                            case 9: {
                                obj.digestMark = raftpad.DigestMark.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.digestMark
                                });
                                break;
                            }
                            case 10: {
                                obj.digestReport = raftpad.DigestReport.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.digestReport
                                });
                                break;
                            }
                            case 11: {
                                obj.raiseFeatureLevel = raftpad.RaiseFeatureLevel.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.raiseFeatureLevel
                                });
                                break;
                            }
                            case 12: {
                                obj.createInvite = raftpad.CreateInvite.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.createInvite
                                });
                                break;
                            }
                            case 13: {
                                obj.claimInvite = raftpad.ClaimInvite.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.claimInvite
                                });
                                break;
                            }
                            case 14: {
                                obj.endInvite = raftpad.EndInvite.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.endInvite
                                });
                                break;
                            }
                            case 15: {
                                obj.restoreNote = raftpad.RestoreNote.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.restoreNote
                                });
                                break;
                            }
                            case 16: {
                                obj.emptyBin = raftpad.EmptyBin.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.emptyBin
                                });
                                break;
                            }
                            case 17: {
                                obj.pinNote = raftpad.PinNote.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.pinNote
                                });
                                break;
                            }
                            case 18: {
                                obj.beginRevision = raftpad.BeginRevision.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.beginRevision
                                });
                                break;
                            }
                            case 19: {
                                obj.mergeNote = raftpad.MergeNote.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.mergeNote
                                });
                                break;
                            }
                            case 20: {
                                obj.updateLinks = raftpad.UpdateLinks.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.updateLinks
                                });
                                break;
                            }
                            case 21: {
                                obj.withholdLines = raftpad.WithholdLines.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.withholdLines
                                });
                                break;
                            }
                            case 22: {
                                obj.settleDoubt = raftpad.SettleDoubt.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.settleDoubt
                                });
                                break;
                            }
                            case 23: {
                                obj.reopenInvite = raftpad.ReopenInvite.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.reopenInvite
                                });
                                break;
                            }
                            case 24: {
                                obj.recordThreads = raftpad.RecordThreads.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.recordThreads
                                });
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    if (obj.recordThreads != null) {
                        delete obj.reopenInvite;
                        delete obj.settleDoubt;
                        delete obj.withholdLines;
                        delete obj.updateLinks;
                        delete obj.mergeNote;
                        delete obj.beginRevision;
                        delete obj.pinNote;
                        delete obj.emptyBin;
                        delete obj.restoreNote;
                        delete obj.endInvite;
                        delete obj.claimInvite;
                        delete obj.createInvite;
                        delete obj.raiseFeatureLevel;
                        delete obj.digestReport;
                        delete obj.digestMark;
                        delete obj.nameCluster;
                        delete obj.introduceMember;
                        delete obj.compareAndSetRegister;
                        delete obj.setRegister;
                        delete obj.editNote;
                        delete obj.deleteNote;
                        delete obj.renameNote;
                        delete obj.createNote;
                    }
                    if (obj.reopenInvite != null) {
                        delete obj.recordThreads;
                        delete obj.settleDoubt;
                        delete obj.withholdLines;
                        delete obj.updateLinks;
                        delete obj.mergeNote;
                        delete obj.beginRevision;
                        delete obj.pinNote;
                        delete obj.emptyBin;
                        delete obj.restoreNote;
                        delete obj.endInvite;
                        delete obj.claimInvite;
                        delete obj.createInvite;
                        delete obj.raiseFeatureLevel;
                        delete obj.digestReport;
                        delete obj.digestMark;
                        delete obj.nameCluster;
                        delete obj.introduceMember;
                        delete obj.compareAndSetRegister;
                        delete obj.setRegister;
                        delete obj.editNote;
                        delete obj.deleteNote;
                        delete obj.renameNote;
                        delete obj.createNote;
                    }
                    if (obj.settleDoubt != null) {
                        delete obj.recordThreads;
                        delete obj.reopenInvite;
                        delete obj.withholdLines;
                        delete obj.updateLinks;
                        delete obj.mergeNote;
                        delete obj.beginRevision;
                        delete obj.pinNote;
                        delete obj.emptyBin;
                        delete obj.restoreNote;
                        delete obj.endInvite;
                        delete obj.claimInvite;
                        delete obj.createInvite;
                        delete obj.raiseFeatureLevel;
                        delete obj.digestReport;
                        delete obj.digestMark;
                        delete obj.nameCluster;
                        delete obj.introduceMember;
                        delete obj.compareAndSetRegister;
                        delete obj.setRegister;
                        delete obj.editNote;
                        delete obj.deleteNote;
                        delete obj.renameNote;
                        delete obj.createNote;
                    }
                    if (obj.withholdLines != null) {
                        delete obj.recordThreads;
                        delete obj.reopenInvite;
                        delete obj.settleDoubt;
                        delete obj.updateLinks;
                        delete obj.mergeNote;
                        delete obj.beginRevision;
                        delete obj.pinNote;
                        delete obj.emptyBin;
                        delete obj.restoreNote;
                        delete obj.endInvite;
                        delete obj.claimInvite;
                        delete obj.createInvite;
                        delete obj.raiseFeatureLevel;
                        delete obj.digestReport;
                        delete obj.digestMark;
                        delete obj.nameCluster;
                        delete obj.introduceMember;
                        delete obj.compareAndSetRegister;
                        delete obj.setRegister;
                        delete obj.editNote;
                        delete obj.deleteNote;
                        delete obj.renameNote;
                        delete obj.createNote;
                    }
                    if (obj.updateLinks != null) {
                        delete obj.recordThreads;
                        delete obj.reopenInvite;
                        delete obj.settleDoubt;
                        delete obj.withholdLines;
                        delete obj.mergeNote;
                        delete obj.beginRevision;
                        delete obj.pinNote;
                        delete obj.emptyBin;
                        delete obj.restoreNote;
                        delete obj.endInvite;
                        delete obj.claimInvite;
                        delete obj.createInvite;
                        delete obj.raiseFeatureLevel;
                        delete obj.digestReport;
                        delete obj.digestMark;
                        delete obj.nameCluster;
                        delete obj.introduceMember;
                        delete obj.compareAndSetRegister;
                        delete obj.setRegister;
                        delete obj.editNote;
                        delete obj.deleteNote;
                        delete obj.renameNote;
                        delete obj.createNote;
                    }
                    if (obj.mergeNote != null) {
                        delete obj.recordThreads;
                        delete obj.reopenInvite;
                        delete obj.settleDoubt;
                        delete obj.withholdLines;
                        delete obj.updateLinks;
                        delete obj.beginRevision;
                        delete obj.pinNote;
                        delete obj.emptyBin;
                        delete obj.restoreNote;
                        delete obj.endInvite;
                        delete obj.claimInvite;
                        delete obj.createInvite;
                        delete obj.raiseFeatureLevel;
                        delete obj.digestReport;
                        delete obj.digestMark;
                        delete obj.nameCluster;
                        delete obj.introduceMember;
                        delete obj.compareAndSetRegister;
                        delete obj.setRegister;
                        delete obj.editNote;
                        delete obj.deleteNote;
                        delete obj.renameNote;
                        delete obj.createNote;
                    }
                    if (obj.beginRevision != null) {
                        delete obj.recordThreads;
                        delete obj.reopenInvite;
                        delete obj.settleDoubt;
                        delete obj.withholdLines;
                        delete obj.updateLinks;
                        delete obj.mergeNote;
                        delete obj.pinNote;
                        delete obj.emptyBin;
                        delete obj.restoreNote;
                        delete obj.endInvite;
                        delete obj.claimInvite;
                        delete obj.createInvite;
                        delete obj.raiseFeatureLevel;
                        delete obj.digestReport;
                        delete obj.digestMark;
                        delete obj.nameCluster;
                        delete obj.introduceMember;
                        delete obj.compareAndSetRegister;
                        delete obj.setRegister;
                        delete obj.editNote;
                        delete obj.deleteNote;
                        delete obj.renameNote;
                        delete obj.createNote;
                    }
                    if (obj.pinNote != null) {
                        delete obj.recordThreads;
                        delete obj.reopenInvite;
                        delete obj.settleDoubt;
                        delete obj.withholdLines;
                        delete obj.updateLinks;
                        delete obj.mergeNote;
                        delete obj.beginRevision;
                        delete obj.emptyBin;
                        delete obj.restoreNote;
                        delete obj.endInvite;
                        delete obj.claimInvite;
                        delete obj.createInvite;
                        delete obj.raiseFeatureLevel;
                        delete obj.digestReport;
                        delete obj.digestMark;
                        delete obj.nameCluster;
                        delete obj.introduceMember;
                        delete obj.compareAndSetRegister;
                        delete obj.setRegister;
                        delete obj.editNote;
                        delete obj.deleteNote;
                        delete obj.renameNote;
                        delete obj.createNote;
                    }
                    if (obj.emptyBin != null) {
                        delete obj.recordThreads;
                        delete obj.reopenInvite;
                        delete obj.settleDoubt;
                        delete obj.withholdLines;
                        delete obj.updateLinks;
                        delete obj.mergeNote;
                        delete obj.beginRevision;
                        delete obj.pinNote;
                        delete obj.restoreNote;
                        delete obj.endInvite;
                        delete obj.claimInvite;
                        delete obj.createInvite;
                        delete obj.raiseFeatureLevel;
                        delete obj.digestReport;
                        delete obj.digestMark;
                        delete obj.nameCluster;
                        delete obj.introduceMember;
                        delete obj.compareAndSetRegister;
                        delete obj.setRegister;
                        delete obj.editNote;
                        delete obj.deleteNote;
                        delete obj.renameNote;
                        delete obj.createNote;
                    }
                    if (obj.restoreNote != null) {
                        delete obj.recordThreads;
                        delete obj.reopenInvite;
                        delete obj.settleDoubt;
                        delete obj.withholdLines;
                        delete obj.updateLinks;
                        delete obj.mergeNote;
                        delete obj.beginRevision;
                        delete obj.pinNote;
                        delete obj.emptyBin;
                        delete obj.endInvite;
                        delete obj.claimInvite;
                        delete obj.createInvite;
                        delete obj.raiseFeatureLevel;
                        delete obj.digestReport;
                        delete obj.digestMark;
                        delete obj.nameCluster;
                        delete obj.introduceMember;
                        delete obj.compareAndSetRegister;
                        delete obj.setRegister;
                        delete obj.editNote;
                        delete obj.deleteNote;
                        delete obj.renameNote;
                        delete obj.createNote;
                    }
                    if (obj.endInvite != null) {
                        delete obj.recordThreads;
                        delete obj.reopenInvite;
                        delete obj.settleDoubt;
                        delete obj.withholdLines;
                        delete obj.updateLinks;
                        delete obj.mergeNote;
                        delete obj.beginRevision;
                        delete obj.pinNote;
                        delete obj.emptyBin;
                        delete obj.restoreNote;
                        delete obj.claimInvite;
                        delete obj.createInvite;
                        delete obj.raiseFeatureLevel;
                        delete obj.digestReport;
                        delete obj.digestMark;
                        delete obj.nameCluster;
                        delete obj.introduceMember;
                        delete obj.compareAndSetRegister;
                        delete obj.setRegister;
                        delete obj.editNote;
                        delete obj.deleteNote;
                        delete obj.renameNote;
                        delete obj.createNote;
                    }
                    if (obj.claimInvite != null) {
                        delete obj.recordThreads;
                        delete obj.reopenInvite;
                        delete obj.settleDoubt;
                        delete obj.withholdLines;
                        delete obj.updateLinks;
                        delete obj.mergeNote;
                        delete obj.beginRevision;
                        delete obj.pinNote;
                        delete obj.emptyBin;
                        delete obj.restoreNote;
                        delete obj.endInvite;
                        delete obj.createInvite;
                        delete obj.raiseFeatureLevel;
                        delete obj.digestReport;
                        delete obj.digestMark;
                        delete obj.nameCluster;
                        delete obj.introduceMember;
                        delete obj.compareAndSetRegister;
                        delete obj.setRegister;
                        delete obj.editNote;
                        delete obj.deleteNote;
                        delete obj.renameNote;
                        delete obj.createNote;
                    }
                    if (obj.createInvite != null) {
                        delete obj.recordThreads;
                        delete obj.reopenInvite;
                        delete obj.settleDoubt;
                        delete obj.withholdLines;
                        delete obj.updateLinks;
                        delete obj.mergeNote;
                        delete obj.beginRevision;
                        delete obj.pinNote;
                        delete obj.emptyBin;
                        delete obj.restoreNote;
                        delete obj.endInvite;
                        delete obj.claimInvite;
                        delete obj.raiseFeatureLevel;
                        delete obj.digestReport;
                        delete obj.digestMark;
                        delete obj.nameCluster;
                        delete obj.introduceMember;
                        delete obj.compareAndSetRegister;
                        delete obj.setRegister;
                        delete obj.editNote;
                        delete obj.deleteNote;
                        delete obj.renameNote;
                        delete obj.createNote;
                    }
                    if (obj.raiseFeatureLevel != null) {
                        delete obj.recordThreads;
                        delete obj.reopenInvite;
                        delete obj.settleDoubt;
                        delete obj.withholdLines;
                        delete obj.updateLinks;
                        delete obj.mergeNote;
                        delete obj.beginRevision;
                        delete obj.pinNote;
                        delete obj.emptyBin;
                        delete obj.restoreNote;
                        delete obj.endInvite;
                        delete obj.claimInvite;
                        delete obj.createInvite;
                        delete obj.digestReport;
                        delete obj.digestMark;
                        delete obj.nameCluster;
                        delete obj.introduceMember;
                        delete obj.compareAndSetRegister;
                        delete obj.setRegister;
                        delete obj.editNote;
                        delete obj.deleteNote;
                        delete obj.renameNote;
                        delete obj.createNote;
                    }
                    if (obj.digestReport != null) {
                        delete obj.recordThreads;
                        delete obj.reopenInvite;
                        delete obj.settleDoubt;
                        delete obj.withholdLines;
                        delete obj.updateLinks;
                        delete obj.mergeNote;
                        delete obj.beginRevision;
                        delete obj.pinNote;
                        delete obj.emptyBin;
                        delete obj.restoreNote;
                        delete obj.endInvite;
                        delete obj.claimInvite;
                        delete obj.createInvite;
                        delete obj.raiseFeatureLevel;
                        delete obj.digestMark;
                        delete obj.nameCluster;
                        delete obj.introduceMember;
                        delete obj.compareAndSetRegister;
                        delete obj.setRegister;
                        delete obj.editNote;
                        delete obj.deleteNote;
                        delete obj.renameNote;
                        delete obj.createNote;
                    }
                    if (obj.digestMark != null) {
                        delete obj.recordThreads;
                        delete obj.reopenInvite;
                        delete obj.settleDoubt;
                        delete obj.withholdLines;
                        delete obj.updateLinks;
                        delete obj.mergeNote;
                        delete obj.beginRevision;
                        delete obj.pinNote;
                        delete obj.emptyBin;
                        delete obj.restoreNote;
                        delete obj.endInvite;
                        delete obj.claimInvite;
                        delete obj.createInvite;
                        delete obj.raiseFeatureLevel;
                        delete obj.digestReport;
                        delete obj.nameCluster;
                        delete obj.introduceMember;
                        delete obj.compareAndSetRegister;
                        delete obj.setRegister;
                        delete obj.editNote;
                        delete obj.deleteNote;
                        delete obj.renameNote;
                        delete obj.createNote;
                    }
                    if (obj.nameCluster != null) {
                        delete obj.recordThreads;
                        delete obj.reopenInvite;
                        delete obj.settleDoubt;
                        delete obj.withholdLines;
                        delete obj.updateLinks;
                        delete obj.mergeNote;
                        delete obj.beginRevision;
                        delete obj.pinNote;
                        delete obj.emptyBin;
                        delete obj.restoreNote;
                        delete obj.endInvite;
                        delete obj.claimInvite;
                        delete obj.createInvite;
                        delete obj.raiseFeatureLevel;
                        delete obj.digestReport;
                        delete obj.digestMark;
                        delete obj.introduceMember;
                        delete obj.compareAndSetRegister;
                        delete obj.setRegister;
                        delete obj.editNote;
                        delete obj.deleteNote;
                        delete obj.renameNote;
                        delete obj.createNote;
                    }
                    if (obj.introduceMember != null) {
                        delete obj.recordThreads;
                        delete obj.reopenInvite;
                        delete obj.settleDoubt;
                        delete obj.withholdLines;
                        delete obj.updateLinks;
                        delete obj.mergeNote;
                        delete obj.beginRevision;
                        delete obj.pinNote;
                        delete obj.emptyBin;
                        delete obj.restoreNote;
                        delete obj.endInvite;
                        delete obj.claimInvite;
                        delete obj.createInvite;
                        delete obj.raiseFeatureLevel;
                        delete obj.digestReport;
                        delete obj.digestMark;
                        delete obj.nameCluster;
                        delete obj.compareAndSetRegister;
                        delete obj.setRegister;
                        delete obj.editNote;
                        delete obj.deleteNote;
                        delete obj.renameNote;
                        delete obj.createNote;
                    }
                    if (obj.compareAndSetRegister != null) {
                        delete obj.recordThreads;
                        delete obj.reopenInvite;
                        delete obj.settleDoubt;
                        delete obj.withholdLines;
                        delete obj.updateLinks;
                        delete obj.mergeNote;
                        delete obj.beginRevision;
                        delete obj.pinNote;
                        delete obj.emptyBin;
                        delete obj.restoreNote;
                        delete obj.endInvite;
                        delete obj.claimInvite;
                        delete obj.createInvite;
                        delete obj.raiseFeatureLevel;
                        delete obj.digestReport;
                        delete obj.digestMark;
                        delete obj.nameCluster;
                        delete obj.introduceMember;
                        delete obj.setRegister;
                        delete obj.editNote;
                        delete obj.deleteNote;
                        delete obj.renameNote;
                        delete obj.createNote;
                    }
                    if (obj.setRegister != null) {
                        delete obj.recordThreads;
                        delete obj.reopenInvite;
                        delete obj.settleDoubt;
                        delete obj.withholdLines;
                        delete obj.updateLinks;
                        delete obj.mergeNote;
                        delete obj.beginRevision;
                        delete obj.pinNote;
                        delete obj.emptyBin;
                        delete obj.restoreNote;
                        delete obj.endInvite;
                        delete obj.claimInvite;
                        delete obj.createInvite;
                        delete obj.raiseFeatureLevel;
                        delete obj.digestReport;
                        delete obj.digestMark;
                        delete obj.nameCluster;
                        delete obj.introduceMember;
                        delete obj.compareAndSetRegister;
                        delete obj.editNote;
                        delete obj.deleteNote;
                        delete obj.renameNote;
                        delete obj.createNote;
                    }
                    if (obj.editNote != null) {
                        delete obj.recordThreads;
                        delete obj.reopenInvite;
                        delete obj.settleDoubt;
                        delete obj.withholdLines;
                        delete obj.updateLinks;
                        delete obj.mergeNote;
                        delete obj.beginRevision;
                        delete obj.pinNote;
                        delete obj.emptyBin;
                        delete obj.restoreNote;
                        delete obj.endInvite;
                        delete obj.claimInvite;
                        delete obj.createInvite;
                        delete obj.raiseFeatureLevel;
                        delete obj.digestReport;
                        delete obj.digestMark;
                        delete obj.nameCluster;
                        delete obj.introduceMember;
                        delete obj.compareAndSetRegister;
                        delete obj.setRegister;
                        delete obj.deleteNote;
                        delete obj.renameNote;
                        delete obj.createNote;
                    }
                    if (obj.deleteNote != null) {
                        delete obj.recordThreads;
                        delete obj.reopenInvite;
                        delete obj.settleDoubt;
                        delete obj.withholdLines;
                        delete obj.updateLinks;
                        delete obj.mergeNote;
                        delete obj.beginRevision;
                        delete obj.pinNote;
                        delete obj.emptyBin;
                        delete obj.restoreNote;
                        delete obj.endInvite;
                        delete obj.claimInvite;
                        delete obj.createInvite;
                        delete obj.raiseFeatureLevel;
                        delete obj.digestReport;
                        delete obj.digestMark;
                        delete obj.nameCluster;
                        delete obj.introduceMember;
                        delete obj.compareAndSetRegister;
                        delete obj.setRegister;
                        delete obj.editNote;
                        delete obj.renameNote;
                        delete obj.createNote;
                    }
                    if (obj.renameNote != null) {
                        delete obj.recordThreads;
                        delete obj.reopenInvite;
                        delete obj.settleDoubt;
                        delete obj.withholdLines;
                        delete obj.updateLinks;
                        delete obj.mergeNote;
                        delete obj.beginRevision;
                        delete obj.pinNote;
                        delete obj.emptyBin;
                        delete obj.restoreNote;
                        delete obj.endInvite;
                        delete obj.claimInvite;
                        delete obj.createInvite;
                        delete obj.raiseFeatureLevel;
                        delete obj.digestReport;
                        delete obj.digestMark;
                        delete obj.nameCluster;
                        delete obj.introduceMember;
                        delete obj.compareAndSetRegister;
                        delete obj.setRegister;
                        delete obj.editNote;
                        delete obj.deleteNote;
                        delete obj.createNote;
                    }
                    if (obj.createNote != null) {
                        delete obj.recordThreads;
                        delete obj.reopenInvite;
                        delete obj.settleDoubt;
                        delete obj.withholdLines;
                        delete obj.updateLinks;
                        delete obj.mergeNote;
                        delete obj.beginRevision;
                        delete obj.pinNote;
                        delete obj.emptyBin;
                        delete obj.restoreNote;
                        delete obj.endInvite;
                        delete obj.claimInvite;
                        delete obj.createInvite;
                        delete obj.raiseFeatureLevel;
                        delete obj.digestReport;
                        delete obj.digestMark;
                        delete obj.nameCluster;
                        delete obj.introduceMember;
                        delete obj.compareAndSetRegister;
                        delete obj.setRegister;
                        delete obj.editNote;
                        delete obj.deleteNote;
                        delete obj.renameNote;
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                yield* raftpad.CreateNote.codec().stream(reader, reader.uint32(), `${prefix}.createNote`, {
                                    limits: opts.limits?.createNote
                                });
                                break;
                            }
                            case 2: {
                                yield* raftpad.RenameNote.codec().stream(reader, reader.uint32(), `${prefix}.renameNote`, {
                                    limits: opts.limits?.renameNote
                                });
                                break;
                            }
                            case 3: {
                                yield* raftpad.DeleteNote.codec().stream(reader, reader.uint32(), `${prefix}.deleteNote`, {
                                    limits: opts.limits?.deleteNote
                                });
                                break;
                            }
                            case 4: {
                                yield* raftpad.EditNote.codec().stream(reader, reader.uint32(), `${prefix}.editNote`, {
                                    limits: opts.limits?.editNote
                                });
                                break;
                            }
                            case 5: {
                                yield* raftpad.SetRegister.codec().stream(reader, reader.uint32(), `${prefix}.setRegister`, {
                                    limits: opts.limits?.setRegister
                                });
                                break;
                            }
                            case 6: {
                                yield* raftpad.CompareAndSetRegister.codec().stream(reader, reader.uint32(), `${prefix}.compareAndSetRegister`, {
                                    limits: opts.limits?.compareAndSetRegister
                                });
                                break;
                            }
                            case 7: {
                                yield* raftpad.IntroduceMember.codec().stream(reader, reader.uint32(), `${prefix}.introduceMember`, {
                                    limits: opts.limits?.introduceMember
                                });
                                break;
                            }
                            case 8: {
                                yield* raftpad.NameCluster.codec().stream(reader, reader.uint32(), `${prefix}.nameCluster`, {
                                    limits: opts.limits?.nameCluster
                                });
                                break;
                            }
                            case 9: {
                                yield* raftpad.DigestMark.codec().stream(reader, reader.uint32(), `${prefix}.digestMark`, {
                                    limits: opts.limits?.digestMark
                                });
                                break;
                            }
                            case 10: {
                                yield* raftpad.DigestReport.codec().stream(reader, reader.uint32(), `${prefix}.digestReport`, {
                                    limits: opts.limits?.digestReport
                                });
                                break;
                            }
                            case 11: {
                                yield* raftpad.RaiseFeatureLevel.codec().stream(reader, reader.uint32(), `${prefix}.raiseFeatureLevel`, {
                                    limits: opts.limits?.raiseFeatureLevel
                                });
                                break;
                            }
                            case 12: {
                                yield* raftpad.CreateInvite.codec().stream(reader, reader.uint32(), `${prefix}.createInvite`, {
                                    limits: opts.limits?.createInvite
                                });
                                break;
                            }
                            case 13: {
                                yield* raftpad.ClaimInvite.codec().stream(reader, reader.uint32(), `${prefix}.claimInvite`, {
                                    limits: opts.limits?.claimInvite
                                });
                                break;
                            }
                            case 14: {
                                yield* raftpad.EndInvite.codec().stream(reader, reader.uint32(), `${prefix}.endInvite`, {
                                    limits: opts.limits?.endInvite
                                });
                                break;
                            }
                            case 15: {
                                yield* raftpad.RestoreNote.codec().stream(reader, reader.uint32(), `${prefix}.restoreNote`, {
                                    limits: opts.limits?.restoreNote
                                });
                                break;
                            }
                            case 16: {
                                yield* raftpad.EmptyBin.codec().stream(reader, reader.uint32(), `${prefix}.emptyBin`, {
                                    limits: opts.limits?.emptyBin
                                });
                                break;
                            }
                            case 17: {
                                yield* raftpad.PinNote.codec().stream(reader, reader.uint32(), `${prefix}.pinNote`, {
                                    limits: opts.limits?.pinNote
                                });
                                break;
                            }
                            case 18: {
                                yield* raftpad.BeginRevision.codec().stream(reader, reader.uint32(), `${prefix}.beginRevision`, {
                                    limits: opts.limits?.beginRevision
                                });
                                break;
                            }
                            case 19: {
                                yield* raftpad.MergeNote.codec().stream(reader, reader.uint32(), `${prefix}.mergeNote`, {
                                    limits: opts.limits?.mergeNote
                                });
                                break;
                            }
                            case 20: {
                                yield* raftpad.UpdateLinks.codec().stream(reader, reader.uint32(), `${prefix}.updateLinks`, {
                                    limits: opts.limits?.updateLinks
                                });
                                break;
                            }
                            case 21: {
                                yield* raftpad.WithholdLines.codec().stream(reader, reader.uint32(), `${prefix}.withholdLines`, {
                                    limits: opts.limits?.withholdLines
                                });
                                break;
                            }
                            case 22: {
                                yield* raftpad.SettleDoubt.codec().stream(reader, reader.uint32(), `${prefix}.settleDoubt`, {
                                    limits: opts.limits?.settleDoubt
                                });
                                break;
                            }
                            case 23: {
                                yield* raftpad.ReopenInvite.codec().stream(reader, reader.uint32(), `${prefix}.reopenInvite`, {
                                    limits: opts.limits?.reopenInvite
                                });
                                break;
                            }
                            case 24: {
                                yield* raftpad.RecordThreads.codec().stream(reader, reader.uint32(), `${prefix}.recordThreads`, {
                                    limits: opts.limits?.recordThreads
                                });
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, Command.codec());
        }
        Command.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, Command.codec(), opts);
        }
        Command.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, Command.codec(), opts);
        }
        Command.stream = stream;
    })(Command = raftpad.Command || (raftpad.Command = {}));
    let CreateNote;
    (function (CreateNote) {
        let _codec;
        CreateNote.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    if (obj.note != null) {
                        w.uint32(10);
                        w.string(obj.note);
                    }
                    if (obj.title != null) {
                        w.uint32(18);
                        w.string(obj.title);
                    }
                    if (obj.atMs != null) {
                        w.uint32(24);
                        w.uint64Number(obj.atMs);
                    }
                    if (obj.dated != null) {
                        w.uint32(32);
                        w.bool(obj.dated);
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {};
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                obj.note = reader.string();
                                break;
                            }
                            case 2: {
                                obj.title = reader.string();
                                break;
                            }
                            case 3: {
                                obj.atMs = reader.uint64Number();
                                break;
                            }
                            case 4: {
                                obj.dated = reader.bool();
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                yield {
                                    field: `${prefix}.note`,
                                    value: reader.string()
                                };
                                break;
                            }
                            case 2: {
                                yield {
                                    field: `${prefix}.title`,
                                    value: reader.string()
                                };
                                break;
                            }
                            case 3: {
                                yield {
                                    field: `${prefix}.atMs`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            case 4: {
                                yield {
                                    field: `${prefix}.dated`,
                                    value: reader.bool()
                                };
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, CreateNote.codec());
        }
        CreateNote.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, CreateNote.codec(), opts);
        }
        CreateNote.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, CreateNote.codec(), opts);
        }
        CreateNote.stream = stream;
    })(CreateNote = raftpad.CreateNote || (raftpad.CreateNote = {}));
    let RenameNote;
    (function (RenameNote) {
        let _codec;
        RenameNote.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    if (obj.note != null) {
                        w.uint32(10);
                        w.string(obj.note);
                    }
                    if (obj.title != null) {
                        w.uint32(18);
                        w.string(obj.title);
                    }
                    if (obj.sequence != null) {
                        w.uint32(24);
                        w.uint64Number(obj.sequence);
                    }
                    if (obj.atMs != null) {
                        w.uint32(32);
                        w.uint64Number(obj.atMs);
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {};
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                obj.note = reader.string();
                                break;
                            }
                            case 2: {
                                obj.title = reader.string();
                                break;
                            }
                            case 3: {
                                obj.sequence = reader.uint64Number();
                                break;
                            }
                            case 4: {
                                obj.atMs = reader.uint64Number();
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                yield {
                                    field: `${prefix}.note`,
                                    value: reader.string()
                                };
                                break;
                            }
                            case 2: {
                                yield {
                                    field: `${prefix}.title`,
                                    value: reader.string()
                                };
                                break;
                            }
                            case 3: {
                                yield {
                                    field: `${prefix}.sequence`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            case 4: {
                                yield {
                                    field: `${prefix}.atMs`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, RenameNote.codec());
        }
        RenameNote.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, RenameNote.codec(), opts);
        }
        RenameNote.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, RenameNote.codec(), opts);
        }
        RenameNote.stream = stream;
    })(RenameNote = raftpad.RenameNote || (raftpad.RenameNote = {}));
    let DeleteNote;
    (function (DeleteNote) {
        let _codec;
        DeleteNote.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    if (obj.note != null) {
                        w.uint32(10);
                        w.string(obj.note);
                    }
                    if (obj.base != null) {
                        w.uint32(16);
                        w.uint64Number(obj.base);
                    }
                    if (obj.sequence != null) {
                        w.uint32(24);
                        w.uint64Number(obj.sequence);
                    }
                    if (obj.atMs != null) {
                        w.uint32(32);
                        w.uint64Number(obj.atMs);
                    }
                    if (obj.moved != null) {
                        w.uint32(40);
                        w.bool(obj.moved);
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {};
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                obj.note = reader.string();
                                break;
                            }
                            case 2: {
                                obj.base = reader.uint64Number();
                                break;
                            }
                            case 3: {
                                obj.sequence = reader.uint64Number();
                                break;
                            }
                            case 4: {
                                obj.atMs = reader.uint64Number();
                                break;
                            }
                            case 5: {
                                obj.moved = reader.bool();
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                yield {
                                    field: `${prefix}.note`,
                                    value: reader.string()
                                };
                                break;
                            }
                            case 2: {
                                yield {
                                    field: `${prefix}.base`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            case 3: {
                                yield {
                                    field: `${prefix}.sequence`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            case 4: {
                                yield {
                                    field: `${prefix}.atMs`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            case 5: {
                                yield {
                                    field: `${prefix}.moved`,
                                    value: reader.bool()
                                };
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, DeleteNote.codec());
        }
        DeleteNote.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, DeleteNote.codec(), opts);
        }
        DeleteNote.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, DeleteNote.codec(), opts);
        }
        DeleteNote.stream = stream;
    })(DeleteNote = raftpad.DeleteNote || (raftpad.DeleteNote = {}));
    let RestoreNote;
    (function (RestoreNote) {
        let _codec;
        RestoreNote.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    if (obj.note != null) {
                        w.uint32(10);
                        w.string(obj.note);
                    }
                    if (obj.sequence != null) {
                        w.uint32(16);
                        w.uint64Number(obj.sequence);
                    }
                    if (obj.atMs != null) {
                        w.uint32(24);
                        w.uint64Number(obj.atMs);
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {};
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                obj.note = reader.string();
                                break;
                            }
                            case 2: {
                                obj.sequence = reader.uint64Number();
                                break;
                            }
                            case 3: {
                                obj.atMs = reader.uint64Number();
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                yield {
                                    field: `${prefix}.note`,
                                    value: reader.string()
                                };
                                break;
                            }
                            case 2: {
                                yield {
                                    field: `${prefix}.sequence`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            case 3: {
                                yield {
                                    field: `${prefix}.atMs`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, RestoreNote.codec());
        }
        RestoreNote.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, RestoreNote.codec(), opts);
        }
        RestoreNote.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, RestoreNote.codec(), opts);
        }
        RestoreNote.stream = stream;
    })(RestoreNote = raftpad.RestoreNote || (raftpad.RestoreNote = {}));
    let PinNote;
    (function (PinNote) {
        let _codec;
        PinNote.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    if (obj.note != null) {
                        w.uint32(10);
                        w.string(obj.note);
                    }
                    if (obj.pinned != null) {
                        w.uint32(16);
                        w.bool(obj.pinned);
                    }
                    if (obj.sequence != null) {
                        w.uint32(24);
                        w.uint64Number(obj.sequence);
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {};
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                obj.note = reader.string();
                                break;
                            }
                            case 2: {
                                obj.pinned = reader.bool();
                                break;
                            }
                            case 3: {
                                obj.sequence = reader.uint64Number();
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                yield {
                                    field: `${prefix}.note`,
                                    value: reader.string()
                                };
                                break;
                            }
                            case 2: {
                                yield {
                                    field: `${prefix}.pinned`,
                                    value: reader.bool()
                                };
                                break;
                            }
                            case 3: {
                                yield {
                                    field: `${prefix}.sequence`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, PinNote.codec());
        }
        PinNote.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, PinNote.codec(), opts);
        }
        PinNote.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, PinNote.codec(), opts);
        }
        PinNote.stream = stream;
    })(PinNote = raftpad.PinNote || (raftpad.PinNote = {}));
    let SettleDoubt;
    (function (SettleDoubt) {
        let _codec;
        SettleDoubt.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    if (obj.note != null) {
                        w.uint32(10);
                        w.string(obj.note);
                    }
                    if (obj.doubt != null) {
                        w.uint32(16);
                        w.uint64Number(obj.doubt);
                    }
                    if (obj.sequence != null) {
                        w.uint32(24);
                        w.uint64Number(obj.sequence);
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {};
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                obj.note = reader.string();
                                break;
                            }
                            case 2: {
                                obj.doubt = reader.uint64Number();
                                break;
                            }
                            case 3: {
                                obj.sequence = reader.uint64Number();
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                yield {
                                    field: `${prefix}.note`,
                                    value: reader.string()
                                };
                                break;
                            }
                            case 2: {
                                yield {
                                    field: `${prefix}.doubt`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            case 3: {
                                yield {
                                    field: `${prefix}.sequence`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, SettleDoubt.codec());
        }
        SettleDoubt.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, SettleDoubt.codec(), opts);
        }
        SettleDoubt.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, SettleDoubt.codec(), opts);
        }
        SettleDoubt.stream = stream;
    })(SettleDoubt = raftpad.SettleDoubt || (raftpad.SettleDoubt = {}));
    let RecordThreads;
    (function (RecordThreads) {
        let _codec;
        RecordThreads.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    if (obj.note != null) {
                        w.uint32(10);
                        w.string(obj.note);
                    }
                    if (obj.sequence != null) {
                        w.uint32(16);
                        w.uint64Number(obj.sequence);
                    }
                    if (obj.closed != null && obj.closed.length > 0) {
                        for (const value of obj.closed) {
                            w.uint32(26);
                            raftpad.ClosedThread.codec().encode(value, w);
                        }
                    }
                    if (obj.retracted != null && obj.retracted.length > 0) {
                        for (const value of obj.retracted) {
                            w.uint32(34);
                            w.string(value);
                        }
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {
                        closed: [],
                        retracted: []
                    };
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                obj.note = reader.string();
                                break;
                            }
                            case 2: {
                                obj.sequence = reader.uint64Number();
                                break;
                            }
                            case 3: {
                                if (opts.limits?.closed != null && obj.closed.length === opts.limits.closed) {
                                    throw new MaxLengthError('Decode error - repeated field "closed" had too many elements');
                                }
                                obj.closed.push(raftpad.ClosedThread.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.closed$
                                }));
                                break;
                            }
                            case 4: {
                                if (opts.limits?.retracted != null && obj.retracted.length === opts.limits.retracted) {
                                    throw new MaxLengthError('Decode error - repeated field "retracted" had too many elements');
                                }
                                obj.retracted.push(reader.string());
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const obj = {
                        closed: 0,
                        retracted: 0
                    };
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                yield {
                                    field: `${prefix}.note`,
                                    value: reader.string()
                                };
                                break;
                            }
                            case 2: {
                                yield {
                                    field: `${prefix}.sequence`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            case 3: {
                                if (opts.limits?.closed != null && obj.closed === opts.limits.closed) {
                                    throw new MaxLengthError('Streaming decode error - repeated field "closed" had too many elements');
                                }
                                for (const evt of raftpad.ClosedThread.codec().stream(reader, reader.uint32(), `${prefix}.closed[]`, {
                                    limits: opts.limits?.closed$
                                })) {
                                    yield {
                                        ...evt,
                                        index: obj.closed
                                    };
                                }
                                obj.closed++;
                                break;
                            }
                            case 4: {
                                if (opts.limits?.retracted != null && obj.retracted === opts.limits.retracted) {
                                    throw new MaxLengthError('Streaming decode error - repeated field "retracted" had too many elements');
                                }
                                yield {
                                    field: `${prefix}.retracted[]`,
                                    index: obj.retracted,
                                    value: reader.string()
                                };
                                obj.retracted++;
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, RecordThreads.codec());
        }
        RecordThreads.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, RecordThreads.codec(), opts);
        }
        RecordThreads.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, RecordThreads.codec(), opts);
        }
        RecordThreads.stream = stream;
    })(RecordThreads = raftpad.RecordThreads || (raftpad.RecordThreads = {}));
    let ClosedThread;
    (function (ClosedThread) {
        let _codec;
        ClosedThread.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    if (obj.id != null) {
                        w.uint32(10);
                        w.string(obj.id);
                    }
                    if (obj.outcome != null) {
                        w.uint32(18);
                        w.string(obj.outcome);
                    }
                    if (obj.by != null) {
                        w.uint32(26);
                        w.string(obj.by);
                    }
                    if (obj.atMs != null) {
                        w.uint32(32);
                        w.uint64Number(obj.atMs);
                    }
                    if (obj.passage != null) {
                        w.uint32(42);
                        w.string(obj.passage);
                    }
                    if (obj.prefix != null) {
                        w.uint32(50);
                        w.string(obj.prefix);
                    }
                    if (obj.suffix != null) {
                        w.uint32(58);
                        w.string(obj.suffix);
                    }
                    if (obj.line != null) {
                        w.uint32(64);
                        w.uint64Number(obj.line);
                    }
                    if (obj.comments != null && obj.comments.length > 0) {
                        for (const value of obj.comments) {
                            w.uint32(74);
                            w.string(value);
                        }
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {
                        comments: []
                    };
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                obj.id = reader.string();
                                break;
                            }
                            case 2: {
                                obj.outcome = reader.string();
                                break;
                            }
                            case 3: {
                                obj.by = reader.string();
                                break;
                            }
                            case 4: {
                                obj.atMs = reader.uint64Number();
                                break;
                            }
                            case 5: {
                                obj.passage = reader.string();
                                break;
                            }
                            case 6: {
                                obj.prefix = reader.string();
                                break;
                            }
                            case 7: {
                                obj.suffix = reader.string();
                                break;
                            }
                            case 8: {
                                obj.line = reader.uint64Number();
                                break;
                            }
                            case 9: {
                                if (opts.limits?.comments != null && obj.comments.length === opts.limits.comments) {
                                    throw new MaxLengthError('Decode error - repeated field "comments" had too many elements');
                                }
                                obj.comments.push(reader.string());
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const obj = {
                        comments: 0
                    };
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                yield {
                                    field: `${prefix}.id`,
                                    value: reader.string()
                                };
                                break;
                            }
                            case 2: {
                                yield {
                                    field: `${prefix}.outcome`,
                                    value: reader.string()
                                };
                                break;
                            }
                            case 3: {
                                yield {
                                    field: `${prefix}.by`,
                                    value: reader.string()
                                };
                                break;
                            }
                            case 4: {
                                yield {
                                    field: `${prefix}.atMs`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            case 5: {
                                yield {
                                    field: `${prefix}.passage`,
                                    value: reader.string()
                                };
                                break;
                            }
                            case 6: {
                                yield {
                                    field: `${prefix}.prefix`,
                                    value: reader.string()
                                };
                                break;
                            }
                            case 7: {
                                yield {
                                    field: `${prefix}.suffix`,
                                    value: reader.string()
                                };
                                break;
                            }
                            case 8: {
                                yield {
                                    field: `${prefix}.line`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            case 9: {
                                if (opts.limits?.comments != null && obj.comments === opts.limits.comments) {
                                    throw new MaxLengthError('Streaming decode error - repeated field "comments" had too many elements');
                                }
                                yield {
                                    field: `${prefix}.comments[]`,
                                    index: obj.comments,
                                    value: reader.string()
                                };
                                obj.comments++;
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, ClosedThread.codec());
        }
        ClosedThread.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, ClosedThread.codec(), opts);
        }
        ClosedThread.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, ClosedThread.codec(), opts);
        }
        ClosedThread.stream = stream;
    })(ClosedThread = raftpad.ClosedThread || (raftpad.ClosedThread = {}));
    let BeginRevision;
    (function (BeginRevision) {
        let _codec;
        BeginRevision.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    if (obj.note != null) {
                        w.uint32(10);
                        w.string(obj.note);
                    }
                    if (obj.sequence != null) {
                        w.uint32(16);
                        w.uint64Number(obj.sequence);
                    }
                    if (obj.atMs != null) {
                        w.uint32(24);
                        w.uint64Number(obj.atMs);
                    }
                    if (obj.visitor != null) {
                        w.uint32(34);
                        w.string(obj.visitor);
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {};
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                obj.note = reader.string();
                                break;
                            }
                            case 2: {
                                obj.sequence = reader.uint64Number();
                                break;
                            }
                            case 3: {
                                obj.atMs = reader.uint64Number();
                                break;
                            }
                            case 4: {
                                obj.visitor = reader.string();
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                yield {
                                    field: `${prefix}.note`,
                                    value: reader.string()
                                };
                                break;
                            }
                            case 2: {
                                yield {
                                    field: `${prefix}.sequence`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            case 3: {
                                yield {
                                    field: `${prefix}.atMs`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            case 4: {
                                yield {
                                    field: `${prefix}.visitor`,
                                    value: reader.string()
                                };
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, BeginRevision.codec());
        }
        BeginRevision.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, BeginRevision.codec(), opts);
        }
        BeginRevision.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, BeginRevision.codec(), opts);
        }
        BeginRevision.stream = stream;
    })(BeginRevision = raftpad.BeginRevision || (raftpad.BeginRevision = {}));
    let MergeNote;
    (function (MergeNote) {
        let _codec;
        MergeNote.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    if (obj.note != null) {
                        w.uint32(10);
                        w.string(obj.note);
                    }
                    if (obj.delta != null) {
                        w.uint32(16);
                        w.uint64Number(obj.delta);
                    }
                    if (obj.part != null) {
                        w.uint32(24);
                        w.uint32(obj.part);
                    }
                    if (obj.parts != null) {
                        w.uint32(32);
                        w.uint32(obj.parts);
                    }
                    if (obj.data != null) {
                        w.uint32(42);
                        w.bytes(obj.data);
                    }
                    if (obj.onlyIfCovers != null) {
                        w.uint32(48);
                        w.bool(obj.onlyIfCovers);
                    }
                    if (obj.atMs != null) {
                        w.uint32(56);
                        w.uint64Number(obj.atMs);
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {};
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                obj.note = reader.string();
                                break;
                            }
                            case 2: {
                                obj.delta = reader.uint64Number();
                                break;
                            }
                            case 3: {
                                obj.part = reader.uint32();
                                break;
                            }
                            case 4: {
                                obj.parts = reader.uint32();
                                break;
                            }
                            case 5: {
                                obj.data = reader.bytes();
                                break;
                            }
                            case 6: {
                                obj.onlyIfCovers = reader.bool();
                                break;
                            }
                            case 7: {
                                obj.atMs = reader.uint64Number();
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                yield {
                                    field: `${prefix}.note`,
                                    value: reader.string()
                                };
                                break;
                            }
                            case 2: {
                                yield {
                                    field: `${prefix}.delta`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            case 3: {
                                yield {
                                    field: `${prefix}.part`,
                                    value: reader.uint32()
                                };
                                break;
                            }
                            case 4: {
                                yield {
                                    field: `${prefix}.parts`,
                                    value: reader.uint32()
                                };
                                break;
                            }
                            case 5: {
                                yield {
                                    field: `${prefix}.data`,
                                    value: reader.bytes()
                                };
                                break;
                            }
                            case 6: {
                                yield {
                                    field: `${prefix}.onlyIfCovers`,
                                    value: reader.bool()
                                };
                                break;
                            }
                            case 7: {
                                yield {
                                    field: `${prefix}.atMs`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, MergeNote.codec());
        }
        MergeNote.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, MergeNote.codec(), opts);
        }
        MergeNote.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, MergeNote.codec(), opts);
        }
        MergeNote.stream = stream;
    })(MergeNote = raftpad.MergeNote || (raftpad.MergeNote = {}));
    let UpdateLinks;
    (function (UpdateLinks) {
        let _codec;
        UpdateLinks.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    if (obj.note != null) {
                        w.uint32(10);
                        w.string(obj.note);
                    }
                    if (obj.base != null) {
                        w.uint32(16);
                        w.uint64Number(obj.base);
                    }
                    if (obj.places != null && obj.places.length > 0) {
                        for (const value of obj.places) {
                            w.uint32(24);
                            w.uint32(value);
                        }
                    }
                    if (obj.oldTitle != null) {
                        w.uint32(34);
                        w.string(obj.oldTitle);
                    }
                    if (obj.newTitle != null) {
                        w.uint32(42);
                        w.string(obj.newTitle);
                    }
                    if (obj.target != null) {
                        w.uint32(50);
                        w.string(obj.target);
                    }
                    if (obj.titledIndex != null) {
                        w.uint32(56);
                        w.uint64Number(obj.titledIndex);
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {
                        places: []
                    };
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                obj.note = reader.string();
                                break;
                            }
                            case 2: {
                                obj.base = reader.uint64Number();
                                break;
                            }
                            case 3: {
                                if (opts.limits?.places != null && obj.places.length === opts.limits.places) {
                                    throw new MaxLengthError('Decode error - repeated field "places" had too many elements');
                                }
                                obj.places.push(reader.uint32());
                                break;
                            }
                            case 4: {
                                obj.oldTitle = reader.string();
                                break;
                            }
                            case 5: {
                                obj.newTitle = reader.string();
                                break;
                            }
                            case 6: {
                                obj.target = reader.string();
                                break;
                            }
                            case 7: {
                                obj.titledIndex = reader.uint64Number();
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const obj = {
                        places: 0
                    };
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                yield {
                                    field: `${prefix}.note`,
                                    value: reader.string()
                                };
                                break;
                            }
                            case 2: {
                                yield {
                                    field: `${prefix}.base`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            case 3: {
                                if (opts.limits?.places != null && obj.places === opts.limits.places) {
                                    throw new MaxLengthError('Streaming decode error - repeated field "places" had too many elements');
                                }
                                yield {
                                    field: `${prefix}.places[]`,
                                    index: obj.places,
                                    value: reader.uint32()
                                };
                                obj.places++;
                                break;
                            }
                            case 4: {
                                yield {
                                    field: `${prefix}.oldTitle`,
                                    value: reader.string()
                                };
                                break;
                            }
                            case 5: {
                                yield {
                                    field: `${prefix}.newTitle`,
                                    value: reader.string()
                                };
                                break;
                            }
                            case 6: {
                                yield {
                                    field: `${prefix}.target`,
                                    value: reader.string()
                                };
                                break;
                            }
                            case 7: {
                                yield {
                                    field: `${prefix}.titledIndex`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, UpdateLinks.codec());
        }
        UpdateLinks.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, UpdateLinks.codec(), opts);
        }
        UpdateLinks.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, UpdateLinks.codec(), opts);
        }
        UpdateLinks.stream = stream;
    })(UpdateLinks = raftpad.UpdateLinks || (raftpad.UpdateLinks = {}));
    let EmptyBin;
    (function (EmptyBin) {
        let _codec;
        EmptyBin.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    if (obj.upTo != null) {
                        w.uint32(8);
                        w.uint64Number(obj.upTo);
                    }
                    if (obj.only != null) {
                        w.uint32(18);
                        w.string(obj.only);
                    }
                    if (obj.tombstone != null) {
                        w.uint32(26);
                        w.bytes(obj.tombstone);
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {};
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                obj.upTo = reader.uint64Number();
                                break;
                            }
                            case 2: {
                                obj.only = reader.string();
                                break;
                            }
                            case 3: {
                                obj.tombstone = reader.bytes();
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                yield {
                                    field: `${prefix}.upTo`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            case 2: {
                                yield {
                                    field: `${prefix}.only`,
                                    value: reader.string()
                                };
                                break;
                            }
                            case 3: {
                                yield {
                                    field: `${prefix}.tombstone`,
                                    value: reader.bytes()
                                };
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, EmptyBin.codec());
        }
        EmptyBin.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, EmptyBin.codec(), opts);
        }
        EmptyBin.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, EmptyBin.codec(), opts);
        }
        EmptyBin.stream = stream;
    })(EmptyBin = raftpad.EmptyBin || (raftpad.EmptyBin = {}));
    let EditNote;
    (function (EditNote) {
        let _codec;
        EditNote.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    if (obj.note != null) {
                        w.uint32(10);
                        w.string(obj.note);
                    }
                    if (obj.base != null) {
                        w.uint32(16);
                        w.uint64Number(obj.base);
                    }
                    if (obj.sequence != null) {
                        w.uint32(24);
                        w.uint64Number(obj.sequence);
                    }
                    if (obj.changes != null && obj.changes.length > 0) {
                        for (const value of obj.changes) {
                            w.uint32(34);
                            raftpad.ChangePart.codec().encode(value, w);
                        }
                    }
                    if (obj.continues != null) {
                        w.uint32(40);
                        w.bool(obj.continues);
                    }
                    if (obj.atMs != null) {
                        w.uint32(48);
                        w.uint64Number(obj.atMs);
                    }
                    if (obj.afterBreak != null) {
                        w.uint32(56);
                        w.bool(obj.afterBreak);
                    }
                    if (obj.authors != null && obj.authors.length > 0) {
                        for (const value of obj.authors) {
                            w.uint32(66);
                            raftpad.EditAuthor.codec().encode(value, w);
                        }
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {
                        changes: [],
                        authors: []
                    };
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                obj.note = reader.string();
                                break;
                            }
                            case 2: {
                                obj.base = reader.uint64Number();
                                break;
                            }
                            case 3: {
                                obj.sequence = reader.uint64Number();
                                break;
                            }
                            case 4: {
                                if (opts.limits?.changes != null && obj.changes.length === opts.limits.changes) {
                                    throw new MaxLengthError('Decode error - repeated field "changes" had too many elements');
                                }
                                obj.changes.push(raftpad.ChangePart.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.changes$
                                }));
                                break;
                            }
                            case 5: {
                                obj.continues = reader.bool();
                                break;
                            }
                            case 6: {
                                obj.atMs = reader.uint64Number();
                                break;
                            }
                            case 7: {
                                obj.afterBreak = reader.bool();
                                break;
                            }
                            case 8: {
                                if (opts.limits?.authors != null && obj.authors.length === opts.limits.authors) {
                                    throw new MaxLengthError('Decode error - repeated field "authors" had too many elements');
                                }
                                obj.authors.push(raftpad.EditAuthor.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.authors$
                                }));
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const obj = {
                        changes: 0,
                        authors: 0
                    };
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                yield {
                                    field: `${prefix}.note`,
                                    value: reader.string()
                                };
                                break;
                            }
                            case 2: {
                                yield {
                                    field: `${prefix}.base`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            case 3: {
                                yield {
                                    field: `${prefix}.sequence`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            case 4: {
                                if (opts.limits?.changes != null && obj.changes === opts.limits.changes) {
                                    throw new MaxLengthError('Streaming decode error - repeated field "changes" had too many elements');
                                }
                                for (const evt of raftpad.ChangePart.codec().stream(reader, reader.uint32(), `${prefix}.changes[]`, {
                                    limits: opts.limits?.changes$
                                })) {
                                    yield {
                                        ...evt,
                                        index: obj.changes
                                    };
                                }
                                obj.changes++;
                                break;
                            }
                            case 5: {
                                yield {
                                    field: `${prefix}.continues`,
                                    value: reader.bool()
                                };
                                break;
                            }
                            case 6: {
                                yield {
                                    field: `${prefix}.atMs`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            case 7: {
                                yield {
                                    field: `${prefix}.afterBreak`,
                                    value: reader.bool()
                                };
                                break;
                            }
                            case 8: {
                                if (opts.limits?.authors != null && obj.authors === opts.limits.authors) {
                                    throw new MaxLengthError('Streaming decode error - repeated field "authors" had too many elements');
                                }
                                for (const evt of raftpad.EditAuthor.codec().stream(reader, reader.uint32(), `${prefix}.authors[]`, {
                                    limits: opts.limits?.authors$
                                })) {
                                    yield {
                                        ...evt,
                                        index: obj.authors
                                    };
                                }
                                obj.authors++;
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, EditNote.codec());
        }
        EditNote.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, EditNote.codec(), opts);
        }
        EditNote.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, EditNote.codec(), opts);
        }
        EditNote.stream = stream;
    })(EditNote = raftpad.EditNote || (raftpad.EditNote = {}));
    let EditAuthor;
    (function (EditAuthor) {
        let _codec;
        EditAuthor.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    if (obj.visitor != null) {
                        w.uint32(10);
                        w.string(obj.visitor);
                    }
                    if (obj.at != null) {
                        w.uint32(16);
                        w.uint32(obj.at);
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {};
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                obj.visitor = reader.string();
                                break;
                            }
                            case 2: {
                                obj.at = reader.uint32();
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                yield {
                                    field: `${prefix}.visitor`,
                                    value: reader.string()
                                };
                                break;
                            }
                            case 2: {
                                yield {
                                    field: `${prefix}.at`,
                                    value: reader.uint32()
                                };
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, EditAuthor.codec());
        }
        EditAuthor.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, EditAuthor.codec(), opts);
        }
        EditAuthor.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, EditAuthor.codec(), opts);
        }
        EditAuthor.stream = stream;
    })(EditAuthor = raftpad.EditAuthor || (raftpad.EditAuthor = {}));
    let ChangePart;
    (function (ChangePart) {
        let _codec;
        ChangePart.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    obj = { ...obj };
                    if (obj.replace != null) {
                        obj.keep = undefined;
                    }
                    if (obj.keep != null) {
                        obj.replace = undefined;
                    }
                    if (obj.keep != null) {
                        w.uint32(8);
                        w.uint64Number(obj.keep);
                    }
                    if (obj.replace != null) {
                        w.uint32(18);
                        raftpad.Replacement.codec().encode(obj.replace, w);
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {};
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                obj.keep = reader.uint64Number();
                                break;
                            }
                            case 2: {
                                obj.replace = raftpad.Replacement.codec().decode(reader, reader.uint32(), {
                                    limits: opts.limits?.replace
                                });
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    if (obj.replace != null) {
                        delete obj.keep;
                    }
                    if (obj.keep != null) {
                        delete obj.replace;
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                yield {
                                    field: `${prefix}.keep`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            case 2: {
                                yield* raftpad.Replacement.codec().stream(reader, reader.uint32(), `${prefix}.replace`, {
                                    limits: opts.limits?.replace
                                });
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, ChangePart.codec());
        }
        ChangePart.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, ChangePart.codec(), opts);
        }
        ChangePart.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, ChangePart.codec(), opts);
        }
        ChangePart.stream = stream;
    })(ChangePart = raftpad.ChangePart || (raftpad.ChangePart = {}));
    let Replacement;
    (function (Replacement) {
        let _codec;
        Replacement.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    if (obj.deleted != null) {
                        w.uint32(8);
                        w.uint64Number(obj.deleted);
                    }
                    if (obj.insertedLines != null && obj.insertedLines.length > 0) {
                        for (const value of obj.insertedLines) {
                            w.uint32(18);
                            w.string(value);
                        }
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {
                        insertedLines: []
                    };
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                obj.deleted = reader.uint64Number();
                                break;
                            }
                            case 2: {
                                if (opts.limits?.insertedLines != null && obj.insertedLines.length === opts.limits.insertedLines) {
                                    throw new MaxLengthError('Decode error - repeated field "insertedLines" had too many elements');
                                }
                                obj.insertedLines.push(reader.string());
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const obj = {
                        insertedLines: 0
                    };
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                yield {
                                    field: `${prefix}.deleted`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            case 2: {
                                if (opts.limits?.insertedLines != null && obj.insertedLines === opts.limits.insertedLines) {
                                    throw new MaxLengthError('Streaming decode error - repeated field "insertedLines" had too many elements');
                                }
                                yield {
                                    field: `${prefix}.insertedLines[]`,
                                    index: obj.insertedLines,
                                    value: reader.string()
                                };
                                obj.insertedLines++;
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, Replacement.codec());
        }
        Replacement.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, Replacement.codec(), opts);
        }
        Replacement.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, Replacement.codec(), opts);
        }
        Replacement.stream = stream;
    })(Replacement = raftpad.Replacement || (raftpad.Replacement = {}));
    let SetRegister;
    (function (SetRegister) {
        let _codec;
        SetRegister.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    if (obj.name != null) {
                        w.uint32(10);
                        w.string(obj.name);
                    }
                    if (obj.value != null) {
                        w.uint32(18);
                        w.bytes(obj.value);
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {};
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                obj.name = reader.string();
                                break;
                            }
                            case 2: {
                                obj.value = reader.bytes();
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                yield {
                                    field: `${prefix}.name`,
                                    value: reader.string()
                                };
                                break;
                            }
                            case 2: {
                                yield {
                                    field: `${prefix}.value`,
                                    value: reader.bytes()
                                };
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, SetRegister.codec());
        }
        SetRegister.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, SetRegister.codec(), opts);
        }
        SetRegister.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, SetRegister.codec(), opts);
        }
        SetRegister.stream = stream;
    })(SetRegister = raftpad.SetRegister || (raftpad.SetRegister = {}));
    let CompareAndSetRegister;
    (function (CompareAndSetRegister) {
        let _codec;
        CompareAndSetRegister.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    if (obj.name != null) {
                        w.uint32(10);
                        w.string(obj.name);
                    }
                    if (obj.expected != null) {
                        w.uint32(18);
                        w.bytes(obj.expected);
                    }
                    if (obj.value != null) {
                        w.uint32(26);
                        w.bytes(obj.value);
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {};
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                obj.name = reader.string();
                                break;
                            }
                            case 2: {
                                obj.expected = reader.bytes();
                                break;
                            }
                            case 3: {
                                obj.value = reader.bytes();
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                yield {
                                    field: `${prefix}.name`,
                                    value: reader.string()
                                };
                                break;
                            }
                            case 2: {
                                yield {
                                    field: `${prefix}.expected`,
                                    value: reader.bytes()
                                };
                                break;
                            }
                            case 3: {
                                yield {
                                    field: `${prefix}.value`,
                                    value: reader.bytes()
                                };
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, CompareAndSetRegister.codec());
        }
        CompareAndSetRegister.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, CompareAndSetRegister.codec(), opts);
        }
        CompareAndSetRegister.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, CompareAndSetRegister.codec(), opts);
        }
        CompareAndSetRegister.stream = stream;
    })(CompareAndSetRegister = raftpad.CompareAndSetRegister || (raftpad.CompareAndSetRegister = {}));
    let IntroduceMember;
    (function (IntroduceMember) {
        let _codec;
        IntroduceMember.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    if (obj.member != null) {
                        w.uint32(10);
                        w.string(obj.member);
                    }
                    if (obj.name != null) {
                        w.uint32(18);
                        w.string(obj.name);
                    }
                    if (obj.addresses != null && obj.addresses.length > 0) {
                        for (const value of obj.addresses) {
                            w.uint32(26);
                            w.string(value);
                        }
                    }
                    if (obj.featureLevel != null) {
                        w.uint32(32);
                        w.uint64Number(obj.featureLevel);
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {
                        addresses: []
                    };
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                obj.member = reader.string();
                                break;
                            }
                            case 2: {
                                obj.name = reader.string();
                                break;
                            }
                            case 3: {
                                if (opts.limits?.addresses != null && obj.addresses.length === opts.limits.addresses) {
                                    throw new MaxLengthError('Decode error - repeated field "addresses" had too many elements');
                                }
                                obj.addresses.push(reader.string());
                                break;
                            }
                            case 4: {
                                obj.featureLevel = reader.uint64Number();
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const obj = {
                        addresses: 0
                    };
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                yield {
                                    field: `${prefix}.member`,
                                    value: reader.string()
                                };
                                break;
                            }
                            case 2: {
                                yield {
                                    field: `${prefix}.name`,
                                    value: reader.string()
                                };
                                break;
                            }
                            case 3: {
                                if (opts.limits?.addresses != null && obj.addresses === opts.limits.addresses) {
                                    throw new MaxLengthError('Streaming decode error - repeated field "addresses" had too many elements');
                                }
                                yield {
                                    field: `${prefix}.addresses[]`,
                                    index: obj.addresses,
                                    value: reader.string()
                                };
                                obj.addresses++;
                                break;
                            }
                            case 4: {
                                yield {
                                    field: `${prefix}.featureLevel`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, IntroduceMember.codec());
        }
        IntroduceMember.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, IntroduceMember.codec(), opts);
        }
        IntroduceMember.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, IntroduceMember.codec(), opts);
        }
        IntroduceMember.stream = stream;
    })(IntroduceMember = raftpad.IntroduceMember || (raftpad.IntroduceMember = {}));
    let NameCluster;
    (function (NameCluster) {
        let _codec;
        NameCluster.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    if (obj.name != null) {
                        w.uint32(10);
                        w.string(obj.name);
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {};
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                obj.name = reader.string();
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                yield {
                                    field: `${prefix}.name`,
                                    value: reader.string()
                                };
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, NameCluster.codec());
        }
        NameCluster.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, NameCluster.codec(), opts);
        }
        NameCluster.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, NameCluster.codec(), opts);
        }
        NameCluster.stream = stream;
    })(NameCluster = raftpad.NameCluster || (raftpad.NameCluster = {}));
    let RaiseFeatureLevel;
    (function (RaiseFeatureLevel) {
        let _codec;
        RaiseFeatureLevel.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    if (obj.level != null) {
                        w.uint32(8);
                        w.uint64Number(obj.level);
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {};
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                obj.level = reader.uint64Number();
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                yield {
                                    field: `${prefix}.level`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, RaiseFeatureLevel.codec());
        }
        RaiseFeatureLevel.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, RaiseFeatureLevel.codec(), opts);
        }
        RaiseFeatureLevel.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, RaiseFeatureLevel.codec(), opts);
        }
        RaiseFeatureLevel.stream = stream;
    })(RaiseFeatureLevel = raftpad.RaiseFeatureLevel || (raftpad.RaiseFeatureLevel = {}));
    let CreateInvite;
    (function (CreateInvite) {
        let _codec;
        CreateInvite.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    if (obj.invite != null) {
                        w.uint32(10);
                        w.bytes(obj.invite);
                    }
                    if (obj.publicKey != null) {
                        w.uint32(18);
                        w.bytes(obj.publicKey);
                    }
                    if (obj.durationMs != null) {
                        w.uint32(24);
                        w.uint64Number(obj.durationMs);
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {};
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                obj.invite = reader.bytes();
                                break;
                            }
                            case 2: {
                                obj.publicKey = reader.bytes();
                                break;
                            }
                            case 3: {
                                obj.durationMs = reader.uint64Number();
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                yield {
                                    field: `${prefix}.invite`,
                                    value: reader.bytes()
                                };
                                break;
                            }
                            case 2: {
                                yield {
                                    field: `${prefix}.publicKey`,
                                    value: reader.bytes()
                                };
                                break;
                            }
                            case 3: {
                                yield {
                                    field: `${prefix}.durationMs`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, CreateInvite.codec());
        }
        CreateInvite.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, CreateInvite.codec(), opts);
        }
        CreateInvite.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, CreateInvite.codec(), opts);
        }
        CreateInvite.stream = stream;
    })(CreateInvite = raftpad.CreateInvite || (raftpad.CreateInvite = {}));
    let ClaimInvite;
    (function (ClaimInvite) {
        let _codec;
        ClaimInvite.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    if (obj.invite != null) {
                        w.uint32(10);
                        w.bytes(obj.invite);
                    }
                    if (obj.newcomer != null) {
                        w.uint32(18);
                        w.string(obj.newcomer);
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {};
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                obj.invite = reader.bytes();
                                break;
                            }
                            case 2: {
                                obj.newcomer = reader.string();
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                yield {
                                    field: `${prefix}.invite`,
                                    value: reader.bytes()
                                };
                                break;
                            }
                            case 2: {
                                yield {
                                    field: `${prefix}.newcomer`,
                                    value: reader.string()
                                };
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, ClaimInvite.codec());
        }
        ClaimInvite.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, ClaimInvite.codec(), opts);
        }
        ClaimInvite.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, ClaimInvite.codec(), opts);
        }
        ClaimInvite.stream = stream;
    })(ClaimInvite = raftpad.ClaimInvite || (raftpad.ClaimInvite = {}));
    let EndInvite;
    (function (EndInvite) {
        let _codec;
        EndInvite.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    if (obj.invite != null) {
                        w.uint32(10);
                        w.bytes(obj.invite);
                    }
                    if (obj.isExpired != null) {
                        w.uint32(16);
                        w.bool(obj.isExpired);
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {};
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                obj.invite = reader.bytes();
                                break;
                            }
                            case 2: {
                                obj.isExpired = reader.bool();
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                yield {
                                    field: `${prefix}.invite`,
                                    value: reader.bytes()
                                };
                                break;
                            }
                            case 2: {
                                yield {
                                    field: `${prefix}.isExpired`,
                                    value: reader.bool()
                                };
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, EndInvite.codec());
        }
        EndInvite.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, EndInvite.codec(), opts);
        }
        EndInvite.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, EndInvite.codec(), opts);
        }
        EndInvite.stream = stream;
    })(EndInvite = raftpad.EndInvite || (raftpad.EndInvite = {}));
    let ReopenInvite;
    (function (ReopenInvite) {
        let _codec;
        ReopenInvite.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    if (obj.invite != null) {
                        w.uint32(10);
                        w.bytes(obj.invite);
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {};
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                obj.invite = reader.bytes();
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                yield {
                                    field: `${prefix}.invite`,
                                    value: reader.bytes()
                                };
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, ReopenInvite.codec());
        }
        ReopenInvite.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, ReopenInvite.codec(), opts);
        }
        ReopenInvite.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, ReopenInvite.codec(), opts);
        }
        ReopenInvite.stream = stream;
    })(ReopenInvite = raftpad.ReopenInvite || (raftpad.ReopenInvite = {}));
    let WithholdLines;
    (function (WithholdLines) {
        let _codec;
        WithholdLines.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    if (obj.note != null) {
                        w.uint32(10);
                        w.string(obj.note);
                    }
                    if (obj.title != null) {
                        w.uint32(18);
                        w.string(obj.title);
                    }
                    if (obj.names != null && obj.names.length > 0) {
                        for (const value of obj.names) {
                            w.uint32(26);
                            w.string(value);
                        }
                    }
                    if (obj.text != null) {
                        w.uint32(34);
                        w.string(obj.text);
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {
                        names: []
                    };
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                obj.note = reader.string();
                                break;
                            }
                            case 2: {
                                obj.title = reader.string();
                                break;
                            }
                            case 3: {
                                if (opts.limits?.names != null && obj.names.length === opts.limits.names) {
                                    throw new MaxLengthError('Decode error - repeated field "names" had too many elements');
                                }
                                obj.names.push(reader.string());
                                break;
                            }
                            case 4: {
                                obj.text = reader.string();
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const obj = {
                        names: 0
                    };
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                yield {
                                    field: `${prefix}.note`,
                                    value: reader.string()
                                };
                                break;
                            }
                            case 2: {
                                yield {
                                    field: `${prefix}.title`,
                                    value: reader.string()
                                };
                                break;
                            }
                            case 3: {
                                if (opts.limits?.names != null && obj.names === opts.limits.names) {
                                    throw new MaxLengthError('Streaming decode error - repeated field "names" had too many elements');
                                }
                                yield {
                                    field: `${prefix}.names[]`,
                                    index: obj.names,
                                    value: reader.string()
                                };
                                obj.names++;
                                break;
                            }
                            case 4: {
                                yield {
                                    field: `${prefix}.text`,
                                    value: reader.string()
                                };
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, WithholdLines.codec());
        }
        WithholdLines.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, WithholdLines.codec(), opts);
        }
        WithholdLines.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, WithholdLines.codec(), opts);
        }
        WithholdLines.stream = stream;
    })(WithholdLines = raftpad.WithholdLines || (raftpad.WithholdLines = {}));
    let DigestMark;
    (function (DigestMark) {
        let _codec;
        DigestMark.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {};
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, DigestMark.codec());
        }
        DigestMark.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, DigestMark.codec(), opts);
        }
        DigestMark.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, DigestMark.codec(), opts);
        }
        DigestMark.stream = stream;
    })(DigestMark = raftpad.DigestMark || (raftpad.DigestMark = {}));
    let DigestReport;
    (function (DigestReport) {
        let _codec;
        DigestReport.codec = () => {
            if (_codec == null) {
                _codec = message((obj, w, opts = {}) => {
                    if (opts.lengthDelimited !== false) {
                        w.fork();
                    }
                    if (obj.mark != null) {
                        w.uint32(8);
                        w.uint64Number(obj.mark);
                    }
                    if (obj.digest != null) {
                        w.uint32(18);
                        w.bytes(obj.digest);
                    }
                    if (opts.lengthDelimited !== false) {
                        w.ldelim();
                    }
                }, (reader, length, opts = {}) => {
                    const obj = {};
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                obj.mark = reader.uint64Number();
                                break;
                            }
                            case 2: {
                                obj.digest = reader.bytes();
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                    return obj;
                }, function* (reader, length, prefix, opts = {}) {
                    const end = length == null ? reader.len : reader.pos + length;
                    while (reader.pos < end) {
                        const tag = reader.uint32();
                        switch (tag >>> 3) {
                            case 1: {
                                yield {
                                    field: `${prefix}.mark`,
                                    value: reader.uint64Number()
                                };
                                break;
                            }
                            case 2: {
                                yield {
                                    field: `${prefix}.digest`,
                                    value: reader.bytes()
                                };
                                break;
                            }
                            default: {
                                reader.skipType(tag & 7);
                                break;
                            }
                        }
                    }
                });
            }
            return _codec;
        };
        function encode(obj) {
            return encodeMessage(obj, DigestReport.codec());
        }
        DigestReport.encode = encode;
        function decode(buf, opts) {
            return decodeMessage(buf, DigestReport.codec(), opts);
        }
        DigestReport.decode = decode;
        function stream(buf, opts) {
            return streamMessage(buf, DigestReport.codec(), opts);
        }
        DigestReport.stream = stream;
    })(DigestReport = raftpad.DigestReport || (raftpad.DigestReport = {}));
    let _codec;
    raftpad.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {};
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        default: {
                            reader.skipType(tag & 7);
                            break;
                        }
                    }
                }
                return obj;
            }, function* (reader, length, prefix, opts = {}) {
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        default: {
                            reader.skipType(tag & 7);
                            break;
                        }
                    }
                }
            });
        }
        return _codec;
    };
    function encode(obj) {
        return encodeMessage(obj, raftpad.codec());
    }
    raftpad.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, raftpad.codec(), opts);
    }
    raftpad.decode = decode;
    function stream(buf, opts) {
        return streamMessage(buf, raftpad.codec(), opts);
    }
    raftpad.stream = stream;
})(raftpad || (raftpad = {}));
