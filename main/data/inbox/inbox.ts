/** Derives a person's inbox from the search index, and records what they have read and been notified of. */
import * as v from 'valibot';
import { COLUMNS_BUCKET, IDS_BUCKET, isInternalBucket, type MemberId, type Store } from '../../../p2p/index.ts';
import type { InboxItem, InboxList, InboxNotice, KeyName, NewComments, Params } from '../../contract/index.ts';
import { isReader, markedIfRemoved } from '../../base/engine/access.ts';
import type { Phone } from '../../base/engine/call.ts';
import { UNSIZED_KEYS } from '../../base/engine/groups.ts';
import { readLocal } from '../../base/engine/keys.ts';
import { toIso, unlessUnreachable } from '../../base/engine/outcomes.ts';
import { COMMENTS_BUCKET } from '../../base/formats/internal-buckets.ts';
import { isLive } from '../../base/formats/versions.ts';
import { savedRows, type SavedRows } from '../../base/runtime/saved.ts';
import type { Scope } from '../../base/runtime/scope.ts';
import { type Progress, WorkQueue } from '../../base/runtime/work-queue.ts';
import { titleCell } from '../../shared/meaning/rows.ts';
import { eachLimit, mapLimit } from '../../shared/each-limit.ts';
import { personKey } from '../../shared/people/names.ts';
import { hasCode } from '../../shared/reads.ts';
import { keyId } from '../../shared/same-key.ts';
import { readSchema } from '../columns/schemas.ts';
import { reportComments } from '../comments/events.ts';
import { hasComments } from '../comments/format.ts';
import { parseReadMark, readMarkKey, setFlagKey } from '../comments/read-marks.ts';
import { commentOf, readCommentCopies } from '../comments/threads.ts';
import { findRecord } from '../ids/ids.ts';
import { Registry } from '../ids/registry.ts';
import { isStillIndexing, unlessIndexing } from '../index-queries/still-indexing.ts';
import type { People } from '../people/people.ts';
import { NotificationTimer } from '../reminders/notification-timer.ts';
import { RemoteChanges } from '../reminders/remote-changes.ts';
import type { InboxRow, NoticeRow } from '../search/protocol.ts';
import type { Search } from '../search/search.ts';
import { parseJsonRow } from './addressees.ts';
import { Clashes, type ClashesInit } from './clashes.ts';
import { foldNotices } from './folding.ts';
import { NoticeReader } from './notice-reader.ts';
import { unindexedField } from '../search/switches.ts';

export interface InboxInit extends ClashesInit {
  readonly store: Pick<Store, 'meta' | 'commit'>;
  readonly search: Pick<Search, 'linkIndex' | 'linkIndexIfKept'>;
  readonly people: Pick<People, 'all' | 'actor' | 'resolve' | 'onChange'>;
  readonly self: MemberId;
}

export const INBOX_ITEMS_MAX = 1_000;
const LIMIT_DEFAULT = 50;
/** Shorter than for reminders, because a colleague may be waiting for the answer. */
const QUIET_MS = 10_000;
const INDEX_WAIT_MS = 3_000;
/** The delay before the read marks of deleted comments are deleted. */
const CLEANUP_MS = 60_000;
const FLAG = { schema: v.literal(true) };
const NOTICE_LIFE_MS = 180 * 24 * 3_600_000;

type Located = InboxRow & KeyName;
type Notified = NewComments['items'][number];

interface Rows {
  readonly rows: readonly InboxRow[];
  readonly notices: readonly NoticeRow[];
  readonly complete: boolean;
}

/** Records whether one request needed data that is only on other devices, and did not get it. */
interface Coverage {
  isPartial: boolean;
}

export class Inbox {
  readonly #init: InboxInit;
  /** The marks of readers, who cannot write to the team. */
  readonly #localMarks: SavedRows<true>;
  readonly #notified: SavedRows<true>;
  readonly #timer: NotificationTimer;
  readonly #events: WorkQueue;
  readonly #clashes: Clashes;
  /** The keys of the records that were looked up. A write to one may change an inbox. */
  readonly #watched = new Set<string>();
  readonly #watchedBuckets = new Set<string>();
  readonly #remote: RemoteChanges;

