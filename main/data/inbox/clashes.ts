/**
 * Derives a person's double bookings from the dates in the search index. Nothing is stored, so a clash ends with its
 * overlap. A write costs at most one read of its own row, which tells whether open inboxes must ask again.
 */
import { isDeepStrictEqual } from 'node:util';
import { asLastChanged, COLUMNS_BUCKET } from '../../../p2p/index.ts';
import type { InboxClash, KeyName } from '../../contract/index.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { unlessUnreachable } from '../../base/engine/outcomes.ts';
import { localDay } from '../../base/formats/timestamp.ts';
import type { Scope } from '../../base/runtime/scope.ts';
import { type Progress, WorkQueue } from '../../base/runtime/work-queue.ts';
import { personKey } from '../../shared/people/names.ts';
import { keyId } from '../../shared/same-key.ts';
import { listSchemas } from '../columns/schemas.ts';
import { listParents } from '../moves/identity.ts';
import type { People } from '../people/people.ts';
import type { Search } from '../search/search.ts';
import { parseJsonRow } from './addressees.ts';
import type { BookingCalendar, Cells, OpenBooking } from './bookings.ts';

interface ClashesInit {
  readonly engine: Engine;
  readonly search: Pick<Search, 'linkIndex'>;
  readonly people: Pick<People, 'all' | 'resolve' | 'onChange'>;
}

/** A calendar with the bookings that the last query found, by key. */
interface Watched {
  readonly calendar: BookingCalendar;
  bookings?: ReadonlyMap<string, OpenBooking>;
}

const INDEX_WAIT_MS = 3_000;
const CHECK_MS = 1_000;
/** More rows than this are not compared one by one. */
const CHECKED_MAX = 100;

export class Clashes {
  readonly #scope: Scope;
  readonly #init: ClashesInit;
  readonly #checks: WorkQueue;
  readonly #written = new Map<string, KeyName>();
  /** The member that made a booking. It is read from the history once. */
  readonly #authors = new WeakMap<OpenBooking, string>();
  /** Read on first use, and again after a schema or the team has changed. */
  #loading: Promise<readonly Watched[]> | undefined;
  #watched: readonly Watched[] = [];
  /** The day of the last query. `undefined` if there was none. */
  #today: string | undefined;
  #isOutdated = false;
  #queries = 0;

  constructor(scope: Scope, init: ClashesInit) {
    this.#scope = scope;
    this.#init = init;
    this.#checks = new WorkQueue(scope, {
      run: () => this.#check(),
      delayMs: CHECK_MS,
      failure: 'A changed booking could not be read.',
    });
    const reload = (): void => {
      if (this.#loading !== undefined) this.#outdate();
      this.#loading = undefined;
    };
    scope.onStop(init.engine.onKeyChange(COLUMNS_BUCKET, reload));
    scope.onStop(init.people.onChange(() => void (this.#watched.length > 0 && this.#outdate())));
    scope.onStop(
      init.engine.onNotice((notice) => {
        // A device that has finished joining lists more schemas.
        if (notice.kind === 'members') reload();
        else if ('context' in notice && 'by' in notice) this.#noteWrite(notice);
      }),
    );
  }

  /** Call it regularly, because bookings end at midnight. */
  checkDay(): void {
    if (this.#watched.length === 0 || this.#today === undefined) return;
    if (this.#today === localDay(this.#scope.clock.wallMs())) return;
    this.#today = undefined;
    this.#outdate();
  }

  /**
   * Lists a person's clashes, earliest first.
   * @param names The person's names, as `personKey` returns them.
   */
  async list(names: readonly string[]): Promise<{ readonly found: readonly InboxClash[]; readonly complete: boolean }> {
    this.#queries += 1;
    try {
      const watched = await unlessUnreachable(this.#load());
      if (watched?.length === 0) return { found: [], complete: true };
      const isOther = ({ bucket }: KeyName): boolean => !this.#isWatched(bucket);
      const complete = watched !== undefined && (await this.#init.search.linkIndex().catchUp(INDEX_WAIT_MS, isOther));
      if (!complete) this.#outdate();
      const today = (this.#today = localDay(this.#scope.clock.wallMs()));
      const found = await Promise.all((watched ?? []).map((one) => this.#clashesIn(one, names, today)));
      return { found: found.flat().sort((a, b) => a.start.localeCompare(b.start)), complete };
    } finally {
      this.#queries -= 1;
    }
  }

  #load(): Promise<readonly Watched[]> {
    const loading = (this.#loading ??= this.#readCalendars());
    return loading.then(
      (watched) => (this.#loading === loading ? (this.#watched = watched) : watched),
      (error: unknown) => {
        if (this.#loading === loading) this.#loading = undefined;
        throw error;
      },
    );
  }

  async #readCalendars(): Promise<readonly Watched[]> {
    const { engine, people } = this.#init;
    // Loaded on first use, so that the member starts faster.
    const [{ calendarsIn }, schemas] = await Promise.all([import('./bookings.ts'), listSchemas(engine)]);
    return schemas
      .flatMap(({ bucket, schema }) => calendarsIn(bucket, schema, (name) => people.resolve(name)))
      .map((calendar) => ({ calendar }));
  }

  async #clashesIn(watched: Watched, names: readonly string[], today: string): Promise<readonly InboxClash[]> {
    const { calendar } = watched;
    const { bucket, view, dates, fields, resource } = calendar;
    const rows = await this.#init.search.linkIndex().datedSince({ bucket, dates, since: today, fields });
    const bookings = new Map<string, OpenBooking>();
    for (const { key, siblings } of rows) {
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
    for (const [own, other] of calendar.pair(bookings)) {
      if (!(await this.#bookers(calendar, own)).some((name) => names.includes(personKey(name)))) continue;
      const what = resource.textOf(own.row);
      const clash = { bucket, view, ...(what !== '' && { resource: what }), ...slotOf(own) };
      const pair = JSON.stringify([own.row.key, other.row.key].sort());
      clashes.set(pair, { ...clash, other: { ...slotOf(other), by: await this.#bookers(calendar, other) } });
    }
    return [...clashes.values()];
  }

  /** The people with a device whom the row names, or else the person who made the booking. */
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
    const read = { kind: 'history', ...name, r: 'one', isHere: true, withOlder: true } as const;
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
