/**
 * Remembers which keys a client has read or written, but no contexts. Any number of tasks share a client, and nothing
 * tells whose read a write follows. A later write without a context would only add a sibling, so it is refused.
 */
import type { ContextMemory, Use } from './contexts.ts';
import { contextRequired } from './error-kinds.ts';

/** The keys are kept in two generations of this size. The put of a forgotten key adds a sibling. */
const GENERATION_KEYS = 10_000;
const UNTRACKED: Use = { end: () => undefined };

interface Known {
  /** The id of the first put, which may be repeated. */
  readonly writeId?: string;
}

export class KnownKeys implements ContextMemory {
  #recent = new Map<string, Known>();
  #older = new Map<string, Known>();

  note(id: string): void {
    // The copy tells a failing first put that another call has used its key.
    this.#set(id, { ...this.#get(id) });
  }

  read(id: string): Use {
    this.note(id);
    return UNTRACKED;
  }

  writeApart(id: string): Use {
    return this.read(id);
  }

  write(id: string, writeId: string): Use & { readonly context: string } {
    const known = this.#get(id);
    if (known?.writeId === writeId) return { ...UNTRACKED, context: '' };
    if (known !== undefined) throw contextRequired('This client has already read or written this key.');
    const first = { writeId };
    this.#set(id, first);
    return {
      context: '',
      end: (context) => {
        if (context !== undefined || this.#get(id) !== first) return;
        this.#recent.delete(id);
        this.#older.delete(id);
      },
    };
  }

  #get(id: string): Known | undefined {
    return this.#recent.get(id) ?? this.#older.get(id);
  }

  #set(id: string, known: Known): void {
    if (this.#recent.set(id, known).size < GENERATION_KEYS) return;
    this.#older = this.#recent;
    this.#recent = new Map();
  }
}
