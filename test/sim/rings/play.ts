/** Plays one history of the ring on the engine, and checks the laws in `README.md`. */
import { toHex } from '../../../p2p/bytes/bytes.ts';
import { demand, Violation } from '../checkers/violation.ts';
import type { Tamper } from '../mutants/tamper.ts';
import { PartTimeTeam } from '../office/part-time-team.ts';
import type { SimMember } from '../world/member.ts';
import { DEVICES, type History, parseHistory, type RingEvent } from './history.ts';
import { Writes } from './writes.ts';

const NAMES = ['ada', 'ben', 'cleo', 'dan', 'eve', 'fay', 'gus', 'hol'];
const PARTITIONS = [0, 1, 2, 3, 4, 5, 6, 7];
/** Fewer virtual nodes make a ring cheaper to compute. */
const WEIGHT = 0.25;
const CHANGED_WEIGHTS = { W: 2, Z: 0 };
const BUCKET = 'notes';
/** Time for the transfers that a meeting or an event starts. */
const WORK_MS = 1_500;
const SETTLE_MS = 120_000;
const WORST_DAYS = 3;

export interface PlayOptions {
  /** Applies to every device. */
  readonly tamper?: Tamper;
  /** Receives the devices' states after each step. */
  readonly print?: (line: string) => void;
}

export interface Played {
  readonly violation: Violation | undefined;
  readonly counts: PartTimeTeam['counts'];
}

export function play(text: string, options: PlayOptions = {}): Played {
  const run = new Run(parseHistory(text), options);
  try {
    run.play();
    return { violation: undefined, counts: run.team.counts };
  } catch (error) {
    if (!(error instanceof Violation)) throw error;
    run.print('at the end');
    return { violation: error, counts: run.team.counts };
  }
}

class Run {
  readonly team: PartTimeTeam;
  readonly #history: History;
  readonly #writes: Writes;
  readonly #print: PlayOptions['print'];
  /** If every device stores every key, one partition stands for all. */
  readonly #partitions: readonly number[];
  readonly #leavers = new Set<string>();
  readonly #weights = new Map<string, number>();
  #hasForcedLeave = false;

  constructor(history: History, { tamper = {}, print }: PlayOptions) {
    this.team = new PartTimeTeam({
      up: NAMES.slice(0, history.founders),
      partitions: PARTITIONS.length,
      buckets: { [BUCKET]: history.bucket === 'keys' ? 3 : 'all' },
      config: { exchangeIntervalMs: 15_000 },
      weights: Object.fromEntries(NAMES.map((name) => [name, WEIGHT])),
      tampers: Object.fromEntries(NAMES.map((name) => [name, tamper])),
    });
    this.#history = history;
    this.#writes = new Writes(this.team, BUCKET);
    this.#print = print;
    this.#partitions = history.bucket === 'keys' ? PARTITIONS : [0];
  }

  play(): void {
    if (this.#history.bucket === 'folder') {
      this.team.ask('ada', { kind: 'set-bucket', bucket: BUCKET, settings: { w: 2 } });
      this.team.run(WORK_MS);
    }
    for (const { on, event } of this.#history.days) {
      this.#open(on.map(nameOf));
      this.#writes.write(this.#partitions);
      if (event === undefined) continue;
      this.#apply(event);
      this.#work(`after ${event.kind}${event.device}`);
      this.#writes.write(this.#partitions);
    }
    this.#playWorstDays();
    this.#open([...this.team.members.keys()]);
    const staying = this.team.remaining.filter((one) => statusOf(one) === 'up' && this.#weights.get(one.name) !== 0);
    // The law is about default settings. A majority of all devices is out of reach for two leavers and a dead device.
    if (this.#history.bucket === 'majority' && this.#leavers.size > 1 && this.team.dead.size > 0) return;
    if (!this.#hasForcedLeave && this.team.dead.size <= 1 && staying.length >= 2) this.#settle();
  }

  print(title: string): void {
    this.#print?.([title, ...this.team.online.map((member) => this.#describe(member))].join('\n  '));
  }

  /** Switches off exactly the devices that have the rarest write, or the latest of those. */
  #playWorstDays(): void {
    const tried = new Set<string>();
    for (let day = 0; day < WORST_DAYS; day += 1) {
      const untried = this.#writes.holders().filter((names) => !tried.has(names.join()));
      const [off] = untried.reverse().sort((a, b) => a.length - b.length);
      const on = this.team.remaining.map(({ name }) => name).filter((name) => off?.includes(name) === false);
      if (off === undefined || on.length < 2) return;
      tried.add(off.join());
      this.#open(on);
    }
  }

  #open(names: readonly string[]): void {
    const { members, dead } = this.team;
    for (const member of members.values()) if (!names.includes(member.name)) member.stop();
    for (const name of names) if (!dead.has(name)) members.get(name)?.start();
    this.#work(`with ${names.join(', ')}`);
  }

  #work(title: string): void {
    const exchange = (): void =>
      this.#await('ends', 100, () => (this.#haveExchangedRings() ? undefined : 'the rings differ'));
    exchange();
    this.team.run(WORK_MS);
    exchange();
    this.print(title);
    this.#writes.checkKept();
    this.#writes.checkFound();
  }

