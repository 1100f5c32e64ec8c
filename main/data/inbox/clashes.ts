/**
 * Derives a person's double bookings from the dates in the owners' indexes. Nothing is stored, so a clash ends with its
 * overlap. A write on this device costs at most one read of its row, which tells whether open inboxes must ask again.
 */
import { isDeepStrictEqual } from 'node:util';
import { asLastChanged, COLUMNS_BUCKET, type Ticker } from '../../../p2p/index.ts';
import type { InboxClash, KeyName } from '../../contract/index.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { unlessUnreachable } from '../../base/engine/outcomes.ts';
import { localDay } from '../../base/formats/timestamp.ts';
import type { Scope } from '../../base/runtime/scope.ts';
import { type Progress, WorkQueue } from '../../base/runtime/work-queue.ts';
import { personKey } from '../../shared/people/names.ts';
import { keyId } from '../../shared/same-key.ts';
import { listReachableSchemas } from '../columns/schemas.ts';
import type { IndexQueries } from '../index-queries/index-queries.ts';
import { isStillIndexing } from '../index-queries/still-indexing.ts';
import type { People } from '../people/people.ts';
import { listParents } from '../reads/parents.ts';
import { type AskDates, BOOKINGS, registerDates } from '../reminders/date-questions.ts';
import { RemoteChanges, type RemoteChangesInit } from '../reminders/remote-changes.ts';
import type { DatedRecord, SinceQuery } from '../search/protocol.ts';
import type { Search } from '../search/search.ts';
import { parseJsonRow } from './addressees.ts';
import type { BookingCalendar, Cells, OpenBooking } from './bookings.ts';
import { SEARCH_BUCKET } from '../../base/formats/internal-buckets.ts';

export interface ClashesInit extends RemoteChangesInit {
  readonly indexQueries: Pick<IndexQueries, 'register' | 'unindexed'>;
  readonly engine: Engine;
  readonly search: Pick<Search, 'linkIndex'>;
  readonly people: Pick<People, 'all' | 'resolve' | 'onChange'>;
}

/** A calendar with the bookings that the last query found, by key. */
interface Watched {
  readonly calendar: BookingCalendar;
  bookings?: ReadonlyMap<string, OpenBooking>;
}

/** `isPartial` means that a device that did not reply may know more. */
interface Reached<T> {
  readonly found: readonly T[];
  readonly isPartial: boolean;
}

const INDEX_WAIT_MS = 3_000;
const CHECK_MS = 1_000;
/** More rows than this are not compared one by one. */
const CHECKED_MAX = 100;

export class Clashes {
  readonly #scope: Scope;
  readonly #init: ClashesInit;
  readonly #ask: AskDates<SinceQuery, DatedRecord>;
  readonly #remote: RemoteChanges;
  readonly #checks: WorkQueue;
  readonly #written = new Map<string, KeyName>();
  /** The member that made a booking. It is read from the history once. */
  readonly #authors = new WeakMap<OpenBooking, string>();
  /** Read on first use, and again after a schema or the team has changed. */
  #loading: Promise<Reached<Watched>> | undefined;
  #watched: readonly Watched[] = [];
  /** The day of the last query. `undefined` if there was none. */
  #today: string | undefined;
  #isOutdated = false;
  #queries = 0;

