/** The team of `npm run demo` and `npm run dev`: three members with sample records and two real conflicts. */
import { existsSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Bucket } from '../client/index.ts';
import { type Cluster, type ClusterMemberOptions, startCluster } from '../embed/testing.ts';
import { DISPUTED_ITEM, writeWorkshop } from './demo-workshop.ts';
import { SampleMember } from './sample-member.ts';
import { messageOf } from '../shared/message-of.ts';

const ANNA = { name: 'Front desk', person: 'Anna Demo' };
const BEN = { name: 'Workshop', person: 'Ben Demo' };
const CLEO = { name: 'Office', person: 'Cleo Demo' };
const NOTE_KEY = 'shopping.md';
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
const CLOSING_UP = ['Switch off the compressor', 'Put oily rags in the metal bin', 'Lock the timber store'];

interface SampleOptions extends Pick<ClusterMemberOptions, 'onLog' | 'logLevel'> {
  /** Keeps the team between runs. */
  readonly dir?: string;
}

export class SampleTeam {
  readonly cluster: Cluster<3>;
  readonly members: readonly [SampleMember, SampleMember, SampleMember];

  private constructor(cluster: Cluster<3>) {
    const [anna, ben, cleo] = cluster.members;
    this.cluster = cluster;
    this.members = [
      new SampleMember(anna, ANNA.person),
      new SampleMember(ben, BEN.person),
      new SampleMember(cleo, CLEO.person),
    ];
  }

  static async open({ dir, ...logging }: SampleOptions = {}): Promise<SampleTeam> {
    console.log('Starting three members on this machine…');
    // The marker is written last, so an interrupted first run starts over.
    const marker = dir === undefined ? undefined : join(dir, 'complete');
    const isComplete = marker !== undefined && existsSync(marker);
    if (dir !== undefined && !isComplete) rmSync(dir, { recursive: true, force: true });
    const members = [
      { ...ANNA, ...logging },
      { ...BEN, ...logging },
      { ...CLEO, ...logging },
    ] as const;
    const team = new SampleTeam(await startCluster({ members, createTeam: 'Demo joinery', partitions: 256, dir }));
    if (!isComplete) await team.#writeSamples();
    if (marker !== undefined) writeFileSync(marker, '');
    return team;
  }

  async setOn({ node }: SampleMember, isOn: boolean): Promise<void> {
    if (!isOn) await this.cluster.stop(node);
    else if (node.state === 'stopped') await this.cluster.restart(node);
  }

  setCut(member: SampleMember, isCut: boolean): Promise<void> {
    member.isCut = isCut;
    const isolated = this.members.filter((one) => one.isCut).map(({ node }) => [node]);
    return isolated.length === 0 ? this.cluster.heal() : this.cluster.partition(...isolated);
  }

  async #writeSamples(): Promise<void> {
    await writeWorkshop(this.members);
    await this.#writeNotes();
    // With fewer copies than members, a sloppy write can go to a fallback.
    await this.members[0].json('PUT', '/v1/buckets/pairs', { n: 2, sloppy: true });
    for (const [author, record, comment] of COMMENTS)
      await this.members[author].json('POST', `${pathOf(record)}/comments`, comment);
    await this.#writeConflicts();
  }

  async #writeNotes(): Promise<void> {
    const [first] = this.members;
    await notesOf(first).put(NOTE_KEY, NOTE);
    await notesOf(first).put('Monday meeting.md', MEETING);
    const items = CLOSING_UP.map((text, at) => ({ id: `step-${at}`, text, done: at === 0 }));
    await first.json('PUT', pathOf('notes/Closing up'), { items });
    await first.json('PUT', '/v1/buckets/notes/title', { title: 'Notes' });
  }

  /** Two members change the same keys on opposite sides of a network partition. */
  async #writeConflicts(): Promise<void> {
    console.log('Creating sample conflicts between two disconnected members…');
    const [first, second] = this.members;
    await this.cluster.settle();
    await this.cluster.partition([second.node]);
    await editOffline(first, 'Tea', { 'In stock': 10 });
    await editOffline(second, 'Envelopes', { 'In stock': 9, Minimum: 6 });
    await this.cluster.heal();
    await this.cluster.settle();
  }
}

/** Opens the team, runs `main`, and exits after Ctrl-C or another stop signal. Members end with this process. */
export async function runUntilStopped(
  options: SampleOptions,
  main: (team: SampleTeam) => Promise<void>,
): Promise<never> {
  let team: SampleTeam | undefined;
  const run = async (): Promise<void> => {
    team = await SampleTeam.open(options);
    await main(team);
  };
  const stopped = new Promise((resolve) => {
    for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, resolve);
  });
  try {
    await Promise.race([run(), stopped]);
    await stopped;
  } catch (error) {
    console.error(messageOf(error));
    process.exitCode = 1;
  }
  await team?.cluster.close();
  process.exit();
}

async function editOffline(member: SampleMember, purchase: string, fields: object): Promise<void> {
  const stock = member.node.client.bucket<object>(DISPUTED_ITEM.bucket);
  await notesOf(member).update(NOTE_KEY, () => `${NOTE}- ${purchase}\n`, { w: 'any' });
  await stock.update(DISPUTED_ITEM.key, (item) => ({ ...item, ...fields }), { w: 'any' });
}

function notesOf({ node }: SampleMember): Bucket<string> {
  return node.client.bucket('notes', { as: 'text', contentType: 'text/markdown' });
}

/** @param record `bucket/key` */
function pathOf(record: string): string {
  const [bucket = '', ...key] = record.split('/');
  return `/v1/buckets/${bucket}/keys/${encodeURIComponent(key.join('/'))}`;
}
