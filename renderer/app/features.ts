/** Creates the feature state that lives as long as the window. Components read it from their feature's context. */
import { newWriteId } from '../../main/shared/write-id.ts';
import type { App } from '../context/app.svelte.ts';
import { UnfinishedUploads } from '../content/files/unfinished-uploads.ts';
import { MergePresence, setMergePresence } from '../workspace/conflicts/merge-presence.svelte.ts';
import { Everywhere, setEverywhere } from '../workspace/folders/everywhere.svelte.ts';
import { Favourites, setFavourites } from '../workspace/menus/favourites.svelte.ts';
import { OfflineDevices, setOfflineDevices } from '../status/copies/offline-devices.svelte.ts';
import { UnsavedDrafts, setUnsavedDrafts } from '../workspace/editor/drafts/unsaved-drafts.svelte.ts';
import { UploadQueue, setUploads } from '../content/files/uploads.svelte.ts';
import { PairingHostState, setPairingHost } from '../manage/team/pairing-host.svelte.ts';
import { TypedAhead, setTypedAhead } from '../workspace/editor/text/typed-ahead.ts';
import { ClosedEntries, setClosedEntries } from '../workspace/editor/saving/closed-entries.ts';
import { Panes, setPanes } from '../context/panes.svelte.ts';
import { Isolation, setIsolation } from '../status/copies/isolated.svelte.ts';
import { FirstSync, setFirstSync } from '../manage/team/first-sync.svelte.ts';
import { FolderTables, setFolderTables } from './folder-tables.svelte.ts';
import { perTeam } from '../client/preconnect.ts';
import { windowStorage } from '../client/window-storage.ts';

export class Features {
  readonly mergingNow: MergePresence;
  readonly everywhere: Everywhere;
  readonly favourites: Favourites;
  readonly tables: FolderTables;
  readonly offlineDevices: OfflineDevices;
  readonly leftDrafts: UnsavedDrafts;
  readonly pairingHost: PairingHostState;
  readonly uploads: UploadQueue;
  readonly closedEntries: ClosedEntries;
  readonly typedAhead = new TypedAhead();
  readonly panes = new Panes();
  readonly isolation = new Isolation();
  readonly firstSync = new FirstSync(windowStorage, perTeam('ringleaf.first-sync-skipped'));

  constructor(app: App) {
    const { client } = app;
    this.mergingNow = new MergePresence(client);
    this.everywhere = new Everywhere(client);
    this.favourites = new Favourites(client, windowStorage, (bucket) => app.buckets?.includes(bucket) === true);
    this.tables = new FolderTables(app);
    this.offlineDevices = new OfflineDevices(client);
    this.leftDrafts = new UnsavedDrafts(client);
    this.pairingHost = new PairingHostState(client);
    this.closedEntries = new ClosedEntries(app.moves);
    app.unsavedTyping.add({ isUnsaved: () => !this.closedEntries.isEmpty || this.leftDrafts.all.length > 0 });
    this.uploads = new UploadQueue({
      app,
      client,
      beginBucket: (bucket) => app.beginBucket(bucket),
      isWithoutFolders: () => app.buckets?.length === 0,
      left: new UnfinishedUploads(windowStorage, newWriteId()),
    });
    app.pendingUploads.add(() => this.uploads.state);
    const followFirstSync = (): void =>
      this.firstSync.update(app.status, app.members.find(({ self }) => self)?.joinProgress, performance.now());
    app.onRefreshed('status', () => {
      this.isolation.update(app.status, performance.now());
      followFirstSync();
    });
    app.onRefreshed('members', () => {
      followFirstSync();
      this.offlineDevices.update(app.members, performance.now());
      if (app.status?.team) this.leftDrafts.check(app.status.team.teamId);
      if (!app.isPhone && app.isAdmin) void this.everywhere.check(app.members);
    });
    app.onRefreshed('all', () => void this.favourites.load(app.status?.team?.teamId ?? ''));
    app.onEvent((event) => this.favourites.onEvent(event));
    // Only an administrator's computer pairs new devices.
    app.onRefreshed('all', () => void (app.isPhone || !app.isAdmin || this.pairingHost.refresh()));
    app.onEvent(({ type }) => void (type === 'door' && this.pairingHost.refresh()));
  }

  /** Sets the contexts. Call it while the root component initializes. */
  provide(): void {
    setMergePresence(this.mergingNow);
    setEverywhere(this.everywhere);
    setFavourites(this.favourites);
    setFolderTables(this.tables);
    setOfflineDevices(this.offlineDevices);
    setUnsavedDrafts(this.leftDrafts);
    setUploads(this.uploads);
    setPairingHost(this.pairingHost);
    setTypedAhead(this.typedAhead);
    setClosedEntries(this.closedEntries);
    setPanes(this.panes);
    setIsolation(this.isolation);
    setFirstSync(this.firstSync);
  }
}
