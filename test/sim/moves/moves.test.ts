// @tier full: a long simulation; the random seeds check the same invariants
/** Seeded simulations of moves under faults. `npm run sim -- moves --first N --trace` replays a seed. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { MOVES_BUCKET } from '../../../p2p/index.ts';
import { runMoves } from './run-seed.ts';
import { textOf, type Defect } from './team.ts';

const SEEDS = Math.ceil(Number(process.env['SIM_SEEDS'] ?? 700) / 4);
/** Each of these seeds once found a bug, and predates groups and rounds. */
const REGRESSIONS = [34, 71, 111, 207, 303, 442, 598, 755, 772, 939, 1_177];

test(`seeds 1 to ${SEEDS} lose no edit, double no note and come to rest`, async () => {
  let moves = 0;
  for (const seed of new Set([...Array.from({ length: SEEDS }, (_, index) => index + 1), ...REGRESSIONS])) {
    const run = await runMoves(seed);
    assert.equal(run.violation?.message, undefined, `seed ${seed}`);
    assert.deepEqual(run.failedProofs, [], `seed ${seed}`);
    moves += run.moves;
  }
  assert.ok(moves > SEEDS, 'the runs must move notes');
});

const DEFECTS: readonly (readonly [title: string, invariant: string, defect: Defect])[] = [
  [
    'a carried edit loses its text',
    'M1',
    {
      command: (command) =>
        command.kind === 'put' && command.value !== undefined && command.writeId?.startsWith('followed-') === true
          ? { ...command, value: Buffer.from(textOf(command).replace(/\n\nn\d+-e\d+/, '')) }
          : command,
    },
  ],
  ['two moves of one note are not joined', 'M3', { ignores: ({ bucket }) => bucket === MOVES_BUCKET }],
];

for (const [title, invariant, defect] of DEFECTS) {
  test(`the checker notices when ${title}`, async () => {
    for (let seed = 1; seed <= 20; seed += 1)
      if ((await runMoves(seed, { defect })).violation?.invariant === invariant) return;
    assert.fail('no seed failed');
  });
}
