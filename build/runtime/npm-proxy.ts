import { output } from '../project.ts';

/** Returns the variables with which Electron's installer takes the same way to the internet as npm. By itself, it ignores all proxies. */
export async function proxyVariables(): Promise<NodeJS.ProcessEnv> {
  const [secure, plain, exceptions, certificates] = await Promise.all(
    ['https-proxy', 'proxy', 'noproxy', 'cafile'].map(npmSetting),
  );
  const proxy = secure ?? plain;
  // Without a setting, npm follows these variables itself.
  const settings = Object.entries({
    https_proxy: proxy,
    http_proxy: proxy,
    no_proxy: exceptions?.replace(/\s+/g, ','),
  });
  // The first switch is for Node 24 and newer, and the second one for older versions.
  const variables: NodeJS.ProcessEnv = { NODE_USE_ENV_PROXY: '1', ELECTRON_GET_USE_PROXY: 'true' };
  for (const [name, value] of settings)
    if (value !== undefined) variables[name] = variables[name.toUpperCase()] = value;
  return { ...variables, ...(certificates !== undefined && { NODE_EXTRA_CA_CERTS: certificates }) };
}

/** npm passes its settings to its scripts. The installed command must ask, on Windows through a shell. */
async function npmSetting(name: string): Promise<string | undefined> {
  const passed = process.env[`npm_config_${name.replace('-', '_')}`];
  const value = (passed ?? (await output(`npm config get ${name}`, [], { shell: true })) ?? '').trim();
  return ['', 'null', 'false'].includes(value) ? undefined : value;
}
