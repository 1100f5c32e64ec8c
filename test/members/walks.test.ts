// @tier ci
/** Lists and exports are whole, marked or refused, whatever happens to the member that serves them. */
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import { exportsReachable } from '../../main/base/engine/access.ts';
import type { Engine } from '../../main/base/engine/engine.ts';
import { listPages } from '../../main/base/engine/every-key.ts';
import { execute } from '../../main/base/engine/outcomes.ts';
import { ApiError } from '../../main/contract/api-error.ts';
import { exportLines } from '../../main/exchange/backup/transfer-export.ts';
import { TeamSource } from '../../main/exchange/exports/source.ts';
import { exportTable } from '../../main/exchange/sheets/export-table.ts';
import { hasCode } from '../../main/shared/reads.ts';
import type { ConflictsOutcome } from '../../p2p/kernel/commands.ts';
import { TIMEOUT } from '../patience.ts';
import { type Device, formTeam } from './virtual-team.ts';

const bucket = 'orders';
const KEYS = 24;

const engineOf = (device: Device): Engine => device.member.backend.activeSession.engine;
const noFiles = { read: () => assert.fail('there are no files') };

/** Each walk returns the number of keys that it found, and whether it was marked. */
const WALKS: Readonly<Record<string, (engine: Engine) => Promise<readonly [number, boolean]>>> = {
  async list(engine) {
    let [count, isMarked] = [0, false];
    for await (const page of listPages(engine, { bucket, prefix: '' })) {
      count += page.entries.length;
      isMarked ||= page.partial.length > 0 || page.isMaybeStale === true || page.away !== undefined;
    }
    return [count, isMarked];
  },
  async conflicts(engine) {
    let [count, isMarked] = [0, false];
    let after: ConflictsOutcome['next'];
    do {
      const page = await execute(
        engine,
        { kind: 'conflicts', bucket, limit: 100, ...(after && { after }) },
        'conflicts',
      );
      count += page.entries.length;
      isMarked ||= page.partial.length > 0 || page.isMaybeStale === true;
      after = page.next;
    } while (after !== undefined);
    return [count, isMarked];
  },
  async backup(engine) {
    let [count, isMarked] = [0, false];
    const choice = { isReachable: exportsReachable(engine), onStale: () => void (isMarked = true) };
    for await (const { kind } of exportLines(engine, bucket, choice)) count += Number(kind === 'key');
    return [count, isMarked];
  },
  async table(engine) {
    let count = 0;
    const table = await exportTable(engine, bucket, {
      fallback: exportsReachable(engine),
      onRecord: () => (count += 1) > 0,
    });
    return [count, table.isMaybeStale === true || table.away !== undefined];
  },
  async files(engine) {
    const source = new TeamSource({ engine, files: noFiles }, exportsReachable(engine), new AbortController().signal);
    let count = 0;
    for await (const { key } of source.list(bucket))
      count += Number((await source.versions({ bucket, key }))?.length !== 0);
    for await (const { name } of source.moved()) assert.fail(`${name.key} has moved`);
    return [count, source.gaps.maybeStale === true];
  },
};

async function outcomeOf(name: string, engine: Engine): Promise<string> {
  try {
    const [count, isMarked] = await WALKS[name]!(engine);
    return isMarked ? 'marked' : count === KEYS ? 'whole' : `${name} has ${count} keys`;
  } catch (error) {
    if (error instanceof ApiError && ['NO_TEAM', 'OVERLOADED', 'QUORUM_UNREACHABLE'].includes(error.code))
      return 'refused';
    throw error;
  }
}

/** Each key is a conflict, and is stored on one of three members. */
async function scattered(t: TestContext) {
  const formed = await formTeam(t, ['ada', 'ben', 'cy']);
  const { team, ada, cy } = formed;
  await ada.call('setBucket', { bucket, n: 1, r: 1, w: 1 });
  await team.pass(10_000);
  const record = { bucket, encoding: 'utf8', contentType: 'application/json' } as const;
  for (let at = 0; at < KEYS; at += 1)
    for (const value of ['{"a":1}', '{"a":2}']) await ada.call('put', { ...record, key: `k${at}`, value });
  const [engine, member] = [engineOf(cy), (await cy.call('members', {})).find(({ self }) => self)!.memberId];
  const walkAll = (on = engine) => team.run(Promise.all(Object.keys(WALKS).map((name) => outcomeOf(name, on))));
  assert.deepEqual(new Set(await walkAll()), new Set(['whole']));
  return { ...formed, engine, member, walkAll };
}

type Scattered = Awaited<ReturnType<typeof scattered>>;

const CHANGES: Readonly<Record<string, (team: Scattered) => Promise<unknown>>> = {
  'the member leaves': ({ cy }) => cy.call('leave', {}),
  'the member leaves by force': ({ cy }) => cy.call('leave', { force: true }),
  'the member is removed': ({ ada, member }) => ada.call('removeMember', { member, force: true }),
  'another member leaves': ({ ben }) => ben.call('leave', {}),
  'another member joins': ({ team, ada }) => team.join('dee', ada),
  async 'the member is demoted and promoted'({ team, ada, member }) {
    await ada.call('enableAccess', { enabled: true });
    await ada.call('setAccess', { memberId: member, access: 'reader' });
    await team.pass(3_000);
    await ada.call('setAccess', { memberId: member, access: 'editor' });
  },
};

