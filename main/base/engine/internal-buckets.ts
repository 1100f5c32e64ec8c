/** Sets up and guards the buckets of `INTERNAL_BUCKETS`. */
import { type Command, INTERNAL_SETTINGS, type Outcome } from '../../../p2p/index.ts';
import type { Access } from '../../contract/index.ts';
import { INTERNAL_BUCKETS, internalBucket, type InternalBucketName } from '../formats/internal-buckets.ts';
import { expectWithRetry } from './backoff.ts';
import type { Engine } from './engine.ts';

/** Whether the bucket has settings, whatever they are. Until then, the team has not used its feature. */
export function isSetUp(engine: Pick<Engine, 'bucketSettings'>, bucket: InternalBucketName): boolean {
  return engine.bucketSettings(bucket) !== INTERNAL_SETTINGS;
}

/** Gives the bucket its first settings. Call this before a write. */
export async function setUp(
  engine: Pick<Engine, 'execute' | 'clock' | 'bucketSettings'>,
  bucket: InternalBucketName,
): Promise<void> {
  if (isSetUp(engine, bucket)) return;
  const { settings } = INTERNAL_BUCKETS[bucket];
  await expectWithRetry(engine, { kind: 'import-bucket', bucket, settings, dryRun: false }, 'bucket-imported');
}

/** A call that writes to an internal bucket needs the access of that bucket, and is refused before it starts a job. */
export function accessFor(needs: Access, params: unknown): Access {
  if (needs !== 'editor' || typeof params !== 'object' || params === null || !('bucket' in params)) return needs;
  return typeof params.bucket === 'string' ? (internalBucket(params.bucket)?.needs ?? needs) : needs;
}

/** Lets only an administrator change the buckets that need one, by whichever call or job. */
export function guardBuckets(command: Command, next: Engine): Promise<Outcome> {
  const bucket = 'bucket' in command ? internalBucket(command.bucket ?? '') : undefined;
  return bucket?.needs === 'admin' && next.standing().access !== 'admin'
    ? refuseChanges(next, command, bucket.holds)
    : next.execute(command);
}

async function refuseChanges(engine: Engine, command: Command, holds: string): Promise<Outcome> {
  const refusal = { kind: 'forbidden', message: `Only an admin can change ${holds}.` } as const;
  if (command.kind === 'put' || command.kind === 'set-bucket') return refusal;
  if (command.kind !== 'import' && command.kind !== 'import-bucket') return engine.execute(command);
  // An editor may restore a backup whose lines change nothing here.
  const plan = await engine.execute({ ...command, dryRun: true });
  const isChange = plan.kind === 'imported' ? plan.written > 0 : plan.kind === 'bucket-imported' && plan.isTaken;
  return isChange ? refusal : plan;
}
