import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import type { ApiEvent, ChangeEvent } from '../../../../main/contract/index.ts';
import { deferWhilePaused } from '../../../../renderer/client/deferred-events.ts';
import { setPaused } from '../../../../renderer/ui/pause.ts';

const change = (type: ChangeEvent['type'], key: string, context = ''): ApiEvent => ({
  type,
  bucket: 'b',
  key,
  context,
});

function emitPaused(t: TestContext, events: readonly ApiEvent[]): readonly ApiEvent[] {
  const delivered: ApiEvent[] = [];
  const emit = deferWhilePaused((event) => void delivered.push(event));
  setPaused(true);
  t.after(() => setPaused(false));
  for (const event of events) emit(event);
  return delivered;
}

test('the latest events of each key arrive in order after a pause', (t) => {
  const events = [change('put', 'a', '1'), change('delete', 'a', '2'), change('put', 'b'), change('put', 'a', '3')];
  const delivered = emitPaused(t, events);
  assert.equal(delivered.length, 0);
  setPaused(false);
  assert.deepEqual(delivered, events.slice(1));
});

test('a conflict arrives during a pause, after the saves before it', (t) => {
  const events = [change('put', 'a'), change('conflict', 'a')];
  assert.deepEqual(emitPaused(t, events), events);
});

test('a teammate’s typing releases no save', (t) => {
  const typing: ApiEvent = { type: 'typing', bucket: 'b', key: 'a', member: 'ben', window: 'w', unsaved: null };
  assert.deepEqual(emitPaused(t, [change('put', 'a'), typing]), [typing]);
});

test('a pause holds a bounded number of events, and loses none', (t) => {
  const events = Array.from({ length: 2_500 }, (_, at) => change('put', `${at}`));
  const delivered = emitPaused(t, events);
  assert.ok(events.length - delivered.length <= 1_000);
  setPaused(false);
  assert.deepEqual(delivered, events);
});
