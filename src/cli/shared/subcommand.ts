import { parseArgs, type ParseArgsConfig } from 'node:util';
import { CommandFailure, exitStatus, type ExitReason } from './failure.ts';
import { Terminal } from './terminal.ts';

/** Options with a `value` placeholder, such as `NAME`, take a string. The others are boolean flags. */
export type OptionTable = Readonly<
  Record<string, { readonly value?: string; readonly isRepeatable?: true; readonly help: string }>
>;

export type OptionValues<Options extends OptionTable> = {
  readonly [Name in keyof Options]: Options[Name] extends { readonly isRepeatable: true }
    ? readonly string[] | undefined
    : Options[Name] extends { readonly value: string }
      ? string | undefined
      : boolean;
};

export interface Invocation<Options extends OptionTable> {
  /** The positional arguments, including everything after `--`. */
  readonly operands: readonly string[];
  readonly options: OptionValues<Options>;
  readonly terminal: Terminal;
}

export interface SubcommandDeclaration<Options extends OptionTable> {
  /**
   * The operands as shown in the usage line. This also sets their arity: `NOTE` is required, `[NOTE]` is optional, and
   * `TEXT…` takes the rest.
   */
  readonly operands: string;
  /** Matches operands that look like options but should be accepted without a preceding `--`. */
  readonly dashedOperand?: RegExp;
  readonly description: string;
  readonly examples: readonly string[];
  /** Every subcommand also has `--json` and `--help`. */
  readonly options: Options;
  /** Replaces the English text of `--help`. */
  readonly translatedHelp?: TranslatedHelp | undefined;
  /** Throws CommandFailure. */
  run(invocation: Invocation<Options>): Promise<ExitReason>;
}

export interface TranslatedHelp<Option extends string = string> {
  readonly usage: string;
  readonly description: string;
  readonly options: Readonly<Record<Option, string>>;
  readonly examplesHeading: string;
}

/** Runs with the arguments after its name, and returns the exit status. */
export type Subcommand = (name: string, args: readonly string[]) => Promise<number>;

/** For every subcommand that calls `Terminal.confirm`. */
export const yesOption = { yes: { help: 'skip the confirmation for destructive actions' } } as const;

/**
 * Text such as `- [ ] Milk`, `-4 degrees` or `---` looks like an option. We mask it with a NUL, which no argument can
 * contain.
 */
const textWithDash = /^-(?!-?[a-z]|-$)/i;
const mask = '\0';

const commonOptions = {
  json: { help: 'print the result, or the error, as JSON' },
  help: { help: 'print this help' },
} as const satisfies OptionTable;

/** Adds the behaviour common to all subcommands: argument parsing, `--help`, `--json` and error reporting. */
export function subcommand<const Options extends OptionTable>(declaration: SubcommandDeclaration<Options>): Subcommand {
  return async (name, args) => {
    for (const stream of [process.stdout, process.stderr]) stream.on('error', handleOutputError);
    const ownArgs = args.includes('--') ? args.slice(0, args.indexOf('--')) : args;
    const terminal = new Terminal(ownArgs.includes('--json'));
    if (asksForHelp(ownArgs)) {
      terminal.text(helpOf(name, declaration));
      return exitStatus.done;
    }
    try {
      return exitStatus[await declaration.run({ ...parse(name, declaration, args), terminal })];
    } catch (error) {
      if (!(error instanceof CommandFailure)) throw error;
      const { reason, message, details } = error;
      if (terminal.isJson) terminal.json({ error: { status: exitStatus[reason], message, ...details } });
      terminal.remark(`raftpad: ${message}`);
      return exitStatus[reason];
    } finally {
      terminal.endProgress();
    }
  };
}

export const asksForHelp = (args: readonly string[]): boolean => args.includes('--help') || args.includes('-h');

/** Returns the positional arguments, leaving validation to `subcommand`. */
export function operandsIn(args: readonly string[], options: OptionTable): { index: number; value: string }[] {
  const { tokens } = parseArgs({ args, options: typesOf(options), strict: false, tokens: true });
  return tokens.filter((token) => token.kind === 'positional');
}

