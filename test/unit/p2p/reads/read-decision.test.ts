import assert from 'node:assert/strict';
import { test } from 'node:test';
import { getPolicy } from '../../../../p2p/kernel/get-policies.ts';
import type { ReadTerms } from '../../../../p2p/reads/get-request.ts';
import type { ReadDecision, ReadProgress, ReadReplies } from '../../../../p2p/reads/read-decision.ts';
import { conclusiveOwnerCount, decideRead } from '../../../../p2p/reads/read-decision.ts';

type State = ReadReplies & ReadProgress & ReadTerms;
type Change = Partial<State>;

/** N = 3 and R = W = 2. All owners have replied that they lack the key. Each row lists its differences. */
const BASE: State = {
  needed: 2,
  overlap: 2,
  quorum: 'met',
  ownerCount: 3,
  evidence: 3,
  mayMissLostWrite: false,
  mayMissOtherRing: false,
  searched: [],
  isCheckingRings: false,
  hasValue: false,
  contentWithStrays: 'nothing',
  hasUnfetchedObject: false,
  hasPeerReply: true,
  hasRefusal: false,
  isLocalEnough: false,
  ownerWait: 'not-started',
  localCheck: 'done',
  search: 'not-started',
  isHedged: false,
  isTimedOut: false,
  awaitsLocalDisk: false,
  awaitsLiveOwner: false,
  awaitsRequiredOwner: false,
  awaitsRemoteOwner: false,
  awaitsFresherCopy: false,
  allOwnersReplied: true,
  allOwnersCaughtUp: true,
  hasStandbys: false,
  mayMissOwnWrite: false,
  mayFindSloppyWrite: false,
  mayRetry: false,
  sloppy: true,
  acceptsStale: false,
  policy: getPolicy('default'),
  w: 'quorum',
};

/** This many owners have replied. Empty fallbacks complete the quorum. */
const owners = (count: number): Change => ({ ownerCount: count, evidence: count, allOwnersReplied: false });
const value: Change = { hasValue: true, contentWithStrays: 'value' };
const strayValue: Change = { contentWithStrays: 'value' };
const tombstone: Change = { contentWithStrays: 'tombstone' };
const ownerPending: Change = { awaitsLiveOwner: true, awaitsRequiredOwner: true, awaitsRemoteOwner: true };
const ownerSkippable: Change = { ...ownerPending, awaitsRequiredOwner: false, allOwnersReplied: true };
const diskPending: Change = { awaitsLocalDisk: true };
const belowR: Change = { ...owners(1), quorum: 'impossible' };
const hedged: Change = { isHedged: true };
const waited: Change = { isHedged: true, ownerWait: 'done' };
const unchecked: Change = { localCheck: 'not-started' };
const searched: Change = { search: 'done' };
const timedOut: Change = { isTimedOut: true };
const standbys: Change = { hasStandbys: true };
const stale: Change = { acceptsStale: true };
const thorough: Change = { policy: getPolicy('default-thorough') };
const available: Change = { policy: getPolicy('available') };

function decide(changes: readonly Change[]): ReadDecision {
  const state = changes.reduce<State>((all, change) => ({ ...all, ...change }), BASE);
  return decideRead(state, state, state);
}

function assertTable(
  rows: readonly (readonly [name: string, changes: readonly Change[], expected: ReadDecision])[],
): void {
  assert.deepEqual(
    rows.map(([name, changes]) => `${name}: ${decide(changes)}`),
    rows.map(([name, , expected]) => `${name}: ${expected}`),
  );
}

test('QP-101 a value is returned after R replies', () => {
  assertTable([
    ['one reply', [value, owners(1), { quorum: 'pending' }], 'wait'],
    ['two owners', [value, owners(2), ownerPending], 'found'],
    ['an owner and a fallback', [value, owners(1)], 'found'],
    ['the same, while a live owner is pending', [value, owners(1), ownerPending], 'wait'],
    ['the same, after the hedge delay', [value, owners(1), ownerPending, hedged], 'found'],
    ['a standby that may lag', [value, { awaitsFresherCopy: true }], 'wait-for-owners'],
    ['the same, after the wait', [value, { awaitsFresherCopy: true }, waited], 'found'],
    ['thorough, while an owner is pending', [value, thorough, owners(2), ownerPending, waited], 'wait-for-owners'],
    ['thorough, with all owners', [value, thorough], 'found-with-strays'],
  ]);
});

