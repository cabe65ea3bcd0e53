import { readFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { generateKeyPair, privateKeyFromProtobuf, privateKeyToProtobuf } from '@libp2p/crypto/keys';
import { memberOf } from '../network/shared/member-id.ts';
import { MemberRecord } from '../replica/disk/member-record.ts';
import { openDataDirectory, type DataDirectory, type DataDirectoryOptions } from '../storage/data-directory.ts';
import { hasLegacyFiles } from '../storage/legacy-files.ts';
import { MemberFileDamagedError } from '../storage/errors.ts';
import { loadIdentity } from '../storage/identity/identity.ts';
import { readMemberFile } from '../storage/identity/member-file.ts';
import { hashedMachineId } from '../storage/identity/machine-id.ts';
import { archiveCopiedMember, hasClusterFiles } from '../storage/archive.ts';
import { RestoreDetector } from '../storage/restore-detector.ts';
import { Witness } from '../storage/witness.ts';
import { logger } from '../system/logger.ts';
import { migrationFile, writeClusterFile } from './cluster-file.ts';
import { listCopiedDirectories } from './copies/copied-directories.ts';

/** The parts of a data directory that a member has with or without a cluster. */
export interface OpenedMember {
  /** The locked data directory. Release its lock after everything else is closed. */
  readonly directory: DataDirectory;
  readonly privateKey: Uint8Array;
  readonly record: MemberRecord;
}

export interface OpeningOptions extends Pick<DataDirectoryOptions, 'logSizes'> {
  /** The operating system's app state directory, for the `Witness`, or null to do without. */
  readonly stateDirectory?: string | null;
  /** The label of a member that has none yet. */
  readonly defaultLabel?: string;
  readonly machine?: () => Promise<string | null>;
}

/**
 * Opens a data directory, or creates one for a new member. A copied directory starts as a new member. Files of an
 * earlier release are converted first.
 *
 * @throws DataDirectoryInUseError, DataDirectoryUnsafeError, IdentityDamagedError, IdentityMissingError,
 *   MemberFileDamagedError, NewerFormatError
 */
export async function openMember(
  path: string,
  nameIfNew: string,
  { logSizes, defaultLabel, stateDirectory = null, machine: readMachine = hashedMachineId }: OpeningOptions = {},
): Promise<OpenedMember> {
  const directory = await openDataDirectory(path, logSizes === undefined ? {} : { logSizes });
  const openIdentity = (): Promise<Uint8Array> =>
    loadIdentity(directory.identityPath, () => newIdentity(directory), checkIdentity);
  const openRestoreDetector = async (key: Uint8Array): Promise<RestoreDetector | null> =>
    stateDirectory === null
      ? null
      : new RestoreDetector(await Witness.open(stateDirectory, memberOf(key), directory, logger.warn));
  try {
    if (await hasLegacyFiles(directory)) {
      const { convertDirectory } = await import('../replica/disk/conversion/convert-directory.ts');
      await convertDirectory(directory);
    }
    const machine = await readMachine();
    let copied = (await isFromElsewhere(directory, machine)) ? await archiveCopy(directory) : null;
    let privateKey = await openIdentity();
    let restoreDetector = await openRestoreDetector(privateKey);
    if (await restoreDetector?.witness.isCopy((other) => hasSameKey(directory, other))) {
      copied = await archiveCopy(directory);
      privateKey = await openIdentity();
      restoreDetector = await openRestoreDetector(privateKey);
    }
    await requireRecord(directory);
    const record = await MemberRecord.open(directory, nameIfNew, restoreDetector, defaultLabel);
    const changes = { ...(copied === null ? {} : { copied }), ...(machine === null ? {} : { machine }) };
    if (copied !== null || (machine !== null && machine !== record.file.machine)) await record.save(changes);
    await listCopiedDirectories(directory, record);
    return { directory, privateKey, record };
  } catch (error) {
    await directory.release();
    throw error;
  }
}

/**
 * Detects a directory that was copied from another machine, or whose `archiveCopiedMember` was interrupted by a crash.
 * The copy lacks the later votes and acknowledgements of the original, so it must not act as the same member.
 */
async function isFromElsewhere(directory: DataDirectory, machine: string | null): Promise<boolean> {
  const file = await readMemberFile(directory.memberFilePath, directory.files);
  if (file?.isCopy === true) return true;
  return file?.machine !== undefined && machine !== null && file.machine !== machine;
}

/** Records which member the directory belonged to, for `Migration`, and then archives its files. Returns their folder. */
async function archiveCopy(directory: DataDirectory): Promise<string> {
  const { memberFilePath, identityPath, files } = directory;
  const file = await readMemberFile(memberFilePath, files);
  // The key may already have been archived before a crash. A corrupt one is no problem either, because the copy gets a
  // new key.
  const key = await loadIdentity(identityPath, () => newIdentity(directory), checkIdentity).catch(() => null);
  if (file?.cluster && key !== null)
    await writeClusterFile(directory, migrationFile.name, file.cluster.id, {
      previousLaptop: memberOf(key),
      isMerged: false,
    });
  return await archiveCopiedMember(directory, Date.now());
}

async function hasSameKey({ identityPath }: DataDirectory, other: string): Promise<boolean> {
  const [own, others] = await Promise.all([readFile(identityPath), readFile(join(other, basename(identityPath)))]);
  return own.equals(others);
}

/** Only creates a key for a new member, so that an existing directory never silently changes its identity. */
async function newIdentity({ identityPath, memberFilePath, files }: DataDirectory): Promise<Uint8Array> {
  if ((await readMemberFile(memberFilePath, files)) !== null) throw new IdentityMissingError(identityPath);
  return await generateIdentity();
}

/** Rejects log files without `member.json`: the member would not know its cluster, and would reuse command numbers. */
async function requireRecord(directory: DataDirectory): Promise<void> {
  if ((await readMemberFile(directory.memberFilePath, directory.files)) !== null || !(await hasClusterFiles(directory)))
    return;
  throw new MemberFileDamagedError(directory.memberFilePath, 'it is missing');
}

/** Creates an Ed25519 key in libp2p's format. Its PeerId identifies the member. */
async function generateIdentity(): Promise<Uint8Array> {
  return privateKeyToProtobuf(await generateKeyPair('Ed25519'));
}

/** Throws if the bytes are not an Ed25519 key. */
function checkIdentity(bytes: Uint8Array): void {
  const key = privateKeyFromProtobuf(bytes);
  if (key.type !== 'Ed25519') throw new Error(`the key is of type ${key.type}, not Ed25519`);
}

/** The directory belongs to a member, but its key is missing. Nothing was changed. */
export class IdentityMissingError extends Error {
  override readonly name = 'IdentityMissingError';

  constructor(path: string) {
    super(
      `This laptop's key, ${path}, is missing, but the folder already belongs to a member. Nothing was changed. ` +
        'Restore the key from a backup. To start as a new member instead, move the whole folder away.',
    );
  }
}