for (const [change, make] of Object.entries(CHANGES))
  test(`CQ-170 no walk is short without a mark while ${change}`, TIMEOUT, async (t) => {
    const formed = await scattered(t);
    const { team, cy, walkAll } = formed;
    const outcomes = new Set<string>();
    const walk = async () => (await walkAll()).forEach((outcome) => outcomes.add(outcome));
    const walks: Promise<unknown>[] = [];
    const stop = cy.member.dispatch.onEvent(({ type }) => void (type === 'members' && walks.push(walk())));
    await Promise.all([make(formed), walk()]);
    await team.pass(3_000);
    stop();
    await Promise.all(walks);
    assert.ok(walks.length > 0);
    assert.deepEqual(
      [...outcomes].filter((outcome) => !['whole', 'marked', 'refused'].includes(outcome)),
      [],
    );
  });

/** The answers that come from a member's own index. */
const INDEXED = {
  search: (device) => device.call('search', { q: 'k1', bucket }),
  links: (device) => device.call('links', { bucket: 'notes', key: 'a.md' }),
  linkingRows: (device) => device.call('linkingRows', { items: [{ bucket, key: 'k1' }] }),
  tags: (device) => device.call('tags', { bucket }),
  tagged: (device) => device.call('tagged', { bucket, tag: 'open' }),
  titles: (device) => device.call('titles', { bucket }),
  due: (device) => device.call('due', {}),
} satisfies Record<string, (device: Device) => Promise<object>>;

/** Names the answers of `INDEXED` that are neither marked as maybe stale nor refused. */
async function unmarkedOn(device: Device): Promise<readonly string[]> {
  const unmarked: string[] = [];
  for (const [name, ask] of Object.entries(INDEXED)) {
    const answer = await ask(device).catch((error: unknown) => assert.ok(hasCode(error, 'NO_TEAM'), String(error)));
    if (answer !== undefined && !('maybeStale' in answer)) unmarked.push(name);
  }
  return unmarked;
}

for (const change of ['the member is removed', 'the member leaves'])
  test(`CQ-170 search, links and due dates are marked or refused after ${change}`, TIMEOUT, async (t) => {
    const formed = await scattered(t);
    const { team, cy, engine } = formed;
    await cy.call('put', { bucket: 'notes', key: 'a.md', value: '#open', encoding: 'utf8', contentType: 'text/plain' });
    assert.deepEqual(await unmarkedOn(cy), Object.keys(INDEXED));
    await CHANGES[change]!(formed);
    await team.until(() => assert.match(engine.standing().status, /^(?:removed|left)$/));
    assert.deepEqual(await unmarkedOn(cy), []);
  });

test('CQ-170 a search is marked in a bucket whose other owners are offline', TIMEOUT, async (t) => {
  const { team, cy } = await scattered(t);
  assert.equal((await INDEXED.search(cy)).partial, undefined);
  await team.separate([cy]);
  assert.equal((await INDEXED.search(cy)).partial, true);
  assert.equal((await cy.call('search', { q: 'k1', bucket: 'notes' })).partial, undefined);
});

test('CQ-170 a removed member serves every walk, with a mark', TIMEOUT, async (t) => {
  const { team, ada, cy, engine, member, walkAll } = await scattered(t);
  await ada.call('removeMember', { member, force: true });
  await team.until(() => assert.equal(engine.standing().status, 'removed'));
  assert.deepEqual(new Set(await walkAll()), new Set(['marked']));
  const pages = [
    await cy.call('keys', { bucket }),
    await cy.call('rows', { bucket }),
    await cy.call('conflicts', {}),
    await cy.call('buckets', {}),
    await cy.call('changes', { bucket }),
  ];
  for (const page of pages) assert.equal(page.maybeStale, true, Object.keys(page).join());
});

test('CQ-170 every walk is marked while a demoted member has keys to hand over', TIMEOUT, async (t) => {
  const { team, ada, cy, member, walkAll } = await scattered(t);
  await ada.call('enableAccess', { enabled: true });
  await cy.stop();
  await ada.call('setAccess', { memberId: member, access: 'reader' });
  await team.pass(10_000);
  assert.deepEqual(new Set(await walkAll(engineOf(ada))), new Set(['marked']));
  assert.equal((await ada.call('keys', { bucket })).maybeStale, true);
  assert.equal((await ada.call('buckets', {})).maybeStale, true);
  await cy.start();
  await team.until(async () => assert.deepEqual(new Set(await walkAll(engineOf(ada))), new Set(['whole'])));
  assert.equal((await ada.call('buckets', {})).maybeStale, undefined);
});

for (const name of ['backup', 'table', 'files'])
  test(`CQ-170 a ${name} export fails if its member is removed after the listing`, TIMEOUT, async (t) => {
    const { team, ada, engine, member } = await scattered(t);
    let removal: Promise<unknown> | undefined;
    const remove = async () => {
      await ada.call('removeMember', { member, force: true });
      await team.until(() => assert.equal(engine.standing().status, 'removed'));
    };
    const executeThenRemove: Engine['execute'] = async (command) => {
      const outcome = await engine.execute(command);
      if (command.kind === 'list' && command.bucket === bucket && command.limit > 1) await (removal ??= remove());
      return outcome;
    };
    const delayed = new Proxy(engine, {
      get(_, key: keyof Engine) {
        const value = key === 'execute' ? executeThenRemove : engine[key];
        return typeof value === 'function' ? value.bind(engine) : value;
      },
    });
    assert.equal(await team.run(outcomeOf(name, delayed)), 'refused');
  });
