/**
 * Finds the inviter, at the invite's addresses or wherever it has moved since. An invite is valid for a day, during
 * which a laptop may change networks or restart on another port.
 *
 *     invite's addresses ─── no answer ─ ─ ─
 *         mDNS ────────────── response ─── dial
 *         other members ───── lookup ───── dial
 *         relays ──────────── pass ─────── circuit
 */
import { setTimeout as delay } from 'node:timers/promises';
import type { Connection } from '@libp2p/interface';
import type { Multiaddr } from '@multiformats/multiaddr';
import type { MemberId } from '../../types.ts';
import { memberMultiaddrs, memberOf, parseAddress } from '../dialling/addresses.ts';
import { classifyDialFailure } from '../dialling/dial-failure.ts';
import type { DialOutcome } from '../dialling/facts.ts';
import { dialFirst } from '../dialling/dial-first.ts';
import type { DialAddress } from '../dialling/dial-first.ts';
import type { Invite } from './invite.ts';
import type { NetLog } from '../log.ts';
import { Mdns } from '../discovery/mdns.ts';
import { circuitAddress, relayOf } from '../relay/circuit-addresses.ts';
import { requestPass } from '../relay/guest-pass.ts';
import { teamTags } from '../team-tag.ts';
import { lookUpAddresses } from './address-lookup.ts';

export interface SearchInit {
  readonly invite: Invite;
  readonly self: MemberId;
  readonly dial: DialAddress;
  /** The components of the node that `dial` belongs to. */
  readonly components: object;
  readonly mdns: boolean;
  readonly log: NetLog;
}

/** Delay before trying other ways to find the inviter. The invite's own addresses usually work. */
const HEAD_START_MS = 1_000;
const TRIES_MAX = 6;
const AGAIN_AFTER_MS = 500;
/** Outcomes in which the peer may have accepted the connection and then dropped it. */
const MAY_BE_BUSY: readonly DialOutcome[] = ['not-ringleaf', 'silent', 'timed-out', 'failed'];
/** Members respond to mDNS queries within a second. */
const MDNS_WAIT_MS = 5_000;

/** The inviter told a relay that the invite is not valid. */
export class PassRefusedError extends Error {}

/** @throws PassRefusedError, or an AggregateError of the failed dials if every method failed. */
export async function findInviter(init: SearchInit, signal: AbortSignal): Promise<Connection> {
  const { invite, dial } = init;
  const finished = new AbortController();
  const until = AbortSignal.any([signal, finished.signal]);
  const failures: unknown[] = [];
  const dialAt = (addresses: readonly string[]): Promise<Connection> =>
    dialFirst(memberMultiaddrs(invite.inviter, addresses), dial, until).catch((error: unknown) => {
      failures.unshift(error);
      throw error;
    });
  const direct = untilAnswered(() => dialAt(invite.addresses), until);
  const failed = new Promise<void>((resolve) => void direct.catch(() => resolve()));
  const isSlow = Promise.race([failed, delay(HEAD_START_MS, undefined, { signal: until, ref: false })]);
  const elsewhere = async (
    search: (init: SearchInit, signal: AbortSignal) => Promise<readonly string[]>,
  ): Promise<Connection> => {
    await isSlow;
    until.throwIfAborted();
    return dialAt(await search(init, until));
  };
  const refusal = Promise.withResolvers<never>();
  const relayed = isSlow.then(() => dialThroughRelays(init, until, () => refusal.reject(new PassRefusedError())));
  try {
    const found = Promise.any([direct, elsewhere(findByMdns), elsewhere(findThroughMembers), relayed]);
    return await Promise.race([found, refusal.promise]);
  } catch (error) {
    if (error instanceof PassRefusedError) throw error;
    throw new AggregateError(failures, 'No address of the inviter answered.');
  } finally {
    finished.abort();
  }
}

/**
 * Retries the dial, because a busy machine may exceed its own handshake timeout and hang up.
 * @throws The last error, or the first that shows that nothing is listening.
 */
async function untilAnswered(dial: () => Promise<Connection>, signal: AbortSignal): Promise<Connection> {
  for (let tries = 1; ; tries += 1) {
    try {
      return await dial();
    } catch (error) {
      if (tries === TRIES_MAX || !MAY_BE_BUSY.includes(classifyDialFailure(error))) throw error;
    }
    await delay(AGAIN_AFTER_MS, undefined, { signal, ref: false });
  }
}

async function findByMdns({ invite, mdns, log }: SearchInit, signal: AbortSignal): Promise<readonly string[]> {
  if (!mdns) throw new Error('mDNS is off');
  const { promise, resolve, reject } = Promise.withResolvers<readonly string[]>();
  const listener = new Mdns({
    service: teamTags(invite.teamId).mdnsService,
    log,
    // An idle team seldom responds, so only another query makes up for a lost packet.
    queryEveryMs: AGAIN_AFTER_MS,
    addresses: () => [],
    onFound: (member, addresses) => {
      if (member === invite.inviter) resolve(addresses);
    },
  });
  const limit = AbortSignal.any([signal, AbortSignal.timeout(MDNS_WAIT_MS)]);
  limit.addEventListener('abort', () => reject(new Error('not found by mDNS')));
  try {
    return await promise;
  } finally {
    listener.stop();
  }
}

/** Queries the other members listed in the invite for the inviter's addresses. */
async function findThroughMembers({ invite, self, dial }: SearchInit, signal: AbortSignal): Promise<readonly string[]> {
  return Promise.any(
    othersIn(invite, 'direct').map(async (addresses) => {
      const connection = await dialFirst(addresses, dial, signal);
      return lookUpAddresses(connection, { teamId: invite.teamId, self, member: invite.inviter }, signal);
    }),
  );
}

/** Asks the relays listed in the invite for a circuit to the inviter. */
async function dialThroughRelays(
  { invite, self, dial, components }: SearchInit,
  signal: AbortSignal,
  onRefused: () => void,
): Promise<Connection> {
  return Promise.any(
    othersIn(invite, 'relay').map(async (addresses) => {
      const { openCircuitTransport } = await import('../relay/circuits.ts');
      const toRelay = await untilAnswered(() => dialFirst(addresses, dial, signal), signal);
      const transport = await openCircuitTransport(components, () => toRelay);
      const verdict = await requestPass(toRelay, invite, self, signal);
      if (verdict === 'refused') onRefused();
      if (verdict !== 'granted') throw new Error(`the relay answered: ${verdict}`);
      return dialFirst([circuitAddress(toRelay, invite.inviter)], transport.dial, signal);
    }),
  );
}

/** The invite's addresses of members other than the inviter, grouped by member. */
function othersIn(invite: Invite, kind: 'direct' | 'relay'): readonly (readonly Multiaddr[])[] {
  const others = new Map<MemberId, Multiaddr[]>();
  for (const address of invite.addresses.flatMap((text) => parseAddress(text) ?? [])) {
    const member = memberOf(address);
    if (member === undefined || member === invite.inviter || (relayOf(address) === member) !== (kind === 'relay'))
      continue;
    others.set(member, [
      ...(others.get(member) ?? []),
      kind === 'relay' ? address.decapsulate('/p2p-circuit') : address,
    ]);
  }
  return [...others.values()];
}
