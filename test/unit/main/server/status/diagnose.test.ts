import assert from 'node:assert/strict';
import { test } from 'node:test';
import { diagnose } from '../../../../../main/server/status/diagnose.ts';
import type { DialOutcome, DoctorFacts } from '../../../../../main/contract/status/doctor-facts.ts';
import { reportOf, type Finding, type Severity } from '../../../../../main/contract/status/doctor-report.ts';
import { dialAnswerText, joinAdvicePhrase, span } from '../../../../../main/base/formats/dial-messages.ts';
import { apart, changed, dialFact, memberFact, WELL } from './support.ts';
import { english, nameList } from '../../../../../main/shared/phrases.ts';

const ALL = ['ben', 'cleo'];
const found = (facts: DoctorFacts, id: string): Finding | undefined =>
  diagnose(facts).find((finding) => finding.id === id);
const text = (finding: Finding | undefined): string => JSON.stringify({ ...finding, phrases: undefined });
const member = (id: string, over: object = {}) =>
  WELL.members.map((one) => (one.memberId === id ? { ...one, ...over } : one));

interface Case {
  readonly facts: DoctorFacts;
  readonly id: string;
  readonly severity: Severity;
  readonly layer: Finding['layer'];
  /** Text that the finding must contain. */
  readonly says: RegExp;
}

const wifi = (address: string) => [{ name: 'wlan0', address, prefix: 24, internal: false }];
const tunnel = { name: 'wg0', address: '10.8.0.2', prefix: 24, internal: false };
const nobody = apart(ALL, 'timed-out');

