/**
 * The invites issued by this device, one meta row each (`invite/<id>`).
 *
 * An invite is single-use. Its row is marked as used on disk before the response is sent, so a crash can waste an
 * invite but never admit two devices. The same device may retry until its member record appears, since the response may
 * have been lost. Used invites are kept until they expire, to show who joined with which.
 */
import { randomBytes } from 'node:crypto';
import * as v from 'valibot';
import type { MemberId, Store } from '../../p2p/index.ts';
import type { Log } from '../base/runtime/scope.ts';
import { ApiError } from '../contract/api-error.ts';
import type { Access } from '../contract/index.ts';
import { INVITE_ID_BYTES, INVITE_SECRET_BYTES } from '../../p2p/libp2p/joining/invite.ts';
import type { InviteRecord } from '../base/engine/outcomes.ts';
import { accessRoleSchema } from '../base/formats/schemas.ts';
import { t } from '../shared/messages/membership.ts';
import type { Clock } from '../base/runtime/clock.ts';
import { type SavedRows, savedRows, savedValueOrUndefined, type Read } from '../base/runtime/saved.ts';
import { SerialQueue } from '../shared/serial-queue.ts';

export interface NewInvite {
  /** Hex. */
  readonly inviteId: string;
  readonly secret: Uint8Array;
  /** Unix time in milliseconds. */
  readonly expiresAt: number;
}

const time = v.nullish(v.number(), null);
/** `madeFor` restricts the invite to one device. With `null`, any holder may use it. */
const ROW = v.object({
  secret: v.string(),
  madeAt: time,
  expiresAt: v.number(),
  madeFor: v.nullish(v.string(), null),
  usedBy: v.nullable(v.string()),
  usedAt: time,
  tooOldAt: time,
  access: v.exactOptional(accessRoleSchema),
});
type Row = v.InferOutput<typeof ROW>;

/** Also applies to an invite that was issued before access was switched on. */
export const DEFAULT_ACCESS: Access = 'editor';

/** Keeps forgotten invites from filling the store. */
const INVITES_MAX = 1_000;

export class Invites {
  readonly #store: Store;
  readonly #rows: SavedRows<Row>;
  readonly #clock: Pick<Clock, 'wallMs'>;
  readonly #log: Log;
  /** The unreadable invites that were logged. */
  readonly #reported = new Set<string>();
  /** Serializes changes, so that each one reads the result of the previous one. */
  readonly #changes = new SerialQueue();

  constructor(store: Store, clock: Pick<Clock, 'wallMs'>, log: Log) {
    this.#log = log;
    this.#store = store;
    this.#rows = savedRows(store, 'invite/', { schema: ROW });
    this.#clock = clock;
  }

