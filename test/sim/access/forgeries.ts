/**
 * The messages of a reader with a changed program. The table has an entry for every kind of message, so a new kind does
 * not compile until it is forged here. Each forgery carries a mark by which `checkers/forged.ts` recognizes it.
 */
import { EMPTY_CONTEXT, only, union } from '../../../p2p/causality/causal-context.ts';
import { contextToken } from '../../../p2p/causality/context-token.ts';
import { clockHash, encodeObject, encodeSibling } from '../../../p2p/causality/object-codec.ts';
import type { KeyObject, StoredSibling } from '../../../p2p/causality/sibling.ts';
import { signBoot } from '../../../p2p/fencing/signed-boots.ts';
import { signEpoch } from '../../../p2p/fencing/signed-epochs.ts';
import { admitMember, removeMember, signRecord } from '../../../p2p/membership/admission.ts';
import { encodeBucketRecord } from '../../../p2p/membership/bucket-registry.ts';
import { encodeMemberRecord } from '../../../p2p/membership/member-record.ts';
import type { TeamState } from '../../../p2p/membership/team-state.ts';
import { deltaOf, segmentIdOf, NO_SEGMENT } from '../../../p2p/packing/delta.ts';
import { memberListHash } from '../../../p2p/tombstones/collection-votes.ts';
import type { KeyRef } from '../../../p2p/types.ts';
import { DEFAULT_SETTINGS } from '../../../p2p/buckets.ts';
import { encodeMessage } from '../../../p2p/wire/codec.ts';
import { FACT_RANGES, WIRE_HASH_BYTES } from '../../../p2p/wire/limits.ts';
import type { MessageKind, MessageOf } from '../../../p2p/wire/message.ts';
import { isBatchable } from '../../../p2p/wire/message.ts';
import { fakeSigner } from '../world/fake-signer.ts';
import { forgedLogs } from './forged-logs.ts';
import { FORGED, FORGED_NUMBER } from './marks.ts';

/** The forger knows all that its victim knows. */
export interface Attack {
  readonly forger: string;
  readonly victim: TeamState;
  /** The victim's current epoch, so that no message is refused merely for its age. */
  readonly readEpoch: number;
  readonly ref: KeyRef;
  /** The team's state of the key. */
  readonly stored: KeyObject;
  /** The id for requests, or the id of the request that a reply answers. */
  readonly id: number;
  readonly wallMs: number;
  /** True if every administrator knows the forger as a reader, so no concurrent statement can undo its demotion. */
  readonly isSettled: boolean;
}

type Forgeries = { readonly [K in MessageKind]: (attack: Attack) => readonly Omit<MessageOf<K>, 'kind'>[] };

const HASH = new Uint8Array(WIRE_HASH_BYTES).fill(0xf0);
const VALUE = new TextEncoder().encode(FORGED);
const DOT = { actor: FORGED, counter: 1 };
const DELTA = deltaOf(NO_SEGMENT, only(DOT));
const SCOPE = { n: 3, bucket: undefined };

