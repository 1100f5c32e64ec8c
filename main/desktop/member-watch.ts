/** Tracks the member's status for the tray, and reports reminders, comments and the conflicts caused by other devices. */
import type { ApiEvent, NewComments, NewReminders, KeyName } from '../contract/index.ts';
import {
  notificationStep,
  isCausedLocally,
  INITIAL_NOTIFICATION_STATE,
  NOTIFIED_KEYS_MAX,
  type TitledKey,
  type NotificationEvent,
  type NotificationState,
} from './conflict-notifications.ts';
import {
  needsManualMerge,
  parseConflictCount,
  toDesktopFacts,
  isAutoMergeOn,
  parseFolderTitles,
  parseComments,
  parseReminders,
  parseSiblings,
  parseStatus,
  parseTitle,
  waitingOf,
  type ParsedStatus,
} from './member-responses.ts';
import type { MemberLink } from './member-link.ts';
import { MirrorPauses } from './mirror-notifications.ts';
import type { NotificationKind } from './missed-notifications.ts';
import { conflictIdsIn, readDueIds, readUnreadIds, readUnstoredIds } from './notification-subjects.ts';
import type { Waiting } from './quit-plan.ts';
import type { ReadPart } from './team-files.ts';
import type { DesktopFacts, MemberPhase } from './tray-model.ts';
import { t } from './messages.ts';
import type { FolderTitles } from '../shared/folder-titles.ts';

/** The delay of a refresh after frequent events such as writes, after a failure, and while the status is unsettled. */
const RECHECK_MS = 10_000;
/** A conflict in a key that only other devices store causes no event here. */
const REMOTE_CONFLICTS_MS = 5 * 60_000;
/** Events within this time trigger a single refresh. */
const DEBOUNCE_MS = 500;
/** The same limit as in the window's list of conflicts. */
const CONFLICTS_COUNTED = 200;
/** A part may come from a teammate over a slow network. */
const PART_TIMEOUT_MS = 90_000;
const TAKE_TIMEOUT_MS = 10 * 60_000;
/** The most concurrent lookups of a conflict's origin. Further conflicts are reported unchecked. */
const LOOKUPS_MAX = 16;

export interface MemberWatchParts {
  readonly onFacts: (facts: DesktopFacts) => void;
  readonly onConflicts: (keys: readonly TitledKey[], folders: FolderTitles) => void;
  /** Called when the member could not store a save of a working copy. */
  readonly onUnstored: (key: KeyName, folders: FolderTitles) => void;
  readonly onMirrorPaused: (bucket: string, folders: FolderTitles) => void;
  readonly onOpenElsewhere: (file: KeyName, names: readonly string[]) => void;
  /** Reminders and comments wait in the member while this is false. */
  readonly canNotify: () => boolean;
  readonly onComments: (comments: NewComments) => void;
  readonly onReminders: (reminders: NewReminders) => void;
  /** Called when earlier notifications may no longer apply. `readIds` returns the subjects that do, if it can. */
  readonly onSubjects: (kind: NotificationKind, readIds: () => Promise<readonly string[] | null>) => void;
}

export class MemberWatch {
  readonly #parts: MemberWatchParts;
  readonly #pauses = new MirrorPauses();
  #link: MemberLink | null = null;
  #phase: MemberPhase = 'starting';
  #status: ParsedStatus | null = null;
  #conflicts = 0;
  #folders: FolderTitles = [];
  #safeModeReason: string | null = null;
  #notifications: NotificationState = INITIAL_NOTIFICATION_STATE;
  #notificationTimer: NodeJS.Timeout | undefined;
  #nextRefresh: { readonly delayMs: number; readonly timer: NodeJS.Timeout } | undefined;
  #asking = 0;

  constructor(parts: MemberWatchParts) {
    this.#parts = parts;
  }

  get facts(): DesktopFacts {
    return toDesktopFacts({
      phase: this.#phase,
      status: this.#status,
      conflicts: this.#conflicts,
      safeModeReason: this.#safeModeReason,
    });
  }

  /** Whether the team's data folder is encrypted. `undefined` until the member has responded. */
  get isEncrypted(): boolean | undefined {
    return this.#status === null ? undefined : typeof this.#status.windowKeys?.current === 'string';
  }

  attach(link: MemberLink): void {
    this.#link = link;
    this.#phase = 'running';
    this.#safeModeReason = null;
    this.#refreshIn(DEBOUNCE_MS);
    this.#publishFacts();
    this.checkInbox();
    void this.#refreshTitles();
  }

