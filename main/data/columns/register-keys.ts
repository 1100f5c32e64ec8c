/**
 * Keys whose value is a set of registers. A read joins the key's siblings, and a write replaces the siblings that it
 * joined, so a conflict never reaches a user.
 */
import { createHash, randomUUID } from 'node:crypto';
import { DEFAULT_SETTINGS, type BucketSettings, type ReadOutcome } from '../../../p2p/index.ts';
import type { KeyName } from '../../contract/index.ts';
import { isReader } from '../../base/engine/access.ts';
import { expectWithRetry } from '../../base/engine/backoff.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { BulkAccess } from '../../base/engine/offline-fallback.ts';
import type { Scope } from '../../base/runtime/scope.ts';
import { hasCode } from '../../shared/reads.ts';
import { decode, encode, join, type Registers, withUnseenDeclarations } from './registers.ts';

export type RegisterEngine = Pick<Engine, 'execute' | 'clock' | 'keyOrder'>;

export interface Access {
  /** Uses a quorum if one is reachable. By default, only this device is waited for. */
  readonly withQuorum?: boolean;
}

/** With `merging: 'people'`, older releases leave siblings alone instead of merging them as text. */
export const REGISTER_SETTINGS: BucketSettings = { ...DEFAULT_SETTINGS, n: 'all', w: 2, merging: 'people' };

interface Stored {
  readonly registers: Registers;
  readonly context: string;
  readonly siblings: ReadOutcome['siblings'];
  readonly hasLaterFormat: boolean;
}

export async function readRegisters(engine: RegisterEngine, name: KeyName, access: Access = {}): Promise<Stored> {
  const read =
    access.withQuorum === true
      ? new BulkAccess(engine, true).read(name)
      : expectWithRetry(engine, { kind: 'get', ...name, r: 'one', isHere: true, acceptsMiss: true }, 'read');
  const { siblings, context } = await read.catch(async (error: unknown) => {
    if (!hasCode(error, 'QUORUM_UNREACHABLE')) throw error;
    // Until its first write sets it up, the bucket has the default owners, which may all be offline.
    const { configured } = await expectWithRetry(engine, { kind: 'buckets' }, 'buckets');
    if (configured.some(({ bucket }) => bucket === name.bucket)) throw error;
    return { siblings: [], context: '' };
  });
  const versions = siblings.map(({ value }) => value && decode(Buffer.from(value).toString()));
  const registers = withUnseenDeclarations(join(versions.filter((version) => typeof version === 'object')));
  return { registers, context, siblings, hasLaterFormat: versions.includes('later') };
}

export async function setUpRegisters(engine: RegisterEngine, bucket: string): Promise<void> {
  const setUp = { bucket, settings: REGISTER_SETTINGS, dryRun: false };
  await expectWithRetry(engine, { kind: 'import-bucket', ...setUp }, 'bucket-imported');
}

/** Sets up the bucket, and replaces what `context` covers. Call this and the preceding read within `keyOrder`. */
export async function writeRegisters(
  engine: RegisterEngine,
  update: KeyName & { readonly text: string; readonly context: string },
  access: Access = {},
): Promise<void> {
  await setUpRegisters(engine, update.bucket);
  await write(engine, { ...update, writeId: randomUUID() }, access);
}

/** Joins siblings as soon as they meet, because older releases would ask their users to choose one. */
export function keepRegistersJoined(
  scope: Scope,
  engine: RegisterEngine & Pick<Engine, 'onConflict' | 'standing'>,
  bucket: string,
): void {
  const unsubscribe = engine.onConflict((name) => {
    if (name.bucket !== bucket || isReader(engine)) return;
    joinSiblings(engine, { bucket, key: name.key }).catch((error: unknown) =>
      scope.log('warn', 'Registers could not be merged.', { bucket, err: error }),
    );
  });
  scope.onStop(unsubscribe);
}

/** Members that do this simultaneously make the same write. */
function joinSiblings(engine: RegisterEngine, name: KeyName): Promise<void> {
  return engine.keyOrder.run(name, async () => {
    const { registers, siblings, context, hasLaterFormat } = await readRegisters(engine, name);
    if (siblings.length < 2 || hasLaterFormat) return;
    const text = encode(registers);
    const dots = siblings.map(({ dot }) => dot).sort();
    const writeId = createHash('sha256').update(`${dots.join()}\0${text}`).digest('base64url');
    await write(engine, { ...name, text, context, writeId }, {});
  });
}

async function write(
  engine: RegisterEngine,
  { text, context, ...rest }: KeyName & { readonly text: string; readonly context: string; readonly writeId: string },
  { withQuorum = false }: Access,
): Promise<void> {
  const put = {
    ...rest,
    value: Buffer.from(text),
    contentType: 'application/json',
    ...(context !== '' && { context }),
  };
  if (withQuorum) await new BulkAccess(engine, true).write(put);
  else await expectWithRetry(engine, { kind: 'put', ...put, w: 'any' }, 'written');
}
