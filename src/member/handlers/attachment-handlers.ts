import type { FileResults } from '../../api/attachments/files.ts';
import type { ImageResults } from '../../api/attachments/images.ts';
import { ImageAssembler } from '../../notebook/attachments/image-assembler.ts';
import type { Client, Handlers } from '../../rpc/server/rpc.ts';
import type { HandlerContext } from './handler-context.ts';

/** Implements the methods for images and other files. */
export function attachmentHandlers({
  lifecycle,
  soundParts,
}: HandlerContext): Pick<Handlers, keyof ImageResults | keyof FileResults> {
  /** Partial uploads are garbage-collected along with their client. */
  const imagePieces = new WeakMap<Client, ImageAssembler>();
  const checkAttachment = async ({ name }: { readonly name: string }): Promise<{ intact: boolean }> => ({
    intact: await lifecycle.requireCluster().parts.attachmentStore.check(name),
  });
  return {
    'images.add': (params, client) => {
      const { attachments } = lifecycle.requireCluster().parts;
      return attachments.addImage('path' in params ? client.pathOf(params.path, 'read') : params.content);
    },
    'images.addPiece': async (piece, client) => {
      const { attachments } = lifecycle.requireCluster().parts;
      const pieces = imagePieces.getOrInsertComputed(client, () => new ImageAssembler());
      const content = pieces.add(client, piece);
      return { name: content && (await attachments.addImage(content)).name };
    },
    'images.list': async () => ({ images: (await lifecycle.requireCluster().parts.attachments.lines()).images }),
    'images.check': checkAttachment,
    'files.add': (params, client) => {
      const { attachments } = lifecycle.requireCluster().parts;
      if ('content' in params) return attachments.addFile(params.content, params.fileName);
      const path = client.pathOf(params.path, 'read');
      return attachments.addFile(path, params.fileName ?? path);
    },
    'files.list': async () => ({ files: (await lifecycle.requireCluster().parts.attachments.lines()).files }),
    'files.holders': ({ names }) => ({ members: lifecycle.requireCluster().parts.attachments.holders.ofAll(names) }),
    'files.onlyHere': async () => ({ notes: await lifecycle.requireCluster().parts.attachments.notesOnlyHere() }),
    'files.check': checkAttachment,
    'files.read': ({ name, offset = 0 }) => lifecycle.requireCluster().parts.attachments.readPiece(name, offset),
    'files.space': () => soundParts().attachments.space(),
    'files.stopWaiting': async () => {
      await lifecycle.requireFullMember().parts.attachments.release.stopWaiting();
      return {};
    },
  };
}
