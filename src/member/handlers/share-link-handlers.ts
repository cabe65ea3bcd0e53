import type { VisitResults } from '../../api/contract.ts';
import type { ClusterParts } from '../../cluster/cluster-parts.ts';
import type { Handlers } from '../../lifecycle/server/rpc.ts';
import { previewStep, type SharingPreviewParts } from '../../visitors/links/sharing-preview.ts';
import type { ShareLinks } from '../../visitors/share-links.ts';

/** Implements the methods of `src/api/visits/visits.ts`. */
export function shareLinkHandlers(
  parts: () => Pick<ClusterParts, 'sharing'> & SharingPreviewParts,
  shareLinks: ShareLinks,
): Pick<Handlers, keyof VisitResults> {
  return {
    'visits.create': ({ scope, access = 'read', duration = 'hour' }) => shareLinks.create(scope, access, duration),
    'visits.list': () => shareLinks.list(),
    'visits.end': async ({ visit }) => {
      await shareLinks.end(visit);
      return {};
    },
    'visits.extend': ({ visit, duration = 'hour' }) => shareLinks.extend(visit, duration),
    'visits.shareNow': async ({ notes }) => ({ shared: await parts().sharing.ownEdits.shareNow(notes) }),
    'visits.preview': ({ step }, client) =>
      previewStep(parts(), 'path' in step ? { ...step, path: client.pathOf(step.path, 'read') } : step),
    'visits.previewRename': ({ tag, to }) => shareLinks.previewRename(tag, to),
  };
}
