/** The public types of `ringleaf/member`. */
import type { AsyncClosable, StoreClient } from '../client/types.ts';

export type LogLevel = 'debug' | 'info' | 'warn' | 'error';

/** The options of `ringleaf start`, in camel case. */
export interface MemberOptions {
  /** The data folder, which is created if it is missing. */
  readonly dataDir: string;
  /** Selects one of the folder's teams. Default: the first. */
  readonly team?: string | undefined;
  /** The device's name. Default: the host name. */
  readonly name?: string | undefined;
  /** The user's name. */
  readonly person?: string | undefined;
  /** The name of the team that the first start creates. Default: `Ringleaf`. */
  readonly createTeam?: string | undefined;
  /** A new team's partition count: a power of two. Default: 1,024. */
  readonly partitions?: number | undefined;
  /** An invite. It is ignored if the folder has a team. */
  readonly join?: string | undefined;
  /** Multiaddrs on which peers connect. Default: `/ip4/127.0.0.1/tcp/0`. */
  readonly listen?: string | readonly string[] | undefined;
  /** Further multiaddrs to dial. */
  readonly peer?: string | readonly string[] | undefined;
  /** Public multiaddrs for the member's record and invites. */
  readonly announce?: string | readonly string[] | undefined;
  /** Discovers peers over mDNS. Default: false. */
  readonly mdns?: boolean | undefined;
  /** Looks up peers in the team's DHT. Default: false. */
  readonly dht?: boolean | undefined;
  /** Relays connections for the team. */
  readonly relay?: boolean | undefined;
  /** Fetches every file of the team. */
  readonly keepEverything?: boolean | undefined;
  /** Serves HTTP and the window at `HOST:PORT`. */
  readonly http?: string | undefined;
  /** Further values of `Host` that HTTP accepts. */
  readonly httpHost?: string | readonly string[] | undefined;
  /** The path of a PEM file, which turns `http` into HTTPS. */
  readonly tlsCert?: string | undefined;
  /** The path of the key, if it is not in `tlsCert`. */
  readonly tlsKey?: string | undefined;
  /** `HOST:PORT` for phones. Default: loopback, or the LAN address if `listen` is given. */
  readonly phones?: string | undefined;
  /** Copies are spread over zones. */
  readonly zone?: string | undefined;
  /** The member's share of the data. Initially 1. */
  readonly weight?: number | undefined;
  /** Overrides the machine id. Copies on one machine count once. */
  readonly machine?: string | undefined;
  /** Joins as a new member, and keeps the folder's records. */
  readonly newIdentity?: boolean | undefined;
  /** Unlocks a protected device key or an encrypted folder. */
  readonly passphrase?: string | undefined;
  /** Receives each line that `ringleaf start` would write to stderr. */
  readonly onLog?: ((line: string) => void) | undefined;
  /** Default: `info`. */
  readonly logLevel?: LogLevel | undefined;
}

/** The fields of the ready line of `ringleaf start`. */
export interface MemberDetails {
  /** The id of the member's process. */
  readonly pid: number;
  readonly memberId: string;
  readonly teamId: string;
  /** An absolute path. */
  readonly dataDir: string;
  /** The multiaddrs on which peers connect. */
  readonly listen: readonly string[];
  /** The origin of the HTTP server, or `null` without one. */
  readonly http: string | null;
  /** The window's URL. Its parameter `token` is also the bearer token for `http`. */
  readonly ui: string | null;
}

export interface InviteOptions {
  /** Default: one day. */
  readonly expiresInS?: number | undefined;
  readonly access?: 'admin' | 'editor' | 'reader' | undefined;
}

export interface Member extends MemberDetails, AsyncClosable {
  readonly client: StoreClient;
  /** Resolves when the member's process has ended: with an error, unless `close` ended it. Never rejects. */
  readonly exited: Promise<Error | undefined>;
  /** Creates a single-use invite, which another member passes as `join`. */
  invite(options?: InviteOptions): Promise<string>;
  /** Waits up to 5 s for pending writes, closes the client, stops the member and releases its folder. Repeated calls are harmless. */
  close(): Promise<void>;
}
