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
