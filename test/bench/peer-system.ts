/** A three-member database that `peers.ts` measures through its client API. */
export interface PeerSystem {
  readonly pids: readonly number[];
  /** @param index Spreads the requests over the members. */
  put(index: number, key: string, value: Uint8Array): Promise<void>;
  /** @returns the number of bytes received, including any framing. */
  get(index: number, key: string): Promise<number>;
  readonly batches?: Batches;
  stop(): Promise<void>;
}

/** Requests for many keys. Each rejects if any key fails. */
export interface Batches {
  /** @param value UTF-8 text. */
  put(index: number, keys: readonly string[], value: Buffer): Promise<void>;
  /** @returns the number of bytes received, including any framing. */
  get(index: number, keys: readonly string[]): Promise<number>;
}
