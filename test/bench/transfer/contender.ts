import { setTimeout as delay } from 'node:timers/promises';
import type { BenchResults } from '../bench-results.ts';
import { cpuSeconds } from '../usage.ts';
import type { Vault } from './vault.ts';

/** A product that copies files between two laptops on the simulated Wi-Fi. Each measurement fails unless all arrive. */
export interface Contender {
  /** Gives one laptop the vault. Returns a measurement in which a new laptop gets it from there. */
  hostVault(vault: Vault): Promise<() => Promise<BenchResults>>;
  /** Connects two laptops. Returns a measurement in which one adds a photo, until the other has it on disk. */
  pair(): Promise<(photo: Buffer) => Promise<BenchResults>>;
  stop(): Promise<void>;
}

export const timeoutMs = 600_000;

/** Polls until `holds` is true. Throws after `timeoutMs`. */
export async function until(holds: () => boolean | Promise<boolean>, everyMs: number): Promise<void> {
  const endMs = performance.now() + timeoutMs;
  while (!(await holds())) {
    if (performance.now() > endMs) throw new Error(`Waited in vain for ${holds.toString()}`);
    await delay(everyMs);
  }
}

/** Starts timing a transfer. The returned function reports its duration, and the CPU time of both processes. */
export function startMeter(senderPid: number, receiverPid: number): (bytes: number) => Record<MeterFigure, number> {
  const startMs = performance.now();
  const senderBefore = cpuSeconds(senderPid);
  const receiverBefore = cpuSeconds(receiverPid);
  return (bytes) => ({
    seconds: (performance.now() - startMs) / 1e3,
    senderCpuMsPerMb: ((cpuSeconds(senderPid) - senderBefore) * 1e9) / bytes,
    receiverCpuMsPerMb: ((cpuSeconds(receiverPid) - receiverBefore) * 1e9) / bytes,
  });
}

type MeterFigure = 'seconds' | 'senderCpuMsPerMb' | 'receiverCpuMsPerMb';
