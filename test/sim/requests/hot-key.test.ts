// @tier ci, portable
/** Tests that the progress checker (I7) tolerates timeouts caused by a long queue of writes to one key, without rounds. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { playScenario } from '../../scenarios/scenario.ts';

const WRITES = 200;
const CALM_AFTER_S = 8;

test('I7 a long queue of writes to one key is no fault', () => {
  const crowd = Array.from(
    { length: WRITES },
    (_, index) => `at ${CALM_AFTER_S} put ada notes/k1 w${index} timeout=3000`,
  );
  const last = `at ${CALM_AFTER_S + 0.1} put ben notes/k1 last w=all timeout=3000`;
  const played = playScenario(
    [
      'team 3 sync=40 until=20000 round-writes=1',
      'bucket notes n=3 r=quorum w=quorum siblings',
      ...crowd,
      last,
      'judge',
    ].join('\n'),
  );
  assert.match(played, /^judge\n----\nall holds$/m);
});
