/**
 * The root of the window's state: the member's status, its team, folders and conflicts. `main.ts` creates it, and
 * components get it from the context.
 */
import type { ApiEvent, ConflictPage, LocalTeam, MemberInfo, Status } from '../../main/contract/index.ts';
import { createContext, untrack } from 'svelte';
import { createSubscriber } from 'svelte/reactivity';
import { compareNames } from '../ui/format/name-order.ts';
import { writerOfMember, writerShort, type Writer } from '../client/writer.ts';
import { accessOf, isAllowed, type Restricted } from './access.ts';
import { Actions } from './actions.svelte.ts';
import { isChange, isCode, displayMessageOf, type Client, type Unsubscribe } from '../client/client.ts';
import { formatConflictCount } from './conflict-count.ts';
import { Desktop } from './desktop.svelte.ts';
import { CONFLICTS_SHOWN } from '../client/preconnect.ts';
import { FirstPage } from '../client/first-page.ts';
import { FoldersWithNotes } from './folders-with-notes.ts';
import { Layers } from '../ui/dialogs/layers.ts';
import type { ConnectionState } from '../client/connection.ts';
import { connectionLostText } from '../client/connection-text.ts';
import { CreatedFolders } from './created-folders.svelte.ts';
import { EmptySubfolders } from './empty-subfolders.svelte.ts';
import { Moves } from './moves.svelte.ts';
import { notify } from '../ui/feedback/notices.ts';
import { oneAtATime } from '../ui/one-at-a-time.ts';
import { Overlays } from './overlays.svelte.ts';
import { PendingUploads } from './pending-uploads.svelte.ts';
import { PeopleState } from './people.svelte.ts';
import { providePeople } from '../client/people.ts';
import { ReadAhead } from '../client/read-ahead.ts';
import { RecentPages } from './recent-pages.ts';
import { Router } from './router.svelte.ts';
import { Theme } from '../ui/theme.svelte.ts';
import { UndoStack } from './undo/undo-stack.svelte.ts';
import { UnsavedTyping } from './unsaved-typing.svelte.ts';
import { WindowPresence } from '../client/window-presence.ts';
import { windowStorage } from '../client/window-storage.ts';
import type { FolderTitles } from '../../main/shared/folder-titles.ts';
import { folderName, folderNamesOf, provideFolderNames, type FolderNames } from '../client/folder-names.ts';
import { pausableInterval, pausableTimeout, setPaused } from '../ui/pause.ts';

export const [getApp, setApp] = createContext<App>();

/** The time within which a member normally finds its peers after starting. */
const PEER_DISCOVERY_MS = 10_000;
/** Heartbeats, hints and warnings change without an event, so the status is polled. */
const POLL_MS = 4_000;
/** A write can change the "safe to close" status. Writes within this time share one status refresh. */
const AFTER_WRITE_MS = 800;

/** `all` fires after connecting or a change of team. `status` and `members` also fire on every poll. */
type RefreshedPart = 'status' | 'members' | 'all';

const CLOCK_TICK_MS = 15_000;

/** A reactive clock for relative times. It ticks only while the page reads it. */
class Clock {
  readonly #subscribe = createSubscriber((update) => pausableInterval(update, CLOCK_TICK_MS));

  get nowMs(): number {
    this.#subscribe();
    return Date.now();
  }
}

export class App {
  readonly client: Client;
  readonly #refreshHandlers: { readonly part: RefreshedPart; readonly handler: () => void }[] = [];
  #isFetchingConflicts = false;
  #refetchConflicts = false;
  #isStatusScheduled = false;
  readonly router = new Router();
  readonly theme = new Theme();
  readonly clock = new Clock();
  readonly presence = new WindowPresence(window.navigator.locks);
  readonly overlays: Overlays = new Overlays((overlay) => this.allows(overlay));
  readonly layers = new Layers();
  readonly actions = new Actions();
  readonly notify = notify;
  readonly undo = new UndoStack(notify);
  readonly moves = new Moves(this, notify);
  readonly #folders: FoldersWithNotes;
  readonly firstPage = new FirstPage();
  readonly readAhead = new ReadAhead();
  readonly recent = new RecentPages(windowStorage);
  readonly unsavedTyping = new UnsavedTyping();
  readonly pendingUploads = new PendingUploads(() => this.refreshTeam());
  readonly desktop = new Desktop(
    this.overlays,
    this.actions,
    this.unsavedTyping,
    () => ('bucket' in this.router.route ? this.router.route.bucket : undefined) ?? this.buckets?.[0] ?? '',
  );

