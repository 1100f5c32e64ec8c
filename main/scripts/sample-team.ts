/** The team of `npm run demo` and `npm run dev`: three members with sample records and two real conflicts. */
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { DISPUTED_ITEM, writeWorkshop } from './demo-workshop.ts';
import { SampleMember } from './sample-member.ts';
import { messageOf } from '../shared/message-of.ts';

const SETTLE_TIMEOUT_MS = 60_000;
const POLL_MS = 200;
const NOTE_KEY = 'notes/shopping.md';
const NOTE = 'Shopping\n\n- Coffee\n- Paper\n';
const MEETING =
  '## To order\n\n![Below minimum](view:inventory/below-minimum)\n\n## To do\n\n- [x] Empty the dust extractor\n- [ ] Service the [[/machines/Band saw|band saw]]\n';
/** The author's index, the record and the comment. */
const COMMENTS = [
  [
    0,
    'inventory/Sanding belt P120',
    { text: '@Ben Demo only four are left. Shall I order 20?', mentions: ['Ben Demo'] },
  ],
  [1, 'inventory/Sanding belt P120', { text: 'Make it 30, please. We start on the oak stairs next week.' }],
  [1, 'machines/Planer', { text: '@Cleo Demo is the motor still under warranty?', mentions: ['Cleo Demo'] }],
  [2, 'notes/Monday meeting.md', { text: 'That was the last bag.', quote: 'Empty the dust extractor' }],
] as const;
const STOCK_KEY = `${DISPUTED_ITEM.bucket}/${DISPUTED_ITEM.key}`;
const CLOSING_UP = ['Switch off the compressor', 'Put oily rags in the metal bin', 'Lock the timber store'];

export class SampleTeam {
  readonly members: readonly [SampleMember, SampleMember, SampleMember];
  readonly #dir: string;
  /** Lists the members' addresses. It is written last, so it exists only if the team is complete. */
  readonly #addressFile: string;
  #isClosed = false;

