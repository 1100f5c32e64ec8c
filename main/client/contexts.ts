/**
 * Remembers, for each key, the context of the version that the caller last read or wrote.
 *
 * Calls that follow each other come from one caller. Calls on one key that overlap come from several, and a later write
 * could follow any of their reads. The key is then shared until each read has had its write: writes use the context on
 * which all reads agree and do not advance it, or they are refused.
 */
import { RingleafError } from './error.ts';

const KEYS_MAX = 10_000;
/** Bounds names and contexts together. A context grows with each restart of a member that writes its key. */
const CHARS_MAX = 4_000_000;

interface Memory {
  /** `undefined` if concurrent reads returned different versions. */
  context: string | undefined;
  /** Reads that no write has followed yet. */
  readers: number;
  running: number;
  isShared: boolean;
  /** One of the concurrent callers has written, and may write again without a read. */
  hasWriter: boolean;
}

/** A call in progress. It must be ended exactly once. */
export interface Use {
  /** @param context Omitted if the caller got no result. */
  end(context?: string): void;
}

export class Contexts {
  /** Ordered from the least recently used. */
  readonly #keys = new Map<string, Memory>();
  #chars = 0;

  /** Starts a read whose value goes to the caller. */
  read(id: string): Use {
    return this.#use(id, (memory, context) => {
      if (context === undefined) return;
      const isContested = memory.isShared && (memory.readers > 0 || memory.hasWriter);
      this.#set(memory, isContested && memory.context !== context ? undefined : context);
      memory.readers = isContested ? memory.readers + 1 : 1;
    });
  }

  /**
   * Starts a write that replaces the remembered version. Its `context` is empty if there is none.
   * @throws RingleafError `CONTEXT_REQUIRED`.
   */
  write(id: string): Use & { readonly context: string } {
    const use = this.#use(id, (memory, context) => {
      // After a failure the caller may repeat the write, so its read still counts.
      if (context === undefined) return;
      memory.readers = Math.max(memory.readers - 1, 0);
      if (!memory.isShared) this.#set(memory, context);
    });
    const { context } = use.memory;
    use.memory.hasWriter = true;
    if (context !== undefined) return { context, end: use.end };
    use.memory.readers = Math.max(use.memory.readers - 1, 0);
    use.end();
    throw new RingleafError(
      'CONTEXT_REQUIRED',
      'Concurrent calls read different versions of this key. Use update(), or a session() for each task.',
    );
  }

  /** Starts a write that has its own context. The result is remembered unless a read still awaits its write. */
  writeApart(id: string): Use {
    return this.#use(id, (memory, context) => {
      if (context !== undefined && !memory.isShared && memory.readers === 0) this.#set(memory, context);
    });
  }

  #use(id: string, ended: (memory: Memory, context: string | undefined) => void): Use & { readonly memory: Memory } {
    const memory = this.#keys.get(id) ?? { context: '', readers: 0, running: 0, isShared: false, hasWriter: false };
    if (!this.#keys.delete(id)) this.#chars += id.length;
    this.#keys.set(id, memory);
    memory.isShared ||= memory.running > 0;
    memory.running += 1;
    return {
      memory,
      end: (context) => {
        ended(memory, context);
        memory.running -= 1;
        if (memory.running === 0 && memory.readers === 0) memory.isShared = false;
        if (memory.running === 0 && !memory.isShared) memory.hasWriter = false;
        this.#evict();
      },
    };
  }

  #set(memory: Memory, context: string | undefined): void {
    this.#chars += (context?.length ?? 0) - (memory.context?.length ?? 0);
    memory.context = context;
  }

  /** A key in use stops the eviction. The end of its call resumes it. */
  #evict(): void {
    while (this.#keys.size > KEYS_MAX || this.#chars > CHARS_MAX) {
      const [oldest] = this.#keys;
      if (oldest === undefined || oldest[1].running > 0) return;
      this.#set(oldest[1], '');
      this.#chars -= oldest[0].length;
      this.#keys.delete(oldest[0]);
    }
  }
}
