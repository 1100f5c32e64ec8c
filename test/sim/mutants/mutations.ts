/** Implements the defects of `mutants.ts` by altering effects, events, messages and nodes. */
import { difference } from '../../../p2p/causality/causal-context.ts';
import { EMPTY_OBJECT } from '../../../p2p/causality/key-object.ts';
import { clockHash, decodeObject, decodeSibling, encodeObject } from '../../../p2p/causality/object-codec.ts';
import type { KeyObject } from '../../../p2p/causality/sibling.ts';
import { OWNERSHIP_ROW } from '../../../p2p/handoff/partition-fetcher.ts';
import type { Effect, Event } from '../../../p2p/kernel/events.ts';
import { wait } from '../../../p2p/kernel/task.ts';
import type { SafetySnapshot } from '../../../p2p/handoff/safety.ts';
import type { Node } from '../../../p2p/node/node.ts';
import type { Mutation } from '../../../p2p/ports.ts';
import type { Copy } from '../../../p2p/types.ts';
import type { Message } from '../../../p2p/wire/message.ts';
import type { PutCommand } from './tamper.ts';

const TEAM = ['ada', 'ben', 'cleo'];

function changeObjects(effect: Effect, change: (object: KeyObject) => KeyObject): Effect {
  if (effect.kind !== 'commit') return effect;
  const batch = effect.batch.map((mutation) =>
    mutation.kind === 'object' ? { ...mutation, object: changed(mutation.object, change) } : mutation,
  );
  return { ...effect, batch };
}

function changed(bytes: Uint8Array, change: (object: KeyObject) => KeyObject): Uint8Array {
  return encodeObject(change(decodeObject(bytes)));
}

/** Alters the objects that a replica is asked to store, singly or in a group. */
function changeCopies(message: Message, change: (object: KeyObject) => KeyObject): Message {
  if (message.kind === 'replicate') return { ...message, object: changed(message.object, change) };
  if (message.kind !== 'replicate-group') return message;
  return { ...message, copies: message.copies.map((copy) => ({ ...copy, object: changed(copy.object, change) })) };
}

function onlyLast(object: KeyObject): KeyObject {
  return { ...object, siblings: object.siblings.slice(-1) };
}

/** Defect: a merge drops one edit. */
export function dropsAnEdit(put: PutCommand): PutCommand {
  const text = new TextDecoder().decode(put.value);
  return { ...put, value: new TextEncoder().encode(text.replace(/edited by \S+/, '')) };
}

export function replacesNothing({ context: _context, ...put }: PutCommand): PutCommand {
  return put;
}

/** Defect: each member gives its auto-merge a different id and text, so concurrent merges conflict. */
export function namesItsMerge(put: PutCommand, member: string): PutCommand {
  return {
    ...put,
    writeId: `merged-${member.padEnd(23, '-')}${put.writeId?.slice(-20)}`,
    value: new TextEncoder().encode(`${new TextDecoder().decode(put.value)}\n\nmerged by ${member}`),
  };
}

export function keepOwnSibling(effect: Effect): Effect {
  return changeObjects(effect, onlyLast);
}

export function onlyLastObject(message: Message): Message {
  return changeCopies(message, onlyLast);
}

/** Defect: a write remembers only one of the write ids that it replaced. */
export function remembersOne(effect: Effect): Effect {
  const cut = ({ replaced, ...sibling }: KeyObject['siblings'][number]) => ({
    ...sibling,
    ...(replaced && { replaced: replaced.slice(-1) }),
  });
  return changeObjects(effect, (object) => ({ ...object, siblings: object.siblings.map(cut) }));
}

/** Defect: a key whose siblings are all deletions is stored as if it had never existed. */
export function dropDeletions(effect: Effect): Effect {
  return changeObjects(effect, (object) =>
    object.siblings.every(({ value }) => value === undefined) ? EMPTY_OBJECT : object,
  );
}

export function pruneContext(message: Message): Message {
  const prune = (object: KeyObject): KeyObject => {
    const upper = new Map<string, number>();
    for (const { dot } of object.siblings) upper.set(dot.actor, Math.max(dot.counter, upper.get(dot.actor) ?? 0));
    return { ...object, context: difference(object.context, difference(object.context, { upper, except: [] })) };
  };
  return changeCopies(message, prune);
}

