/** This device's names, key and phones. */

export interface DeviceCalls {
  /** Calls this device, or who works at it, otherwise from now on; `null`: nobody. Others hear of it as of a change of address. */
  rename: (params: { readonly name?: string; readonly person?: string | null }) => {
    readonly name: string;
    readonly person: string | null;
  };
  /** Encrypts the file of this device's key by a passphrase from now on; `null`: no longer. */
  protectKey: (params: KeyChoice) => AccessInfo;
  /** Phones that may use this device's window. */
  phones: (params: Record<string, never>) => Phones;
  /** Lets one phone in, by a code that is used once within ten minutes. `host`: the address of this computer that it uses. */
  addPhone: (params: { readonly name: string; readonly host?: string }) => NewPhone;
  /** Takes its key back, at once. */
  removePhone: (params: { readonly phoneId: string }) => Phones;
}

/** How programs on this computer reach the member, and how its key is kept. Paths, never what is in them. */
export interface AccessInfo {
  /** HTTP over TCP; `null` = not served. */
  readonly http: { readonly address: string; readonly tokenFile: string } | null;
  /**
   * `mode`: who may open the file, as three octal digits, looked at now; `null` where the system has none (Windows).
   * `isProtected`: it is encrypted; `protectedBy`: by what.
   */
  readonly key: {
    readonly file: string;
    readonly mode: string | null;
    readonly isProtected: boolean;
    readonly protectedBy: 'passphrase' | 'keychain' | null;
  };
}

/** The new protection of the key's file: this passphrase, none (`null`), or this computer's keychain. */
export type KeyChoice = { readonly passphrase: string | null } | { readonly keychain: true };

/** Phones in the same network that may use this member's window, each by a key of its own. */
export interface PhoneInfo {
  readonly phoneId: string;
  readonly name: string;
  /** ISO 8601, as all times here. */
  readonly madeAt: string;
  /** When it was last there; `null`: its code has not been scanned. */
  readonly seenAt: string | null;
  readonly isHere: boolean;
  /** Until then it may come in without having been there; for a code, until then it can be scanned. */
  readonly expiresAt: string;
}

export interface Phones {
  /** Where phones come in; `null`: nothing listens for them. */
  readonly address: string | null;
  /** Why nothing listens though there are phones; `null`: all is as it should be. */
  readonly trouble: string | null;
  /** Addresses of this computer at which a phone may find it, the likeliest first. */
  readonly hosts: readonly string[];
  readonly phones: readonly PhoneInfo[];
}

export interface NewPhone {
  readonly phoneId: string;
  /** For the phone's browser. It lets one phone in, once. */
  readonly url: string;
  readonly expiresAt: string;
}

export interface PhoneDesk {
  list(): Phones;
  /** @param init `host`: one of `hosts`. @throws ApiError `NO_TEAM`, `BAD_REQUEST`, `OVERLOADED`. */
  add(init: { readonly name: string; readonly host?: string }): Promise<NewPhone>;
  /** It is out when this returns, also with a page open. @throws ApiError `NOT_FOUND`, `STORE_READ_ONLY`. */
  remove(phoneId: string): Promise<Phones>;
  /** Calls back when a phone was added, came, went or was removed; returns how to stop listening. */
  onChange(handler: () => void): () => void;
}
