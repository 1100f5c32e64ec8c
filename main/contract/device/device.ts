/** This device's names, key and phones. */
import type { Phrase } from '../phrase.ts';

export interface MachineInfo {
  /** Members with the same machine id share one copy of each record. */
  readonly machine: string;
  /** True if this member has an id of its own, and false if it uses that of the computer or of `--machine`. */
  readonly own: boolean;
}

export interface DeviceCalls {
  machine: (params: Record<string, never>) => MachineInfo;
  /**
   * Gives this member a machine id of its own, or takes it away. That changes the ring. Use it only on separate
   * computers: two members on one disk would count as two copies.
   */
  setMachine: (params: { readonly own: boolean }) => MachineInfo;
  /**
   * Names this device or its user; `null` clears the user. Fails with `OVERLOADED` after 500 changes since the start.
   * `samePerson` keeps the old name as a former name. It defaults to true unless another device uses either name.
   */
  rename: (params: { readonly name?: string; readonly person?: string | null; readonly samePerson?: boolean }) => {
    readonly name: string;
    readonly person: string | null;
  };
  /** Encrypts or decrypts the file that holds this device's key. Takes either `passphrase` or `keychain`. */
  protectKey: (params: KeyChoice) => AccessInfo;
  /** Phones that may use this device's window. */
  phones: (params: Record<string, never>) => Phones;
  /**
   * Creates a single-use code, valid for ten minutes, that admits one phone. `host` is the local address to listen on.
   */
  addPhone: (params: PhoneChoice) => NewPhone;
  /** Takes effect immediately, also on the phone's open pages. `samePerson` is as for `rename`. */
  changePhone: (params: PhoneChange & { readonly phoneId: string; readonly samePerson?: boolean }) => Phones;
  /** Revokes the phone's key immediately. */
  removePhone: (params: { readonly phoneId: string }) => Phones;
  /** Whether phones connect over HTTPS, and with which certificate. */
  phoneTls: (params: Record<string, never>) => PhoneTls;
  /**
   * Serves phones only over HTTPS. Switching it on revokes every phone's key, and drafts that a phone has not saved
   * stay at its old address. Replacing the certificate keeps the keys.
   */
  setPhoneTls: (params: PhoneTlsChoice) => PhoneTlsChange;
  /** Serves phones over plain HTTP again, and revokes the keys that were issued over HTTPS. */
  removePhoneTls: (params: Record<string, never>) => PhoneTlsChange;
}

/** How local programs reach the member, and how its key is stored. Contains paths, never secrets. */
export interface AccessInfo {
  /** `null` if HTTP is not served over TCP. */
  readonly http: { readonly address: string; readonly tokenFile: string } | null;
  /**
   * `mode` is the file's current permissions as three octal digits, or `null` on Windows. `isProtected` means
   * encrypted.
   */
  readonly key: {
    readonly file: string;
    readonly mode: string | null;
    readonly isProtected: boolean;
    readonly protectedBy: 'passphrase' | 'keychain' | null;
  };
}

/** How to protect the key file: with a passphrase, with the system keychain, or not at all (`null`). */
export type KeyChoice = { readonly passphrase: string | null } | { readonly keychain: true };

export interface PhoneChoice extends PhoneChange {
  readonly name: string;
  readonly host?: string;
}

export interface PhoneChange {
  readonly readOnly?: boolean;
  /** The phone's user, for reminders and comments; `null` for the computer's user. */
  readonly person?: string | null;
}

/** A phone on the local network that may use this member's window. Each phone has its own key. */
export interface PhoneInfo {
  readonly phoneId: string;
  readonly name: string;
  /** ISO 8601, like all times in this type. */
  readonly madeAt: string;
  /** When the phone was last connected; `null` until its code is scanned. */
  readonly seenAt: string | null;
  readonly isHere: boolean;
  /** True if an update has revoked the key. A new phone with the same name and person replaces this one. */
  readonly needsCode: boolean;
  /** `null` if the computer's user uses the phone. */
  readonly person: string | null;
  /** The phone's own setting. On a reader's computer, no phone can write. */
  readonly readOnly: boolean;
  /** When the key expires if it stays unused. Before the code is scanned, when the code expires. */
  readonly expiresAt: string;
}

export interface Phones {
  /** The URL of the phone server; `null` if it is not running. */
  readonly address: string | null;
  /** Why phones cannot connect; `null` if they can. */
  readonly trouble: string | null;
  /** Local addresses that a phone may be able to reach, most likely first. */
  readonly hosts: readonly string[];
  readonly phones: readonly PhoneInfo[];
}

export interface PhoneTlsChoice {
  /** The host name or IPv4 address that phones open. The certificate must cover it. */
  readonly name: string;
  /** The absolute path of the certificate and its chain, on the member's computer. */
  readonly certFile: string;
  /** The absolute path of the private key. Defaults to `certFile`. */
  readonly keyFile?: string;
}

/** The name and the paths are `null` unless HTTPS is `enabled`. */
export interface PhoneTls {
  readonly enabled: boolean;
  readonly name: string | null;
  readonly certFile: string | null;
  readonly keyFile: string | null;
  /** When the certificate expires, in ISO 8601; `null` if none is loaded. */
  readonly expiresAt: string | null;
  /** Reports unusable files, and an expiry within 14 days. */
  readonly warnings: readonly string[];
}

export interface PhoneTlsChange extends PhoneTls {
  /** The number of phones whose keys this request revoked. */
  readonly revoked: number;
}

export interface NewPhone {
  readonly phoneId: string;
  /** A single-use URL for the phone's browser. */
  readonly url: string;
  readonly expiresAt: string;
}

/** Identifies a phone in the team. */
export interface PhoneRef {
  /** The computer that the phone connects to. */
  readonly memberId: string;
  readonly phoneId: string;
}

export type PhoneAccess = 'editor' | 'reader' | 'removed';

/** An administrator's change of a phone. */
export interface PhoneOrder extends PhoneRef {
  readonly access: PhoneAccess;
  /** Wall time in ms, raised above the stamps of the phone's earlier orders. */
  readonly stamp: number;
}

export interface ReportedPhone extends Pick<PhoneInfo, 'name' | 'person'> {
  readonly id: string;
  readonly isReadOnly: boolean;
  /** The stamp of the last order that was applied. */
  readonly stamp?: number;
}

export interface PhoneRegistry {
  list(): Phones;
  /** The phones that have a key, as the team sees them. */
  report(): readonly ReportedPhone[];
  /** Ignores an unknown phone and an outdated order. Resolves once saved. @throws ApiError `STORE_READ_ONLY`. */
  apply(order: PhoneOrder): Promise<void>;
  /** @param init `host`: one of `hosts`. @throws ApiError `NO_TEAM`, `BAD_REQUEST`, `OVERLOADED`. */
  add(init: PhoneChoice): Promise<NewPhone>;
  /** @throws ApiError `NOT_FOUND`, `STORE_READ_ONLY`. */
  change(phoneId: string, change: PhoneChange): Promise<Phones>;
  /** Revokes the key and closes the phone's open pages. @throws ApiError `NOT_FOUND`, `STORE_READ_ONLY`. */
  remove(phoneId: string): Promise<Phones>;
  tls(): PhoneTls;
  /** `undefined` switches HTTPS off. @throws ApiError `BAD_REQUEST`, `STORE_READ_ONLY`. */
  setTls(choice: PhoneTlsChoice | undefined): Promise<PhoneTlsChange>;
  /** The certificate's warnings. */
  warnings(): readonly Phrase[];
}
