/**
 * Finds the maker of an invite: where the invite says, or where it has moved since. The invite lives
 * for a day, in which a laptop changes its network, and a port may be taken at a restart.
 *
 *     its own addresses ─── no answer ─ ─ ─
 *         mDNS ────────────── its answer ─── dialled
 *         other members ───── told by one ── dialled
 */
import { setTimeout as delay } from 'node:timers/promises';
import type { Connection } from '@libp2p/interface';
import type { Multiaddr } from '@multiformats/multiaddr';
import type { MemberId } from '../types.ts';
import { memberMultiaddrs, memberOf, parseAddress } from './addresses.ts';
import { outcomeOf } from './dial-failure.ts';
import type { DialOutcome } from './dial-failure.ts';
import { dialFirst } from './dial-first.ts';
import type { DialAddress } from './dial-first.ts';
import type { Invite } from './invite.ts';
import type { NetLog } from './log.ts';
import { Mdns } from './mdns.ts';
import { teamTags } from './team-tag.ts';
import { askWhereabouts } from './whereabouts.ts';

export interface SearchInit {
  readonly invite: Invite;
  readonly self: MemberId;
  readonly dial: DialAddress;
  readonly mdns: boolean;
  readonly log: NetLog;
}

/** The addresses of an invite are good as a rule, and nobody else needs to be asked. */
const HEAD_START_MS = 1_000;
const TRIES_MAX = 6;
const AGAIN_AFTER_MS = 500;
/** Somebody took the connection, and ended it before it was of use. */
const MAY_BE_BUSY: readonly DialOutcome[] = ['not-ringleaf', 'timed-out', 'failed'];
/** Members answer to mDNS within a second. */
const MDNS_WAIT_MS = 5_000;

/** @throws AggregateError of the dials of the inviter, when every way failed. */
export async function findInviter(init: SearchInit, signal: AbortSignal): Promise<Connection> {
  const { invite, dial } = init;
  const over = new AbortController();
  const until = AbortSignal.any([signal, over.signal]);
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
  try {
    return await Promise.any([direct, elsewhere(heardByMdns), elsewhere(toldByOthers)]);
  } catch {
    throw new AggregateError(failures, 'No address of the inviter answered.');
  } finally {
    over.abort();
  }
}

/**
 * A machine with much to do may need longer for a handshake than it gives a stranger, and then hangs up.
 * @throws what the last try threw, or the first one that shows that nobody is there.
 */
async function untilAnswered(dial: () => Promise<Connection>, signal: AbortSignal): Promise<Connection> {
  for (let tries = 1; ; tries += 1) {
    try {
      return await dial();
    } catch (error) {
      if (tries === TRIES_MAX || !MAY_BE_BUSY.includes(outcomeOf(error))) throw error;
    }
    await delay(AGAIN_AFTER_MS, undefined, { signal, ref: false });
  }
}

async function heardByMdns({ invite, mdns, log }: SearchInit, signal: AbortSignal): Promise<readonly string[]> {
  if (!mdns) throw new Error('mDNS is off');
  const { promise, resolve, reject } = Promise.withResolvers<readonly string[]>();
  const ear = new Mdns({
    service: teamTags(invite.teamId).mdnsService,
    log,
    addresses: () => [],
    onFound: (member, addresses) => {
      if (member === invite.inviter) resolve(addresses);
    },
  });
  const limit = AbortSignal.any([signal, AbortSignal.timeout(MDNS_WAIT_MS)]);
  limit.addEventListener('abort', () => reject(new Error('not heard by mDNS')));
  try {
    return await promise;
  } finally {
    ear.stop();
  }
}

/** Each of the members whose addresses the invite names beside those of its maker. */
async function toldByOthers({ invite, self, dial }: SearchInit, signal: AbortSignal): Promise<readonly string[]> {
  const others = new Map<MemberId, Multiaddr[]>();
  for (const address of invite.addresses.flatMap((text) => parseAddress(text) ?? [])) {
    const member = memberOf(address);
    if (member !== undefined && member !== invite.inviter) others.set(member, [...(others.get(member) ?? []), address]);
  }
  return Promise.any(
    [...others.values()].map(async (addresses) => {
      const connection = await dialFirst(addresses, dial, signal);
      return askWhereabouts(connection, { teamId: invite.teamId, self, member: invite.inviter }, signal);
    }),
  );
}
