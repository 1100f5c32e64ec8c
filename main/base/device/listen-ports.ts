/**
 * Keeps a member's listening port stable across restarts. Peers know the member by the address in its signed record, so
 * `tcp/0` reuses that port. If another program holds it, a new port is chosen and the record is updated.
 */
import { randomInt } from 'node:crypto';
import { createServer } from 'node:net';
import { ApiError } from '../../contract/api-error.ts';
import { t } from '../../shared/messages/membership.ts';
import { codeOf } from '../disk/local-file.ts';
import { withoutPeer } from '../formats/multiaddr.ts';

const LISTEN = /^\/(ip4|ip6)\/([^/]+)\/tcp\/(\d+)$/;
/**
 * Below the ephemeral range (from 32,768 on Linux, 49,152 elsewhere), where an outgoing connection could hold the port
 * at the next start.
 */
const OWN_PORTS = { first: 20_000, last: 32_767 } as const;
const PICKS_MAX = 16;
const WILDCARDS: readonly string[] = ['0.0.0.0', '::'];

export interface ListenPlan {
  /** Multiaddrs to listen on. */
  readonly listen: readonly string[];
  /** Previously used ports that another program now holds. */
  readonly lost: readonly number[];
}

/** @param recorded The addresses that this member last advertised. Empty on first start. */
export async function planListening(listen: readonly string[], recorded: readonly string[]): Promise<ListenPlan> {
  const planned: string[] = [];
  const lost = new Set<number>();
  let lastPort: number | undefined;
  for (const address of listen) {
    const [, family = '', host = '', port] = LISTEN.exec(address) ?? [];
    if (port !== '0') {
      planned.push(address);
      continue;
    }
    const isUnplanned = (one: number): boolean => !planned.includes(at(family, host, one));
    const known = portsIn(recorded, family, host).find(isUnplanned);
    // IPv6 shares the port of IPv4, so that one firewall rule covers both.
    const shared = host === '::' && lastPort !== undefined && isUnplanned(lastPort) ? lastPort : undefined;
    lastPort = await stablePort(host, known ?? shared);
    // If no port works, the host is unavailable, as `::` is on a system without IPv6.
    if (known !== undefined && lastPort !== known && lastPort !== 0) lost.add(known);
    planned.push(at(family, host, lastPort));
  }
  return { listen: planned, lost: [...lost] };
}

/**
 * Checks that explicitly configured ports are free. Peers expect the device there, so there is no fallback.
 * @throws ApiError `CANNOT_LISTEN`.
 */
export async function assertCanListen(listen: readonly string[]): Promise<void> {
  for (const address of listen) {
    const [, , host, port] = LISTEN.exec(address) ?? [];
    const obstacle = host === undefined || port === '0' ? undefined : await listenError(host, Number(port));
    if (obstacle === undefined) continue;
    const isInUse = codeOf(obstacle) === 'EADDRINUSE';
    throw new ApiError(
      'CANNOT_LISTEN',
      isInUse ? t.phrase('portInUse', { address }) : t.phrase('cannotListen', { address, reason: obstacle.message }),
    );
  }
}

/** Returns the known port if it is free, otherwise a random one from `OWN_PORTS`, or 0 to let the system choose. */
export async function stablePort(host: string, known: number | undefined): Promise<number> {
  if (known !== undefined && (await canListen(host, known))) return known;
  for (let picks = 0; picks < PICKS_MAX; picks += 1) {
    const port = randomInt(OWN_PORTS.first, OWN_PORTS.last + 1);
    if (await canListen(host, port)) return port;
  }
  return 0;
}

async function canListen(host: string, port: number): Promise<boolean> {
  return (await listenError(host, port)) === undefined;
}

/** Tries to listen, and resolves with the error if that fails. */
function listenError(host: string, port: number): Promise<Error | undefined> {
  return new Promise((resolve) => {
    const server = createServer();
    server.once('error', resolve);
    server.listen({ host, port, exclusive: true, ipv6Only: host.includes(':') }, () =>
      server.close(() => resolve(undefined)),
    );
  });
}

function portsIn(recorded: readonly string[], family: string, host: string): readonly number[] {
  const ports = recorded.flatMap((address) => {
    const [, kind, place, port] = LISTEN.exec(withoutPeer(address)) ?? [];
    return kind === family && (WILDCARDS.includes(host) || place === host) ? [Number(port)] : [];
  });
  return [...new Set(ports)];
}

function at(family: string, host: string, port: number): string {
  return `/${family}/${host}/tcp/${port}`;
}
