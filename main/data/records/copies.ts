/** Counts the copies of several keys in one call, for the rows of a list. Every holder of each key is queried. */
import { expectWithRetry } from '../../base/engine/backoff.ts';
import type { Engine } from '../../base/engine/engine.ts';
import type { KeyCopies } from '../../contract/index.ts';
import { unlessRefused } from '../../base/engine/outcomes.ts';
import { mapLimit } from '../../shared/each-limit.ts';

/** In a large team one screen of rows causes thousands of requests, which must not delay reads and writes. */
const AT_ONCE = 8;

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
