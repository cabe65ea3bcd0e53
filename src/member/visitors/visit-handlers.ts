import type { VisitResults } from '../../api/contract.ts';
import type { Handlers } from '../server/rpc.ts';
import type { Visits } from './visits.ts';

/** Implements the methods of `src/api/visits/visits.ts`. */
export function visitHandlers(visits: Visits): Pick<Handlers, keyof VisitResults> {
  return {
    'visits.create': ({ scope, access = 'read', duration = 'hour' }) => visits.create(scope, access, duration),
    'visits.list': () => visits.list(),
    'visits.end': async ({ visit }) => {
      await visits.end(visit);
      return {};
    },
    'visits.previewRename': ({ tag, to }) => visits.previewRename(tag, to),
  };
}
