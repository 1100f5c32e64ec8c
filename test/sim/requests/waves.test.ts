/** SC-175, SC-202 to SC-204, AC-27: how many keys of a batch start together, and what bounds them. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { DEFAULT_CONFIG } from '../../../p2p/config.ts';
import { GROUPED_BYTES_MAX } from '../../../p2p/replica/replica.ts';
import { gets, keysIn, LargeTeam, type Put, puts, shown } from './large-team.ts';

const WAVE = 128;
const SMALL_WAVES = { config: { exchangeIntervalMs: 3_600_000, batchKeysAtOnce: WAVE } };

interface Waves {
  /** How many keys started at each instant. */
  readonly starts: Map<number, number>;
  running: number;
  peak: number;
}

/** Watches the keys of the batches that ada receives during `work`. */
function watchWaves(team: LargeTeam, work: (waves: Waves) => void): Waves {
  const waves: Waves = { starts: new Map(), running: 0, peak: 0 };
  const { batches } = team.node('ada').requests.clients;
  const add = batches.add.bind(batches);
  batches.add = (batch) =>
    add({
      ...batch,
      start: (command, respond) => {
        waves.starts.set(team.queue.nowMs, (waves.starts.get(team.queue.nowMs) ?? 0) + 1);
        waves.peak = Math.max(waves.peak, (waves.running += 1));
        batch.start(command, (outcome) => {
          waves.running -= 1;
          respond(outcome);
        });
      },
    });
  work(waves);
  batches.add = add;
  return waves;
}

/** Writes one wave, which measures the rate, and watches a batch of three more. */
function wavesOfPuts(team: LargeTeam, how: Partial<Put> = {}): Waves {
  team.write('ada', puts(team.newKeys(WAVE), how));
  return watchWaves(team, () => team.write('ada', puts(team.newKeys(3 * WAVE), how)));
}

test('SC-202 a batch starts in whole waves, although its keys are answered one by one', () => {
  const team = new LargeTeam(7, SMALL_WAVES);
  const { starts } = watchWaves(team, () => team.write('ada', puts(team.newKeys(4 * WAVE))));
  const sizes = [...starts.values()];
  assert.ok(sizes.length > 1 && sizes.slice(0, -1).every((size) => size >= WAVE / 2), sizes.join());
});

// @tier ci, portable
test('SC-203 waves of small, quick puts grow in a large team, but not among three', () => {
  assert.equal(wavesOfPuts(new LargeTeam(7, SMALL_WAVES)).peak, 3 * WAVE);
  assert.equal(wavesOfPuts(new LargeTeam(3, SMALL_WAVES)).peak, WAVE);
});

const STEADY: Readonly<Record<string, (team: LargeTeam) => Waves>> = {
  'on a slow link': (team) => {
    team.network.shape('ada', { bytesPerSecond: 20_000, delayMs: 10, queueMs: 200 });
    return wavesOfPuts(team);
  },
  'with a short timeout': (team) => wavesOfPuts(team, { timeoutMs: 100 }),
  'with large values': (team) => wavesOfPuts(team, { value: new Uint8Array(GROUPED_BYTES_MAX + 1) }),
};

for (const [situation, watch] of Object.entries(STEADY))
  // @tier ci, portable
  test(`SC-203 waves do not grow ${situation}`, () => assert.equal(watch(new LargeTeam(7, SMALL_WAVES)).peak, WAVE));

// @tier ci, portable
test('caught: waves grow whatever the rate', () => {
  const team = new LargeTeam(7, SMALL_WAVES);
  team.node('ada').requests.clients.batches.sizes.slotsOf = () => 1 / 4;
  assert.ok(STEADY['with a short timeout']!(team).peak > WAVE);
});

// @tier ci, portable
test('SC-175 after quick waves, silent peers hold at most four keys for each slot', () => {
  const team = new LargeTeam(7, SMALL_WAVES);
  team.write('ada', puts(team.newKeys(WAVE)));
  for (const name of team.members.keys()) if (name !== 'ada') team.network.mute(name, 'ada');
  const { peak } = watchWaves(team, () => team.batch('ada', puts(team.newKeys(5 * WAVE), { sloppy: false })));
  assert.ok(peak > WAVE && peak <= 4 * WAVE, `${peak} keys waited`);
});

