/** A three-member database that `peers.ts` measures through its client API. */
export interface PeerSystem {
  readonly pids: readonly number[];
  /** @param index Spreads the requests over the members. */
  put(index: number, key: string, value: Uint8Array): Promise<void>;
  /** @returns the number of bytes received, including any framing. */
  get(index: number, key: string): Promise<number>;
  stop(): Promise<void>;
}
