/**
 * Dials the addresses of one peer side by side, as RFC 8305 ("Happy Eyeballs") has it: the next one
 * begins a moment after the last, or at once when that fails, and the first connection counts.
 * libp2p's own queue takes one after another, six seconds each, so an address that drops packets (of
 * a VPN, of WSL, of VirtualBox) hides all that stand behind it.
 *
 *     first   ──────────────── no answer ─ ─ ─ ✕ given up
 *     second     ─── refused
 *     third          ──────── connected
 */
import { setTimeout as delay } from 'node:timers/promises';
import type { Connection } from '@libp2p/interface';
import type { Multiaddr } from '@multiformats/multiaddr';
import { ADDRESS_HEAD_START_MS } from './limits.ts';

export type DialAddress = (address: Multiaddr, signal: AbortSignal) => Promise<Connection>;

/** Why one of several addresses led nowhere. */
export class AddressError extends Error {
  override readonly name = 'AddressError';
  readonly address: Multiaddr;

  constructor(address: Multiaddr, cause: unknown) {
    super(`${address.toString()} failed`, { cause });
    this.address = address;
  }
}

/** @throws AggregateError of one `AddressError` for each address. */
export async function dialFirst(
  addresses: readonly Multiaddr[],
  dial: DialAddress,
  signal: AbortSignal,
): Promise<Connection> {
  // One each: libp2p closes a connection when the signal that it was dialled with ends, however late.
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
      throw new AddressError(address, error);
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

/** Until one of them is connected. */
async function beginEach(
  addresses: readonly Multiaddr[],
  tryOne: (address: Multiaddr) => Promise<Connection>,
): Promise<readonly Promise<Connection>[]> {
  const attempts: Promise<Connection>[] = [];
  for (const address of addresses) {
    const latest = tryOne(address);
    attempts.push(latest);
    const isOver = latest.then(
      () => true,
      () => false,
    );
    const isConnected = Promise.any(attempts).then(
      () => true,
      () => false,
    );
    if (await Promise.race([isOver, isConnected, delay(ADDRESS_HEAD_START_MS, false, { ref: false })])) break;
  }
  return attempts;
}