// @tier ci, portable
test('SC-204 a frozen peer does not hold back later waves, and every request succeeds', async (t) => {
  const team = new LargeTeam(12);
  const stored = team.newKeys(400);
  team.write('cleo', puts(stored));
  team.untilStored(stored);
  const whileFrozen = (work: () => void): Waves => {
    // Ada forwards more puts to ben than to any other member.
    team.until('ben is prompt', () => !team.core('ada').team.slowPeers.has('ben'));
    team.member('ben').freeze();
    const waves = watchWaves(team, work);
    team.member('ben').thaw(false);
    return waves;
  };
  const waves = {
    puts: whileFrozen(() => {
      const outcomes = team.batches([800, 800].map((count) => ['ada', puts(team.newKeys(count))]));
      assert.deepEqual([...new Set(outcomes.map(shown))], ['written']);
    }),
    gets: whileFrozen(() => assert.deepEqual(team.batch('ada', gets(stored)).map(shown), stored)),
  };
  for (const [kind, { starts }] of Object.entries(waves))
    await t.test(`the waves of ${kind} pause at most once, until the peer is known to be slow`, () => {
      const times = [...starts.keys()];
      const pauses = times.slice(1).map((atMs, index) => Math.round(atMs - times[index]!));
      const long = pauses.filter((ms) => ms > DEFAULT_CONFIG.hedgeAfterMs / 2);
      assert.ok(pauses.length > 0 && long.length <= 1, `pauses of ${pauses.join(', ')} ms`);
      assert.ok(Math.max(...pauses) < 1.5 * DEFAULT_CONFIG.hedgeAfterMs, `pauses of ${pauses.join(', ')} ms`);
    });
});

const VALUE_BYTES = 2_000;
const BYTES_MAX = 500;

function checkBound(team: LargeTeam, keys: readonly string[]): void {
  const value = new Uint8Array(VALUE_BYTES);
  team.write('ada', puts(keys, { value }));
  team.untilStored(keys);
  const sent = team.record();
  const outcomes = team.batch('ada', gets(keys, { bytesMax: BYTES_MAX }));
  const read = outcomes.filter((outcome) => outcome.kind === 'read');
  assert.ok(read.length * VALUE_BYTES <= keys.length * BYTES_MAX, `${read.length} values exceed the bound`);
  assert.deepEqual(new Set(outcomes.map(({ kind }) => kind)), new Set(['read', 'too-large']));
  for (const { siblings } of read) assert.equal(siblings[0]?.value?.length, VALUE_BYTES);
  for (const { message } of sent) {
    if (message.kind !== 'read-group-reply') continue;
    const bytes = message.copies.reduce((sum, { object }) => sum + (object?.length ?? 0), 0);
    assert.ok(bytes <= message.copies.length * BYTES_MAX, `a reply of ${bytes} bytes exceeds the bound`);
  }
  assert.deepEqual(keysIn(sent, 'read'), [], 'a refused get fetched its value');
}

test('AC-27 gets with a bound keep local copies and replies within it, and the others are refused', async (t) => {
  const team = new LargeTeam(5);
  const ownedKeys = () => team.newKeys(40, (owners) => owners.includes('ada'));
  checkBound(team, ownedKeys());
  checkBound(team, team.forwardedKeys(40));

  const [small = '', missing = ''] = team.newKeys(2);
  team.write('ada', puts([small]));
  team.untilStored([small]);
  assert.deepEqual(team.batch('ada', gets([small, missing], { bytesMax: BYTES_MAX })).map(shown), [small, 'too-large']);

  await t.test('caught: a group ignores the bound', () => {
    const { getGroups } = team.node('ada').requests;
    const add = getGroups.add.bind(getGroups);
    getGroups.add = (request) => add({ ...request, bytesMax: undefined });
    for (const keys of [ownedKeys(), team.forwardedKeys(40)])
      assert.throws(() => checkBound(team, keys), /exceeds? the bound/);
  });
});