const CASES: readonly Case[] = [
  { facts: WELL, id: 'all-well', severity: 'ok', layer: 'team', says: /2 of 2 other devices are online/ },
  {
    facts: changed({ team: null, members: [], listen: [] }),
    id: 'no-team',
    severity: 'note',
    layer: 'team',
    says: /isn’t in a team yet/,
  },
  {
    facts: changed({ team: { standing: 'removed', removedBy: 'Ben' } }),
    id: 'removed',
    severity: 'problem',
    layer: 'team',
    says: /Ben removed this device/,
  },
  {
    facts: changed({ members: WELL.members.slice(0, 1) }),
    id: 'alone',
    severity: 'note',
    layer: 'team',
    says: /Invite another/,
  },
  {
    facts: changed({ quarantine: 'A copy runs.' }),
    id: 'quarantined',
    severity: 'problem',
    layer: 'folder',
    says: /A copy runs\.[^]*new-identity/,
  },
  {
    facts: nobody,
    id: 'nobody-reached',
    severity: 'problem',
    layer: 'network',
    says: /BEN: last seen 5 min ago; didn’t respond in time/,
  },
  {
    facts: apart(ALL, 'timed-out', {}, { sinceMs: 4_000 }),
    id: 'looking',
    severity: 'note',
    layer: 'network',
    says: /4 s ago/,
  },
  {
    facts: apart(ALL, 'refused'),
    id: 'dial-refused',
    severity: 'warning',
    layer: 'address',
    says: /BEN and CLEO were refused[^]*192\.168\.1\.20[^]*port has changed/,
  },
  { facts: nobody, id: 'dial-timed-out', severity: 'warning', layer: 'firewall', says: /firewall[^]*AP isolation/ },
  {
    facts: apart(ALL, 'unreachable'),
    id: 'dial-unreachable',
    severity: 'warning',
    layer: 'network',
    says: /Can’t reach/,
  },
  {
    facts: apart(ALL, 'other-peer'),
    id: 'dial-other-peer',
    severity: 'warning',
    layer: 'address',
    says: /Different devices are using/,
  },
  {
    facts: apart(ALL, 'turned-away'),
    id: 'dial-turned-away',
    severity: 'warning',
    layer: 'admission',
    says: /still listed/,
  },
  {
    facts: apart(ALL, 'knocking'),
    id: 'dial-silent',
    severity: 'warning',
    layer: 'process',
    says: /Restart Ringleaf on that device/,
  },
  { facts: apart(['ben'], 'silent'), id: 'dial-silent', severity: 'warning', layer: 'process', says: /BEN is conn/ },
  {
    facts: changed({
      members: member('ben', { symptoms: ['link-slow'], slowLink: { roundTripMs: null, bytesPerSecond: 240_000 } }),
    }),
    id: 'link-slow',
    severity: 'note',
    layer: 'network',
    says: /connection to BEN is slow[^]*240 kB\/s/,
  },
  {
    facts: apart(ALL, 'refused', {}, { mdns: { on: false, heard: 0, lastAgoMs: null, deafOn: [] } }),
    id: 'mdns-off',
    severity: 'warning',
    layer: 'mdns',
    says: /--no-mdns/,
  },
  {
    facts: changed({}, { mdns: { on: false, heard: 0, lastAgoMs: null, deafOn: [] } }),
    id: 'mdns-off',
    severity: 'note',
    layer: 'mdns',
    says: /--no-mdns/,
  },
  {
    facts: apart(ALL, 'refused', {}, { mdns: { on: true, heard: 0, lastAgoMs: null, deafOn: [] } }),
    id: 'mdns-silent',
    severity: 'warning',
    layer: 'mdns',
    says: /5353[^]*AP isolation/,
  },
  {
    facts: changed({}, { mdns: { on: true, heard: 1, lastAgoMs: 90_000, deafOn: [] } }),
    id: 'mdns-silent',
    severity: 'note',
    layer: 'mdns',
    says: /2 min ago/,
  },
  {
    facts: apart(ALL, 'refused', {}, { mdns: { on: true, heard: 0, lastAgoMs: null, deafOn: ['192.168.1.5'] } }),
    id: 'mdns-deaf',
    severity: 'warning',
    layer: 'mdns',
    says: /192\.168\.1\.5[^]*5353/,
  },
  {
    facts: changed({}, { portsLost: [4_001] }),
    id: 'port-taken',
    severity: 'note',
    layer: 'address',
    says: /port 4001/,
  },
  {
    facts: apart(ALL, 'refused', {}, { portsLost: [4_001] }),
    id: 'port-taken',
    severity: 'warning',
    layer: 'address',
    says: /port 4001/,
  },
  {
    facts: nobody,
    id: 'heard-not-connected',
    severity: 'warning',
    layer: 'firewall',
    says: /2 devices in the team were discovered/,
  },
  {
    facts: changed({ ...nobody, interfaces: wifi('10.0.0.7') }),
    id: 'other-network',
    severity: 'warning',
    layer: 'network',
    says: /last seen at 192\.168\.1\.13/,
  },
  {
    facts: changed({ ...nobody, interfaces: [...wifi('10.0.0.7'), tunnel] }),
    id: 'vpn',
    severity: 'warning',
    layer: 'vpn',
    says: /VPN connection on this device: wg0/,
  },
  {
    facts: apart(['cleo'], 'timed-out'),
    id: 'away',
    severity: 'note',
    layer: 'network',
    says: /CLEO is offline[^]*will sync when it’s back/,
  },
  {
    facts: apart(['cleo'], 'timed-out', { lastHeardMs: 3_000 }),
    id: 'not-reached-from-here',
    severity: 'warning',
    layer: 'firewall',
    says: /had contact moments ago/,
  },
  {
    facts: apart(ALL, 'turned-away', {}, { refusals: [{ member: 'ben', reason: 'removed', agoMs: 1 }] }),
    id: 'refused-as-removed',
    severity: 'problem',
    layer: 'admission',
    says: /BEN reports that this device was removed[^]*new invite/,
  },
  {
    facts: apart(['ben'], 'turned-away', {}, { refusals: [{ member: 'ben', reason: 'copy', agoMs: 1 }] }),
    id: 'refused-as-copy',
    severity: 'problem',
    layer: 'admission',
    says: /possible duplicate/,
  },
  {
    facts: changed({}, { otherTeams: { devices: 1, lastAgoMs: 5_000 } }),
    id: 'other-team',
    severity: 'note',
    layer: 'admission',
    says: /1 device from another team/,
  },
  {
    facts: apart(ALL, 'refused', {}, { otherTeams: { devices: 2, lastAgoMs: 5_000 } }),
    id: 'other-team',
    severity: 'warning',
    layer: 'admission',
    says: /2 devices from another team/,
  },
  {
    facts: changed({}, { dials: [dialFact(null, 'turned-away', { byHand: true })] }),
    id: 'address-by-hand',
    severity: 'warning',
    layer: 'address',
    says: /denied access to this device[^]*Connection help[^]*--forget/,
  },
  {
    facts: changed({}, { dials: [dialFact(null, 'refused', { byHand: true })] }),
    id: 'address-by-hand',
    severity: 'note',
    layer: 'address',
    says: /refused/,
  },
  {
    facts: changed({ members: member('ben', { clockOffsetMs: 180_000 }) }),
    id: 'clock-off',
    severity: 'warning',
    layer: 'clock',
    says: /The clock on BEN is wrong[^]*3 min ahead/,
  },
  {
    facts: changed({ members: WELL.members.map((one) => ({ ...one, clockOffsetMs: -7_200_000 })) }),
    id: 'own-clock-off',
    severity: 'warning',
    layer: 'clock',
    says: /This device’s clock is 2 h ahead/,
  },
  {
    facts: changed({ members: [WELL.members[0] ?? assert.fail(), memberFact('ben', { clockOffsetMs: -90_000 })] }),
    id: 'clock-off',
    severity: 'warning',
    layer: 'clock',
    says: /differ by 2 min/,
  },
  {
    facts: changed({ disk: { readOnly: 'No space left.', corruptRecords: 0, refusedRecords: 0, freeBytes: 1_000 } }),
    id: 'disk-full',
    severity: 'problem',
    layer: 'disk',
    says: /0 MB of disk space is available/,
  },
  {
    facts: changed({ disk: { readOnly: 'It refuses.', corruptRecords: 0, refusedRecords: 0, freeBytes: null } }),
    id: 'read-only',
    severity: 'problem',
    layer: 'disk',
    says: /Can’t save changes to the disk/,
  },
  {
    facts: changed({ disk: { readOnly: null, corruptRecords: 0, refusedRecords: 0, freeBytes: 90_000_000 } }),
    id: 'disk-low',
    severity: 'warning',
    layer: 'disk',
    says: /90 MB/,
  },
  {
    facts: changed({ disk: { readOnly: null, corruptRecords: 5, refusedRecords: 2, freeBytes: null } }),
    id: 'damaged-records',
    severity: 'warning',
    layer: 'disk',
    says: /2 items[^]*No online device has an intact copy/,
  },
  {
    facts: changed({ disk: { readOnly: null, corruptRecords: 1, refusedRecords: 0, freeBytes: null } }),
    id: 'mended-records',
    severity: 'note',
    layer: 'disk',
    says: /1 damaged entry was found on this disk/,
  },
  {
    facts: changed({ team: { standing: 'joining', removedBy: null }, sync: { owed: 40, keysMoved: 7 } }),
    id: 'first-sync',
    severity: 'note',
    layer: 'sync',
    says: /40 partitions left to download, 7 keys/,
  },
  {
    facts: changed({ sync: { owed: 3, keysMoved: 7 } }),
    id: 'fetching',
    severity: 'note',
    layer: 'sync',
    says: /3 partitions/,
  },
  {
    facts: changed({ team: { standing: 'leaving', removedBy: null } }),
    id: 'leaving',
    severity: 'note',
    layer: 'sync',
    says: /transferring its data/,
  },
  {
    facts: changed({ listen: ['/ip4/127.0.0.1/tcp/1'] }),
    id: 'loopback-only',
    severity: 'note',
    layer: 'address',
    says: /0\.0\.0\.0/,
  },
  {
    facts: { ...nobody, listen: ['/ip4/127.0.0.1/tcp/1'] },
    id: 'loopback-only',
    severity: 'warning',
    layer: 'address',
    says: /127\.0\.0\.1/,
  },
  {
    facts: { ...nobody, listen: [] },
    id: 'not-listening',
    severity: 'problem',
    layer: 'address',
    says: /isn’t accepting connections/,
  },
  {
    facts: { ...nobody, interfaces: [] },
    id: 'no-network',
    severity: 'problem',
    layer: 'network',
    says: /isn’t connected to a network/,
  },
  {
    facts: changed({ members: member('ben', { release: '0.2.0' }) }),
    id: 'other-release',
    severity: 'note',
    layer: 'release',
    says: /BEN is running 0\.2\.0\. This device is running 0\.1\.0/,
  },
  {
    facts: changed({ level: outdatedBen() }),
    id: 'too-old',
    severity: 'warning',
    layer: 'release',
    says: /BEN runs an older version of Ringleaf\. Update it to sync\./,
  },
  {
    facts: changed({ level: { current: 1, understood: 1, behind: [], refusedAt: '2026-01-01T00:00:00.000Z' } }),
    id: 'joiner-too-old',
    severity: 'note',
    layer: 'release',
    says: /too old for this team/,
  },
];

