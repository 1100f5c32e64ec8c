/**
 * Answers what is due, and decides when this device notifies. A write only sets a flag. The next tick asks the search
 * index whether a field that a reminder reads has changed, and the dates come from the owners' indexes on request.
 *
 * No timer is set for a date. A tick compares the day with that of the previous tick, which covers midnight, sleep and
 * a clock that was set.
 */
import type { DueList, DueQuery, NewReminders } from '../../contract/index.ts';
import type { Phone } from '../../base/engine/call.ts';
import type { Engine } from '../../base/engine/engine.ts';
import type { Grant } from '../../base/engine/grant.ts';
import { localDay } from '../../base/formats/timestamp.ts';
import type { ReachableSchemas } from '../columns/schemas.ts';
import { type IndexQueries, UNKNOWN_BUCKETS } from '../index-queries/index-queries.ts';
import { isStillIndexing } from '../index-queries/still-indexing.ts';
import type { People } from '../people/people.ts';
import type { DatedRow, DateQuery } from '../search/protocol.ts';
import type { LinkIndex } from '../search/search.ts';
import type { Scope } from '../../base/runtime/scope.ts';
import { type AskDates, DUE_DATES, registerDates } from './date-questions.ts';
import { dateQueryOf, dueItems, remindersIn, type Derived, type ReminderColumn } from './due-items.ts';
import { EditedDates } from './edited-dates.ts';
import { NotificationTimer } from './notification-timer.ts';
import { RemoteChanges, type RemoteChangesInit } from './remote-changes.ts';
import { Shown, type ShownPorts } from './shown.ts';
import { unindexedField } from '../search/switches.ts';

export interface RemindersInit extends ShownPorts, RemoteChangesInit {
  readonly engine: Pick<Engine, 'onNotice' | 'members' | 'holdsAll'>;
  readonly indexQueries: Pick<IndexQueries, 'register' | 'notHeldWhole' | 'unindexed'>;
  readonly people: Pick<People, 'list' | 'onChange'>;
  /** Opens the index, which a team without reminders does not need. */
  readonly index: () => Pick<LinkIndex, 'catchUp' | 'dated' | 'edited' | 'read' | 'takeDatedChange'>;
  readonly listSchemas: () => Promise<ReachableSchemas>;
  /** Also reports that a bucket's search was turned on or off. */
  readonly onSchemaChange: (handler: () => void) => () => void;
}

interface Declared extends Pick<ReachableSchemas, 'isPartial'> {
  readonly columns: readonly ReminderColumn[];
}

interface Derivation extends Pick<DueList, 'today' | 'hasReminders' | 'complete' | 'partial'> {
  readonly found: readonly Derived[];
  readonly unindexed: readonly string[];
}

/** The least time between two notifications, and the longest wait for a pause in the changes. */
const QUIET_MS = 60_000;
const INDEX_WAIT_MS = 3_000;
const DAYS_DEFAULT = 30;
const LIMIT_DEFAULT = 200;

export class Reminders {
  readonly #init: RemindersInit;
  readonly #shown: Shown;
  readonly #timer: NotificationTimer;
  readonly #scope: Scope;
  readonly #ask: AskDates<DateQuery, DatedRow>;
  readonly #remote: RemoteChanges;
  readonly #edited = new EditedDates();
  /** Read on first use, and again after a schema or the team has changed. */
  #columns: Promise<Declared> | undefined;
  #buckets: ReadonlySet<string> = new Set();
  #today: string;
  #isChanged = false;
  /** A bucket with a reminder was written to since the index was last asked for changes. */
  #isWritten = false;
  #isChecking = false;

