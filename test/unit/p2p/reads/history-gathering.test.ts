/** Tests the transfer of a history in a team of four, in which three members own the key. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Message } from '../../../../p2p/wire/message.ts';
import { QUIET } from '../../../sim/plans/options.ts';
import type { Command, Outcome } from '../../../../p2p/kernel/commands.ts';
import { DEFAULT_SETTINGS } from '../../../../p2p/buckets.ts';
import { Simulator, UNWATCHED } from '../../../sim/world/simulator.ts';

const NAME = { bucket: 'b', key: 'k' };
const WHOLE = { values: [3, 2, 1], silent: [], isWhole: true };

/** @param alter Replaces or drops a message. */
function readHistory(at: 'owner' | 'outsider', alter = (message: Message): Message | undefined => message) {
  let transferred = 0;
  const sim = new Simulator({ ...QUIET, members: 4, buckets: [{ name: 'b', settings: DEFAULT_SETTINGS }] }, UNWATCHED, {
    message: (sent) => {
      const message = alter(sent);
      if (message?.kind === 'history-reply') transferred += message.versions.length;
      return message;
    },
  });
  sim.startAll();
  sim.run(5_000);
  const ask = (member: string, command: Command): Outcome => {
    let answer: Outcome | undefined;
    sim.member(member).execute(command, (outcome) => (answer = outcome));
    sim.run(5_000);
    return answer ?? assert.fail();
  };
  let seen = {};
  for (const value of [1, 2, 3, 4]) {
    const put = ask('ada', { kind: 'put', ...NAME, value: Uint8Array.of(value), contentType: 't', ...seen });
    assert.ok(put.kind === 'written');
    seen = { context: put.context };
  }
  const { team } = sim.member('ada').node!.core;
  const { primaries } = team.preferenceList(team.keyRef(NAME.bucket, NAME.key));
  const reader = team.roster.members().find((member) => primaries.includes(member) === (at === 'owner'))!;
  const history = ask(reader, { kind: 'history', ...NAME });
  assert.ok(history.kind === 'history');
  const { versions, silent, isWhole } = history;
  return { values: versions.map(({ value }) => value?.[0]), silent, isWhole, transferred };
}

test('CV-15 a history transfers no version that the device has', () => {
  assert.deepEqual(readHistory('owner'), { ...WHOLE, transferred: 0 });
});

test('CV-15 a history transfers each missing version once', () => {
  assert.deepEqual(readHistory('outsider'), { ...WHOLE, transferred: 3 });
});

test('CV-15 another replica supplies the versions of a hung one', () => {
  let picks = 0;
  const history = readHistory('outsider', (one) => (one.kind === 'history-pick' && ++picks === 1 ? undefined : one));
  assert.deepEqual([history, picks], [{ ...WHOLE, transferred: 3 }, 2]);
});

test('CV-15 another replica supplies a version dropped after its listing', () => {
  let picks = 0;
  const history = readHistory('outsider', (one) =>
    one.kind === 'history-pick' && ++picks === 1 ? { ...one, dots: one.dots.slice(1) } : one,
  );
  assert.deepEqual([history, picks], [{ ...WHOLE, transferred: 3 }, 2]);
});

test('CV-15 replicas whose listed versions never arrive are silent', () => {
  const { values, silent } = readHistory('outsider', (one) => (one.kind === 'history-pick' ? undefined : one));
  assert.deepEqual([values, silent.length], [[], 3]);
});
