/**
 * Orders the primaries to which a write is forwarded. For the small values of a batch, a member prefers them in the order
 * of their ids, starting after its own. A wave then reaches few coordinators, which group its writes, and each member
 * prefers other ones. A coordinator is preferred only for as many unanswered bytes as its connection has lately carried
 * in a fraction of the write's timeout.
 *
 * All other writes follow the preference list. That spreads them evenly, and sends those of one key to one coordinator.
 */
import type { Kernel } from '../kernel/kernel.ts';
import type { MemberId } from '../types.ts';
import { isSmall, type PutRequest } from './put-request.ts';
import { transferBytes, WriteRate } from './write-rate.ts';

/** The unanswered bytes for which a coordinator is preferred while its rate is unknown. */
const UNMEASURED_BYTES = 8 * 1024;

interface Connection {
  readonly rate: WriteRate;
  unansweredBytes: number;
}

export class CoordinatorChoice {
  readonly #kernel: Kernel;
  readonly #self: MemberId;
  readonly #connections = new Map<MemberId, Connection>();

  constructor(kernel: Kernel, self: MemberId) {
    this.#kernel = kernel;
    this.#self = self;
  }

  order(request: PutRequest, primaries: readonly MemberId[]): readonly MemberId[] {
    if (request.batchBytes === undefined || !isSmall(request)) return primaries;
    const self = this.#self;
    const preferred = primaries
      .filter((member) => this.#hasRoom(member, request))
      .sort((a, b) => Number(a < self) - Number(b < self) || (a < b ? -1 : 1));
    return [...preferred, ...primaries.filter((member) => !preferred.includes(member))];
  }

  /** Counts a forwarded write. Call the result once, when it is answered or given up. */
  sent(member: MemberId, request: PutRequest): (isWritten: boolean) => void {
    const connection = this.#connections.get(member) ?? { rate: new WriteRate(this.#kernel), unansweredBytes: 0 };
    this.#connections.set(member, connection);
    const bytes = transferBytes(request);
    const queuedBytes = (connection.unansweredBytes += bytes);
    const sentMs = this.#kernel.now.nowMs;
    return (isWritten) => {
      connection.unansweredBytes -= bytes;
      connection.rate.record(isWritten ? queuedBytes : 0, sentMs);
    };
  }

  #hasRoom(member: MemberId, { timeoutMs }: PutRequest): boolean {
    const connection = this.#connections.get(member);
    if (connection === undefined) return true;
    return connection.unansweredBytes < Math.max(UNMEASURED_BYTES, connection.rate.bytesWellWithin(timeoutMs));
  }
}
