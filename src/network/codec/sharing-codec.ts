/** Encodes and decodes updates about visitor links. */
import { DecodeError, required, text, wholeNumber } from '../../wire/checks.ts';
import type { raftpad } from '../../wire/generated/raftpad.js';
import {
  sharingLimits,
  type AnnouncedLink,
  type SharingDecision,
  type SharingPause,
  type SharingUpdate,
  type SharingReport,
} from '../types.ts';
import { memberId } from './entry-codec.ts';

const { links, visitors, watched, cursors, held, decisions, pauses } = sharingLimits;
export const sharingWireLimits = { report: { links, links$: { visitors }, watched, cursors, held }, decisions, pauses };
/** Maximum field lengths, in UTF-16 code units. */
const lengths = { name: 80, tag: 400 } as const;

export function sharingToWire({ report, decisions, pauses, isCatchUp }: SharingUpdate): raftpad.Sharing {
  return { ...(report && { report: reportToWire(report) }), decisions: [...decisions], pauses: [...pauses], isCatchUp };
}

export function sharingFromWire({ report, decisions, pauses, isCatchUp = false }: raftpad.Sharing): SharingUpdate {
  return {
    ...(report && { report: reportFromWire(report) }),
    decisions: decisions.map(decisionFromWire),
    pauses: pauses.map(pauseFromWire),
    isCatchUp,
  };
}

function reportToWire({ links, watched, cursors, held, ...report }: SharingReport): raftpad.SharingReport {
  return { ...report, links: links.map(linkToWire), watched: [...watched], cursors: [...cursors], held: [...held] };
}

function reportFromWire(wire: raftpad.SharingReport): SharingReport {
  return {
    member: memberId(wire.member, 'report.member'),
    version: wholeNumber(wire.version, 'report.version'),
    appliedIndex: wholeNumber(wire.appliedIndex, 'report.appliedIndex'),
    links: wire.links.map(linkFromWire),
    watched: wire.watched.map((visit) => id(visit, 'report.watched')),
    cursors: wire.cursors.map(({ visit, note }) => ({
      visit: id(visit, 'cursor.visit'),
      note: id(note, 'cursor.note'),
    })),
    held: wire.held.map(({ visit, note }) => ({ visit: id(visit, 'held.visit'), note: id(note, 'held.note') })),
  };
}

function linkToWire({ visit, scope, access, expiresInMs, visitors }: AnnouncedLink): raftpad.AnnouncedLink {
  return {
    visit,
    ...(scope.type === 'note' && { note: scope.note }),
    ...(scope.type === 'tag' && { tag: scope.tag }),
    mayWrite: access === 'write',
    ...(access === 'suggest' && { maySuggest: true }),
    expiresInMs,
    visitors: visitors.map(({ visitor, name, note }) => ({ id: visitor, name, ...(note !== null && { note }) })),
  };
}

function linkFromWire(wire: raftpad.AnnouncedLink): AnnouncedLink {
  return {
    visit: id(wire.visit, 'link.visit'),
    scope: scopeFromWire(wire),
    access: required(wire.mayWrite, 'link.mayWrite') ? 'write' : wire.maySuggest === true ? 'suggest' : 'read',
    expiresInMs: wholeNumber(wire.expiresInMs, 'link.expiresInMs'),
    visitors: wire.visitors.map((visitor) => ({
      visitor: text(visitor.id, 32, 'visitor.id'),
      name: text(visitor.name, lengths.name, 'visitor.name'),
      note: visitor.note === undefined ? null : id(visitor.note, 'visitor.note'),
    })),
  };
}

function scopeFromWire({ note, tag }: raftpad.AnnouncedLink): AnnouncedLink['scope'] {
  if (note !== undefined) return { type: 'note', note: id(note, 'link.note') };
  return tag === undefined ? { type: 'all' } : { type: 'tag', tag: text(tag, lengths.tag, 'link.tag') };
}

function decisionFromWire({ visit, note, round, isShared }: raftpad.SharingDecision): SharingDecision {
  return {
    visit: id(visit, 'decision.visit'),
    note: id(note, 'decision.note'),
    round: wholeNumber(round, 'decision.round'),
    isShared: required(isShared, 'decision.isShared'),
  };
}

function pauseFromWire({ visit, note, hasLostMark, count, isResumed }: raftpad.SharingPause): SharingPause {
  return {
    visit: id(visit, 'pause.visit'),
    note: id(note, 'pause.note'),
    hasLostMark: required(hasLostMark, 'pause.hasLostMark'),
    count: wholeNumber(count, 'pause.count'),
    isResumed: required(isResumed, 'pause.isResumed'),
  };
}

function id(value: string | undefined, field: string): string {
  if (value === undefined || !/^[0-9a-f]{32}$/.test(value)) throw new DecodeError(`${field} is not an ID`);
  return value;
}
