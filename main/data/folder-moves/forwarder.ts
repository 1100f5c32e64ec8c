/**
 * Forwards the keys, columns and links that a move of a prefix has missed. A device sweeps the prefix when the move is
 * done, and whenever it stores a write there that does not name the move. Owners take turns; two that sweep at once
 * make the same writes. Once a move has ended, late records stay, and only get back the columns that it took away.
 */
import * as v from 'valibot';
import { KEY_BYTES_MAX } from '../../../p2p/bounds.ts';
import { COLUMNS_BUCKET, contextOfToken, type ReadSibling, type Store, union } from '../../../p2p/index.ts';
import { isReader } from '../../base/engine/access.ts';
import { inBatches } from '../../base/engine/batches.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { listPages } from '../../base/engine/every-key.ts';
import { UNSIZED_KEYS } from '../../base/engine/groups.ts';
import { type Keys, mergesAutomatically } from '../../base/engine/keys.ts';
import { workerRankOf } from '../../base/engine/turns.ts';
import { MOVED_TYPE } from '../../base/formats/values.ts';
import { savedRows, type SavedRows, savedValueOrUndefined } from '../../base/runtime/saved.ts';
import type { Scope } from '../../base/runtime/scope.ts';
import { type Progress, WorkQueue } from '../../base/runtime/work-queue.ts';
import { ApiError } from '../../contract/api-error.ts';
import type { KeyName } from '../../contract/index.ts';
import { eachLimit } from '../../shared/each-limit.ts';
import type { Move } from '../../shared/links/plan.ts';
import { t } from '../../shared/messages/errors.ts';
import { hasCode } from '../../shared/reads.ts';
import { isSameKey, keyId } from '../../shared/same-key.ts';
import { SerialQueue } from '../../shared/serial-queue.ts';
import type { TeamLevel } from '../../team/level.ts';
import { applySchemaSteps, planCarry, unlessSchemaRefused } from '../columns/carry.ts';
import { isKnownEmpty } from '../columns/contents.ts';
import { forwardColumns, readTakenColumns, reclaimColumns } from '../columns/late-columns.ts';
import { updateIdsAt } from '../ids/ids.ts';
import { wasFiled } from '../moves/lookup/earlier.ts';
import type { MovingKeys } from '../moves/moving-keys.ts';
import { ownFolderMarks } from '../moves/record/folder-marks.ts';
import { followMoves } from '../moves/late/follow.ts';
import { contextOf, covering, hashOfKey, hashOfParts, isDeparture, isLive } from '../../base/formats/versions.ts';
import { moveKey } from '../moves/moving/move-key.ts';
import { resolveRecordOrigin } from '../moves/record/origin.ts';
import { unusedKey } from '../moves/moving/unused-key.ts';
import { whenIndexed } from '../index-queries/still-indexing.ts';
import type { Links } from '../links/links.ts';
import { notesLinkingTo, relinkMoved } from '../links/relink-moved.ts';
import { type LinkPorts, repairDeadLinks } from './dead-links.ts';
import type { KnownMoves } from './folder-moves.ts';
import { asContext, CARRIED, KNOWN, decodeFolderMoveMarks } from './marks.ts';
import { moved, type Route, type Rule } from './routes.ts';
import { replaceVersions } from '../moves/proofs/replace.ts';

export interface ForwarderInit extends Pick<LinkPorts, 'search'> {
  readonly links: LinkPorts['links'] & Pick<Links, 'requireIndex'>;
  readonly engine: Engine;
  readonly portsOf: (engine: Engine) => MovingKeys;
  readonly store: Pick<Store, 'meta' | 'commit'>;
  readonly moves: KnownMoves;
  readonly level: Pick<TeamLevel, 'earlyWriters'>;
  readonly self: string;
}

/** Collects the writes of a returning device into one sweep. */
const FIRST_MS = 2_000;
const TURN_MS = 3_000;
const STRANDED_MAX = 10_000;
/** A forward that fails with one of these codes would fail again. */
const REFUSED = ['BAD_REQUEST', 'NOT_FOUND', 'HAS_SIBLINGS'] as const;

export class Forwarder {
  readonly #scope: Scope;
  readonly #init: ForwarderInit;
  readonly #keys: Keys;
  readonly #sweeps: WorkQueue<KeyName>;
  /** The keys that were written in a bucket whose move has ended. Writes there have no marks that tell late ones. */
  readonly #stranded: WorkQueue<KeyName>;
  readonly #turns = new SerialQueue();
  /** For each prefix, a hash of the rules of its last sweep. The row is missing while a sweep is due. */
  readonly #rows: SavedRows<string>;
  readonly #swept = new Map<string, string>();
  /** The prefixes that were written since their last sweep began. */
  readonly #written = new Set<string>();

