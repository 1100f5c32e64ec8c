/** The steps that real and simulated offices share, and their report. */
import { BACKGROUND, type BytesByKind } from './messages.ts';

export interface Sent {
  readonly kinds: BytesByKind;
  /** The bytes of IP packets, by connection and direction. The simulator has none. */
  readonly packets?: BytesByKind;
}

/** A team whose notes are on every device. One member does all the work. */
export interface Office {
  readonly running: () => number;
  readonly nowMs: () => number;
  readonly pass: (ms: number) => Promise<void> | void;
  /** The totals of the running members. */
  readonly sent: () => Promise<Sent> | Sent;
  readonly importAged: (key: string, boots: number) => Promise<void> | void;
  /** Reads and replaces a note, and describes the result. */
  readonly save: (key: string, text: string) => Promise<string> | void;
  /** Returns the number of earlier versions. */
  readonly history: (key: string) => Promise<number> | number;
  readonly rename?: (from: string, to: string) => Promise<void>;
  /** Opens all files, and describes the result. */
  readonly openFiles?: () => Promise<string>;
  readonly stopAllBut: (count: number) => Promise<void> | void;
}

export interface Workload {
  readonly boots: number;
  readonly idleMs: number;
}

const NOTE_BYTES = 2_000;
const LONG_BYTES = 50_000;
const VERSIONS = 10;
/** Members treat a peer as settled, or as down, after 30 s. */
const SETTLE_MS = 35_000;
/** The time for the work that a step causes on other members. */
const AFTERMATH_MS = 3_000;

/** The bytes of each step's messages and packets, by the step's name. Idle traffic is per member and second. */
export type Traffic = ReadonlyMap<string, { readonly messages: number; readonly packets: number | undefined }>;

export async function workday(
  office: Office,
  { boots, idleMs }: Workload,
): Promise<Record<'day' | 'evening', Traffic>> {
  const size = office.running();
  for (const time of ['day', 'evening']) await office.importAged(`aged ${time}`, boots);
  for (let version = 0; version <= VERSIONS; version += 1) {
    await office.save('long', textOf(version, LONG_BYTES));
    for (const key of ['new day', 'new evening', 'aged day', 'aged evening'])
      await office.save(key, textOf(version, NOTE_BYTES));
  }
  // A team's first rename also creates the move log.
  await office.save('draft', textOf(0, NOTE_BYTES));
  await office.rename?.('draft', 'final');
  const day = await measureSteps(office, 'day', idleMs);
  await office.stopAllBut(Math.ceil(size / 3));
  return { day, evening: await measureSteps(office, 'evening', idleMs) };
}

async function measureSteps(office: Office, time: string, idleMs: number): Promise<Traffic> {
  await office.pass(SETTLE_MS);
  console.log(`\n${time}, ${office.running()} running\nstep | result | packets, kB | messages, kB | by kind, kB`);
  const idle = await measure(office, async () => office.pass(idleMs));
  const memberSeconds = (office.running() * idle.ms) / 1_000;
  print('idle | per member and second', idle.packets, idle.kinds, memberSeconds);
  const traffic = new Map([
    ['idle', { messages: total(idle.kinds) / memberSeconds, packets: idle.packets && idle.packets / memberSeconds }],
  ]);

  const step = async (name: string, act: () => Promise<string | void>): Promise<void> => {
    let result = '';
    const { packets, kinds, ms } = await measure(office, async () => {
      const startMs = office.nowMs();
      result = [await act(), `${Math.round(office.nowMs() - startMs)} ms`].filter(Boolean).join(', ');
      await office.pass(AFTERMATH_MS);
    });
    const beyondIdle = packets && Math.max(0, packets - ((idle.packets ?? 0) * ms) / idle.ms);
    const caused = kinds.filter(([kind]) => !BACKGROUND.test(kind));
    print(`${name} | ${result}`, beyondIdle, caused);
    traffic.set(name, { messages: total(caused), packets: beyondIdle });
  };
  const { rename, openFiles } = office;
  await step('history', async () => `${await office.history('long')} versions`);
  for (const age of ['new', 'aged']) {
    const key = `${age} ${time}`;
    await step(`save, ${age}`, async () => office.save(key, textOf(0, NOTE_BYTES)));
    if (rename) await step(`rename, ${age}`, () => rename(key, `${key} renamed`));
  }
  if (openFiles) await step('files', openFiles);
  return traffic;
}

type Rows = readonly (readonly [name: string, bytes: number])[];

async function measure(office: Office, act: () => Promise<void>) {
  const [before, startMs] = [await office.sent(), office.nowMs()];
  await act();
  const after = await office.sent();
  return {
    ms: office.nowMs() - startMs,
    kinds: growth(after.kinds, before.kinds),
    packets: after.packets && total(growth(after.packets, before.packets)),
  };
}

function growth(after: BytesByKind, before: BytesByKind = {}): Rows {
  return Object.entries(after)
    .map(([name, bytes]) => [name, bytes - (before[name] ?? 0)] as const)
    .filter(([, bytes]) => bytes > 0)
    .toSorted(([, a], [, b]) => b - a);
}

function print(label: string, packets: number | undefined, kinds: Rows, divisor = 1): void {
  const kB = (bytes: number): string => (bytes / divisor / 1_000).toFixed(2);
  const byKind = kinds.map(([kind, bytes]) => `${kind} ${kB(bytes)}`).join(', ');
  console.log([label, packets === undefined ? '' : kB(packets), kB(total(kinds)), byKind].join(' | '));
}

const total = (rows: Rows): number => rows.reduce((sum, [, bytes]) => sum + bytes, 0);
const textOf = (version: number, bytes: number): string => `Version ${version}. `.padEnd(bytes, 'Oak and ash. ');