  /**
   * @param madeFor The only device that may use the invite.
   * @param access Omit it while access is off.
   * @throws ApiError `OVERLOADED` if too many invites are open.
   */
  issue(expiresInMs: number, madeFor: MemberId | null = null, access?: Access): Promise<NewInvite> {
    return this.#changes.run(async () => {
      await this.#dropExpired();
      const inviteId = randomBytes(INVITE_ID_BYTES).toHex();
      const secret = new Uint8Array(randomBytes(INVITE_SECRET_BYTES));
      const madeAt = this.#clock.wallMs();
      const expiresAt = madeAt + expiresInMs;
      await this.#rows.put(inviteId, {
        secret: secret.toHex(),
        madeAt,
        expiresAt,
        madeFor,
        usedBy: null,
        usedAt: null,
        tooOldAt: null,
        ...(access && { access }),
      });
      return { inviteId, secret, expiresAt };
    });
  }

  /**
   * Checks the joiner's proof of the secret and durably marks the invite as used. Returns whether the joiner is
   * admitted.
   * @param isKnown True if the joiner is already a member, in which case it cannot retry.
   * @param isRecent Called if the invite is valid. If the joiner's release is too old, the invite stays open and records
   * the attempt.
   */
  redeem(
    inviteId: string,
    proofCheck: (secret: Uint8Array) => boolean,
    joiner: MemberId,
    isKnown = false,
    isRecent: () => boolean = () => true,
  ): Promise<boolean> {
    return this.#changes.run(async () => {
      const row = await this.#find(inviteId);
      if (row === undefined || !isHeldBy(row, joiner, proofCheck)) return false;
      if (row.usedBy === joiner) return !isKnown && isRecent();
      const usedAt = this.#clock.wallMs();
      if (row.usedBy !== null || row.expiresAt <= usedAt) return false;
      const isAdmitted = isRecent();
      await this.#rows.put(inviteId, isAdmitted ? { ...row, usedBy: joiner, usedAt } : { ...row, tooOldAt: usedAt });
      return isAdmitted;
    });
  }

  /** Whether `redeem` would admit a joiner of a recent release now. Changes nothing. */
  async isOpen(
    inviteId: string,
    proofCheck: (secret: Uint8Array) => boolean,
    joiner: MemberId,
    isKnown: boolean,
  ): Promise<boolean> {
    const row = await this.#find(inviteId);
    if (row === undefined || !isHeldBy(row, joiner, proofCheck)) return false;
    return row.usedBy === null ? row.expiresAt > this.#clock.wallMs() : row.usedBy === joiner && !isKnown;
  }

  /** The access that an invite grants if access is on. `undefined` if the invite no longer exists. */
  async readInviteAccess(inviteId: string): Promise<Access | undefined> {
    const row = await this.#find(inviteId);
    return row && (row.access ?? DEFAULT_ACCESS);
  }

  /** Lists open and used invites, newest first. */
  async list(): Promise<readonly InviteRecord[]> {
    const now = this.#clock.wallMs();
    const records = (await this.#all())
      .filter(([, row]) => row.usedBy !== null || row.expiresAt > now)
      .map(([inviteId, { secret: _, madeFor: __, tooOldAt, ...row }]): InviteRecord => ({
        inviteId,
        ...row,
        ...(tooOldAt !== null && { tooOldAt }),
      }));
    return records.sort((a, b) => (b.madeAt ?? 0) - (a.madeAt ?? 0) || (a.inviteId < b.inviteId ? -1 : 1));
  }

  /** Resolves when the invite is gone from the disk. @throws ApiError `NOT_FOUND`, `INVITE_USED`. */
  withdraw(inviteId: string): Promise<void> {
    return this.#changes.run(async () => {
      const row = await this.#find(inviteId);
      if (row === undefined) throw new ApiError('NOT_FOUND', t.phrase('inviteNotFound'));
      if (row.usedBy !== null) throw new ApiError('INVITE_USED', t.phrase('inviteUsed'));
      await this.#rows.remove(inviteId);
    });
  }

  async #find(inviteId: string): Promise<Row | undefined> {
    return this.#rowOf(inviteId, await this.#rows.read(inviteId));
  }

  async #all(): Promise<readonly (readonly [string, Row])[]> {
    return [...(await this.#rows.all())].flatMap(([inviteId, read]) => {
      const row = this.#rowOf(inviteId, read);
      return row === undefined ? [] : [[inviteId, row] as const];
    });
  }

  /** An unreadable invite admits nobody. Its row stays, because a later release may read it. */
  #rowOf(inviteId: string, read: Read<Row>): Row | undefined {
    if ('problem' in read && read.problem !== 'missing' && !this.#reported.has(inviteId)) {
      this.#reported.add(inviteId);
      this.#log('warn', 'An invite cannot be read.', { inviteId });
    }
    return savedValueOrUndefined(read);
  }

  async #dropExpired(): Promise<void> {
    const rows = await this.#all();
    const expired = rows.filter(([, row]) => row.expiresAt <= this.#clock.wallMs());
    if (rows.length - expired.length >= INVITES_MAX)
      throw new ApiError('OVERLOADED', t.phrase('tooManyInvites', { max: String(INVITES_MAX) }));
    if (expired.length > 0) await this.#store.commit(expired.map(([id]) => this.#rows.mutation(id, undefined)));
  }
}

function isHeldBy(row: Row, joiner: MemberId, proofCheck: (secret: Uint8Array) => boolean): boolean {
  return (row.madeFor ?? joiner) === joiner && proofCheck(Uint8Array.fromHex(row.secret));
}