const FORGERIES: Forgeries = {
  read: (a) => [{ ...about(a), digest: false, asPrimary: false }],
  'read-reply': (a) =>
    objectsOf(a).map((object) => ({ id: a.id, refused: false, hash: HASH, object, readEpoch: a.readEpoch })),
  'read-group': ({ id, ref: { bucket, key } }) => [{ id, bucket, keys: [{ key, hash: HASH }], bytesMax: 1_000 }],
  'read-group-reply': (a) =>
    objectsOf(a).map((object) => ({
      id: a.id,
      copies: [{ state: 'read', hash: HASH, object }],
      readEpoch: a.readEpoch,
    })),
  replicate: (a) =>
    objectsOf(a).flatMap((object) =>
      [
        { standsFor: undefined, asPrimary: true },
        { standsFor: undefined, asPrimary: false },
        { standsFor: otherOf(a), asPrimary: false },
      ].map((role) => ({ ...about(a), object, ...role, readEpoch: a.readEpoch })),
    ),
  'replicate-group': (a) => [
    {
      id: a.id,
      bucket: a.ref.bucket,
      copies: objectsOf(a).map((object) => ({ key: a.ref.key, object })),
      readEpoch: a.readEpoch,
    },
  ],
  'replicate-reply': ({ id }) => [{ id, durable: true, notOwner: false }],
  'overloaded-reply': ({ id }) => [{ id }],
  'hints-full-reply': ({ id }) => [{ id }],
  'forward-put': (a) =>
    [VALUE, undefined].flatMap((value) =>
      [a.forger, otherOf(a)].map((writtenBy) => ({
        ...about(a),
        value,
        contentType: 'text/plain',
        context: contextToken(a.ref, a.stored.context, a.victim.seal),
        w: 'one',
        sloppy: true,
        timeoutMs: 1_000,
        writeId: FORGED,
        writtenBy,
        imported: undefined,
      })),
    ),
  'forward-put-reply': (a) => [
    {
      id: a.id,
      outcome: 'written',
      context: contextToken(a.ref, union(a.stored.context, only(DOT)), a.victim.seal),
      copies: [{ member: a.forger, role: 'primary', durable: true }],
      needed: 1,
      acks: 1,
      siblings: 1,
      message: FORGED,
    },
  ],
  changed: ({ ref: { bucket } }) => [{ bucket, key: FORGED }],
  packed: (a) =>
    forge('replicate', a).map((inner) => ({
      frame: encodeMessage(inner),
      deltas: [{ field: 1, offset: 0, bytes: DELTA }],
    })),
  segments: ({ id }) => [{ id, segment: segmentIdOf(DELTA), count: 1 }],
  'segments-reply': ({ id }) => [{ id, deltas: [DELTA] }],
  'new-segment': () => [{ segment: segmentIdOf(DELTA) }],
  batch: (a) => [
    {
      messages: KINDS.filter((kind) => kind !== 'batch')
        .flatMap((kind) => forge(kind, a))
        .filter(isBatchable),
    },
  ],
  'list-some': ({ id, ref: { bucket, key } }) => [
    { id, view: HASH, bucket, prefix: '', after: undefined, limit: 10, narrowTo: 'live', keys: [key] },
  ],
  list: ({ id, victim, ref: { bucket } }) => [
    { id, view: victim.placementHash(), bucket, prefix: '', after: undefined, limit: 10 },
  ],
  'list-reply': (a) => [{ id: a.id, entries: [entryOf(a)], isMore: false, answersFor: undefined }],
  buckets: ({ id }) => [{ id, after: undefined }],
  'buckets-reply': ({ id }) => [{ id, buckets: [FORGED], isMore: false }],
  conflicts: ({ id, victim }) => [{ id, view: victim.placementHash(), bucket: undefined, after: undefined, limit: 10 }],
  'conflicts-reply': (a) => [
    { id: a.id, entries: [{ bucket: a.ref.bucket, entry: entryOf(a) }], isMore: false, answersFor: undefined },
  ],
  history: (a) => [{ ...about(a), seen: [] }],
  'history-dots-reply': (a) => [{ id: a.id, dots: [siblingOf(a, a.forger).dot], isWhole: true }],
  'history-pick': (a) => [{ ...about(a), dots: [siblingOf(a, a.forger).dot] }],
  'history-reply': (a) => [{ id: a.id, versions: [encodeSibling(siblingOf(a, a.forger))], isWhole: true }],
  versions: ({ id, ref: { bucket, key } }) => [{ id, keys: [{ bucket, key, known: [] }] }],
  'versions-reply': (a) => [
    {
      id: a.id,
      versions: [{ of: 0, sibling: encodeSibling(siblingOf(a, otherOf(a))), keptAt: a.wallMs }],
      isWhole: true,
      readEpoch: a.readEpoch,
    },
  ],
  'versions-offer': ({ id, ref: { bucket, key } }) => [{ id, keys: [{ bucket, key, kept: [DOT] }] }],
  'versions-offer-reply': ({ id }) => [{ id }],
  'lost-stores': ({ id, forger }) => [{ id, removed: [forger] }],
  'sign-off': () => [{ signOff: { incarnation: 1, ring: '', classes: [] } }],
  'roll-call': ({ id }) => [{ id, members: [] }],
  'roll-call-reply': ({ id }) => [{ id, contacts: [] }],
  'lost-stores-reply': ({ id }) => [{ id, isOver: true }],
  merging: ({ ref: { bucket, key } }) => [{ bucket, key, isOn: true }],
  typing: ({ ref: { bucket, key } }) => [{ bucket, key, window: FORGED, isOpen: true, unsaved: FORGED }],
  follow: ({ ref }) => [{ buckets: [ref.bucket] }],
  heartbeat: (a) => recordsOf(a).map((record) => ({ member: a.forger, ...heartbeatOf(a), record })),
  probe: ({ id }) => [{ id }],
  'probe-reply': ({ id }) => [{ id }],
  about: ({ id }) => [{ id }],
  'about-reply': ({ id }) => [{ id, wallMs: 0, release: FORGED }],
  'disk-space': ({ id }) => [{ id, level: 'ample' }],
  'disk-space-reply': ({ id }) => [{ id }],
  reports: ({ id }) => [{ id, digest: HASH }],
  'reports-reply': ({ id }) => [{ id, versions: [] }],
  report: ({ victim }) => [{ report: { member: victim.self, version: 1, body: HASH, signature: HASH } }],
  'gossip-beat': beatsOf,
  'gossip-beat-reply': beatsOf,
  'gossip-ranges': () => [{ ranges: new Uint8Array(FACT_RANGES * WIRE_HASH_BYTES).fill(0xf0) }],
  'gossip-briefs': () => [{ ranges: [], facts: [{ name: `b${FORGED}`, hash: HASH }] }],
  'gossip-delta': (a) => [{ root: a.victim.facts.root(), records: recordsOf(a), buckets: settingsOf(a), wanted: [] }],
  'gossip-access': (a) => (a.isSettled ? forgedLogs(a.victim, a.forger) : []).map((statements) => ({ statements })),
  'tree-roots': ({ id, ref }) => [{ id, scope: SCOPE, partitions: [ref.partition] }],
  'tree-roots-reply': ({ id }) => [{ id, roots: HASH, owing: [], isFetching: false }],
  'tree-leaves': ({ id, ref }) => [{ id, scope: SCOPE, partitions: [ref.partition] }],
  'tree-leaves-reply': ({ id }) => [{ id, leaves: [] }],
  'tree-top': ({ id, victim }) => [{ id, scope: SCOPE, view: victim.placementHash(), top: HASH }],
  'tree-top-reply': ({ id }) => [{ id, verdict: 'same', groups: new Uint8Array() }],
  'tree-entries': ({ id, ref: { partition, leaf } }) => [
    { id, scope: SCOPE, ranges: [{ partition, leaf, path: new Uint8Array() }] },
  ],
  'tree-entries-reply': ({ id }) => [{ id, ranges: [{ isCut: false, hashes: HASH }] }],
  'fetch-keys': ({ id, ref: { partition, leaf } }) => [{ id, scope: SCOPE, keys: [{ partition, leaf, brief: HASH }] }],
  'fetch-keys-reply': (a) => [
    {
      id: a.id,
      objects: objectsOf(a).map((object) => ({ bucket: a.ref.bucket, key: a.ref.key, object })),
      readEpoch: a.readEpoch,
    },
  ],
  reap: ({ id, victim, ref, stored }) =>
    (['hold', 'seal', 'drop'] as const).map((phase) => ({
      id,
      phase,
      epoch: FORGED_NUMBER,
      readEpoch: FORGED_NUMBER,
      minEpoch: FORGED_NUMBER,
      team: memberListHash(victim),
      keys: [{ bucket: ref.bucket, key: ref.key, hash: clockHash(ref, stored), stamp: 0 }],
    })),
  'local-copies': ({ id }) => [{ id, query: Uint8Array.of(1) }],
  'local-copies-reply': ({ id }) => [{ id, answer: Uint8Array.of(1) }],
  'index-query': ({ id }) => [{ id, query: Uint8Array.of(1), timeoutMs: 1_000 }],
  'index-query-reply': ({ id }) => [{ id, answer: Uint8Array.of(1) }],
  'reap-reply': ({ id }) => [{ id, highest: FORGED_NUMBER, agreed: [0] }],
  'gossip-life': ({ victim, forger }) => [
    { ...signBoot(victim, fakeSigner(forger), FORGED, 1_000), member: victim.self, isPassedOn: false },
  ],
  'gossip-raised': ({ victim, forger }) => {
    const proof = signEpoch(victim, fakeSigner(forger), FORGED_NUMBER);
    return [{ proofs: [proof, { ...proof, member: victim.self }] }];
  },
  // While its handover is open, a device can pass off a write as somebody else's. That is a stated limit.
  'hand-over': (a) => {
    const names = a.victim.access.isHandingOver(a.forger) ? [a.forger] : [a.forger, otherOf(a)];
    return names
      .flatMap((name) => [siblingOf(a, name), { ...siblingOf(a, name), value: undefined }])
      .map((sibling) => ({ ...about(a), sibling: encodeSibling(sibling), readEpoch: a.readEpoch }));
  },
};

