/** Telling the rename of a kept folder from other moves. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Choices } from '../../../../../main/data/files/local/choices.ts';
import { Renames } from '../../../../../main/data/files/local/renames.ts';
import { MOVED_TYPE } from '../../../../../main/base/formats/values.ts';
import type { Command, Outcome } from '../../../../../p2p/index.ts';
import { VirtualClock } from '../../../../virtual-time.ts';

/** Keeps `old/`, moves `old/a` to `new/a` at time 5, and returns the kept prefixes. @param others Other live keys, with their times. */
async function keptAfterMove(others: Readonly<Record<string, number>>): Promise<readonly unknown[]> {
  const row = { live: 1, siblings: 1, contentType: 'a/b', size: 1, writtenBy: 'm', hash: new Uint8Array() };
  const rows = [
    { ...row, key: 'old/a', live: 0, contentType: MOVED_TYPE, writtenAt: 5 },
    ...Object.entries({ 'new/a': 4, ...others }).map(([key, writtenAt]) => ({ ...row, key, writtenAt })),
  ];
  const execute = (command: Command): Promise<Outcome> => {
    assert.ok(command.kind === 'list');
    const entries = rows.filter(({ key }) => key.startsWith(command.prefix));
    return Promise.resolve({ kind: 'listed', entries, next: undefined, partial: [] });
  };
  const choices = await Choices.open({ meta: () => Promise.resolve([]), commit: () => Promise.resolve() });
  await choices.set({ bucket: 'b', prefix: 'old/' }, true);
  const clock = new VirtualClock();
  const renames = new Renames({ clock, execute }, choices);
  const to = { bucket: 'b', key: 'new/a' };
  renames.moved({ bucket: 'b', key: 'old/a' }, to);
  await renames.settle();
  assert.ok(renames.holds(to) || choices.keptAs(to) !== null, 'the file is not evicted while the rename may go on');
  await clock.advance(120_000);
  await renames.settle();
  assert.equal(renames.holds(to), false);
  return choices.places.map((place) => 'prefix' in place && place.prefix);
}

test('a kept folder follows only if all of it has moved to a new folder', async () => {
  assert.deepEqual(await keptAfterMove({}), ['new/']);
  assert.deepEqual(await keptAfterMove({ 'new/added later': 9 }), ['new/']);
  assert.deepEqual(await keptAfterMove({ 'old/b': 1 }), ['old/']);
  assert.deepEqual(await keptAfterMove({ 'new/older': 1 }), ['old/']);
});
