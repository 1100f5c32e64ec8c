/**
 * Remembers, for each key, the context of the version that a session last read or wrote.
 *
 * Calls that follow each other come from one caller. Calls on one key that overlap come from several, and nothing tells
 * whose read a later write follows. From then on, a write of that key needs its own context.
 */
import { contextRequired } from './error-kinds.ts';

const KEYS_MAX = 10_000;
/** Bounds names and contexts together. A context grows with each restart of a member that writes its key. */
const CHARS_MAX = 4_000_000;

interface Memory {
  readonly id: string;
  older: Memory | undefined;
  newer: Memory | undefined;
  context: string;
  /** `context` comes from a read that no write has followed yet. */
  isRead: boolean;
  running: number;
  /** Calls have overlapped. */
  isShared: boolean;
}

/** A call in progress. It must be ended exactly once. */
export interface Use {
  /** @param context Omitted if the caller got no result. */
  readonly end: (context?: string) => void;
}

/** Tracks the keys that a client or a session has read or written. */
export interface ContextMemory {
  /** Records a call that shows or changes a value, but leaves no context. */
  note?(id: string): void;
  /** Starts a read whose value goes to the caller. */
  read(id: string): Use;
  /**
   * Starts a write that replaces the remembered version. Its `context` is empty if there is none.
   * @throws RingleafError `CONTEXT_REQUIRED`.
   */
  write(id: string, writeId: string): Use & { readonly context: string };
  /** Starts a write that has its own context. */
  writeApart(id: string): Use;
}

export class Contexts implements ContextMemory {
  readonly #keys = new Map<string, Memory>();
  /** The ends of a list in the order of use. A `Map` finds its first entry only by skipping the deleted ones. */
  #oldest: Memory | undefined;
  #newest: Memory | undefined;
  #chars = 0;

  read(id: string): Use {
    return this.#use(id, (memory, context) => this.#set(memory, context, true));
  }

  write(id: string): Use & { readonly context: string } {
    const { memory, end } = this.#use(id, (written, context) => this.#set(written, context, false));
    if (!memory.isShared) return { context: memory.context, end };
    end();
    throw contextRequired('Calls on this key have overlapped in this session.');
  }

  /** The result is remembered unless a read still awaits its write. */
  writeApart(id: string): Use {
    return this.#use(id, (memory, context) => {
      if (!memory.isRead) this.#set(memory, context, false);
    });
  }

  #use(id: string, succeeded: (memory: Memory, context: string) => void): Use & { readonly memory: Memory } {
    const memory = this.#touch(id);
    memory.isShared ||= memory.running > 0;
    memory.running += 1;
    return {
      memory,
      end: (context) => {
        if (context !== undefined) succeeded(memory, context);
        memory.running -= 1;
        this.#evict();
      },
    };
  }

  /** Makes the key the most recently used. */
  #touch(id: string): Memory {
    let memory = this.#keys.get(id);
    if (memory === undefined) {
      memory = { id, older: undefined, newer: undefined, context: '', isRead: false, running: 0, isShared: false };
      this.#keys.set(id, memory);
      this.#chars += id.length;
    } else this.#unlink(memory);
    memory.older = this.#newest;
    if (this.#newest === undefined) this.#oldest = memory;
    else this.#newest.newer = memory;
    return (this.#newest = memory);
  }

  #unlink(memory: Memory): void {
    const { older, newer } = memory;
    if (older === undefined) this.#oldest = newer;
    else older.newer = newer;
    if (newer === undefined) this.#newest = older;
    else newer.older = older;
    memory.newer = undefined;
  }

  #set(memory: Memory, context: string, isRead: boolean): void {
    this.#chars += context.length - memory.context.length;
    memory.context = context;
    memory.isRead = isRead;
  }

  /** A key in use stops the eviction. The end of its call resumes it. */
  #evict(): void {
    while (this.#keys.size > KEYS_MAX || this.#chars > CHARS_MAX) {
      const oldest = this.#oldest;
      if (oldest === undefined || oldest.running > 0) return;
      this.#chars -= oldest.id.length + oldest.context.length;
      this.#keys.delete(oldest.id);
      this.#unlink(oldest);
    }
  }
}
