/**
 * The writes that a demoted device has and its team lacks. They are stored as hints whose target is the device itself,
 * so they are never delivered. One is deleted once the team's copy of its key covers it, as after an import.
 */
import { covers, only, union, unionOf, type CausalContext } from '../causality/causal-context.ts';
import { compareDots } from '../causality/dot.ts';
import { merge } from '../causality/key-object.ts';
import { encodeObject } from '../causality/object-codec.ts';
import type { KeyObject, StoredSibling } from '../causality/sibling.ts';
import { forEachLimit } from '../kernel/for-each-limit.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { StoredHint } from '../ports.ts';
import { decodeStored } from '../replica/object-summary.ts';
import type { KeyRef, MemberId } from '../types.ts';

const PAGE = { limit: 32, bytesMax: 4 * 1024 * 1024 };

type InTeam = (ref: KeyRef, siblings: readonly StoredSibling[], done: (isInTeam: boolean) => void) => void;

/** The smallest object with these siblings. It replaces only what their writers had seen. */
export function keyObjectFromSiblings(siblings: readonly StoredSibling[]): KeyObject {
  return {
    context: unionOf(siblings.map(({ seen, dot }) => union(seen, only(dot)))),
    siblings: siblings.toSorted((a, b) => compareDots(a.dot, b.dot)),
  };
}

export class KeptWriteHints {
  readonly #kernel: Kernel;
  readonly #self: MemberId;
  /** The context of each kept object, by key id. `undefined` until the rows have been read. */
  #contexts: Map<string, CausalContext> | undefined;
  #mayBeCovered = true;

  constructor(kernel: Kernel, self: MemberId) {
    this.#kernel = kernel;
    this.#self = self;
  }

  /** Reads the rows, unless it has done so. Must succeed before `keep` is called. */
  load(done: (isLoaded: boolean) => void): void {
    if (this.#contexts !== undefined) return done(true);
    const contexts = new Map<string, CausalContext>();
    const note = ({ ref }: StoredHint, { context }: KeyObject, next: () => void): void => {
      contexts.set(ref.id, context);
      next();
    };
    this.#scan(undefined, note, (isComplete) => {
      if (isComplete) this.#contexts = contexts;
      done(isComplete);
    });
  }

  /** Call after each commit that changed a key. */
  committed({ id }: KeyRef): void {
    this.#mayBeCovered ||= this.#contexts?.has(id) === true;
  }

  keep(ref: KeyRef, siblings: readonly StoredSibling[], done: (isDurable: boolean) => void): void {
    const known = this.#contexts?.get(ref.id);
    if (siblings.every(({ dot }) => known !== undefined && covers(known, dot))) return done(true);
    let object = keyObjectFromSiblings(siblings);
    const store = (isRead: boolean): void => {
      if (!isRead) return done(false);
      this.#kernel.commit([{ kind: 'hint', target: this.#self, ref, object: encodeObject(object) }], ({ ok }) => {
        if (ok) this.#contexts?.set(ref.id, object.context);
        this.#mayBeCovered = true;
        this.#kernel.notify(() => ({ kind: 'members' }));
        done(ok);
      });
    };
    if (known === undefined) return store(true);
    // The key has a row from an earlier demotion. The store cannot read a single hint, but this is rare.
    const join = (hint: StoredHint, earlier: KeyObject, next: () => void): void => {
      if (hint.ref.id === ref.id) object = merge(earlier, object);
      next();
    };
    this.#scan(undefined, join, store);
  }

  /** Deletes the rows that the local copy covers, if `inTeam` confirms that the team has their writes too. */
  prune(inTeam: InTeam, done: () => void): void {
    if (!this.#mayBeCovered || this.#contexts === undefined || this.#contexts.size === 0) return done();
    this.#mayBeCovered = false;
    const check = ({ ref, object }: StoredHint, { siblings }: KeyObject, next: () => void): void =>
      this.#kernel.read(ref, (bytes) => {
        const copy = bytes && decodeStored(bytes);
        if (copy === undefined || !siblings.every(({ dot }) => covers(copy.context, dot))) return next();
        inTeam(ref, siblings, (isInTeam) => {
          if (isInTeam) return this.#delete(ref, object, next);
          this.#mayBeCovered = true;
          next();
        });
      });
    this.#scan(undefined, check, (isComplete) => {
      this.#mayBeCovered ||= !isComplete;
      done();
    });
  }

  /** Whether `load` or `prune` has work left. */
  get needsPruning(): boolean {
    return this.#contexts === undefined || (this.#mayBeCovered && this.#contexts.size > 0);
  }

  #delete(ref: KeyRef, object: Uint8Array, done: () => void): void {
    this.#kernel.commit([{ kind: 'hint-done', target: this.#self, ref, object }], ({ ok }) => {
      if (ok) this.#contexts?.delete(ref.id);
      else this.#mayBeCovered = true;
      this.#kernel.notify(() => ({ kind: 'members' }));
      done();
    });
  }

  #scan(
    afterId: string | undefined,
    visit: (hint: StoredHint, object: KeyObject, next: () => void) => void,
    done: (isComplete: boolean) => void,
  ): void {
    this.#kernel.query({ kind: 'hints', target: this.#self, afterId, ...PAGE }, (answer) => {
      const last = answer?.kind === 'hints' ? answer.hints.at(-1) : undefined;
      if (answer?.kind !== 'hints' || last === undefined) return done(answer !== undefined);
      const run = (hint: StoredHint, next: () => void): void => {
        const object = decodeStored(hint.object);
        if (object === undefined) next();
        else visit(hint, object, next);
      };
      forEachLimit(answer.hints, 1, run, () => this.#scan(last.ref.id, visit, done));
    });
  }
}
