/**
 * Stores segments, expands them, and fetches missing ones from peers. A row that fails its hash counts as missing.
 *
 * Invariant: a segment is cached only while it and its ancestors are on disk, so this member can serve what it names.
 */
import { TOKEN_CHARS_MAX } from '../bounds.ts';
import type { CausalContext } from '../causality/causal-context.ts';
import { decodeContext, encodeContext } from '../causality/object-codec.ts';
import type { Answer, Kernel } from '../kernel/kernel.ts';
import { requestWithRetry } from '../kernel/request-with-retry.ts';
import type { MemberId } from '../types.ts';
import { SEGMENTS_IN_REPLY, TREE_ANSWER_BYTES } from '../wire/limits.ts';
import type { MessageOf } from '../wire/message.ts';
import { applied, segmentIdOf, NO_SEGMENT, parentSegmentIdOf, type Segment } from './delta.ts';

export const SEGMENT_ROW = 'segment/1/';
/** A mark has room for this much of an id. */
export const PREFIX_CHARS = 9;
const CACHE_BYTES_MAX = 16 * 1024 * 1024;
/** Each further request asks for this many times the ancestors. Most members lack only the newest segment. */
const GROWTH = 4;

type Found = (segment: Segment | undefined) => void;

/** A walk from a segment through its ancestors, up to one that is cached. */
interface Search {
  /** Newest first. */
  readonly chain: Uint8Array[];
  readonly fetched: Map<string, Uint8Array>;
  readonly unsaved: Uint8Array[];
  readonly peers: MemberId[];
  readonly done: Found;
  bytes: number;
}

export class Segments {
  readonly #kernel: Kernel;
  /** Encoded contexts by the prefix of their id, least recently used first. */
  readonly #cache = new Map<string, { readonly id: string; readonly bytes: Uint8Array }>();
  readonly #waiting = new Map<string, Found[]>();
  #cachedBytes = 0;

  constructor(kernel: Kernel) {
    this.#kernel = kernel;
  }

