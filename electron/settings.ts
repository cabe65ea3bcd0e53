import { z } from 'zod';
import type { Language } from '../src/api/shell/languages.ts';
import { schemaBuilders } from '../src/api/shell/schema-builders.ts';
import {
  defaultSettings,
  maxOwnWords,
  settingsSchema,
  type Settings,
  type ShellSettings,
} from '../src/api/shell/shell.ts';
import { logger } from '../src/system/logger.ts';
import { readJsonFile, writeJsonFile } from './json-file.ts';

type Changes = { readonly [K in keyof Settings]?: Settings[K] | undefined };

/** The settings of a profile, stored in `settings.json`. */
export class SettingsStore {
  readonly #file: string;
  readonly #systemLanguages: () => readonly string[];
  #settings: Settings = defaultSettings;
  /** Why the file could not be read, or null if it could. */
  #readError: string | null = null;

  constructor(file: string, systemLanguages: () => readonly string[]) {
    this.#file = file;
    this.#systemLanguages = systemLanguages;
    this.#read();
  }

  #read(): void {
    const found = readJsonFile(this.#file, z.record(z.string(), z.unknown()));
    this.#readError = found.type === 'unreadable' ? found.reason : null;
    if (found.type === 'unreadable')
      logger.warn(`The settings could not be read, so the defaults apply for now. ${found.reason}`);
    const schema = settingsSchema(schemaBuilders).partial();
    // A file written by another release may lack some settings, or contain unknown settings and values.
    for (const [name, value] of found.type === 'read' ? Object.entries(fromFile(found.value)) : []) {
      this.#settings = withChanges(this.#settings, schema.safeParse({ [name]: value }).data ?? {});
    }
    if (found.type === 'damaged') {
      const kept = found.keptAt === null ? 'The file could not be moved' : `The file was moved to ${found.keptAt}`;
      logger.warn(`The settings are damaged, so the defaults apply. ${kept}. ${found.reason}`);
    }
  }

  get current(): ShellSettings {
    return { ...this.#settings, resolvedLanguage: resolveLanguage(this.#settings.language, this.#systemLanguages()) };
  }

  /** Saves the given settings and returns all of them. Changes nothing if the file cannot be read or written. */
  change(changes: Changes): ShellSettings {
    const next = this.#readError === null ? withChanges(this.#settings, changes) : this.#mergeWithFile(changes);
    writeJsonFile(this.#file, toFile(next));
    this.#settings = next;
    return this.current;
  }

  /** Applies changes that were made to the defaults while the file was unreadable. */
  #mergeWithFile(changes: Changes): Settings {
    this.#read();
    if (this.#readError !== null)
      throw new Error(`The settings could not be read. Nothing was changed. ${this.#readError}`);
    const ownWords = [...this.#settings.ownWords, ...(changes.ownWords ?? [])].slice(-maxOwnWords);
    return withChanges(this.#settings, { ...changes, ownWords });
  }
}

/** Releases up to 0.9 saved `checkForUpdates: true` without asking, so only their `false` is an answer. */
function fromFile({ checkForUpdates, mayCheckForUpdates, ...rest }: Record<string, unknown>): Record<string, unknown> {
  return { ...rest, checkForUpdates: checkForUpdates === false ? false : mayCheckForUpdates };
}

function toFile({ checkForUpdates, ...rest }: Settings): Record<string, unknown> {
  return { ...rest, mayCheckForUpdates: checkForUpdates };
}

/** Null means that the user has not been asked yet, so it never replaces an answer. */
function withChanges(settings: Settings, changes: Changes): Settings {
  const given = Object.entries(changes).filter(([, value]) => value !== undefined && value !== null);
  return { ...settings, ...Object.fromEntries(given) };
}

/** Returns the first of the user's languages that Raftpad supports, otherwise English. */
export function resolveLanguage(setting: Settings['language'], systemLanguages: readonly string[]): Language {
  if (setting !== 'system') return setting;
  for (const language of systemLanguages) {
    if (/^zh\b/i.test(language)) return 'zh-CN';
    if (/^en\b/i.test(language)) return 'en';
  }
  return 'en';
}
