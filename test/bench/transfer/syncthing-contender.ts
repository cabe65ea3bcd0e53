import { existsSync, readdirSync } from 'node:fs';
import { cp, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { Laptops } from '../../support/members/harness.ts';
import type { BenchResults } from '../bench-results.ts';
import { SyncthingDevice } from '../rivals/syncthing.ts';
import { time } from '../usage.ts';
import { startMeter, until, type Contender } from './contender.ts';
import type { Vault } from './vault.ts';
import { wifiHost } from './wifi.ts';

export class SyncthingContender implements Contender {
  readonly #folders = new Laptops();
  readonly #devices: SyncthingDevice[] = [];

  async hostVault(vault: Vault): Promise<() => Promise<BenchResults>> {
    const source = await this.#folders.folder();
    await cp(vault.folder, source, { recursive: true });
    const ana = await this.#device();
    return async () => {
      const bo = await this.#device();
      const target = await this.#folders.folder();
      await connect(ana, source, bo, target);
      const readMeter = startMeter(ana.pid, bo.pid);
      const textMs = await time(() => until(() => count(target, '.md') === vault.noteCount, 250));
      await until(() => count(join(target, 'photos'), '.png') === vault.illustrated.length, 50);
      const figures = { ...readMeter(vault.photoBytes), textSeconds: textMs / 1e3 };
      await Promise.all([ana.stop(), bo.stop()]);
      await rm(target, { recursive: true });
      return figures;
    };
  }

  async pair(): Promise<(photo: Buffer) => Promise<BenchResults>> {
    const ana = await this.#device();
    const bo = await this.#device();
    const source = await this.#folders.folder();
    const target = await this.#folders.folder();
    await connect(ana, source, bo, target);
    let sent = 0;
    return async (photo) => {
      const name = `${(sent += 1)}.png`;
      await writeFile(join(source, name), photo);
      const readMeter = startMeter(ana.pid, bo.pid);
      // By itself, it would wait ten seconds for more changes.
      await ana.scan();
      await until(() => existsSync(join(target, name)), 5);
      return readMeter(photo.length);
    };
  }

  async stop(): Promise<void> {
    await Promise.all(this.#devices.map((device) => device.stop()));
    await this.#folders.close();
  }

  async #device(): Promise<SyncthingDevice> {
    const device = await SyncthingDevice.create(await this.#folders.folder(), wifiHost);
    this.#devices.push(device);
    return device;
  }
}

/** Starts both devices. Ana has hashed her files before Bo starts. */
async function connect(ana: SyncthingDevice, source: string, bo: SyncthingDevice, target: string): Promise<void> {
  await ana.start(source, [bo]);
  await ana.scan();
  await bo.start(target, [ana]);
  await until(() => bo.isConnectedTo(ana), 20);
}

function count(folder: string, extension: string): number {
  return existsSync(folder) ? readdirSync(folder).filter((name) => name.endsWith(extension)).length : 0;
}