test('QP-100 "not found" waits for every copy within reach', () => {
  assertTable([
    ['all owners lack the key', [], 'not-found'],
    ['the key was deleted', [tombstone], 'not-found'],
    ['a live owner is pending', [owners(2), ownerPending], 'wait-for-owners'],
    ['the same, after the wait', [owners(2), ownerPending, waited], 'search-others'],
    ['a slow owner may be skipped', [owners(2), ownerSkippable], 'not-found'],
    ['a slow owner is needed as evidence', [owners(1), ownerSkippable, hedged], 'wait-for-owners'],
    ['an object is being fetched', [{ hasUnfetchedObject: true }], 'wait'],
    ['the local disk is pending', [diskPending], 'wait'],
    ['the local disk has stalled', [diskPending, hedged], 'not-found'],
    ['this device was not a target', [unchecked], 'check-local'],
    ['an owner has just returned', [{ allOwnersCaughtUp: false }], 'search-others'],
    ['an owner is offline', [owners(2)], 'search-others'],
    ['the search is running', [owners(2), { search: 'running' }], 'search-others'],
    ['the search found nothing', [owners(2), searched], 'not-found'],
    ['the search found a value', [owners(1), searched, strayValue], 'found-with-strays'],
  ]);
});

test('QP-104 "not found" needs replies that overlap every write quorum', () => {
  assertTable([
    ['an owner and an empty fallback', [searched, owners(1)], 'no-quorum'],
    ['an owner and a fallback with a tombstone', [searched, owners(1), tombstone, { evidence: 2 }], 'no-quorum'],
    ['three of five owners, W = 2', [searched, owners(3), { overlap: 4 }], 'no-quorum'],
    ['four of five owners, W = 2', [searched, owners(4), { overlap: 4 }], 'not-found'],
    ['a store was lost', [searched, owners(2), { mayMissLostWrite: true }], 'no-quorum'],
    ['R = 1, an owner', [searched, owners(1), { needed: 1 }], 'not-found'],
    ['R = 1, an empty fallback', [searched, owners(0), { needed: 1 }], 'no-quorum'],
    ['available, R owners', [searched, owners(2), { overlap: 3 }, available], 'not-found'],
    ['available, fewer owners', [searched, owners(1), available], 'no-quorum'],
  ]);
});

test('QP-107 a get without a quorum waits, retries or fails', () => {
  assertTable([
    ['no reply is pending', [belowR, value], 'no-quorum'],
    ['the local disk is pending', [belowR, diskPending], 'wait'],
    ['a live owner is pending', [belowR, ownerPending], 'wait'],
    ['the same, after the hedge delay', [belowR, ownerPending, hedged], 'wait-for-owners'],
    ['the same, after the wait', [belowR, ownerPending, waited], 'no-quorum'],
    ['the same, after the timeout', [belowR, ownerPending, timedOut], 'no-quorum'],
    ['a suspected owner is pending', [belowR, { awaitsRemoteOwner: true }], 'wait-for-owners'],
    ['the ring has changed', [belowR, stale, value, { mayRetry: true }], 'retry'],
  ]);
});

test('QP-101 a caller may accept a stale copy without a quorum', () => {
  assertTable([
    ['a peer has a value', [belowR, stale, value], 'found-with-strays'],
    ['only this device replied', [belowR, stale, value, { hasPeerReply: false }], 'no-quorum'],
    ['a peer has a tombstone', [belowR, stale, tombstone], 'no-quorum'],
    ['the same, thorough', [belowR, stale, tombstone, thorough], 'not-found'],
    ['a peer has nothing, thorough', [belowR, stale, thorough], 'no-quorum'],
    ['an owner refused', [belowR, stale, { hasRefusal: true }], 'search-others'],
    ['this device may be a standby', [belowR, stale, standbys, unchecked], 'check-local'],
    ['a peer may be a standby', [belowR, stale, standbys], 'search-others'],
    ['a standby has a value', [belowR, stale, standbys, searched, strayValue], 'found-with-strays'],
    ['no time is left to search', [belowR, stale, standbys, unchecked, timedOut], 'no-quorum'],
    ['the local store suffices', [belowR, stale, { isLocalEnough: true }], 'not-found'],
    ['the same, without acceptsStale', [belowR, { isLocalEnough: true }], 'no-quorum'],
  ]);
});

test('QP-6 a get first queries exactly the owners that decide it', () => {
  for (const needed of [1, 2, 3])
    for (const overlap of [1, 2, 3, 4]) {
      const count = conclusiveOwnerCount(needed, overlap);
      const state = [value, ownerPending, { needed, overlap }];
      assertTable([
        [`R = ${needed}, overlap ${overlap}`, [...state, owners(count)], 'found'],
        ['one owner fewer', [...state, owners(count - 1)], 'wait'],
      ]);
    }
});

test('TR-41 a doubt about another ring asks further members, and never fails', () => {
  const doubt: Change = { ...owners(2), ...value, mayMissOtherRing: true };
  const checking: Change = { ...doubt, isCheckingRings: true };
  assertTable([
    ['an answer in doubt', [doubt], 'check-rings'],
    ['a value that arrives after a search', [value, searched, { searched: ['eve'] }], 'check-rings'],
    ['an owner has yet to reply', [checking, ownerPending], 'wait'],
    ['that owner is late', [checking, ownerPending, hedged], 'search-others'],
    ['the search has ended', [checking, searched], 'found-with-strays'],
    ['the time is up', [checking, ownerPending, timedOut], 'found-with-strays'],
  ]);
});
