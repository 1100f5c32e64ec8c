/** Two wired desks and a laptop in network namespaces, and what happens to them while a file crosses a slow link. */
import assert from 'node:assert/strict';
import { randomBytes, randomUUID } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import type { MemberInfo } from '../../../main/contract/index.ts';
import { LAUNCHER, removeDir, startMemberIn, temporaryDir, until, type SeatedMember } from './member-harness.ts';
import { NamespaceLab } from './namespace-lab.ts';
import type { LinkShape } from './shaped-wire.ts';
import { allSeeAll } from './team-steps.ts';

const KEYS = '/v1/buckets/office/keys';
const SAMPLE_EVERY_MS = 250;
/** Eight times what two copies of 20 MB take at 2 Mbit/s. */
const TRANSFER_MAX_MS = 20 * 60_000;
const TCP_ESTABLISHED = '01';

export interface OfficeInit {
  /** The second desk relays between the first desk and the laptop. */
  readonly isRelayed?: boolean;
  /** The names of further wired members. */
  readonly moreDesks?: readonly string[];
  readonly deskLauncher?: string;
  readonly laptopLauncher?: string;
}

export interface Office {
  readonly lab: NamespaceLab;
  readonly desk: SeatedMember;
  readonly otherDesk: SeatedMember;
  readonly laptop: SeatedMember;
  slowDown(shape: LinkShape): Promise<void>;
  close(): Promise<void>;
}

/** The laptop's link is as fast as the desks' until `slowDown`. */
export async function openOffice(init: OfficeInit = {}): Promise<Office> {
  const dir = await temporaryDir();
  const { moreDesks = [] } = init;
  const lab = new NamespaceLab(['desk', 'other', 'laptop', ...moreDesks].map((name) => ({ name, subnet: 0 })));
  const members: SeatedMember[] = [];
  const close = async (): Promise<void> => {
    await Promise.all(members.map((member) => member.kill()));
    lab.destroy();
    await removeDir(dir);
  };
  const start = async (name: string, launcher = LAUNCHER): Promise<SeatedMember> => {
    const invited = await members[0]?.ask('POST', '/v1/invites');
    const entry = invited ? ['--join', invited.json().invite] : ['--create-team', 'Test', '--partitions', '64'];
    const member = await startMemberIn(lab.prefix(name), join(dir, name), name, entry, launcher);
    members.push(member);
    return member;
  };
  try {
    lab.useCubic();
    const otherDesk = await start('other', init.deskLauncher);
    if (init.isRelayed === true) {
      assert.equal((await otherDesk.ask('PUT', '/v1/relay', { body: '{"enabled":true}' })).status, 200);
      lab.separate('laptop', 'desk');
    }
    const desk = await start('desk', init.deskLauncher);
    const laptop = await start('laptop', init.laptopLauncher);
    for (const name of moreDesks) await start(name, init.deskLauncher);
    await allSeeAll(members);
    await until('the team accepts writes', async () => (await writeNote(desk, '?w=all')) !== undefined);
    return { lab, desk, otherDesk, laptop, slowDown: (shape) => lab.shape('laptop', shape), close };
  } catch (error) {
    await close();
    throw error;
  }
}

/** @returns how long a new note took, in ms, or `undefined` if it was refused. */
export async function writeNote(member: SeatedMember, query = ''): Promise<number | undefined> {
  const beganMs = performance.now();
  const note = { headers: { 'content-type': 'text/markdown' }, body: 'A short note. '.repeat(16) };
  const { status } = await member.ask('PUT', `${KEYS}/${randomUUID()}${query}`, note);
  return status === 200 ? performance.now() - beganMs : undefined;
}

/** @returns the path of a new file of random bytes, and how long its upload took, in ms. */
export async function upload(member: SeatedMember, bytes: number): Promise<{ path: string; tookMs: number }> {
  const [path, body] = [`${KEYS}/${randomUUID()}`, randomBytes(bytes)];
  const beganMs = performance.now();
  const answer = await member.ask('PUT', path, { body });
  assert.equal(answer.status, 200, answer.text);
  return { path, tookMs: performance.now() - beganMs };
}

export interface Transfer {
  readonly uploadMs: number;
  /** From the start of the upload until every member has the whole file. */
  readonly everywhereMs: number;
  /** The times of the new notes at the first desk and at the laptop, in ms. A refused note took `Infinity`. */
  readonly deskNotesMs: readonly number[];
  readonly laptopNotesMs: readonly number[];
  readonly samples: number;
  /** The samples in which the laptop and a desk did not both report each other as alive. */
  readonly suspected: number;
  /** The laptop's TCP connections that ended. */
  readonly resets: number;
}

/** Uploads files of these sizes at `source`, all at once, and watches the team until every member has them. */
export async function watchTransfer(office: Office, source: SeatedMember, ...sizes: number[]): Promise<Transfer> {
  const { desk, otherDesk, laptop } = office;
  const beganMs = performance.now();
  let isOver = false;
  const repeat = async <T>(sample: () => Promise<T>): Promise<T[]> => {
    const samples: T[] = [];
    while (!isOver) {
      samples.push(await sample());
      await delay(SAMPLE_EVERY_MS);
    }
    return samples;
  };
  const transfer = async (): Promise<Pick<Transfer, 'uploadMs' | 'everywhereMs'>> => {
    const uploads = await Promise.all(sizes.map((bytes) => upload(source, bytes)));
    for (const { path } of uploads)
      for (const member of [desk, otherDesk, laptop]) {
        while ((await member.ask('GET', `${path}/local`)).json().state !== 'here') {
          assert.ok(performance.now() - beganMs < TRANSFER_MAX_MS, 'the file did not reach every member in time');
          await delay(SAMPLE_EVERY_MS);
        }
      }
    return { uploadMs: Math.max(...uploads.map(({ tookMs }) => tookMs)), everywhereMs: performance.now() - beganMs };
  };
  const [connections, suspicions, deskNotesMs, laptopNotesMs, times] = await Promise.all([
    repeat(() => connectionsOf(laptop)),
    repeat(() => isSuspected(office)),
    repeat(async () => (await writeNote(desk)) ?? Infinity),
    repeat(async () => (await writeNote(laptop)) ?? Infinity),
    transfer().finally(() => (isOver = true)),
  ]);
  return {
    ...times,
    deskNotesMs,
    laptopNotesMs,
    samples: suspicions.length,
    suspected: suspicions.filter(Boolean).length,
    resets: new Set(connections.flat()).size - (connections.at(-1)?.length ?? 0),
  };
}

async function isSuspected({ desk, otherDesk, laptop }: Office): Promise<boolean> {
  const doubts = async (member: SeatedMember, others: readonly SeatedMember[]): Promise<boolean> => {
    const known: MemberInfo[] = (await member.ask('GET', '/v1/members')).json();
    return others.some(({ memberId }) => known.find((one) => one.memberId === memberId)?.liveness !== 'alive');
  };
  const opinions = [doubts(desk, [laptop]), doubts(otherDesk, [laptop]), doubts(laptop, [desk, otherDesk])];
  return (await Promise.all(opinions)).includes(true);
}

/** The address pairs of the established TCP connections in a member's namespace. */
async function connectionsOf({ child }: SeatedMember): Promise<readonly string[]> {
  const tables = await Promise.all(['tcp', 'tcp6'].map((table) => readFile(`/proc/${child.pid}/net/${table}`, 'utf8')));
  const rows = tables.flatMap((table) => table.split('\n')).map((row) => row.trim().split(' '));
  return rows.filter((row) => row[3] === TCP_ESTABLISHED).map(([, local, remote]) => `${local} ${remote}`);
}
