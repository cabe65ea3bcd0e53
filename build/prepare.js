/**
 * npm's `prepare` script: builds the bundles for `npm pack` and for installs from git. It is plain JavaScript, because
 * it must be able to tell the user of an older Node to update.
 */
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';

const project = fileURLToPath(new URL('..', import.meta.url));
const { npm_command: command, npm_config_global: global, npm_config_location: location } = process.env;
const isGlobal = global === 'true' || location === 'global';
// npm names the project that it was run in. For a dependency from git, that is not this one.
const isDependency = path.relative(project, process.env['npm_config_local_prefix'] ?? project) !== '';
const hasBundler = existsSync(new URL('../node_modules/vite', import.meta.url));

// npm before 10.9 ignores `devEngines`.
if (Number.parseInt(process.versions.node) < 26) {
  console.error(`Raftpad needs Node 26 or newer, but this is ${process.version}. Update Node, and then try again.`);
  process.exit(1);
}

// npm also runs this script after a plain install in a checkout, where the other scripts build what they need.
if (isGlobal || isDependency || command === 'pack' || command === 'publish') {
  // A global installation gets no devDependencies.
  if (!hasBundler) npm('ci --include=dev --no-audit --no-fund');
  npm('run build -- --if-needed --command');
}

function npm(line) {
  // Do not inherit the outer npm's options.
  const outer = /^npm_config_(global|location|prefix|global_prefix|local_prefix|dry_run|install_links)$/i;
  const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !outer.test(name)));
  // Keep stdout clean, because scripts read the tarball's name from it. On Windows, npm needs a shell.
  const { status } = spawnSync(`npm ${line}`, { cwd: project, env, shell: true, stdio: ['ignore', 2, 2] });
  if (status !== 0) process.exit(status ?? 1);
}
