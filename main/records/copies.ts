/** How many copies records have, for the rows of a list: each holder is asked, in one question of the window. */
import { Turns } from '../files/turns.ts';
import type { Engine } from '../engine/engine.ts';
import { expect } from '../engine/answers.ts';
import { ApiError } from '../contract/api-error.ts';
import type { KeyCopies } from '../contract/index.ts';
import { executePatiently } from '../engine/backoff.ts';

/** A screen of rows in a large team is thousands of questions to others, and people's own come first. */
const AT_ONCE = 8;

/** One that nobody can tell of is left out. */
export async function readCopies(
  engine: Pick<Engine, 'execute'>,
  bucket: string,
  keys: readonly string[],
): Promise<readonly KeyCopies[]> {
  const turns = new Turns(AT_ONCE);
  const counted = await Promise.all(keys.map((key) => turns.take(() => countCopies(engine, bucket, key))));
  return counted.filter((one) => one !== undefined);
}

async function countCopies(
  engine: Pick<Engine, 'execute'>,
  bucket: string,
  key: string,
): Promise<KeyCopies | undefined> {
  try {
    const { primaries, holders, dots, silent } = expect(
      await executePatiently(engine, { kind: 'placement', bucket, key }),
      'placed',
    );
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
  } catch (error) {
    if (error instanceof ApiError) return undefined;
    throw error;
  }
}