test('each finding has facts, layer, evidence and advice', () => {
  for (const { facts, id, severity, layer, says } of CASES) {
    const finding = found(facts, id);
    assert.ok(
      finding !== undefined,
      `expected ${id} in ${diagnose(facts)
        .map((one) => one.id)
        .join()}`,
    );
    assert.deepEqual([finding.severity, finding.layer], [severity, layer], id);
    assert.match(text(finding), says, id);
    if (id !== 'all-well') assert.ok(finding.todo.length > 0, `${id} must include advice`);
  }
});

test('a member in another network is shown with each of its routable addresses once', () => {
  const addresses = ['/dns/a.test/tcp/1', '/ip4/10.8.0.1/tcp/1', '/ip4/127.0.0.1/tcp/1', '/ip4/10.8.0.1/tcp/2'];
  const members = nobody.members.map((one) => ({ ...one, addresses }));
  assert.match(text(found({ ...nobody, members }, 'other-network')), /last seen at 10\.8\.0\.1, outside/);
});

test('a healthy member has only the all-well finding', () => {
  assert.deepEqual(
    diagnose(WELL).map(({ id }) => id),
    ['all-well'],
  );
  for (const { id } of CASES.filter((one) => one.id !== 'all-well')) assert.equal(found(WELL, id), undefined, id);
});

