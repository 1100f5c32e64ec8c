/**
 * Writes a notice when a write through this member assigns a row, mentions somebody, or overrules a version. Only the
 * writing member sends it, so replication, upgrades and index rebuilds notify nobody.
 */
import { createHash } from 'node:crypto';
import * as v from 'valibot';
import { COLUMNS_BUCKET, contextOfToken, covers, EMPTY_CONTEXT, EXPIRED_TYPE } from '../../../p2p/index.ts';
import { isInternalBucket, union } from '../../../p2p/index.ts';
import type { HistoryOutcome, KeyCommand, MemberId, Outcome, Store } from '../../../p2p/index.ts';
import { writeTraits } from '../../../p2p/write-id.ts';
import type { ColumnSpec, KeyName } from '../../contract/index.ts';
import { isReader } from '../../base/engine/access.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { setUp } from '../../base/engine/internal-buckets.ts';
import { toIso } from '../../base/engine/outcomes.ts';
import type { EngineStep, KeyEngine } from '../../base/engine/steps.ts';
import { COMMENTS_BUCKET } from '../../base/formats/internal-buckets.ts';
import { dotOf, hashOfKey, isLive, storedContext, contextJsonReplacer } from '../../base/formats/versions.ts';
import { setNewest } from '../../../p2p/maps.ts';
import { savedRows, type SavedRows } from '../../base/runtime/saved.ts';
import type { Scope } from '../../base/runtime/scope.ts';
import { type Progress, WorkQueue } from '../../base/runtime/work-queue.ts';
import { languageOf } from '../../shared/content-type.ts';
import { isProse } from '../../shared/merge/auto-merge.ts';
import { keyId } from '../../shared/same-key.ts';
import { readLocalSchema } from '../columns/schemas.ts';
import { noticeCause, type NoticeCause, noticeKey, type StoredNotice } from '../comments/notice-format.ts';
import { setFlagKey } from '../comments/read-marks.ts';
import { Registry } from '../ids/registry.ts';
import { resolveRecordOrigin } from '../moves/index.ts';
import type { People } from '../people/people.ts';
import { addedCauses, addresseesOf, isPutBack, namesPerson } from './addressees.ts';
import { overruledVersions } from './overruled.ts';

interface SenderInit {
  readonly engine: Engine;
  readonly store: Pick<Store, 'meta' | 'commit' | 'list'>;
  readonly people: Pick<People, 'all' | 'actor' | 'resolve'>;
  readonly self: MemberId;
}

const NAME = v.object({ bucket: v.string(), key: v.string() });
const UNSENT = v.object({
  id: v.string(),
  name: NAME,
  /** A context that identifies the record. */
  past: storedContext,
  by: v.string(),
  at: v.string(),
  cause: noticeCause,
});

type Unsent = v.InferOutput<typeof UNSENT>;
type Put = Extract<KeyCommand, { readonly kind: 'put' }>;

/** Leaves time to finish the sentence. */
const DELAY_MS = 3_000;
/** A merge waits for the history of its key. */
const HISTORY_TIMEOUT_MS = 2_000;
const REMEMBERED_MAX = 10_000;
const AT_SIGN = 0x40;

export class NoticeSender {
  readonly #scope: Scope;
  readonly #init: SenderInit;
  readonly #saved: SavedRows<Unsent>;
  readonly #queue: WorkQueue<Unsent>;
  readonly #columns = new Map<string, readonly ColumnSpec[]>();
  /**
   * The keys that were read with several siblings. A program's merge is an ordinary put, and this spares all other puts
   * a read. That read must precede the write, which may drop the siblings and their base from the history.
   */
  readonly #conflicts = new Map<string, KeyName>();
  readonly #savedConflicts: SavedRows<KeyName>;
  #schemaChanges = 0;

