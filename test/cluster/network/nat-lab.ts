/**
 * An office and two homes in network namespaces, each behind a masquerading router. No packet leaves the lab.
 *
 *     devices ── office router ──┐
 *     devices ── home1 router ───┼── internet
 *     devices ── home2 router ───┘
 */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

export type Site = 'office' | 'home1' | 'home2';

/** Both homes use the same subnet, as routers do by default. */
const SITES: Readonly<Record<Site, { readonly subnet: string; readonly publicIp: string }>> = {
  office: { subnet: '10.87.0', publicIp: '198.20.0.1' },
  home1: { subnet: '192.168.1', publicIp: '198.20.0.2' },
  home2: { subnet: '192.168.1', publicIp: '198.20.0.3' },
};
/** Resolves to the office's public address on every device. */
export const OFFICE_NAME = 'office.ringleaf.test';
const OFFICE_IP = SITES.office.publicIp;

const ROUTER_RULES = `table ip router {
  chain forwarded { type nat hook prerouting priority -100; }
  chain outgoing { type nat hook postrouting priority 100; oifname "wan" masquerade; }
  chain incoming { type filter hook input priority 0; iifname "wan" ct state new drop; }
}`;

export class NatLab {
  readonly #id = `rn${process.pid}`;
  readonly #devices: string[] = [];
  readonly #spaces: string[] = [];
  readonly #dir = mkdtempSync(join(tmpdir(), 'ringleaf-lab-'));

  constructor() {
    writeFileSync(join(this.#dir, 'hosts'), `127.0.0.1 localhost\n${OFFICE_IP} ${OFFICE_NAME}\n`);
    const internet = this.#addSpace('internet');
    ip(internet, 'link add net type bridge', 'link set net up');
    for (const [site, { subnet, publicIp }] of Object.entries(SITES)) {
      const router = this.#addSpace(site);
      ip(internet, `link add ${site} type veth peer name wan netns ${router}`, `link set ${site} master net up`);
      ip(router, `addr add ${publicIp}/24 dev wan`, 'link set wan up');
      ip(router, 'link add lan type bridge', `addr add ${subnet}.1/24 dev lan`, 'link set lan up');
      // Nothing answers at the gateway, so packets to private addresses vanish, as they do on the internet.
      ip(router, 'neigh add 198.20.0.254 lladdr 02:00:00:00:00:01 dev wan', 'route add default via 198.20.0.254');
      run(router, 'sh', '-c', 'echo 1 > /proc/sys/net/ipv4/ip_forward');
      run(router, 'nft', ROUTER_RULES);
    }
  }

  /** Creates a device at a site, or moves it there. */
  place(name: string, site: Site): void {
    if (this.#devices.includes(name)) ip(this.#space(name), 'link del eth0');
    else {
      this.#devices.push(name);
      this.#addSpace(name);
    }
    const [device, { subnet }] = [this.#space(name), SITES[site]];
    ip(this.#space(site), `link add p-${name} type veth peer name eth0 netns ${device}`);
    ip(this.#space(site), `link set p-${name} master lan up`);
    ip(device, `addr add ${this.#address(name, site)}/24 dev eth0`, 'link set eth0 up');
    ip(device, `route add default via ${subnet}.1`, 'route add 224.0.0.0/4 dev eth0');
  }

  /** Forwards a TCP port of the office's router to a device in the office. */
  forward(port: number, name: string): void {
    const rule = `add rule ip router forwarded iifname "wan" tcp dport ${port} dnat to ${this.#address(name, 'office')}`;
    run(this.#space('office'), 'nft', rule);
  }

  /** The command prefix that runs a program on the device. `ip netns exec` keeps the mount private to the program. */
  prefix(name: string): readonly string[] {
    const script = 'mount --bind "$0" /etc/hosts && exec "$@"';
    return ['ip', 'netns', 'exec', this.#space(name), 'sh', '-c', script, join(this.#dir, 'hosts')];
  }

  destroy(): void {
    for (const space of this.#spaces) execFileSync('ip', ['netns', 'del', space]);
    rmSync(this.#dir, { recursive: true });
  }

  #address(name: string, site: Site): string {
    return `${SITES[site].subnet}.${this.#devices.indexOf(name) + 10}`;
  }

  #space(name: string): string {
    return `${this.#id}-${name}`;
  }

  #addSpace(name: string): string {
    const space = this.#space(name);
    execFileSync('ip', ['netns', 'add', space]);
    this.#spaces.push(space);
    ip(space, 'link set lo up');
    return space;
  }
}

function ip(space: string, ...commands: readonly string[]): void {
  execFileSync('ip', ['-n', space, '-batch', '-'], { input: commands.join('\n'), stdio: 'pipe' });
}

function run(space: string, ...command: readonly string[]): void {
  execFileSync('ip', ['netns', 'exec', space, ...command], { stdio: 'pipe' });
}
