/** Manages this member's phones and their server. The server runs only while a phone or a valid code is listed. */
import * as v from 'valibot';
import { codeOf } from '../../../base/disk/local-file.ts';
import { toIso } from '../../../base/engine/outcomes.ts';
import { ApiError } from '../../../contract/api-error.ts';
import { noTeam } from '../../../base/engine/call.ts';
import type {
  NewPhone,
  PhoneChange,
  PhoneChoice,
  PhoneInfo,
  PhoneOrder,
  Phones,
  PhoneTls,
  PhoneTlsChange,
  PhoneTlsChoice,
  ReportedPhone,
} from '../../../contract/index.ts';
import type { Dispatch } from '../dispatch.ts';
import type { PhoneRegistry } from '../../../contract/index.ts';
import type { Admitted, Dismissal } from '../socket/socket.ts';
import type { ServeFile } from '../http/static-files.ts';
import type { Scope } from '../../../base/runtime/scope.ts';
import { stablePort } from '../../../base/device/listen-ports.ts';
import { type PhoneServer, startPhoneServer } from './phone-server.ts';
import { NO_KEY } from './phone-gate.ts';
import { lanHosts } from './lan-hosts.ts';
import { phoneDispatch } from './phone-dispatch.ts';
import { CODE_LIVES_MS, KEY_IDLE_MS, type Phone, type PhoneKey, PhoneKeys, phonesForm } from './phone-keys.ts';
import { t } from '../../../shared/messages/errors.ts';
import { SerialQueue } from '../../../shared/serial-queue.ts';
import type { Cancel } from '../../../base/runtime/clock.ts';
import { openSettings, type SettingsFile } from '../../../base/device/settings-file.ts';
import type { DataFiles } from '../../../base/runtime/data-files.ts';
import { messageOf } from '../../../shared/message-of.ts';
import type { Phrase } from '../../../contract/phrase.ts';
import { t as certificateText } from '../../../shared/messages/certificates.ts';
import { Certificate, toHostName } from '../tls/certificate.ts';

export interface OwnPhonesInit {
  readonly file: SettingsFile<SavedPhones>;
  /** The address to listen on. Defaults to this computer's LAN address. */
  readonly at: Place | undefined;
}

export interface Served {
  readonly dispatch: Dispatch;
  readonly serveFile: ServeFile;
  /** The current team's id. */
  readonly teamId: () => string | undefined;
}

interface Place {
  readonly host: string;
  readonly port: number;
}

interface Tls {
  readonly choice: Required<PhoneTlsChoice>;
  readonly certificate: Certificate;
  /** Runs the hourly reload. */
  readonly scope: Scope;
}

type End = (reason: Dismissal) => void;

/** Listening is retried, because a laptop may be on another network for a while. */
const RETRY_MS = 15_000;
/** Minimum interval for saving when a phone was last seen. */
const SEEN_KEPT_MS = 10 * 60_000;
/**
 * How often a key's last use is saved while its page stays open, so that the key is still valid after a power failure.
 */
const OPEN_KEPT_MS = 24 * 3_600_000;
const VERSION = 3;
const form = v.object({
  /** Absent in version 1, which has no `tls`. */
  version: v.exactOptional(v.number()),
  tls: v.exactOptional(v.object({ name: v.string(), certFile: v.string(), keyFile: v.string() })),
  teamId: v.nullable(v.string()),
  place: v.nullable(
    v.object({ host: v.string(), port: v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(65_535)) }),
  ),
  phones: phonesForm,
});

export type SavedPhones = v.InferOutput<typeof form>;

/** Opens the list of authorized phones and their key hashes. */
export function openPhonesFile(files: DataFiles): Promise<SettingsFile<SavedPhones>> {
  return openSettings(files, 'phones.json', v.pipe(form, v.transform(revokeExposedKeys)), VERSION);
}

/**
 * Before version 3, a phone without HTTPS sent its key in plain text. The phone stays listed, which keeps the server at
 * the address where the phone's browser has its drafts.
 */