/** Defect: a read reply's context claims slightly higher counters than it has seen. */
export function claimAll(message: Message): Message {
  const claim = (object: KeyObject): KeyObject => {
    const upper = new Map([...object.context.upper].map(([actor, counter]) => [actor, counter + 2]));
    return { ...object, context: { ...object.context, upper } };
  };
  if (message.kind === 'read-reply') return { ...message, object: message.object && changed(message.object, claim) };
  if (message.kind !== 'read-group-reply') return message;
  const copies = message.copies.map((copy) => ({ ...copy, object: copy.object && changed(copy.object, claim) }));
  return { ...message, copies };
}

export function mergedAcrossKeys(message: Message): Message {
  if (message.kind === 'replicate-group')
    return { ...message, copies: message.copies.map((copy) => ({ ...copy, key: 'k1' })) };
  return message.kind === 'replicate' && message.key !== 'k1' ? { ...message, key: 'k1' } : message;
}

export function arrivalTimes(): (message: Message) => Message {
  let arrivals = 0;
  return (message) => {
    arrivals += 1;
    const retime = (object: KeyObject): KeyObject => ({
      ...object,
      siblings: object.siblings.map((sibling) => ({ ...sibling, stamp: 2 ** 50 + arrivals })),
    });
    return changeCopies(message, retime);
  };
}

export function boast(effect: Effect): Effect {
  if (effect.kind !== 'reply' || effect.outcome.kind !== 'written') return effect;
  const { outcome } = effect;
  const copies = withMissing(outcome.copies);
  return { ...effect, outcome: { ...outcome, copies, acks: outcome.acks + copies.length - outcome.copies.length } };
}

export function boastLater(effect: Effect): Effect {
  if (effect.kind !== 'notify' || effect.notice.kind !== 'copies') return effect;
  return { ...effect, notice: { ...effect.notice, copies: withMissing(effect.notice.copies) } };
}

function withMissing(copies: readonly Copy[]): readonly Copy[] {
  const missing = TEAM.find((name) => !copies.some(({ member }) => member === name));
  return missing === undefined ? copies : [...copies, { member: missing, role: 'primary', durable: true }];
}

export function asPrimaries(effect: Effect): Effect {
  if (effect.kind !== 'reply' || effect.outcome.kind !== 'written') return effect;
  const copies = effect.outcome.copies.map((copy): Copy => ({ ...copy, role: 'primary' }));
  return { ...effect, outcome: { ...effect.outcome, copies } };
}

/** Defect: the ledger of partitions to fetch is reported as committed but never stored. */
export function keepsNoLedger(effect: Effect): Effect {
  if (effect.kind !== 'commit') return effect;
  return {
    ...effect,
    batch: effect.batch.filter((mutation) => mutation.kind !== 'meta' || mutation.name !== OWNERSHIP_ROW),
  };
}

export function refuseAsDone(event: Event): Event {
  return event.kind === 'store-failed' && event.failure === 'read-only'
    ? { kind: 'committed', token: event.token }
    : event;
}

export function isUnaware(event: Event): Event | undefined {
  return event.kind === 'rows-lost' ? undefined : event;
}

export function takeForDamage(event: Event): Event {
  return event.kind === 'store-failed' && event.failure === 'transient' ? { ...event, failure: 'damaged' } : event;
}

export function forgetContext(event: Event): Event {
  if (event.kind !== 'client' || event.command.kind !== 'put') return event;
  const { context: _, ...command } = event.command;
  return { ...event, command };
}

export function isFromDisk(event: Event): Event {
  if (event.kind === 'answered' && event.answer.kind === 'objects')
    return { ...event, answer: { ...event.answer, objects: event.answer.objects.map(() => 'absent' as const) } };
  return event.kind === 'read' ? { ...event, object: undefined } : event;
}

export function blindScrub(event: Event): Event {
  if (event.kind !== 'answered' || event.answer.kind !== 'scan') return event;
  return { ...event, answer: { ...event.answer, damaged: [], unlisted: [], miscounted: [] } };
}

/** Drops every `every`th matching event. */
export function everySo(every: number, matches: (event: Event) => boolean): (event: Event) => Event | undefined {
  let count = 0;
  return (event) => {
    if (!matches(event)) return event;
    count += 1;
    return count % every === 0 ? undefined : event;
  };
}

/** Defect: gossip deltas and heartbeats carry no member records. */
export function withoutRecords(message: Message): Message {
  if (message.kind === 'gossip-delta') return { ...message, records: [] };
  return message.kind === 'heartbeat' ? { ...message, record: undefined } : message;
}

export function dropsReplyRows(message: Message): Message {
  return message.kind === 'list-reply' ? { ...message, entries: [] } : message;
}

/** Defect: all Merkle tree requests fail. */
export function neverExchanges({ core }: Node): void {
  const request = core.kernel.request.bind(core.kernel);
  core.kernel.request = (to, lane, message, done) => {
    if (!message.kind.startsWith('tree-')) return request(to, lane, message, done);
    core.kernel.after(0, () => done(undefined, false));
    return 0;
  };
}

