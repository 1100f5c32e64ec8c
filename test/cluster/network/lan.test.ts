// @tier full: unusual networks, load or rare administration
// @needs namespaces
/**
 * Three members on one LAN, each in its own network namespace. Covers rediscovery by mDNS after all addresses change, a
 * killed member, and concurrent edits during a partition.
 */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { after, before, describe, test } from 'node:test';
import { provideNamespaces } from '../../provide/index.ts';
import { TIMEOUT } from '../../patience.ts';
import {
  removeDir,
  soon,
  startMemberIn,
  temporaryDir,
  until,
  type Answer,
  type SeatedMember,
} from '../harness/member-harness.ts';
import { NamespaceLab } from '../harness/namespace-lab.ts';
import { allSeeAll, answered, copyAt, joinTeamIn, writeToAll } from '../harness/team-steps.ts';

const NAMES = ['m1', 'm2', 'm3'] as const;
type Name = (typeof NAMES)[number];
/** Pings close a silent connection within about 4 s. */
const CUT_MS = 6_000;
const KEYS = '/v1/buckets/b/keys';
const JSON_ACCEPT = { accept: 'application/json' };

let dir: string;
let lab: NamespaceLab | undefined;
const members = new Map<Name, SeatedMember>();
const of = (name: Name): SeatedMember => members.get(name) ?? assert.fail(`${name} is not running`);
const all = (): SeatedMember[] => NAMES.map(of);

before(async () => {
  await provideNamespaces();
  dir = await temporaryDir();
  lab = new NamespaceLab(NAMES.map((name) => ({ name, subnet: 0 })));
  const seats = NAMES.map((name) => ({ name, prefix: lab?.prefix(name) ?? [] }));
  for (const [index, member] of (await joinTeamIn(dir, seats, ['--no-dht'])).entries())
    members.set(NAMES[index] ?? 'm1', member);
}, TIMEOUT);
after(async () => {
  await Promise.all([...members.values()].map((member) => member.kill()));
  lab?.destroy();
  await removeDir(dir);
});

describe('a team on a LAN', TIMEOUT, () => {
  test('restarted members at new addresses find each other by mDNS', async () => {
    const outward = ({ listen }: SeatedMember): readonly string[] =>
      listen.filter((address) => !address.startsWith('/ip4/127.'));
    const old = all().flatMap(outward);
    assert.deepEqual(await Promise.all(all().map((member) => member.stop())), [0, 0, 0]);
    for (const name of NAMES) lab?.readdress(name);
    await Promise.all(NAMES.map(begin));
    assert.ok(
      all()
        .map(outward)
        .every((listen) => listen.length > 0 && listen.every((address) => !old.includes(address))),
    );
    await allSeeAll(all());
    const written = await writeToAll(of('m1'), `${KEYS}/found`, { body: 'by mDNS' });
    assert.equal(written.json().acks, 3, written.text);
    for (const member of all())
      assert.equal((await answered(() => member.ask('GET', `${KEYS}/found`))).text, 'by mDNS');
  });

  test('a killed member gets missed writes without a read', async () => {
    await of('m3').kill();
    for (let round = 0; round < 5; round += 1) {
      const writer = of(round % 2 === 0 ? 'm1' : 'm2');
      const answer = await writer.ask('PUT', `${KEYS}/away-${round}`, { body: `${round}` });
      assert.equal(answer.status, 200, answer.text);
    }
    await begin('m3');
    for (let round = 0; round < 5; round += 1) {
      await until(
        `m3 stores away-${round}`,
        async () => (await copyAt(of('m1'), of('m3').memberId, `${KEYS}/away-${round}`)) === 1,
      );
    }
    await allSeeAll(all());
  });

  test('edits of two separated sides are kept, shown and merged', async () => {
    const first = await writeToAll(of('m1'), `${KEYS}/plan`, { body: 'base' });
    const context: string = first.json().context;
    const edit = (name: Name) =>
      of(name).ask('PUT', `${KEYS}/plan?w=any`, { body: `${name}'s`, headers: { 'x-causal-context': context } });
    lab?.cut('m3');
    try {
      for (const answer of await Promise.all([edit('m1'), edit('m3')])) {
        assert.ok([200, 202].includes(answer.status), answer.text);
      }
      // Keep the partition until the connection times out, so the members must reconnect rather than just retransmit.
      await until('m1 and m3 see each other as offline', async () => {
        const silentMs = await Promise.all([silenceOf(of('m1'), of('m3')), silenceOf(of('m3'), of('m1'))]);
        return silentMs.every((ms) => ms > CUT_MS);
      });
      assert.equal((await of('m2').ask('GET', `${KEYS}/plan?r=one`)).text, "m1's");
    } finally {
      lab?.heal('m3');
    }
    await until('every member lists the conflict', async () => {
      const lists = await Promise.all(all().map((member) => member.ask('GET', '/v1/conflicts?bucket=b')));
      return lists.every((list) => list.json().conflicts.some((row: { key: string }) => row.key === 'plan'));
    });
    await allSeeAll(all());
    for (const member of all()) {
      await soon(async () => {
        const shown = await member.ask('GET', `${KEYS}/plan`, { headers: JSON_ACCEPT });
        assert.equal(shown.status, 300, shown.text);
        const { siblings, base } = shown.json();
        assert.deepEqual(siblings.map((sibling: { value: string }) => sibling.value).sort(), ["m1's", "m3's"]);
        assert.equal(base?.value, 'base', JSON.stringify(base));
      });
    }
    const seen: string = (await answered(() => of('m2').ask('GET', `${KEYS}/plan`))).json().context;
    const merged = await writeToAll(of('m2'), `${KEYS}/plan`, { body: 'both', headers: { 'x-causal-context': seen } });
    assert.equal(merged.json().siblings, 1, merged.text);
    await soon(async () => {
      const answers = await Promise.all(all().map((member) => member.ask('GET', `${KEYS}/plan`)));
      assert.deepEqual(
        answers.map(essence),
        answers.map(() => essence(answers[0] as Answer)),
      );
      assert.equal(answers[0]?.text, 'both');
      for (const member of all())
        assert.deepEqual((await member.ask('GET', '/v1/conflicts?bucket=b')).json().conflicts, []);
    });
  });
});

async function begin(name: Name): Promise<void> {
  members.set(name, await startMemberIn(lab?.prefix(name) ?? [], join(dir, name), name, ['--no-dht']));
}

async function silenceOf(asked: SeatedMember, about: SeatedMember): Promise<number> {
  const rows: { memberId: string; lastHeardMs: number | null }[] = (await asked.ask('GET', '/v1/members')).json();
  return rows.find(({ memberId }) => memberId === about.memberId)?.lastHeardMs ?? 0;
}

/** The parts of a response that must be identical on every member. */
function essence({ status, headers, text }: Answer): object {
  return {
    status,
    text,
    context: headers['x-causal-context'],
    etag: headers.etag,
    type: headers['content-type'],
    by: headers['x-written-by'],
  };
}
