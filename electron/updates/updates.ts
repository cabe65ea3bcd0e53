import { z } from 'zod';
import type { AvailableUpdate } from '../../src/api/shell/shell.ts';
import { logger } from '../../src/system/logger.ts';
import { readJsonFile, writeJsonFile } from '../json-file.ts';

/** If only the highest version were remembered, one laptop with a bogus number could hide all later releases. */
const rememberedVersions = 50;

/** Tracks the newest known version of Raftpad, and announces each version once. */
export class Updates {
  readonly #file: string;
  readonly #ownVersion: string;
  readonly #onChange: (update: AvailableUpdate) => void;
  #current: AvailableUpdate | null = null;

  /** @param file persists the announced versions across restarts */
  constructor(file: string, ownVersion: string, onChange: (update: AvailableUpdate) => void) {
    this.#file = file;
    this.#ownVersion = ownVersion;
    this.#onChange = onChange;
  }

  get current(): AvailableUpdate | null {
    return this.#current;
  }

  /** Ignores versions that are not newer, pre-releases and invalid numbers. The parameters are those of `AvailableUpdate`. */
  found(version: string | null, laptop: string | null): void {
    // The offer to restart stays, and the new version announces any later one.
    if (this.#current?.isInstalled === true) return;
    const isNewest =
      version === null ? this.#current === null : isNewer(version, this.#current?.version ?? this.#ownVersion);
    if (isNewest) this.#change({ version, laptop, isNew: this.#remember(version ?? `after ${this.#ownVersion}`) });
  }

  /** Called when `version` has been installed over the running app. */
  installed(version: string): void {
    if (isNewer(version, this.#ownVersion)) this.#change({ version, laptop: null, isNew: true, isInstalled: true });
  }

  dismiss(): void {
    if (this.#current !== null) this.#change({ ...this.#current, isNew: false });
  }

  #change(update: AvailableUpdate): void {
    this.#current = update;
    this.#onChange(update);
  }

  /** Returns false if the version was announced before. */
  #remember(version: string): boolean {
    const stored = readJsonFile(this.#file, z.array(z.string()));
    const announced = stored.type === 'read' ? stored.value : [];
    if (announced.includes(version)) return false;
    try {
      writeJsonFile(this.#file, [...announced, version].slice(-rememberedVersions));
    } catch (error) {
      logger.warn(`The next start announces the update again: ${String(error)}`);
    }
    return true;
  }
}

/** A pre-release or an invalid number is never newer. */
export function isNewer(release: string, known: string): boolean {
  if (!/^\d{1,9}\.\d{1,9}\.\d{1,9}$/.test(release)) return false;
  const [numbers = '', preRelease] = known.split('-');
  const order = release.localeCompare(numbers, 'en', { numeric: true });
  return order > 0 || (order === 0 && preRelease !== undefined);
}
