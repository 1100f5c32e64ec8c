/**
 * Carries out the emptyings of the Trash that any member has started. main/data/trash/README.md explains the design.
 *
 *     marker arrives ─► forget its versions ─► writes delivered ─► confirm
 *     all have confirmed ─► one member frees the files' parts ─► deletes the marker, then the confirmations
 *
 * Readers forget the versions but confirm nothing, and nobody waits for them.
 *
 * Each pass derives the next steps from the records, so it can be repeated and needs no state from before a restart.
 * Passes run when a record or a member changes. A timer runs only while this device has a step to retry.
 */
import { isActive, TRASH_BUCKET, type MemberId, type Store } from '../../../p2p/index.ts';
import type { Emptying } from '../../contract/index.ts';
import { isReader, mayHoldWrites } from '../../base/engine/access.ts';
import type { Engine } from '../../base/engine/engine.ts';
import type { Scope } from '../../base/runtime/scope.ts';
import { WorkQueue } from '../../base/runtime/work-queue.ts';
import { EmptiedRows, type IsEmptied } from './emptied-rows.ts';
import { lateCopyEraser } from './late-copies.ts';
import type { ReceivedMarkers } from './received-markers.ts';
import { decodeMarker, EMPTIED, HEARD, TRASH_MARKER_PREFIX, TrashRecords, type Marker } from './trash-records.ts';

export interface EmptyingsInit {
  readonly engine: Engine;
  readonly store: Pick<Store, 'list'>;
  readonly received: ReceivedMarkers;
  readonly self: MemberId;
  /** Deletes the files' unused parts. Resolves with false if that has to wait for an offline device. */
  readonly free: (files: readonly string[]) => Promise<boolean>;
}

/** A marker that has not been deleted, and the members that have confirmed it. */
interface Open {
  readonly id: string;
  readonly marker: Marker;
  readonly heard: ReadonlySet<MemberId>;
}

const RETRIES = {
  backoff: { firstMs: 250, maxMs: 60_000 },
  failure: 'Emptying the Trash was interrupted; it is tried again.',
  isDetached: true,
};

export class Emptyings {
  readonly #init: EmptyingsInit;
  readonly #records: TrashRecords;
  readonly #emptied: EmptiedRows;
  readonly #scope: Scope;
  readonly #passes: WorkQueue;
  /** Deleting many parts takes long, and must not delay the markers that arrive meanwhile. */
  readonly #finishing: WorkQueue;
  /** By swept marker, the peers for which hints have been queued ever since the sweep. */
  readonly #hinted = new WeakMap<Marker, readonly MemberId[]>();
  readonly #eraseLateCopies: (id: string, marker: Marker) => void;
  #open: readonly Open[] = [];
  #published = JSON.stringify([[], null]);

