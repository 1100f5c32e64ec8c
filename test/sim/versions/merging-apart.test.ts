import assert from 'node:assert/strict';
import { test } from 'node:test';
import { MergeScheduler } from '../../../main/data/records/merge-scheduler.ts';
import { DEFAULT_SETTINGS } from '../../../p2p/index.ts';
import type { ReadOutcome } from '../../../p2p/kernel/commands.ts';
import { Lab } from '../world/lab.ts';
import { createWriteId } from '../../../p2p/write-id.ts';

const bytes = (text: string): Uint8Array => new TextEncoder().encode(text);
const textOf = (value: Uint8Array | undefined): string | undefined => value && new TextDecoder().decode(value);
/** More saves than the number of recent versions that a replica keeps. */
const SAVES = 14;

function read(lab: Lab, name: string): ReadOutcome {
  const found = lab.ask(name, { kind: 'get', bucket: 'notes', key: 'plan', r: 'one' });
  assert.ok(found?.kind === 'read');
  return found;
}

/** Saves like the window does: once a second, with the context of the version shown. */
function type(lab: Lab, name: string, texts: readonly string[]): void {
  for (const text of texts) {
    const { context } = read(lab, name);
    const written = lab.ask(name, {
      kind: 'put',
      bucket: 'notes',
      key: 'plan',
      value: bytes(text),
      contentType: 'text/plain',
      w: 'any',
      ...(context !== '' && { context }),
    });
    assert.equal(written?.kind, 'written');
    lab.run(1_000);
  }
}

const letters = (text: string): readonly string[] =>
  Array.from({ length: SAVES }, (_, index) => text + 'x'.repeat(index));

for (const restarts of [false, true]) {
  test(`CV-20 two separated members keep their common version${restarts ? ', across a restart' : ''}`, () => {
    const lab = new Lab({ up: ['ada', 'ben'] });
    type(lab, 'ada', [...letters('Plan\nOrder paint '), 'Plan\nOrder paint\nCancel the contract']);
    lab.run(10_000);
    const meet = lab.isolate('ben');
    type(lab, 'ada', letters('Plan\nOrder paint '));
    type(lab, 'ben', letters('Plan of Ben\nOrder paint\nCancel the contract'));
    lab.run(5 * 60_000);
    for (const name of restarts ? ['ada', 'ben'] : []) {
      lab.member(name).crash();
      lab.member(name).start();
    }
    lab.run(5_000);
    type(lab, 'ada', letters('Plan\nOrder white paint '));
    type(lab, 'ben', letters('Plan of all\nOrder paint\nCancel the contract'));
    meet();
    lab.until('both siblings are replicated', () => read(lab, 'ada').siblings.length === 2);
    const { base, isBaseOld } = read(lab, 'ada');
    assert.deepEqual([textOf(base?.value), isBaseOld], ['Plan\nOrder paint\nCancel the contract', undefined]);
  });
}

test('CV-20 a separation soon after a reconnect is remembered across a restart', () => {
  const lab = new Lab({ up: ['ada', 'ben'] });
  const met = lab.isolate('ben');
  lab.run(3 * 60_000);
  met();
  lab.run(2 * 60_000);
  type(lab, 'ada', [...letters('Plan\nOrder paint '), 'Plan\nOrder paint\nCancel the contract']);
  lab.run(10_000);
  for (const name of ['ada', 'ben']) lab.member(name).crash();
  const meet = lab.isolate('ben');
  for (const name of ['ada', 'ben']) lab.member(name).start();
  lab.run(5_000);
  for (const word of ['paint', 'white paint']) {
    type(lab, 'ada', letters(`Plan\nOrder ${word} `));
    type(lab, 'ben', letters(`Plan for ${word}\nOrder paint\nCancel the contract`));
    lab.run(5 * 60_000);
  }
  meet();
  lab.until('both siblings are replicated', () => read(lab, 'ada').siblings.length === 2);
  const { base, isBaseOld } = read(lab, 'ada');
  assert.deepEqual([textOf(base?.value), isBaseOld], ['Plan\nOrder paint\nCancel the contract', undefined]);
});

