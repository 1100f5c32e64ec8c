/**
 * The device's persistent state: its store, its key and its team credentials. A store is never deleted. It is archived
 * under a name that gives the reason:
 *
 *     left      store → store.left-N                                    same key: it may join again
 *     behind    store → store.behind-N                                  same key, same team, empty store
 *     removed   store → store.removed-N, key → identity.key.removed-N   another key: another member
 *
 * The credentials are kept both in the store and in a file beside it, so that a device that loses its store rejoins as
 * the same member.
 */
import { join } from 'node:path';
import type { MemberRecord, Store, Team, WritesOfActor } from '../../../p2p/index.ts';
import { archivePath, STORE_DIR } from '../../base/device/data-dir.ts';
import type { TeamCredentials, DeviceKey, Identity, Parts } from '../../base/engine/engine.ts';
import type { Log } from '../../base/runtime/scope.ts';
import { CREDENTIALS_FILE, CREDENTIALS_ROW, formerTeam } from '../../base/device/new-identity.ts';
import { ArchivedStores } from '../../exchange/backup/archive.ts';
import { SerialQueue } from '../../shared/serial-queue.ts';
import { unlessMissing } from '../../base/disk/local-file.ts';
import type { DataFiles } from '../../base/runtime/data-files.ts';
import { DamagedFileError } from '../../base/runtime/frames.ts';
import { messageOf } from '../../shared/message-of.ts';

export interface LocalStateInit {
  readonly dataDir: string;
  readonly parts: Parts;
  readonly log: Log;
  /** Already open. Its lock keeps other processes out of the whole data folder. */
  readonly store: Store;
  readonly key: DeviceKey;
  readonly files: DataFiles;
}

/** Delay between attempts to create a new store. */
const RETRY_MS = 1_000;
/** Recovery instructions, because an archived store may hold the only copy of some writes. */
const HOW_TO_READ =
  'Restore its items in the app, or run "ringleaf export --from" with that folder to create a file to import.';

export class LocalState {
  /** Archived stores whose records the team may lack. */
  readonly setAside: ArchivedStores;
  readonly #init: LocalStateInit;
  #store: Store;
  #credentials: TeamCredentials | undefined;
  #former: Team | undefined;
  #warnings: readonly string[] = [];
  /** The team that was left last, and the warning to show until this device rejoins it. */
  #departure: { readonly team: Team['id'] | undefined; readonly warning: string } | undefined;
  /** Why a new store cannot be created. */
  #obstacle: string | undefined;
  #isOpen = false;
  readonly #stopped = new AbortController();
  /** Serializes writes to the credentials file. */
  readonly #writes = new SerialQueue();

  private constructor(init: LocalStateInit) {
    this.#init = init;
    this.#store = init.store;
    this.setAside = new ArchivedStores(init.dataDir, init.key);
  }

  static async open(init: LocalStateInit): Promise<LocalState> {
    const localState = new LocalState(init);
    await localState.#find();
    await localState.setAside.refresh();
    localState.#isOpen = true;
    return localState;
  }

  get store(): Store {
    return this.#store;
  }

  get identity(): Identity {
    return this.#init.key.identity;
  }

  get key(): DeviceKey {
    return this.#init.key;
  }

  /** `undefined` without a team. */
  get credentials(): TeamCredentials | undefined {
    return this.#credentials;
  }

  /** The team whose records an earlier identity has left in the store. */
  get former(): Team | undefined {
    return this.#former;
  }

  /** Warnings about the store, for the user. */
  get warnings(): readonly string[] {
    const departures =
      this.#departure === undefined || this.#departure.team === this.#credentials?.team.id
        ? []
        : [this.#departure.warning];
    const obstacles = this.#obstacle === undefined ? [] : [this.#obstacle];
    return [...obstacles, ...this.#store.identity.warnings, ...this.#warnings, ...departures];
  }

  /** Stores the credentials of a team. @throws if the store rejects the write; the membership is then unchanged. */
  async take(credentials: TeamCredentials): Promise<void> {
    await this.#store.commit([{ kind: 'meta', name: CREDENTIALS_ROW, bytes: credentials.bytes }]);
    this.#credentials = credentials;
    // The store is authoritative. If this copy fails, `remember` writes it again later.
    await this.#writes
      .run(() => this.#init.files.replace(this.#credentialsPath, credentials.bytes, { mode: 0o600 }))
      .catch((error: unknown) => this.#init.log('warn', 'The charter file could not be written.', { err: error }));
  }

  /** Saves the member records and the access log in the credentials file, which outlives a lost store. */
  async remember(records: readonly MemberRecord[], statements: Uint8Array): Promise<void> {
    await this.#writes.run(async () => {
      if (this.#credentials === undefined) return;
      await this.#init.files.replace(
        this.#credentialsPath,
        this.#init.parts.introduce(this.#credentials, records, statements).bytes,
        { mode: 0o600 },
      );
    });
  }

  /**
   * Archives the store and drops the credentials after leaving a team.
   * @param isOnlyHere True if the store may hold the only copy of some records.
   * @returns the path of the archived store.
   */
  async archiveAfterLeaving(isOnlyHere: boolean): Promise<string> {
    const { team } = this.#credentials ?? {};
    this.#credentials = undefined;
    // Remove the file first. With the file and an empty store, the device would rejoin the team.
    await this.#writes.run(() => this.#init.files.remove(this.#credentialsPath));
    const aside = isOnlyHere ? await this.#offerStore('left', team?.name ?? null) : await this.#freshStore('left');
    this.#warnings = [];
    this.#departure = {
      team: team?.id,
      warning: `This device has left the team "${team?.name ?? ''}". Its data is archived in ${aside}.`,
    };
    return aside;
  }

  /** Archives the store and key of a removed member, after a team has admitted the new `identity`. */
  async replaceIdentity(identity: Identity): Promise<void> {
    const { team } = this.#credentials ?? {};
    const aside = await this.#offerStore('removed', team?.name ?? null);
    const keyAside = await this.#init.key.replace(identity, 'removed');
    this.#credentials = undefined;
    this.#warnings = [
      `This device was removed from the team "${team?.name ?? ''}" and now has a new identity. Its data is archived in ${aside}, and its previous key in ${keyAside}. ${HOW_TO_READ}`,
    ];
  }