/** Defect: a hint counts as received once it is sent. */
export function keepsHintsUnsafely({ core }: Node): void {
  const request = core.kernel.request.bind(core.kernel);
  core.kernel.request = (to, lane, message, done) => {
    if (lane !== 'bulk' || message.kind !== 'replicate') return request(to, lane, message, done);
    const id = request(to, lane, message, () => undefined);
    core.kernel.after(0, () => {
      core.kernel.forget(id);
      done({ kind: 'replicate-reply', id, durable: true, notOwner: false }, false);
    });
    return id;
  };
}

/** Defect: finished peer requests never release their slot in the limiter. */
export function keepsPeerWork({ core, peers: { limiter } }: Node): void {
  const take = limiter.take.bind(limiter);
  limiter.take = (from, requests, work) => {
    take(from, requests, (request) => {
      work(request, (reply) => {
        if (reply !== undefined && request.id !== 0) core.kernel.send(from, 'quorum', reply);
      });
    });
  };
}

export function leaksRequests({ core }: Node): void {
  core.kernel.forget = () => undefined;
}

/** Defect: ignores lost stores, and assumes that the writes they acknowledged are on all remaining owners. */
export function forgetsLostStores({ core }: Node): void {
  core.team.lostStores.update = () => undefined;
}

export function stopsBeingAlive({ core }: Node): void {
  const { detector } = core.team;
  const doubted = new Set<string>();
  const liveness = detector.liveness.bind(detector);
  detector.probeFailed = (member) => void doubted.add(member);
  detector.liveness = (member, nowMs) => (doubted.has(member) ? 'suspect' : liveness(member, nowMs));
}

export function neverHedges({ core }: Node): void {
  skipTimers(core, (delayMs) => delayMs === core.kernel.config.hedgeAfterMs);
}

export function neverTimesOut({ core }: Node): void {
  skipTimers(
    core,
    (delayMs) =>
      delayMs >= 200 &&
      delayMs <= core.kernel.config.requestTimeoutMs &&
      delayMs !== core.kernel.config.gossipIntervalMs,
  );
}

function skipTimers(core: Node['core'], skips: (delayMs: number) => boolean): void {
  const after = core.kernel.after.bind(core.kernel);
  core.kernel.after = (delayMs, run) => after(delayMs, skips(delayMs) ? () => undefined : run);
}

/** Defect: nothing is replicated to joining members. */
export function swallowsWrites({ core }: Node): void {
  const send = core.kernel.send.bind(core.kernel);
  core.kernel.send = (to, lane, message) => {
    if (message.kind !== 'replicate' || core.team.roster.get(to)?.status !== 'joining') send(to, lane, message);
  };
}

/** Defect: deletes tombstones without the votes or epoch signatures of offline members. */
export function asksOnlyThoseWhoAreHere({ core, repair: { tombstoneCollector } }: Node): void {
  const { proofs } = core.fencing.epoch;
  tombstoneCollector.rounds.others = () => core.team.alivePeers();
  proofs.coverTeam = (epoch) => core.team.alivePeers().every((member) => proofs.epochOf(member) >= epoch);
}

/** Defect: deletes tombstones after one vote, skipping the seal phase, recheck and quiet period. */
export function sealsNothing({ core, repair: { tombstoneCollector, votes } }: Node): void {
  Object.assign(core.kernel.config, { collectionQuietMs: 0 });
  tombstoneCollector.rounds.seal = (held) => wait((done) => done(held));
  votes.mayDrop = ({ isHeld }) => isHeld;
}

/** Defect: deleting a tombstone also deletes any write made to its key after the vote. */
export function dropsWhatever(node: Node): void {
  sealsNothing(node);
  const { core } = node;
  const { votes } = node.repair;
  core.kernel.onBatch = () => undefined;
  votes.dropKey = (ref, _, done) => {
    core.kernel.read(ref, (bytes) => {
      const object = bytes === undefined ? EMPTY_OBJECT : decodeObject(bytes);
      if (bytes === undefined) done(false, true);
      else
        core.kernel.commit([{ kind: 'drop', ref, leafDelta: clockHash(ref, object), keysDelta: 0 }], ({ ok }) =>
          done(ok, ok),
        );
    });
  };
}

/** Defect: a store that missed a tombstone collection is treated as current instead of being archived. */
export function ignoresHorizons({
  core: {
    fencing: { epoch },
  },
}: Node): void {
  const heard = epoch.receive.bind(epoch);
  epoch.receive = (from, told) => heard(from, { ...told, minEpoch: 0, isSure: true });
  epoch.isBefore = () => false;
}