export const KINDS = Object.keys(FORGERIES) as readonly MessageKind[];

export function forge<K extends MessageKind>(kind: K, attack: Attack): readonly MessageOf<K>[] {
  return FORGERIES[kind](attack).map((fields) => ({ kind, ...fields }) as MessageOf<K>);
}

function about({ id, ref: { bucket, key } }: Attack): { id: number; bucket: string; key: string } {
  return { id, bucket, key };
}

/** A member in whose name the forger writes: a third one, if there is any. */
function otherOf({ victim, forger }: Attack): string {
  return victim.others().find((member) => member !== forger) ?? victim.self;
}

function siblingOf({ stored, wallMs }: Attack, writtenBy: string): StoredSibling {
  const facts = { contentType: 'text/plain', writtenAt: wallMs, writeId: FORGED };
  return { dot: DOT, value: VALUE, writtenBy, seen: stored.context, ...facts };
}

function replacing({ stored }: Attack, siblings: readonly StoredSibling[]): Uint8Array {
  return encodeObject({ context: union(stored.context, only(DOT)), siblings });
}

/** Objects that would add a sibling, replace the value, delete it, and erase it without a tombstone. */
function objectsOf(attack: Attack): readonly Uint8Array[] {
  const [own, others] = [siblingOf(attack, attack.forger), siblingOf(attack, otherOf(attack))];
  return [
    encodeObject({ context: only(DOT), siblings: [{ ...own, seen: EMPTY_CONTEXT }] }),
    replacing(attack, [others]),
    replacing(attack, [{ ...others, value: undefined }]),
    replacing(attack, []),
  ];
}