  /** Emits `trash` when a marker arrives or `progress` changes. */
  constructor(scope: Scope, init: EmptyingsInit) {
    const { engine, store } = init;
    this.#scope = scope;
    this.#init = init;
    this.#records = new TrashRecords(engine, store);
    this.#emptied = new EmptiedRows(engine, this.#records);
    this.#eraseLateCopies = lateCopyEraser(scope, engine, (markers) => this.start(markers));
    this.#passes = new WorkQueue(scope, { ...RETRIES, run: async () => ((await this.#advance()) ? 'done' : 'retry') });
    this.#finishing = new WorkQueue(scope, {
      ...RETRIES,
      run: async () => ((await this.#finish()) ? 'done' : 'retry'),
    });
    scope.onStop(
      engine.onKeyChange(TRASH_BUCKET, (key) => {
        if (!key.startsWith(HEARD)) this.#emptied.invalidate();
        this.#passes.add();
      }),
    );
    scope.onStop(engine.onNotice(({ kind }) => kind === 'members' && this.#open.length > 0 && this.#passes.add()));
    this.#passes.add();
  }

  /** Resolves once the markers are on this device's disk and have taken effect here. */
  async start(markers: ReadonlyMap<string, Marker>): Promise<void> {
    await this.#records.setUp();
    for (const [id, marker] of markers) await this.#records.write(TRASH_MARKER_PREFIX + id, marker);
    this.#passes.add();
    await this.#passes.idle();
  }

  isEmptied(): Promise<IsEmptied> {
    return this.#emptied.load([...this.#init.received.all.values()]);
  }

  progress(): Emptying | null {
    const open = this.#open;
    if (open.length === 0) return null;
    const unheard = this.#members().filter(({ member }) => open.some(({ heard }) => !heard.has(member)));
    // An online device cannot confirm while it holds writes for an offline one, so the offline one is named.
    const offline = this.#members().filter(({ isOnline }) => !isOnline);
    const absent = unheard.filter(({ isOnline }) => !isOnline);
    const named = [absent, offline, unheard].find((members) => members.length > 0) ?? [];
    return {
      items: open.reduce((sum, { marker }) => sum + marker.items.length, 0),
      bytes: open.reduce((sum, { marker }) => sum + marker.bytes, 0),
      waitingFor: named.map(({ member }) => ({ member, name: this.#init.engine.nameOf(member) })),
    };
  }

  /** @returns false if the pass has to be retried. */
  async #advance(): Promise<boolean> {
    const { received, self, engine } = this.#init;
    const markers = await this.#records.list(TRASH_MARKER_PREFIX);
    const ended = new Map(
      markers
        .filter(({ live }) => live === 0)
        .map(({ key, writtenAt }) => [key.slice(TRASH_MARKER_PREFIX.length), writtenAt]),
    );
    const open: Open[] = [];
    for (const { key } of markers.filter(({ live }) => live > 0)) {
      const id = key.slice(TRASH_MARKER_PREFIX.length);
      const marker = received.all.get(id) ?? (await this.#receive(TRASH_MARKER_PREFIX, id));
      if (marker !== undefined) open.push({ id, marker, heard: await this.#confirmersOf(id) });
    }
    this.#open = open;
    this.#publish();
    const finished = isReader(engine) ? await this.#receiveFinished() : [];
    for (const id of received.all.keys())
      if (!open.some((one) => one.id === id) && !finished.includes(id)) await received.expire(id, ended.get(id));
    if (!isActive(engine.standing().status)) return true;
    if (isReader(engine)) return this.#forgetAll();
    const isConfirmed = await this.#confirm(open.filter(({ heard }) => !heard.has(self)));
    if (!this.#isFinisher()) return isConfirmed;
    // A team that has never emptied its Trash needs no index of live keys at its start.
    for (const { key } of ended.size === 0 ? [] : await this.#records.listLive(HEARD))
      if (ended.has(key.split('/')[1] ?? '')) await this.#records.write(key, undefined);
    for (const [id, marker] of received.all) if (ended.has(id)) this.#eraseLateCopies(id, marker);
    if (this.#ready().length > 0) this.#finishing.add();
    return isConfirmed;
  }

  /** Deleted confirmations count, because their deletion may arrive before the marker's. */
  async #confirmersOf(id: string): Promise<ReadonlySet<MemberId>> {
    const prefix = `${HEARD}${id}/`;
    return new Set((await this.#records.list(prefix)).map(({ key }) => key.slice(prefix.length)));
  }

  /** Receives the markers that were finished without this reader. Returns the ids of all finished markers. */
  async #receiveFinished(): Promise<readonly string[]> {
    const lists = await this.#records.list(EMPTIED);
    const ids = lists.filter(({ live }) => live > 0).map(({ key }) => key.slice(EMPTIED.length));
    for (const id of ids) if (!this.#init.received.all.has(id)) await this.#receive(EMPTIED, id);
    return ids;
  }

  /** @returns true if this device has none of the received markers' versions left. */
  async #forgetAll(): Promise<boolean> {
    const { received } = this.#init;
    let isDone = true;
    for (const id of received.all.keys()) if ((await received.sweep(id)) !== 'done') isDone = false;
    return isDone;
  }

  async #receive(prefix: string, id: string): Promise<Marker | undefined> {
    const marker = decodeMarker(await this.#records.read(prefix + id));
    if (marker !== undefined) await this.#init.received.add(id, marker);
    this.#emptied.invalidate();
    return marker;
  }

  /** @returns true if all the markers were confirmed. */
  async #confirm(markers: readonly Open[]): Promise<boolean> {
    const { received, self, engine } = this.#init;
    const swept: Open[] = [];
    for (const open of markers) {
      const state = await received.sweep(open.id);
      // A full device refuses a value that was written after the deletion, so it may never catch up.
      if (state === 'done' || (state === 'behind' && engine.isLowOnDisk(self))) swept.push(open);
    }
    const delivered = swept.filter(({ marker }) => !this.#holdsUndeliveredWrites(marker));
    for (const { id } of delivered) await this.#records.write(`${HEARD}${id}/${self}`, {});
    return delivered.length === markers.length;
  }

  /**
   * An undelivered write may restore a file, or carry a forgotten version. Writes that a full device refuses are
   * exempt, because it accepts them only after the space has been freed. Hints queued after the sweep are exempt too,
   * because in a large team some peer is always offline.
   */
  #holdsUndeliveredWrites(marker: Marker): boolean {
    const { engine, self } = this.#init;
    const peers = engine.members().filter(({ record, access }) => record.member !== self && access !== 'reader');
    const isFull = ({ record }: (typeof peers)[number]): boolean => engine.isLowOnDisk(record.member);
    const before = this.#hinted.get(marker);
    const hinted = peers.filter(({ hintsFor, record }) => hintsFor > 0 && (before?.includes(record.member) ?? true));
    const { unconfirmed, isWhole } = engine.writes();
    const isWriting = unconfirmed > 0 || !isWhole;
    // A write from before the sweep may not have queued its hints yet.
    if (before !== undefined || !isWriting)
      this.#hinted.set(
        marker,
        hinted.map(({ record }) => record.member),
      );
    if (!hinted.every(isFull)) return true;
    return isWriting && !peers.some(isFull);
  }

  /** The markers that all members have confirmed. */
  #ready(): readonly Open[] {
    const members = this.#members();
    return this.#open.filter(({ heard }) => members.every(({ member }) => heard.has(member)));
  }

  /** @returns false if finishing has to be retried. */
  async #finish(): Promise<boolean> {
    // A pending pass drops the markers that the previous run has finished.
    await this.#passes.idle();
    const ready = this.#isFinisher() ? this.#ready() : [];
    if (ready.length === 0) return true;
    const files = [...new Set(ready.flatMap(({ marker }) => marker.files))];
    const isFreed = files.length === 0 || (await this.#init.free(files));
    const finished = ready.filter(({ marker }) => isFreed || marker.files.length === 0);
    if (finished.length > 0) await this.#deleteMarkers(finished);
    // The return of an offline device starts a pass, so only other causes need the timer.
    return isFreed || this.#members().some(({ isOnline }) => !isOnline);
  }

  async #deleteMarkers(finished: readonly Open[]): Promise<void> {
    // A marker can arrive before its bucket's settings. A deletion would then only become its sibling.
    await this.#records.setUp();
    const hasReaders = this.#init.engine.members().some(({ access }) => access === 'reader');
    for (const { id, marker } of finished) {
      await this.#emptied.add(id, marker, hasReaders);
      await this.#records.write(TRASH_MARKER_PREFIX + id, undefined);
    }
    await this.#emptied.prune();
  }

  /** The online member with the lowest id finishes. Two members that disagree about it repeat harmless steps. */
  #isFinisher(): boolean {
    const online = this.#members().filter(({ isOnline, mayWrite }) => isOnline && mayWrite);
    return online.map(({ member }) => member).sort()[0] === this.#init.self;
  }

  /** The members to wait for. One that is handing over cannot confirm, so the wait lasts until it has finished. */
  #members(): readonly { readonly member: MemberId; readonly isOnline: boolean; readonly mayWrite: boolean }[] {
    const { engine, self } = this.#init;
    return engine
      .members()
      .filter((one) => isActive(one.record.status) && mayHoldWrites(one))
      .map(({ record: { member }, liveness, access }) => ({
        member,
        isOnline: member === self || liveness === 'alive',
        mayWrite: access !== 'reader',
      }));
  }

  #publish(): void {
    const state = JSON.stringify([this.#open.map(({ id }) => id), this.progress()]);
    if (state === this.#published) return;
    this.#published = state;
    this.#scope.emit({ type: 'trash' });
  }
}