  connection = $state<ConnectionState>('connecting');
  status = $state.raw<Status | null>(null);
  members = $state.raw<readonly MemberInfo[]>([]);
  /** The device's other teams. The switcher, which loads lazily, keeps them current. */
  otherTeams = $state.raw<readonly LocalTeam[]>([]);
  readonly isRemoved = $derived(this.status?.membership?.status === 'removed');
  /** The other teams that this device is a member of. */
  readonly joinedTeams = $derived(this.otherTeams.filter(({ membership }) => (membership ?? 'removed') !== 'removed'));
  /** A removed device cannot send anything to another team. */
  readonly copyTargets = $derived(this.isRemoved ? [] : this.joinedTeams);
  /** This window's team is locked, has failed to start, or was taken off the list. */
  isTeamDown = $state(false);
  #withNotes = $state.raw<readonly string[] | null>(null);
  readonly people: PeopleState;
  readonly createdFolders: CreatedFolders;
  readonly emptySubfolders: EmptySubfolders = new EmptySubfolders(windowStorage, () => this.status?.team?.teamId ?? '');
  #titles = $state.raw<FolderTitles>([]);
  readonly #listed = $derived.by(
    () => this.#withNotes && [...new Set([...this.#withNotes, ...this.createdFolders.all])],
  );
  readonly #names: FolderNames = $derived.by(() => folderNamesOf(this.#titles, this.#listed ?? [], this.allBuckets));
  /** Folders that have content or were created explicitly, sorted by title. `null` until loaded. */
  readonly buckets = $derived(this.#listed?.toSorted((a, b) => compareNames(folderName(a), folderName(b))) ?? null);
  /** Includes folders whose keys are all deleted, because the trash lists them. */
  allBuckets = $state.raw<readonly string[]>([]);
  /** The first page of the conflict inbox. `null` until loaded. */
  conflicts = $state.raw<ConflictPage | null>(null);
  /** The error of each part's last refresh, if it failed. */
  errors = $state.raw<Readonly<Partial<Record<'team' | 'conflicts' | 'buckets', string>>>>({});
  readonly error = $derived(this.errors.team ?? this.errors.conflicts ?? this.errors.buckets ?? null);

  /** Empty if no conflict is known. */
  readonly conflictCount = $derived(formatConflictCount(this.conflicts));
  /** The name to show for the team. Empty without a team. */
  readonly teamTitle = $derived(this.status?.team?.title ?? this.status?.team?.name ?? '');
  /** Whether this window runs on a paired phone. */
  readonly isPhone = $derived(this.status?.phone !== undefined);
  readonly access = $derived(accessOf(this.status));
  /** Whether this window may change none of the team's content. */
  readonly isReader = $derived(this.access === 'reader');
  /** Whether this window may change the team's devices and settings. */
  readonly isAdmin = $derived(this.access === 'admin');
  readonly canInvite = $derived(this.isAdmin && !this.isPhone);
  /** Whether this is the team's only device, as in "Only me". */
  readonly isAlone = $derived(this.status?.counts.members === 1);
  /** The message to show while the connection is lost. */
  readonly connectionLostText = $derived(connectionLostText(this.status, window.location));
  readonly self = $derived(this.members.find((member) => member.self) ?? null);
  readonly #writers = $derived.by(
    () => new Map([...this.people.authors, ...this.members.map(writerOfMember)].map((one) => [one.memberId, one])),
  );
  /** The team's default N, capped at the number of members. Used until a key's placement is known. */
  readonly copiesByDefault = $derived.by(() => {
    const n = this.status?.quorum.n ?? 3;
    const members = Math.max(
      1,
      this.members.filter((member) => member.status === 'up' && member.access !== 'reader').length,
    );
    return n === 'all' ? members : Math.min(n, members);
  });

  /** The last bucket listing was partial. */
  #areFoldersPartial = false;
  /** The reported buckets that a listing has already looked for. A report can outlast its bucket. */
  readonly #sought = new Set<string>();
  /** When a partial bucket listing first came back empty. */
  #emptySinceMs: number | undefined;
  /** Coalesced, because an import can write thousands of records before their folder is listed. */
  readonly #findDeclaredTables = oneAtATime(() => this.createdFolders.refreshDeclared());
  readonly #findNewFolder = oneAtATime(() => this.refreshBuckets());

  /** Keeps the old titles on failure. */
  readonly refreshTitles = oneAtATime(async () => {
    this.#titles = (await this.client.folderTitles({}).catch(() => null))?.folders ?? this.#titles;
  });

  constructor(client: Client) {
    provideFolderNames(() => this.#names);
    this.client = client;
    this.people = new PeopleState(client);
    providePeople(this.people);
    this.createdFolders = new CreatedFolders(client, (bucket) => this.#recheckFolder(bucket));
    this.#folders = new FoldersWithNotes(client, (bucket) => this.createdFolders.wasRemoved(bucket));
    client.setLossMessage(() => this.connectionLostText);
    client.onConnection((state) => {
      this.connection = state;
      if (state !== 'open') return;
      if (untrack(() => this.status) === null) this.#prefetchFirstPage();
      void this.refresh();
    });
    client.onEvent((event) => this.#onEvent(event));
    pausableInterval(() => {
      if (this.connection === 'open') void this.refreshTeam();
    }, POLL_MS);
    this.#pauseWhileHidden();
  }

  /** Unsaved edits prevent the pause, because they are merged with teammates' saves. */
  #pauseWhileHidden(): void {
    const update = (): void => {
      const isIdle = !this.unsavedTyping.isEditing;
      untrack(() => setPaused(isIdle && document.hidden));
    };
    document.addEventListener('visibilitychange', update);
    $effect.root(() => {
      $effect(update);
    });
  }

  allows(command: Restricted): boolean {
    return isAllowed(this.access, command);
  }

  /** `device` is empty if this device has no record of the member yet. */
  writerOf(memberId: string): Writer {
    return this.#writers.get(memberId) ?? { memberId, device: '', person: null };
  }

  /** The short names of the given members, without this device. */
  othersAmong(memberIds: readonly string[]): readonly string[] {
    return memberIds
      .filter((memberId) => memberId !== this.status?.memberId)
      .map((memberId) => writerShort(this.writerOf(memberId)));
  }

  /** The device's name without its user, for text about copies, networks and disks. */
  nameOf(memberId: string): string {
    return writerShort({ ...this.writerOf(memberId), person: null });
  }

  /** Checks only the first page of the inbox. */
  hasConflictIn(bucket: string, prefix: string): boolean {
    return (this.conflicts?.conflicts ?? []).some((row) => row.bucket === bucket && row.key.startsWith(prefix));
  }

  onEvent(handler: (event: ApiEvent) => void): Unsubscribe {
    return this.client.onEvent(handler);
  }

  /** Calls `handler` whenever `part` has been fetched, for the lifetime of the window. */
  onRefreshed(part: RefreshedPart, handler: () => void): void {
    this.#refreshHandlers.push({ part, handler });
  }

  #refreshed(part: RefreshedPart): void {
    for (const entry of this.#refreshHandlers) if (entry.part === part) entry.handler();
  }

  /** Calls `handler` when events may have been missed: after a reconnect, or when this window fell behind. */
  onReconnect(handler: () => void): Unsubscribe {
    let seen = untrack(() => this.connection);
    const stops = [
      this.client.onConnection((state) => {
        if (state === 'open' && seen !== 'open') handler();
        seen = state;
      }),
      this.client.onEvent(({ type }) => void (type === 'missed' && handler())),
    ];
    return () => stops.forEach((stop) => stop());
  }

  /** Refreshes everything in parallel. Without a team, refreshes only the status. */
  async refresh(): Promise<void> {
    const hadNoTeam = this.status?.team === null;
    if (hadNoTeam) await this.refreshTeam();
    if (this.status?.team === null) return;
    const team = hadNoTeam ? Promise.resolve() : this.refreshTeam();
    void team.then(() => this.#refreshed('all'));
    void this.moves.refresh();
    void this.people.refresh();
    await Promise.all([team, this.refreshBuckets(), this.refreshConflicts()]);
    void this.#findDeclaredTables();
  }

  async refreshTeam(): Promise<void> {
    await this.#attempt('team', async () => {
      const status = this.client.status({});
      const members = this.status?.team === null || this.status?.converting ? undefined : this.client.members({});
      // If both calls fail, the error of `status` is reported.
      members?.catch(() => undefined);
      const answer = await status;
      await windowStorage.follow(answer, this.presence);
      this.status = answer;
      this.isTeamDown = false;
      this.#refreshed('status');
      // Other calls wait for the end of a conversion, so each poll would add to them.
      if (this.status.converting) return;
      this.members = this.status.team === null ? [] : await (members ?? this.client.members({}));
      if (this.status.team !== null)
        void this.createdFolders.refresh().then((reported) => this.#findReported(reported));
      if (this.#areFoldersPartial) void this.#findNewFolder();
      if ((this.conflicts?.partial ?? []).length > 0) void this.refreshConflicts();
      this.#refreshed('members');
    });
  }

  /** A write causes no event on a member that does not store it. A listing asks every member, so it is not polled. */
  async #findReported(reported: readonly string[]): Promise<void> {
    const listed = new Set(this.allBuckets);
    const unknown = reported.filter((bucket) => !listed.has(bucket) && !this.#sought.has(bucket));
    if (unknown.length === 0 || this.#withNotes === null) return;
    for (const bucket of unknown) this.#sought.add(bucket);
    await this.#findNewFolder();
    if (this.errors.buckets !== undefined) for (const bucket of unknown) this.#sought.delete(bucket);
  }

  /** Runs one request at a time. Calls made during a request cause one more. */
  async refreshConflicts(): Promise<void> {
    if (this.#isFetchingConflicts) {
      this.#refetchConflicts = true;
      return;
    }
    this.#isFetchingConflicts = true;
    await this.#attempt('conflicts', async () => {
      this.conflicts = await this.client.conflicts({ limit: CONFLICTS_SHOWN });
    });
    this.#isFetchingConflicts = false;
    if (!this.#refetchConflicts) return;
    this.#refetchConflicts = false;
    await this.refreshConflicts();
  }

  async refreshBuckets(): Promise<void> {
    await this.#attempt('buckets', async () => {
      const { buckets, titles, partial = [] } = await this.client.buckets({});
      if (titles !== undefined || this.#titles.length > 0) await this.refreshTitles();
      this.#areFoldersPartial = partial.length > 0;
      // An empty partial listing does not prove that there are no folders. Wait, but only briefly: peers may be offline
      // for days.
      if (buckets.length === 0 && partial.length > 0) {
        // This device holds keys, so a folder must exist even if the listing does not show it yet.
        if ((this.status?.counts.keys ?? 0) > 0) return;
        this.#emptySinceMs ??= performance.now();
        if (performance.now() - this.#emptySinceMs < PEER_DISCOVERY_MS) return;
      }
      const all = buckets.toSorted(compareNames);
      this.allBuckets = all;
      this.#withNotes = this.#folders.of(all);
      // Empty folders are removed from the list afterwards, without delaying it.
      void this.#hideEmpty(all);
    });
  }

  async #hideEmpty(folders: readonly string[]): Promise<void> {
    if (await this.#folders.check(folders)) this.#relistFolders();
  }

  #relistFolders(): void {
    if (this.#withNotes !== null) this.#withNotes = this.#folders.of(this.allBuckets);
  }

  #recheckFolder(bucket: string): void {
    this.#folders.recheck(bucket, AFTER_WRITE_MS, () => this.#relistFolders());
  }

  /**
   * Call this before the first write to a bucket. A bucket created here is stored on every device and merges
   * automatically.
   */
  async beginBucket(bucket: string): Promise<void> {
    if (this.buckets?.includes(bucket) !== true) await this.client.beginBucket({ bucket });
  }

  /**
   * Prefetches the bucket named in the URL. If the URL names none, the list fetches its rows once the folders are
   * known.
   */
  #prefetchFirstPage(): void {
    const { route } = this.router;
    if (route.screen === 'keys' && route.bucket !== undefined) this.firstPage.prefetch(this.client, route.bucket);
  }

  #onEvent(event: ApiEvent): void {
    this.moves.onEvent(event);
    if (isChange(event) || event.type === 'missed') {
      this.firstPage.drop();
      this.readAhead.drop();
    }
    this.#refreshAfter(event);
  }

  /** Progress changes only the percentage. The start and the end also change whether closing is safe. */
  #followConversion(converting: Status['converting']): void {
    const isProgress = converting !== undefined && this.status?.converting !== undefined;
    if (this.status !== null && converting !== undefined) this.status = { ...this.status, converting };
    if (!isProgress) void this.refreshTeam();
  }

  #refreshAfter(event: ApiEvent): void {
    switch (event.type) {
      case 'team':
      case 'missed':
        void this.refresh();
        return;
      case 'dataEncryption':
        this.#followConversion(event.converting ?? undefined);
        return;
      case 'members':
        void this.refreshTeam();
        return;
      case 'people':
        void this.people.refresh();
        return;
      case 'title':
        this.#pinOpenFolder();
        void this.refreshTitles();
        void this.#findNewFolder();
        return;
      case 'schema':
        void this.#findDeclaredTables();
        return;
      case 'conflict':
      case 'resolved':
        void this.refreshConflicts();
        return;
      case 'put':
        this.#scheduleStatusRefresh();
        this.#folders.written(event.bucket);
        if (this.buckets?.includes(event.bucket) === false) void this.#findNewFolder();
        return;
      case 'delete':
      case 'folderDeleted':
        this.#scheduleStatusRefresh();
        this.#recheckFolder(event.bucket);
        return;
      case 'copies':
      case 'edits':
      case 'mirrors':
        this.#scheduleStatusRefresh();
        return;
      default:
        return;
    }
  }

  /** A route without a bucket shows the first folder, and a rename may change which one that is. */
  #pinOpenFolder(): void {
    const { route } = this.router;
    const [bucket] = this.buckets ?? [];
    // A change of the route would cancel the page for a new note.
    if (
      route.screen === 'keys' &&
      route.bucket === undefined &&
      bucket !== undefined &&
      this.overlays.open !== 'new-key'
    )
      this.router.replace({ screen: 'keys', bucket });
  }

  #scheduleStatusRefresh(): void {
    if (this.#isStatusScheduled) return;
    this.#isStatusScheduled = true;
    pausableTimeout(() => {
      this.#isStatusScheduled = false;
      void this.refreshTeam();
    }, AFTER_WRITE_MS);
  }

  async #attempt(what: keyof App['errors'], refresh: () => Promise<void>): Promise<void> {
    try {
      await refresh();
      this.errors = { ...this.errors, [what]: undefined };
    } catch (error) {
      if (what === 'team' && isCode(error, 'TEAM_UNAVAILABLE')) this.isTeamDown = true;
      const isError = this.connection === 'open' && !isCode(error, 'NO_TEAM');
      this.errors = { ...this.errors, [what]: isError ? displayMessageOf(error) : undefined };
    }
  }
}