test('CV-9 a base older than the latest common version is flagged', () => {
  const lab = new Lab({ up: ['ada', 'ben'] });
  type(lab, 'ada', ['open', 'done']);
  const { context } = read(lab, 'ada');
  assert.equal(
    lab.ask('ada', { kind: 'put', bucket: 'notes', key: 'plan', value: undefined, contentType: '', context })?.kind,
    'written',
  );
  lab.run(1_000);
  const meet = lab.isolate('ben');
  type(lab, 'ada', ['done']);
  type(lab, 'ben', ['new']);
  meet();
  lab.until('both siblings are replicated', () => read(lab, 'ada').siblings.length === 2);
  const { base, isBaseOld } = read(lab, 'ada');
  assert.deepEqual(
    [textOf(base?.value), isBaseOld],
    ['done', true],
    'the base must be flagged, because the common ancestor is a deletion',
  );
});

test('CV-9 a merge of the siblings’ common ancestors is their base', () => {
  const lab = new Lab({ up: ['ada', 'ben'] });
  type(lab, 'ada', ['one two three']);
  const start = read(lab, 'ada').context;
  const put = (by: string, text: string, context: string, writeId: string): void => {
    const written = lab.ask(by, {
      kind: 'put',
      bucket: 'notes',
      key: 'plan',
      value: bytes(text),
      contentType: 'text/plain',
      w: 'any',
      context,
      writeId,
    });
    assert.equal(written?.kind, 'written');
  };
  put('ada', 'ONE two three', start, 'a');
  put('ben', 'one TWO three', start, 'b');
  lab.until('both siblings are replicated', () =>
    ['ada', 'ben'].every((name) => read(lab, name).siblings.length === 2),
  );
  const meet = lab.isolate('ben');
  put('ada', 'ONE TWO three', read(lab, 'ada').context, createWriteId('merge', 'ab'.padEnd(43, '0')));
  put('ben', 'ONE TWO THREE', read(lab, 'ben').context, 'c');
  meet();
  lab.until(
    'both siblings are replicated',
    () => read(lab, 'ada').siblings.length === 2 && read(lab, 'ben').siblings.length === 2,
  );
  for (const name of ['ada', 'ben']) {
    const { base, isBaseOld } = read(lab, name);
    assert.deepEqual([textOf(base?.value), isBaseOld], ['ONE TWO three', undefined], name);
  }
});

test('a three-sibling merge does not revive deleted text', () => {
  const names = ['ada', 'ben', 'cleo'];
  const lab = new Lab({ up: names });
  const merges = new MergeScheduler({
    self: 'ada',
    execute: (command, done) => lab.member('ada').execute(command, done),
    bucketSettings: () => ({ ...DEFAULT_SETTINGS, merging: 'auto' }),
    ownersOf: () => names,
    clock: { after: () => () => undefined, nowMs: () => lab.queue.nowMs },
    failed: (error) => assert.fail(String(error)),
  });
  type(lab, 'ada', ['Mon\n\nTue\n\nWed\n']);
  const cleoIsBack = lab.isolate('cleo');
  type(lab, 'ben', ['Mon\n\nTue\n\nCancel the contract\n\nWed\n']);
  const benIsBack = lab.isolate('ben');
  type(lab, 'ada', ['Mon\n\nTue\n\nWed\n']);
  type(lab, 'ben', ['Mon, early\n\nTue\n\nCancel the contract\n\nWed\n']);
  type(lab, 'cleo', ['Mon\n\nTue\n\nWed, late\n']);
  cleoIsBack();
  benIsBack();
  lab.until('all siblings are replicated', () => read(lab, 'ada').siblings.length === 3);
  const { base, isBaseOld } = read(lab, 'ada');
  assert.deepEqual([textOf(base?.value), isBaseOld], ['Mon\n\nTue\n\nWed\n', true]);
  let isOne: boolean | undefined;
  merges.merge({ bucket: 'notes', key: 'plan' }, (answer) => (isOne = answer));
  lab.until('the siblings are merged', () => isOne !== undefined);
  assert.deepEqual(
    read(lab, 'ada').siblings.map(({ value }) => textOf(value)),
    ['Mon, early\n\nTue\n\nWed, late\n'],
  );
});

