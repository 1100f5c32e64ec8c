/** Runs four weeks of an office. A working day lasts seconds, and the clocks skip the rest. */
import { Violation } from '../checkers/violation.ts';
import type { Tamper } from '../mutants/tamper.ts';
import { SeededRandom } from '../world/random.ts';
import { PartTimeTeam } from './part-time-team.ts';
import { Progress } from './progress.ts';
import { type Day, drawSchedule, JOINER, type Schedule } from './schedule.ts';

const DAY_MS = 86_400_000;
const AFTERNOON_MS = 4_000;
const KEYS = 12;
const WRITES_A_DAY = 6;
/** The date follows the clock at once, because a device is on for seconds only. */
const CONFIG = { standbyIntervalMs: 4_000, dateFollowsBy: 1e9 };

export interface OfficeOptions {
  /** Applies to every device. */
  readonly tamper?: Tamper;
  /** Receives one line for each day. */
  readonly print?: (line: string) => void;
}

export interface OfficeResult {
  readonly violation: Violation | undefined;
  readonly counts: Readonly<Record<keyof PartTimeTeam['counts'] | 'joins' | 'leaves' | 'deaths', number>>;
}

export function runOffice(seed: number, { tamper = {}, print }: OfficeOptions = {}): OfficeResult {
  const schedule = drawSchedule(seed);
  const run = new OfficeRun(seed, schedule, tamper);
  try {
    for (const day of schedule.days) {
      try {
        run.work(day);
      } finally {
        print?.(`day ${day.date}: ${run.describe()}`);
      }
      run.close();
    }
    return { violation: undefined, counts: run.counts() };
  } catch (error) {
    if (error instanceof Violation) return { violation: error, counts: run.counts() };
    throw error;
  }
}

class OfficeRun {
  readonly #schedule: Schedule;
  readonly #office: PartTimeTeam;
  readonly #progress: Progress;
  readonly #random: SeededRandom;
  #date = 0;

  constructor(seed: number, schedule: Schedule, tamper: Tamper) {
    const { founders, hasFolder } = schedule;
    const office = new PartTimeTeam({
      seed,
      up: founders,
      partitions: 8,
      buckets: hasFolder ? { notes: 3, folder: 'all' } : { notes: 3 },
      config: CONFIG,
      tampers: Object.fromEntries([...founders, JOINER].map((name) => [name, tamper])),
    });
    if (hasFolder) office.ask('ada', { kind: 'set-bucket', bucket: 'folder', settings: { w: 2 } });
    for (let index = 0; index < KEYS; index += 1)
      office.write('ada', office.ref(hasFolder && index < 2 ? 'folder' : 'notes', `k${index}`));
    office.run(AFTERNOON_MS);
    this.#schedule = schedule;
    this.#office = office;
    this.#progress = new Progress(office);
    this.#random = new SeededRandom(seed, 'office');
    this.close();
  }

  work({ date, on }: Day): void {
    const office = this.#office;
    for (const member of office.members.values()) member.jump((date - this.#date) * DAY_MS);
    this.#date = date;
    office.open(...on);
    const [inviter] = office.online;
    if (inviter !== undefined && on.includes(JOINER) && !office.members.has(JOINER)) {
      office.join(JOINER, inviter.name);
      office.member(JOINER).jump(date * DAY_MS);
      office.run(AFTERNOON_MS);
    }
    this.#progress.meet(date);
    for (const [name, from] of this.#schedule.leaves) if (date >= from && office.isOnline(name)) office.leave(name);
    this.#request();
    office.run(AFTERNOON_MS);
    this.#progress.finish();
  }

  /** Some devices are shut down, and some lose power. */
  close(): void {
    const office = this.#office;
    const { dies } = this.#schedule;
    for (const member of office.members.values()) {
      if (this.#random.chance(0.2)) member.losePower();
      else member.stop();
    }
    if (dies !== undefined && this.counts().leaves > 0) office.dead.add(dies);
    office.checkNothingLost();
  }

  counts(): OfficeResult['counts'] {
    const { counts, members, dead } = this.#office;
    const joins = Number(members.get(JOINER)?.team?.roster.get(JOINER)?.status === 'up');
    const leaves = [...members.values()].filter(({ team }) => team?.departed === 'left').length;
    return { ...counts, joins, leaves, deaths: dead.size };
  }

  describe(): string {
    const running = [...this.#office.members.values()].filter(({ isRunning }) => isRunning);
    return running.map(({ name, team }) => `${name} ${team?.roster.get(name)?.status}`).join(', ');
  }

  #request(): void {
    const [office, random] = [this.#office, this.#random];
    const names = office.online.map(({ name }) => name);
    const refs = [...office.keys.values()];
    if (names.length === 0) return;
    for (const ref of refs) office.read(random.pick(names), ref);
    for (let turn = 0; turn < WRITES_A_DAY; turn += 1) {
      const ref = random.pick(refs);
      office.write(random.pick(names), ref, random.chance(0.7));
      office.run(random.between(0, 400));
      office.read(random.pick(names), ref);
    }
  }
}