  /** Call when the member has exited. */
  detach(phase: MemberPhase, safeModeReason: string | null = null): void {
    this.#link?.close();
    this.#link = null;
    this.#phase = phase;
    this.#safeModeReason = safeModeReason;
    this.#publishFacts();
  }

  /** Call when the team was taken off the list. */
  close(): void {
    clearTimeout(this.#nextRefresh?.timer);
    clearTimeout(this.#notificationTimer);
    this.detach('stopped');
  }

  onEvent(event: ApiEvent): void {
    if (['merging', 'typing'].includes(event.type)) return;
    if (['copies', 'activity', 'put', 'delete'].includes(event.type)) return this.#refreshIn(RECHECK_MS);
    if (['due', 'team', 'missed'].includes(event.type)) void this.#checkReminders();
    if (['inbox', 'team', 'missed'].includes(event.type)) void this.#checkComments();
    if (['title', 'team', 'missed'].includes(event.type)) void this.#refreshTitles();
    if (['mirrors', 'team', 'missed'].includes(event.type)) void this.#checkMirrors();
    if (['edits', 'team', 'missed'].includes(event.type))
      this.#parts.onSubjects('unstored', () => readUnstoredIds(this.#link));
    if (event.type === 'openElsewhere') this.#parts.onOpenElsewhere(event.file, event.names);
    if (event.type === 'conflict') void this.#onConflict(event);
    if (event.type === 'edits') for (const name of event.failed) this.#parts.onUnstored(name, this.#folders);
    if (event.type === 'resolved') this.#step({ type: 'resolved', bucket: event.bucket, key: event.key });
    this.#refreshIn(DEBOUNCE_MS);
  }

  checkInbox(): void {
    void this.#checkReminders();
    void this.#checkComments();
    void this.#checkMirrors();
  }

  async #checkMirrors(): Promise<void> {
    const read = async (): Promise<unknown> => this.#link?.call('mirrors', {}).catch(() => null);
    this.#parts.onSubjects('mirrors', async () => this.#pauses.pausedIn(await read()));
    if (!this.#parts.canNotify()) return;
    const paused = this.#pauses.take(await read());
    // At startup, the titles may not have arrived.
    if (paused.length > 0) await this.#refreshTitles();
    for (const bucket of paused) this.#parts.onMirrorPaused(bucket, this.#folders);
  }

  async #checkComments(): Promise<void> {
    this.#parts.onSubjects('comments', () => readUnreadIds(this.#link));
    if (!this.#parts.canNotify()) return;
    const comments = parseComments(
      await this.#link?.call('takeComments', { notices: true }, TAKE_TIMEOUT_MS).catch(() => null),
    );
    if (comments !== null && comments.count > 0) this.#parts.onComments(comments);
  }

  async #checkReminders(): Promise<void> {
    this.#parts.onSubjects('reminders', () => readDueIds(this.#link));
    if (!this.#parts.canNotify()) return;
    // The member counts the reminders as shown once it answers, so a timeout would lose them.
    const answer = await this.#link?.call('takeReminders', {}, TAKE_TIMEOUT_MS).catch(() => null);
    const reminders = parseReminders(answer);
    if (reminders !== null && reminders.count > 0) this.#parts.onReminders(reminders);
  }

  /** Queries what is still waiting for replication. Returns `null` if the member does not respond. */
  async waiting(): Promise<Waiting | null> {
    try {
      const status = parseStatus(await this.#link?.call('status', {}));
      if (status === null) return null;
      const members = isServing(status) ? await this.#link?.call('members', {}) : [];
      return waitingOf(status, members);
    } catch {
      return null;
    }
  }

  /** The full status or the doctor's report for the diagnostics, or `null` if the member does not respond. */
  async raw(call: 'status' | 'doctor'): Promise<unknown> {
    return (await this.#link?.call(call, {}).catch(() => null)) ?? null;
  }

  /** Reads a team file from `offset` to the end of that part. */
  async readFile(params: Parameters<ReadPart>[0]): Promise<Buffer> {
    const answer: unknown = await this.#link?.call('readFile', params, PART_TIMEOUT_MS);
    if (typeof answer !== 'object' || answer === null || !('bytes' in answer) || typeof answer.bytes !== 'string')
      throw new Error(t('memberStarting'));
    return Buffer.from(answer.bytes, 'base64');
  }

  async #onConflict({ bucket, key }: KeyName): Promise<void> {
    const self = this.#status?.memberId;
    if (self !== undefined && this.#asking < LOOKUPS_MAX && (await this.#isOwn({ bucket, key }, self))) return;
    this.#step({ type: 'conflict', bucket, key });
  }

  async #isOwn(one: KeyName, self: string): Promise<boolean> {
    this.#asking += 1;
    try {
      return isCausedLocally(parseSiblings(await this.#link?.call('get', { ...one, r: 'one' })), self, Date.now());
    } catch {
      return false;
    } finally {
      this.#asking -= 1;
    }
  }

  #step(event: NotificationEvent): void {
    const now = performance.now();
    const { state, wakeAt, show } = notificationStep(this.#notifications, event, now);
    this.#notifications = state;
    clearTimeout(this.#notificationTimer);
    if (wakeAt !== null) {
      this.#notificationTimer = setTimeout(
        () => this.#step({ type: 'timer' }),
        Math.max(0, Math.ceil(wakeAt - now)),
      ).unref();
    }
    if (show.length > 0) void this.#report(show);
  }

  /** Skips conflicts that auto-merge will resolve. After a long separation it may still be running. */
  async #report(keys: readonly KeyName[]): Promise<void> {
    const questions: KeyName[] = [];
    for (const [at, one] of keys.entries()) {
      try {
        const isLeft =
          isAutoMergeOn(await this.#link?.call('getBucket', { bucket: one.bucket })) &&
          !needsManualMerge(
            await this.#link?.call('get', { ...one, r: 'one' }),
            await this.#link?.call('schema', { bucket: one.bucket }),
            one.key,
          );
        if (!isLeft) questions.push(one);
      } catch {
        // After one failure, skip the remaining lookups, which could each time out.
        questions.push(...keys.slice(at));
        break;
      }
    }
    const named = await Promise.all(
      questions.slice(0, NOTIFIED_KEYS_MAX).map((one) => this.#withTitle(one).catch(() => one)),
    );
    if (named.length > 0) this.#parts.onConflicts([...named, ...questions.slice(NOTIFIED_KEYS_MAX)], this.#folders);
  }

  async #withTitle(name: KeyName): Promise<TitledKey> {
    const schema = await this.#link?.call('schema', { bucket: name.bucket });
    const read = await this.#link?.call('get', { ...name, r: 'one' });
    return { ...name, title: parseTitle(name.key, schema, read) };
  }

  async #refreshTitles(): Promise<void> {
    this.#folders = parseFolderTitles(await this.#link?.call('folderTitles', {}).catch(() => null)) ?? this.#folders;
  }

  /** Replaces a scheduled refresh only if that has a longer delay. */
  #refreshIn(delayMs: number): void {
    if (this.#nextRefresh !== undefined && this.#nextRefresh.delayMs <= delayMs) return;
    clearTimeout(this.#nextRefresh?.timer);
    const timer = setTimeout(() => {
      this.#nextRefresh = undefined;
      void this.refresh();
    }, delayMs).unref();
    this.#nextRefresh = { delayMs, timer };
  }

  async refresh(): Promise<void> {
    const link = this.#link;
    if (link === null) return;
    try {
      const status = parseStatus(await link.call('status', {}));
      const conflicts =
        status !== null && isServing(status) ? await link.call('conflicts', { limit: CONFLICTS_COUNTED }) : null;
      if (this.#link !== link) return;
      this.#status = status;
      this.#conflicts = status?.team ? (parseConflictCount(conflicts) ?? this.#conflicts) : 0;
      this.#parts.onSubjects('conflicts', () => Promise.resolve(conflictIdsIn(conflicts)));
      this.#publishFacts();
      if (!isSettled(this.facts)) this.#refreshIn(RECHECK_MS);
      else if (this.facts.alive > 1) this.#refreshIn(REMOTE_CONFLICTS_MS);
    } catch {
      // The member has exited or is busy.
      this.#refreshIn(RECHECK_MS);
    }
  }

  #publishFacts(): void {
    this.#parts.onFacts(this.facts);
  }
}

/** Syncing and problems can end without an event. */
function isSettled({ notSafe, problem, isFetching }: DesktopFacts): boolean {
  return notSafe === null && problem === null && !isFetching;
}

/** Whether the member answers calls about its team. It refuses them during a conversion. */
function isServing({ team, converting }: ParsedStatus): boolean {
  return team !== null && converting === undefined;
}
