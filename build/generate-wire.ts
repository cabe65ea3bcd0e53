/**
 * Generates src/wire/generated/ from src/wire/raftpad.proto. With `--check`, writes nothing and fails if the generated
 * files are out of date.
 *
 * protons generates TypeScript with namespaces and enums. Node's type stripping and our compiler options reject these,
 * so this script converts the code to JavaScript with type declarations.
 */
import { mkdir, mkdtempDisposable, readFile, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { generate } from 'protons';
import ts from 'typescript';
import { MessageWriter } from '../src/wire/message-writer.ts';

const schema = fileURLToPath(new URL('../src/wire/raftpad.proto', import.meta.url));
const outputDirectory = fileURLToPath(new URL('../src/wire/generated/', import.meta.url));
const banner = '// Generated from src/wire/raftpad.proto by build/generate-wire.ts. Do not edit.\n';

const source = withoutStreaming(withShortOneOfs(await generateSource()));
const outputs = new Map([
  ['raftpad.js', withOwnWriter(toJavaScript(source))],
  ['raftpad.d.ts', toDeclarations(source)],
]);

if (process.argv.includes('--check')) {
  const stale = [];
  for (const [name, content] of outputs) if ((await readOutput(name)) !== content) stale.push(name);
  if (stale.length > 0) {
    console.error(
      `src/wire/generated/${stale.join(', ')} does not match raftpad.proto. Run: node build/generate-wire.ts`,
    );
    process.exit(1);
  }
} else {
  await mkdir(outputDirectory, { recursive: true });
  for (const [name, content] of outputs) await writeFile(join(outputDirectory, name), content);
}

async function generateSource(): Promise<string> {
  await using directory = await mkdtempDisposable(join(tmpdir(), 'raftpad-wire-'));
  await generate(schema, { output: directory.path, strict: true });
  return await readFile(join(directory.path, 'raftpad.ts'), 'utf8');
}

/**
 * For each field of a `oneof`, protons generates code that clears all the others. That makes up a quarter of the codec,
 * and gets slower with every new command and frame. The replacement is equivalent: if several fields are set, the
 * decoder keeps the last in schema order. Encoders are only ever given one field, so they need no such code.
 */
function withShortOneOfs(source: string): string {
  const clearingEncoder = /obj = \{ \.\.\.obj \}(\s*if \(obj\.\w+ != null\) \{(\s*obj\.\w+ = undefined)+\s*\})+/g;
  const clearingDecoder = /(if \(obj\.\w+ != null\) \{(\s*delete obj\.\w+)+\s*\}\s*)+/g;
  return source.replace(clearingEncoder, '').replace(clearingDecoder, (code) => {
    const fields = code.match(/(?<=if \()obj\.\w+/g) ?? [];
    const checks = fields.map((field) => `if (${field} != null && found++ > 0) delete ${field}\n`);
    return `let found = 0\n${checks.join('')}`;
  });
}

/** Removes the streaming decoders, which are unused but would still be compiled whenever a member starts. */
function withoutStreaming(source: string): string {
  const isStreaming = (node: ts.Node): boolean =>
    (ts.isFunctionDeclaration(node) && node.name?.text === 'stream') ||
    (ts.isFunctionExpression(node) && node.asteriskToken !== undefined) ||
    (ts.isInterfaceDeclaration(node) && node.members[0]?.name?.getText() === 'field');
  const visit = (node: ts.Node): ts.Node | undefined =>
    isStreaming(node) ? undefined : ts.visitEachChild(node, visit, undefined);
  const file = ts.createSourceFile('raftpad.ts', source, ts.ScriptTarget.ES2022, true);
  return ts.createPrinter().printFile(ts.visitEachChild(file, visit, undefined));
}

function withOwnWriter(code: string): string {
  for (const [, method = ''] of code.matchAll(/\bw\.(\w+)\(/g)) {
    if (!(method in MessageWriter.prototype)) throw new Error(`src/wire/message-writer.ts needs a method ${method}.`);
  }
  const ownImport = "import { encodeMessage } from '../message-writer.ts';\n";
  return code.replace(' encodeMessage,', '').replace(banner, banner + ownImport);
}

function toJavaScript(source: string): string {
  const { outputText } = ts.transpileModule(source, {
    compilerOptions: { target: ts.ScriptTarget.ES2022, module: ts.ModuleKind.ESNext, removeComments: true },
  });
  return banner + outputText;
}

function toDeclarations(source: string): string {
  const { outputText, diagnostics } = ts.transpileDeclaration(source, {
    compilerOptions: { target: ts.ScriptTarget.ES2022, module: ts.ModuleKind.ESNext, removeComments: true },
  });
  const [problem] = diagnostics ?? [];
  if (problem) throw new Error(ts.flattenDiagnosticMessageText(problem.messageText, '\n'));
  // Messages to encode may contain shared buffers, but protons declares only unshared ones.
  return banner + outputText.replaceAll('Uint8Array<ArrayBuffer>', 'Uint8Array');
}

async function readOutput(name: string): Promise<string | null> {
  try {
    return await readFile(join(outputDirectory, name), 'utf8');
  } catch {
    return null;
  }
}