  constructor(scope: Scope, init: ClashesInit, ticker: Ticker) {
    this.#scope = scope;
    this.#init = init;
    this.#ask = registerDates(init.indexQueries, BOOKINGS, (query, share) =>
      init.search.linkIndex().datedSince(query, share),
    );
    this.#remote = new RemoteChanges(scope, init, ticker);
    this.#checks = new WorkQueue(scope, {
      run: () => this.#check(),
      delayMs: CHECK_MS,
      failure: 'A changed booking could not be read.',
    });
    const reload = (): void => {
      if (this.#loading !== undefined) this.#outdate();
      this.#loading = undefined;
    };
    for (const bucket of [COLUMNS_BUCKET, SEARCH_BUCKET]) scope.onStop(init.engine.onKeyChange(bucket, reload));
    scope.onStop(init.people.onChange(() => void (this.#watched.length > 0 && this.#outdate())));
    scope.onStop(
      init.engine.onNotice((notice) => {
        // A device that has finished joining lists more schemas.
        if (notice.kind === 'members') reload();
        else if ('context' in notice && 'by' in notice) this.#noteWrite(notice);
      }),
    );
  }

  /** Call it at each tick, because bookings change on other devices, and end at midnight. */
  tick(): void {
    if (this.#remote.takeChange()) this.#outdate();
    if (this.#watched.length === 0 || this.#today === undefined) return;
    if (this.#today === localDay(this.#scope.clock.wallMs())) return;
    this.#today = undefined;
    this.#outdate();
  }

  /**
   * Lists a person's clashes, earliest first.
   * @param names The person's names, as `personKey` returns them.
   */
  async list(
    names: readonly string[],
  ): Promise<Reached<InboxClash> & { readonly complete: boolean; readonly unindexed: readonly string[] }> {
    this.#queries += 1;
    try {
      const calendars = await unlessUnreachable(this.#load());
      const watched = calendars?.found ?? [];
      const unindexed = this.#init.indexQueries.unindexed({ buckets: watched.map(({ calendar }) => calendar.bucket) });
      const isOther = ({ bucket }: KeyName): boolean => !this.#isWatched(bucket);
      const complete =
        calendars !== undefined &&
        (watched.length === 0 || (await this.#init.search.linkIndex().catchUp(INDEX_WAIT_MS, isOther)));
      if (!complete) this.#outdate();
      const since = (this.#today = localDay(this.#scope.clock.wallMs()));
      const { rows, uncovered } = await this.#ask(
        watched.map(({ calendar: { bucket, dates, fields } }) => ({ bucket, dates, since, fields })),
      );
      const all = await Promise.all(watched.map((one, at) => this.#clashesIn(one, rows[at] ?? [], names, since)));
      const isPartial = calendars?.isPartial === true || uncovered.length > 0 || all.some((one) => one.isPartial);
      this.#remote.noteAnswer(isPartial);
      const found = all.flatMap((one) => one.found).sort((a, b) => a.start.localeCompare(b.start));
      return { found, complete, isPartial, unindexed };
    } catch (error) {
      if (isStillIndexing(error)) this.#outdate();
      throw error;
    } finally {
      this.#queries -= 1;
    }
  }

  #load(): Promise<Reached<Watched>> {
    const loading = (this.#loading ??= this.#readCalendars());
    return loading.then(
      (calendars) => {
        if (this.#loading !== loading) return calendars;
        this.#watched = calendars.found;
        this.#remote.watch(calendars.found.map(({ calendar }) => calendar.bucket));
        if (calendars.isPartial) this.#loading = undefined;
        return calendars;
      },
      (error: unknown) => {
        if (this.#loading === loading) this.#loading = undefined;
        throw error;
      },
    );
  }

  async #readCalendars(): Promise<Reached<Watched>> {
    const { engine, people } = this.#init;
    // Loaded on first use, so that the member starts faster.
    const [{ calendarsIn }, { schemas, isPartial }] = await Promise.all([
      import('./bookings.ts'),
      listReachableSchemas(engine),
    ]);
    const found = schemas
      .flatMap(({ bucket, schema }) => calendarsIn(bucket, schema, (name) => people.resolve(name)))
      .map((calendar) => ({ calendar }));
    return { found, isPartial };
  }

  async #clashesIn(
    watched: Watched,
    rows: readonly DatedRecord[],
    names: readonly string[],
    today: string,
  ): Promise<Reached<InboxClash>> {
    const { calendar } = watched;
    const { bucket, view, resource } = calendar;
    const bookings = new Map<string, OpenBooking>();
    // The order decides how equal bookings are paired, and must not depend on who answered.
    for (const { key, siblings } of rows.toSorted((a, b) => (a.key < b.key ? -1 : 1))) {
      const [known, booking] = [watched.bookings?.get(key), agreedBooking(calendar, key, siblings, today)];
      if (booking === undefined) continue;
      bookings.set(key, booking);
      const author = known?.slot === booking.slot ? this.#authors.get(known) : undefined;
      if (author !== undefined) this.#authors.set(booking, author);
    }
    // The check of a write compares with this result, so it would tell no other window of the change.
    if (watched.bookings !== undefined && !isSameSet(watched.bookings, bookings)) this.#outdate();
    watched.bookings = bookings;
    const clashes = new Map<string, InboxClash>();
    let isPartial = false;
    const bookersOf = async (booking: OpenBooking): Promise<readonly string[]> => {
      const bookers = await this.#bookers(calendar, booking);
      isPartial ||= bookers.length === 0 && !this.#init.engine.holdsAll(bucket);
      return bookers;
    };
    for (const [own, other] of calendar.pair(bookings)) {
      if (!(await bookersOf(own)).some((name) => names.includes(personKey(name)))) continue;
      const what = resource.textOf(own.row);
      const clash = { bucket, view, ...(what !== '' && { resource: what }), ...slotOf(own) };
      const pair = JSON.stringify([own.row.key, other.row.key].sort());
      clashes.set(pair, { ...clash, other: { ...slotOf(other), by: await bookersOf(other) } });
    }
    return { found: [...clashes.values()], isPartial };
  }

  /** The people with a device whom the row names, or else the person who made the booking, if it can be read. */
  async #bookers(calendar: BookingCalendar, booking: OpenBooking): Promise<readonly string[]> {
    const { engine, people } = this.#init;
    const named = [...new Set(booking.named.map((name) => people.resolve(name)))].filter((name) =>
      people.all.some((one) => one.name === name && one.devices.length > 0),
    );
    if (named.length > 0) return named;
    const author = this.#authors.get(booking) ?? (await this.#readAuthor(calendar, booking));
    if (author === undefined) return [];
    this.#authors.set(booking, author);
    return [people.resolve(engine.personOf(author) ?? engine.nameOf(author))];
  }

  /** The member that last set the booking's time or resource. An edit of another field takes over no booking. */
  async #readAuthor(calendar: BookingCalendar, { row: { key }, slot }: OpenBooking): Promise<string | undefined> {
    const name = { bucket: calendar.bucket, key };
    const isHere = this.#init.engine.holdsAll(name.bucket);
    const read = { kind: 'history', ...name, r: 'one', isHere, withOlder: true } as const;
    const history = await this.#init.engine.execute(read);
    if (history.kind !== 'history') return undefined;
    const { current, versions } = listParents(history);
    const same = [...current, ...versions].filter(
      (one) => calendar.read(key, parseJsonRow(one) ?? {}, '')?.slot === slot,
    );
    const dots = new Set(same.map(({ dot }) => dot));
    const first = same.find(({ parents }) => !parents.some((dot) => dots.has(dot)));
    return first && asLastChanged(first).writtenBy;
  }

  #isWatched(bucket: string): boolean {
    return this.#watched.some(({ calendar }) => calendar.bucket === bucket);
  }

  #noteWrite({ bucket, key }: KeyName): void {
    if (!this.#isWatched(bucket)) return;
    if (this.#written.size < CHECKED_MAX) this.#written.set(keyId({ bucket, key }), { bucket, key });
    else this.#isOutdated = true;
    this.#checks.add();
  }

  #outdate(): void {
    this.#isOutdated = true;
    this.#checks.add();
  }

  async #check(): Promise<Progress> {
    // A running query may have missed the write, and its result is the one to compare with.
    if (this.#queries > 0) return { retryMs: CHECK_MS };
    const written = [...this.#written.values()];
    this.#written.clear();
    // If a row cannot be read, the queries that follow the event report the error.
    for (const name of written)
      if (!this.#isOutdated && (await this.#differs(name).catch(() => true))) this.#isOutdated = true;
    if (this.#isOutdated) this.#scope.emit({ type: 'inbox' });
    this.#isOutdated = false;
    return 'done';
  }

  async #differs(name: KeyName): Promise<boolean> {
    const { stored } = await this.#init.search.linkIndex().read(name);
    const siblings = stored.map((one) => parseJsonRow(one) ?? {});
    const today = localDay(this.#scope.clock.wallMs());
    return this.#watched.some(
      ({ calendar, bookings }) =>
        calendar.bucket === name.bucket &&
        !isSame(agreedBooking(calendar, name.key, siblings, today), bookings?.get(name.key)),
    );
  }
}

/** A row whose siblings book different things is a conflict first, and no booking yet. */
function agreedBooking(
  calendar: BookingCalendar,
  key: string,
  siblings: readonly Cells[],
  today: string,
): OpenBooking | undefined {
  const all = siblings.flatMap((cells) => calendar.read(key, cells, today) ?? []);
  const [first] = all;
  if (first === undefined || all.some(({ slot }) => slot !== first.slot)) return undefined;
  return { ...first, named: [...new Set(all.flatMap(({ named }) => named))].sort() };
}

function isSame(a: OpenBooking | undefined, b: OpenBooking | undefined): boolean {
  return a?.slot === b?.slot && isDeepStrictEqual(a?.named, b?.named);
}

function isSameSet(a: ReadonlyMap<string, OpenBooking>, b: ReadonlyMap<string, OpenBooking>): boolean {
  return a.size === b.size && [...a].every(([key, booking]) => isSame(booking, b.get(key)));
}

function slotOf({ row: { key }, start, end }: OpenBooking): Pick<InboxClash, 'key' | 'start' | 'end'> {
  return { key, start, ...(end !== undefined && { end }) };
}
