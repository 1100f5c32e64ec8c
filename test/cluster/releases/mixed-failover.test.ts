// @tier full: runs earlier releases, which needs the git history
// @needs history
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'node:test';
import type { ReadResult } from '../../../main/contract/index.ts';
import { TIMEOUT } from '../../patience.ts';
import { provideRelease } from '../../provide/release.ts';
import { RELEASES } from '../../replay/script.ts';
import {
  removeDir,
  type RunningMember,
  samePlace,
  soon,
  startMember,
  temporaryDir,
} from '../harness/member-harness.ts';
import { allSeeAll, answered } from '../harness/team-steps.ts';

const KEYS = ['kept', 'deleted'];
/** More writes than a version lists as replaced. */
const MANY = 12;
/** These releases pass the mark on, but still show the attempt that it supersedes. */
const BEFORE_FAILOVER = RELEASES.slice(0, RELEASES.indexOf('b5f3b76e'));

/** The body is also the write id. Returns the new context. */
async function write(member: RunningMember, target: string, body: string | undefined, context = ''): Promise<string> {
  const headers = { 'idempotency-key': body ?? 'deletion', ...(context !== '' && { 'x-causal-context': context }) };
  const path = `/v1/buckets/b/keys/${target}`;
  const answer = await answered(() =>
    body === undefined ? member.ask('DELETE', path, { headers }) : member.ask('PUT', path, { headers, body }),
  );
  assert.ok(answer.status < 300, answer.text);
  return answer.json().context;
}

async function valuesAt(member: RunningMember, key: string): Promise<readonly string[]> {
  const headers = { accept: 'application/json' };
  const answer = await answered(() => member.ask('GET', `/v1/buckets/b/keys/${key}?r=all`, { headers }));
  if (answer.status === 404) return [];
  const { siblings }: ReadResult = answer.json();
  return siblings.flatMap(({ value }) => value ?? []).toSorted();
}

for (const release of RELEASES)
  test(`a member of ${release} repairs, serves and passes on the mark of a failover`, TIMEOUT, async (t) => {
    const dir = await temporaryDir();
    const started: RunningMember[] = [];
    t.after(async () => {
      await Promise.all(started.map((member) => member.kill()));
      await removeDir(dir);
    });
    const released = join(await provideRelease(release), 'main/ringleaf.js');
    const start = async (name: 'old' | 'ada', args: readonly string[]): Promise<RunningMember> => {
      const member = await startMember(join(dir, name), name, args, name === 'old' ? released : undefined);
      started.push(member);
      return member;
    };
    let old = await start('old', ['--create-team', 'Test', '--partitions', '8']);
    let ada = await start('ada', ['--join', (await old.ask('POST', '/v1/invites', { body: '{}' })).json().invite]);
    await allSeeAll([old, ada]);
    await ada.stop();
    for (const key of KEYS) await write(old, `${key}?w=any`, 'first');
    await old.kill();

    ada = await start('ada', samePlace(ada));
    const [kept, deleted] = await Promise.all(
      KEYS.map(async (key) => {
        let context = await write(ada, `${key}?w=any&failover=1`, 'first');
        for (let at = 1; at <= MANY; at += 1) context = await write(ada, `${key}?w=any`, `v${at}`, context);
        return context;
      }),
    );
    await write(ada, 'deleted?w=any', undefined, deleted);
    old = await start('old', samePlace(old));
    await allSeeAll([old, ada]);
    const converge = async (): Promise<void> => {
      for (const member of [old, ada])
        await soon(async () => assert.equal((await member.ask('POST', '/v1/repair')).json().differing, 0));
    };
    await converge();
    assert.deepEqual(await valuesAt(ada, 'kept'), [`v${MANY}`]);
    assert.deepEqual(await valuesAt(ada, 'deleted'), []);
    const superseded = BEFORE_FAILOVER.includes(release) ? ['first'] : [];
    assert.deepEqual(await valuesAt(old, 'kept'), [...superseded, `v${MANY}`]);
    assert.deepEqual(await valuesAt(old, 'deleted'), superseded);

    await write(old, 'kept?w=all', 'last', kept);
    await converge();
    assert.deepEqual(await valuesAt(old, 'kept'), [...superseded, 'last']);
    assert.deepEqual(await valuesAt(ada, 'kept'), ['last']);
  });
