/** Where the copies of the open key are. A device that keeps none is told of no change of it, so it looks by itself. */
import type { Api, ApiEvent, CopyInfo, KeyName, Placement } from '../../../main/contract/index.ts';
import { CopiesWatch } from '../copies/copies-watch.ts';
import type { KeyText } from './key-text.svelte.ts';

/** How often a device looks that keeps no copy of the key. */
const LOOK_MS = 2_000;

type Copies = readonly Pick<CopyInfo, 'member' | 'durable'>[];

interface CopiesPorts {
  readonly client: Pick<Api, 'placement'>;
  readonly name: () => KeyName;
  readonly text: Pick<KeyText, 'read' | 'current'>;
  readonly selfId: () => string;
  /** Looks for what others have saved. */
  readonly look: () => Promise<void>;
}

export class EntryCopies {
  readonly #ports: CopiesPorts;
  readonly #watch = new CopiesWatch(() => this.#load());
  #lookTimer: ReturnType<typeof setTimeout> | undefined;
  #isClosed = false;
  placement = $state.raw<Placement | null>(null);
  /** The copies of the displayed version; `null` until they are known. */
  all = $state.raw<Copies | null>(null);

  constructor(ports: CopiesPorts) {
    this.#ports = ports;
  }

  close(): void {
    this.#isClosed = true;
    this.#watch.close();
    clearTimeout(this.#lookTimer);
  }

  now(): void {
    this.#watch.now();
  }

  soon(): void {
    if (!this.#isClosed) this.#watch.soon();
  }

  onEvent({ context, copies }: Extract<ApiEvent, { type: 'copies' }>, isSaving: boolean): void {
    if (context === this.#ports.text.read?.context || isSaving) this.all = copies;
    this.soon();
  }

  /** @returns whether they are as many as they should be. */
  async #load(): Promise<boolean> {
    const { client, name, text, selfId } = this.#ports;
    const context = text.read?.context;
    const placement = await client.placement(name()).catch(() => null);
    if (this.#isClosed) return true;
    if (placement === null) return false;
    this.placement = placement;
    this.#lookNowAndThen(placement);
    const { current } = text;
    if (!current) return true;
    if (context !== text.read?.context) return false;
    const confirmed = placement.holders.filter((holder) => holder.dots.includes(current.dot));
    // A primary stores its own writes, so it has a copy even while it cannot be asked.
    const isAtSilentWriter =
      placement.silent.includes(current.writtenBy) && placement.primaries.includes(current.writtenBy);
    const copies = isAtSilentWriter ? [...confirmed, { member: current.writtenBy, durable: true }] : confirmed;
    const isComplete = confirmed.length >= placement.primaries.length;
    const seemsHereOnly = !isComplete && copies.length === 1 && copies[0]?.member === selfId();
    // A silent device may have a copy, unless the member knows that the write never left this device.
    this.all = seemsHereOnly && placement.silent.length > 0 && placement.hereOnly !== true ? null : copies;
    return isComplete;
  }

  #lookNowAndThen({ primaries }: Pick<Placement, 'primaries'>): void {
    clearTimeout(this.#lookTimer);
    if (this.#isClosed || primaries.includes(this.#ports.selfId())) return;
    this.#lookTimer = setTimeout(() => {
      const look = document.hidden ? Promise.resolve() : this.#ports.look();
      void look.finally(() => this.#lookNowAndThen({ primaries }));
    }, LOOK_MS);
  }
}
