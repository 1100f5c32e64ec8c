// @tier full: a long simulation; the random seeds check the same invariants
/** CV-21: earlier versions are transferred with their key to each new owner. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { PENDING_VERSIONS_ROW } from '../../../p2p/repair/pending-versions.ts';
import { keyRef } from '../../../p2p/ring/position.ts';
import { encodeMessage } from '../../../p2p/wire/codec.ts';
import type { Message } from '../../../p2p/wire/message.ts';
import { intercept } from '../world/intercept.ts';
import { Lab } from '../world/lab.ts';
import type { SimMember } from '../world/member.ts';

const KEYS = 40;

/** Writes the texts in turn, reading the current context before each. */
function writeOver(lab: Lab, key: string, texts: readonly string[], by = 'ada'): void {
  for (const text of texts) {
    const read = lab.ask(by, { kind: 'get', bucket: 'notes', key, r: 'one' });
    assert.ok(read?.kind === 'read');
    assert.equal(lab.put('notes', key, text, by, { context: read.context, w: 'one' })?.kind, 'written');
  }
}

function earlierAt(lab: Lab, name: string, key: string): readonly string[] {
  const history = lab.ask(name, { kind: 'history', bucket: 'notes', key });
  assert.ok(history?.kind === 'history', history?.kind);
  return history.versions.map(({ value }) => new TextDecoder().decode(value));
}

function leave(lab: Lab, name: string, by: string): void {
  assert.equal(lab.ask(name, { kind: 'leave', force: false })?.kind, 'departing');
  lab.until(`${name} has left`, () => lab.core(by).team.roster.get(name)?.status === 'left');
}

/** Adds a member that receives the third version of `k` while joining, and crashes before fetching the first two. */
function joinWithoutPast(lab: Lab, name: string): SimMember {
  writeOver(lab, 'k', ['first', 'second']);
  lab.join(name);
  lab.until(`ada knows ${name}`, () => lab.core('ada').team.roster.get(name) !== undefined);
  writeOver(lab, 'k', ['third']);
  const [member, { id }] = [lab.member(name), keyRef('notes', 'k', lab.partitions)];
  lab.until(`${name} has the key`, () => member.disk.objects.has(id));
  lab.run(30);
  member.crash();
  member.start();
  lab.until(`${name} is up`, () => lab.status(name) === 'up');
  assert.equal(member.disk.versionsOf(id).length, 0);
  return member;
}

/** Ada wrote keys while ben was offline, and her link is slow to transfer their versions. */
function workedAlone(): { readonly lab: Lab; readonly keys: readonly string[]; readonly texts: readonly string[] } {
  const lab = new Lab({ up: ['ada', 'ben'], buckets: { notes: 'all' } });
  lab.member('ben').crash();
  const keys = Array.from({ length: 15 }, (_, number) => `k${number}`);
  const texts = Array.from({ length: 6 }, (_, number) => `${number}`.repeat(200_000));
  for (const key of keys) writeOver(lab, key, texts);
  lab.network.slow('ada', 1_000_000);
  return { lab, keys, texts };
}

test('CV-21 no earlier version is lost when three devices become six', () => {
  const lab = new Lab({ up: ['ada', 'ben', 'cleo'], buckets: { notes: 3 } });
  for (let key = 0; key < KEYS; key += 1) writeOver(lab, `k${key}`, [`old ${key}`, `new ${key}`]);
  for (const name of ['dan', 'eve', 'fay']) {
    lab.join(name);
    lab.until(`${name} is up`, () => lab.status(name) === 'up');
  }
  lab.until('each key is on exactly its owners', () => lab.stray() === undefined, 600_000);
  for (let key = 0; key < KEYS; key += 1) assert.deepEqual(earlierAt(lab, 'ada', `k${key}`), [`old ${key}`]);
});

