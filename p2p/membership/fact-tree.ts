/**
 * A small Merkle tree (Merkle, 1987) over the team's shared state, its "facts": the member records, the bucket
 * settings and the access log.
 * Two members compare roots; if those differ, they compare ranges, and then the facts in differing ranges.
 *
 *     root ── hash of 256 ranges ── range = h(fact 1) ⊕ h(fact 2) ⊕ …
 *
 * A fact's hash covers its name and all its bytes; its range depends only on its name. XOR is commutative and its own
 * inverse, so a changed record is simply folded out and in again. The rest of the tree is recomputed lazily, since
 * changes are rare and reads frequent.
 */
import { sha256 } from '@noble/hashes/sha2.js';
import type { AccessDigest } from '../access/access-log.ts';
import { ByteWriter } from '../bytes/byte-writer.ts';
import { bytesEqual } from '../bytes/bytes.ts';
import type { MemberId, MemberRecord } from '../types.ts';
import { FACT_RANGES } from '../wire/limits.ts';
import type { BucketRecord, BucketRegistry } from './bucket-registry.ts';
import { encodeBucketRecord } from './bucket-registry.ts';
import { encodeMemberRecord } from './member-record.ts';
import type { Roster } from './roster.ts';

export const FACT_HASH_BYTES = 8;
const FACT_HASH_WORDS = FACT_HASH_BYTES / 4;

/** `m` followed by a member id, `b` followed by a bucket name, or `a` for the access log. */
export type FactName = string;
type FactKind = 'm' | 'b' | 'a';

export type Fact =
  | { readonly kind: 'member'; readonly name: FactName; readonly range: number; readonly record: MemberRecord }
  | { readonly kind: 'bucket'; readonly name: FactName; readonly range: number; readonly record: BucketRecord }
  | { readonly kind: 'access'; readonly name: FactName; readonly range: number; readonly record: AccessDigest };

export class FactTree {
  readonly #roster: Roster;
  readonly #buckets: BucketRegistry;
  #revision = -1;
  #access: AccessDigest | undefined;
  /** Range hashes of the member records only. Built on first use. */
  #members: Uint32Array | undefined;
  #ranges: Uint8Array = new Uint8Array(FACT_RANGES * FACT_HASH_BYTES);
  #root: Uint8Array = new Uint8Array(FACT_HASH_BYTES);

