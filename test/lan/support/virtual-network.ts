import { execFile, spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { promisify } from 'node:util';
import { requireIsolatedNetwork } from '../../support/namespace.ts';
import { WireFilter, type LinkFaults } from './wire-filter.ts';

/**
 * A network of machines and switches. Each machine is a Linux network namespace, and each cable is a real virtual
 * interface. Tests can therefore cut cables, drop packets and change addresses below the running members. Works only
 * within `runIsolated`. Always `close` it.
 */
export class VirtualNetwork {
  /** Contains the bridges of all switches. */
  readonly switches: Namespace;
  readonly #bridges = new Map<string, Promise<number>>();
  readonly #machines: Machine[] = [];

  private constructor(switches: Namespace) {
    this.switches = switches;
  }

  static async open(): Promise<VirtualNetwork> {
    requireIsolatedNetwork();
    return new VirtualNetwork(await Namespace.open());
  }

  /** Adds a machine with a cable to each of these switches. Creates the switches that do not exist yet. */
  async addMachine(...switches: readonly string[]): Promise<Machine> {
    const machine = new Machine(this, await Namespace.open(), this.#machines.length + 1);
    this.#machines.push(machine);
    for (const name of switches.length === 0 ? ['lan'] : switches) await machine.connect(name);
    return machine;
  }

  /**
   * Partitions the network: the machines of each group reach only each other, and so do the machines in no group.
   * Addresses and cables look the same to the machines.
   */
  async split(...groups: readonly (readonly Machine[])[]): Promise<void> {
    for (const [index, group] of groups.entries()) {
      for (const machine of group) await machine.moveCables((name) => `${name}-${index + 1}`);
    }
  }

  /** Reverts `split`, and `disconnect` and `unplug` of every machine. */
  async rejoin(): Promise<void> {
    for (const machine of this.#machines) await machine.reconnect();
  }

  /**
   * Gives each machine static ARP entries for all the others. By default, Linux learns at most 1,024 entries across all
   * namespaces, which is too few for more than 32 machines.
   */
  async fixNeighbours(): Promise<void> {
    for (const machine of this.#machines) await machine.fixNeighbours(this.#machines);
  }

  async close(): Promise<void> {
    await Promise.all([this.switches, ...this.#machines].map((each) => each.close()));
  }

  /** Returns a switch's number, creating the switch if necessary. Used by `Machine`. */
  bridge(name: string): Promise<number> {
    const bridge = this.#bridges.get(name) ?? this.#createBridge(this.#bridges.size);
    this.#bridges.set(name, bridge);
    return bridge;
  }

  /** Runs `ip` in the switches' namespace. Used by `Machine`. */
  ip(...lines: readonly string[]): Promise<void> {
    return this.switches.ip(lines);
  }

  async #createBridge(index: number): Promise<number> {
    // With multicast snooping, a switch forwards multicast only after it has learned the receivers: too late for a test.
    await this.ip(`link add ${bridgeOf(index)} type bridge mcast_snooping 0`, `link set ${bridgeOf(index)} up`);
    return index;
  }
}

interface Device {
  readonly switch: string;
  /** The interface at the switch's end of the cable. */
  cable: string;
  readonly hardwareAddress: string;
  address: string;
  addressChanges: number;
}

/** A computer in a `VirtualNetwork`. Its network interfaces are `eth0`, `eth1` and so on. */
export class Machine {
  readonly #network: VirtualNetwork;
  readonly #namespace: Namespace;
  readonly #number: number;
  readonly #devices = new Map<string, Device>();
  #filter: WireFilter | null = null;

  constructor(network: VirtualNetwork, namespace: Namespace, number: number) {
    this.#network = network;
    this.#namespace = namespace;
    this.#number = number;
  }

  /** The prefix that runs a command on this machine: `[...machine.within, 'ip', 'address']`. */
  get within(): readonly string[] {
    return this.#namespace.within;
  }

  /** The process ID that identifies this machine's network namespace in `ip` commands. */
  get pid(): number {
    return this.#namespace.pid;
  }

  /** The IPv4 address of an interface. */
  address(device = 'eth0'): string {
    return this.#device(device).address;
  }

  /** Adds an interface with a cable to a switch. */
  async connect(switchName: string): Promise<void> {
    const index = this.#devices.size;
    const name = `eth${index}`;
    this.#devices.set(name, {
      switch: switchName,
      cable: `cable${this.#number}-${index}`,
      hardwareAddress: `02:00:00:00:0${index}:${this.#number.toString(16).padStart(2, '0')}`,
      address: `10.77.${await this.#network.bridge(switchName)}.${this.#number}`,
      addressChanges: 0,
    });
    await this.restoreInterface(name);
  }

  /** Cuts all cables. The machine does not notice: its interfaces stay up. */
  async disconnect(): Promise<void> {
    for (const { cable } of this.#devices.values()) await this.#network.ip(`link set ${cable} nomaster`);
  }

  /** Reverts `disconnect`, `unplug` and `moveCables`. */
  async reconnect(): Promise<void> {
    for (const { cable, switch: name } of this.#devices.values()) {
      await this.#network.ip(`link set ${cable} up master ${bridgeOf(await this.#network.bridge(name))}`);
    }
  }

  /** Cuts all cables, and the machine notices: its interfaces go down. */
  async unplug(): Promise<void> {
    for (const { cable } of this.#devices.values()) await this.#network.ip(`link set ${cable} down`);
  }

  /** Connects the cables to other switches. The addresses stay the same. */
  async moveCables(nameFor: (switchName: string) => string): Promise<void> {
    for (const { cable, switch: name } of this.#devices.values()) {
      await this.#network.ip(`link set ${cable} master ${bridgeOf(await this.#network.bridge(nameFor(name)))}`);
    }
  }

  /** Replaces the address of an interface at once, as DHCP can do. Returns the new address. */
  async changeAddress(name = 'eth0'): Promise<string> {
    const device = this.#device(name);
    device.addressChanges += 1;
    device.address = device.address.replace(/\d+$/, String(this.#number + 20 * (device.addressChanges % 12)));
    await this.#namespace.ip([`address flush dev ${name}`, ...this.#addressCommands(name)]);
    return device.address;
  }

  /** Replaces the IPv4 address by this IPv6 address. With null, only the link-local IPv6 address remains. */
  async useIPv6Only(address: string | null): Promise<void> {
    await this.#namespace.run('ip', ['-4', 'address', 'flush', 'dev', 'eth0']);
    if (address !== null) await this.#namespace.ip([`address add ${address} dev eth0 nodad`]);
  }

  /** Deletes an interface, as when its adapter is unplugged. */
  async removeInterface(name = 'eth0'): Promise<void> {
    this.#device(name);
    await this.#namespace.ip([`link delete ${name}`]);
  }

  /** Creates the interface again, with the same addresses and hardware address. */
  async restoreInterface(name = 'eth0'): Promise<void> {
    const { cable, hardwareAddress, switch: switchName } = this.#device(name);
    const bridge = bridgeOf(await this.#network.bridge(switchName));
    const { pid } = this.#namespace;
    await this.#network.ip(
      `link add ${cable} type veth peer name ${name} address ${hardwareAddress} netns ${pid}`,
      `link set ${cable} master ${bridge} up`,
    );
    await this.#namespace.ip(this.#addressCommands(name));
  }

  /** Drops all packets that arrive from these machines. */
  async dropFrom(...others: readonly Machine[]): Promise<void> {
    const addresses = others.flatMap((other) => [...other.#devices.values()].map(({ address }) => address));
    await this.#drop(`in ip saddr { ${addresses.join(', ')} }`);
  }

  /** Blocks traffic to all other isolated machines, like client isolation on a guest Wi-Fi. */
  async isolate(): Promise<void> {
    await this.#network.ip(`link set ${this.#device('eth0').cable} type bridge_slave isolated on`);
  }

  /** Randomly drops this percentage of incoming packets. */
  async dropPercent(percent: number): Promise<void> {
    await this.#drop(`in numgen random mod 100 < ${percent}`);
  }

  /** Drops all multicast in both directions, as many guest networks do. */
  async dropMulticast(): Promise<void> {
    await this.#drop('in ip daddr 224.0.0.0/4', 'out ip daddr 224.0.0.0/4');
  }

  /** Delays and drops the packets that arrive at `eth0`, from now on. Call it only once. */
  async degrade(faults: LinkFaults): Promise<void> {
    const device = this.#device('eth0');
    const bridge = `air${this.#number}`;
    const inner = `inner${this.#number}`;
    const outer = `outer${this.#number}`;
    await this.#network.ip(
      `link add ${bridge} up type bridge mcast_snooping 0`,
      `tuntap add ${inner} mode tap`,
      `tuntap add ${outer} mode tap`,
      `link set ${device.cable} master ${bridge}`,
      `link set ${inner} master ${bridge} up`,
    );
    this.#filter = await WireFilter.start(this.#network.switches.within, [inner, outer], faults);
    device.cable = outer;
    await this.reconnect();
  }

  /** Adds static ARP entries for the other machines. See `VirtualNetwork.fixNeighbours`. */
  async fixNeighbours(machines: readonly Machine[]): Promise<void> {
    const devices = machines.filter((other) => other !== this).map((other) => other.#device('eth0'));
    await this.#namespace.ip(
      devices.map(({ address, hardwareAddress }) => `neighbour replace ${address} lladdr ${hardwareAddress} dev eth0`),
    );
  }

  async stopDropping(): Promise<void> {
    await this.#namespace.run('nft', ['add table inet drops; delete table inet drops']);
  }

  /** Runs `ip` commands on this machine. */
  ip(...lines: readonly string[]): Promise<void> {
    return this.#namespace.ip(lines);
  }

  /** Runs a program to completion on this machine, and returns its output. */
  run(program: string, ...args: readonly string[]): Promise<string> {
    return this.#namespace.run(program, args);
  }

  async close(): Promise<void> {
    await this.#filter?.close();
    await this.#namespace.close();
  }

  #addressCommands(name: string): string[] {
    return [
      `address add ${this.#device(name).address}/24 dev ${name}`,
      `link set ${name} up`,
      // As on a real laptop, multicast leaves through the first interface unless the program selects another one.
      `route append 224.0.0.0/4 dev ${name} metric ${100 + Number(name.slice(3))}`,
    ];
  }

  /** Drops packets that match a rule: the chain `in` or `out`, and a condition. */
  async #drop(...rules: readonly string[]): Promise<void> {
    const lines = [
      'add table inet drops',
      'add chain inet drops in { type filter hook input priority 0; }',
      'add chain inet drops out { type filter hook output priority 0; }',
      ...rules.map((rule) => `add rule inet drops ${rule} drop`),
    ];
    await this.#namespace.run('nft', ['-f', '-'], lines.join('\n'));
  }

  #device(name: string): Device {
    const device = this.#devices.get(name);
    if (device === undefined) throw new Error(`No interface ${name} was created for this machine.`);
    return device;
  }
}

/** A network namespace, kept alive by a child process that cannot outlive this one. */
class Namespace {
  readonly #holder: ChildProcess;

  private constructor(holder: ChildProcess) {
    this.#holder = holder;
  }

  static async open(): Promise<Namespace> {
    // `cat` exits when its input closes.
    const script = 'ip link set lo up && echo && exec cat';
    const holder = spawn('unshare', ['--net', 'sh', '-c', script], { stdio: ['pipe', 'pipe', 'inherit'] });
    await Promise.race([
      once(holder.stdout, 'data'),
      once(holder, 'exit').then(([status]) => {
        throw new Error(`Could not create a network namespace: unshare ended with ${String(status)}.`);
      }),
    ]);
    return new Namespace(holder);
  }

  get pid(): number {
    if (this.#holder.pid === undefined) throw new Error('an open namespace has a process');
    return this.#holder.pid;
  }

  get within(): readonly string[] {
    return ['nsenter', `--net=/proc/${this.pid}/ns/net`, '--'];
  }

  async ip(lines: readonly string[]): Promise<void> {
    await this.run('ip', ['-batch', '-'], lines.join('\n'));
  }

  async run(program: string, args: readonly string[], input = ''): Promise<string> {
    const [nsenter = '', ...within] = this.within;
    const running = promisify(execFile)(nsenter, [...within, program, ...args]);
    running.child.stdin?.on('error', () => undefined); // the program may end without reading its input
    running.child.stdin?.end(`${input}\n`);
    try {
      return (await running).stdout;
    } catch (error) {
      throw new Error(`${program} ${args.join(' ')}: ${input}`, { cause: error });
    }
  }

  async close(): Promise<void> {
    if (this.#holder.exitCode !== null || this.#holder.signalCode !== null) return;
    const exited = once(this.#holder, 'exit');
    this.#holder.kill('SIGKILL');
    await exited;
  }
}

const bridgeOf = (index: number): string => `switch${index}`;
