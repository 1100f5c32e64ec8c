/** Gives a test process the right to create network namespaces, also for an ordinary user. */
import { spawnSync } from 'node:child_process';
import { assertDeclared, lacksPackages, Unavailable } from './need.ts';
import { findProgram, isRoot } from './programs.ts';

const PACKAGES = { ip: 'iproute2', nft: 'nftables', unshare: 'util-linux', mount: 'mount' } as const;

/** Debian keeps `nft` in a folder that is on the `PATH` of root only. */
const PATH = `${process.env['PATH']}:/usr/sbin:/sbin`;

/** `ip netns` keeps its names in /run/netns, which only the real root may write. */
const SET_UP = 'mount -t tmpfs tmpfs "$([ -d /run/netns ] && echo /run/netns || echo /run)" && ip link set lo up';
const PROBE = 'ip netns add "$0" && ip netns exec "$0" true && ip netns delete "$0"';

/**
 * The command prefix that runs a program as root of its own network and mount namespaces, with a loopback and no other
 * interface. An ordinary user also gets a user namespace. All namespaces that the program creates end with it.
 */
export function namespacePrefix(): readonly string[] {
  return [
    ...['env', `PATH=${PATH}`],
    ...['unshare', ...(isRoot() ? [] : ['--map-root-user']), '--net', '--mount'],
    ...['sh', '-c', `${SET_UP} && exec "$@"`, 'sh'],
  ];
}

/** @throws {Unavailable} if a program behind `namespacePrefix` cannot create network namespaces. */
export function checkNamespaces(): void {
  if (process.platform !== 'linux') throw new Unavailable('only Linux has network namespaces');
  const missing = Object.entries(PACKAGES).filter(([program]) => findProgram(program, PATH) === undefined);
  if (missing.length > 0)
    throw lacksPackages(
      `${missing.map(([program]) => program).join(' and ')} cannot be found`,
      missing.map(([, name]) => name),
    );
  const refusal = probe(namespacePrefix());
  if (refusal !== null)
    throw new Unavailable(
      `this user may not create namespaces (${refusal})`,
      isRoot() ? 'run outside the container, or in a privileged one' : 'allow user namespaces, or run as root',
    );
}

/** @throws if this process cannot create network namespaces. The runner starts it behind `namespacePrefix`. */
export async function provideNamespaces(): Promise<void> {
  assertDeclared('namespaces');
  const refusal = probe([]);
  if (refusal !== null)
    throw new Error(`Cannot create network namespaces (${refusal}). Run this file with: npm test -- FILE`);
}

/** @returns the first line of the error, or `null` on success. */
function probe(prefix: readonly string[]): string | null {
  const [program = '', ...args] = [...prefix, 'sh', '-c', PROBE, `rl-probe-${process.pid}`];
  const { status, stderr, error } = spawnSync(program, args, { encoding: 'utf8' });
  return status === 0 ? null : (error?.message ?? stderr.split('\n')[0] ?? '');
}
