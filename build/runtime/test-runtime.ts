import { findElectronRuntime, NoRuntimeError, type ElectronRuntime, type RuntimeProbes } from './electron-runtime.ts';

/**
 * Returns null, after printing why, if this machine cannot get Electron. The tests that need it are then skipped.
 *
 * @throws NoRuntimeError instead with `CI=true`, so that CI never passes without the desktop tests
 */
export async function findRuntimeForTests(probes?: RuntimeProbes): Promise<ElectronRuntime | null> {
  try {
    return await findElectronRuntime(probes);
  } catch (error) {
    if (!(error instanceof NoRuntimeError) || process.env['CI'] === 'true') throw error;
    console.warn(error.message);
    return null;
  }
}