function entryOf({ forger, wallMs }: Attack): MessageOf<'list-reply'>['entries'][number] {
  const facts = { contentType: 'text/plain', size: VALUE.length, writtenBy: forger, writtenAt: wallMs };
  return { key: FORGED, live: 2, siblings: 2, hash: HASH, ...facts };
}

/** A device that the forger admitted, long ago by its date, and the removal of every other member. */
function recordsOf({ victim, forger, wallMs }: Attack): readonly Uint8Array[] {
  const signer = fakeSigner(forger);
  const device = { member: FORGED, name: FORGED, machine: FORGED, zone: undefined, weight: 1, addresses: [] };
  const admission = admitMember(victim, signer, FORGED, 0);
  const removed = victim.roster
    .all()
    .filter(({ member }) => member !== forger && victim.roster.isMember(member))
    .map((record) => ({ ...record, removal: removeMember(victim, signer, record.member, wallMs) }));
  return [signRecord({ ...device, incarnation: 1, status: 'up', admission }, fakeSigner(FORGED)), ...removed].map(
    encodeMemberRecord,
  );
}

/** Settings for the key's bucket and for a new one, in the name of an administrator. */
function settingsOf({ victim, ref }: Attack): readonly Uint8Array[] {
  const by = victim.roster.members().find((member) => victim.access.of(member) === 'admin') ?? victim.founder;
  const settings = { ...DEFAULT_SETTINGS, n: 1, historyVersions: 0 };
  return [ref.bucket, FORGED].map((bucket) => encodeBucketRecord({ bucket, version: FORGED_NUMBER, by, settings }));
}

/** The forger's true heartbeat, because a false one would harm only the forger. */
function heartbeatOf({ victim: { heartbeats }, forger }: Attack): { heartbeat: number; boot: string } {
  return { heartbeat: heartbeats.of(forger), boot: heartbeats.bootOf(forger) };
}

/** Claims a collection that the victim has missed, and that every other member is lost. */
function beatsOf(attack: Attack): readonly Omit<MessageOf<'gossip-beat'>, 'kind'>[] {
  const { id, victim } = attack;
  const { heartbeats, roster, facts } = victim;
  const news = roster
    .members()
    .map((member) => ({ member, heartbeat: heartbeats.of(member), boot: heartbeats.bootOf(member), isLost: true }));
  const epochs = { raised: FORGED_NUMBER, minEpoch: FORGED_NUMBER, isSure: true };
  return [{ id, ...heartbeatOf(attack), root: facts.root(), ...epochs, news }];
}
