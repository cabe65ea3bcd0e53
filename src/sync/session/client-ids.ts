/** The member prefixes each visitor's `clientId`, so that a visitor cannot impersonate another editor. */

export function visitorPrefix(visitor: string): string {
  return `visitor:${visitor}:`;
}

/** Returns the visitor that a `clientId` belongs to, or null for a local client. */
export function visitorOf(clientId: string): string | null {
  return /^visitor:(\w+):/.exec(clientId)?.[1] ?? null;
}