  #haveExchangedRings(): boolean {
    const { online } = this.team;
    return (
      online.every(({ team }) => team!.alivePeers().length === online.length - 1) &&
      new Set(online.map(({ team }) => toHex(team!.placementHash()))).size <= 1
    );
  }

  #apply({ kind, device }: RingEvent): void {
    const { team } = this;
    const name = nameOf(device);
    if (kind === 'W' || kind === 'Z') {
      const weight = this.#weights.get(name) === CHANGED_WEIGHTS[kind] ? WEIGHT : CHANGED_WEIGHTS[kind];
      this.#weights.set(name, weight);
      return team.member(name).move({ weight });
    }
    const other = team.online.find((member) => member.name !== name && !this.#leavers.has(member.name))?.name;
    if (other === undefined) throw new Error(`${kind}${device} needs another device that is on, and stays`);
    if (kind === 'J') return team.join(name, other);
    if (kind === 'L') {
      if (team.ask(name, { kind: 'leave', force: false })?.kind === 'departing') this.#leavers.add(name);
      return;
    }
    this.#writes.checkKept();
    if (kind === 'F') {
      this.#hasForcedLeave ||= team.isOnline(name);
      team.ask(name, { kind: 'leave', force: true });
      team.until(`${name} has left`, () => !team.isOnline(name));
    } else {
      team.member(name).crash();
      team.dead.add(name);
      if (kind === 'R') team.ask(other, { kind: 'remove-member', member: name });
    }
    this.#writes.acceptLoss();
  }

  /** All living devices are on. */
  #settle(): void {
    const { team } = this;
    this.#await('ends', 500, () => {
      const late = team.online.find((member) => statusOf(member) !== 'up');
      return late && `${late.name} is still ${statusOf(late)}`;
    });
    this.#await('ends', 500, () => {
      const late = team.online.find(({ node }) => !node!.handoff.partitionFetcher.hasFetchedAll);
      return late && `${late.name} is still fetching`;
    });
    this.#writes.checkKept();
    this.#writes.checkFound();
    const { placement, pendingPlacement } = team.online[0]!.team!;
    // A device that has died while it joined or left keeps the ring unsettled until its removal.
    if (placement !== pendingPlacement) return;
    this.#await('settled', 500, () => {
      const late = team.online.find((member) => this.#provisional(member).length > 0);
      return late && `${late.name} is still provisional`;
    });
    this.#await('settled', 5_000, () => this.#writes.doubtfulRead(this.#partitions));
  }

  /** Runs until there is no objection. */
  #await(law: string, everyMs: number, objection: () => string | undefined): void {
    for (let waitedMs = 0; ; waitedMs += everyMs) {
      const message = objection();
      if (message === undefined) return;
      demand(waitedMs < SETTLE_MS, law, () => message);
      this.team.run(everyMs);
    }
  }

  #provisional({ node, team }: SimMember): readonly number[] {
    const { partitionFetcher } = node!.handoff;
    return PARTITIONS.filter((one) => team!.classes().some(({ n }) => partitionFetcher.isProvisional(n, one)));
  }

  #describe(member: SimMember): string {
    const { placement, pendingPlacement } = member.team!;
    const owners = [...new Set([placement, pendingPlacement])].map((ring) =>
      PARTITIONS.map((one) =>
        ring
          .preferenceList(one, 3)
          .primaries.map((name) => name[0])
          .sort()
          .join(''),
      ).join(' '),
    );
    const pending = PARTITIONS.filter((one) =>
      member.node!.handoff.partitionFetcher.isPending({ n: 3, bucket: undefined }, one),
    );
    const partitions = `pending [${pending.join('')}], provisional [${this.#provisional(member).join('')}]`;
    return `${member.name} ${statusOf(member)}: ${owners.join(' → ')}, ${partitions}`;
  }
}

function nameOf(device: string): string {
  return NAMES[DEVICES.findIndex((one) => one === device)]!;
}

function statusOf({ name, team }: SimMember): string | undefined {
  return team?.roster.get(name)?.status;
}
