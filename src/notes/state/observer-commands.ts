import type { LevelRules } from '../feature-levels.ts';
import type { ApplyContext, Command } from '../types.ts';
import { ownRegisterPrefix } from './registers.ts';

/** An observer can edit notes like any member, but cannot change the membership or delete anything permanently. */
export function isAllowedForObservers(command: Command, { member }: ApplyContext, rules: LevelRules): boolean {
  switch (command.type) {
    case 'create-note':
    case 'rename-note':
    case 'pin-note':
    case 'settle-doubt':
    case 'record-threads':
    case 'edit-note':
    case 'merge-note':
    case 'add-history':
    case 'update-links':
    case 'begin-revision':
    case 'delete-note':
    case 'restore-note':
      return true;
    case 'empty-bin':
      return !rules.guardsBin;
    case 'set-register':
    case 'compare-and-set-register':
      return !command.name.startsWith(ownRegisterPrefix);
    case 'introduce-member':
      return command.member === member;
    case 'erase-notes':
    case 'spare-note':
    case 'raise-feature-level':
    case 'name-cluster':
    case 'create-invite':
    case 'claim-invite':
    case 'end-invite':
    case 'reopen-invite':
      return false;
  }
}
