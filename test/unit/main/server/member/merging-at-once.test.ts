// @tier ci, portable
/** Members of a simulated team merge the same key concurrently. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { AutoMerge } from '../../../../../main/data/records/auto-merge.ts';
import { DEFAULT_SETTINGS, type BucketSettings, type Command, type Outcome } from '../../../../../p2p/index.ts';
import { QUIET, type SimOptions } from '../../../../sim/plans/options.ts';
import { Simulator, UNWATCHED } from '../../../../sim/world/simulator.ts';
import { systemClock } from '../../../../../main/base/runtime/clock.ts';
import { KeyOrder } from '../../../../../main/base/engine/key-order.ts';
import { openKeys } from '../../../../../main/base/engine/keys.ts';
import { testScope, VirtualClock } from '../../../../virtual-time.ts';

const MEMBERS = ['ada', 'ben', 'cleo'] as const;
const NAME = { bucket: 'b', key: 'k' };
const SETTINGS: BucketSettings = { ...DEFAULT_SETTINGS, merging: 'auto' };
const BASE = 'a\n\nb\n\nc\n';

type Ask = (member: string, command: Command) => Promise<Outcome>;

function team(seed: number): { readonly ask: Ask; readonly run: (ms: number) => Promise<void> } {
  const options: SimOptions = { ...QUIET, seed, buckets: [{ name: 'b', settings: SETTINGS }] };
  const sim = new Simulator(options, UNWATCHED);
  sim.startAll();
  sim.run(5_000);
  return {
    ask: (member, command) =>
      new Promise((resolve) =>
        sim.member(member).execute(command, (outcome) => resolve(outcome ?? assert.fail('the member crashed'))),
      ),
    run: async (ms) => {
      for (let passed = 0; passed < ms; passed += 1) {
        sim.run(1);
        await new Promise((resolve) => setImmediate(resolve));
      }
    },
  };
}

const put = (value: string, context?: string): Command => ({
  kind: 'put',
  ...NAME,
  value: Buffer.from(value),
  contentType: 'text/markdown',
  w: 'all',
  ...(context !== undefined && { context }),
});

test('members that merge at once make one value', async () => {
  for (const seed of [1, 2, 3, 4]) {
    const { ask, run } = team(seed);
    const based = ask('ada', put(BASE));
    await run(100);
    const base = await based;
    assert.ok(base.kind === 'written');
    for (const [at, member] of MEMBERS.entries())
      void ask(member, put(BASE.replace('abc'.charAt(at), 'ABC'.charAt(at)), base.context));
    await run(200);

    const scope = testScope(new VirtualClock());
    const mergers = MEMBERS.map(
      (self) =>
        new AutoMerge(scope, {
          self,
          moves: openKeys({
            clock: systemClock,
            keyOrder: new KeyOrder(),
            execute: (command) => ask(self, command),
            bucketSettings: () => SETTINGS,
          }),
          engine: {
            execute: (command) => ask(self, command),
            onConflict: () => () => undefined,
            bucketSettings: () => SETTINGS,
            ownersOf: () => MEMBERS,
          },
        }),
    );
    const merging = Promise.all(mergers.map((merger) => merger.merge(NAME)));
    await run(400);
    assert.deepEqual(await merging, [true, true, true]);
    await scope.stop();
    assert.deepEqual(scope.warnings, []);

    for (const member of MEMBERS) {
      const reading = ask(member, { kind: 'get', ...NAME });
      const listing = ask(member, { kind: 'conflicts', limit: 10 });
      await run(200);
      const [read, listed] = await Promise.all([reading, listing]);
      assert.deepEqual(
        read.kind === 'read' && read.siblings.map(({ value, origin }) => [String(Buffer.from(value ?? [])), origin]),
        [['A\n\nB\n\nC\n', 'merged']],
      );
      assert.deepEqual(listed.kind === 'conflicts' && listed.entries, []);
    }
  }
});