test('the most severe finding gives the verdict', () => {
  const facts = { ...nobody, disk: { readOnly: null, corruptRecords: 1, refusedRecords: 1, freeBytes: null } };
  const findings = diagnose(facts);
  const gravity = findings.map(({ severity }) => ['problem', 'warning', 'ok', 'note'].indexOf(severity));
  assert.deepEqual(gravity, gravity.toSorted());
  const report = reportOf(findings, facts, 'now');
  assert.deepEqual([report.verdict, report.summary], ['problem', 'Can’t reach any other device in the team']);
  const two = { ...nobody, listen: [] };
  assert.match(reportOf(diagnose(two), two, '').summary, /^This device isn’t accepting connections, and 1 more$/);
  assert.equal(reportOf(diagnose(WELL), WELL, '').verdict, 'ok');
});

test('an absent member is no problem, a refusing one is', () => {
  const away = diagnose(apart(['cleo'], 'timed-out'));
  assert.ok(away.every(({ severity }) => severity === 'note' || severity === 'ok'));
  assert.equal(found(apart(['cleo'], 'timed-out'), 'nobody-reached'), undefined);
  assert.equal(
    found(apart(['ben'], 'turned-away', {}, { refusals: [{ member: 'ben', reason: 'copy', agoMs: 1 }] }), 'away'),
    undefined,
    'a refusing member must not also be reported as offline',
  );
});

test('a contact time from startup is no sign of life', () => {
  const seen = (lastHeardMs: number | null) => found(apart(ALL, 'refused', { lastHeardMs }), 'nobody-reached')?.seen[0];
  assert.match(seen(600_050) ?? '', /^BEN: not seen since Ringleaf started; refused the connection/);
  assert.match(seen(590_000) ?? '', /^BEN: last seen 10 min ago; /);
  assert.match(seen(null) ?? '', /^BEN: not seen yet; /);
});

test('all-well is not reported during discovery', () => {
  assert.deepEqual(
    diagnose(apart(ALL, undefined, {}, { sinceMs: 100, dials: [] })).map(({ id }) => id),
    ['looking'],
  );
});

test('a clock over a minute off is attributed correctly', () => {
  const offs = (...all: (number | null)[]) =>
    changed({
      members: [
        WELL.members[0] ?? assert.fail(),
        ...all.map((clockOffsetMs, at) => memberFact(`m${at}`, { clockOffsetMs })),
      ],
    });
  assert.deepEqual(
    [60_000, -60_000, null].map((off) =>
      diagnose(offs(off))
        .map(({ id }) => id)
        .join(),
    ),
    ['all-well', 'all-well', 'all-well'],
  );
  const idOf = (...all: (number | null)[]) => diagnose(offs(...all)).find(({ layer }) => layer === 'clock')?.id;
  assert.equal(idOf(90_000, 100_000), 'own-clock-off');
  assert.equal(idOf(90_000, -90_000), 'clock-off');
  assert.equal(idOf(90_000, 0, 0), 'clock-off');
  assert.equal(idOf(90_000, null), 'clock-off');
});

