import type { VisitResults } from '../api/contract.ts';
import type { ClusterParts } from '../cluster/cluster-parts.ts';
import type { Handlers } from '../lifecycle/server/rpc.ts';
import { previewStep, type SharingPreviewParts } from './links/sharing-preview.ts';
import type { ShareLinks } from './share-links.ts';

/** Implements the methods of `src/api/visits/visits.ts`. */
export function visitHandlers(
  parts: () => Pick<ClusterParts, 'sharing'> & SharingPreviewParts,
  visits: ShareLinks,
): Pick<Handlers, keyof VisitResults> {
  return {
    'visits.create': ({ scope, access = 'read', duration = 'hour' }) => visits.create(scope, access, duration),
    'visits.list': () => visits.list(),
    'visits.end': async ({ visit }) => {
      await visits.end(visit);
      return {};
    },
    'visits.extend': ({ visit, duration = 'hour' }) => visits.extend(visit, duration),
    'visits.shareNow': async ({ notes }) => ({ shared: await parts().sharing.ownEdits.shareNow(notes) }),
    'visits.preview': ({ step }, client) =>
      previewStep(parts(), 'path' in step ? { ...step, path: client.pathOf(step.path, 'read') } : step),
    'visits.previewRename': ({ tag, to }) => visits.previewRename(tag, to),
  };
}
