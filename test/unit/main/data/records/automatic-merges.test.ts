/** Tests the order in which queued merges run. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { MergeScheduler } from '../../../../../main/data/records/merge-scheduler.ts';
import { DEFAULT_SETTINGS, type Command, type Outcome, type ReadSibling } from '../../../../../p2p/index.ts';
import { EMPTY_CONTEXT } from '../../../../../p2p/causality/causal-context.ts';

/** The test controls every answer and the clock. */
class Held {
  merging: 'auto' | 'people' = 'auto';
  readonly reads: string[] = [];
  writes = 0;
  readonly #answers: ((outcome: Outcome | undefined) => void)[] = [];
  readonly #timers: (() => void)[] = [];
  readonly merges = new MergeScheduler({
    self: 'ada',
    execute: (command: Command, done) => {
      if (command.kind === 'get') this.reads.push(command.key);
      if (command.kind === 'put') this.writes += 1;
      this.#answers.push(done);
    },
    bucketSettings: () => ({ ...DEFAULT_SETTINGS, merging: this.merging }),
    ownersOf: () => ['ada'],
    clock: {
      after: (_ms, run) => {
        this.#timers.push(run);
        return () => undefined;
      },
      nowMs: () => 0,
    },
    failed: (error) => assert.fail(String(error)),
  });

  constructor() {
    // Skip the periodic scan for conflicts.
    this.#timers.length = 0;
  }

  passTime(): void {
    for (const run of this.#timers.splice(0)) run();
  }

  /** Answers the oldest pending command. No outcome means that the member has stopped. */
  answer(outcome?: Outcome): void {
    this.#answers.shift()?.(outcome);
  }
}

test('a requested merge runs before scheduled ones', () => {
  const held = new Held();
  for (const key of ['first', 'second', 'third']) held.merges.found({ bucket: 'notes', key });
  held.passTime();
  held.merges.merge({ bucket: 'notes', key: 'open' }, () => undefined);
  while (held.reads.at(-1) === 'first') held.answer();
  assert.equal(held.reads.at(-1), 'open');
});

test('an outdated base is not used for merging', () => {
  const version = (text: string, dot: string): ReadSibling => ({
    value: Buffer.from(text),
    contentType: 'text/plain',
    dot,
    writtenBy: 'ada',
    writtenAt: 0,
    writeId: '',
    past: EMPTY_CONTEXT,
  });
  const siblings = [version('A one\nb\nc', 'a:2'), version('a\nb\nC two', 'b:2')];
  const read = {
    kind: 'read',
    context: 'c',
    siblings,
    base: version('a\nb\nc', 'a:1'),
    replies: [],
    needed: 1,
    acks: 1,
    isMaybeStale: false,
  } as const;
  for (const isBaseOld of [false, true]) {
    const held = new Held();
    held.merges.merge({ bucket: 'notes', key: 'k' }, () => undefined);
    held.answer({ ...read, isBaseOld });
    assert.equal(held.writes, isBaseOld ? 0 : 1);
  }
});

test('thousands of waiting merges can be switched off at once', () => {
  const held = new Held();
  const waiting = 10_000;
  let answered = 0;
  for (let index = 0; index < waiting; index += 1)
    held.merges.merge({ bucket: 'notes', key: `k${index}` }, () => (answered += 1));
  held.merging = 'people';
  held.answer();
  assert.equal(answered, waiting);
});
