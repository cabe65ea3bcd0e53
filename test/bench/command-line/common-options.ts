import { ScriptError } from '../../../build/project.ts';
import { countOption, versionOption, type Option } from './options.ts';

const syncDelay: Option<number | null> = {
  placeholder: 'MS',
  help: 'add this delay to every disk sync in every process (needs cc and Linux 5.19 or later)',
  default: null,
  parse(name, text) {
    const ms = Number(text);
    if (ms >= 0 && ms < 1_000) return ms;
    throw new ScriptError(`--${name} expects a number from 0 to 999, not “${text}”.`);
  },
};

/** Every benchmark takes these, as well as `--json` and `--help`. */
export const commonOptions = { 'sync-ms': syncDelay };

/** For a benchmark that measures one version at a time. With `--against`, this `rounds` replaces the benchmark's own. */
export const sideBySideOptions = (runs: number) => ({
  against: versionOption,
  rounds: countOption('how often each version runs the benchmark, with one round per run', runs),
});
