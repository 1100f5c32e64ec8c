/**
 * Reports this device's phones, and carries administrators' orders to phones on other computers.
 *
 * An order stands in the report of every administrator that has seen it, so it outlives its author. The phone's computer
 * applies it, and then reports the order's stamp or no longer lists the phone. The administrators then drop the order.
 */
import { isActive, type MemberId } from '../../../p2p/index.ts';
import type { Engine } from '../../base/engine/engine.ts';
import type { Scope } from '../../base/runtime/scope.ts';
import { type Progress, WorkQueue } from '../../base/runtime/work-queue.ts';
import { ApiError } from '../../contract/api-error.ts';
import type { ApiEvent, PhoneAccess, PhoneOrder, PhoneRef, PhoneRegistry } from '../../contract/index.ts';
import { t } from '../../shared/messages/people.ts';
import { PHONE_ORDERS_MAX, REPORT_STAMP_MAX } from '../../shared/people/limits.ts';
import type { DeviceReports } from './device-reports.ts';

export interface PhoneSource {
  readonly phones: PhoneRegistry;
  readonly onEvent: (handler: (event: ApiEvent) => void) => () => void;
}

interface PhoneOrdersInit extends PhoneSource {
  readonly engine: Pick<Engine, 'members' | 'standing'>;
  readonly reports: DeviceReports;
  readonly self: MemberId;
}

/** No event reports that a phone's key has expired. */
const EXPIRY_CHECK_MS = 3_600_000;
const HAND_OVER = { checks: 40, everyMs: 250 };

export class PhoneOrders {
  readonly #scope: Scope;
  readonly #init: PhoneOrdersInit;
  /** The orders that this device reports. */
  #own: readonly PhoneOrder[];

  constructor(scope: Scope, init: PhoneOrdersInit) {
    this.#scope = scope;
    this.#init = init;
    this.#own = init.reports.of(init.self).phoneOrders ?? [];
    const queue = new WorkQueue(scope, { run: () => this.#sync(), failure: 'A phone could not be changed.' });
    scope.onStop(init.reports.onChange(() => queue.add()));
    scope.onStop(init.onEvent(({ type }) => type === 'phones' && queue.add()));
    queue.add();
  }

  /** The order that waits for each phone. A removal wins, and otherwise the latest order. */
  pending(ignoredAdmin?: MemberId): readonly PhoneOrder[] {
    const { engine, reports, self } = this.#init;
    const active = engine.members().filter(({ record }) => isActive(record.status));
    const admins = active.flatMap(({ record: { member }, access }) =>
      access === 'admin' && member !== ignoredAdmin ? member : [],
    );
    // This device's orders come first, so that the limit never drops them.
    const orders = [
      ...(admins.includes(self) ? this.#own : []),
      ...admins.flatMap((member) => (member === self ? [] : (reports.of(member).phoneOrders ?? []))),
    ];
    const winners = new Map<string, PhoneOrder>();
    for (const order of orders) {
      const rival = winners.get(keyOf(order));
      if (rival === undefined || rank(order) > rank(rival)) winners.set(keyOf(order), order);
    }
    return [...winners.values()].filter((order) => {
      const phone = reports.of(order.memberId).phones?.find(({ id }) => id === order.phoneId);
      const isMember = active.some(({ record }) => record.member === order.memberId);
      return isMember && phone !== undefined && rank(order) > (phone.stamp ?? 0);
    });
  }

  /**
   * Changes this device's phones at once. Phones that their computer no longer lists are skipped.
   * @throws ApiError `OVERLOADED`, `STORE_READ_ONLY`.
   */
  async give(targets: readonly PhoneRef[], access: PhoneAccess): Promise<void> {
    const { phones, reports, self } = this.#init;
    const pending = this.pending();
    const orders = targets.map((target): PhoneOrder => {
      const listed = target.memberId === self ? phones.report() : reports.of(target.memberId).phones;
      const applied = listed?.find(({ id }) => id === target.phoneId)?.stamp ?? 0;
      const waiting = pending.find((order) => keyOf(order) === keyOf(target))?.stamp ?? 0;
      const stamp = Math.max(Math.floor(this.#scope.clock.wallMs()), applied + 1, waiting + 1);
      return { ...target, access, stamp: Math.min(stamp, REPORT_STAMP_MAX) };
    });
    const remote = orders.filter(({ memberId }) => memberId !== self);
    if (remote.length > 0 && new Set([...this.#own, ...remote].map(keyOf)).size > PHONE_ORDERS_MAX)
      throw new ApiError('OVERLOADED', t.phrase('tooManyPhoneOrders', { max: PHONE_ORDERS_MAX }));
    this.#own = [...this.#own, ...remote];
    this.#publishOrders();
    for (const order of orders) if (order.memberId === self) await phones.apply(order);
  }

  /** Waits until no order for these phones needs this device to be an administrator. @throws ApiError `BAD_REQUEST`. */
  async handOver(targets: readonly PhoneRef[]): Promise<void> {
    const keys = new Set(targets.map(keyOf));
    const ranks = (orders: readonly PhoneOrder[]) =>
      orders.flatMap((order) => (keys.has(keyOf(order)) ? `${keyOf(order)} ${rank(order)}` : []));
    for (let check = 0; check < HAND_OVER.checks; check += 1) {
      const carried = ranks(this.pending(this.#init.self));
      if (ranks(this.pending()).every((order) => carried.includes(order))) return;
      await this.#scope.clock.sleep(HAND_OVER.everyMs, this.#scope.signal);
    }
    throw new ApiError('BAD_REQUEST', t.phrase('phoneOrderNotHeard'));
  }

  /** The report follows the saved changes, because it makes the administrators drop their orders. */
  async #sync(): Promise<Progress> {
    const { phones, reports, self } = this.#init;
    for (const order of this.pending()) if (order.memberId === self) await phones.apply(order);
    const listed = phones.report();
    if (listed.length > 0 || reports.of(self).phones !== undefined) reports.publish({ phones: listed });
    this.#publishOrders();
    return { retryMs: EXPIRY_CHECK_MS };
  }

  #publishOrders(): void {
    const { engine, reports, self } = this.#init;
    this.#own = engine.standing().access === 'admin' ? this.pending().slice(0, PHONE_ORDERS_MAX) : [];
    if (this.#own.length > 0 || reports.of(self).phoneOrders !== undefined) reports.publish({ phoneOrders: this.#own });
  }
}

/** A phone id alone is not enough, because a computer can report any id. */
function keyOf({ memberId, phoneId }: PhoneRef): string {
  return `${memberId} ${phoneId}`;
}

function rank({ access, stamp }: PhoneOrder): number {
  return access === 'removed' ? Infinity : stamp;
}