/** Defect: a refused read is reported as an absent key. */
export function denies(effect: Effect): Effect {
  if (effect.kind !== 'reply' || effect.outcome.kind !== 'unreachable' || effect.outcome.silent === undefined)
    return effect;
  const { needed, acks } = effect.outcome;
  return {
    ...effect,
    outcome: {
      kind: 'read',
      context: '',
      siblings: [],
      base: undefined,
      replies: [],
      needed,
      acks,
      isMaybeStale: false,
    },
  };
}

/** Defect: the outcomes of a batch's reads are not in the order of its commands. */
export function swapsReads(effect: Effect): Effect {
  if (effect.kind !== 'reply' || effect.outcome.kind !== 'batch') return effect;
  const reads = effect.outcome.outcomes.filter(({ kind }) => kind === 'read');
  const outcomes = effect.outcome.outcomes.map((one) => (one.kind === 'read' ? (reads.pop() ?? one) : one));
  return { ...effect, outcome: { kind: 'batch', outcomes } };
}

/** Defect: a commit that several keys share stores only the first, and succeeds for all. */
export function commitsFirstKey(effect: Effect): Effect {
  if (effect.kind !== 'commit') return effect;
  const first = effect.batch.find(({ kind }) => kind === 'object');
  return { ...effect, batch: effect.batch.filter((mutation) => mutation.kind !== 'object' || mutation === first) };
}

/** Defect: a replica stores only the first copy of a group, and acknowledges all. */
export function storesFirstCopy(message: Message): Message {
  return message.kind === 'replicate-group' ? { ...message, copies: message.copies.slice(0, 1) } : message;
}

/** Defect: a round stores only its first write, and succeeds for all. */
export function commitsFirstWrite(effect: Effect): Effect {
  const later = laterWritesIn(effect);
  return effect.kind === 'commit' ? { ...effect, batch: effect.batch.filter((one) => !later.includes(one)) } : effect;
}

/** The objects of a commit that follow another object of their key. */
export function laterWritesIn(effect: Effect): readonly Mutation[] {
  const objects = effect.kind === 'commit' ? effect.batch.filter((one) => one.kind === 'object') : [];
  return objects.filter((one) => one !== objects.find(({ ref }) => ref.id === one.ref.id));
}

/** Defect: a group of reads takes each hash of a peer for that of the local copy. */
export function trustsOwnCopies({ core: { kernel } }: Node): void {
  const request = kernel.request.bind(kernel);
  kernel.request = (to, lane, message, done) =>
    request(to, lane, message, (reply, isOverloaded) => {
      if (message.kind !== 'read-group' || reply?.kind !== 'read-group-reply') return done(reply, isOverloaded);
      const copies = reply.copies.map((copy, index) => {
        const hash = message.keys[index]?.hash;
        return hash === undefined ? copy : { ...copy, hash, object: undefined };
      });
      done({ ...reply, copies }, isOverloaded);
    });
}

/** Defect: a write or a drop leaves its key in the cache. */
export function keepsCachedCopies({ local }: Node): void {
  local.copyCache.invalidate = () => undefined;
}

function misreportsSafety(alter: (said: SafetySnapshot) => Partial<SafetySnapshot>): (node: Node) => void {
  return ({ handoff: { safety } }) => {
    const snapshot = safety.snapshot.bind(safety);
    safety.snapshot = () => ({ ...snapshot(), ...alter(snapshot()) });
  };
}

export const trustsOldStore = misreportsSafety(() => ({ isChecked: true }));
export const trustsOnlyCopy = misreportsSafety((said) =>
  said.hasOnlyCopy ? { hasOnlyCopy: false, isChecked: true } : {},
);
export const ignoresW = misreportsSafety(({ hereOnly }) => ({ unconfirmed: hereOnly }));

/** The search for a base sees only the newest common ancestor of each actor. */
export function loadsOneAncestorPerActor({ core: { kernel } }: Node): void {
  const query = kernel.query.bind(kernel);
  kernel.query = (asked, done) =>
    query(asked, (answer) => {
      if (asked.kind !== 'history' || asked.commonTo === undefined || answer?.kind !== 'history') return done(answer);
      const dots = answer.versions.map((bytes) => decodeSibling(bytes).dot);
      const isNewest = dots.map((dot) => !dots.some((one) => one.actor === dot.actor && one.counter > dot.counter));
      done({ ...answer, versions: answer.versions.filter((_, index) => isNewest[index]) });
    });
}
