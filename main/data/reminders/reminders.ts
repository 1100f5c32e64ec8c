/**
 * Answers what is due, and decides when this device notifies. A write only sets a flag. The next tick asks the search
 * index whether a field that a reminder reads has changed, and the dates come from the index on request.
 *
 * No timer is set for a date. A tick compares the day with that of the previous tick, which covers midnight, sleep and
 * a clock that was set.
 */
import { isActive, type MemberId } from '../../../p2p/index.ts';
import type { DueList, DueQuery, NewReminders, TableSchema } from '../../contract/index.ts';
import type { Phone } from '../../base/engine/call.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { localDay } from '../../base/formats/timestamp.ts';
import type { People } from '../people/people.ts';
import type { LinkIndex } from '../search/search.ts';
import type { Scope } from '../../base/runtime/scope.ts';
import { dueItems, remindersIn, type Derived, type ReminderColumn } from './due-items.ts';
import { Shown, type ShownPorts } from './shown.ts';

export interface RemindersInit extends ShownPorts {
  readonly engine: Pick<Engine, 'onNotice' | 'members'>;
  readonly people: Pick<People, 'list' | 'onChange'>;
  /** Opens the index, which a team without reminders does not need. */
  readonly index: () => Pick<LinkIndex, 'catchUp' | 'dated' | 'takeDatedChange'>;
  readonly listSchemas: () => Promise<readonly { readonly bucket: string; readonly schema: TableSchema }[]>;
  readonly onSchemaChange: (handler: () => void) => () => void;
  /** Whether this device stores every key of the bucket. */
  readonly holdsAll: (bucket: string) => boolean;
}

const TICK_MS = 1_000;
/** A longer gap between two ticks means that the device slept, or that its clock was set. */
const GAP_MS = 60_000;
/** After a start or a gap, teammates get this long to deliver what they have marked as done. */
const SYNC_MS = 20_000;
/** Notifications wait for a pause in the changes, so that an import or a rename is seen as a whole. */
const SETTLE_MS = 2_000;
/** The least time between two notifications, and the longest wait for a pause. */
const QUIET_MS = 60_000;
const INDEX_WAIT_MS = 3_000;
const DAYS_DEFAULT = 30;
const LIMIT_DEFAULT = 200;
const NAMED_MAX = 3;
const NOTHING: NewReminders = { count: 0, items: [] };

export class Reminders {
  readonly #init: RemindersInit;
  readonly #shown: Shown;
  readonly #scope: Scope;
  /** Read on first use, and again after a schema or the team has changed. */
  #columns: Promise<readonly ReminderColumn[]> | undefined;
  #buckets: ReadonlySet<string> = new Set();
  #tickWallMs: number;
  #today: string;
  #isChanged = false;
  /** A bucket with a reminder was written to since the index was last asked for changes. */
  #isWritten = false;
  #isChecking = false;
  #changedMs = Number.NEGATIVE_INFINITY;
  #wokeMs: number;
  #notifiedMs = Number.NEGATIVE_INFINITY;
  /** When `take` was first deferred since it last ran. */
  #deferredMs: number | undefined;
  /** A client whose `take` was deferred is prompted once, as soon as it may succeed. */
  #needsPrompt = false;
  #isTaking = false;

