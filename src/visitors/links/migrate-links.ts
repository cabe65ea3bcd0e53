import type { Sharing } from '../../notebook/sharing/sharing.ts';
import type { ShareLink } from './links-file.ts';

/**
 * Migrates stored links that date from release 0.4, which recognised fewer tags. Nobody chose to share the notes whose
 * tag it missed, so such a link holds its notes back until someone shares them.
 *
 * @param sharing undefined while the notes are unavailable. Links that cannot be migrated are then dropped.
 */
export async function migrateLinks(links: readonly ShareLink[], sharing: Sharing | undefined): Promise<ShareLink[]> {
  const migrated: ShareLink[] = [];
  for (const { isEarlier = false, ...link } of links) {
    const { scope, keys } = link;
    if (scope.type === 'tag' && (isEarlier || sharing?.held.mixedLinks.includes(keys.id) === true)) {
      if (sharing === undefined) continue;
      const tagged = (await sharing.notesWithTag(scope.tag)).map(({ note }) => note);
      // A mixed link has only shared the notes whose tag every laptop recognised.
      const unconfirmed = tagged.filter((note) => isEarlier || !sharing.decisions.isShared({ visit: keys.id }, note));
      sharing.held.hold(keys.id, unconfirmed);
    }
    migrated.push(link);
  }
  return migrated;
}
