/**
 * Coverage queries over the whole team: the keys of a bucket, conflicts, and bucket names. Where replicas of a key
 * differ, they are fetched and merged, so that results agree with reads.
 */
import { compareText } from '../bytes/text-order.ts';
import { clockHash } from '../causality/object-codec.ts';
import type { Fencing } from '../fencing/fencing.ts';
import {
  type BucketsOutcome,
  type ConflictsOutcome,
  type ListOutcome,
  OWN_COPY_UNREAD,
  type Refusal,
} from '../kernel/commands.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { TeamState } from '../membership/team-state.ts';
import { mayHoldFile } from '../product/file-keys.ts';
import type { ConflictsQuery, Narrowing } from '../ports.ts';
import { absentOwners, demotedOwners } from '../quorum/absent-owners.ts';
import { asksOneReply, quorumSize } from '../quorum/quorum-size.ts';
import { isRingSettled, unheardField, unheardInOtherRings } from '../quorum/ring-overlap.ts';
import { offlineSloppyHolders } from '../quorum/sloppy.ts';
import { showsValue, summarize, visibleSiblings } from '../replica/object-summary.ts';
import { classOf, toCopiesSetting } from '../ring/scope.ts';
import type { BucketName, BucketSettings, MemberId, PartitionId } from '../types.ts';
import { DEFAULT_SETTINGS, LIVE_INDEXED_BUCKETS } from '../buckets.ts';
import { BucketDigest, type DigestSource } from './bucket-digest.ts';
import type { CopiesReader } from './copies-reader.ts';
import type { BucketClass } from './coverage-plan.ts';
import type { ListingServer, ListingServerParts, Row } from './listing-server.ts';
import { scanNarrowed } from './narrowed-scan.ts';
import type { DivergentKey, ScanRequest } from './range-scan.ts';
import { OWN_STORE_WAIT_MS, RangeScan } from './range-scan.ts';

export interface ListRequest {
  readonly bucket: BucketName;
  readonly prefix: string;
  readonly after: string | undefined;
  readonly limit: number;
  /** Include keys whose only siblings are tombstones. */
  readonly withDeleted: boolean;
  /** Query every online member, and at least a majority of owners. */
  readonly isThorough: boolean;
  /** Query only this device, if it stores the whole bucket. */
  readonly isHere: boolean;
  /** Like `isHere`, but refuse unless the page includes this device's rows. */
  readonly ownCopy: boolean;
  /** Cover only this partition. */
  readonly partition?: PartitionId | undefined;
  readonly withDigest?: boolean | undefined;
  /** With `withDeleted`: keys that cannot have a record in the Trash may be omitted. */
  readonly forTrash?: boolean | undefined;
  /** Without `withDeleted`: lists only the keys that may hold a file. */
  readonly forFiles?: boolean | undefined;
}

export interface CoverageParts {
  readonly trees: DigestSource;
  readonly copies: CopiesReader;
  readonly listingServer: ListingServer;
  readonly isPartitionPending: ListingServerParts['isPartitionPending'];
  readonly isProvisional: ListingServerParts['isProvisional'];
  readonly hasProvisional: ListingServerParts['hasProvisional'];
  readonly isGainingCopy: (bucket: BucketName, partition: PartitionId) => boolean;
}

export class Coverage {
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  readonly #fencing: Fencing;
  readonly #digest: BucketDigest;
  readonly #copies: CopiesReader;
  readonly #listingServer: ListingServer;
  readonly #isPartitionPending: ListingServerParts['isPartitionPending'];
  readonly #isProvisional: CoverageParts['isProvisional'];
  readonly #hasProvisional: CoverageParts['hasProvisional'];
  readonly #isGainingCopy: CoverageParts['isGainingCopy'];

  constructor(kernel: Kernel, team: TeamState, fencing: Fencing, parts: CoverageParts) {
    this.#kernel = kernel;
    this.#team = team;
    this.#fencing = fencing;
    this.#digest = new BucketDigest(kernel, team, parts.trees);
    this.#copies = parts.copies;
    this.#listingServer = parts.listingServer;
    this.#isPartitionPending = parts.isPartitionPending;
    this.#isProvisional = parts.isProvisional;
    this.#hasProvisional = parts.hasProvisional;
    this.#isGainingCopy = parts.isGainingCopy;
  }

