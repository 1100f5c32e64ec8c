// @tier ci
/** SC-179, SC-196: the checkers judge groups of gets and rounds of puts before, during and after each kind of fault. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Effect } from '../../../p2p/kernel/events.ts';
import type { Message } from '../../../p2p/wire/message.ts';
import { keepsCachedCopies, laterWritesIn, trustsOwnCopies } from '../mutants/mutations.ts';
import { FAULT_KINDS, type FaultKind } from '../plans/fault-kinds.ts';
import { NAMES } from '../plans/options.ts';
import type { Plan } from '../plans/step.ts';
import { parseStep, parseTeam, wordsOf } from '../plans/step-text.ts';
import { runPlan } from '../run-plan.ts';

const KEYS = ['k1', 'k2'];
const FAULT_MS = 3_000;
/** The first groups ask the peers for support, and the next two are in flight when the fault begins. */
const GROUPS_MS = [2_000, FAULT_MS - 2, FAULT_MS - 1, FAULT_MS + 700, FAULT_MS + 2_500, FAULT_MS + 3_000];
const OF_FIVE: readonly FaultKind[] = ['majorities', 'absence'];
/** Other faults affect only ada. */
const ARGUMENTS: Partial<Record<FaultKind, string>> = {
  partition: 'ada / ben cleo',
  bridge: 'ada / ben / cleo',
  majorities: NAMES.slice(0, 5).join(' '),
  absence: 'ada cleo',
  cut: 'ben ada',
  clog: 'ben ada',
  flap: 'ada ben amount=300',
  backup: 'ada amount=1000',
  'read-errors': 'ada amount=1',
  'clock-jump': 'ada amount=86400000',
};

function gets(atMs: number): readonly string[] {
  return ['ada', 'ben', 'cleo'].flatMap((name) => KEYS.map((key) => `get ${name} ${key} turn=${name}${atMs}`));
}

function puts(atMs: number): readonly string[] {
  return ['ada', 'ben'].flatMap((name) =>
    [...KEYS, ...KEYS, `a-${name}${atMs}`, `b-${name}${atMs}`].map(
      (key, index) => `put ${name} ${key} w${name}${atMs}.${index} turn=${name}${atMs}`,
    ),
  );
}

function planWith(kind: FaultKind, requests = gets): Plan {
  const at = (atMs: number, line: string) => parseStep(atMs, wordsOf(line)) ?? assert.fail(line);
  const steps = [
    ...KEYS.map((key) => at(1_500, `put ben ${key} old-${key}`)),
    at(FAULT_MS, `${kind} ${ARGUMENTS[kind] ?? 'ada'} for=2`),
    at(FAULT_MS + 100, 'put ben k1 new'),
    ...GROUPS_MS.flatMap((atMs) => requests(atMs).map((line) => at(atMs, line))),
  ];
  const team = parseTeam(wordsOf(OF_FIVE.includes(kind) ? 'team 5 n=5' : 'team 3'));
  return { options: { ...team, safetyMs: FAULT_MS + 4_000 }, steps: steps.toSorted((a, b) => a.atMs - b.atMs) };
}

for (const kind of FAULT_KINDS)
  test(`SC-179 groups keep every invariant under the fault ${kind}`, () => {
    let requests = 0;
    const message = (one: Message): Message => {
      requests += Number(one.kind === 'read-group');
      return one;
    };
    assert.equal(runPlan(planWith(kind), { message }).violation?.message, undefined);
    assert.ok(requests > 0, 'no group was formed');
  });

test('SC-191 the checkers catch a cache that ignores writes', () => {
  assert.equal(runPlan(planWith('clock-jump'), { node: keepsCachedCopies }).violation?.invariant, 'I1');
});

test('SC-179 the checkers catch a group that does not compare hashes', () => {
  assert.equal(runPlan(planWith('disk-full'), { node: trustsOwnCopies }).violation?.invariant, 'I1');
});

for (const kind of FAULT_KINDS)
  test(`SC-196 SC-197 rounds and groups of puts keep every invariant under the fault ${kind}`, () => {
    let rounds = 0;
    let groups = 0;
    const message = (one: Message): Message => {
      groups += Number(one.kind === 'replicate-group');
      return one;
    };
    const effects = (all: readonly Effect[]): readonly Effect[] => {
      rounds += all.filter((one) => laterWritesIn(one).length > 0).length;
      return all;
    };
    assert.equal(runPlan(planWith(kind, puts), { effects, message }).violation?.message, undefined);
    assert.ok(rounds > 0, 'no round was formed');
    assert.ok(groups > 0, 'no group was formed');
  });
