/** Finds the copies of one key, or counts those of the rows of a list. Every holder of each key is queried. */
import { quorumSize } from '../../../p2p/index.ts';
import { expectWithRetry } from '../../base/engine/backoff.ts';
import type { Engine } from '../../base/engine/engine.ts';
import type { KeyCopies, Params, Placement } from '../../contract/index.ts';
import { execute, toIso, unlessRefused } from '../../base/engine/outcomes.ts';
import { mapLimit } from '../../shared/each-limit.ts';

/** In a large team one screen of rows causes thousands of requests, which must not delay reads and writes. */
const AT_ONCE = 8;

export async function readPlacement(engine: Engine, { vectors, ...name }: Params<'placement'>): Promise<Placement> {
  const placed = await execute(engine, { kind: 'placement', ...name, withVectors: vectors === true }, 'placed');
  const { partition, position, primaries, fallbacks, holders, dots, silent, hereOnly, causality } = placed;
  const brief = { partition, position, primaries, fallbacks, holders, dots, silent, ...(hereOnly && { hereOnly }) };
  if (causality === undefined) return brief;
  const versions = causality.versions.map((version) => ({ ...version, writtenAt: toIso(version.writtenAt) }));
  const { r, w } = engine.bucketSettings(name.bucket);
  const n = primaries.length;
  return { ...brief, ...causality, versions, quorum: { n, r: quorumSize(r, n), w: quorumSize(w, n) } };
}

/** Omits keys whose placement cannot be queried. */
export async function readCopies(
  engine: Pick<Engine, 'execute' | 'clock'>,
  bucket: string,
  keys: readonly string[],
): Promise<readonly KeyCopies[]> {
  const counted = await mapLimit(keys, AT_ONCE, (key) => unlessRefused(countCopies(engine, bucket, key)));
  return counted.filter((one) => one !== undefined);
}

async function countCopies(engine: Pick<Engine, 'execute' | 'clock'>, bucket: string, key: string): Promise<KeyCopies> {
  const placed = await expectWithRetry(engine, { kind: 'placement', bucket, key }, 'placed');
  const { primaries, holders, dots, silent } = placed;
  const answered = new Set(holders.map(({ member }) => member));
  return {
    key,
    held:
      dots.length === 0
        ? 0
        : holders.filter((holder) => holder.durable && dots.every((dot) => holder.dots.includes(dot))).length,
    wanted: primaries.length,
    unknown: primaries.filter((member) => !answered.has(member) && silent.includes(member)).length,
  };
}
