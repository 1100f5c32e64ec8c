/** Gives a test process the right to create network namespaces, also for an ordinary user. */
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { assertDeclared, lacksPackages, Unavailable } from './need.ts';
import { findProgram, isRoot } from './programs.ts';

const PACKAGES = { ip: 'iproute2', nft: 'nftables', unshare: 'util-linux', mount: 'mount', perl: 'perl-base' } as const;

/** Debian keeps `nft` in a folder that is on the `PATH` of root only. */
const PATH = `${process.env['PATH']}:/usr/sbin:/sbin`;

/** `ip netns` keeps its names in /run/netns, which only the real root may write. */
const PRIVATE_NAMES = 'mount -t tmpfs tmpfs "$([ -d /run/netns ] && echo /run/netns || echo /run)"';
/** In a new network namespace, Xvfb takes display 0 for free, and would replace the socket of the user's desktop. */
const PRIVATE_DISPLAYS = '{ [ ! -d /tmp/.X11-unix ] || mount -t tmpfs tmpfs /tmp/.X11-unix; }';
/** Ubuntu's switch for unprivileged user namespaces. */
const APPARMOR_SETTING = 'kernel.apparmor_restrict_unprivileged_userns';
const PROBE = 'ip netns add "$0" && ip netns exec "$0" true && ip netns delete "$0"';

/**
 * The command prefix that lets a program create network namespaces, which all end with it. For an ordinary user, the
 * program runs as root of a user namespace, whose network has only a loopback.
 */
export function namespacePrefix(): readonly string[] {
  const [flags, steps] = isRoot()
    ? [[], [PRIVATE_NAMES]]
    : [
        ['--map-root-user', '--net'],
        [PRIVATE_NAMES, PRIVATE_DISPLAYS, 'ip link set lo up'],
      ];
  return [
    'env',
    `PATH=${PATH}`,
    'unshare',
    '--mount',
    ...flags,
    'sh',
    '-c',
    `${steps.join(' && ')} && exec "$@"`,
    'sh',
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
  if (refusal !== null) throw new Unavailable(`this user may not create namespaces (${refusal})`, remedyForRefusal());
}

function remedyForRefusal(): string {
  if (isRoot()) return 'run outside the container, or in a privileged one';
  const setting = `/proc/sys/${APPARMOR_SETTING.replace('.', '/')}`;
  const isRestricted = existsSync(setting) && readFileSync(setting, 'utf8').trim() === '1';
  return isRestricted ? `sudo sysctl ${APPARMOR_SETTING}=0` : 'allow unprivileged user namespaces, or run as root';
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
