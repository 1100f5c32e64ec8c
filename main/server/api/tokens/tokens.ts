/** Issues, finds and revokes scoped tokens. The data folder has only their hashes. */
import { createHash, randomBytes } from 'node:crypto';
import { setMaxListeners } from 'node:events';
import * as v from 'valibot';
import { openSettings, type SettingsFile } from '../../../base/device/settings-file.ts';
import { noTeam } from '../../../base/engine/call.ts';
import { type Grant, grantOf } from '../../../base/engine/grant.ts';
import { toIso } from '../../../base/engine/outcomes.ts';
import { hexId, storedNameSchema } from '../../../base/formats/schemas.ts';
import type { Scope } from '../../../base/runtime/scope.ts';
import type { DataFiles } from '../../../base/runtime/data-files.ts';
import { ApiError } from '../../../contract/api-error.ts';
import type { NewToken, Params, TokenInfo } from '../../../contract/index.ts';
import { SerialQueue } from '../../../shared/serial-queue.ts';

/** Tells a scoped token from the member's own, and lets secret scanners find it. */
export const TOKEN_PREFIX = 'ringleaf_';
const TOKEN_BYTES = 32;
const ID_BYTES = 8;
const TOKENS_MAX = 256;

const savedToken = v.object({
  id: hexId(2 * ID_BYTES),
  name: storedNameSchema,
  /** Empty for a metrics token. */
  buckets: v.array(v.string()),
  write: v.boolean(),
  createdAt: v.number(),
  /** The membership that issued the token. */
  issuer: v.string(),
  /** SHA-256. Tokens are random, so they need no salt. */
  hash: hexId(64),
});
const savedTokens = v.object({ version: v.literal(1), tokens: v.array(savedToken) });

export type TokensFile = SettingsFile<v.InferOutput<typeof savedTokens>>;

export interface Bearer {
  readonly grant: Grant | 'metrics';
  /** Aborts when the token is revoked. */
  readonly signal: AbortSignal;
}

interface Entry {
  readonly saved: v.InferOutput<typeof savedToken>;
  readonly grant: Bearer['grant'];
  readonly revocation: AbortController;
}

export interface TokensInit {
  readonly file: TokensFile;
  /** Identifies this device's membership of its team. `undefined` without a team, and after a removal. */
  readonly issuer: () => string | undefined;
}

export function openTokensFile(files: DataFiles): Promise<TokensFile> {
  return openSettings(files, 'tokens.json', savedTokens);
}

export class Tokens {
  readonly #scope: Scope;
  readonly #init: TokensInit;
  readonly #changes = new SerialQueue();
  /** By hash. A revoked token stays until the file is without it, so that a failed revocation can be repeated. */
  #entries: ReadonlyMap<string, Entry>;

  constructor(scope: Scope, init: TokensInit) {
    this.#scope = scope;
    this.#init = init;
    this.#entries = byHash((init.file.value?.tokens ?? []).map(entryOf));
    scope.onStop(async () => void (await this.#changes.settled()));
  }

  /** @throws ApiError `UNAUTHORIZED`. */
  authenticate(token: string): Bearer {
    const entry = this.#entries.get(hashOf(token)) ?? this.#entries.get(oldMetricsHashOf(token));
    if (entry === undefined || entry.revocation.signal.aborted)
      throw new ApiError('UNAUTHORIZED', 'This scoped token is unknown or was revoked.');
    return { grant: entry.grant, signal: entry.revocation.signal };
  }

  list(): readonly TokenInfo[] {
    return [...this.#entries.values()].map(({ saved: { id, name, buckets, write, createdAt }, grant }) => ({
      id,
      name,
      buckets,
      write,
      createdAt: toIso(createdAt),
      ...(grant === 'metrics' && { metrics: true }),
    }));
  }

  /** @throws ApiError `NO_TEAM`, `BAD_REQUEST`. */
  create({ name, buckets = [], write = false }: Params<'createToken'>): Promise<NewToken> {
    return this.#changes.run(async () => {
      const issuer = this.#init.issuer();
      if (issuer === undefined) throw noTeam();
      if (this.#entries.size >= TOKENS_MAX)
        throw new ApiError('BAD_REQUEST', `This device has ${TOKENS_MAX} tokens already; revoke one first.`);
      const id = randomBytes(ID_BYTES).toString('hex');
      const token = TOKEN_PREFIX + randomBytes(TOKEN_BYTES).toString('hex');
      const createdAt = this.#scope.clock.wallMs();
      const saved = { id, name, buckets: [...new Set(buckets)], write, createdAt, issuer, hash: hashOf(token) };
      await this.#save([...this.#entries.values(), entryOf(saved)]);
      return { id, token };
    });
  }

  /** @throws ApiError `NOT_FOUND`. */
  async revoke(id: string): Promise<void> {
    if (!(await this.#revokeAll((saved) => saved.id === id)))
      throw new ApiError('NOT_FOUND', 'There is no token with this id.');
  }

  /** Revokes the tokens of a membership that has ended, so that they do not return if the device joins again. */
  async revokeOrphans(): Promise<void> {
    const issuer = this.#init.issuer();
    await this.#revokeAll((saved) => saved.issuer !== issuer).catch((error: unknown) =>
      this.#scope.log('warn', 'The tokens of the former team could not be deleted.', { err: error }),
    );
  }

  /** Returns false if no token matches. */
  #revokeAll(matches: (saved: Entry['saved']) => boolean): Promise<boolean> {
    return this.#changes.run(async () => {
      const entries = [...this.#entries.values()];
      const revoked = entries.filter(({ saved }) => matches(saved));
      for (const { revocation } of revoked) revocation.abort();
      if (revoked.length > 0) await this.#save(entries.filter(({ revocation }) => !revocation.signal.aborted));
      return revoked.length > 0;
    });
  }

  async #save(entries: readonly Entry[]): Promise<void> {
    await this.#init.file.write({ version: 1, tokens: entries.map(({ saved }) => saved) });
    this.#entries = byHash(entries);
  }
}

function entryOf(saved: Entry['saved']): Entry {
  const revocation = new AbortController();
  // Each open request listens.
  setMaxListeners(0, revocation.signal);
  return { saved, grant: saved.buckets.length === 0 ? 'metrics' : grantOf(saved.buckets, saved.write), revocation };
}

function byHash(entries: readonly Entry[]): ReadonlyMap<string, Entry> {
  return new Map(entries.map((entry) => [entry.saved.hash, entry]));
}

/** The hash of a metrics token from before 0.11. It cannot be converted, because the token is not stored. */
function oldMetricsHashOf(token: string): string {
  return hashOf(`metrics ${token}`);
}

function hashOf(token: string): string {
  return createHash('sha256').update(token).digest('hex');
}
