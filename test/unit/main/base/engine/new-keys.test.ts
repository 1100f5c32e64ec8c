import assert from 'node:assert/strict';
import { test } from 'node:test';
import { NewKeys } from '../../../../../main/base/engine/new-keys.ts';
import type { Engine } from '../../../../../main/base/engine/engine.ts';
import type { Command, IndexEntry, ListOutcome } from '../../../../../p2p/index.ts';

/** A team with these keys that counts its listings. */
function holding(
  keys: readonly string[],
  change: Partial<ListOutcome> = {},
): { readonly newKeys: NewKeys; readonly clock: { nowMs: number; looks: number } } {
  const clock = { nowMs: 1, looks: 0 };
  const execute = (command: Command): Promise<ListOutcome> => {
    assert.ok(command.kind === 'list' && command.withDeleted === true && command.isThorough === true);
    clock.looks += 1;
    const behind = keys.filter((key) => key > (command.after ?? ''));
    const page = behind.slice(0, command.limit);
    const entries = page.map((key): IndexEntry => ({
      key,
      live: 1,
      siblings: 1,
      contentType: '',
      size: 1,
      writtenBy: '',
      writtenAt: 0,
      hash: new Uint8Array(8),
    }));
    return Promise.resolve({
      kind: 'listed',
      entries,
      next: behind.length > page.length ? page.at(-1) : undefined,
      partial: [],
      ...change,
    });
  };
  return {
    newKeys: new NewKeys({ clock: { nowMs: () => clock.nowMs }, execute } as unknown as Engine, () => undefined),
    clock,
  };
}

const wave = (from: number, count = 16): { readonly bucket: string; readonly key: string }[] =>
  Array.from({ length: count }, (_, index) => ({ bucket: 'b', key: `k${String(from + index).padStart(4, '0')}` }));

const told = async (newKeys: NewKeys, names: ReturnType<typeof wave>): Promise<readonly string[]> =>
  [...(await newKeys.among(names))].map(({ key }) => key);

test('one listing identifies many new keys', async () => {
  const { newKeys, clock } = holding(['a', 'k0003', 'k0020', 'z']);
  const [first, second] = [wave(0), wave(16)];
  assert.deepEqual(
    await told(newKeys, first),
    first.map(({ key }) => key).filter((key) => key !== 'k0003'),
  );
  assert.deepEqual(
    await told(newKeys, second),
    second.map(({ key }) => key).filter((key) => key !== 'k0020'),
  );
  assert.equal(clock.looks, 1);
  clock.nowMs += 60_000;
  assert.equal((await newKeys.among(wave(100))).size, 16);
  assert.equal(clock.looks, 2);
});

test('a key is reported new once, and only within the listed range', async () => {
  const { newKeys } = holding(Array.from({ length: 500 }, (_, index) => `k0030${index + 100}`));
  assert.equal((await newKeys.among(wave(0))).size, 16);
  assert.deepEqual(
    await told(newKeys, wave(14, 10)),
    wave(16, 8).map(({ key }) => key),
  );
  assert.deepEqual(
    await told(newKeys, wave(24, 12)),
    wave(24, 7).map(({ key }) => key),
  );
});

test('an incomplete listing identifies no new keys', async () => {
  for (const change of [{ partial: [1] }, { isMaybeStale: true }]) {
    const { newKeys, clock } = holding([], change);
    assert.equal((await newKeys.among(wave(0))).size, 0);
    assert.equal((await newKeys.among(wave(16))).size, 0);
    assert.equal(clock.looks, 1);
  }
});
