/** The state and commands of the "Start here" page. It reads and writes through the members' public HTTP API. */
import * as v from 'valibot';
import type { MemberInfo, ReadResult } from '../../contract/index.ts';
import { TOUR_RECORD } from '../demo-workshop.ts';
import type { SampleMember } from '../sample-member.ts';
import type { SampleTeam } from '../sample-team.ts';
import { advance, type MemberState, type Progress, type Report, START } from './progress.ts';

const memberIndex = v.picklist([0, 1, 2]);
export const COMMAND = v.variant('action', [
  v.object({ action: v.picklist(['on', 'off', 'cut', 'connect', 'edit']), member: memberIndex }),
  v.object({ action: v.picklist(['heal', 'finish', 'restart']) }),
]);
type Command = v.InferOutput<typeof COMMAND>;

export interface TourState extends Progress {
  /** `bucket/key`, encoded for a window's route. */
  readonly record: string;
  readonly members: readonly MemberState[];
}

const KEY = encodeURIComponent(TOUR_RECORD.key);
const RECORD_PATH = `/v1/buckets/${TOUR_RECORD.bucket}/keys/${KEY}`;
const FIELDS = v.fallback(v.pipe(v.string(), v.parseJson(), v.record(v.string(), v.unknown())), {});
/** Each member's edit. Any two clash on the price, and also change a field that merges without a question. */
const EDITS = [
  { raise: 150, set: { status: 'Confirmed' } },
  { raise: 400, set: { finish: 'Oil' } },
  { raise: 275, set: { customer: 'Mill House Hotel' } },
] as const;

export class Tour {
  readonly #team: SampleTeam;
  #progress = START;
  #observing: Promise<TourState> | undefined;
  #commands: Promise<unknown> = Promise.resolve();

  constructor(team: SampleTeam) {
    this.#team = team;
  }

  /** Concurrent callers share one observation, so the progress never sees states out of order. */
  state(): Promise<TourState> {
    return (this.#observing ??= this.#observe().finally(() => (this.#observing = undefined)));
  }

  /** Runs commands one at a time, and observes before each so that the progress misses no state. */
  run(command: Command): Promise<void> {
    const done = this.#commands.then(() => this.state()).then(() => this.#apply(command));
    this.#commands = done.catch(() => undefined);
    return done;
  }

  async #observe(): Promise<TourState> {
    const members = await Promise.all(
      this.#team.members.map(async (member) => {
        const { name, person, url, isCut } = member;
        const power = member.node.state;
        const report = power === 'running' ? await fetchMemberReport(member).catch(() => null) : null;
        return { name, person, url: url.href, power, isCut, report };
      }),
    );
    this.#progress = advance(this.#progress, members);
    return { ...this.#progress, record: `${TOUR_RECORD.bucket}/${KEY}`, members };
  }

  async #apply(command: Command): Promise<void> {
    const team = this.#team;
    switch (command.action) {
      case 'on':
      case 'off':
        return team.setOn(team.members[command.member], command.action === 'on');
      case 'cut':
      case 'connect':
        return team.setCut(team.members[command.member], command.action === 'cut');
      case 'edit':
        return edit(team.members[command.member], EDITS[command.member]);
      case 'heal':
        for (const member of team.members) {
          if (member.isCut) await team.setCut(member, false);
          await team.setOn(member, true);
        }
        return;
      case 'finish':
        if (this.#progress.step === 'ring') this.#progress = { ...this.#progress, step: 'done' };
        return;
      case 'restart':
        this.#progress = { ...this.#progress, step: 'cut' };
    }
  }
}

async function fetchMemberReport(member: SampleMember): Promise<Report> {
  const [members, { siblings = [] }] = await Promise.all([
    member.json<readonly MemberInfo[]>('GET', '/v1/members'),
    read(member),
  ]);
  return {
    peers: members
      .filter(({ memberId }) => memberId !== member.node.memberId)
      .map(({ name, liveness, hintsFor }) => ({ name, liveness, hints: hintsFor }))
      .sort((a, b) => a.name.localeCompare(b.name, 'en')),
    versions: siblings.map(({ dot, value, writtenByPerson, writtenByName }) => ({
      dot,
      author: writtenByPerson ?? writtenByName,
      fields: v.parse(FIELDS, value),
    })),
  };
}

/** Uses R = 1, which an isolated member can meet. A deleted or renamed record has no siblings. */
async function read(member: SampleMember): Promise<Partial<ReadResult>> {
  const response = await member.request('GET', `${RECORD_PATH}?r=one`, { headers: { accept: 'application/json' } });
  if (![200, 300, 404].includes(response.status))
    throw new Error(`Couldn’t read from ${member.name}: ${await response.text()}`);
  return (await response.json()) as Partial<ReadResult>;
}

/** Writes with the offline fallback, as the window does. */
async function edit(member: SampleMember, { raise, set }: (typeof EDITS)[number]): Promise<void> {
  if (member.node.state !== 'running') throw new Error(`${member.name} is off. Turn it on first.`);
  const [current] = (await read(member)).siblings ?? [];
  if (current === undefined)
    throw new Error(`“${TOUR_RECORD.key}” was deleted or renamed. Undo that change in Ringleaf first.`);
  const price = (Number(v.parse(FIELDS, current.value)['price']) || 0) + raise;
  await member.json('PATCH', `${RECORD_PATH}?fallback=true`, { set: { ...set, price } });
}
