/** The calls that the window makes in response to the member's events. */
import '../svelte-modules.ts';
import assert from 'node:assert/strict';
import { registerHooks } from 'node:module';
import { test, type TestContext } from 'node:test';
import type { ApiEvent } from '../../../../main/contract/index.ts';
import { isCallName, PHONE_CALL_NAMES } from '../../../../main/server/api/calls.ts';
import type { Client } from '../../../../renderer/client/client.ts';

/** Stubs the toast library, whose components cannot load in Node. */
registerHooks({
  resolve: (name, context, next) =>
    name === 'svelte-sonner'
      ? { url: 'data:text/javascript,export const toast = undefined;', shortCircuit: true }
      : next(name, context),
});

async function openApp(context: TestContext, calls: Readonly<Partial<Record<string, unknown>>>) {
  context.mock.timers.enable({ apis: ['setInterval', 'setTimeout'] });
  const page = {
    location: { hash: '' },
    history: {},
    localStorage: { getItem: () => null },
    addEventListener: () => undefined,
    matchMedia: () => ({ matches: false, addEventListener: () => undefined }),
  };
  Object.assign(globalThis, {
    window: { ...page, navigator: {} },
    document: { hidden: false, documentElement: { style: {}, dataset: {} }, addEventListener: () => undefined },
    ...page,
  });
  const { App } = await import('../../../../renderer/context/app.svelte.ts');
  const { Features } = await import('../../../../renderer/app/features.ts');
  const asked: string[] = [];
  const get = (_: object, name: string): unknown => {
    asked.push(name);
    return calls[name] ?? (() => new Promise(() => undefined));
  };
  const app = new App(new Proxy({}, { get }) as Client);
  return { app, features: new Features(app), asked };
}

test('an import into a new folder coalesces folder refreshes', async (context) => {
  const handlers: ((event: ApiEvent) => void)[] = [];
  let asked = 0;
  const { app } = await openApp(context, {
    onConnection: () => undefined,
    onEvent: (handler: (event: ApiEvent) => void) => void handlers.push(handler),
    buckets: () => ((asked += 1), Promise.resolve({ buckets: asked === 1 ? [] : ['inventory'] })),
  });
  await app.refreshBuckets();
  for (let at = 0; at < 1_000; at += 1)
    for (const handler of handlers) handler({ type: 'put', bucket: 'inventory', key: `${at}`, context: 'x' });
  await new Promise((resolve) => setImmediate(resolve));
  assert.ok(asked <= 3, `too many requests: ${asked}`);
});

test('a partial folder listing is fetched again', async (context) => {
  const pages = [{ buckets: [], partial: [0, 1] }, { buckets: ['notes'] }];
  const { app } = await openApp(context, {
    onConnection: () => undefined,
    onEvent: () => undefined,
    status: () =>
      Promise.resolve({
        team: { teamId: 't' },
        membership: { status: 'up' },
        teamAccess: { own: 'admin' },
        quarantine: null,
        counts: { members: 2, alive: 2 },
        transfers: { owed: 0 },
      }),
    members: () => Promise.resolve([]),
    keys: () => Promise.resolve({ keys: [{}] }),
    buckets: () => Promise.resolve(pages.shift()),
  });
  await app.refreshBuckets();
  assert.equal(app.buckets, null, 'a partial listing must not show the team as empty');
  await app.refreshTeam();
  await new Promise((resolve) => setImmediate(resolve));
  assert.deepEqual(app.buckets, ['notes']);
});

test('a device with records never shows a team without folders', async (context) => {
  const { app } = await openApp(context, {
    onConnection: () => undefined,
    onEvent: () => undefined,
    status: () =>
      Promise.resolve({
        team: { teamId: 't' },
        membership: { status: 'up' },
        teamAccess: { own: 'admin' },
        quarantine: null,
        counts: { keys: 29, members: 2, alive: 1 },
        transfers: { owed: 0 },
      }),
    members: () => Promise.resolve([]),
    buckets: () => Promise.resolve({ buckets: [], partial: [0, 1] }),
  });
  await app.refreshTeam();
  const from = performance.now();
  for (const afterMs of [0, 60_000]) {
    context.mock.method(performance, 'now', () => from + afterMs);
    await app.refreshBuckets();
    assert.equal(app.buckets, null);
  }
});

test('a phone makes only allowed calls', async (context) => {
  const status = {
    phone: { name: 'Ada’s phone' },
    team: { teamId: 't' },
    membership: { status: 'up' },
    teamAccess: { own: 'admin' },
    counts: { members: 2, alive: 2 },
    transfers: { owed: 0 },
  };
  const { app, asked } = await openApp(context, {
    onConnection: () => undefined,
    onEvent: () => undefined,
    status: () => Promise.resolve(status),
    members: () => Promise.resolve([]),
    buckets: () => Promise.resolve({ buckets: [] }),
    conflicts: () => Promise.resolve({ conflicts: [] }),
  });
  await app.refresh();
  assert.equal(app.isPhone, true);
  const calls = asked.filter(isCallName);
  assert.deepEqual([calls.includes('members'), calls.filter((name) => !PHONE_CALL_NAMES.includes(name))], [true, []]);
});

test('a partial list of conflicts is fetched again until it is whole', async (context) => {
  const pages = [{ conflicts: [], partial: [0, 1] }, { conflicts: [] }];
  const { app, asked } = await openApp(context, {
    status: () =>
      Promise.resolve({
        team: { teamId: 't' },
        membership: { status: 'up' },
        quarantine: null,
        counts: { members: 2, alive: 2 },
        transfers: { owed: 0 },
        teamAccess: { own: 'admin' },
      }),
    members: () => Promise.resolve([]),
    conflicts: () => Promise.resolve(pages.shift()),
  });
  await app.refreshConflicts();
  for (let poll = 0; poll < 3; poll += 1) await app.refreshTeam();
  assert.equal(app.errors.team, undefined);
  assert.deepEqual(app.conflicts, { conflicts: [] });
  assert.equal(asked.filter((name) => name === 'conflicts').length, 2);
});