  constructor(roster: Roster, buckets: BucketRegistry) {
    this.#roster = roster;
    this.#buckets = buckets;
    roster.onChange = (before, after) => {
      if (this.#members === undefined) return;
      if (before !== undefined) fold(this.#members, memberDigest(before));
      fold(this.#members, memberDigest(after));
    };
  }

  get size(): number {
    return this.#roster.size + this.#buckets.size;
  }

  /** The root hash, `FACT_HASH_BYTES` long. */
  root(): Uint8Array {
    this.#refresh();
    return this.#root;
  }

  /** The concatenated hashes of all `FACT_RANGES` ranges. */
  ranges(): Uint8Array {
    this.#refresh();
    return this.#ranges;
  }

  /** The ranges whose hash differs from `remote`. */
  differing(remote: Uint8Array): readonly number[] {
    const local = this.ranges();
    const differing: number[] = [];
    for (let range = 0; range < FACT_RANGES; range += 1) {
      const [from, to] = [range * FACT_HASH_BYTES, (range + 1) * FACT_HASH_BYTES];
      if (!bytesEqual(local.subarray(from, to), remote.subarray(from, to))) differing.push(range);
    }
    return differing;
  }

  /** All facts, or those of some ranges. */
  all(ranges?: ReadonlySet<number>): readonly Fact[] {
    const facts = this.#accessFacts().filter(({ range }) => ranges?.has(range) ?? true);
    for (const record of this.#roster.records())
      if (ranges?.has(memberDigest(record).range) ?? true) facts.push(memberFact(record));
    for (const record of this.#buckets.all())
      if (ranges?.has(bucketDigest(record).range) ?? true) facts.push(bucketFact(record));
    return facts;
  }

  get(name: FactName): Fact | undefined {
    if (name === 'a') return this.#accessFacts()[0];
    const rest = name.slice(1);
    const record = name.startsWith('m') ? this.#roster.get(rest) : undefined;
    if (record !== undefined) return memberFact(record);
    const bucket = name.startsWith('b') ? this.#buckets.get(rest) : undefined;
    return bucket && bucketFact(bucket);
  }

  /** The access log is one fact, and none while access is off. */
  #accessFacts(): Fact[] {
    const record = this.#roster.access.digest;
    return record === undefined ? [] : [{ kind: 'access', name: 'a', range: accessDigest(record).range, record }];
  }

  #refresh(): void {
    const revision = this.#roster.revision + this.#buckets.revision;
    if (revision === this.#revision && this.#access === this.#roster.access.digest) return;
    this.#revision = revision;
    this.#access = this.#roster.access.digest;
    const words = Uint32Array.from((this.#members ??= this.#foldMembers()));
    for (const record of this.#buckets.all()) fold(words, bucketDigest(record));
    if (this.#access !== undefined) fold(words, accessDigest(this.#access));
    this.#ranges = bytesOf(words);
    this.#root = rootOf(this.#ranges);
  }

  #foldMembers(): Uint32Array {
    const words = new Uint32Array(FACT_RANGES * FACT_HASH_WORDS);
    for (const record of this.#roster.records()) fold(words, memberDigest(record));
    return words;
  }
}

function rootOf(ranges: Uint8Array): Uint8Array {
  return sha256(ranges).slice(0, FACT_HASH_BYTES);
}

interface Digest {
  readonly range: number;
  readonly words: readonly number[];
}

/** Records are immutable, so their digests are cached for their lifetime. */
const digests = new WeakMap<Fact['record'], Digest>();

function memberDigest(record: MemberRecord): Digest {
  return digests.get(record) ?? digestOf('m', record.member, record, encodeMemberRecord(record));
}

function bucketDigest(record: BucketRecord): Digest {
  return digests.get(record) ?? digestOf('b', record.bucket, record, encodeBucketRecord(record));
}

function accessDigest(record: AccessDigest): Digest {
  return digests.get(record) ?? digestOf('a', '', record, record.hash);
}

function digestOf(kind: FactKind, name: string, record: Fact['record'], content: Uint8Array): Digest {
  const hash = sha256(new ByteWriter().text(`${kind}${name}`).bytes(content).finish());
  const view = new DataView(hash.buffer, hash.byteOffset);
  const words = Array.from({ length: FACT_HASH_WORDS }, (_, word) => view.getUint32(4 * word));
  const digest = { range: factRangeOf(kind, name), words };
  digests.set(record, digest);
  return digest;
}

function fold(words: Uint32Array, digest: Digest): void {
  for (let word = 0; word < FACT_HASH_WORDS; word += 1) {
    const at = digest.range * FACT_HASH_WORDS + word;
    words[at] = (words[at] ?? 0) ^ (digest.words[word] ?? 0);
  }
}

/** Big endian, the same on every machine. */
function bytesOf(words: Iterable<number>): Uint8Array {
  const list = [...words];
  const view = new DataView(new ArrayBuffer(4 * list.length));
  for (const [index, word] of list.entries()) view.setUint32(4 * index, word);
  return new Uint8Array(view.buffer);
}

/** A `FACT_HASH_BYTES` long hash of the fact's name and content. */
export function factHash(fact: Fact): Uint8Array {
  if (fact.kind === 'access') return bytesOf(accessDigest(fact.record).words);
  return bytesOf((fact.kind === 'member' ? memberDigest(fact.record) : bucketDigest(fact.record)).words);
}

export function encodeFact(fact: Exclude<Fact, { readonly kind: 'access' }>): Uint8Array {
  return fact.kind === 'member' ? encodeMemberRecord(fact.record) : encodeBucketRecord(fact.record);
}

/** FNV-1a folded to a byte. It spreads names evenly but is not cryptographic. */
export function factRangeOf(kind: FactKind, name: string): number {
  let hash = Math.imul(0x811c9dc5 ^ kind.charCodeAt(0), 0x01000193);
  for (let index = 0; index < name.length; index += 1) hash = Math.imul(hash ^ name.charCodeAt(index), 0x01000193);
  return ((hash >>> 24) ^ (hash >>> 16) ^ (hash >>> 8) ^ hash) & (FACT_RANGES - 1);
}

export function memberFactName(member: MemberId): FactName {
  return `m${member}`;
}

function memberFact(record: MemberRecord): Fact {
  return { kind: 'member', name: memberFactName(record.member), range: memberDigest(record).range, record };
}

function bucketFact(record: BucketRecord): Fact {
  return { kind: 'bucket', name: `b${record.bucket}`, range: bucketDigest(record).range, record };
}