  /** Emits `due` when the result of `due` or `take` may have changed, at most once a second. */
  constructor(scope: Scope, init: RemindersInit) {
    const { clock } = scope;
    this.#scope = scope;
    this.#init = init;
    this.#shown = new Shown(init);
    this.#tickWallMs = clock.wallMs();
    this.#today = localDay(this.#tickWallMs);
    this.#wokeMs = clock.nowMs();
    scope.every(TICK_MS, () => this.#tick());
    scope.onStop(init.people.onChange(() => this.#notePeople()));
    scope.onStop(
      init.onSchemaChange(() => {
        this.#forgetColumns();
        this.#changedMs = clock.nowMs();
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
  ): Promise<DueList> {
    const { today, columns, found, complete } = await this.#derive(days, phone);
    const listed = found.filter(({ isMine }) => isMine || whom === 'all');
    return {
      today,
      items: listed.slice(0, limit).map(({ item }) => item),
      total: listed.length,
      reminding: listed.filter(({ isReminding }) => isReminding).length,
      hasReminders: columns.length > 0,
      complete,
      partial: [...new Set(columns.map(({ bucket }) => bucket))].filter((bucket) => !this.#init.holdsAll(bucket)),
    };
  }

  /** Returns nothing while it is too early to notify. The event `due` follows when the time has come. */
  async take(): Promise<NewReminders> {
    const { clock } = this.#scope;
    this.#noteGap();
    if (!this.#mayNotify()) return this.#defer();
    this.#isTaking = true;
    try {
      const { today, found, complete } = await this.#derive(0);
      if (!complete) return this.#defer();
      this.#deferredMs = undefined;
      const due = found.flatMap(({ item, isMine, isReminding }) => (isMine && isReminding ? [item] : []));
      const fresh = await this.#shown.take(due, today);
      if (fresh.length > 0) this.#notifiedMs = clock.nowMs();
      return { count: fresh.length, items: fresh.slice(0, NAMED_MAX) };
    } catch (error) {
      // The pause keeps a lasting failure from being retried at every tick.
      this.#notifiedMs = clock.nowMs();
      this.#defer();
      throw error;
    } finally {
      this.#isTaking = false;
    }
  }

  async #derive(
    days: number,
    phone?: Phone,
  ): Promise<{
    readonly today: string;
    readonly columns: readonly ReminderColumn[];
    readonly found: readonly Derived[];
    readonly complete: boolean;
  }> {
    const columns = await this.#readColumns();
    const today = localDay(this.#scope.clock.wallMs());
    if (columns.length === 0) return { today, columns, found: [], complete: true };
    const { catchUp, dated } = this.#init.index();
    const complete = await catchUp(INDEX_WAIT_MS);
    this.#isChanged ||= !complete;
    const { people, me } = await this.#init.people.list(phone);
    const found = await dueItems(columns, days, { today, dated, people, me });
    return { today, columns, found, complete };
  }

  #readColumns(): Promise<readonly ReminderColumn[]> {
    if (this.#columns !== undefined) return this.#columns;
    const reading = this.#init.listSchemas().then(
      (schemas) => {
        const columns = schemas.flatMap(({ bucket, schema }) => remindersIn(bucket, schema));
        if (this.#columns === reading) this.#buckets = new Set(columns.map(({ bucket }) => bucket));
        return columns;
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
    this.#isChanged = true;
  }

  #team(): readonly MemberId[] {
    return this.#init.engine.members().flatMap(({ record }) => (isActive(record.status) ? [record.member] : []));
  }

  /** A new name arrives shortly before its alias. Notifications wait for both, or they would go to everybody. */
  #notePeople(): void {
    this.#isChanged = true;
    this.#changedMs = this.#scope.clock.nowMs();
  }

  #noteWrite(): void {
    this.#isWritten = true;
    this.#changedMs = this.#scope.clock.nowMs();
  }

  #tick(): void {
    this.#noteGap();
    if (this.#isChecking) return;
    if (this.#isWritten) void this.#checkWrites().then(() => this.#announce());
    else this.#announce();
  }

  async #checkWrites(): Promise<void> {
    this.#isWritten = false;
    this.#isChecking = true;
    try {
      const { catchUp, takeDatedChange } = this.#init.index();
      if (!(await catchUp(INDEX_WAIT_MS))) this.#isWritten = true;
      if (await takeDatedChange()) this.#isChanged = true;
    } catch {
      // The queries that follow the event report the index's error.
      this.#isChanged = true;
    } finally {
      this.#isChecking = false;
    }
  }

  #announce(): void {
    if (this.#needsPrompt && this.#mayNotify()) this.#needsPrompt = false;
    else if (!this.#isChanged) return;
    this.#isChanged = false;
    this.#scope.emit({ type: 'due' });
  }

  #noteGap(): void {
    const { clock } = this.#scope;
    const before = this.#tickWallMs;
    const now = clock.wallMs();
    this.#tickWallMs = now;
    if (Math.abs(now - before) > GAP_MS) this.#wokeMs = clock.nowMs();
    const today = localDay(now);
    this.#isChanged ||= today !== this.#today;
    this.#today = today;
  }

  #mayNotify(): boolean {
    const now = this.#scope.clock.nowMs();
    const isSynced = now - this.#wokeMs >= SYNC_MS || this.#team().length <= 1;
    const isSettled = now - this.#changedMs >= SETTLE_MS || now - (this.#deferredMs ?? now) >= QUIET_MS;
    return !this.#isTaking && isSynced && isSettled && now - this.#notifiedMs >= QUIET_MS;
  }

  #defer(): NewReminders {
    this.#deferredMs ??= this.#scope.clock.nowMs();
    this.#needsPrompt = true;
    return NOTHING;
  }
}
