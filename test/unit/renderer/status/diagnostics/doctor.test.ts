import '../../svelte-modules.ts';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { DialResult, DoctorReport, Status } from '../../../../../main/contract/index.ts';
import {
  clockWarning,
  formatClockOffset,
  layerName,
  formatRoundTrip,
} from '../../../../../renderer/client/doctor-text.ts';

const { Doctor } = await import('../../../../../renderer/status/diagnostics/doctor.svelte.ts');
const { FirstSync } = await import('../../../../../renderer/manage/team/first-sync.svelte.ts');
const { awaitedText, firstSyncText } = await import('../../../../../renderer/manage/team/first-sync-text.ts');
const { Isolation, ISOLATED_AFTER_MS } = await import('../../../../../renderer/status/copies/isolated.svelte.ts');

interface Over {
  readonly standing?: string | null;
  readonly members?: number;
  readonly alive?: number;
  readonly quarantine?: string;
  readonly sources?: number;
  readonly keys?: number;
  readonly caughtUp?: boolean;
}

function statusOf({
  standing = 'up',
  members = 3,
  alive = 1,
  quarantine,
  sources = 0,
  keys = 0,
  caughtUp,
}: Over = {}): Status {
  const underWay = Array.from({ length: sources }, () => ({ peer: 'p', direction: 'in', partitions: 1 }));
  return {
    team: standing === null ? null : { teamId: 't', name: 'T', partitions: 64 },
    teamAccess: { own: 'admin' },
    membership: standing === null ? null : { status: standing, removed: null },
    counts: { members, alive, keys },
    quarantine: quarantine ?? null,
    transfers: { keysMoved: 5, underWay, caughtUp },
  } as unknown as Status;
}

test('a clock over a minute off is named', () => {
  assert.deepEqual([null, 0, 0.44, 9.96, 12.4, 1_340].map(formatRoundTrip), [
    '–',
    '0.0 ms',
    '0.4 ms',
    '10.0 ms',
    '12 ms',
    '1.3 s',
  ]);
  assert.deepEqual([null, 0, -900, 4_000, -4_000, 180_000].map(formatClockOffset), [
    '–',
    'in sync',
    'in sync',
    '4 s ahead',
    '4 s behind',
    '3 min ahead',
  ]);
  const ben = (clockOffsetMs: number | null) => clockWarning({ name: 'Ben', clockOffsetMs });
  assert.deepEqual([null, 0, 60_000, -60_000].map(ben), [null, null, null, null]);
  assert.match(ben(61_000) ?? '', /^The clock on Ben is 1 min ahead of this device/);
  assert.match(ben(-7_200_000) ?? '', /is 2 h behind this device/);
  assert.equal(layerName('mdns'), 'Discovery (mDNS)');
});

test('lasting isolation is shown if the team has other members', () => {
  const shownAt = (over: Over, afterMs: number): boolean => {
    const lone = new Isolation();
    lone.update(statusOf(over), 1_000);
    lone.update(statusOf(over), 1_000 + afterMs);
    return lone.isIsolated;
  };
  assert.equal(shownAt({}, ISOLATED_AFTER_MS - 1), false);
  assert.equal(shownAt({}, ISOLATED_AFTER_MS), true);
  for (const over of [
    { standing: null },
    { standing: 'removed' },
    { members: 1 },
    { alive: 2 },
    { quarantine: 'twice' },
  ])
    assert.equal(shownAt(over, ISOLATED_AFTER_MS), false, JSON.stringify(over));
  assert.equal(shownAt({ standing: 'joining' }, ISOLATED_AFTER_MS), true);
});

test('isolation ends when a device is reached', () => {
  const lone = new Isolation();
  const look = (alive: number, nowMs: number): boolean => {
    lone.update(statusOf({ alive }), nowMs);
    return lone.isIsolated;
  };
  look(1, 0);
  assert.equal(look(1, ISOLATED_AFTER_MS), true);
  assert.equal(look(2, 91_000), false);
  look(1, 92_000);
  assert.equal(look(1, 92_000 + ISOLATED_AFTER_MS), true);
  lone.update(null, 200_000);
  assert.equal(lone.isIsolated, false);
});

function openFirstSync(items = new Map<string, string>()) {
  const storage = {
    getItem: (name: string) => items.get(name) ?? null,
    setItem: (name: string, value: string) => void items.set(name, value),
    removeItem: (name: string) => void items.delete(name),
  };
  return new FirstSync(storage, 'skipped');
}

test('the first sync does not look for devices while some are connected', () => {
  const sync = openFirstSync();
  sync.update(statusOf({ standing: 'joining', alive: 3, keys: 5 }), { received: 1, total: 8 }, 0);
  assert.equal(firstSyncText(sync), '5 items synced. Connected to 2 devices.');
});

test('a skipped or caught-up first sync stays in the background until the join ends', () => {
  for (const caughtUp of [false, true]) {
    const items = new Map<string, string>();
    const [first, reloaded] = [openFirstSync(items), openFirstSync(items)];
    first.update(statusOf({ standing: 'joining', caughtUp }), undefined, 0);
    assert.equal(first.isShown, !caughtUp);
    if (!caughtUp) first.skip();
    reloaded.update(null, undefined, 0);
    for (const sync of [first, reloaded]) {
      sync.update(statusOf({ standing: 'joining', sources: 1 }), undefined, 0);
      assert.deepEqual([sync.isShown, sync.isInBackground], [false, true]);
    }
    reloaded.update(statusOf(), undefined, 0);
    assert.deepEqual([reloaded.isInBackground, items.size], [false, 0]);
  }
});

