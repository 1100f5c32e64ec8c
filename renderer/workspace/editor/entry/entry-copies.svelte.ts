/** Tracks which devices have a copy of the open key. A device without a copy gets no change events, so it polls. */
import type { ApiEvent, CopyInfo, Placement } from '../../../../main/contract/index.ts';
import { CopiesWatch } from '../../../status/copies/copies-watch.ts';
import type { EntryContext } from './entry-context.ts';
import { pausableTimeout } from '../../../ui/pause.ts';

const POLL_MS = 2_000;

type Copies = readonly Pick<CopyInfo, 'member' | 'durable'>[];

export class EntryCopies {
  readonly #context: EntryContext;
  readonly #watch = new CopiesWatch(() => this.#load());
  #cancelPoll: (() => void) | undefined;
  #isClosed = false;
  placement = $state.raw<Placement | null>(null);
  /** The copies of the displayed version; `null` until they are known. */
  all = $state.raw<Copies | null>(null);

  constructor(context: EntryContext) {
    this.#context = context;
  }

  close(): void {
    this.#isClosed = true;
    this.#watch.close();
    this.#cancelPoll?.();
  }

  set(copies: Copies | null): void {
    this.all = copies;
  }

  refreshNow(): void {
    this.#watch.now();
  }

  refreshSoon(): void {
    this.#watch.soon();
  }

  onEvent({ context, copies }: Extract<ApiEvent, { type: 'copies' }>, isSaving: boolean): void {
    if (context === this.#context.text.read?.context || isSaving) this.all = copies;
    this.refreshSoon();
  }

  /** @returns whether the version has as many copies as it has primaries. */
  async #load(): Promise<boolean> {
    const { app, name, text } = this.#context;
    const context = text.read?.context;
    const placement = await app.client.placement(name()).catch(() => null);
    if (this.#isClosed) return true;
    if (placement === null) return false;
    this.placement = placement;
    this.#pollIfNotPrimary(placement);
    const { current } = text;
    if (!current) return true;
    if (context !== text.read?.context) return false;
    const confirmed = placement.holders.filter((holder) => holder.dots.includes(current.dot));
    // A primary stores its own writes, so it has a copy even while it is unreachable.
    const isAtSilentWriter =
      placement.silent.includes(current.writtenBy) && placement.primaries.includes(current.writtenBy);
    const copies = isAtSilentWriter ? [...confirmed, { member: current.writtenBy, durable: true }] : confirmed;
    const isComplete = confirmed.length >= placement.primaries.length;
    const seemsLocalOnly = !isComplete && copies.length === 1 && copies[0]?.member === app.status?.memberId;
    // An unreachable device may have a copy, unless the write is known never to have left this device.
    this.all = seemsLocalOnly && placement.silent.length > 0 && placement.hereOnly !== true ? null : copies;
    return isComplete;
  }

  #pollIfNotPrimary({ primaries }: Pick<Placement, 'primaries'>): void {
    this.#cancelPoll?.();
    if (this.#isClosed || primaries.includes(this.#context.app.status?.memberId ?? '')) return;
    this.#cancelPoll = pausableTimeout(() => {
      void this.#context.refresh().finally(() => this.#pollIfNotPrimary({ primaries }));
    }, POLL_MS);
  }
}