/** Ignores broken pipes, which occur when a reader such as `head` exits early. Windows reports them as `EOF`. */
function handleOutputError(error: NodeJS.ErrnoException): void {
  if (error.code === 'EPIPE' || error.code === 'EOF') return;
  console.error(`raftpad: The output could not be written: ${error.message}`);
  process.exit(exitStatus.cannotWrite);
}

function parse<Options extends OptionTable>(
  name: string,
  declaration: SubcommandDeclaration<Options>,
  args: readonly string[],
): Omit<Invocation<Options>, 'terminal'> {
  const mistake = (what: string): CommandFailure =>
    new CommandFailure('usage', `${what}\n${usageOf(name, declaration)}\n“raftpad ${name} --help” explains it.`);
  const isText = (each: string): boolean => textWithDash.test(each) || declaration.dashedOperand?.test(each) === true;
  const masked = args.map((each) => (isText(each) ? mask + each : each));
  let parsed;
  try {
    parsed = parseArgs({ args: masked, options: typesOf(declaration.options), allowPositionals: true });
  } catch (error) {
    throw mistake(explanationOf(error as NodeJS.ErrnoException));
  }
  const operands = parsed.positionals.map(unmasked);
  const values = Object.entries(parsed.values).map(([option, value]) => [option, unmaskedValue(value)]);
  const expected = declaration.operands.split(' ').filter((word) => word !== '' && word !== '--');
  const missing = expected.filter((word) => !word.startsWith('['))[operands.length];
  if (missing !== undefined) throw mistake(`${missing.replace('…', '')} is missing.`);
  if (operands.length > expected.length && !declaration.operands.includes('…'))
    throw mistake(
      `“${operands[expected.length] ?? ''}” is one argument too many. Put quotes around text that contains spaces.`,
    );
  return { operands, options: Object.fromEntries(values) as OptionValues<Options> };
}

function typesOf(options: OptionTable): NonNullable<ParseArgsConfig['options']> {
  const table: OptionTable = { ...options, ...commonOptions };
  return Object.fromEntries(
    Object.entries(table).map(([option, { value, isRepeatable = false }]) => [
      option,
      value === undefined ? { type: 'boolean', default: false } : { type: 'string', multiple: isRepeatable },
    ]),
  );
}

/** Node's message suggests adding `--`, but PowerShell may have just stripped it. */
function explanationOf({ code, message }: NodeJS.ErrnoException): string {
  if (code !== 'ERR_PARSE_ARGS_UNKNOWN_OPTION') return message;
  return `${message.replace(/\. To specify.*/s, '')}. If you meant it as text, put '--' before it, with the quotes.`;
}

const unmasked = (argument: string): string => argument.replace(mask, '');

function unmaskedValue(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(unmaskedValue);
  return typeof value === 'string' ? unmasked(value) : value;
}

function usageOf(name: string, { operands }: { readonly operands: string }): string {
  return `Usage: raftpad ${name} [OPTIONS] ${operands}`.trimEnd();
}

function helpOf<Options extends OptionTable>(name: string, declaration: SubcommandDeclaration<Options>): string {
  const table: OptionTable = { ...declaration.options, ...commonOptions };
  const translated = declaration.translatedHelp;
  const options = Object.entries(table).map(([option, { value = '', help }]) => ({
    left: `--${option} ${value}`,
    help: translated?.options[option] ?? help,
  }));
  const width = Math.max(...options.map(({ left }) => left.length));
  return [
    translated?.usage ?? usageOf(name, declaration),
    '',
    translated?.description ?? declaration.description,
    '',
    ...options.map(({ left, help }) => `  ${left.padEnd(width)}  ${help}`),
    '',
    translated?.examplesHeading ?? (declaration.examples.length === 1 ? 'Example:' : 'Examples:'),
    ...declaration.examples.map((example) => `  ${example}`),
    '',
  ].join('\n');
}
