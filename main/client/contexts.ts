/**
 * Remembers, for each key, the context of the version that the caller last read or wrote.
 *
 * Calls that follow each other come from one caller. Calls on one key that overlap come from several, and nothing tells
 * whose read a later write follows. From then on, a write of that key needs its own context.
 */
import { RingleafError } from './error.ts';

const KEYS_MAX = 10_000;
/** Bounds names and contexts together. A context grows with each restart of a member that writes its key. */
const CHARS_MAX = 4_000_000;

interface Memory {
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

export class Contexts {
  /** Ordered from the least recently used. */
  readonly #keys = new Map<string, Memory>();
  #chars = 0;

  /** Starts a read whose value goes to the caller. */
  read(id: string): Use {
    return this.#use(id, (memory, context) => this.#set(memory, context, true));
  }

  /**
   * Starts a write that replaces the remembered version. Its `context` is empty if there is none.
   * @throws RingleafError `CONTEXT_REQUIRED`.
   */
  write(id: string): Use & { readonly context: string } {
    const { memory, end } = this.#use(id, (written, context) => this.#set(written, context, false));
    if (!memory.isShared) return { context: memory.context, end };
    end();
    throw new RingleafError(
      'CONTEXT_REQUIRED',
      'Calls on this key have overlapped in this session. Use update(), pass a context, or use a session() for each task.',
    );
  }

  /** Starts a write that has its own context. The result is remembered unless a read still awaits its write. */
  writeApart(id: string): Use {
    return this.#use(id, (memory, context) => {
      if (!memory.isRead) this.#set(memory, context, false);
    });
  }

  #use(id: string, succeeded: (memory: Memory, context: string) => void): Use & { readonly memory: Memory } {
    const memory = this.#keys.get(id) ?? { context: '', isRead: false, running: 0, isShared: false };
    if (!this.#keys.delete(id)) this.#chars += id.length;
    this.#keys.set(id, memory);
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

  #set(memory: Memory, context: string, isRead: boolean): void {
    this.#chars += context.length - memory.context.length;
    memory.context = context;
    memory.isRead = isRead;
  }

  /** A key in use stops the eviction. The end of its call resumes it. */
  #evict(): void {
    while (this.#keys.size > KEYS_MAX || this.#chars > CHARS_MAX) {
      const [oldest] = this.#keys;
      if (oldest === undefined || oldest[1].running > 0) return;
      this.#chars -= oldest[0].length + oldest[1].context.length;
      this.#keys.delete(oldest[0]);
    }
  }
}
