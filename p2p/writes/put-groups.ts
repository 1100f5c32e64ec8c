/**
 * Collects the ordinary puts of one step, and sorts them into groups (`put-group.ts`) by bucket, quorum and
 * timeout. A put takes its key's lock and its counter at once, so later commands cannot overtake it. Puts that cannot
 * join a group go to `PutCoordinator`.
 */
import { type GroupParts, type LockedPut, PutGroup } from './put-group.ts';
import { isSmall, type PutRequest } from './put-request.ts';

/** A longer context could make the group's message large. */
const CONTEXT_ENTRIES_MAX = 32;

export class PutGroups {
  readonly #parts: GroupParts;
  #waiting: PutGroup[] = [];

  constructor(parts: GroupParts) {
    this.#parts = parts;
  }

  /** Takes a put of a key that this member owns. It begins at the next `start`, within the current step. */
  add(request: PutRequest): void {
    const { kernel, team, replica, dotAllocator, puts, isStable } = this.#parts;
    const { ref } = request;
    const { primaries } = team.preferenceList(ref);
    const mayGroup = this.#isOrdinary(request) && dotAllocator.isReady && isStable(primaries);
    if (!mayGroup || puts.mayBeOverlooked(request) || !replica.tryLock(ref)) return puts.coordinate(request);
    const reservation = kernel.reservations.hold();
    dotAllocator.ready((counter) => this.#join({ ref, request, primaries, counter, reservation }));
  }

  start(): void {
    if (this.#waiting.length === 0) return;
    const waiting = this.#waiting;
    this.#waiting = [];
    for (const group of waiting) group.start();
  }

  #join(put: LockedPut): void {
    let group = this.#waiting.findLast((open) => open.accepts(put));
    if (group === undefined) this.#waiting.push((group = new PutGroup(this.#parts, put.request)));
    group.add(put);
  }

  #isOrdinary(request: PutRequest): boolean {
    const { seen, imported, timeoutMs } = request;
    return (
      imported === undefined &&
      isSmall(request) &&
      seen.upper.size + seen.except.length <= CONTEXT_ENTRIES_MAX &&
      timeoutMs <= this.#parts.kernel.config.requestTimeoutMaxMs
    );
  }
}
