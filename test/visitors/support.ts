import { once } from 'node:events';
import { connect } from 'node:net';
import { attachmentLimits } from '../../src/api/attachments/attachments.ts';
import type { Params, SharedScope, VisitAccess, VisitLine } from '../../src/api/contract.ts';
import type { MemberProcess } from '../support/members/harness.ts';
import { VisitorClient, type VisitorOptions } from '../support/members/visitor-client.ts';

export type SharedLink = VisitLine & { readonly url: string };

export async function share(
  host: MemberProcess,
  scope: SharedScope,
  access: VisitAccess = 'write',
): Promise<SharedLink> {
  const line = await host.call('visits.create', { scope, access });
  return { ...line, url: line.urls[0]! };
}

/** Creates a link, and connects to it as a visitor. */
export async function visit(host: MemberProcess, scope: SharedScope, options?: VisitorOptions): Promise<VisitorClient> {
  return VisitorClient.enter((await share(host, scope)).url, options);
}

export async function revokeLinks(host: MemberProcess): Promise<void> {
  for (const { visit } of (await host.call('visits.list', {})).visits) await host.call('visits.end', { visit });
}

export async function localText(member: MemberProcess, note: string): Promise<string> {
  return (await member.call('notes.read', { note, local: true })).text;
}

/** Returns the parameters that insert a text into the note as it was opened. */
export function insertion(
  { note, epoch, version, text }: { note: string; epoch: string; version: number; text: string },
  at: number,
  insert: string,
  clientId = 'editor',
): Params<'notes.push'> {
  const changes = [at, [0, insert] as [number, string], text.length - at].filter((part) => part !== 0);
  return { note, epoch, version, updates: [{ clientId, changes, continues: false }] };
}

/** Uploads an image in chunks, and returns its attachment name. */
export async function uploadInChunks(visitor: Pick<VisitorClient, 'call'>, image: Buffer): Promise<string> {
  const { pieceBytes } = attachmentLimits;
  for (let offset = 0; ; offset += pieceBytes) {
    const content = image.toString('base64', offset, offset + pieceBytes);
    const { name } = await visitor.call('images.addPiece', { content, offset, bytes: image.length });
    if (name !== null) return name;
  }
}

export async function isListening(url: string): Promise<boolean> {
  const { hostname, port } = new URL(url);
  const socket = connect(Number(port), hostname);
  const isOpen = await once(socket, 'connect').then(
    () => true,
    () => false,
  );
  socket.destroy();
  return isOpen;
}

let hosts = 0;

/**
 * Test files run in parallel. On Linux, each host gets its own loopback address, so that no other host can take a port
 * that it has just closed.
 */
export function ownAddress(): string {
  hosts += 1;
  return process.platform === 'linux'
    ? `127.${1 + (process.pid % 250)}.${(process.pid >> 8) % 250}.${hosts}:0`
    : '127.0.0.1:0';
}