  /**
   * @param id An id, or without `peers` also its prefix.
   * @param peers Are asked in turn for what this store lacks.
   */
  find(id: string, peers: readonly MemberId[], done: Found): void {
    const cached = this.#cached(id);
    if (cached !== undefined) return done(cached);
    const name = [id, ...peers].join();
    const waiting = this.#waiting.get(name) ?? [];
    if (waiting.push(this.#kernel.reservations.bound(done)) > 1) return;
    this.#waiting.set(name, waiting);
    const finish: Found = (segment) => {
      this.#waiting.delete(name);
      for (const one of waiting) this.#guarded(() => one(segment));
    };
    this.#walk(id, { chain: [], fetched: new Map(), unsaved: [], peers: [...peers], bytes: 0, done: finish });
  }

  has(id: string): boolean {
    return this.#cache.get(id.slice(0, PREFIX_CHARS))?.id === id;
  }

  /** Stores `delta` as the segment of `context`. `done` gets nothing if the disk refuses. */
  add(delta: Uint8Array, context: CausalContext, done: Found): void {
    const id = segmentIdOf(delta);
    this.#save(id, encodeContext(context), this.has(id) ? [] : [delta], (isSaved) =>
      done(isSaved ? { id, context } : undefined),
    );
  }

  /** Answers with a segment and its nearest ancestors. */
  serve({ id, segment, count }: MessageOf<'segments'>, answer: Answer): void {
    const deltas: Uint8Array[] = [];
    const next = (wanted: string, bytes: number): void => {
      const reply = (): void => answer({ kind: 'segments-reply', id, deltas });
      if (wanted.length < PREFIX_CHARS || deltas.length >= count || bytes > TREE_ANSWER_BYTES) return reply();
      this.#read(wanted, (delta) => {
        if (delta === undefined) {
          // A row is lost, and other cached segments may descend from it too.
          if (this.has(segment)) this.forgetAll();
          return reply();
        }
        deltas.push(delta);
        next(parentSegmentIdOf(delta), bytes + delta.length);
      });
    };
    next(segment, 0);
  }

  forgetAll(): void {
    this.#cache.clear();
    this.#cachedBytes = 0;
  }

  #walk(id: string, search: Search): void {
    const root = this.#cached(id);
    if (root !== undefined) return this.#expand(root, search);
    this.#read(id, (stored) => {
      const delta = stored ?? search.fetched.get(id);
      if (delta === undefined) return this.#fetch(id, search);
      search.chain.push(delta);
      search.bytes += delta.length;
      if (stored === undefined) search.unsaved.push(delta);
      const parent = this.#guarded(() => parentSegmentIdOf(delta));
      if (parent === undefined || search.bytes > TOKEN_CHARS_MAX) search.done(undefined);
      else this.#walk(parent, search);
    });
  }

  #fetch(segment: string, search: Search): void {
    const [peer] = search.peers;
    if (peer === undefined) return search.done(undefined);
    const count = Math.min(SEGMENTS_IN_REPLY, Math.max(1, GROWTH * search.unsaved.length));
    requestWithRetry(
      this.#kernel,
      peer,
      { kind: 'segments', segment, count },
      (reply) => {
        search.fetched.clear();
        for (const delta of reply?.kind === 'segments-reply' ? reply.deltas : [])
          search.fetched.set(segmentIdOf(delta), delta.slice());
        if (!search.fetched.has(segment)) search.peers.shift();
        this.#walk(segment, search);
      },
      'quorum',
    );
  }

  #expand(root: Segment, { chain, unsaved, done }: Search): void {
    const [newest] = chain;
    if (newest === undefined) return done(root);
    const bytes = this.#guarded(() => encodeContext(applied(root.context, chain.toReversed())));
    const context = bytes && this.#guarded(() => decodeContext(bytes));
    if (bytes === undefined || context === undefined) return done(undefined);
    const id = segmentIdOf(newest);
    this.#save(id, bytes, unsaved, () => done({ id, context }));
  }

  #read(id: string, done: (delta: Uint8Array | undefined) => void): void {
    this.#kernel.query({ kind: 'meta', prefix: SEGMENT_ROW + id }, (answer) => {
      const rows = answer?.kind === 'meta' ? answer.rows : [];
      done(rows.find(({ name, bytes }) => name === SEGMENT_ROW + segmentIdOf(bytes))?.bytes);
    });
  }

  #save(id: string, context: Uint8Array, deltas: readonly Uint8Array[], done: (isSaved: boolean) => void): void {
    const saved = ({ ok }: { readonly ok: boolean }): void => {
      if (ok) this.#remember(id, context);
      done(ok);
    };
    if (deltas.length === 0) return saved({ ok: true });
    this.#kernel.commit(
      deltas.map((bytes) => ({ kind: 'meta', name: SEGMENT_ROW + segmentIdOf(bytes), bytes })),
      saved,
    );
  }

  #cached(id: string): Segment | undefined {
    if (id === NO_SEGMENT.id) return NO_SEGMENT;
    const cached = this.#cache.get(id.slice(0, PREFIX_CHARS));
    if (cached?.id.startsWith(id) !== true) return undefined;
    this.#remember(cached.id, cached.bytes);
    return { id: cached.id, context: decodeContext(cached.bytes) };
  }

  #remember(id: string, bytes: Uint8Array): void {
    const drop = (prefix: string): void => {
      this.#cachedBytes -= this.#cache.get(prefix)?.bytes.length ?? 0;
      this.#cache.delete(prefix);
    };
    drop(id.slice(0, PREFIX_CHARS));
    for (const prefix of this.#cache.keys()) {
      if (this.#cachedBytes <= CACHE_BYTES_MAX) break;
      drop(prefix);
    }
    this.#cache.set(id.slice(0, PREFIX_CHARS), { id, bytes });
    this.#cachedBytes += bytes.length;
  }

  /** Malformed input must not leave other callers waiting. */
  #guarded<T>(run: () => T): T | undefined {
    try {
      return run();
    } catch (error) {
      this.#kernel.reject(undefined, error);
      return undefined;
    }
  }
}
