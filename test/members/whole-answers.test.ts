// @tier ci
/**
 * Asks every reading route at every member of a team that has more members than copies. The expected answers are those
 * that the same team gave while it had three members, each with every key, so ids, contexts and times are compared too.
 */
import assert from 'node:assert/strict';
import type { IncomingMessage } from 'node:http';
import { json, text } from 'node:stream/consumers';
import { test } from 'node:test';
import { isDeepStrictEqual } from 'node:util';
import { storedRows } from '../../main/base/engine/every-key.ts';
import { decodeMessage } from '../../p2p/wire/codec.ts';
import type { OpenApi } from '../cluster/api/openapi-conformance.ts';
import { TIMEOUT } from '../patience.ts';
import { type Send, serveHttp } from './virtual-http.ts';
import { type Device, formTeam, type VirtualTeam } from './virtual-team.ts';
import { BUCKETS, PERSON, writeSample } from './whole-answers-data.ts';
import { ABOUT_THE_DEVICES, ABOUT_THIS_DEVICE, ACTIONS, FEEDS, type Probe, probesOf } from './whole-answers-routes.ts';

interface Answer {
  readonly status: number | undefined;
  /** The text, or the value of each line of JSON. */
  readonly content: unknown;
  /** The parts of the answer that say that it may be short. */
  readonly marks: readonly string[];
}

