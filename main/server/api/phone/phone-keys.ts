/**
 * Access keys for phones. A QR code carries a one-time code that is kept in memory for ten minutes and can be exchanged
 * for a key. The phone stores the key; this device stores only its hash. A key expires after 30 days without use.
 */
import { randomBytes, timingSafeEqual } from 'node:crypto';
import * as v from 'valibot';
import { person as personName, storedNameSchema } from '../../../base/formats/schemas.ts';
import type { PhoneChange } from '../../../contract/index.ts';
import { hashSecret } from '../../../shared/noise/phone-protocol.ts';

export const CODE_LIVES_MS = 10 * 60_000;
export const KEY_IDLE_MS = 30 * 24 * 3_600_000;
export const PHONES_MAX = 32;
/** Noise requires 256 bits of entropy in a pre-shared key. */
const SECRET_BYTES = 32;
const ID_BYTES = 8;

const wallMs = v.pipe(v.number(), v.integer(), v.minValue(0));
const phone = v.object({
  phoneId: v.pipe(v.string(), v.regex(/^[0-9a-f]{16}$/)),
  name: storedNameSchema,
  madeAt: wallMs,
  seenAt: wallMs,
  readOnly: v.optional(v.boolean(), false),
  person: v.exactOptional(personName),
  /** The stamp of the last order from an administrator. */
  stamp: v.exactOptional(wallMs),
  /** SHA-256 of its key, hex. `null` if the phone must scan a new code. */
  keyHash: v.nullable(v.pipe(v.string(), v.regex(/^[0-9a-f]{64}$/))),
});
export const phonesForm = v.pipe(v.array(phone), v.maxLength(PHONES_MAX));

/** A phone that has scanned a code. */
export type Phone = v.InferOutput<typeof phone>;

/** A phone that has not scanned its code yet. */
export interface Expected extends Pick<Phone, 'phoneId' | 'name' | 'madeAt' | 'readOnly' | 'person'> {
  readonly codeHash: Uint8Array;
  readonly expiresAt: number;
}

export interface PhoneKey {
  readonly phoneId: string;
  readonly key: string;
}

/** The hash of a phone's code or key. */
export interface SecretHash {
  readonly phoneId: string;
  readonly hash: Uint8Array;
}

export class PhoneKeys {
  readonly #now: () => number;
  #phones: readonly Phone[];
  #expected: readonly Expected[] = [];

  constructor(phones: readonly Phone[], now: () => number) {
    this.#phones = phones;
    this.#now = now;
  }

  /** The phones with unexpired keys. */
  get phones(): readonly Phone[] {
    const since = this.#now() - KEY_IDLE_MS;
    return this.#phones.filter(({ seenAt }) => seenAt > since);
  }

  get expected(): readonly Expected[] {
    return this.#expected.filter(({ expiresAt }) => expiresAt > this.#now());
  }

  get secretHashes(): readonly SecretHash[] {
    return [
      ...this.expected.map(({ phoneId, codeHash }) => ({ phoneId, hash: codeHash })),
      ...this.phones.flatMap(({ phoneId, keyHash }) =>
        keyHash === null ? [] : [{ phoneId, hash: Buffer.from(keyHash, 'hex') }],
      ),
    ];
  }

  get isFull(): boolean {
    return this.phones.length + this.expected.length >= PHONES_MAX;
  }

  expect(name: string, readOnly = false, person: string | null = null): Expected & { readonly code: string } {
    const code = randomBytes(SECRET_BYTES).toString('base64url');
    const madeAt = this.#now();
    const expected = {
      phoneId: randomBytes(ID_BYTES).toString('hex'),
      name,
      madeAt,
      readOnly,
      person,
      codeHash: hashSecret(code),
      expiresAt: madeAt + CODE_LIVES_MS,
    };
    this.#expected = [...this.expected, expected];
    return { ...expected, code };
  }

  /**
   * Exchanges a code for a key, once. The phone replaces those of its name and person that have no key.
   * @returns `undefined` for an unknown or expired code.
   */
  redeem(hash: Uint8Array): PhoneKey | undefined {
    const found = this.expected.find(({ codeHash }) => timingSafeEqual(codeHash, hash));
    if (found === undefined) return undefined;
    const { phoneId, name, madeAt, readOnly, person = null } = found;
    const key = randomBytes(SECRET_BYTES).toString('base64url');
    this.#expected = this.#expected.filter((one) => one !== found);
    const keyHash = hashSecret(key).toHex();
    const others = this.phones.filter(
      (one) => one.keyHash !== null || one.name !== name || (one.person ?? null) !== person,
    );
    this.#phones = [...others, { phoneId, name, madeAt, readOnly, person, seenAt: this.#now(), keyHash }];
    return { phoneId, key };
  }

  find(phoneId: string, key: string): Phone | undefined {
    const found = this.phones.find((one) => one.phoneId === phoneId);
    if (found === undefined || found.keyHash === null) return undefined;
    return timingSafeEqual(Buffer.from(found.keyHash, 'hex'), hashSecret(key)) ? found : undefined;
  }

  has(phoneId: string): boolean {
    return this.phones.some((one) => one.phoneId === phoneId);
  }

  /** Records a use of the key. */
  see(phoneId: string): void {
    this.#phones = this.phones.map((one) => (one.phoneId === phoneId ? { ...one, seenAt: this.#now() } : one));
  }

  personOf(phoneId: string): string | null {
    return this.#phones.find((one) => one.phoneId === phoneId)?.person ?? null;
  }

  /** An unknown phone counts as read-only. */
  isReadOnly(phoneId: string): boolean {
    return this.#phones.find((one) => one.phoneId === phoneId)?.readOnly ?? true;
  }

  /** Returns false if there is no such phone. */
  change(phoneId: string, change: PhoneChange & Pick<Phone, 'stamp'>): boolean {
    this.#phones = this.#phones.map((one) => (one.phoneId === phoneId ? { ...one, ...change } : one));
    this.#expected = this.#expected.map((one) => (one.phoneId === phoneId ? { ...one, ...change } : one));
    return this.#isListed(phoneId);
  }

  /** Returns false if there is no such phone. */
  remove(phoneId: string): boolean {
    const isThere = this.#isListed(phoneId);
    this.#phones = this.#phones.filter((one) => one.phoneId !== phoneId);
    this.#expected = this.#expected.filter((one) => one.phoneId !== phoneId);
    return isThere;
  }

  clear(): void {
    this.#phones = [];
    this.#expected = [];
  }

  #isListed(phoneId: string): boolean {
    return this.has(phoneId) || this.expected.some((one) => one.phoneId === phoneId);
  }
}
