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
import { ApiError } from '../contract/api-error.ts';
import type { Access } from '../contract/index.ts';
import { INVITE_ID_BYTES, INVITE_SECRET_BYTES } from '../../p2p/libp2p/joining/invite.ts';
import type { InviteRecord } from '../base/engine/outcomes.ts';
import { access as accessSchema } from '../base/formats/schemas.ts';
import { t } from '../shared/messages/membership.ts';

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
  access: v.exactOptional(accessSchema),
});
type Row = v.InferOutput<typeof ROW>;

/** Also applies to an invite that was issued before access was switched on. */
export const DEFAULT_ACCESS: Access = 'editor';

const ROWS = 'invite/';

/** Keeps forgotten invites from filling the store. */
const INVITES_MAX = 1_000;

export class Invites {
  readonly #store: Store;
  readonly #wallMs: () => number;
  /** Serializes changes, so that each one reads the result of the previous one. */
  #changing: Promise<unknown> = Promise.resolve();

  constructor(store: Store, wallMs: () => number) {
    this.#store = store;
    this.#wallMs = wallMs;
  }

  /**
   * @param madeFor The only device that may use the invite.
   * @param access Omit it while access is off.
   * @throws ApiError `OVERLOADED` if too many invites are open.
   */
  issue(expiresInMs: number, madeFor: MemberId | null = null, access?: Access): Promise<NewInvite> {
    return this.#inTurn(async () => {
      await this.#dropExpired();
      const inviteId = toHex(randomBytes(INVITE_ID_BYTES));
      const secret = new Uint8Array(randomBytes(INVITE_SECRET_BYTES));
      const madeAt = this.#wallMs();
      const expiresAt = madeAt + expiresInMs;
      await this.#keep(nameOf(inviteId), {
        secret: toHex(secret),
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
    return this.#inTurn(async () => {
      const name = nameOf(inviteId);
      const row = await this.#find(name);
      if (row === undefined || !isHeldBy(row, joiner, proofCheck)) return false;
      if (row.usedBy === joiner) return !isKnown && isRecent();
      const usedAt = this.#wallMs();
      if (row.usedBy !== null || row.expiresAt <= usedAt) return false;
      const isAdmitted = isRecent();
      await this.#keep(name, isAdmitted ? { ...row, usedBy: joiner, usedAt } : { ...row, tooOldAt: usedAt });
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
    const row = await this.#find(nameOf(inviteId));
    if (row === undefined || !isHeldBy(row, joiner, proofCheck)) return false;
    return row.usedBy === null ? row.expiresAt > this.#wallMs() : row.usedBy === joiner && !isKnown;
  }

  /** The access that an invite grants if access is on. `undefined` if the invite no longer exists. */
  async accessOf(inviteId: string): Promise<Access | undefined> {
    const row = await this.#find(nameOf(inviteId));
    return row && (row.access ?? DEFAULT_ACCESS);
  }

  /** Lists open and used invites, newest first. */
  async list(): Promise<readonly InviteRecord[]> {
    const now = this.#wallMs();
    const records = (await this.#store.meta(ROWS)).flatMap(({ name, bytes }): readonly InviteRecord[] => {
      const row = decodeRow(bytes);
      if (row === undefined || (row.usedBy === null && row.expiresAt <= now)) return [];
      const { madeAt, expiresAt, usedBy, usedAt, tooOldAt, access } = row;
      return [
        {
          inviteId: name.slice(ROWS.length),
          madeAt,
          expiresAt,
          usedBy,
          usedAt,
          ...(tooOldAt !== null && { tooOldAt }),
          ...(access && { access }),
        },
      ];
    });
    return records.sort((a, b) => (b.madeAt ?? 0) - (a.madeAt ?? 0) || (a.inviteId < b.inviteId ? -1 : 1));
  }

  /** Resolves when the invite is gone from the disk. @throws ApiError `NOT_FOUND`, `INVITE_USED`. */
  withdraw(inviteId: string): Promise<void> {
    return this.#inTurn(async () => {
      const name = nameOf(inviteId);
      const row = await this.#find(name);
      if (row === undefined) throw new ApiError('NOT_FOUND', t.phrase('inviteNotFound'));
      if (row.usedBy !== null) throw new ApiError('INVITE_USED', t.phrase('inviteUsed'));
      await this.#store.commit([{ kind: 'meta', name, bytes: undefined }]);
    });
  }

  #inTurn<T>(change: () => Promise<T>): Promise<T> {
    const done = this.#changing.then(change);
    this.#changing = done.catch(() => undefined);
    return done;
  }

  async #find(name: string): Promise<Row | undefined> {
    const rows = await this.#store.meta(name);
    const found = rows.find((row) => row.name === name);
    return found === undefined ? undefined : decodeRow(found.bytes);
  }

  async #keep(name: string, row: Row): Promise<void> {
    await this.#store.commit([{ kind: 'meta', name, bytes: Buffer.from(JSON.stringify(row)) }]);
  }

  async #dropExpired(): Promise<void> {
    const rows = await this.#store.meta(ROWS);
    const expired = rows.filter(({ bytes }) => (decodeRow(bytes)?.expiresAt ?? 0) <= this.#wallMs());
    if (rows.length - expired.length >= INVITES_MAX)
      throw new ApiError('OVERLOADED', t.phrase('tooManyInvites', { max: String(INVITES_MAX) }));
    if (expired.length === 0) return;
    await this.#store.commit(expired.map(({ name }) => ({ kind: 'meta', name, bytes: undefined })));
  }
}

function isHeldBy(row: Row, joiner: MemberId, proofCheck: (secret: Uint8Array) => boolean): boolean {
  return (row.madeFor ?? joiner) === joiner && proofCheck(new Uint8Array(Buffer.from(row.secret, 'hex')));
}

function decodeRow(bytes: Uint8Array): Row | undefined {
  const row = v.safeParse(ROW, JSON.parse(Buffer.from(bytes).toString('utf8')));
  return row.success ? row.output : undefined;
}

function nameOf(inviteId: string): string {
  return ROWS + inviteId;
}

function toHex(bytes: Uint8Array): string {
  return Buffer.from(bytes).toString('hex');
}
