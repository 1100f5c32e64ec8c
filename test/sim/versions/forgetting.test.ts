/** The engine's part of emptying the Trash. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { covering } from '../../../main/base/formats/versions.ts';
import { keyRef, PARTS_BUCKET, TRASH_BUCKET, type CausalContext, type ReadOutcome } from '../../../p2p/index.ts';
import { Lab, PARTITIONS } from '../world/lab.ts';

const NOTE = { bucket: 'notes', key: 'plan' };

function read(lab: Lab, by: string): ReadOutcome {
  const outcome = lab.ask(by, { kind: 'get', ...NOTE, r: 'one' });
  assert.ok(outcome?.kind === 'read');
  return outcome;
}

function write(lab: Lab, by: string, text: string | undefined): void {
  const { context } = read(lab, by);
  const value = text === undefined ? undefined : Buffer.from(text);
  const put = { kind: 'put', ...NOTE, value, contentType: '', w: 'any', ...(context !== '' && { context }) } as const;
  assert.equal(lab.ask(by, put)?.kind, 'written');
  lab.run(1_000);
}

function forget(lab: Lab, by: string, context: CausalContext) {
  lab.ask(by, { kind: 'set-forgotten', emptying: 'e', versions: [{ ...NOTE, context }] });
  return lab.ask(by, { kind: 'forget', keys: [NOTE] });
}

const kept = (lab: Lab, name: string): number =>
  lab.member(name).disk.versionsOf(keyRef(NOTE.bucket, NOTE.key, PARTITIONS).id).length;

test('versions from a device that has not heard are neither kept nor listed', () => {
  const lab = new Lab({ up: ['ada', 'ben', 'cleo'] });
  for (const text of ['one', 'two']) write(lab, 'ada', text);
  const rejoin = lab.isolate('cleo');
  write(lab, 'ada', undefined);
  const context = covering(read(lab, 'ada').siblings);
  for (const name of ['ada', 'ben']) forget(lab, name, context);
  rejoin();
  lab.run(30_000);
  assert.equal(read(lab, 'cleo').siblings[0]?.value, undefined);
  assert.deepEqual([kept(lab, 'ada'), kept(lab, 'ben'), kept(lab, 'cleo')], [0, 0, 2]);
  const history = lab.ask('ada', { kind: 'history', ...NOTE, withOlder: true });
  assert.deepEqual(history?.kind === 'history' && history.versions, []);
  forget(lab, 'cleo', context);
  assert.equal(kept(lab, 'cleo'), 0);
});

test('a device that lacks the deletion says so, and drops the value when the deletion arrives', () => {
  const lab = new Lab({ up: ['ada', 'ben', 'cleo'] });
  write(lab, 'ada', 'one');
  const rejoin = lab.isolate('cleo');
  write(lab, 'ada', undefined);
  const outcome = forget(lab, 'cleo', covering(read(lab, 'ada').siblings));
  assert.deepEqual(outcome, { kind: 'forgotten', behind: [NOTE], failed: [] });
  rejoin();
  lab.run(30_000);
  assert.equal(read(lab, 'cleo').siblings[0]?.value, undefined);
  assert.equal(kept(lab, 'cleo'), 0);
});

test('an edit that has not seen the deletion keeps its merge base', () => {
  const lab = new Lab({ up: ['ada', 'ben', 'cleo'] });
  write(lab, 'ada', 'base');
  const rejoin = lab.isolate('cleo');
  write(lab, 'cleo', 'edit');
  write(lab, 'ada', undefined);
  const context = covering(read(lab, 'ada').siblings);
  for (const name of ['ada', 'ben', 'cleo']) forget(lab, name, context);
  rejoin();
  lab.run(30_000);
  assert.equal(Buffer.from(read(lab, 'ada').base?.value ?? []).toString(), 'base');
});

test('a critical disk accepts markers and notes on files, but no parts', () => {
  const lab = new Lab({ up: ['ada', 'ben'] });
  lab.member('ben').feed({ kind: 'free-space', bytes: 50 * 1024 * 1024 });
  lab.run(100);
  const put = (bucket: string, bytes: number) =>
    lab.put(bucket, `${bytes}`, 'x'.repeat(bytes), 'ada', { w: 'all' })?.kind;
  assert.deepEqual(
    [put(TRASH_BUCKET, 200_000), put(PARTS_BUCKET, 200), put(PARTS_BUCKET, 5_000), put('notes', 200)],
    ['written', 'written', 'unreachable', 'unreachable'],
  );
});