function revokeExposedKeys(saved: SavedPhones): SavedPhones {
  if ((saved.version ?? 1) >= 3 || saved.tls !== undefined) return saved;
  return { ...saved, phones: saved.phones.map((phone) => ({ ...phone, keyHash: null })) };
}

/** Emits `phones` when a phone is added, removed, connected or disconnected. */
export class OwnPhones implements PhoneRegistry {
  readonly #scope: Scope;
  readonly #init: OwnPhonesInit;
  readonly #keys: PhoneKeys;
  /** The open pages, by phone id. */
  readonly #open = new Map<string, ReadonlySet<End>>();
  #served: Served | undefined;
  /** The team that the keys are valid for. */
  #teamId: string | null;
  #place: Place | null;
  #server: PhoneServer | undefined;
  #tls: Tls | undefined;
  /** Why the server could not start. */
  #listenError: string | null = null;
  #keptAt = 0;
  /** False while there are unsaved changes. */
  #isKept = true;
  /** Serializes changes to the server and the file. */
  readonly #queue = new SerialQueue();
  #cancelRetry: Cancel | undefined;

  constructor(scope: Scope, init: OwnPhonesInit) {
    const { teamId = null, place = null, phones = [], tls } = init.file.value ?? {};
    this.#scope = scope;
    this.#init = init;
    this.#keys = new PhoneKeys(phones, () => scope.clock.wallMs());
    this.#teamId = teamId;
    this.#place = place;
    this.#tls = tls && this.#follow(tls, new Certificate(scope.clock, tls));
  }

  /** Starts the server if there are phones. */
  async begin(served: Served): Promise<void> {
    this.#served = served;
    this.#scope.onStop(() => this.#stop());
    this.#scope.onStop(served.dispatch.onTeam(() => this.#onTeamChanged()));
    this.#onTeamChanged();
    // `warnings()` reports a failure.
    await this.#tls?.certificate.load().catch(() => undefined);
    await this.#settle();
  }