test('the note suggests a removal only if others have the data', () => {
  assert.equal(awaitedText({}, String, true), '');
  assert.match(awaitedText({ waitingFor: ['Van'] }, String, true), /^Syncing.*Van.*If .* lost or broken, remove it/);
  assert.match(awaitedText({ waitingFor: ['Van'] }, String, false), /an admin can remove it/);
  assert.equal(
    awaitedText({ waitingFor: ['Van', 'Desk'], caughtUp: true, mayHaveOnlyCopies: true }, String, true),
    'You can keep working. Syncing will finish as Desk and Van come back online.',
  );
});

test('the first sync says what is here and how long it takes', () => {
  const sync = openFirstSync();
  const at = ({ owed, ...over }: Over & { owed: number }, nowMs: number, total = 64): string => (
    sync.update(statusOf({ standing: 'joining', ...over }), { received: total - owed, total }, nowMs),
    firstSyncText(sync)
  );
  sync.update(statusOf(), undefined, 0);
  assert.equal(sync.isShown, false);
  assert.equal(at({ owed: 10 }, 0, 10), 'Nothing synced yet. Looking for other devices.');
  assert.equal(at({ owed: 64, sources: 2 }, 90_000), 'Nothing synced yet. Downloading from 2 devices.');
  assert.equal(
    at({ owed: 63, sources: 2, keys: 20 }, 91_000),
    '20 items synced. Downloading the rest from 2 devices.',
    'expected no estimate at the start',
  );
  assert.equal(
    at({ owed: 48, sources: 1, keys: 320 }, 150_000),
    '320 items synced. Downloading the rest from 1 device. About 3 minutes left.',
  );
  assert.deepEqual([sync.isShown, sync.done, sync.total], [true, 16, 64]);
  assert.equal(
    at({ owed: 48, sources: 1, keys: 320 }, 170_000),
    '320 items synced. Downloading the rest from 1 device.',
    'expected no estimate while the sync is stalled',
  );
  sync.skip();
  assert.equal(sync.isShown, false);
  sync.update(statusOf(), undefined, 171_000);
  assert.equal(at({ owed: 3 }, 172_000, 3), 'Nothing synced yet. Looking for other devices.');
  assert.deepEqual([sync.isShown, sync.total], [true, 3], 'another team must restart the progress');
  assert.equal(at({ owed: 16 }, 173_000), 'Looking for other devices.');
  assert.deepEqual([sync.done, sync.total], [48, 64], 'the progress must include partitions fetched earlier');
});

const REPORT: DoctorReport = {
  at: '',
  verdict: 'problem',
  summary: 'Bad',
  findings: [],
  facts: { keptAddresses: ['/ip4/1.2.3.4/tcp/1'], network: { dials: [] } } as unknown as DoctorReport['facts'],
};
const dialled = (outcome: DialResult['outcome']): DialResult => ({
  address: 'a',
  outcome,
  member: null,
  memberName: null,
  words: 'w',
  kept: true,
});

function opened(dial: (address: string) => Promise<DialResult>) {
  const asked: string[] = [];
  const tell =
    <T>(name: string, answer: T) =>
    (): Promise<T> =>
      Promise.resolve((asked.push(name), answer));
  const client = {
    doctor: tell('doctor', REPORT),
    forgetAddress: tell('forget', { keptAddresses: [] }),
    dial: ({ address }: { address: string }) => (asked.push(`dial ${address}`), dial(address)),
  };
  const never = () => () => undefined;
  const doctor = new Doctor({
    client,
    onEvent: never,
    onReconnect: never,
    refreshTeam: () => Promise.resolve(void asked.push('team')),
  });
  return { doctor, asked };
}

test('an address is not dialled twice concurrently', async () => {
  const { doctor, asked } = opened(() => Promise.resolve(dialled('reached')));
  try {
    await new Promise((resolve) => setImmediate(resolve));
    assert.deepEqual([doctor.report, doctor.keptAddresses, doctor.canDial], [REPORT, ['/ip4/1.2.3.4/tcp/1'], true]);
    await doctor.dial();
    assert.deepEqual(asked, ['doctor'], 'an empty address must not be dialled');
    doctor.address = ' desk:1 ';
    await Promise.all([doctor.dial(), doctor.dial()]);
    assert.deepEqual(asked, ['doctor', 'dial desk:1', 'doctor', 'team']);
    assert.deepEqual([doctor.address, doctor.result?.outcome, doctor.dialling], ['', 'reached', false]);
    await doctor.forget('desk:1');
    assert.deepEqual(asked.slice(-2), ['forget', 'doctor']);
  } finally {
    doctor.query.close();
  }
});

test('an invalid address is explained beside it', async () => {
  const { doctor } = opened((address) =>
    address === 'x' ? Promise.reject(new Error('no address')) : Promise.resolve(dialled('refused')),
  );
  try {
    doctor.address = 'x';
    await doctor.dial();
    assert.deepEqual([doctor.refusal, doctor.result, doctor.address], ['No address.', null, 'x']);
    doctor.address = 'desk:1';
    await doctor.dial();
    assert.deepEqual([doctor.refusal, doctor.result?.outcome, doctor.address], [null, 'refused', 'desk:1']);
  } finally {
    doctor.query.close();
  }
});