  /**
   * Restarts in the same team with an empty store, because the old one holds values whose tombstones were collected.
   * @param writes Writes that may exist only in the old store.
   */
  async replaceStaleStore(writes: readonly WritesOfActor[]): Promise<void> {
    const { team } = this.#credentials ?? {};
    this.#credentials = undefined;
    const aside = await this.#offerStore('behind', team?.name ?? null, writes);
    await this.#find();
    this.#warnings = [
      ...this.#warnings,
      `The data folder was too old to sync, possibly because it was restored from a backup. Its data is archived in ${aside}. ` +
        (writes.length === 0 ? '' : 'You can restore changes made only on this device in the app. ') +
        'To export everything, including deleted values, run "ringleaf export --from" with that folder.',
    ];
  }

  /** Aborts the attempts to create a new store. */
  stopTrying(): void {
    this.#stopped.abort();
  }

  async close(): Promise<void> {
    await this.#store.close();
  }

  /** Opens the store again after a conversion, with the key that is now in effect. */
  async reopen(): Promise<void> {
    const { dataDir, parts, files } = this.#init;
    // The conversion has reported a failure to close.
    await this.close().catch(() => undefined);
    this.#store = await parts.openStore(join(dataDir, STORE_DIR), files.key);
  }

  async #find(): Promise<void> {
    const { parts, log } = this.#init;
    const left = await formerTeam(this.#store);
    this.#former = left && parts.teamOf(left);
    const row = (await this.#store.meta(CREDENTIALS_ROW)).find(({ name }) => name === CREDENTIALS_ROW);
    if (row !== undefined) {
      this.#credentials = parts.readCredentials(row.bytes, this.identity);
      if (this.#credentials !== undefined) return;
      const aside = await this.#offerStore('foreign', parts.teamOf(row.bytes).name);
      this.#warnings = [`The database belonged to a different device key and was archived in ${aside}. ${HOW_TO_READ}`];
    }
    const bytes = await unlessMissing(this.#init.files.read(this.#credentialsPath)).catch((error: unknown) => {
      if (!(error instanceof DamagedFileError)) throw error;
      log('warn', 'The charter file is damaged.');
      return undefined;
    });
    const kept = bytes && parts.readCredentials(bytes, this.identity);
    if (kept === undefined) return;
    await this.take(parts.reenter(kept, this.identity));
    this.#warnings = [
      ...this.#warnings,
      'This device has a new database and is downloading its data from other devices.',
    ];
    log('warn', 'The store is new; the team is known from the charter file.', { team: kept.team.name });
  }

  /** Archives the store and offers its records for import. @param writes Limits the offer to these writes. */
  async #offerStore(why: string, team: string | null, writes?: readonly WritesOfActor[]): Promise<string> {
    const { keys, hints, isCounted } = this.#store.counts();
    const note =
      writes === undefined
        ? { team, isDone: isCounted && keys === 0 && hints.size === 0 }
        : { team, isDone: writes.length === 0, writes };
    // Without the note, the records would not be offered.
    await this.#untilDone(() => this.setAside.note(STORE_DIR, note));
    const aside = await this.#freshStore(why);
    await this.setAside.refresh();
    return aside;
  }

  async #freshStore(why: string): Promise<string> {
    const dir = join(this.#init.dataDir, STORE_DIR);
    await this.#store.close();
    const aside = await this.#untilDone(() => archivePath(dir, why));
    const { key, files } = this.#init;
    // After a failure, the next start or conversion retains the key.
    await key.retainForArchives().catch(() => undefined);
    this.#store = await this.#untilDone(() => this.#init.parts.openStore(dir, files.key));
    this.#former = undefined;
    this.#init.log('warn', 'A store was set aside.', { aside, why });
    return aside;
  }

  /**
   * Retries a step until it succeeds, for example once a full disk has space, because the device cannot work without a
   * store. During startup, fails instead.
   */
  async #untilDone<Result>(step: () => Promise<Result>): Promise<Result> {
    for (;;) {
      try {
        const result = await step();
        this.#obstacle = undefined;
        return result;
      } catch (error) {
        if (!this.#isOpen || this.#stopped.signal.aborted) throw error;
        this.#obstacle = `This device has no database and is trying to create one: ${messageOf(error)}`;
        this.#init.log('warn', 'A new store could not be begun yet.', { err: error });
        await this.#init.parts.clock.sleep(RETRY_MS, this.#stopped.signal);
      }
    }
  }

  get #credentialsPath(): string {
    return join(this.#init.dataDir, CREDENTIALS_FILE);
  }
}
