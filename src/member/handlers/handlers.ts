import type { Handlers } from '../../rpc/server/rpc.ts';
import { withSharedNoteReporting } from '../../visitors/newly-shared.ts';
import type { Member } from '../member.ts';
import { handlerContextOf } from './handler-context.ts';
import { agendaHandlers } from './agenda-handlers.ts';
import { attachmentHandlers } from './attachment-handlers.ts';
import { binHandlers } from './bin-handlers.ts';
import { importExportHandlers } from './import-export-handlers.ts';
import { laptopHandlers } from './laptop-handlers.ts';
import { membershipHandlers } from './membership-handlers.ts';
import { noteHandlers } from './note-handlers.ts';
import { registerHandlers } from './register-handlers.ts';
import { shareLinkHandlers } from './share-link-handlers.ts';
import { suggestionHandlers } from './suggestion-handlers.ts';
import { tagHandlers } from './tag-handlers.ts';

/** Implements the methods of `src/api/methods.ts`. */
export function handlersFor(member: Member): Handlers {
  const context = handlerContextOf(member);
  const handlers = {
    ...agendaHandlers(context),
    ...attachmentHandlers(context),
    ...binHandlers(context),
    ...importExportHandlers(context),
    ...laptopHandlers(context),
    ...membershipHandlers(context),
    ...noteHandlers(context),
    ...registerHandlers(context),
    ...shareLinkHandlers(context),
    ...suggestionHandlers(context),
    ...tagHandlers(context),
  };
  return withSharedNoteReporting(handlers, member.lifecycle);
}