test('CV-21 a new member gets versions that only one of two devices has', () => {
  const lab = new Lab({ up: ['ada', 'ben'], buckets: { notes: 'all' } });
  for (const [here, away] of [
    ['ada', 'ben'],
    ['ben', 'ada'],
  ] as const) {
    writeOver(lab, here, ['first'], here);
    lab.until('both members have the key', () => lab.difference() === undefined);
    lab.member(away).crash();
    writeOver(lab, here, ['second', 'third', 'fourth'], here);
    lab.member(away).start();
    lab.until('both members have the last version', () => lab.difference() === undefined);
  }
  lab.join('cleo');
  lab.until('cleo is up', () => lab.status('cleo') === 'up');
  for (const name of ['ada', 'ben']) leave(lab, name, 'cleo');
  for (const name of ['ada', 'ben']) lab.member(name).crash();
  for (const key of ['ada', 'ben']) assert.deepEqual(earlierAt(lab, 'cleo', key), ['third', 'second', 'first'], key);
});

test('CV-21 a key written during a join arrives with its history', () => {
  const lab = new Lab({ up: ['ada'], buckets: { notes: 'all' } });
  writeOver(lab, 'k', ['first', 'second']);
  const read = lab.ask('ada', { kind: 'get', bucket: 'notes', key: 'k' });
  assert.ok(read?.kind === 'read');
  const { context } = read;
  lab.join('ben');
  lab.until('ada knows ben', () => lab.core('ada').team.roster.get('ben') !== undefined);
  assert.equal(lab.put('notes', 'k', 'third', 'ada', { context })?.kind, 'written');
  lab.until('ben is up', () => lab.status('ben') === 'up');
  const { id } = keyRef('notes', 'k', lab.partitions);
  lab.until('ben has both versions', () => lab.member('ben').disk.versionsOf(id).length === 2);
  leave(lab, 'ada', 'ben');
  lab.member('ada').crash();
  assert.deepEqual(earlierAt(lab, 'ben', 'k'), ['second', 'first']);
});

test('CV-21 a key’s history arrives later if its writer went offline at once', () => {
  const lab = new Lab({ seed: 3, up: ['ada'], buckets: { notes: 'all' } });
  writeOver(lab, 'k', ['first', 'second']);
  lab.join('ben');
  lab.until('ada knows ben', () => lab.core('ada').team.roster.get('ben') !== undefined);
  writeOver(lab, 'k', ['third']);
  const { id } = keyRef('notes', 'k', lab.partitions);
  lab.until('ben has the key', () => lab.member('ben').disk.objects.has(id));
  lab.member('ada').crash();
  lab.until('ada is seen as offline', () => lab.core('ben').team.liveness('ada') !== 'alive', 300);
  lab.run(10_000);
  assert.equal(lab.member('ben').disk.versionsOf(id).length, 0);
  lab.member('ada').start();
  lab.until('ben has the history', () => lab.member('ben').disk.versionsOf(id).length === 2);
});

test('CV-21 after a crash, a joiner gets a key’s history from the owner that drops it', () => {
  for (const [others, giveUp] of [
    [['ada'], (lab: Lab) => leave(lab, 'ada', 'ben')],
    [
      ['ada', 'cleo'],
      (lab: Lab) => lab.until('each key is on exactly its owners', () => lab.stray() === undefined, 600_000),
    ],
  ] as const) {
    const lab = new Lab({ up: others, buckets: { notes: 1 } });
    const keys = Array.from({ length: KEYS }, (_, key) => `k${key}`);
    for (const key of keys) writeOver(lab, key, ['first', 'second']);
    lab.join('ben');
    lab.until('ada knows ben', () => lab.core('ada').team.roster.get('ben') !== undefined);
    for (const key of keys) writeOver(lab, key, ['third']);
    lab.member('ben').crash();
    lab.member('ben').start();
    lab.until('ben is up', () => lab.status('ben') === 'up');
    giveUp(lab);
    for (const key of keys)
      assert.deepEqual(earlierAt(lab, 'ben', key), ['second', 'first'], `${others.length} ${key}`);
  }
});