test('lists, durations and dial outcomes are formatted', () => {
  assert.deepEqual(
    [[], ['a'], ['a', 'b'], ['a', 'b', 'c', 'd', 'e', 'f']].map((names) => english(nameList(names))),
    ['', 'a', 'a and b', 'a, b, c, d and 2 more'],
  );
  assert.deepEqual([0, 59_000, -120_000, 7_200_000, 3 * 86_400_000].map(span), [
    '0 s',
    '59 s',
    '2 min',
    '2 h',
    '3 days',
  ]);
  const outcomes: readonly DialOutcome[] = ['reached', 'turned-away', 'refused', 'timed-out', 'other-peer'];
  assert.equal(new Set(outcomes.map((outcome) => dialAnswerText(outcome))).size, outcomes.length);
});

test('members with one machine id get advice for computers, or for containers', () => {
  const members = [memberFact('ada', { self: true, machine: 'pc' }), memberFact('ben', { machine: 'pc' })];
  const found = (more: Partial<DoctorFacts>) =>
    diagnose(changed({ members, ...more })).find(({ id }) => id === 'same-machine');
  assert.match(found({})?.todo.join(' ') ?? '', /ringleaf machine own/);
  const advice = found({ isContainer: true })?.todo.join(' ') ?? '';
  assert.match(advice, /keep the ID[^]*RINGLEAF_MACHINE/);
  assert.doesNotMatch(advice, /machine own|machine-id/);
  assert.equal(found({ members: members.map((one) => ({ ...one, addresses: [] })) })?.severity, 'note');
});

test('one machine id on unrelated networks is reported', () => {
  const twins = (ben: readonly string[], cleo: readonly string[], machine = 'pc') =>
    changed({
      members: [
        memberFact('ada', { self: true }),
        memberFact('ben', { machine: 'pc', addresses: ben }),
        memberFact('cleo', { machine, addresses: cleo }),
      ],
    });
  const isTold = (facts: DoctorFacts): boolean =>
    diagnose(facts).some(({ id, severity }) => id === 'same-machine' && severity === 'warning');
  const [here, there, loopback] = [
    '/ip4/192.168.1.20/tcp/4001',
    '/ip4/192.168.1.21/tcp/4001',
    '/ip4/127.0.0.1/tcp/4001',
  ];
  assert.equal(isTold(twins([here, loopback], [there, loopback])), true);
  assert.equal(
    isTold(twins([here, loopback], [there, loopback], 'other')),
    false,
    'different machine ids must not be reported',
  );
  assert.equal(
    isTold(twins([here], ['/ip4/192.168.1.20/tcp/4002', '/ip6/fe80::1/tcp/4002'])),
    false,
    'two members on one machine must not be reported',
  );
  assert.equal(isTold(twins([here], [loopback])), false, 'a loopback address alone must not be reported');
  const left = twins([here], [there]);
  assert.equal(
    isTold({
      ...left,
      members: left.members.map((member) => (member.memberId === 'ben' ? { ...member, status: 'left' } : member)),
    }),
    false,
  );
});

test('a blocked connection names the Local Network permission on macOS only', () => {
  const adviceOn = (platform: string, outcome: DialOutcome): readonly boolean[] =>
    [
      text(found({ ...apart(ALL, outcome), platform }, `dial-${outcome}`)),
      joinAdvicePhrase(outcome, platform).text,
      dialAnswerText(outcome, platform),
    ].map((advice) => advice.includes('Local Network'));
  for (const outcome of ['timed-out', 'unreachable'] as const) {
    assert.deepEqual(adviceOn('darwin', outcome), [true, true, true]);
    assert.deepEqual(adviceOn('linux', outcome), [false, false, false]);
  }
  assert.deepEqual(adviceOn('darwin', 'refused'), [false, false, false]);
});

test('MB-174 no advice suggests removing a device that needs an update', () => {
  const copies = { absent: [{ member: 'ben', name: 'BEN', days: 40 }], partitions: 0, isUrgent: true, total: 1_024 };
  const sync = { owed: 3, keysMoved: 0, waitingFor: ['ben'] };
  const advisingRemoval = (facts: DoctorFacts): readonly string[] =>
    diagnose(facts).flatMap(({ id, todo }) => (/remove/i.test(todo.join()) ? id : []));
  assert.deepEqual(advisingRemoval(changed({ copies, sync })), ['long-absent', 'fetching']);
  assert.deepEqual(advisingRemoval(changed({ copies, sync, level: outdatedBen() })), []);
});

function outdatedBen(): NonNullable<DoctorFacts['level']> {
  return {
    current: 4,
    understood: 4,
    behind: [{ memberId: 'ben', name: 'BEN', understood: 1, release: null }],
    refusedAt: null,
  };
}
