/**
 * Every message between members, declared once (`declare.ts` says what a declaration holds). A request has
 * an `id`; its reply carries the same. Numbers are for ever, those of kinds that are gone too: a
 * new kind takes the next one above the highest.
 */
import * as bounds from '../bounds.ts';
import { STAMP_MAX } from '../causality/stamp.ts';
import { LEAVES_PER_PARTITION, PARTS_BUCKET } from '../ports.ts';
import type { RequestCost } from './declare.ts';
import { gossip, notice, people, question, reply, request, scan, upkeep } from './declare.ts';
import { FACT_RANGES, HASH_BYTES } from './limits.ts';
import * as limits from './limits.ts';
import type { Decoded } from './schema.ts';
import { ascending, bytes, flag, float, list, oneOf, optional, sparse, struct, text, uint } from './schema.ts';

const id = uint();
const epoch = uint(bounds.EPOCH_MAX);
const bucket = text(bounds.BUCKET_BYTES_MAX);
const key = text(bounds.KEY_BYTES_MAX);
const member = text(bounds.MEMBER_BYTES_MAX);
/** The run of a member that a heartbeat is of: its boot nonce. */
const boot = text(limits.BOOT_NONCE_BYTES);
const hash = bytes(HASH_BYTES);
const object = bytes(limits.OBJECT_BYTES);
const partition = uint(bounds.PARTITIONS_MAX);
const partitions = ascending(bounds.PARTITIONS_MAX, limits.PARTITIONS_IN_TREE);
const leaf = uint(limits.LEAF_MAX);
/** The keys that a tree is over: all buckets of `n` copies (0 = every member), or one of them. */
const scope = struct({ n: uint(bounds.COPIES_MAX), bucket: optional(bucket) });

const indexEntry = struct({
  key,
  live: uint(limits.SIBLINGS_MAX),
  siblings: uint(limits.SIBLINGS_MAX),
  contentType: text(bounds.CONTENT_TYPE_BYTES_MAX),
  size: uint(),
  writtenBy: member,
  writtenAt: float,
  hash,
});

/** Partitions that an answer is good for, a bit each; absent = all that are the sender's by the view that was sent. */
const answersFor = optional(
  list(struct({ n: uint(bounds.COPIES_MAX), partitions: bytes(bounds.PARTITIONS_MAX / 8) }), bounds.COPIES_MAX + 1),
);

const dot = struct({ actor: text(bounds.ACTOR_BYTES_MAX), counter: uint() });
/** Fields of a write out of a backup: see `Imported` in `writes/put-request.ts`. `seen` is a token. */
const imported = struct({
  origin: optional(dot),
  writtenAt: float,
  stamp: uint(STAMP_MAX),
  seen: text(bounds.TOKEN_CHARS_MAX),
});
const factName = text(limits.FACT_NAME_BYTES);
/** `isLost`: somebody lost its connection to `member` when its heartbeat stood there. */
const news = struct({ member, heartbeat: uint(bounds.HEARTBEAT_MAX), boot, isLost: flag });
/** `raised`, `minEpoch`, `isSure`: how far the sender took part in tombstone collection, and whether it knows; `fencing/collection-epoch.ts`. */
const beat = {
  heartbeat: uint(bounds.HEARTBEAT_MAX),
  boot,
  root: hash,
  raised: epoch,
  minEpoch: epoch,
  isSure: flag,
  news: list(news, limits.NEWS_MAX),
};
/** The epoch of the object's holder when it was read there. */
const readEpoch = epoch;

const copy = struct({ member, role: oneOf('primary', 'fallback'), durable: flag });

