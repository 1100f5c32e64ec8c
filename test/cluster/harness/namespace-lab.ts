/**
 * A small LAN built from network namespaces, one per member. Bridges in a hub namespace connect them, and the hub
 * routes between subnets. Multicast stays within its subnet, as in an office. The host's network is untouched; tests
 * reach members through `ringleaf.sock`, since socket files work across namespaces.
 *
 *      m1 ─┐            ┌─ m3
 *      m2 ─┴─ bridge 0 ─┴─ hub routes ─ bridge 1 ─ m4
 */
import { execFileSync } from 'node:child_process';
import { isIPv6 } from 'node:net';
import { startWire, type LinkShape, type Wire } from './shaped-wire.ts';

export interface LabSeat {
  readonly name: string;
  /** 0 or 1. */
  readonly subnet: number;
}

/** How addresses are assigned to members. */
export interface AddressPlan {
  readonly address: (subnet: number, host: number) => string;
  readonly prefixBits: number;
  /** False on a direct cable, where members have no routes. */
  readonly hasRouter: boolean;
}

export const ADDRESS_PLANS = {
  'private IPv4': { address: (subnet, host) => `10.87.${subnet}.${host}`, prefixBits: 24, hasRouter: true },
  // libp2p treats the documentation and benchmark ranges of IPv4 as private. No packet leaves the lab.
  'public IPv4': { address: (subnet, host) => `198.20.${subnet}.${host}`, prefixBits: 24, hasRouter: true },
  'link-local IPv4': { address: (subnet, host) => `169.254.${87 + subnet}.${host}`, prefixBits: 16, hasRouter: false },
  // The documentation range of RFC 9637.
  'global IPv6': { address: (subnet, host) => `3fff:87:${subnet + 1}::${host}`, prefixBits: 64, hasRouter: true },
} as const satisfies Record<string, AddressPlan>;

let labs = 0;

export class NamespaceLab {
  readonly #id = `rl${process.pid}-${(labs += 1)}`;
  readonly #seats: readonly LabSeat[];
  readonly #plan: AddressPlan;
  readonly #wires = new Map<string, Wire>();
  #leases = 0;

