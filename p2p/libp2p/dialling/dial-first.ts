/**
 * Dials a peer's addresses concurrently, as in RFC 8305 ("Happy Eyeballs"). Each attempt starts shortly after the
 * previous one, or as soon as that fails, and the first connection wins. libp2p's own queue tries addresses in sequence
 * for six seconds each, so one that drops packets (VPN, WSL, VirtualBox) blocks all the rest.
 *
 *     first   ──────────────── no answer ─ ─ ─ ✕ aborted
 *     second     ─── refused
 *     third          ──────── connected
 */
import { setTimeout as delay } from 'node:timers/promises';
import type { Connection } from '@libp2p/interface';
import type { Multiaddr } from '@multiformats/multiaddr';
import { ADDRESS_HEAD_START_MS } from '../limits.ts';

export type DialAddress = (address: Multiaddr, signal: AbortSignal) => Promise<Connection>;

/** The failure of one of several addresses. */
export class AddressError extends Error {
  override readonly name = 'AddressError';
  readonly address: Multiaddr;
  /** The attempt was still waiting when the dial was aborted. */
  readonly isAborted: boolean;

  constructor(address: Multiaddr, cause: unknown, isAborted = false) {
    super(`${address.toString()} failed`, { cause });
    this.address = address;
    this.isAborted = isAborted;
  }
}

/** @throws AggregateError of one `AddressError` for each address. */
export async function dialFirst(
  addresses: readonly Multiaddr[],
  dial: DialAddress,
  signal: AbortSignal,
): Promise<Connection> {
  // Each attempt gets its own controller, because libp2p closes a connection whenever its dial signal aborts, even
  // later.
  const pending = new Set<AbortController>();
  const giveUp = (): void => {
    for (const one of pending) one.abort();
  };
  const tryOne = async (address: Multiaddr): Promise<Connection> => {
    const own = new AbortController();
    if (signal.aborted) own.abort();
    pending.add(own);
    try {
      return await dial(address, own.signal);
    } catch (error) {
      throw new AddressError(address, error, own.signal.aborted);
    } finally {
      pending.delete(own);
    }
  };
  signal.addEventListener('abort', giveUp);
  try {
    const attempts = await beginEach(addresses, tryOne);
    const first = await Promise.any(attempts);
    for (const attempt of attempts)
      attempt.then(
        (other) => other === first || other.abort(new Error('another address was faster')),
        () => undefined,
      );
    return first;
  } finally {
    signal.removeEventListener('abort', giveUp);
    giveUp();
  }
}

/** Starts staggered attempts until one connects. */
async function beginEach(
  addresses: readonly Multiaddr[],
  tryOne: (address: Multiaddr) => Promise<Connection>,
): Promise<readonly Promise<Connection>[]> {
  const attempts: Promise<Connection>[] = [];
  for (const address of addresses) {
    const latest = tryOne(address);
    attempts.push(latest);
    const outcomes = [latest, Promise.any(attempts)].map((one) => one.then(() => true).catch(() => false));
    if (await Promise.race([...outcomes, delay(ADDRESS_HEAD_START_MS, false, { ref: false })])) break;
  }
  return attempts;
}