  list(request: ListRequest, respond: (outcome: ListOutcome | Refusal) => void): void {
    const { bucket, prefix, after, limit, withDeleted, isThorough, isHere, ownCopy, partition, withDigest } = request;
    const { n, reads } = this.#classOf(bucket);
    const settings = this.#team.buckets.settings(bucket);
    const { w } = settings;
    const demoted = demotedOwners(this.#team, settings);
    const isOwn = (isHere || ownCopy) && !isThorough && this.#keepsAll(bucket);
    const liveOnly = isOwn && !withDeleted && LIVE_INDEXED_BUCKETS.has(bucket);
    this.#scanList(liveOnly ? undefined : narrowingOf(request), {
      classes: [{ n, reads: isOwn ? ['one'] : isThorough ? [...reads, 'quorum'] : reads, w, only: partition }],
      isThorough,
      isOwn,
      needsOwnRows: ownCopy,
      query: (name, rows) => ({
        kind: 'list',
        bucket,
        prefix,
        after: name?.key,
        limit: rows,
        ...(liveOnly && { liveOnly }),
      }),
      after: after === undefined ? undefined : { bucket, key: after },
      limit,
      belongs: ({ entry }) => entry.key.startsWith(prefix),
      isWanted: ({ entry }) => withDeleted || (request.forFiles === true ? mayHoldFile(entry) : entry.live > 0),
      isOpen: ({ entry }) => entry.siblings > 1 && this.#team.isLatestOnly(bucket),
      // If a peer has to help out, a key that only the peer lists may be deleted here.
      mustBeOnAllOwners: liveOnly,
      respond: ({ rows, next, partial, isMaybeStale, offlineOwners: silent, sources, lacksOwnRows, ...ring }) => {
        if (ownCopy && lacksOwnRows) return respond(OWN_COPY_UNREAD);
        const isShort = isMaybeStale || this.#hasDeparted || (isOwn && this.#isAlone(bucket));
        const offlineOwners = [...new Set([...silent, ...demoted, ...(isOwn ? this.#absentOwners(bucket) : [])])];
        const isGainingCopy = partial.length > 0 && partial.every((one) => this.#isGainingCopy(bucket, one));
        const isFromOldCopy = partial.length > 0 && this.#fencing.clones.isStale && this.#keepsAll(bucket);
        const unheard = isOwn ? this.#absentInOtherRings(bucket) : (ring.unheard ?? []);
        const page: ListOutcome = {
          kind: 'listed',
          entries: rows.map(({ entry }) => entry),
          next: next?.key,
          partial,
          ...(isGainingCopy && { isGainingCopy }),
          ...(isFromOldCopy && { isFromOldCopy }),
          ...(isShort && { isMaybeStale: true }),
          ...(offlineOwners.length > 0 && { away: offlineOwners }),
          ...unheardField([
            ...new Set([...unheard, ...offlineSloppyHolders(this.#team, this.#team.keyRef(bucket, prefix))]),
          ]),
          ...(ring.ownersChanging && { ownersChanging: true }),
        };
        if (withDigest !== true || partial.length > 0) return respond(page);
        this.#digest.agreed(bucket, sources, (digest) => respond(digest === undefined ? page : { ...page, digest }));
      },
    });
  }

  /** Lists conflicts. A key that only some owners report is read, since the others may have resolved it. */
  conflicts(
    { bucket, after, limit }: ConflictsQuery,
    isHere: boolean,
    respond: (outcome: ConflictsOutcome) => void,
  ): void {
    const isOwn = isHere && bucket !== undefined && this.#keepsAll(bucket);
    const classes = bucket === undefined ? this.#classes() : [this.#classOf(bucket)];
    const covered = bucket === undefined ? this.#allSettings() : [this.#team.buckets.settings(bucket)];
    const lacksDemoted = covered.some((settings) => demotedOwners(this.#team, settings).length > 0);
    this.#scan({
      classes: isOwn ? classes.map(({ n }) => ({ n, reads: ['one'] })) : classes,
      isThorough: false,
      isOwn,
      query: (name, rows) => ({ kind: 'conflicts', bucket, after: name, limit: rows }),
      after,
      limit,
      belongs: (row) => bucket === undefined || row.bucket === bucket,
      isWanted: ({ bucket: name, entry }) => entry.siblings > 1 && !this.#team.isLatestOnly(name),
      isOpen: () => false,
      mustBeOnAllOwners: true,
      respond: ({ rows, next, partial }) =>
        respond({
          kind: 'conflicts',
          entries: rows,
          next,
          partial,
          ...((this.#hasDeparted || lacksDemoted) && { isMaybeStale: true }),
        }),
    });
  }

  /** Queries every member by default, because a small bucket may exist on only a few. */
  buckets(respond: (outcome: BucketsOutcome) => void, only?: readonly MemberId[]): void {
    const peers = this.#team.alivePeers().filter((member) => only?.includes(member) ?? true);
    const answers = new Map<MemberId, readonly BucketName[]>();
    const waiting = new Set<MemberId>([this.#team.self, ...peers]);
    const requestIds: number[] = [];
    const finish = (): void => {
      this.#kernel.timers.cancel(timer);
      for (const id of requestIds) this.#kernel.forget(id);
      const configured = this.#team.buckets.all().map(({ bucket, settings }) => ({ bucket, settings }));
      configured.sort((a, b) => compareText(a.bucket, b.bucket));
      const buckets = [...new Set([...answers.values()].flat())].sort(compareText);
      const offlineOwners = [
        ...new Set(this.#allSettings().flatMap((settings) => demotedOwners(this.#team, settings))),
      ];
      respond({
        kind: 'buckets',
        buckets,
        configured,
        ...(only !== undefined && { answered: [...answers.keys()] }),
        partial: this.#unasked(answers),
        ...(!this.#seemsSettled && { ownersChanging: true }),
        ...((this.#hasDeparted || this.#lacksOnlineOwners()) && { isMaybeStale: true }),
        ...(offlineOwners.length > 0 && { away: offlineOwners }),
      });
    };
    const recordReply = (member: MemberId, names: readonly BucketName[] | undefined): void => {
      if (!waiting.delete(member)) return;
      if (names !== undefined) answers.set(member, names);
      if (waiting.size === 0) finish();
    };
    const { self } = this.#team;
    const peersMs = this.#kernel.config.requestTimeoutMs / 2;
    let timer = this.#kernel.after(peersMs, () => {
      const needsStore =
        waiting.has(self) && this.#unasked(new Map(answers).set(self, [])).length < this.#unasked(answers).length;
      waiting.clear();
      if (!needsStore) return finish();
      waiting.add(self);
      timer = this.#kernel.after(OWN_STORE_WAIT_MS - peersMs, () => recordReply(self, undefined));
    });
    const requestNextPage = (member: MemberId, known: readonly BucketName[]): void => {
      const id = this.#kernel.request(member, 'quorum', { kind: 'buckets', after: known.at(-1) }, (reply) => {
        if (reply?.kind !== 'buckets-reply') return recordReply(member, undefined);
        const names = [...known, ...reply.buckets];
        if (reply.isMore && advancesCursor(known.at(-1), reply.buckets)) requestNextPage(member, names);
        else recordReply(member, names);
      });
      requestIds.push(id);
    };
    for (const member of peers) requestNextPage(member, []);
    this.#kernel.query({ kind: 'buckets' }, (answer) =>
      recordReply(this.#team.self, answer?.kind === 'buckets' ? answer.buckets : undefined),
    );
  }

  #scanList(narrowTo: Narrowing | undefined, request: ScanRequest): void {
    if (narrowTo === undefined) return this.#scan(request);
    scanNarrowed({ self: this.#team.self, scan: (one) => this.#scan(one) }, request, narrowTo);
  }

  #scan(request: ScanRequest): void {
    // Every scan includes this device's rows, so a reader's copy covers the partitions whose owners are offline.
    const respond: ScanRequest['respond'] = (page) =>
      request.respond(
        this.#team.hasCopy && !page.lacksOwnRows && page.partial.length > 0
          ? { ...page, partial: [], isMaybeStale: true }
          : page,
      );
    new RangeScan(
      this.#kernel,
      this.#team,
      { ...request, respond },
      { listingServer: this.#listingServer, read: (keys, timeoutMs, done) => this.#readAll(keys, timeoutMs, done) },
    ).start();
  }

  /** A departed member is a ring of one, so it seems to cover partitions that it has never stored. */
  get #hasDeparted(): boolean {
    return this.#team.departed !== undefined;
  }

  /** Only a peer's reply tells whether that peer is provisional. */
  get #seemsSettled(): boolean {
    return isRingSettled(this.#team, this.#team.placement, this.#hasProvisional());
  }

  /** Whether this device owns the whole bucket. Peers are still queried for partitions that it has not fetched. */
  #keepsAll(bucket: BucketName): boolean {
    return this.#team.keepsAll(this.#team.buckets.settings(bucket).n);
  }

  /**
   * Returns the offline owners that may have writes the others lack. Only valid if this device owns the whole bucket,
   * so that all partitions have the same owners.
   */
  #absentOwners(bucket: BucketName): readonly MemberId[] {
    const settings = this.#team.buckets.settings(bucket);
    return absentOwners(this.#team, settings, this.#team.placement.preferenceList(0, settings.n).primaries);
  }

  /** Like `#absentOwners`, for other rings. A local listing asks no peer, so online members count as heard. */
  #absentInOtherRings(bucket: BucketName): readonly MemberId[] {
    const team = this.#team;
    if (this.#seemsSettled) return [];
    const settings = team.buckets.settings(bucket);
    const hasReplied = (member: MemberId): boolean => team.liveness(member) === 'alive';
    const { primaries } = team.placement.preferenceList(0, settings.n);
    if (asksOneReply(settings.r, settings.n) || team.peers().every(hasReplied)) return [];
    const silent = primaries.filter((owner) => !hasReplied(owner));
    const unheard = Array.from({ length: team.partitions }, (_, partition) => {
      const provisional = this.#isProvisional(classOf(settings.n), partition) ? [team.self] : [];
      return unheardInOtherRings(team, settings, partition, { provisional, silent, hasRingChanged: false, hasReplied });
    });
    return [...new Set(unheard.flat())];
  }

  /** Whether too few owners are reachable for a read quorum. */
  #isAlone(bucket: BucketName): boolean {
    if (this.#fencing.isQuarantined) return true;
    const { n, r } = this.#team.buckets.settings(bucket);
    const { primaries } = this.#team.placement.preferenceList(0, n);
    return (
      primaries.filter((member) => this.#team.liveness(member) === 'alive').length < quorumSize(r, primaries.length)
    );
  }

  #classOf(bucket: BucketName): BucketClass {
    const { n, r } = this.#team.buckets.settings(bucket);
    return { n: classOf(n), reads: [r] };
  }

  #allSettings(): readonly BucketSettings[] {
    return [DEFAULT_SETTINGS, ...this.#team.buckets.all().map(({ settings }) => settings)];
  }

  #classes(): readonly BucketClass[] {
    const all = this.#allSettings();
    return this.#team
      .classes()
      .map(({ n }) => ({ n, reads: all.filter((settings) => classOf(settings.n) === n).map(({ r }) => r) }));
  }

  #readAll(groups: readonly DivergentKey[], timeoutMs: number, done: (rows: readonly Row[]) => void): void {
    const read: Row[] = [];
    for (const { row, kinds } of groups) {
      const ref = this.#team.keyRef(row.bucket, row.entry.key);
      this.#copies.read({
        ref,
        kinds,
        timeoutMs,
        done: (object, isComplete) => {
          // In a last-writer-wins bucket, index rows cannot identify the winner, because their times come from
          // different clocks.
          const isRead =
            object.siblings.length > 0 &&
            (isComplete || (this.#team.isLatestOnly(row.bucket) && showsValue(this.#team, ref, object)));
          read.push(
            isRead
              ? {
                  bucket: row.bucket,
                  entry: {
                    key: ref.key,
                    ...summarize(visibleSiblings(this.#team, ref, object), clockHash(ref, object)),
                  },
                }
              : this.#unread(row),
          );
          if (read.length === groups.length) done(read);
        },
      });
    }
  }

  /** The best-effort row for a key whose replica did not reply, or handed it off after the rows were listed. */
  #unread({ bucket, entry }: Row): Row {
    if (!this.#team.isLatestOnly(bucket)) return { bucket, entry };
    return { bucket, entry: { ...entry, live: Math.min(1, entry.live), siblings: Math.min(1, entry.siblings) } };
  }

  /** Whether this device is still fetching a partition that has too few other owners online. */
  #lacksOnlineOwners(): boolean {
    if (this.#fencing.isQuarantined) return true;
    const { self, partitions, placement } = this.#team;
    return this.#team.classes().some((scope) =>
      Array.from({ length: partitions }, (_, partition) => partition).some((partition) => {
        const { primaries } = placement.preferenceList(partition, toCopiesSetting(scope));
        if (!primaries.includes(self) || !this.#isPartitionPending(scope, partition)) return false;
        const others = primaries.filter((member) => member !== self && this.#team.liveness(member) === 'alive');
        return others.length < quorumSize('quorum', primaries.length);
      }),
    );
  }

  /** Partitions for which no primary replied. This device counts only where it has a copy, however old. */
  #unasked(answers: ReadonlyMap<MemberId, unknown>): readonly PartitionId[] {
    const allReplied = [this.#team.self, ...this.#team.peers()].every((member) => answers.has(member));
    if (allReplied || (this.#team.hasCopy && answers.has(this.#team.self))) return [];
    const n = this.#team.buckets.narrowestN();
    const partial: PartitionId[] = [];
    for (let partition = 0; partition < this.#team.partitions; partition += 1) {
      const { primaries } = this.#team.placement.preferenceList(partition, n);
      const isLacking =
        !this.#fencing.clones.isStale && this.#isPartitionPending({ n: classOf(n), bucket: undefined }, partition);
      if (!primaries.some((member) => answers.has(member) && !(isLacking && member === this.#team.self)))
        partial.push(partition);
    }
    return partial;
  }
}

/** Whether the page advances the cursor. Guards against requesting the same page forever. */
function advancesCursor(after: BucketName | undefined, page: readonly BucketName[]): boolean {
  const last = page.at(-1);
  return last !== undefined && (after === undefined || compareText(last, after) > 0);
}

function narrowingOf({ withDeleted, forTrash = false, forFiles = false }: ListRequest): Narrowing | undefined {
  if (!withDeleted) return forFiles ? 'files' : 'live';
  return forTrash ? 'trash' : undefined;
}
