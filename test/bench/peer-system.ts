export const MEMBERS = 3;

/** A replicated database that a benchmark measures through its clients. */
export interface PeerSystem {
  /** One process for each member. */
  readonly pids: readonly number[];
  /** The system's own client, or plain HTTP. */
  readonly client: PeerClient;
  /** How long a kind of request must run until the members' code is optimized. */
  readonly warmUpMs?: number;
  /** Lets the members index pending writes, if they keep a search index. @returns whether they have finished. */
  readonly isIndexed?: () => Promise<boolean>;
  /** The sums of all members since their start. */
  readonly counts?: () => Promise<Counts>;
  stop(): Promise<void>;
}

export interface Counts {
  /** Frames between members. A frame may carry many keys. */
  readonly messages: number;
  /** Commits to the members' stores. Concurrent commits share an fsync. */
  readonly commits: number;
}

/** A system whose members can be killed and restarted. */
export interface Cluster extends PeerSystem {
  /** Starts a killed member with its data, and waits until it answers. */
  restart(member: number): Promise<void>;
  /** The keys in the member's own store, plus a constant. */
  countKeys(member: number): Promise<number>;
  /** The current leader, in a system that has one. */
  readonly leader?: () => Promise<number>;
}

/** Each call goes to the member with the index `member`, and rejects if any key fails. */
export interface PeerClient {
  /** Writes a new key. */
  put(member: number, key: string, value: Buffer): Promise<void>;
  /** Replaces the value of an existing key. */
  update(member: number, key: string, value: Buffer): Promise<void>;
  /** @returns the number of bytes received, including any framing. */
  get(member: number, key: string): Promise<number>;
  readonly batches?: Batches;
  /** The same requests for every system: each update reads its key first. */
  readonly readFirst?: Updates;
  /** The same requests for every system: an update is one put, and the last one wins. It has its own keys. */
  readonly blind?: Updates;
}

export type Updates = Pick<PeerClient, 'update' | 'get'>;

export interface Batches {
  put(member: number, entries: readonly { readonly key: string; readonly value: Buffer }[]): Promise<void>;
  /** @returns the number of bytes received, including any framing. */
  get(member: number, keys: readonly string[]): Promise<number>;
}