const MARK_HEADERS = ['x-partial', 'x-maybe-stale'];
const MARKS = [
  /"(partial|pending)":(true|\{|\[[^\]])/,
  /"maybeStale":true/,
  /"complete":false/,
  /"code":"(QUORUM_UNREACHABLE|PARTIAL_FEED|MAYBE_STALE)"/,
  // An id whose record may exist.
  /"state":"(unknown|arriving)"/,
  // A placement without a version, which names the owners that did not answer.
  /"dots":\[\],"silent":\["/,
];

test('every reading route gives the whole answer at every member, or marks it', TIMEOUT, async (t) => {
  const { team, ada, ben, cy } = await formTeam(t, ['ada', 'ben', 'cy']);
  for (const device of [ada, cy]) await device.call('rename', { person: PERSON });
  const sample = await writeSample(team, ben);
  const routes = probesOf(sample);
  const probes = Object.entries(routes).flatMap(([id, list]) => list.map((probe) => ({ id, ...probe })));
  await assertClassified(team, serveHttp(ada), Object.keys(routes));

  const askAll = (device: Device, send = serveHttp(device)) =>
    Promise.all(probes.map((probe) => ask(device, send, probe)));
  await team.pass(10_000);
  // The writer's user has another inbox.
  const [ofReaders, ofWriter] = await team.run(Promise.all([askAll(ada), askAll(ben)]));
  const failures: string[] = [];
  for (const [at, { id, shows }] of probes.entries()) {
    const { status, content, marks } = ofReaders[at]!;
    if (status !== 200 || marks.length > 0 || !shows.test(JSON.stringify(content)))
      failures.push(`three members: ${id} must show ${shows}, unmarked: ${JSON.stringify(ofReaders[at])}`);
  }

  const check = async (situation: string, demand: 'whole' | 'whole or marked'): Promise<void> => {
    const checkAt = async (device: Device): Promise<void> => {
      const send = serveHttp(device);
      const fail = (message: string) => failures.push(`${situation}, at ${device.name}: ${message}`);
      for (const [at, answer] of (await askAll(device, send)).entries()) {
        const whole = (device === ben ? ofWriter : ofReaders)[at]!;
        if (answer.marks.length > 0 ? demand === 'whole' : !isDeepStrictEqual(answer, whole))
          fail(`${probes[at]!.id} ${difference(answer, whole)}`);
      }
      for (const path of Object.values(FEEDS).flat())
        if ((await read(await send(path))).marks.length === 0) fail(`${path} is unmarked`);
    };
    await team.run(Promise.all(team.devices.filter(({ isRunning }) => isRunning).map(checkAt)), 60_000);
  };
  const withOwnerOff = async (work: () => Promise<void>): Promise<void> => {
    const { primaries } = await ada.call('placement', { bucket: 'notes', key: sample.note });
    const owner = team.devices.find(({ member }) => member.backend.memberId === primaries[0])!;
    await owner.stop();
    await work();
    await owner.start();
  };

  for (const name of ['dan', 'eve']) await (await team.join(name, ada)).call('rename', { person: PERSON });
  await untilSettled(team, 3);
  await duringJoin(team, 'fay', () => check('n: 3, during a join', 'whole or marked'));
  await untilSettled(team, 3);
  await check('n: 3, all online', 'whole');
  await withOwnerOff(() => check('n: 3, one offline', 'whole'));

  for (const bucket of BUCKETS) await ada.call('setBucket', { bucket, n: 1 });
  await untilSettled(team, 1);
  await check('n: 1, all online', 'whole');
  await withOwnerOff(() => check('n: 1, one offline', 'whole or marked'));
  await untilSettled(team, 1);
  await duringJoin(team, 'gus', () => check('n: 1, during a join', 'whole or marked'));

  failures.push(...team.devices.flatMap(({ errors }) => errors));
  assert.ok(failures.length === 0, ['Some answers are wrong:', ...failures].join('\n'));
});

async function assertClassified(team: VirtualTeam, send: Send, probed: readonly string[]): Promise<void> {
  const { paths } = (await team.run(send('/v1/openapi.json').then(json))) as OpenApi;
  const idsOf = (method: string) => Object.values(paths).flatMap((methods) => methods[method]?.operationId ?? []);
  const reading = [...idsOf('get'), ...idsOf('post').filter((id) => !ACTIONS.includes(id))];
  const listed = [...probed, ...Object.keys(FEEDS), ...ABOUT_THIS_DEVICE, ...ABOUT_THE_DEVICES];
  const unlisted = reading.filter((id) => !listed.includes(id));
  assert.deepEqual(unlisted, [], `add ${unlisted.join(', ')} to whole-answers-routes.ts`);
  assert.deepEqual([...listed, ...ACTIONS].sort(), [...idsOf('get'), ...idsOf('post')].sort());
}

/** Waits until all members are up and each key has `n` copies. A surplus copy would hide a read of the local store. */
function untilSettled(team: VirtualTeam, n: number): Promise<void> {
  return team.until(async () => {
    // A handoff waits for a quiet minute.
    await team.skip(35_000);
    for (const bucket of BUCKETS) {
      const rows = (await Promise.all(team.devices.map(({ store }) => storedRows(store, bucket, '')))).flat();
      assert.equal(
        rows.length,
        n * new Set(rows.map(({ key }) => key)).size,
        `each key in ${bucket} must have n copies`,
      );
    }
    for (const device of team.devices)
      for (const { status, liveness } of await device.call('members', {}))
        assert.equal(`${status} ${liveness}`, 'up alive');
  });
}

/** Runs `work` while a new device has received only a part of its share. */
async function duringJoin(team: VirtualTeam, name: string, work: () => Promise<void>): Promise<void> {
  const joiner = await team.add(name);
  let fetches = 0;
  team.network.loses = (frame, sender) =>
    sender === name && decodeMessage(frame).kind === 'fetch-keys' && (fetches += 1) > 1;
  await joiner.call('join', { invite: (await team.devices[0]!.call('invite', {})).invite, person: PERSON });
  await team.until(() => assert.ok(fetches > 1));
  await work();
  assert.equal((await joiner.call('status', {})).membership?.status, 'joining');
  team.network.loses = () => false;
}

async function ask(device: Device, send: Send, probe: Probe): Promise<Answer> {
  const path = typeof probe.path === 'string' ? probe.path : await probe.path(device);
  return read(await send(path, probe.body), probe);
}

async function read(response: IncomingMessage, { ignores = [], unordered }: Partial<Probe> = {}): Promise<Answer> {
  const { statusCode: status, headers } = response;
  const type = headers['content-type'] ?? '';
  const body = type.startsWith('text/event-stream') ? '' : await text(response);
  response.destroy();
  const comparable = (field: string, value: unknown): unknown => {
    if (ignores.includes(field)) return undefined;
    if (field !== unordered || !Array.isArray(value)) return value;
    return value.toSorted((a, b) => JSON.stringify(a).localeCompare(JSON.stringify(b)));
  };
  const marks = MARKS.flatMap((mark) => mark.exec(body)?.[0] ?? []);
  const lines = body.split('\n').filter((line) => line !== '');
  return {
    status,
    content: type.includes('json') ? lines.map((line): unknown => JSON.parse(line, comparable)) : body,
    marks: [
      ...MARK_HEADERS.filter((name) => name in headers),
      ...marks.filter((mark) => !ignores.some((field) => mark.startsWith(`"${field}"`))),
    ],
  };
}

function difference(answer: Answer, whole: Answer): string {
  if (answer.marks.length > 0) return `is marked with ${answer.marks.join(' ')}`;
  const [found, wanted] = [JSON.stringify(answer), JSON.stringify(whole)];
  const start = Math.max(0, found.split('').findIndex((char, at) => char !== wanted[at]) - 40);
  return `has ${found.slice(start, start + 200)} instead of ${wanted.slice(start, start + 200)}`;
}