  constructor(dir: string, { showErrors = false } = {}) {
    this.#dir = dir;
    this.#addressFile = join(dir, 'addresses.txt');
    const addresses = existsSync(this.#addressFile) ? readFileSync(this.#addressFile, 'utf8').split('\n') : [];
    const member = (index: number, name: string, person: string): SampleMember => {
      const listen = addresses[index] ?? '/ip4/127.0.0.1/tcp/0';
      return new SampleMember({
        name,
        person,
        dir: this.#dirOf(index),
        machine: `demo-${index + 1}`,
        listen,
        showErrors,
      });
    };
    this.members = [
      member(0, 'Front desk', 'Anna Demo'),
      member(1, 'Workshop', 'Ben Demo'),
      member(2, 'Office', 'Cleo Demo'),
    ];
  }

  async open(): Promise<void> {
    console.log('Starting three members on this machine…');
    if (existsSync(this.#addressFile)) return this.restart();
    await this.#create();
    await writeWorkshop(this.members);
    await this.#writeNotes();
    // With fewer copies than members, a write can go to a fallback.
    await this.members[0].json('PUT', '/v1/buckets/pairs', { n: 2 });
    for (const [author, record, comment] of COMMENTS)
      await this.members[author].json('POST', `${pathOf(record)}/comments`, comment);
    await this.#writeConflicts();
    writeFileSync(this.#addressFile, this.members.map(({ listen }) => listen).join('\n'));
  }

  async restart(): Promise<void> {
    await this.#stopAll();
    await Promise.all(this.members.map((member) => this.#start(member)));
  }

  async setOn(member: SampleMember, isOn: boolean): Promise<void> {
    if (!isOn) await member.stop();
    else if (member.power === 'off') await this.#start(member);
  }

  /** After a cut, the member dials its peers at once. Its own retries back off to 30 s. */
  async setCut(member: SampleMember, isCut: boolean): Promise<void> {
    await member.setCut(isCut);
    if (isCut || member.power !== 'on') return;
    for (const peer of this.members) {
      if (peer === member || peer.isCut || peer.power !== 'on') continue;
      await member.json('POST', '/v1/dial', { address: peer.listen });
      await member.json('POST', '/v1/dial/forget', { address: peer.listen });
    }
  }

  /** Stops all members. An `open` or `restart` that is still running starts no more of them. */
  async close(): Promise<void> {
    this.#isClosed = true;
    await this.#stopAll();
  }

  async #create(): Promise<void> {
    for (const index of this.members.keys()) rmSync(this.#dirOf(index), { recursive: true, force: true });
    const [founder, ...joiners] = this.members;
    await this.#start(founder, ['--create-team', 'Demo joinery', '--partitions', '256']);
    for (const joiner of joiners) {
      const { invite } = await founder.json<{ invite: string }>('POST', '/v1/invites');
      await this.#start(joiner, ['--join', invite]);
    }
    await this.#untilConnected();
  }

  async #writeNotes(): Promise<void> {
    const [first] = this.members;
    await write(first, NOTE_KEY, NOTE, 'text/markdown');
    await write(first, 'notes/Monday meeting.md', MEETING, 'text/markdown');
    const items = CLOSING_UP.map((text, at) => ({ id: `step-${at}`, text, done: at === 0 }));
    await first.json('PUT', pathOf('notes/Closing up'), { items });
    await first.json('PUT', '/v1/buckets/notes/title', { title: 'Notes' });
  }

  /** Two members change the same keys on opposite sides of a network partition. */
  async #writeConflicts(): Promise<void> {
    console.log('Creating sample conflicts between two disconnected members…');
    const [first, second] = this.members;
    const note = await readContext(first, NOTE_KEY);
    const stock = await readContext(first, STOCK_KEY);
    const item = await first.json<object>('GET', pathOf(STOCK_KEY));
    await this.setCut(second, true);
    await write(first, NOTE_KEY, `${NOTE}- Tea\n`, 'text/markdown', note);
    await write(first, STOCK_KEY, JSON.stringify({ ...item, 'In stock': 10 }), 'application/json', stock);
    await write(second, NOTE_KEY, `${NOTE}- Envelopes\n`, 'text/markdown', note);
    await write(second, STOCK_KEY, JSON.stringify({ ...item, 'In stock': 9, Minimum: 6 }), 'application/json', stock);
    await this.setCut(second, false);
    await this.#untilConnected();
    await until('every member lists both conflicts', async () => {
      // Read repair brings the two versions together without waiting for anti-entropy.
      for (const key of [NOTE_KEY, STOCK_KEY]) await readContext(first, key);
      const lists = await this.#getFromAll<{ conflicts: readonly unknown[] }>('/v1/conflicts');
      return lists.every(({ conflicts }) => conflicts.length >= 2);
    });
  }

  #untilConnected(): Promise<void> {
    return until('the members are connected', async () => {
      const views = await this.#getFromAll<readonly { status: string; liveness: string }[]>('/v1/members');
      return views.every(
        (view) =>
          view.filter(({ status, liveness }) => status === 'up' && liveness === 'alive').length === views.length,
      );
    });
  }

  #getFromAll<T>(path: string): Promise<T[]> {
    return Promise.all(this.members.map((member) => member.json<T>('GET', path)));
  }

  async #start(member: SampleMember, args?: readonly string[]): Promise<void> {
    if (this.#isClosed) throw new Error('the team is closed');
    await member.start(args);
  }

  async #stopAll(): Promise<void> {
    await Promise.all(this.members.map((member) => member.stop()));
  }

  #dirOf(index: number): string {
    return join(this.#dir, `member-${index + 1}`);
  }
}

/** Runs `main`, waits for Ctrl-C or another stop signal, runs `cleanUp` and exits. */
export async function runUntilStopped(main: () => Promise<void>, cleanUp: () => Promise<void>): Promise<never> {
  const stopped = new Promise((resolve) => {
    for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, resolve);
  });
  try {
    await Promise.race([main(), stopped]);
    await stopped;
  } catch (error) {
    console.error(messageOf(error));
    process.exitCode = 1;
  }
  await cleanUp();
  process.exit();
}

async function readContext(member: SampleMember, record: string): Promise<string> {
  let context = '';
  await until(`${member.name} can read ${record}`, async () => {
    context = (await member.request('GET', pathOf(record))).headers.get('x-causal-context') ?? '';
    return context !== '';
  });
  return context;
}

/** An update uses `w=any`, so that it succeeds on an isolated member. */
async function write(
  member: SampleMember,
  record: string,
  body: string,
  type: string,
  context?: string,
): Promise<void> {
  const headers = { 'content-type': type, ...(context === undefined ? {} : { 'x-causal-context': context }) };
  const query = context === undefined ? '' : '?w=any';
  const response = await member.request('PUT', pathOf(record) + query, { headers, body });
  if (!response.ok) throw new Error(`${member.name} could not write ${record}: ${await response.text()}`);
}

/** @param record `bucket/key` */
function pathOf(record: string): string {
  const [bucket = '', ...key] = record.split('/');
  return `/v1/buckets/${bucket}/keys/${encodeURIComponent(key.join('/'))}`;
}

async function until(description: string, condition: () => Promise<boolean>): Promise<void> {
  const deadline = performance.now() + SETTLE_TIMEOUT_MS;
  while (!(await condition())) {
    if (performance.now() > deadline) throw new Error(`timed out waiting until ${description}`);
    await sleep(POLL_MS);
  }
}