  constructor(scope: Scope, init: SenderInit) {
    this.#scope = scope;
    this.#init = init;
    this.#saved = savedRows(init.store, 'inbox/unsent/', { schema: UNSENT, replacer: contextJsonReplacer });
    this.#savedConflicts = savedRows(init.store, 'inbox/conflicts/', { schema: NAME });
    this.#queue = new WorkQueue<Unsent>(scope, {
      idOf: ({ id }) => id,
      run: (unsent) => this.#send(unsent),
      delayMs: DELAY_MS,
      isDetached: true,
      failure: 'A notice for an inbox could not be written.',
    });
    scope.onStop(
      init.engine.onKeyChange(COLUMNS_BUCKET, (bucket) => {
        this.#schemaChanges += 1;
        this.#columns.delete(bucket);
      }),
    );
  }

  async resume(): Promise<void> {
    for (const row of (await this.#saved.all()).values()) if ('value' in row) this.#queue.add(row.value);
    for (const row of (await this.#savedConflicts.all()).values())
      if ('value' in row) this.#conflicts.set(keyId(row.value), row.value);
  }

  readonly step: EngineStep = (command, next) => {
    const { people } = this.#init;
    if (
      (command.kind !== 'get' && command.kind !== 'put') ||
      people.all.length === 0 ||
      isInternalBucket(command.bucket)
    )
      return next.execute(command);
    if (command.kind === 'get') return next.execute(command).then((outcome) => this.#noteRead(command, outcome));
    return this.#mayNotify(command) ? this.#write(command, next) : next.execute(command);
  };

  /** A read neither waits for the disk nor fails with it. */
  #noteRead({ bucket, key }: KeyName, outcome: Outcome): Outcome {
    const name = { bucket, key };
    if (outcome.kind !== 'read' || outcome.siblings.length < 2 || this.#conflicts.has(keyId(name))) return outcome;
    const [oldest] = this.#conflicts.set(keyId(name), name).values();
    this.#savedConflicts.put(hashOfKey(name), name).catch(() => undefined);
    if (oldest !== undefined && this.#conflicts.size > REMEMBERED_MAX) this.#forget(oldest);
    return outcome;
  }

  #forget(name: KeyName): void {
    if (this.#conflicts.delete(keyId(name))) this.#savedConflicts.remove(hashOfKey(name)).catch(() => undefined);
  }

  /** Lets most writes pass without parsing or reading anything. */
  #mayNotify(put: Put): boolean {
    const { value, contentType } = put;
    if (contentType === EXPIRED_TYPE || !writeTraits(put).notifies) return false;
    if (this.#conflicts.has(keyId(put))) return true;
    if (value === undefined) return false;
    if (languageOf(contentType) !== 'json') return isProse(contentType) && value.includes(AT_SIGN);
    return value.includes(AT_SIGN) || this.#mayAssign(put);
  }

  /** Only a row that names somebody waits for its bucket's columns, so that other writes keep their order. */
  #mayAssign(put: Put): boolean {
    const columns = this.#columns.get(put.bucket);
    if (columns !== undefined) return columns.some(({ kind }) => kind === 'person');
    if (namesPerson(put, this.#init.people.all)) return true;
    // After a failure, the next write tries again.
    this.#loadColumns(put.bucket).catch(() => undefined);
    return false;
  }

  /** A failure to notify never fails the write. */
  async #write(put: Put, next: KeyEngine): Promise<Outcome> {
    const { store } = this.#init;
    const warn = (error: unknown): undefined =>
      void this.#scope.log('warn', 'The notices of a write could not be prepared.', { err: error });
    const notices = (await this.#collectNotices(put).catch(warn)) ?? [];
    const outcome = await next.execute(put);
    // A write that misses its quorum may be stored, and its retry then changes nothing.
    if (notices.length > 0 && (outcome.kind === 'written' || (outcome.kind === 'unreachable' && outcome.durable > 0))) {
      await store.commit(notices.map((one) => this.#saved.mutation(one.id, one))).catch(warn);
      for (const one of notices) this.#queue.add(one);
    }
    return outcome;
  }

  async #collectNotices(put: Put): Promise<readonly Unsent[]> {
    const { engine, people, self } = this.#init;
    const { bucket, key, context = '', batch, timeoutMs } = put;
    const name = { bucket, key };
    const by = people.actor() ?? engine.nameOf(self);
    const isColleague = ({ to }: NoticeCause): boolean => to !== by && people.all.some((one) => one.name === to);
    const columns = await this.#loadColumns(bucket);
    const now = addresseesOf(put, columns, people.all);
    const isMerge = this.#conflicts.has(keyId(name));
    if (!isMerge && !addedCauses(now, []).some(isColleague)) return [];

    const get = {
      kind: 'get',
      ...name,
      ...(batch && { batch }),
      ...(timeoutMs !== undefined && { timeoutMs }),
    } as const;
    const policy = engine.bucketSettings(bucket).n === 'all' ? 'local' : 'available';
    const outcome = await engine.execute({ ...get, r: 'one', policy });
    const read = outcome.kind === 'read' ? outcome : undefined;
    const siblings = read?.siblings ?? [];
    // Without the replaced version, an edit cannot be told from an assignment.
    if (read === undefined && context !== '') return [];
    const seen = union(put.past ?? EMPTY_CONTEXT, contextOfToken(bucket, key, context));
    const unsent = (cause: NoticeCause, past = seen): Unsent => {
      const facts = JSON.stringify([name, cause, past], contextJsonReplacer);
      const id = createHash('sha256').update(facts).digest('hex').slice(0, 32);
      return { id, name, past, by, at: toIso(engine.clock.wallMs()), cause };
    };
    const before = siblings.map((one) => addresseesOf(one, columns, people.all));
    const notices = addedCauses(now, before).map((cause) => unsent(cause));
    if (read === undefined || siblings.length < 2) this.#forget(name);
    else {
      const overruled = await overruledVersions({
        read,
        readHistory: () => this.#readHistory(name, HISTORY_TIMEOUT_MS),
        result: put,
        seen,
        columns,
      });
      const notified = new Set<string>();
      for (const { version, sibling } of overruled) {
        const to = people.resolve(engine.personOf(version.writtenBy) ?? '');
        if (notified.has(`${sibling.dot} ${to}`)) continue;
        notified.add(`${sibling.dot} ${to}`);
        const cause = {
          reason: 'overruled',
          to,
          sibling: sibling.dot,
          ...(isLive(version) && { dot: version.dot }),
        } as const;
        notices.push(unsent(cause, sibling.past));
      }
    }
    return notices.filter(({ cause }) => isColleague(cause));
  }

  async #send(unsent: Unsent): Promise<Progress> {
    const { engine } = this.#init;
    const { id, name, by, at, cause } = unsent;
    const registry = new Registry(engine);
    const origin = await resolveRecordOrigin(registry.ports, name, unsent);
    if (origin === undefined) return 'retry';
    if (!isReader(engine) && (await this.#isNews(unsent, origin))) {
      // Every release expects the bucket of ids wherever that of comments exists.
      await registry.create();
      await setUp(engine, COMMENTS_BUCKET);
      const notice: StoredNotice = { version: 1, record: { ...name, origin }, by, at, cause };
      await setFlagKey(engine, noticeKey(id), true, JSON.stringify(notice));
    }
    await this.#saved.remove(id);
    return 'done';
  }

  async #isNews({ name, past, cause }: Unsent, origin: string): Promise<boolean> {
    const { engine, people } = this.#init;
    if (cause.reason === 'overruled') return true;
    const { ports } = new Registry(engine);
    const columns = await this.#loadColumns(name.bucket);
    const earlier = [];
    for (const version of (await this.#readHistory(name)).versions)
      if (covers(past, dotOf(version.dot)) && (await resolveRecordOrigin(ports, name, version)) === origin)
        earlier.push(addresseesOf(version, columns, people.all));
    return !isPutBack(cause, earlier);
  }

  async #readHistory(name: KeyName, timeoutMs?: number): Promise<Pick<HistoryOutcome, 'siblings' | 'versions'>> {
    const outcome = await this.#init.engine.execute({
      kind: 'history',
      ...name,
      r: 'one',
      withOlder: true,
      ...(timeoutMs !== undefined && { timeoutMs }),
    });
    return outcome.kind === 'history' ? outcome : { siblings: [], versions: [] };
  }

  async #loadColumns(bucket: string): Promise<readonly ColumnSpec[]> {
    const { engine, store } = this.#init;
    const changes = this.#schemaChanges;
    const columns = this.#columns.get(bucket) ?? (await readLocalSchema(engine, store, bucket)).columns;
    if (changes === this.#schemaChanges) setNewest(this.#columns, bucket, columns, REMEMBERED_MAX);
    return columns;
  }
}
