/** Questions of the member to the thread that keeps the index, and their answers. */
import type { Found, Value } from './texts.ts';
import type { Sought } from './words.ts';

/** A key with its Merkle leaf, and the hash of its siblings' clocks. */
export interface Entry {
  readonly bucket: string;
  readonly key: string;
  readonly leaf: number;
  readonly hash: Uint8Array;
}

/** Neighbouring Merkle leaves of a partition, the last one included. */
export interface Leaves {
  readonly partition: number;
  readonly first: number;
  readonly last: number;
}

export interface KeyName {
  readonly bucket: string;
  readonly key: string;
}

export interface Document extends KeyName {
  readonly partition: number;
  readonly leaf: number;
  /** `undefined`: the store has the key no more. */
  readonly hash: Uint8Array | undefined;
  /** Nothing for a deleted key: it is kept in mind, and not found. */
  readonly values: readonly Value[];
}

export interface Query {
  readonly words: readonly Sought[];
  readonly bucket?: string;
  /** Of the bucket, with its last slash; empty: all of it. */
  readonly folder?: string;
  readonly from: number;
  readonly limit: number;
}

export interface IndexCalls {
  /** Merkle leaves by partition, of all that is in the index: as `sumLeaves` gives them for a store. */
  readonly sums: () => ReadonlyMap<number, Uint8Array>;
  /** Forgets what is not under the leaves any more. @returns which of the entries are new or changed. */
  readonly compare: (leaves: Leaves, entries: readonly Entry[]) => readonly number[];
  /** They are found from now on, and on the disk after the next `save`. */
  readonly add: (documents: readonly Document[]) => void;
  readonly save: () => void;
  readonly find: (query: Query) => readonly KeyName[];
  /** Where the words stand in these; `undefined` for one that has them no more. */
  readonly explain: (
    words: readonly Sought[],
    documents: readonly (KeyName & { readonly values: readonly Value[] })[],
  ) => readonly (Found | undefined)[];
  readonly close: () => void;
}

export type Op = keyof IndexCalls;

export interface Request {
  readonly id: number;
  readonly op: Op;
  readonly args: readonly unknown[];
}

export type Reply = { readonly id: number; readonly result: unknown } | { readonly id: number; readonly error: string };
