/** The member puts a prefix before each `clientId` of a visitor, so that no visitor can pass for another editor. */

export function visitorPrefix(visitor: string): string {
  return `visitor:${visitor}:`;
}

/** Returns the visitor in a `clientId`. Null: the editor belongs to this laptop. */
export function visitorOf(clientId: string): string | null {
  return /^visitor:(\w+):/.exec(clientId)?.[1] ?? null;
}