  constructor(scope: Scope, init: InboxInit) {
    const { engine, store, people } = init;
    this.#init = init;
    this.#localMarks = savedRows(store, 'inbox/marks/', FLAG);
    this.#notified = savedRows(store, 'inbox/notified/', FLAG);
    this.#events = reportComments(scope, engine, 'inbox');
    this.#timer = new NotificationTimer(scope, engine, QUIET_MS, () => {
      this.#clashes.tick();
      if (this.#remote.takeChange()) this.#events.add();
      if (this.#timer.takePrompt() && hasComments(engine)) this.#events.add(undefined, 0);
    });
    const { ticker } = this.#timer;
    this.#clashes = new Clashes(scope, init, ticker);
    this.#remote = new RemoteChanges(
      scope,
      init,
      ticker,
      (name) => name === undefined || this.#watched.delete(keyId(name)),
    );
    const cleanup = new WorkQueue(scope, {
      run: () => this.#deleteObsoleteMarks(),
      delayMs: CLEANUP_MS,
      failure: 'The read marks of deleted comments could not be deleted.',
    });
    // The last run of the member may have ended before its cleanup.
    if (hasComments(engine)) cleanup.add();
    const changed = (): void => void (hasComments(engine) && this.#events.add());
    scope.onStop(
      engine.onKeyChange(COMMENTS_BUCKET, () => {
        this.#timer.noteChange();
        cleanup.add();
        changed();
      }),
    );
    scope.onStop(engine.onKeyChange(COLUMNS_BUCKET, changed));
    scope.onStop(people.onChange(changed));
    scope.onStop(
      engine.onNotice((notice) => {
        if (notice.kind === 'members') changed();
        else if (this.#watched.size > 0 && 'by' in notice && 'context' in notice && this.#watched.delete(keyId(notice)))
          changed();
      }),
    );
  }

  async list(params: Params<'inbox'>, phone?: Phone): Promise<InboxList> {
    const list = markedIfRemoved(this.#init.engine, await this.#listMessages(params, phone));
    if (params.clashes !== true) return list;
    const { found, complete, isPartial, unindexed } = await this.#clashes.list(this.#names(phone));
    return {
      ...list,
      clashes: found.slice(0, params.limit ?? LIMIT_DEFAULT),
      clashCount: found.length,
      unread: Math.min(list.unread + found.length, INBOX_ITEMS_MAX),
      complete: list.complete && complete,
      ...(isPartial && { partial: true }),
      ...unindexedField(unindexed),
    };
  }

  async #listMessages(params: Params<'inbox'>, phone?: Phone): Promise<InboxList> {
    const coverage = { isPartial: !this.#holdsComments() };
    const { rows, notices, complete } = await this.#rows(phone);
    const comments = await buildInboxPage(rows, params, (some, most) => this.#locate(some, most, coverage));
    const items = await this.#items(comments.page);
    const asked = params.notices === true ? notices : [];
    const { page, unread } = await buildInboxPage(asked, params, (some, most) =>
      this.#notices(some, most, coverage, params.fold),
    );
    this.#remote.noteAnswer(coverage.isPartial);
    return {
      items,
      unread: Math.min(comments.unread + unread, INBOX_ITEMS_MAX),
      complete,
      ...(params.notices === true && { notices: page }),
      ...(coverage.isPartial && { partial: true }),
    };
  }

  /** False while this device fetches the comments, or after an administrator has lowered their `n`. */
  #holdsComments(): boolean {
    const { engine } = this.#init;
    return !hasComments(engine) || (engine.holdsAll(COMMENTS_BUCKET) && engine.holdsAll(IDS_BUCKET));
  }

  /** Returns the number of marks written. */
  async markRead(ids: readonly string[], phone?: Phone): Promise<number> {
    const { engine, store } = this.#init;
    const [person = ''] = this.#names(phone);
    const { rows, notices, complete } = await this.#rows(phone, 0);
    const unread = new Map([...rows, ...notices].map((row) => [row.id, isUnread(row)]));
    // An incomplete index may lack the comment, and a needless mark does no harm.
    const isWhole = complete && this.#holdsComments();
    const keys = [...new Set(ids)].filter((id) => unread.get(id) ?? !isWhole).map((id) => readMarkKey({ person, id }));
    if (keys.length === 0) return 0;
    if (isReader(engine) || phone?.isReadOnly === true)
      await store.commit(keys.map((key) => this.#localMarks.mutation(key, true)));
    else await eachLimit(keys, UNSIZED_KEYS, (key) => setFlagKey(engine, key, true));
    this.#events.add(undefined, 0);
    return keys.length;
  }

  /** Returns nothing while it is too early to notify. The event `inbox` follows when the time has come. */
  async take({ notices = false }: Params<'takeComments'>): Promise<NewComments> {
    if (!hasComments(this.#init.engine)) return { count: 0, items: [] };
    const { count, items } = await this.#timer.take(() => this.#takeNew(notices));
    const fresh: readonly Notified[] = [
      ...items.flatMap((item) => ('reason' in item ? toNotified(item) : [])),
      ...(await this.#items(items.filter((item) => 'record' in item))),
    ];
    // The items count as notified by now, so an unreadable title must not fail the call.
    const titled = fresh.map((item) => this.#withTitle(item).catch(() => item));
    return { count, items: await Promise.all(titled) };
  }

  async #withTitle(item: Notified): Promise<Notified> {
    const { engine, search } = this.#init;
    const [first] = (await search.linkIndex().read(item)).stored;
    const values = first === undefined ? null : parseJsonRow(first);
    const title = values === null ? undefined : titleCell((await readSchema(engine, item.bucket)).columns, values);
    return { ...item, ...(title !== undefined && { title }) };
  }

  async #takeNew(withNotices: boolean): Promise<readonly (Located | InboxNotice)[] | undefined> {
    const { rows, notices, complete } = await this.#rows();
    // An incomplete index may lack the marks.
    if (!complete) return undefined;
    const notified = await this.#notified.all();
    const isNew = (row: InboxRow | NoticeRow): boolean => isUnread(row) && !notified.has(row.id);
    const coverage = { isPartial: false };
    const fresh = await this.#notices(withNotices ? notices.filter(isNew) : [], Infinity, coverage);
    // A bulk merge arrives in parts, and only its first part notifies.
    const groups = fresh.some(({ reason }) => reason === 'overruled')
      ? await this.#notices(notices.filter(isUnread), Infinity, coverage, true)
      : fresh;
    const found = [
      ...groups.filter((group) => !idsOf(group).some((id) => notified.has(id))),
      ...(await this.#locate(rows.filter(isNew), Infinity, coverage)),
    ];
    this.#remote.noteAnswer(coverage.isPartial);
    const isRead = this.#holdsComments() ? [] : await mapLimit(found, UNSIZED_KEYS, ({ id }) => this.#hasReadMark(id));
    const changes = [
      ...[...new Set([...fresh, ...found].flatMap(idsOf))].map((id) => this.#notified.mutation(id, true)),
      ...[...rows, ...notices]
        .filter((row) => !isUnread(row) && notified.has(row.id))
        .map(({ id }) => this.#notified.mutation(id, undefined)),
    ];
    if (changes.length > 0) await this.#init.store.commit(changes);
    return found.filter((_, at) => isRead[at] !== true);
  }

  /** Asks the mark's owners. If they are offline, a needless notification is better than a lost one. */
  async #hasReadMark(id: string): Promise<boolean> {
    for (const person of this.#names()) {
      const name = { bucket: COMMENTS_BUCKET, key: readMarkKey({ person, id }) };
      if ((await unlessUnreachable(readLocal(this.#init.engine, name)))?.siblings.some(isLive) === true) return true;
    }
    return false;
  }

  /** The current name comes first. A device without a user comments under its own name. */
  #names(phone?: Phone): readonly string[] {
    const { engine, people, self } = this.#init;
    const me = people.actor(phone) ?? engine.nameOf(self);
    return [me, ...(people.all.find(({ name }) => name === me)?.aliases ?? [])].map(personKey);
  }

  async #rows(phone?: Phone, waitMs = INDEX_WAIT_MS): Promise<Rows> {
    if (!hasComments(this.#init.engine)) return { rows: [], notices: [], complete: true };
    const index = this.#init.search.linkIndex();
    const complete = await index.catchUp(waitMs, isRecord).catch((error: unknown) => {
      if (isStillIndexing(error)) this.#events.add();
      throw error;
    });
    if (!complete) this.#events.add();
    const names = this.#names(phone);
    const local = await this.#localMarks.all();
    const marked = <Row extends InboxRow | NoticeRow>(row: Row): Row =>
      names.some((person) => local.has(readMarkKey({ person, id: row.id }))) ? { ...row, isRead: 1 } : row;
    const [rows, notices] = await Promise.all([index.inbox(names), index.notices(names)]);
    return { rows: rows.map(marked), notices: notices.map(marked), complete };
  }

  async #notices(
    rows: readonly NoticeRow[],
    most: number,
    coverage: Coverage,
    fold = false,
  ): Promise<readonly InboxNotice[]> {
    const onUnreachable = (): void => void (coverage.isPartial = true);
    const watch = (name: KeyName): void => this.#watch(name);
    const notices = await new NoticeReader({ ...this.#init, withChoices: fold, watch, onUnreachable }).read(rows, most);
    return fold ? foldNotices(notices) : notices;
  }

  #watch(name: KeyName): void {
    this.#watched.add(keyId(name));
    if (!this.#watchedBuckets.has(name.bucket)) this.#remote.watch(this.#watchedBuckets.add(name.bucket));
  }

  /** The first `most` rows whose record exists. */
  async #locate(rows: readonly InboxRow[], most: number, coverage: Coverage): Promise<readonly Located[]> {
    const names = new Map<string, KeyName | undefined>();
    const located: Located[] = [];
    for (const row of rows) {
      if (located.length >= most) break;
      if (!names.has(row.record)) names.set(row.record, await this.#findRecordKey(row.record, coverage));
      const name = names.get(row.record);
      if (name !== undefined) located.push({ ...row, ...name });
    }
    return located;
  }

  async #findRecordKey(record: string, coverage: Coverage): Promise<KeyName | undefined> {
    const { engine } = this.#init;
    const sighting = await new Registry(engine).read(record);
    if (sighting === undefined) return undefined;
    this.#watch(sighting);
    const found = await findRecord(engine, record).catch((error: unknown) => {
      if (!hasCode(error, 'QUORUM_UNREACHABLE')) throw error;
      // A mention must arrive even while the record's devices are off, but the record may be moved or deleted.
      coverage.isPartial = true;
      return { ...sighting, state: 'found' } as const;
    });
    if ('key' in found) this.#watch(found);
    return found.state === 'found' ? { bucket: found.bucket, key: found.key } : undefined;
  }

  async #items(rows: readonly Located[]): Promise<readonly InboxItem[]> {
    const items: InboxItem[] = [];
    for (const { record, id, bucket, key, isMention, isRead } of rows) {
      const comment = commentOf(await readCommentCopies(this.#init.engine, [record], id));
      const reason = isMention === 1 ? 'mention' : 'reply';
      if (comment !== undefined) items.push({ ...comment, bucket, key, reason, isRead: isRead === 1 });
    }
    return items;
  }

  /** Each device deletes the marks and old notices of its own people, so that not all devices write each deletion. */
  async #deleteObsoleteMarks(): Promise<Progress> {
    const { engine, search, people, self } = this.#init;
    if (isReader(engine)) return 'done';
    const index = search.linkIndexIfKept();
    const isWhole = this.#holdsComments();
    if (index === undefined || (await unlessIndexing(index.catchUp(INDEX_WAIT_MS, isRecord))) !== true) return 'retry';
    const own = people.all.filter(({ devices }) => devices.some(({ memberId }) => memberId === self));
    const names = [...this.#names(), ...own.flatMap(({ name, aliases }) => [name, ...aliases].map(personKey))];
    const keys = await index.obsoleteMarks(names, toIso(engine.earliestMs() - NOTICE_LIFE_MS));
    // A deleted comment may live on under another id of its record, which only a whole copy rules out.
    const proven = keys.filter((key) => isWhole || parseReadMark(key) === undefined);
    await eachLimit(proven, UNSIZED_KEYS, (key) => setFlagKey(engine, key, false));
    return proven.length === keys.length ? 'done' : 'retry';
  }
}

/** Puts unread items first. `find` returns the first `most` items that an inbox shows. */
async function buildInboxPage<Row extends InboxRow | NoticeRow, Item>(
  rows: readonly Row[],
  { unread: onlyUnread, limit = LIMIT_DEFAULT }: Params<'inbox'>,
  find: (rows: readonly Row[], most: number) => Promise<readonly Item[]>,
): Promise<{ readonly page: readonly Item[]; readonly unread: number }> {
  const unread = await find(rows.filter(isUnread), INBOX_ITEMS_MAX);
  const read = onlyUnread === true ? [] : rows.filter((row) => !isUnread(row));
  return { page: [...unread.slice(0, limit), ...(await find(read, limit - unread.length))], unread: unread.length };
}

function idsOf({ id, more = [] }: Pick<InboxNotice, 'id' | 'more'>): readonly string[] {
  return [id, ...more.map((one) => one.id)];
}

function toNotified({ more, ...notice }: InboxNotice): Notified {
  return { ...notice, notice: notice.reason, ...(more && { moreCount: more.length }) };
}

/** The index builds inboxes from internal buckets only. */
function isRecord({ bucket }: KeyName): boolean {
  return !isInternalBucket(bucket);
}

function isUnread({ isRead }: InboxRow | NoticeRow): boolean {
  return isRead === 0;
}