  private constructor(scope: Scope, init: ForwarderInit) {
    this.#scope = scope;
    this.#init = init;
    this.#keys = init.portsOf(inBatches(init.engine));
    this.#rows = savedRows(init.store, 'folder-sweep/1/', { schema: v.string() });
    this.#sweeps = new WorkQueue(scope, {
      idOf: hashOfKey,
      run: (place) => this.#sweep(place),
      backoff: { firstMs: FIRST_MS, maxMs: 300_000 },
      failure: 'Keys could not follow their folder; it is tried again.',
      isDetached: true,
    });
    this.#stranded = new WorkQueue(scope, {
      idOf: keyId,
      run: (name) => (isReader(init.engine) ? Promise.resolve() : this.#reclaimColumns([name], [])).then(() => 'done'),
      delayMs: FIRST_MS,
      waitingMax: STRANDED_MAX,
      failure: 'A record could not get its columns back; it is tried again.',
      isDetached: true,
    });
  }

  static async open(scope: Scope, init: ForwarderInit): Promise<Forwarder> {
    const { engine, moves } = init;
    const forwarder = new Forwarder(scope, init);
    for (const [id, row] of await forwarder.#rows.all()) forwarder.#swept.set(id, savedValueOrUndefined(row) ?? '');
    scope.onStop(moves.onChange(() => forwarder.#rulesChanged()));
    scope.onStop(
      engine.onNotice((notice) => {
        if (!('writtenAt' in notice)) return;
        if (moves.routes.abandoned.has(notice.bucket))
          forwarder.#stranded.add({ bucket: notice.bucket, key: notice.key });
        if (!moves.routes.rulesAt(notice).some(isForwarding)) return;
        const marks = decodeFolderMoveMarks(contextOfToken(notice.bucket, notice.key, notice.context()));
        const { to, rules } = moves.routes.ofKey(notice, marks);
        if (rules[0] !== undefined && !isSameKey(to, notice)) forwarder.#schedule(rules[0].from);
      }),
    );
    scope.onStop(
      engine.onKeyChange(COLUMNS_BUCKET, (bucket) => {
        const place = { bucket, key: '' };
        if (moves.routes.rulesAt(place).some(isForwarding) || moves.routes.abandoned.has(bucket))
          forwarder.#schedule(place);
      }),
    );
    forwarder.#rulesChanged();
    return forwarder;
  }

  /**
   * Takes keys that were undeleted or restored to where their folder is now, and repairs their links.
   * @param signal Ends a wait for an index that is being built.
   * @returns Their keys, in the same order. A key that cannot move yet follows later.
   */
  async follow(names: readonly KeyName[], signal?: AbortSignal): Promise<readonly KeyName[]> {
    if (!this.#init.moves.routes.rules.some(isForwarding)) return names;
    const { moves } = await this.#forward(names, signal);
    const now = new Map(moves.map(({ from, to }) => [keyId(from), to]));
    const keys = names.map((name) => now.get(keyId(name)) ?? name);
    await this.#reclaimColumns(names, moves);
    await repairDeadLinks(this.#linkPorts(signal), keys, []);
    return keys;
  }

  #rulesChanged(): void {
    for (const [id, { place, hash }] of this.#places()) if (this.#swept.get(id) !== hash) this.#schedule(place);
  }

  #places(): ReadonlyMap<string, { readonly place: KeyName; readonly hash: string }> {
    const places = new Map<string, { place: KeyName; hash: string }>();
    const { rules, abandoned } = this.#init.moves.routes;
    const ended = [...abandoned.values()].flat().map(({ from, id }) => ({ from, id: `${id}/ended` }));
    for (const { from, id } of [...rules.filter(isForwarding), ...ended])
      places.set(hashOfKey(from), { place: from, hash: hashOfParts(places.get(hashOfKey(from))?.hash, id) });
    return places;
  }

  #schedule(place: KeyName): void {
    const id = hashOfKey(place);
    if (this.#written.has(id)) return;
    this.#written.add(id);
    // If the row stays, only a restart before the sweep leaves the work to the other owners.
    if (this.#swept.delete(id)) this.#rows.remove(id).catch(() => undefined);
    this.#sweeps.add(place, FIRST_MS + TURN_MS * workerRankOf(this.#init, { bucket: place.bucket, key: id }));
  }

  async #sweep(place: KeyName): Promise<Progress> {
    const { engine, moves } = this.#init;
    const id = hashOfKey(place);
    const hash = this.#places().get(id)?.hash;
    this.#written.delete(id);
    if (hash === undefined || isReader(engine)) return 'done';
    const forwards = moves.routes.rulesAt(place).some((rule) => isForwarding(rule) && isSameKey(rule.from, place));
    if (!forwards && (await readTakenColumns(engine, place.bucket)).length === 0) return this.#finish(id, hash);
    const live: KeyName[] = [];
    const vacated: KeyName[] = [];
    let isWhole = true;
    const { bucket } = place;
    for await (const { entries, partial } of listPages(engine, { bucket, prefix: place.key, withDeleted: true })) {
      isWhole &&= partial.length === 0;
      for (const row of entries)
        if (row.live > 0) live.push({ bucket, key: row.key });
        else if (row.contentType === MOVED_TYPE) vacated.push({ bucket, key: row.key });
    }
    if (!forwards) {
      await this.#reclaimColumns(live, []);
      return isWhole ? this.#finish(id, hash) : 'retry';
    }
    const forwarded = await this.#forward(live);
    if (place.key === '') await this.#forwardColumns(place);
    const settled = forwarded.isWaiting ? forwarded.moves.map(({ from }) => from) : live;
    await this.#reclaimColumns(settled, forwarded.moves);
    const rule = moves.routes.rulesAt(place).findLast(({ from }) => isSameKey(from, place));
    const presumed = vacated.flatMap((from) =>
      rule === undefined ? [] : { from, to: moves.routes.ofKey(moved(from, rule), { [rule.job]: CARRIED }).to },
    );
    const notes = [...forwarded.moves.map(({ to }) => to), ...(await notesLinkingTo(this.#linkPorts(), presumed))];
    const areLinksChecked = await repairDeadLinks(this.#linkPorts(), notes, vacated);
    return !isWhole || !areLinksChecked || forwarded.isWaiting ? 'retry' : this.#finish(id, hash);
  }

  async #finish(id: string, hash: string): Promise<Progress> {
    if (this.#written.has(id)) return 'done';
    this.#swept.set(id, hash);
    await this.#rows.put(id, hash);
    return 'done';
  }

  async #forward(
    names: readonly KeyName[],
    signal?: AbortSignal,
  ): Promise<{ readonly moves: readonly Move[]; readonly isWaiting: boolean }> {
    const { engine, links } = this.#init;
    if (names.some((name) => this.#mayForward(name))) await whenIndexed(() => links.requireIndex(), signal);
    return this.#turns.run(async () => {
      const moves: Move[] = [];
      const taken: KeyName[] = [];
      let isWaiting = false;
      const attempt = async (from: KeyName, mayNumber: boolean): Promise<void> => {
        this.#scope.signal.throwIfAborted();
        const to = await this.#forwardKey(from, mayNumber).catch((error: unknown) => {
          if (!(error instanceof ApiError)) throw error;
          if (hasCode(error, 'KEY_EXISTS') && !mayNumber) return void taken.push(from);
          return REFUSED.some((code) => hasCode(error, code)) ? undefined : ('waiting' as const);
        });
        if (to === 'waiting') isWaiting = true;
        else if (to !== undefined) moves.push({ from, to });
      };
      await eachLimit(names, UNSIZED_KEYS, (name) => attempt(name, false));
      // A numbered key may be the destination of another key, so these come last, one at a time.
      for (const name of taken) await attempt(name, true);
      const { steps } = await planCarry(engine, { items: [], keys: moves, emptyTargets: [] });
      await unlessSchemaRefused(this.#scope.log, applySchemaSteps(engine, steps));
      await relinkMoved(this.#linkPorts(signal), moves);
      return { moves, isWaiting };
    });
  }

  #mayForward(name: KeyName): boolean {
    return mergesAutomatically(this.#keys, name.bucket) && this.#init.moves.routes.rulesAt(name).length > 0;
  }

  /** Returns `undefined` if the key stays. */
  async #forwardKey(from: KeyName, mayNumber: boolean): Promise<KeyName | 'waiting' | undefined> {
    const { engine, level } = this.#init;
    const ports = this.#keys;
    if (!this.#mayForward(from)) return undefined;
    const { state, read } = await followMoves(ports, from, await ports.read(from));
    if (state === 'waiting') return state;
    const live = read.siblings.filter(isLive);
    const { to: wanted, marks, rules } = await this.#resolveRoute(from, read.siblings);
    const folder = rules.at(-1)?.job;
    if (live.length === 0 || folder === undefined || isSameKey(wanted, from)) return undefined;
    if (Buffer.byteLength(wanted.key) > KEY_BYTES_MAX) return undefined;
    const early = level.earlyWriters();
    const unmarked = live.find(({ writtenBy }) => early.includes(writtenBy));
    if (unmarked !== undefined) return this.#pin(from, read.siblings, unmarked).then(() => undefined);
    // A move onto a deleted record would take that record's row in the Trash.
    if (!mayNumber && !(await ports.read(wanted)).siblings.every(isDeparture))
      throw new ApiError('KEY_EXISTS', t.phrase('moveTargetTaken'));
    const to = mayNumber ? await this.#freeKey(from, live, wanted) : wanted;
    await ports.inTurn([from, to], () => moveKey(ports, from, to, { folder, marks: asContext(marks) }));
    // After a failure, `IdUpdater` makes the update.
    await updateIdsAt(engine, [to, from]).catch(() => undefined);
    return to;
  }

  async #resolveRoute(name: KeyName, siblings: readonly ReadSibling[]): Promise<Route> {
    const { routes } = this.#init.moves;
    // `#pin` cannot give a record a mark that its key already has.
    const mayPin = this.#init.level.earlyWriters().length > 0;
    const marks = decodeFolderMoveMarks(mayPin ? covering(siblings) : await ownFolderMarks(this.#keys, name, siblings));
    const route = routes.ofKey(name, marks);
    const undone = route.rules[0]?.undoes;
    if (undone === undefined || marks[undone] !== CARRIED) return route;
    // A record inherits the marks of the earlier records at its key, but an undo takes back only what its job carried.
    for (const { past } of siblings.filter(isLive)) if (!(await wasFiled(this.#keys, name, past))) return route;
    return routes.ofKey(name, { ...marks, [undone]: KNOWN });
  }

  /** Releases up to 0.3 marked nothing, so their keys may be here on purpose. Later edits inherit this mark. */
  #pin(name: KeyName, siblings: readonly ReadSibling[], version: ReadSibling): Promise<unknown> {
    const past = union(covering([version]), asContext(this.#init.moves.routes.marksAt(name)));
    const step = { id: ['pin', version.dot], past, kind: 'relink' } as const;
    return replaceVersions(this.#keys, { name, siblings }, version, step, { kind: 'same' });
  }

  /** A key that has a copy of the same record counts as free. The move there then fails until the copies are joined. */
  async #freeKey(from: KeyName, live: readonly ReadSibling[], wanted: KeyName): Promise<KeyName> {
    const ports = this.#keys;
    const originsAt = (name: KeyName, siblings: readonly ReadSibling[]) =>
      Promise.all(siblings.filter((one) => !isDeparture(one)).map((one) => resolveRecordOrigin(ports, name, one)));
    const own = await originsAt(from, live);
    const taken: [KeyName, readonly ReadSibling[]][] = [];
    const free = await unusedKey(ports, wanted, (siblings, name) => {
      taken.push([name, siblings]);
      return siblings.length === 0 || (isSameKey(name, wanted) && siblings.every(isDeparture));
    });
    for (const [name, siblings] of taken)
      if ((await originsAt(name, siblings)).some((one) => one === undefined || own.includes(one))) return name;
    return free;
  }

  async #forwardColumns(place: KeyName): Promise<void> {
    const { engine, moves } = this.#init;
    const isVacated = await isKnownEmpty(engine, place.bucket);
    const marks = {
      ...decodeFolderMoveMarks(contextOf(await this.#keys.read({ bucket: COLUMNS_BUCKET, key: place.bucket }))),
    };
    // The columns of a bucket that a losing rename has made came with that rename.
    for (const { loser } of moves.routes.rulesAt(place))
      if (isVacated && loser?.isRename === true) marks[loser.job] = CARRIED;
    const { to, rules } = moves.routes.ofPlace(place, marks);
    if (to.bucket === place.bucket || !rules.every(isForwarding)) return;
    const move = {
      isVacated,
      isRename: to.key === '' && rules.every(({ isRename }) => isRename),
      at: rules[0]?.done?.at ?? 0,
    };
    await unlessSchemaRefused(this.#scope.log, forwardColumns(engine, place.bucket, to.bucket, move));
  }

  async #reclaimColumns(names: readonly KeyName[], forwarded: readonly Move[]): Promise<void> {
    const { engine } = this.#init;
    const now = new Map(forwarded.map(({ from, to }) => [keyId(from), to]));
    for (const [bucket, group] of Map.groupBy(names, (name) => name.bucket)) {
      const records = group.map((name) => now.get(keyId(name)) ?? name);
      await unlessSchemaRefused(this.#scope.log, reclaimColumns(engine, bucket, records));
    }
  }

  #linkPorts(signal?: AbortSignal): LinkPorts {
    const { links, search, moves } = this.#init;
    return { links, search, ports: this.#keys, routes: moves.routes, signal };
  }
}

function isForwarding({ forwards, done }: Rule): boolean {
  return forwards && done !== undefined;
}
