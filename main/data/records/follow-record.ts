/** Lets a window find a record again after its key has changed or was reused. */
import { contextOfToken } from '../../../p2p/index.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { toReadResult, whoIn } from '../../base/engine/outcomes.ts';
import { openKeys } from '../../base/engine/keys.ts';
import type { Params, Result } from '../../contract/index.ts';
import { isLive } from '../../base/formats/versions.ts';
import { locate } from '../moves/index.ts';

export async function followRecord(
  engine: Engine,
  { bucket, key, context }: Params<'followRecord'>,
): Promise<Result<'followRecord'>> {
  const located = await locate(openKeys(engine), { bucket, key, context: contextOfToken(bucket, key, context) });
  if (located.state !== 'live') return {};
  const { name, read, siblings } = located;
  if (read.siblings.some((one) => isLive(one) && !siblings.includes(one))) return {};
  return { found: { name: { bucket: name.bucket, key: name.key }, read: toReadResult(read, whoIn(engine)) } };
}
