/** The messages between the member and the index thread. */
import type { Found, Value } from './texts.ts';
import type { QueryWord } from './words.ts';

/** A key with its Merkle leaf, and the hash of its siblings' clocks. */
export interface Entry {
  readonly bucket: string;
  readonly key: string;
  readonly leaf: number;
  readonly hash: Uint8Array;
}

/** An inclusive range of Merkle leaves in one partition. */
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
  /** `undefined` if the key is no longer in the store. */
  readonly hash: Uint8Array | undefined;
  /** Empty for a deleted key, which is tracked but never matches. */
  readonly values: readonly Value[];
}

export interface Query {
  readonly words: readonly QueryWord[];
  readonly bucket?: string;
  /** A folder within the bucket, with its trailing slash. Empty means the whole bucket. */
  readonly folder?: string;
  readonly from: number;
  readonly limit: number;
}

export interface IndexCalls {
  /** Returns the index's Merkle leaves by partition, in the form that `sumLeaves` returns for a store. */
  readonly sums: () => ReadonlyMap<number, Uint8Array>;
  /** Removes the keys in this range that are not among `entries`. @returns the positions of new and changed entries. */
  readonly compare: (leaves: Leaves, entries: readonly Entry[]) => readonly number[];
  /** Documents are searchable immediately, and durable after the next `save`. */
  readonly add: (documents: readonly Document[]) => void;
  readonly save: () => void;
  readonly find: (query: Query) => readonly KeyName[];
  /** Locates the words in each document; `undefined` for a document that no longer matches. */
  readonly explain: (
    words: readonly QueryWord[],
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