test('a merge made by two members at once is the next merge’s base', () => {
  const names = ['ada', 'ben'];
  const lab = new Lab({ up: names });
  const merges = names.map(
    (self) =>
      new MergeScheduler({
        self,
        execute: (command, done) => lab.member(self).execute(command, done),
        bucketSettings: () => ({ ...DEFAULT_SETTINGS, merging: 'auto' }),
        ownersOf: () => names,
        clock: { after: () => () => undefined, nowMs: () => lab.queue.nowMs },
        failed: (error) => assert.fail(String(error)),
      }),
  );
  type(lab, 'ada', ['one\n\ntwo']);
  for (let round = 0; round < 3; round += 1) {
    const shown = names.map((name) => ({
      name,
      context: read(lab, name).context,
      text: textOf(read(lab, name).siblings[0]?.value) ?? '',
    }));
    for (const { name, context, text } of shown) {
      const value = bytes(name === 'ada' ? text.replace('one', 'one a') : `${text} b`);
      lab
        .member(name)
        .execute(
          { kind: 'put', bucket: 'notes', key: 'plan', value, contentType: 'text/plain', context },
          () => undefined,
        );
    }
    lab.run(1_000);
    assert.equal(read(lab, 'ada').siblings.length, 2);
    const merged: boolean[] = [];
    for (const each of merges) each.merge({ bucket: 'notes', key: 'plan' }, (isOne) => merged.push(isOne));
    lab.run(3_000);
    assert.deepEqual([merged, read(lab, 'ada').siblings.length], [[true, true], 1], `round ${round}`);
  }
});

test('two releases that merge differently at the same time converge', () => {
  const names = ['ada', 'ben'];
  for (const older of names) {
    const lab = new Lab({ up: names });
    let isFirst = true;
    const merges = names.map(
      (self) =>
        new MergeScheduler({
          self,
          bucketSettings: () => ({ ...DEFAULT_SETTINGS, merging: 'auto' }),
          execute: (command, done) => {
            const isOther = command.kind === 'put' && self === older && isFirst;
            if (isOther) isFirst = false;
            lab
              .member(self)
              .execute(
                isOther
                  ? {
                      ...command,
                      value: bytes('Mon\nben\nanna\n'),
                      writeId: createWriteId('merge', 'older'.padEnd(43, '0')),
                    }
                  : command,
                done,
              );
          },
          ownersOf: () => names,
          clock: { after: () => () => undefined, nowMs: () => lab.queue.nowMs },
          failed: (error) => assert.fail(String(error)),
        }),
    );
    const mergeAtOnce = (): void => {
      for (const each of merges) each.merge({ bucket: 'notes', key: 'plan' }, () => undefined);
      lab.run(3_000);
    };
    type(lab, 'ada', ['Mon\n']);
    const { context } = read(lab, 'ada');
    for (const [name, text] of [
      ['ada', 'Mon\nanna\n'],
      ['ben', 'Mon\nben\n'],
    ] as const) {
      lab
        .member(name)
        .execute(
          { kind: 'put', bucket: 'notes', key: 'plan', value: bytes(text), contentType: 'text/plain', context },
          () => undefined,
        );
    }
    lab.run(1_000);
    mergeAtOnce();
    assert.equal(read(lab, 'ada').siblings.length, 2, 'each release must have written its own merge');
    mergeAtOnce();
    const [now, ...others] = read(lab, 'ada').siblings;
    assert.deepEqual([textOf(now?.value)?.split('\n').sort(), others], [['', 'Mon', 'anna', 'ben'], []]);
  }
});
