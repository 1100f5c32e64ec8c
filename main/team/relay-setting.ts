/**
 * Whether this device relays, and the addresses that it announces. The setting is kept in a file beside the store.
 * `--relay` and `--announce` apply to one run only.
 */
import * as v from 'valibot';
import { relayMark } from '../../p2p/index.ts';
import type { MemberId } from '../../p2p/index.ts';
import { ApiError } from '../contract/api-error.ts';
import type { Params, RelayInfo } from '../contract/index.ts';
import type { StartOptions } from '../base/device/options.ts';
import type { RunningHost } from '../base/engine/engine.ts';
import type { Log } from '../base/runtime/scope.ts';
import { publicMultiaddr } from '../base/formats/dial-address.ts';
import { t } from '../shared/messages/relay.ts';
import { openSettings, type SettingsFile } from '../base/device/settings-file.ts';
import type { DataFiles } from '../base/runtime/data-files.ts';
import { SerialQueue } from '../shared/serial-queue.ts';

const FORM = v.object({
  version: v.literal(1),
  enabled: v.boolean(),
  address: v.nullable(v.string()),
  /** The port that the device listened on when the setting was saved. */
  port: v.nullable(v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(65_535))),
});
type Saved = v.InferOutput<typeof FORM>;
const UNSET: Saved = { version: 1, enabled: false, address: null, port: null };

export interface RelaySettingInit {
  readonly options: Pick<StartOptions, 'listen' | 'relay' | 'announce'>;
  readonly files: DataFiles;
  readonly self: MemberId;
  /** `undefined` while the network is not running. */
  readonly host: () => Pick<RunningHost, 'addresses' | 'setRelay' | 'relayLoad'> | undefined;
  readonly log: Log;
}

export class RelaySetting {
  readonly #init: RelaySettingInit;
  #saved: Saved;
  #isOn: boolean;
  readonly #file: SettingsFile<Saved>;
  readonly #changes = new SerialQueue();

  private constructor(init: RelaySettingInit, file: SettingsFile<Saved>) {
    this.#init = init;
    this.#file = file;
    this.#saved = file.value ?? UNSET;
    this.#isOn = this.#saved.enabled || init.options.relay;
  }

  static async open(init: RelaySettingInit): Promise<RelaySetting> {
    return new RelaySetting(init, await openSettings(init.files, 'relay.json', FORM));
  }

  get unreadable(): readonly string[] {
    return this.#file.unreadable();
  }

  get isOn(): boolean {
    return this.#isOn;
  }

  /** The listening addresses with the port that a router forwards to, for those that leave the port open. */
  get fixedAddresses(): readonly string[] {
    const { port } = this.#saved;
    if (!this.#isOn || port === null) return [];
    const open = this.#init.options.listen.filter((address) => address.endsWith('/tcp/0'));
    return open.map((address) => address.replace(/0$/, String(port)));
  }

  info(): RelayInfo {
    const host = this.#init.host();
    const listening = host?.addresses() ?? [];
    return {
      enabled: this.#isOn,
      address: this.#saved.address,
      port: portOf(listening),
      localHosts: listening.flatMap((address) => /^\/ip4\/(?!127\.)([^/]+)/.exec(address)?.[1] ?? []),
      announced: this.announced(listening),
      ...(host?.relayLoad() ?? { reservations: 0, circuits: 0 }),
    };
  }

  /** Announced addresses have no `/p2p/…`, which distinguishes them from listening addresses in a member record. */
  announced(listening: readonly string[]): readonly string[] {
    const { address } = this.#saved;
    const port = portOf(listening);
    const entered = this.#isOn && address !== null && port !== null ? publicMultiaddr(address, port) : undefined;
    return [...new Set([...(entered === undefined ? [] : [entered]), ...this.#init.options.announce])];
  }

  /** The addresses for this member's record. */
  recorded(listening: readonly string[]): readonly string[] {
    return [...this.announced(listening), ...listening, ...(this.#isOn ? [relayMark(this.#init.self)] : [])];
  }

  /** Changes nothing unless the setting reaches the disk. @throws ApiError `BAD_REQUEST`, `STORE_READ_ONLY`. */
  set(change: Params<'setRelay'>): Promise<RelayInfo> {
    return this.#changes.run(() => this.#set(change));
  }

  async #set({ enabled, address: entered = this.#saved.address }: Params<'setRelay'>): Promise<RelayInfo> {
    const { host, log } = this.#init;
    const address = entered?.trim() || null;
    const port = portOf(host()?.addresses() ?? []) ?? this.#saved.port;
    if (address !== null && publicMultiaddr(address, port ?? 1) === undefined)
      throw new ApiError('BAD_REQUEST', t.phrase('invalidAddress'));
    const saved: Saved = { version: 1, enabled, address, port };
    try {
      await this.#file.write(saved);
    } catch (error) {
      log('warn', 'The relay setting could not be saved.', { err: error });
      throw new ApiError('STORE_READ_ONLY', t.phrase('notSaved'));
    }
    this.#saved = saved;
    this.#isOn = enabled;
    host()?.setRelay(enabled);
    return this.info();
  }
}

/** Routers forward to IPv4, so its port is preferred. */
function portOf(listening: readonly string[]): number | null {
  const address = listening.find((one) => one.startsWith('/ip4/')) ?? listening[0] ?? '';
  const port = /\/tcp\/(\d+)/.exec(address)?.[1];
  return port === undefined ? null : Number(port);
}
