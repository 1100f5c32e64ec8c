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

  /** Gives every member the same additional address, as Docker's bridge does. */
  addContainerBridges(): void {
    for (const { name } of this.#seats) ip('-n', this.#space(name), 'addr', 'add', '172.17.0.1/32', 'dev', 'lo');
  }

  /** Turns on a firewall that drops incoming TCP connections and lets mDNS pass. */
  dropConnections(name: string): void {
    const rules =
      'table inet firewall { chain input { type filter hook input priority 0; iifname "eth0" tcp flags & (syn | ack) == syn drop; }; }';
    ip('netns', 'exec', this.#space(name), 'nft', rules);
  }

  cut(name: string): void {
    ip('-n', this.#hub, 'link', 'set', this.#port(name), 'down');
  }

  heal(name: string): void {
    ip('-n', this.#hub, 'link', 'set', this.#port(name), 'up');
  }

  destroy(): void {
    for (const space of [...this.#seats.map(({ name }) => this.#space(name)), this.#hub]) {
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

function ip(...args: readonly string[]): void {
  execFileSync('ip', args, { stdio: 'pipe' });
}
