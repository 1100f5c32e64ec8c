/**
 * Addresses at which a browser gets a version by itself: it writes a download to the disk as it comes, goes on with one that
 * broke off, and plays a film from any place. It sends no token there, and keeps the address in its history: so each
 * address is a secret of its own, for one version and for a time.
 */
import { randomBytes } from 'node:crypto';
import type { KeyName } from '../contract/index.ts';

export interface FileLink {
  readonly name: KeyName;
  readonly dot: string;
}

/** First segment of their paths. */
export const LINKS_DIR = 'files';

const ID_BYTES = 18;
/** Of windows that are open: each file that somebody looks at takes one at most. */
const LINKS_MAX = 1_024;
/** A film may stand still over lunch, and a download wait for a better network. */
const UNUSED_MS = 12 * 3_600_000;

export class FileLinks {
  readonly #now: () => number;
  /** That was used longest ago first. */
  readonly #links = new Map<string, FileLink & { readonly usedMs: number }>();

  constructor(now: () => number = () => performance.now()) {
    this.#now = now;
  }

  make(name: KeyName, dot: string): string {
    const id = randomBytes(ID_BYTES).toString('base64url');
    this.#use(id, { name, dot });
    const [oldest] = this.#links.keys();
    if (this.#links.size > LINKS_MAX && oldest !== undefined) this.#links.delete(oldest);
    return `${LINKS_DIR}/${id}`;
  }

  find(id: string): FileLink | undefined {
    const link = this.#links.get(id);
    if (link === undefined || this.#now() - link.usedMs > UNUSED_MS) return undefined;
    this.#use(id, link);
    return link;
  }

  #use(id: string, { name, dot }: FileLink): void {
    this.#links.delete(id);
    this.#links.set(id, { name, dot, usedMs: this.#now() });
  }
}