export const messages = {
  /** Send back the object, or only its clock hash when `digest`. `asPrimary`: only if you own the key. */
  read: request(1, { id, bucket, key, digest: flag, asPrimary: flag }, (_, objectBytesMax) =>
    people(0, objectBytesMax),
  ),
  /**
   * `hash` absent = nothing stored. `object` absent = as `hash` says, or only a digest was asked.
   * `refused` = no answer at all: not an owner, not complete yet, or the record is damaged.
   */
  'read-reply': reply(2, { id, refused: flag, hash: optional(hash), object: optional(object), readEpoch }),
  /** Merge this object; keep a hint when standing in for somebody. Answered once it is durable. */
  replicate: request(
    3,
    { id, bucket, key, object, standsFor: optional(member), asPrimary: flag, readEpoch },
    ({ object, standsFor, asPrimary }) => ({
      ...people(object.length),
      account: asPrimary || standsFor !== undefined ? 'people' : 'upkeep',
    }),
  ),
  /** `durable` false = refused by the disk. `isOther` = kept, but not as the primary that was asked. */
  'replicate-reply': reply(4, { id, durable: flag, notOwner: flag }),
  /** Instead of any other reply: too much of yours is under way here. Nothing was done; try again later. */
  'overloaded-reply': reply(60, { id }),
  /** Instead of a `replicate-reply` to who is to stand in: hints have all their room here. Nothing was done. */
  'hints-full-reply': reply(62, { id }),
  /** Be the coordinator of this write: the sender is no replica of the key. */
  'forward-put': request(
    5,
    {
      id,
      bucket,
      key,
      value: optional(bytes(bounds.VALUE_BYTES_MAX)),
      contentType: text(bounds.CONTENT_TYPE_BYTES_MAX),
      context: optional(text(bounds.TOKEN_CHARS_MAX)),
      w: text(8),
      sloppy: flag,
      timeoutMs: uint(limits.TIMEOUT_MS_MAX),
      writeId: text(bounds.WRITE_ID_BYTES_MAX),
      writtenBy: member,
      imported: optional(imported),
    },
    ({ value }) => people(value?.length),
  ),
  'forward-put-reply': reply(6, {
    id,
    outcome: oneOf('written', 'unreachable', 'read-only', 'too-large', 'bad-request', 'context-mismatch'),
    context: text(bounds.TOKEN_CHARS_MAX),
    copies: list(copy, limits.MEMBERS_IN_LIST),
    needed: uint(),
    acks: uint(),
    siblings: uint(limits.SIBLINGS_MAX),
    message: text(limits.MESSAGE_BYTES),
  }),
  /** Rows of the bucket that you keep, in order, after `after`. `view`: what the sender takes the team for. */
  list: request(
    50,
    { id, view: hash, bucket, prefix: text(bounds.KEY_BYTES_MAX), after: optional(key), limit: uint(limits.PAGE_MAX) },
    ({ limit }) => people(limit * limits.ROW_BYTES),
  ),
  'list-reply': reply(51, { id, entries: list(indexEntry, limits.PAGE_MAX), isMore: flag, answersFor }),
  /** Names of buckets that you keep, in order, after `after`. */
  buckets: request(9, { id, after: optional(bucket) }, () => people()),
  'buckets-reply': reply(10, { id, buckets: list(bucket, limits.PAGE_MAX), isMore: flag }),
  conflicts: request(
    52,
    {
      id,
      view: hash,
      bucket: optional(bucket),
      after: optional(struct({ bucket, key })),
      limit: uint(limits.PAGE_MAX),
    },
    ({ limit }) => people(limit * limits.ROW_BYTES),
  ),
  'conflicts-reply': reply(53, {
    id,
    entries: list(struct({ bucket, entry: indexEntry }), limits.PAGE_MAX),
    isMore: flag,
    answersFor,
  }),
  /** Earlier versions that you keep; with `seen` only the latest that all of these contexts cover. */
  history: request(
    46,
    { id, bucket, key, seen: list(bytes(bounds.TOKEN_CHARS_MAX), limits.SIBLINGS_MAX) },
    ({ seen }) => ({ ...people(0, limits.HISTORY_REPLY_BYTES), lane: seen.length === 0 ? 'bulk' : 'quorum' }),
  ),
  'history-reply': reply(47, { id, versions: list(object, limits.VERSIONS_IN_REPLY), isWhole: flag }),
  /** What you saw replaced of these keys, but for `known`: the sender is about to keep them. The answer may end early. */
  versions: request(
    66,
    { id, keys: list(struct({ bucket, key, known: list(dot, limits.VERSIONS_IN_REPLY) }), limits.KEYS_IN_FETCH) },
    (_, objectBytesMax) => scan(limits.TREE_ANSWER_BYTES, objectBytesMax * limits.OBJECTS_AT_ONCE),
  ),
  /** `of`: the number of the key in the question. `keptAt`: when the sender saw the version replaced, wall ms. */
  'versions-reply': reply(67, {
    id,
    versions: list(
      struct({ of: uint(limits.KEYS_IN_FETCH), sibling: object, keptAt: float }),
      limits.VERSIONS_IN_REPLY,
    ),
    isWhole: flag,
    readEpoch,
  }),
  /** The sender keeps these earlier versions, and may give the keys up: answered once those that are lacking here have come. */
  'versions-offer': request(
    70,
    { id, keys: list(struct({ bucket, key, kept: list(dot, limits.VERSIONS_IN_REPLY) }), limits.KEYS_IN_FETCH) },
    upkeep,
  ),
  'versions-offer-reply': reply(71, { id }),
  /** Have you all that was left when these members were removed? */
  'lost-stores': request(68, { id, removed: list(member, limits.MEMBERS_IN_LIST) }, upkeep),
  'lost-stores-reply': reply(69, { id, isOver: flag }),
  /** Somebody at the sender merges this key now, or no more. A courtesy: unanswered, never stored. */
  merging: notice(61, { bucket, key, isOn: flag }),
  /** A window at the sender has this key open, or no more, and has typed `unsaved`. A courtesy: unanswered, never stored. */
  typing: notice(65, {
    bucket,
    key,
    window: text(bounds.WINDOW_NAME_BYTES_MAX),
    isOpen: flag,
    unsaved: text(bounds.UNSAVED_BYTES_MAX),
  }),
  /** Broadcast: I live, and, when it changed, what I say of myself. */
  heartbeat: gossip(13, {
    member,
    heartbeat: uint(bounds.HEARTBEAT_MAX),
    boot,
    record: optional(bytes(limits.RECORD_BYTES)),
  }),
  /** Do you hear me? Asked after a request that stayed unanswered. */
  probe: question(33, { id }),
  'probe-reply': reply(34, { id }),
  /** Asks for the time by the peer's clock, and for its release. */
  about: question(35, { id }),
  'about-reply': reply(36, { id, wallMs: float, release: text(limits.RELEASE_BYTES) }),
  /** Announces the sender's level of free disk space: see `replica/disk-reserve.ts`. */
  'disk-space': question(72, { id, level: oneOf('ample', 'low', 'critical') }),
  'disk-space-reply': reply(73, { id }),
  /** To a few peers at each beat: I live, all that I know hashes to `root`, and news of others. */
  'gossip-beat': gossip(14, { id, ...beat }),
  'gossip-beat-reply': gossip(30, { id, ...beat }),
  /** The roots differ: hashes of all ranges of facts. */
  'gossip-ranges': gossip(31, { ranges: bytes(FACT_RANGES * HASH_BYTES) }),
  /** All facts that the sender has in these ranges, in brief. No range = all of them. */
  'gossip-briefs': gossip(32, {
    ranges: list(uint(FACT_RANGES - 1), FACT_RANGES),
    facts: list(struct({ name: factName, hash }), limits.BRIEFS_MAX),
  }),
  /** Whole facts that the other lacks; `wanted` names those that the sender lacks itself. */
  'gossip-delta': gossip(15, {
    root: hash,
    records: list(bytes(limits.RECORD_BYTES), limits.RECORDS_IN_DELTA),
    buckets: list(bytes(limits.RECORD_BYTES), limits.RECORDS_IN_DELTA),
    wanted: list(factName, limits.RECORDS_IN_DELTA),
  }),
  /** Roots of the trees of partitions, 8 bytes each; `owing` are those that are not complete there, and that it is fetching now if `isFetching`. */
  'tree-roots': request(16, { id, scope, partitions }, () => upkeep()),
  'tree-roots-reply': reply(17, {
    id,
    roots: bytes(limits.PARTITIONS_IN_TREE * HASH_BYTES),
    owing: partitions,
    isFetching: flag,
  }),
  /** Leaves of partitions, in the order that was asked. */
  'tree-leaves': request(18, { id, scope, partitions }, ({ partitions: asked }) =>
    scan(asked.length * LEAVES_PER_PARTITION * HASH_BYTES),
  ),
  'tree-leaves-reply': reply(19, {
    id,
    leaves: list(sparse(LEAVES_PER_PARTITION, HASH_BYTES), limits.PARTITIONS_IN_TREE),
  }),
  /**
   * Merkle exchange, first: one hash over all that both members keep of the scope, if both see the
   * same team (`view`). When it differs the answer has one hash a group of partitions.
   */
  'tree-top': request(40, { id, scope, view: hash, top: hash }, () => upkeep()),
  'tree-top-reply': reply(41, {
    id,
    verdict: oneOf('same', 'differs', 'other-view'),
    groups: bytes(limits.TREE_GROUPS * HASH_BYTES),
  }),
  /** Keys under leaves, or hashes of the parts of a leaf. The answer may end early; ask for the rest. */
  'tree-entries': request(
    42,
    { id, scope, ranges: list(struct({ partition, leaf, path: bytes(limits.PATH_BYTES) }), limits.RANGES_IN_TREE) },
    () => scan(limits.TREE_ANSWER_BYTES),
  ),
  'tree-entries-reply': reply(43, {
    id,
    ranges: list(struct({ isCut: flag, hashes: bytes(limits.RANGE_BYTES) }), limits.RANGES_IN_TREE),
  }),
  /** Objects by the 8 bytes that name each within its leaf. The answer may end early. */
  'fetch-keys': request(
    44,
    { id, scope, keys: list(struct({ partition, leaf, brief: hash }), limits.KEYS_IN_FETCH) },
    (_, objectBytesMax) => scan(limits.TREE_ANSWER_BYTES, objectBytesMax * limits.OBJECTS_AT_ONCE),
  ),
  'fetch-keys-reply': reply(45, {
    id,
    objects: list(struct({ bucket, key, object }), limits.OBJECTS_IN_REPLY),
    readEpoch,
  }),
  /** May these deletions be forgotten? Of each: its clock hash, and its latest stamp. See `tombstones/collection-votes.ts`. */
  reap: request(
    48,
    {
      id,
      phase: oneOf('hold', 'seal', 'drop'),
      epoch,
      readEpoch,
      minEpoch: epoch,
      team: hash,
      keys: list(struct({ bucket, key, hash, stamp: uint(STAMP_MAX) }), limits.KEYS_IN_REAP),
    },
    () => ({ ...upkeep(), lane: 'quorum' }),
  ),
  /** `agreed`: numbers of keys. `highest`: no epoch that the sender knows is above it. */
  'reap-reply': reply(49, { id, highest: epoch, agreed: ascending(limits.KEYS_IN_REAP - 1, limits.KEYS_IN_REAP) }),
  /** `member` has signed this boot of its own, which got so far; without a signature: can you show that? */
  'gossip-life': gossip(64, {
    member,
    boot,
    number: uint(bounds.HEARTBEAT_MAX / bounds.HEARTBEATS_A_BOOT),
    isPassedOn: flag,
    signature: optional(bytes(bounds.SIGNATURE_BYTES_MAX)),
  }),
  /** How far members have signed that their epochs are raised. */
  'gossip-raised': gossip(63, {
    proofs: list(struct({ member, epoch, signature: bytes(bounds.SIGNATURE_BYTES_MAX) }), limits.PROOFS_IN_MESSAGE),
  }),
};

export type MessageKind = keyof typeof messages;

/** `{ kind, …fields }` for each schema. */
export type Message = {
  [K in MessageKind]: { readonly kind: K } & Decoded<(typeof messages)[K]['schema']>;
}[MessageKind];
export type MessageOf<K extends MessageKind> = Extract<Message, { readonly kind: K }>;

/** A request that its peer counts until it is answered. */
export type CountedRequest = {
  [K in MessageKind]: (typeof messages)[K]['class'] extends 'request' ? MessageOf<K> : never;
}[MessageKind];

export function isCounted(message: Message): message is CountedRequest {
  return messages[message.kind].class === 'request';
}

export function isGossip({ kind }: Pick<Message, 'kind'>): boolean {
  return messages[kind].class === 'gossip';
}

export function costOf(counted: CountedRequest, objectBytesMax: number): RequestCost {
  const { cost } = messages[counted.kind] as {
    readonly cost: (request: CountedRequest, objectBytesMax: number) => RequestCost;
  };
  const found = cost(counted, objectBytesMax);
  // Parts of files are many and large: they leave room for what people read and write meanwhile.
  return 'bucket' in counted && counted.bucket === PARTS_BUCKET ? { ...found, account: 'upkeep', lane: 'bulk' } : found;
}
