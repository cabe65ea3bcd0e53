import path from 'node:path';

/**
 * Returns the file that starts this app again. An AppImage runs from a folder that disappears when it exits. Its
 * variables are inherited, so they may belong to another program, such as the mail client that opened an invite.
 */
export function appExecutable({ env, execPath }: Pick<NodeJS.Process, 'env' | 'execPath'> = process): string {
  const { APPIMAGE: image, APPDIR: folder } = env;
  // Only the names are compared, because the temporary folder may be reached through a symbolic link.
  const isInImage = folder !== undefined && path.basename(folder) === path.basename(path.dirname(execPath));
  return isInImage ? (image ?? execPath) : execPath;
}
