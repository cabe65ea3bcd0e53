import { output } from '../project.ts';

/** Returns the variables that make Electron's installer use npm's proxy settings. By default, it ignores proxies. */
export async function proxyVariables(): Promise<NodeJS.ProcessEnv> {
  const [secure, plain, exceptions, certificates] = await Promise.all(
    ['https-proxy', 'proxy', 'noproxy', 'cafile'].map(npmSetting),
  );
  const proxy = secure ?? plain;
  // If npm has no such setting, it uses these variables too.
  const settings = Object.entries({
    https_proxy: proxy,
    http_proxy: proxy,
    no_proxy: exceptions?.replace(/\s+/g, ','),
  });
  const variables: NodeJS.ProcessEnv = { NODE_USE_ENV_PROXY: '1' };
  for (const [name, value] of settings)
    if (value !== undefined) variables[name] = variables[name.toUpperCase()] = value;
  return { ...variables, ...(certificates !== undefined && { NODE_EXTRA_CA_CERTS: certificates }) };
}

/** npm passes its settings to scripts as variables. The installed CLI has to query npm, which needs a shell on Windows. */
async function npmSetting(name: string): Promise<string | undefined> {
  const passed = process.env[`npm_config_${name.replace('-', '_')}`];
  const value = (passed ?? (await output(`npm config get ${name}`, [], { shell: true })) ?? '').trim();
  return ['', 'null', 'false'].includes(value) ? undefined : value;
}