test('CV-21 a connection that breaks during a transfer loses no version', () => {
  const lab = new Lab({ up: ['ada'], buckets: { notes: 'all' } });
  for (let key = 0; key < KEYS; key += 1) writeOver(lab, `k${key}`, ['old', 'new']);
  lab.join('ben');
  let isBroken = false;
  lab.onMessage = (_from, _to, message) => {
    isBroken ||= message.kind === 'versions' && message.keys.length > 0;
  };
  lab.until('the versions are requested', () => isBroken);
  lab.member('ada').crash();
  lab.run(1_000);
  lab.member('ada').start();
  lab.until('ben is up', () => lab.status('ben') === 'up');
  leave(lab, 'ada', 'ben');
  lab.member('ada').crash();
  for (let key = 0; key < KEYS; key += 1) assert.deepEqual(earlierAt(lab, 'ben', `k${key}`), ['old'], `k${key}`);
});

test('CV-21 the versions of a lost reply are fetched later', () => {
  const lab = new Lab({ up: ['ada'], buckets: { notes: 'all' } });
  // More keys than fit in one batch.
  const keys = Array.from({ length: 300 }, (_, number) => `k${number}`);
  for (const key of keys) writeOver(lab, key, ['old', 'new']);
  const { node } = lab.member('ada');
  let lost = 0;
  intercept(node, (event, step) =>
    step(event).filter((effect) => {
      const isLost = effect.kind === 'send' && effect.message.kind === 'versions-reply' && lost === 0;
      lost += Number(isLost);
      return !isLost;
    }),
  );
  lab.join('ben');
  lab.until('ben is up', () => lab.status('ben') === 'up');
  assert.equal(lost, 1);
  const lacking = (): readonly string[] =>
    keys.filter((key) => lab.member('ben').disk.versionsOf(keyRef('notes', key, lab.partitions).id).length === 0);
  assert.notDeepEqual(lacking(), []);
  lab.until('ben has all versions', () => lacking().length === 0, 120_000);
});

test('CV-21 large versions are split over several replies', () => {
  const lab = new Lab({ up: ['ada'], buckets: { notes: 'all' } });
  const texts = Array.from({ length: 5 }, (_, number) => `${number}`.repeat(200_000));
  writeOver(lab, 'k', texts);
  let answers = 0;
  lab.onMessage = (_from, _to, message) => {
    answers += Number(message.kind === 'versions-reply');
  };
  lab.join('ben');
  lab.until('ben is up', () => lab.status('ben') === 'up');
  assert.ok(answers > 1, `expected several replies, got ${answers}`);
  leave(lab, 'ada', 'ben');
  lab.member('ada').crash();
  assert.deepEqual(
    earlierAt(lab, 'ben', 'k').map((text) => text[0]),
    ['3', '2', '1', '0'],
  );
});

test('CV-21 a history too large for one disk query is transferred in full', () => {
  const lab = new Lab({ up: ['ada'], buckets: { notes: 'all' } });
  lab.ask('ada', { kind: 'set-bucket', bucket: 'notes', settings: { historyVersions: 50 } });
  const texts = Array.from({ length: 45 }, (_, number) => String.fromCodePoint(65 + number).repeat(900_000));
  writeOver(lab, 'k', texts);
  let most = 0;
  lab.onMessage = (_from, to, message) => {
    if (to === 'ada' && message.kind === 'versions')
      most = Math.max(
        most,
        ...message.keys.map(
          ({ known }) =>
            known.length - lab.member('ben').disk.versionsOf(keyRef('notes', 'k', lab.partitions).id).length,
        ),
      );
  };
  lab.join('ben');
  lab.until('ben is up', () => lab.status('ben') === 'up');
  leave(lab, 'ada', 'ben');
  assert.equal(lab.member('ben').disk.versionsOf(keyRef('notes', 'k', lab.partitions).id).length, texts.length - 1);
  assert.ok(most < 40, `${most} versions were held in memory`);
});

