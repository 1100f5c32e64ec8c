/** Real members that share one note, with the windows' timers on the team's virtual clock. */
import type { TestContext } from 'node:test';
import { BODY_FIELD } from '../../../main/shared/merge/body-field.ts';
import { formTeam, type Device } from '../../members/virtual-team.ts';
import type { VirtualClock } from '../../virtual-time.ts';
import type { SeededRandom } from '../world/random.ts';
import { SimulatedWindow } from './window.ts';

const NAMES = ['anna', 'ben', 'cleo', 'dan', 'eve'] as const;
/** Covers the last turn to save, and its way to every window. */
export const QUIET_MS = 20_000;

type Test = Pick<TestContext, 'after' | 'name'>;

export const CUT_KINDS = ['stall', 'disconnect'] as const;
type CutKind = (typeof CUT_KINDS)[number];

export interface RoomOptions {
  readonly people: number;
  readonly text: string;
  /** The text is the body of a row. */
  readonly isBody?: boolean;
  readonly lagMs?: () => number;
}

export async function openRoom(t: Test, { people, text, isBody = false, lagMs = () => 2 }: RoomOptions) {
  const { team, anna } = await formTeam(t, ['anna', ...NAMES.slice(1, people)], { partitions: 8 });
  useBrowserGlobals(t, team.clock);
  const name = { bucket: 'meetings', key: isBody ? 'Monday.json' : 'Monday.md' };
  await anna.call('beginBucket', { bucket: name.bucket });
  await anna.call('put', {
    ...name,
    encoding: 'utf8',
    value: isBody ? JSON.stringify({ room: 'Lab', [BODY_FIELD]: text, done: false }) : text,
    contentType: isBody ? 'application/json' : 'text/markdown',
  });
  const open = async (device: Device): Promise<SimulatedWindow> => {
    const window = new SimulatedWindow(device, (await device.call('status', {})).memberId, name, lagMs);
    await team.pass(1_000);
    return window;
  };
  const windows: SimulatedWindow[] = [];
  for (const device of team.devices) windows.push(await open(device));
  /** Lets the windows save, and reads the versions. */
  const stored = async (): Promise<readonly string[]> => {
    await team.pass(QUIET_MS);
    return (await anna.call('get', name)).siblings.map(({ value }) => value ?? '');
  };
  /** Cuts a device off for a time. A stall keeps its connections, so its messages arrive late. */
  const cut = async (device: Device, ms: number, kind: CutKind): Promise<void> => {
    if (kind === 'disconnect') team.network.separate([[device.name]]);
    const end = kind === 'stall' ? team.network.stall(device.name) : () => team.network.separate([]);
    await team.clock.sleep(ms);
    end();
  };
  return { team, windows, stored, cut };
}

/** Opens a room whose size, delays and kind of text follow from the seed. */
export async function openSeededRoom(t: Test, seed: number, random: SeededRandom, text: string) {
  const [lag, lagMsMax, linkMsMax] = [random.fork('lag'), random.pick([5, 20, 60]), random.pick([2, 30, 150])];
  const room = await openRoom(t, {
    people: 2 + (seed % 4),
    text,
    isBody: seed % 3 === 0,
    lagMs: () => lag.between(0, lagMsMax),
  });
  for (const { name } of room.team.devices)
    room.team.network.shape(name, { bytesPerSecond: 1e7, delayMs: random.between(0, linkMsMax), queueMs: 0 });
  return room;
}

function useBrowserGlobals(t: Test, clock: VirtualClock): void {
  const replace = (target: object, name: string, value: unknown): void => {
    const before = Object.getOwnPropertyDescriptor(target, name);
    Object.defineProperty(target, name, { value, configurable: true });
    t.after(() => (before ? Object.defineProperty(target, name, before) : Reflect.deleteProperty(target, name)));
  };
  const every = (run: () => void, ms: number): (() => void) => {
    let cancel = clock.after(ms, function again() {
      cancel = clock.after(ms, again);
      run();
    });
    return () => cancel();
  };
  const clear = (cancel?: () => void): void => cancel?.();
  replace(globalThis, 'setTimeout', (run: () => void, ms = 0) => clock.after(ms, run));
  replace(globalThis, 'setInterval', every);
  replace(globalThis, 'clearTimeout', clear);
  replace(globalThis, 'clearInterval', clear);
  replace(performance, 'now', () => clock.nowMs());
  replace(globalThis, 'document', { hidden: false });
  const ignore = (): null => null;
  replace(globalThis, 'localStorage', { getItem: ignore, setItem: ignore, removeItem: ignore, length: 0 });
}
