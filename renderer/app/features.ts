/** Creates the feature state that lives as long as the window. Components read it from their feature's context. */
import { newWriteId } from '../../main/shared/write-id.ts';
import type { App } from '../context/app.svelte.ts';
import { LeftUploads } from '../features/files/left-uploads.ts';
import { MergingNow, setMergingNow } from '../features/conflicts/merging.svelte.ts';
import { Everywhere, setEverywhere } from '../features/folders/everywhere.svelte.ts';
import { AwayDevices, setOfflineDevices } from '../features/copies/offline-devices.svelte.ts';
import { LeftDrafts, setLeftDrafts } from '../features/editor/left-drafts.svelte.ts';
import { Uploads, setUploads } from '../features/files/uploads.svelte.ts';
import { LettingIn, setPairingHost } from '../features/team/pairing-host.svelte.ts';
import { TypedAhead, setTypedAhead } from '../features/editor/typed-ahead.ts';
import { ClosedEntries, setClosedEntries } from '../features/editor/closed-entries.ts';
import { Lone, setIsolation } from '../features/copies/isolated.svelte.ts';
import { FirstSync, setFirstSync } from '../features/team/first-sync.svelte.ts';

export class Features {
  readonly mergingNow: MergingNow;
  readonly everywhere: Everywhere;
  readonly offlineDevices: AwayDevices;
  readonly leftDrafts: LeftDrafts;
  readonly pairingHost: LettingIn;
  readonly uploads: Uploads;
  readonly closedEntries: ClosedEntries;
  readonly typedAhead = new TypedAhead();
  readonly isolation = new Lone();
  readonly firstSync = new FirstSync();

  constructor(app: App) {
    const { client } = app;
    this.mergingNow = new MergingNow(client);
    this.everywhere = new Everywhere(client);
    this.offlineDevices = new AwayDevices(client);
    this.leftDrafts = new LeftDrafts(client);
    this.pairingHost = new LettingIn(client);
    this.closedEntries = new ClosedEntries(app.moves);
    this.uploads = new Uploads({
      client,
      beginBucket: (bucket) => app.beginBucket(bucket),
      isWithoutFolders: () => app.buckets?.length === 0,
      left: new LeftUploads(window.localStorage, newWriteId()),
    });
    app.onRefreshed('status', () => {
      this.isolation.look(app.status, performance.now());
      this.firstSync.look(app.status, performance.now());
    });
    app.onRefreshed('members', () => {
      this.offlineDevices.look(app.members, performance.now());
      if (app.status?.team) this.leftDrafts.look(app.status.team.teamId, performance.now());
      if (!app.isPhone) void this.everywhere.look(app.members);
    });
    // A phone cannot pair new devices.
    app.onRefreshed('all', () => void (app.isPhone || this.pairingHost.look()));
    app.onEvent(({ type }) => void (type === 'door' && this.pairingHost.look()));
  }

  /** Sets the contexts. Call it while the root component initializes. */
  provide(): void {
    setMergingNow(this.mergingNow);
    setEverywhere(this.everywhere);
    setOfflineDevices(this.offlineDevices);
    setLeftDrafts(this.leftDrafts);
    setUploads(this.uploads);
    setPairingHost(this.pairingHost);
    setTypedAhead(this.typedAhead);
    setClosedEntries(this.closedEntries);
    setIsolation(this.isolation);
    setFirstSync(this.firstSync);
  }
}
