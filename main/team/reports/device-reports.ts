/** What each device reports about itself, as JSON. `p2p/gossip/report-exchange.ts` stores and spreads the reports. */
import { isDeepStrictEqual } from 'node:util';
import * as v from 'valibot';
import { isPersonName, type MemberId } from '../../../p2p/index.ts';
import type { Membership } from '../../base/engine/engine.ts';
import { parseJsonOrNull } from '../../base/formats/parse.ts';
import { hexId, memberId } from '../../base/formats/schemas.ts';
import type { DiskEncryption } from '../../contract/index.ts';
import {
  ALIAS_MEMBERS_MAX,
  PHONE_ORDERS_MAX,
  REPORTED_ALIASES_MAX,
  REPORT_STAMP_MAX,
} from '../../shared/people/limits.ts';

const ENCRYPTION = v.object({
  state: v.picklist(['on', 'off', 'unknown']),
  /** Absent if the data folder is plain. */
  dataFolder: v.exactOptional(v.fallback(v.picklist(['on', 'unknown']), 'unknown')),
  system: v.fallback(v.nullable(v.picklist(['linux', 'macos', 'windows'])), null),
  at: v.pipe(
    v.string(),
    v.isoTimestamp(),
    v.check((at) => !Number.isNaN(Date.parse(at))),
  ),
});
const STAMP = v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(REPORT_STAMP_MAX));
const PHONE = v.object({
  id: hexId(16),
  name: v.string(),
  person: v.nullable(v.pipe(v.string(), v.check(isPersonName))),
  isReadOnly: v.boolean(),
  stamp: v.exactOptional(STAMP),
});
const PHONE_ORDER = v.object({
  memberId,
  phoneId: hexId(16),
  access: v.picklist(['editor', 'reader', 'removed']),
  stamp: STAMP,
});
const PHONES = v.pipe(
  v.array(PHONE),
  v.check((phones) => new Set(phones.map(({ id }) => id)).size === phones.length),
  v.readonly(),
);
const ALIAS = v.object({
  name: v.pipe(v.string(), v.check(isPersonName)),
  to: v.pipe(v.string(), v.check(isPersonName)),
  stamp: STAMP,
  members: v.exactOptional(v.pipe(v.array(memberId), v.maxLength(ALIAS_MEMBERS_MAX), v.readonly())),
});
const COUNT = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const JOIN = v.pipe(
  v.object({ received: COUNT, total: COUNT }),
  v.check(({ received, total }) => received <= total),
);
/** A field that this release cannot read counts as absent. */
const REPORT = v.object({
  encryption: v.fallback(v.optional(ENCRYPTION), undefined),
  /** Absent while the disk keeps up. */
  disk: v.fallback(v.optional(v.picklist(['slow', 'hung'])), undefined),
  /** Present while the device joins. */
  join: v.fallback(v.optional(JOIN), undefined),
  aliases: v.fallback(v.optional(v.pipe(v.array(ALIAS), v.maxLength(REPORTED_ALIASES_MAX), v.readonly())), undefined),
  phones: v.fallback(v.optional(PHONES), undefined),
  phoneOrders: v.fallback(
    v.optional(v.pipe(v.array(PHONE_ORDER), v.maxLength(PHONE_ORDERS_MAX), v.readonly())),
    undefined,
  ),
});

type DeviceReport = Partial<v.InferOutput<typeof REPORT>>;

export class DeviceReports {
  readonly #membership: Membership;
  readonly #self: MemberId;
  readonly #decoded = new WeakMap<Uint8Array, DeviceReport>();
  /** The fields that were published since the start. */
  #own: DeviceReport = {};

  constructor(membership: Membership, self: MemberId) {
    this.#membership = membership;
    this.#self = self;
  }

  /** The member's last report. It is empty if none has arrived. */
  of(member: MemberId): DeviceReport {
    const body = this.#membership.reports.reportOf(member);
    if (body === undefined) return {};
    const report = this.#decoded.get(body) ?? parseJsonOrNull(REPORT, new TextDecoder().decode(body)) ?? {};
    this.#decoded.set(body, report);
    return report;
  }

  get ownEncryption(): DiskEncryption {
    return this.encryptionOf(this.#self);
  }

  encryptionOf(member: MemberId): DiskEncryption {
    const report = this.of(member).encryption;
    if (report === undefined) return { state: 'unknown', dataFolder: 'unknown', system: null, at: null };
    return { ...report, dataFolder: report.dataFolder ?? 'off' };
  }

  /** Replaces these fields of this device's report, unless they are unchanged. */
  publish(fields: DeviceReport): void {
    this.#own = { ...this.#own, ...fields };
    const stored = this.of(this.#self);
    const json = JSON.stringify({ ...stored, ...this.#own });
    // Parsing drops the fields that were cleared, which the stored report lacks too.
    if (!isDeepStrictEqual(JSON.parse(json), stored)) this.#membership.reports.publishReport(Buffer.from(json));
  }

  /** Calls `listener` when a report or a member may have changed. */
  onChange(listener: () => void): () => void {
    return this.#membership.engine.onNotice(({ kind }) => kind === 'members' && listener());
  }
}
