import type { LevelRules } from '../feature-levels.ts';
import type { NoteSession } from '../session/note-session.ts';
import { gluesAddedLine } from '../text/added-lines.ts';
import { decidesSamePlace, disturbs, takesLineOf, type Disturbance } from '../text/disturbance.ts';
import type { NotesEvent } from '../types.ts';
import { routeOf, type Standing } from './route.ts';

/** Returns false if the waiting edits of a note must become a draft, before the session gets the edits of another laptop. */
export function mayRebase(
  { note, log, hasDraft }: NoteSession,
  standing: Standing,
  events: readonly NotesEvent[],
  rules: LevelRules,
): boolean {
  const route = routeOf(standing, 'news');
  if (route === 'draft') return false;
  // Edits for the stand-in apply to the draft, which the log does not change.
  if (route === 'hold') return hasDraft;
  const edits = events.filter((event) => event.type === 'note-edited').filter((edit) => edit.note === note);
  const meets = (kind: Disturbance): boolean => edits.some((edit) => log.isDisturbedBy(edit, kind));
  // Ana changes `10` to `15` and Bo to `20`, and neither has seen the other's change.
  if (route === 'draft-if-word-is-touched' && !log.sharesPlace && meets(disturbs)) return false;
  // The log returns a guarded edit that has missed another laptop's return, so that this laptop can check it first.
  if (edits.some((edit) => log.needsMergeWith(edit))) return false;
  // A draft helps only if the log returns the edit in flight. Otherwise the log still glues it to another line.
  if (rules.returnsEditsOfDeletedText && (meets(takesLineOf) || meets(decidesSamePlace))) return false;
  return !(rules.returnsEditsAtAddedLines && meets(gluesAddedLine));
}