test('CV-21 a device that worked offline hands off all versions before leaving', () => {
  const { lab, keys, texts } = workedAlone();
  lab.member('ben').start();
  lab.until('the members are connected', () => lab.core('ada').team.liveness('ben') === 'alive');
  assert.equal(lab.ask('ada', { kind: 'leave', force: false })?.kind, 'departing');
  lab.until('ada has left', () => lab.core('ben').team.roster.get('ada')?.status === 'left', 300_000);
  for (const key of keys)
    assert.equal(
      lab.member('ben').disk.versionsOf(keyRef('notes', key, lab.partitions).id).length,
      texts.length - 1,
      key,
    );
});

test('CV-21 a device that crashes during a transfer fetches the rest on restart', () => {
  const { lab, keys, texts } = workedAlone();
  const ben = lab.member('ben');
  const isWhole = (key: string): boolean =>
    ben.disk.versionsOf(keyRef('notes', key, lab.partitions).id).length === texts.length - 1;
  ben.start();
  lab.until('no key awaits handoff', () => lab.difference() === undefined && lab.member('ada').disk.hintBytes === 0);
  assert.ok(!keys.every(isWhole));
  ben.crash();
  ben.start();
  lab.until('ben has all versions', () => keys.every(isWhole), 300_000);
  lab.until('no transfer is pending', () => ben.disk.meta(PENDING_VERSIONS_ROW).length === 0);
});

test('CV-21 versions written offline while leaving are handed off too', () => {
  const lab = new Lab({ up: ['ada', 'ben'], buckets: { notes: 'all' } });
  writeOver(lab, 'before', ['first', 'second']);
  lab.until('both members have the key', () => lab.difference() === undefined);
  let [isOffered, isTaken] = [false, false];
  lab.onMessage = (_from, _to, message) => {
    isTaken ||= isOffered && message.kind === 'versions-offer-reply';
    isOffered ||= message.kind === 'versions-offer' && message.keys.length > 0;
  };
  assert.equal(lab.ask('ada', { kind: 'leave', force: false })?.kind, 'departing');
  while (!isTaken) lab.run(1);
  lab.member('ben').crash();
  lab.until('ada sees ben as offline', () => lab.core('ada').team.liveness('ben') !== 'alive');
  lab.run(5_000);
  assert.equal(lab.status('ada'), 'leaving');
  const keys = Array.from({ length: 15 }, (_, number) => `k${number}`);
  const texts = Array.from({ length: 6 }, (_, number) => `${number}`.repeat(200_000));
  for (const key of keys) writeOver(lab, key, texts);
  lab.network.slow('ada', 1_000_000);
  lab.member('ben').start();
  lab.until('ada has left', () => lab.core('ben').team.roster.get('ada')?.status === 'left', 300_000);
  for (const key of keys)
    assert.equal(
      lab.member('ben').disk.versionsOf(keyRef('notes', key, lab.partitions).id).length,
      texts.length - 1,
      key,
    );
});

test('CV-21 a device does not leave until a full disk can store its unique versions', () => {
  const lab = new Lab({ up: ['ada'], buckets: { notes: 'all' } });
  const ben = joinWithoutPast(lab, 'ben');
  ben.disk.isFull = true;
  let sent = 0;
  lab.onMessage = (_from, _to, message) => {
    sent += message.kind === 'versions-reply' ? message.versions.length : 0;
  };
  assert.equal(lab.ask('ada', { kind: 'leave', force: false })?.kind, 'departing');
  lab.run(60_000);
  for (let second = 0; second < 20; second += 1) {
    assert.deepEqual(
      [lab.status('ada'), lab.member('ada').node?.membership.members.departures.waitingFor()],
      ['leaving', ['ben']],
    );
    lab.run(1_000);
  }
  assert.equal(sent, 0, 'no version may be sent to a full disk');
  ben.disk.isFull = false;
  lab.until('ada has left', () => lab.core('ben').team.roster.get('ada')?.status === 'left');
  assert.deepEqual(earlierAt(lab, 'ben', 'k'), ['second', 'first']);
});