  list(): Phones {
    const phones = this.#keys.phones.map(
      ({ phoneId, name, madeAt, seenAt, readOnly, person = null, keyHash }): PhoneInfo => {
        const isHere = this.#open.has(phoneId);
        const seen = isHere ? this.#scope.clock.wallMs() : seenAt;
        return {
          phoneId,
          name,
          madeAt: toIso(madeAt),
          seenAt: toIso(seen),
          isHere,
          needsCode: keyHash === null,
          person,
          readOnly,
          expiresAt: toIso(seen + KEY_IDLE_MS),
        };
      },
    );
    const expected = this.#keys.expected.map(
      ({ phoneId, name, madeAt, expiresAt, readOnly, person = null }): PhoneInfo => ({
        phoneId,
        name,
        madeAt: toIso(madeAt),
        seenAt: null,
        isHere: false,
        needsCode: false,
        person,
        readOnly,
        expiresAt: toIso(expiresAt),
      }),
    );
    const hosts = this.#hosts();
    const server = this.#server;
    // A listening socket stays open after its address disappears.
    const trouble =
      server !== undefined && !hosts.includes(server.host) ? elsewhereWords(server.host) : this.#listenError;
    return { address: server?.address ?? null, trouble, hosts, phones: [...expected, ...phones] };
  }

  report(): readonly ReportedPhone[] {
    return this.#keys.phones.map(({ phoneId, name, person = null, readOnly, stamp }) => ({
      id: phoneId,
      name,
      person,
      isReadOnly: readOnly,
      ...(stamp !== undefined && { stamp }),
    }));
  }

  async add({ name, host, readOnly, person }: PhoneChoice): Promise<NewPhone> {
    if (this.#served?.teamId() === undefined) throw noTeam();
    if (this.#keys.isFull) throw new ApiError('OVERLOADED', t.phrase('tooManyPhones'));
    const server = await this.#queue
      .run(() => this.#openAt(this.#choose(host)))
      .catch((error: unknown) => {
        // Return to the previous address for the existing phones.
        void this.#settle();
        throw error;
      });
    const { phoneId, code, expiresAt } = this.#keys.expect(name, readOnly, person);
    this.#scope.after(CODE_LIVES_MS + 1, () => void this.#settle().then(() => this.#notify()));
    this.#notify();
    return { phoneId, url: `${server.address}/#phone=${code}`, expiresAt: toIso(expiresAt) };
  }

  async change(phoneId: string, change: PhoneChange): Promise<Phones> {
    if (!this.#keys.change(phoneId, change)) throw new ApiError('NOT_FOUND', t.phrase('noSuchPhone'));
    await this.#saveChange();
    return this.list();
  }

  async remove(phoneId: string): Promise<Phones> {
    if (!this.#revoke(phoneId)) throw new ApiError('NOT_FOUND', t.phrase('noSuchPhone'));
    await this.#saveRemoval();
    return this.list();
  }

  async apply({ phoneId, access, stamp }: PhoneOrder): Promise<void> {
    const applied = this.#keys.phones.find((one) => one.phoneId === phoneId)?.stamp ?? 0;
    const isChanged =
      access === 'removed'
        ? this.#revoke(phoneId)
        : stamp > applied && this.#keys.change(phoneId, { readOnly: access === 'reader', stamp });
    if (isChanged) return access === 'removed' ? this.#saveRemoval() : this.#saveChange();
    // An earlier attempt may have failed to save. An event would make the caller retry without a delay.
    if (!this.#isKept && !(await this.#keep())) throw new ApiError('STORE_READ_ONLY', t.phrase('phoneChangeNotSaved'));
  }

  tls(): PhoneTls {
    const expiresMs = this.#tls?.certificate.expiresMs;
    return {
      enabled: this.#tls !== undefined,
      ...(this.#tls?.choice ?? { name: null, certFile: null, keyFile: null }),
      expiresAt: expiresMs === undefined ? null : toIso(expiresMs),
      warnings: this.warnings().map(({ text }) => text),
    };
  }

  get certificate(): Certificate | undefined {
    return this.#tls?.certificate;
  }

  warnings(): readonly Phrase[] {
    return this.#tls?.certificate.warnings() ?? [];
  }

  async setTls(given: PhoneTlsChoice | undefined): Promise<PhoneTlsChange> {
    const choice = given && {
      name: toHostName(given.name),
      certFile: given.certFile,
      keyFile: given.keyFile ?? given.certFile,
    };
    const revoked = await this.#queue.run(() => this.#changeTls(choice));
    await this.#settle();
    this.#notify();
    return { ...this.tls(), revoked };
  }

  /** Changes nothing until the files are checked and the choice is saved. @returns the number of revoked keys. */
  async #changeTls(choice: Tls['choice'] | undefined): Promise<number> {
    const previous = this.#tls;
    if (choice === undefined && previous === undefined) return 0;
    const certificate = choice && new Certificate(this.#scope.clock, choice);
    await certificate?.load();
    // No key is valid over both HTTP and HTTPS.
    const keepsKeys = choice !== undefined && previous !== undefined;
    await this.#write(choice, keepsKeys ? this.#keys.phones : []).catch((error: unknown) => {
      throw new ApiError('STORE_READ_ONLY', certificateText.phrase('notSaved', { why: messageOf(error) }));
    });
    const revoked = keepsKeys ? 0 : this.#revokeAll();
    this.#tls = choice && certificate && this.#follow(choice, certificate);
    await previous?.scope.stop();
    await this.#close();
    return revoked;
  }

  #follow(choice: Tls['choice'], certificate: Certificate): Tls {
    const scope = this.#scope.child();
    certificate.keepLoaded(scope);
    scope.onStop(certificate.onRenewal(() => this.#notify()));
    return { choice, certificate, scope };
  }

  /** Revokes all keys and codes. @returns the number of keys. */
  #revokeAll(): number {
    for (const end of [...this.#open.values()].flatMap((ends) => [...ends])) end(NO_KEY);
    const count = this.#keys.phones.length;
    this.#keys.clear();
    return count;
  }

  #revoke(phoneId: string): boolean {
    // Close the pages before revoking the key, so that they can still clear their typing state.
    for (const end of this.#open.get(phoneId) ?? []) end(NO_KEY);
    return this.#keys.remove(phoneId);
  }

  async #saveChange(): Promise<void> {
    this.#notify();
    if (!(await this.#keep('error', 'The setting of a phone could not be saved.')))
      throw new ApiError('STORE_READ_ONLY', t.phrase('phoneChangeNotSaved'));
  }

  async #saveRemoval(): Promise<void> {
    this.#notify();
    if (!(await this.#keep('error', 'The key of a phone could not be taken off the disk.')))
      throw new ApiError('STORE_READ_ONLY', t.phrase('phoneRemovalNotSaved'));
    await this.#settle();
  }

  async #stop(): Promise<void> {
    for (const phoneId of this.#open.keys()) this.#keys.see(phoneId);
    if (this.#keys.phones.length > 0 || !this.#isKept) await this.#keep();
    await this.#queue.run(() => this.#close());
  }

  /** Revokes all keys when the team changes. */
  #onTeamChanged(): void {
    const teamId = this.#served?.teamId() ?? null;
    if (teamId === this.#teamId) return;
    this.#teamId = teamId;
    if (this.#revokeAll() > 0) void this.#keep('error', 'The keys of phones could not be taken off the disk.');
    void this.#settle();
    this.#notify();
  }

  #settle(): Promise<void> {
    return this.#queue.run(async () => {
      const isWanted = !this.#scope.signal.aborted && this.#keys.phones.length + this.#keys.expected.length > 0;
      if (!isWanted) return this.#close();
      if (this.#server !== undefined) return;
      this.#cancelRetry?.();
      try {
        await this.#openAt(this.#init.at?.host ?? this.#place?.host ?? this.#choose(undefined));
      } catch {
        this.#cancelRetry = this.#scope.after(RETRY_MS, () => void this.#settle());
      }
    });
  }

  #hosts(): readonly string[] {
    const { at } = this.#init;
    return at === undefined ? lanHosts() : [at.host];
  }

  /** @throws ApiError `BAD_REQUEST`. */
  #choose(host: string | undefined): string {
    const hosts = this.#hosts();
    if (host !== undefined && !hosts.includes(host))
      throw new ApiError(
        'BAD_REQUEST',
        `host: one of ${hosts.join(', ') || 'none, as this computer is in no network'}`,
      );
    const open = this.#server?.host;
    const chosen = host ?? (open !== undefined && hosts.includes(open) ? open : hosts[0]);
    if (chosen === undefined) throw new ApiError('BAD_REQUEST', t.phrase('noNetworkForPhones'));
    return chosen;
  }

  /** Starts the server on `host`, or moves it there. @throws ApiError `BAD_REQUEST`. */
  async #openAt(host: string): Promise<PhoneServer> {
    if (this.#server?.host === host) return this.#server;
    if (this.#server !== undefined) await this.#close();
    const { at } = this.#init;
    const { clock, log } = this.#scope;
    const served = this.#served;
    if (served === undefined || this.#scope.signal.aborted) throw noTeam();
    const certificate = this.#tls?.certificate;
    const listenAt = (port: number): Promise<PhoneServer> =>
      startPhoneServer({
        host,
        port,
        clock,
        certificate,
        serveFile: served.serveFile,
        gate: {
          secretHashes: () => this.#keys.secretHashes,
          redeem: (codeHash) => this.#redeem(codeHash),
          enter: (key) => this.#enter(key, served.dispatch),
        },
        onUnexpected: (error) => log('error', 'A phone’s call failed.', { err: error }),
      });
    try {
      if (certificate?.pem === undefined) await certificate?.load();
      // Reuse the previous port, which is part of the URL that phones have saved.
      const server =
        at !== undefined && at.port !== 0
          ? await listenAt(at.port)
          : await listenAt(await stablePort(host, this.#place?.port));
      this.#server = server;
      this.#listenError = null;
      this.#place = { host, port: server.port };
      this.#notify();
      return server;
    } catch (error) {
      const why = messageOf(error);
      const isElsewhere = codeOf(error) === 'EADDRNOTAVAIL';
      const trouble = isElsewhere ? elsewhereWords(host) : `Phones cannot come in at ${host}: ${why}`;
      if (trouble !== this.#listenError) {
        log('warn', 'Phones cannot come in for now.', { err: error });
        this.#listenError = trouble;
        this.#notify();
      }
      if (error instanceof ApiError) throw error;
      throw new ApiError('BAD_REQUEST', t.phrase('cannotListenForPhones', { host, why }));
    }
  }

  async #close(): Promise<void> {
    const server = this.#server;
    this.#server = undefined;
    this.#listenError = null;
    await server?.stop();
  }

  #redeem(codeHash: Uint8Array): PhoneKey | undefined {
    const key = this.#keys.redeem(codeHash);
    if (key === undefined) return undefined;
    void this.#keep('warn', 'The key of a phone lasts until the next start: the disk did not keep it.');
    this.#notify();
    return key;
  }

  #enter({ phoneId, key }: PhoneKey, dispatch: Dispatch): Admitted | undefined {
    const phone = this.#keys.find(phoneId, key);
    if (phone === undefined) return undefined;
    return {
      dispatch: phoneDispatch(
        dispatch,
        phone.name,
        () => this.#isLetIn(phoneId),
        () => this.#keys.isReadOnly(phoneId),
        () => this.#keys.personOf(phoneId),
      ),
      onOpen: (end) => {
        // The key may have been revoked during the handshake.
        if (!this.#keys.has(phoneId)) end(NO_KEY);
        this.#open.set(phoneId, new Set([...(this.#open.get(phoneId) ?? []), end]));
        this.#saw(phoneId);
        return () => {
          const left = new Set([...(this.#open.get(phoneId) ?? [])].filter((one) => one !== end));
          if (left.size === 0) this.#open.delete(phoneId);
          else this.#open.set(phoneId, left);
          this.#saw(phoneId);
        };
      },
    };
  }

  /** Runs for every call and event of an open page, and counts as a use of the key. */
  #isLetIn(phoneId: string): boolean {
    if (this.#keys.has(phoneId)) {
      this.#keys.see(phoneId);
      this.#keepAfter(OPEN_KEPT_MS);
      return true;
    }
    const ends = this.#open.get(phoneId) ?? [];
    // Delete first: closing a page makes a `sayTyping` call, which re-enters this method.
    this.#open.delete(phoneId);
    for (const end of ends) end(NO_KEY);
    return false;
  }

  #saw(phoneId: string): void {
    this.#keys.see(phoneId);
    this.#notify();
    this.#keepAfter(SEEN_KEPT_MS);
  }

  #keepAfter(ms: number): void {
    if (this.#scope.clock.wallMs() - this.#keptAt < ms || this.#scope.signal.aborted) return;
    void this.#keep();
  }

  /** Saves the phones. If that fails, logs the message and resolves with false. */
  #keep(level: 'warn' | 'error' = 'warn', failure = 'The phones could not be kept.'): Promise<boolean> {
    return this.#queue.run(async () => {
      this.#keptAt = this.#scope.clock.wallMs();
      this.#isKept = false;
      try {
        await this.#write(this.#tls?.choice, this.#keys.phones);
        this.#isKept = true;
      } catch (error) {
        this.#scope.log(level, failure, { err: error });
      }
      return this.#isKept;
    });
  }

  #write(tls: Tls['choice'] | undefined, phones: readonly Phone[]): Promise<void> {
    const saved = { version: VERSION, teamId: this.#teamId, place: this.#place, phones: [...phones] };
    return this.#init.file.write({ ...saved, ...(tls && { tls }) });
  }

  #notify(): void {
    this.#scope.emit({ type: 'phones' });
  }
}

function elsewhereWords(host: string): string {
  return `Phones connect to ${host}, which is no longer this computer’s address. They can reconnect when it’s back on that network.`;
}
