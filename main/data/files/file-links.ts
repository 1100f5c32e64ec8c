/**
 * Download links let the browser fetch a version itself, so it can stream to disk, resume and seek in videos. The
 * browser sends no token and keeps the URL in its history, so each link is its own secret, valid for one version and a
 * limited time.
 */
import { randomBytes } from 'node:crypto';
import type { KeyName } from '../../contract/index.ts';
import type { Clock } from '../../base/runtime/clock.ts';
import { setNewest } from '../../../p2p/maps.ts';

export interface FileLink {
  readonly name: KeyName;
  readonly dot: string;
}

/** The first segment of a link's path. */
export const LINKS_DIR = 'files';

const ID_BYTES = 18;
/** Each file shown in an open window needs at most one link. */
const LINKS_MAX = 1_024;
/** Long enough for a paused video or a stalled download. */
const UNUSED_MS = 12 * 3_600_000;

export class FileLinks {
  readonly #clock: Clock;
  /** Least recently used first. */
  readonly #links = new Map<string, FileLink & { readonly usedMs: number }>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  make(name: KeyName, dot: string): string {
    const id = randomBytes(ID_BYTES).toString('base64url');
    this.#use(id, { name, dot });

    return `${LINKS_DIR}/${id}`;
  }

  find(id: string): FileLink | undefined {
    const link = this.#links.get(id);
    if (link === undefined || this.#clock.nowMs() - link.usedMs > UNUSED_MS) return undefined;
    this.#use(id, link);
    return link;
  }

  #use(id: string, { name, dot }: FileLink): void {
    setNewest(this.#links, id, { name, dot, usedMs: this.#clock.nowMs() }, LINKS_MAX);
  }
}