test('CV-21 a device that is busy for some seconds gets the versions of one that leaves', () => {
  const lab = new Lab({ up: ['ada'], buckets: { notes: 'all' } });
  const { node } = joinWithoutPast(lab, 'ben');
  intercept(node, (event, step) =>
    step(event).filter((effect) => {
      if (effect.kind !== 'send' || effect.message.kind !== 'versions-offer-reply') return true;
      const frame = encodeMessage(effect.message);
      lab.queue.after(3_000, () => lab.network.send('ben', 'ada', frame));
      return false;
    }),
  );
  leave(lab, 'ada', 'ben');
  lab.member('ada').crash();
  assert.deepEqual(earlierAt(lab, 'ben', 'k'), ['second', 'first']);
});

test('CV-21 a leaving device repeats an offer that was lost', () => {
  const lab = new Lab({ up: ['ada'], buckets: { notes: 'all' } });
  const { node } = joinWithoutPast(lab, 'ben');
  let offers = 0;
  intercept(node, (event, step) =>
    event.kind === 'message' && event.message.kind === 'versions-offer' && (offers += 1) === 1 ? [] : step(event),
  );
  leave(lab, 'ada', 'ben');
  lab.member('ada').crash();
  assert.deepEqual(earlierAt(lab, 'ben', 'k'), ['second', 'first']);
});

test('CV-21 a leaving device waits for an owner whose disk hangs', () => {
  const lab = new Lab({ up: ['ada'], buckets: { notes: 'all' } });
  const ben = joinWithoutPast(lab, 'ben');
  const { node } = ben;
  let wellAtMs: number | undefined;
  intercept(node, (event, step) => {
    if (event.kind !== 'answered' || event.answer.kind !== 'version-dots') return step(event);
    wellAtMs ??= lab.queue.nowMs + 15_000;
    if (lab.queue.nowMs >= wellAtMs) return step(event);
    lab.queue.at(wellAtMs, () => ben.feed(event));
    return [];
  });
  leave(lab, 'ada', 'ben');
  lab.member('ada').crash();
  assert.deepEqual(earlierAt(lab, 'ben', 'k'), ['second', 'first']);
});

test('CV-21 while one full disk blocks a departure, other peers get no repeated offers', () => {
  const lab = new Lab({ up: ['ada', 'ben', 'cleo'], buckets: { notes: 'all' } });
  const cleo = lab.member('cleo');
  writeOver(lab, 'k', ['first', 'second']);
  lab.until('all replicas have the write', () => lab.difference() === undefined);
  const { node } = cleo;
  // Cleo lacks the versions and has no space for them.
  intercept(node, (event, step) =>
    step(
      event.kind === 'answered' && event.answer.kind === 'version-dots'
        ? { ...event, answer: { ...event.answer, dots: [] } }
        : event,
    ),
  );
  cleo.disk.isFull = true;
  const offered: string[] = [];
  lab.onMessage = (_from, to, message) => {
    if (message.kind === 'versions-offer' && message.keys.length > 0) offered.push(to);
  };
  assert.equal(lab.ask('ada', { kind: 'leave', force: false })?.kind, 'departing');
  lab.until('cleo was offered the versions three times', () => offered.filter((to) => to === 'cleo').length >= 3);
  assert.equal(offered.filter((to) => to === 'ben').length, 1);
  cleo.disk.isFull = false;
  lab.until('ada has left', () => lab.core('ben').team.roster.get('ada')?.status === 'left');
});

test('CV-21 a leaving device does not report an empty history after a read error', () => {
  const lab = new Lab({ up: ['ada'], buckets: { notes: 'all' } });
  joinWithoutPast(lab, 'ben');
  const { node } = lab.member('ada');
  let failures = 0;
  intercept(node, (event, step) => {
    if (event.kind !== 'answered' || event.answer.kind !== 'history' || failures > 0) return step(event);
    failures += 1;
    return step({ kind: 'store-failed', token: event.token, failure: 'transient', message: 'too many open files' });
  });
  leave(lab, 'ada', 'ben');
  lab.member('ada').crash();
  assert.equal(failures, 1);
  assert.deepEqual(earlierAt(lab, 'ben', 'k'), ['second', 'first']);
});