  /** Call `provideNamespaces` first. */
  constructor(seats: readonly LabSeat[], plan: AddressPlan = ADDRESS_PLANS['private IPv4']) {
    this.#seats = seats;
    this.#plan = plan;
    ip('netns', 'add', this.#hub);
    ip('netns', 'exec', this.#hub, 'sh', '-c', 'echo 1 > /proc/sys/net/ipv4/ip_forward');
    for (const subnet of new Set(seats.map((seat) => seat.subnet))) this.#addBridge(subnet);
    for (const [index, seat] of seats.entries()) this.#addSeat(seat, index);
  }

  /** The command prefix that runs a program in the member's namespace. */
  prefix(name: string): readonly string[] {
    return ['ip', 'netns', 'exec', this.#space(name)];
  }

  address(name: string): string {
    const index = this.#seats.findIndex((seat) => seat.name === name);
    return this.#plan.address(this.#seats[index]?.subnet ?? 0, index + 10);
  }

  /** Gives a member a new address, as a new DHCP lease would. */
  readdress(name: string): string {
    const index = this.#seats.findIndex((seat) => seat.name === name);
    const subnet = this.#seats[index]?.subnet ?? 0;
    this.#leases += 1;
    const fresh = this.#plan.address(subnet, 100 + this.#leases);
    ip('-n', this.#space(name), 'addr', 'flush', 'dev', 'eth0');
    this.#addAddress(this.#space(name), 'eth0', fresh);
    this.#addRoutes(name, subnet);
    return fresh;
  }

  /**
   * Adds an address that is listed first but silently drops packets from other members, as a VPN or WSL adapter can.
   */
  addSilentAddress(name: string): string {
    const index = this.#seats.findIndex((seat) => seat.name === name);
    const silent = `10.99.0.${index + 10}`;
    ip('-n', this.#space(name), 'addr', 'add', `${silent}/32`, 'dev', 'lo');
    ip('-n', this.#hub, 'route', 'replace', 'blackhole', '10.99.0.0/16');
    return silent;
  }

  /**
   * Connects a member to its bridge a second time, as a dock's cable does beside Wi-Fi. Its routes prefer the cable.
   * @returns a function that removes the adapter.
   */
  plugCable(name: string): () => void {
    const index = this.#seats.findIndex((seat) => seat.name === name);
    const [space, subnet, port] = [this.#space(name), this.#seats[index]?.subnet ?? 0, `c-${name}`];
    const network = `${this.#plan.address(subnet, 0)}/${this.#plan.prefixBits}`;
    ip('-n', this.#hub, 'link', 'add', port, 'type', 'veth', 'peer', 'name', 'eth1', 'netns', space);
    ip('-n', this.#hub, 'link', 'set', port, 'master', `br${subnet}`, 'up');
    this.#addAddress(space, 'eth1', this.#plan.address(subnet, 200 + index));
    ip('-n', space, 'link', 'set', 'eth1', 'up');
    ip('-n', space, 'route', 'prepend', network, 'dev', 'eth1');
    return () => this.removeAdapter(name, 'eth1');
  }

  /** Gives every member the same additional address, as Docker's bridge does. */
  addContainerBridges(): void {
    for (const { name } of this.#seats) ip('-n', this.#space(name), 'addr', 'add', '172.17.0.1/32', 'dev', 'lo');
  }

  /** Adds an adapter that leads nowhere. Packets for `captured` leave through it, as through a VPN. */
  addDeadEnd(name: string, adapter: string, address: string, captured?: string): void {
    const space = this.#space(name);
    ip('-n', space, 'link', 'add', adapter, 'type', 'veth', 'peer', 'name', `${adapter}-end`);
    this.#addAddress(space, adapter, address);
    for (const end of [adapter, `${adapter}-end`]) ip('-n', space, 'link', 'set', end, 'up');
    if (captured !== undefined) ip('-n', space, 'route', 'add', captured, 'dev', adapter);
  }

  removeAdapter(name: string, adapter: string): void {
    ip('-n', this.#space(name), 'link', 'del', adapter);
  }

  /** Turns on a firewall that drops incoming TCP connections and lets mDNS pass. */
  dropConnections(name: string): void {
    const rules =
      'table inet firewall { chain input { type filter hook input priority 0; iifname "eth0" tcp flags & (syn | ack) == syn drop; }; }';
    ip('netns', 'exec', this.#space(name), 'nft', rules);
  }

  /** Drops all packets between two members, so that only a relay connects them. */
  separate(name: string, other: string): void {
    const address = this.address(other);
    const rules = `table inet apart { chain input { type filter hook input priority 0; ${isIPv6(address) ? 'ip6' : 'ip'} saddr ${address} drop; }; }`;
    ip('netns', 'exec', this.#space(name), 'nft', rules);
  }

  /**
   * Puts a slow wire between a member and its bridge, once. Open connections survive.
   *
   *      eth0 ── inner ┄ delay, jitter, loss ┄ outer ── port ─ bridge
   */
  async shape(name: string, shape: LinkShape): Promise<void> {
    const [space, wire, port] = [this.#space(name), this.#space(`${name}-wire`), this.#port(name)];
    const subnet = this.#seats.find((seat) => seat.name === name)?.subnet ?? 0;
    ip('netns', 'add', wire);
    ip('-n', this.#hub, 'link', 'set', port, 'down');
    ip('-n', this.#hub, 'link', 'set', port, 'netns', wire, 'name', 'inner');
    ip('-n', this.#hub, 'link', 'add', port, 'type', 'veth', 'peer', 'name', 'outer', 'netns', wire);
    ip('-n', this.#hub, 'link', 'set', port, 'master', `br${subnet}`, 'up');
    for (const end of ['inner', 'outer']) ip('-n', wire, 'link', 'set', end, 'addrgenmode', 'none', 'up');
    limitRate(space, 'eth0', shape);
    limitRate(this.#hub, port, shape);
    const started = startWire(['ip', 'netns', 'exec', wire], ['inner', 'outer'], shape);
    this.#wires.set(name, started);
    await started.ready;
  }

  /** Starts counting the UDP packets that a member sends to a port, and returns a function that reads the count. */
  countDatagrams(name: string, port: number): () => number {
    const nft = (command: string): string => ip('netns', 'exec', this.#space(name), 'nft', command);
    const table = `table inet sent${port}`;
    nft(`${table} { chain output { type filter hook output priority 0; oifname "eth0" udp dport ${port} counter; }; }`);
    return () => Number(/packets (\d+)/.exec(nft(`list ${table}`))?.[1]);
  }

  /** The bytes that a member's adapter has received and sent, with all headers. */
  traffic(name: string): { readonly received: number; readonly sent: number } {
    const [{ stats64 }] = JSON.parse(ip('-n', this.#space(name), '-json', '-stats', 'link', 'show', 'eth0'));
    return { received: stats64.rx.bytes, sent: stats64.tx.bytes };
  }

  /**
   * Makes new connections within a subnet use CUBIC, the default of Linux, macOS and Windows. It fills a link's queue,
   * unlike the BBR that some hosts are set to.
   */
  useCubic(): void {
    for (const { name } of this.#seats) {
      const inSpace = ['-n', this.#space(name), isIPv6(this.address(name)) ? '-6' : '-4'];
      const [{ dst, metric = 0 }] = JSON.parse(ip(...inSpace, '-json', 'route', 'show', 'proto', 'kernel'));
      ip(...inSpace, 'route', 'replace', dst, 'dev', 'eth0', 'metric', String(metric), 'congctl', 'cubic');
    }
  }

  cut(name: string): void {
    ip('-n', this.#hub, 'link', 'set', this.#port(name), 'down');
  }

  heal(name: string): void {
    ip('-n', this.#hub, 'link', 'set', this.#port(name), 'up');
  }

  destroy(): void {
    for (const wire of this.#wires.values()) wire.stop();
    const names = [...this.#seats.map(({ name }) => name), ...[...this.#wires.keys()].map((name) => `${name}-wire`)];
    for (const space of [...names.map((name) => this.#space(name)), this.#hub]) {
      try {
        ip('netns', 'del', space);
      } catch {
        // The namespace does not exist if the constructor failed partway.
      }
    }
  }

  get #hub(): string {
    return `${this.#id}-hub`;
  }

  #space(name: string): string {
    return `${this.#id}-${name}`;
  }

  #port(name: string): string {
    return `p-${name}`;
  }

  #addBridge(subnet: number): void {
    const bridge = `br${subnet}`;
    ip('-n', this.#hub, 'link', 'add', bridge, 'type', 'bridge');
    if (this.#plan.hasRouter) this.#addAddress(this.#hub, bridge, this.#plan.address(subnet, 1));
    ip('-n', this.#hub, 'link', 'set', bridge, 'up');
  }

  #addSeat({ name, subnet }: LabSeat, index: number): void {
    const space = this.#space(name);
    ip('netns', 'add', space);
    ip('-n', this.#hub, 'link', 'add', this.#port(name), 'type', 'veth', 'peer', 'name', 'eth0', 'netns', space);
    ip('-n', this.#hub, 'link', 'set', this.#port(name), 'master', `br${subnet}`);
    ip('-n', this.#hub, 'link', 'set', this.#port(name), 'up');
    ip('-n', space, 'link', 'set', 'lo', 'up');
    this.#addAddress(space, 'eth0', this.#plan.address(subnet, index + 10));
    ip('-n', space, 'link', 'set', 'eth0', 'up');
    this.#addRoutes(name, subnet);
  }

  /** With `nodad`, an IPv6 address is usable at once. */
  #addAddress(space: string, device: string, address: string): void {
    ip(
      '-n',
      space,
      'addr',
      'add',
      `${address}/${this.#plan.prefixBits}`,
      'dev',
      device,
      ...(isIPv6(address) ? ['nodad'] : []),
    );
  }

  #addRoutes(name: string, subnet: number): void {
    if (!this.#plan.hasRouter) return;
    const [space, router] = [this.#space(name), this.#plan.address(subnet, 1)];
    ip('-n', space, 'route', 'replace', 'default', 'via', router);
    if (!isIPv6(router)) ip('-n', space, 'route', 'replace', '224.0.0.0/4', 'dev', 'eth0');
  }
}

/** Limits what a device sends. Without `gso_max_segs 1`, it would send 64 KiB as one packet. */
function limitRate(space: string, device: string, { kbitPerSecond, queueMs = 100 }: LinkShape): void {
  const bucket = ['rate', `${kbitPerSecond}kbit`, 'burst', '16k', 'latency', `${queueMs}ms`];
  ip('-n', space, 'link', 'set', device, 'gso_max_segs', '1');
  ip('netns', 'exec', space, 'tc', 'qdisc', 'replace', 'dev', device, 'root', 'tbf', ...bucket);
}

function ip(...args: readonly string[]): string {
  return execFileSync('ip', args, { stdio: 'pipe', encoding: 'utf8' });
}