  /** Emits `due` when the result of `due` or `take` may have changed, at most once a second. */
  constructor(scope: Scope, init: RemindersInit) {
    this.#scope = scope;
    this.#init = init;
    this.#shown = new Shown(init);
    this.#timer = new NotificationTimer(scope, init.engine, QUIET_MS, () => this.#tick());
    this.#ask = registerDates(init.indexQueries, DUE_DATES, (query, share) => init.index().dated(query, share));
    this.#remote = new RemoteChanges(scope, init, this.#timer.ticker, (name) => {
      if (name === undefined) this.#timer.noteConnection();
      else this.#timer.noteChange();
      return true;
    });
    this.#today = localDay(scope.clock.wallMs());
    scope.onStop(init.people.onChange(() => this.#notePeople()));
    scope.onStop(
      init.onSchemaChange(() => {
        this.#forgetColumns();
        this.#timer.noteChange();
      }),
    );
    scope.onStop(
      init.engine.onNotice((notice) => {
        // A device that has finished joining lists more schemas.
        if (notice.kind === 'members') this.#forgetColumns();
        else if ('context' in notice && 'by' in notice && this.#buckets.has(notice.bucket)) this.#noteWrite();
      }),
    );
  }

  async due(
    { for: whom = 'me', days = DAYS_DEFAULT, limit = LIMIT_DEFAULT }: DueQuery,
    phone?: Phone,
    mayRead?: Grant['mayRead'],
  ): Promise<DueList> {
    const { today, found, hasReminders, complete, partial, unindexed } = await this.#derive(days, phone, mayRead);
    const listed = found.filter(({ isMine }) => isMine || whom === 'all');
    return {
      today,
      items: listed.slice(0, limit).map(({ item }) => item),
      total: listed.length,
      reminding: listed.filter(({ isReminding }) => isReminding).length,
      hasReminders,
      complete,
      partial,
      ...unindexedField(unindexed),
    };
  }

  /** Returns nothing while it is too early to notify. The event `due` follows when the time has come. */
  take(): Promise<NewReminders> {
    return this.#timer.take(async () => {
      const { today, found, complete, partial, unindexed } = await this.#derive(0);
      const due = found.flatMap(({ item, isMine, isReminding }) => (isMine && isReminding ? [item] : []));
      return complete ? this.#shown.take(due, today, [...partial, ...unindexed]) : undefined;
    });
  }

  async #derive(days: number, phone?: Phone, mayRead: Grant['mayRead'] = () => true): Promise<Derivation> {
    const declared = await this.#readColumns();
    const columns = declared.columns.filter(({ bucket }) => mayRead(bucket));
    const today = localDay(this.#scope.clock.wallMs());
    const unindexed = this.#init.indexQueries.unindexed({ buckets: columns.map(({ bucket }) => bucket) });
    const {
      found,
      complete: isIndexed,
      partial: uncovered,
    } = await this.#find(columns, today, days, phone).catch((error: unknown) => {
      if (isStillIndexing(error)) this.#markChanged();
      throw error;
    });
    // A missing schema may declare a reminder in any bucket that this device has yet to fetch.
    const unknown = declared.isPartial ? await this.#init.indexQueries.notHeldWhole() : [];
    const partial = [...new Set([...uncovered, ...unknown])].filter(
      (bucket) => bucket !== UNKNOWN_BUCKETS && mayRead(bucket),
    );
    const complete = isIndexed && !unknown.includes(UNKNOWN_BUCKETS);
    if (!complete) this.#markChanged();
    this.#remote.noteAnswer(partial.length > 0);
    return { today, found, hasReminders: columns.length > 0, complete, partial, unindexed };
  }

  async #find(
    columns: readonly ReminderColumn[],
    today: string,
    days: number,
    phone?: Phone,
  ): Promise<Pick<Derivation, 'found' | 'complete' | 'partial'>> {
    if (columns.length === 0) return { found: [], complete: true, partial: [] };
    const index = this.#init.index();
    const complete = await index.catchUp(INDEX_WAIT_MS, (name) =>
      columns.every(({ bucket }) => bucket !== name.bucket),
    );
    const queries = columns.map((column) => dateQueryOf(column, today, days));
    for (const query of queries) this.#edited.watch(query);
    const { rows, uncovered } = await this.#ask(queries);
    const { people, me } = await this.#init.people.list(phone);
    return { found: dueItems(columns, { today, rows, people, me }), complete, partial: uncovered };
  }

  #readColumns(): Promise<Declared> {
    if (this.#columns !== undefined) return this.#columns;
    const reading = this.#init.listSchemas().then(
      ({ schemas, isPartial }) => {
        const columns = schemas.flatMap(({ bucket, schema }) => remindersIn(bucket, schema));
        if (this.#columns === reading) {
          this.#buckets = new Set(columns.map(({ bucket }) => bucket));
          this.#remote.watch(this.#buckets);
          if (isPartial) this.#columns = undefined;
        }
        return { columns, isPartial };
      },
      (error: unknown) => {
        if (this.#columns === reading) this.#columns = undefined;
        throw error;
      },
    );
    this.#columns = reading;
    return reading;
  }

  #forgetColumns(): void {
    this.#columns = undefined;
    this.#markChanged();
  }

  #markChanged(): void {
    this.#isChanged = true;
    this.#timer.ticker.request();
  }

  /** A new name arrives shortly before its alias. Notifications wait for both, or they would go to everybody. */
  #notePeople(): void {
    this.#markChanged();
    this.#timer.noteChange();
  }

  #noteWrite(): void {
    this.#isWritten = true;
    this.#timer.ticker.request();
    this.#timer.noteChange();
  }

  #tick(): void {
    const today = localDay(this.#scope.clock.wallMs());
    if (this.#remote.takeChange() || today !== this.#today) this.#isChanged = true;
    this.#today = today;
    if (this.#isChecking) return;
    if (this.#isWritten) void this.#checkWrites().then(() => this.#announce());
    else this.#announce();
  }

  async #checkWrites(): Promise<void> {
    this.#isWritten = false;
    this.#isChecking = true;
    try {
      const index = this.#init.index();
      const isCurrent = await index.catchUp(INDEX_WAIT_MS, await this.#edited.check(index));
      const isChanged = await index.takeDatedChange();
      if (isChanged || !isCurrent) this.#edited.forget();
      this.#isWritten ||= !isCurrent;
      this.#isChanged ||= isChanged;
    } catch {
      this.#edited.forget();
      // The queries that follow the event report the index's error.
      this.#isChanged = true;
    } finally {
      this.#isChecking = false;
      if (this.#isWritten) this.#timer.ticker.request();
    }
  }

  #announce(): void {
    if (!this.#timer.takePrompt() && !this.#isChanged) return;
    this.#isChanged = false;
    this.#scope.emit({ type: 'due' });
  }
}