test('CV-21 a hint that arrives between offer and fetch loses no version', () => {
  const lab = new Lab({ up: ['ada'], buckets: { notes: 'all' } });
  const { disk } = joinWithoutPast(lab, 'ben');
  writeOver(lab, 'k', ['fourth']);
  lab.put('notes', 'other', 'text');
  const [{ id }, ada] = [keyRef('notes', 'k', lab.partitions), lab.member('ada')];
  lab.until('ben has the fourth version', () => disk.versionsOf(id).length === 1);
  const object = ada.disk.objects.get(id)?.bytes;
  assert.ok(object !== undefined);
  const say = (message: Message): void => {
    lab.network.send('ada', 'ben', encodeMessage(message));
    lab.run(10);
  };
  // Ben fetches versions one key at a time.
  disk.slowness = 20;
  say({
    kind: 'versions-offer',
    id: 1,
    keys: [{ bucket: 'notes', key: 'other', kept: [{ actor: 'ada', counter: 99 }] }],
  });
  say({
    kind: 'versions-offer',
    id: 2,
    keys: [{ bucket: 'notes', key: 'k', kept: ada.disk.versionsOf(id).map(({ dot }) => dot) }],
  });
  say({
    kind: 'replicate',
    id: 3,
    bucket: 'notes',
    key: 'k',
    object,
    standsFor: undefined,
    asPrimary: false,
    readEpoch: 0,
  });
  lab.run(5_000);
  assert.equal(disk.versionsOf(id).length, 3);
});

test('CV-21 a device asks again for versions that its full disk refused', () => {
  const lab = new Lab({ up: ['ada', 'ben'], buckets: { notes: 'all' } });
  const [{ disk }, { id }] = [lab.member('ben'), keyRef('notes', 'k', lab.partitions)];
  lab.member('ben').crash();
  writeOver(lab, 'k', ['first', 'second', 'third']);
  lab.onMessage = (_from, _to, message) => {
    if (message.kind === 'versions-reply' && message.versions.length > 0) disk.isFull = disk.objects.has(id);
  };
  lab.member('ben').start();
  lab.until("ben's disk is full", () => disk.isFull);
  lab.run(20_000);
  assert.deepEqual([disk.objects.has(id), disk.versionsOf(id).length], [true, 0]);
  lab.onMessage = () => undefined;
  disk.isFull = false;
  lab.until('ben has the versions', () => disk.versionsOf(id).length === 2);
});

test('CV-21 versions of deleted records are read about once, and not all in memory at a time', () => {
  const lab = new Lab({ up: ['ada'], buckets: { notes: 'all' } });
  const [keys, texts] = [48, Array.from({ length: 5 }, (_, number) => `${number}`.repeat(200_000))];
  for (let key = 0; key < keys; key += 1) {
    writeOver(lab, `k${key}`, texts);
    const read = lab.ask('ada', { kind: 'get', bucket: 'notes', key: `k${key}`, r: 'one' });
    assert.ok(read?.kind === 'read');
    assert.equal(
      lab.ask('ada', {
        kind: 'put',
        bucket: 'notes',
        key: `k${key}`,
        value: undefined,
        contentType: '',
        context: read.context,
        w: 'one',
      })?.kind,
      'written',
    );
  }
  let [looks, unwritten, most] = [0, 0, 0];
  const { node } = lab.member('ada');
  intercept(node, (event, step) => {
    looks += Number(event.kind === 'answered' && event.answer.kind === 'history');
    return step(event);
  });
  const written = (): number =>
    Array.from(
      { length: keys },
      (_, key) => lab.member('ben').disk.versionsOf(keyRef('notes', `k${key}`, lab.partitions).id).length,
    ).reduce((sum, count) => sum + count, 0);
  lab.onMessage = (_from, _to, message) => {
    if (message.kind !== 'versions-reply') return;
    unwritten += message.versions.length;
    most = Math.max(most, unwritten - written());
  };
  lab.join('ben');
  lab.until('ben is up', () => lab.status('ben') === 'up');
  assert.equal(written(), keys * texts.length);
  assert.ok(looks <= 3 * keys * texts.length, `histories were read ${looks} times`);
  assert.ok(most < 200, `${most} versions were held in memory`);
});
