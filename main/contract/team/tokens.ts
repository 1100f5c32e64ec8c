/** Scoped tokens: bearer tokens for chosen buckets of this team, or for the metrics, on this device. */

export interface TokenCalls {
  /** The member stores only a hash, so it cannot show the token again. */
  createToken: (params: {
    /** Says who uses the token. It need not be unique. */
    readonly name: string;
    /** 1 to 100 bucket names. The buckets need not exist yet. Required unless `metrics` is set. */
    readonly buckets?: readonly string[];
    /** Also allows writing and deleting keys. Default: `false`. */
    readonly write?: boolean;
    /** The token opens only `/metrics`. Excludes `buckets` and `write`. */
    readonly metrics?: boolean;
  }) => NewToken;
  /** Oldest first. */
  tokens: (params: Record<string, never>) => { readonly tokens: readonly TokenInfo[] };
  /** Also ends the token's open requests. */
  revokeToken: (params: { readonly id: string }) => Record<string, never>;
}

export interface NewToken {
  readonly id: string;
  /** Send it as `Authorization: Bearer TOKEN`. */
  readonly token: string;
}

export interface TokenInfo {
  readonly id: string;
  readonly name: string;
  readonly buckets: readonly string[];
  readonly write: boolean;
  /** ISO 8601. */
  readonly createdAt: string;
  /** Present if the token opens only `/metrics`. Its `buckets` are empty. */
  readonly metrics?: true;
}
