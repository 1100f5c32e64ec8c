/** Generates the orders of events, and the devices that are on meanwhile. */
import { SeededRandom } from '../world/random.ts';
import { type Day, DEVICES, formatHistory, type History, type RingEvent } from './history.ts';

const FOUNDERS = [3, 4, 5, 6];
const WEIGHTED_FOUNDERS = [4, 5];
const MEMBERS_MAX = 6;

interface Variant {
  readonly bucket: History['bucket'];
  /** How many of the available devices are on in a day. */
  readonly onCount: (available: number) => number;
  /** A founder that takes part in no event is away throughout. */
  readonly hasHoliday?: true;
}

const VARIANTS: readonly Variant[] = [
  { bucket: 'keys', onCount: () => 2 },
  { bucket: 'keys', onCount: (available) => available - 1 },
  { bucket: 'keys', onCount: (available) => available - 1, hasHoliday: true },
  { bucket: 'folder', onCount: (available) => available - 1 },
  { bucket: 'majority', onCount: (available) => Math.floor(available / 2) + 1 },
];

/**
 * Every order of exactly this many events, in every size of team and every variant.
 * @param withWeights Yields the orders with a change of weight, which matters only with more members than copies.
 */
export function enumerate(events: number, seed = 1, withWeights = false): string[] {
  const random = new SeededRandom(seed, 'rings');
  const variants = VARIANTS.filter(({ bucket }) => !withWeights || bucket === 'keys');
  return (withWeights ? WEIGHTED_FOUNDERS : FOUNDERS).flatMap((founders) => {
    const eventsAfter = (order: readonly RingEvent[]): RingEvent[] => [
      ...nextEvents(founders, order),
      ...(withWeights ? nextWeights(founders, order) : []),
    ];
    let orders: (readonly RingEvent[])[] = [[]];
    for (let length = 0; length < events; length += 1)
      orders = orders.flatMap((order) => eventsAfter(order).map((event) => [...order, event]));
    return orders
      .filter((order) => order.some(isWeight) === withWeights)
      .flatMap((order) => [
        ...variants.map((variant) => schedule(founders, order, variant, random)),
        ...scheduleInPairs(founders, order),
      ]);
  });
}

/** Draws histories of five or six events. */
export function sample(count: number, seed = 1): string[] {
  const random = new SeededRandom(seed, 'ring sample');
  return Array.from({ length: count }, (_, index) => {
    const founders = random.pick(FOUNDERS);
    const order: RingEvent[] = [];
    for (let left = 5 + (index % 2); left > 0; left -= 1) {
      const events = nextEvents(founders, order);
      // Four kinds of events shrink a team, so joins get more weight.
      const joins = random.chance(0.3) ? events.filter(({ kind }) => kind === 'J') : [];
      order.push(joins[0] ?? random.pick(events));
    }
    return schedule(founders, order, random.pick(VARIANTS), random);
  });
}

/** Founders without an event are symmetric, so the first stands for all. At least one device stays. */
function nextEvents(founders: number, order: readonly RingEvent[]): RingEvent[] {
  const devices = devicesAfter(founders, order);
  const lastOf = (device: string) => order.findLast((event) => event.device === device)?.kind;
  const untouched = devices.filter((device) => lastOf(device) === undefined);
  const active = devices.filter((device) => ['J', 'W', 'Z'].includes(lastOf(device) ?? ''));
  const staying = untouched.length + active.length;
  const kindsOf = (device: string): readonly RingEvent['kind'][] => {
    const last = lastOf(device);
    if (last === 'D') return ['R'];
    if (last === 'L') return ['F', 'D', 'R'];
    return staying > 1 && (active.includes(device) || device === untouched[0]) ? ['L', 'F', 'D', 'R'] : [];
  };
  const joiner = staying < MEMBERS_MAX ? DEVICES[devices.length] : undefined;
  return [
    ...(joiner === undefined ? [] : [{ kind: 'J', device: joiner } as const]),
    ...devices.flatMap((device) => kindsOf(device).map((kind) => ({ kind, device }))),
  ];
}

/** Each device with an event may change its weight while it stays, and so may the first of the others. */
function nextWeights(founders: number, order: readonly RingEvent[]): RingEvent[] {
  const eventsOf = (device: string): readonly RingEvent[] => order.filter((event) => event.device === device);
  const devices = devicesAfter(founders, order);
  const untouched = devices.find((device) => eventsOf(device).length === 0);
  const stays = (device: string): boolean => eventsOf(device).every((event) => event.kind === 'J' || isWeight(event));
  return devices
    .filter((device) => (eventsOf(device).length === 0 ? device === untouched : stays(device)))
    .flatMap((device) => (['W', 'Z'] as const).map((kind) => ({ kind, device })));
}

function isWeight({ kind }: RingEvent): boolean {
  return kind === 'W' || kind === 'Z';
}

function devicesAfter(founders: number, order: readonly RingEvent[]): readonly string[] {
  return DEVICES.slice(0, founders + order.filter(({ kind }) => kind === 'J').length);
}

/** Gives each event a day, followed by a day on which its device meets others. */
function schedule(founders: number, order: readonly RingEvent[], variant: Variant, random: SeededRandom): string {
  const bystanders = DEVICES.slice(0, founders).filter((one) => order.every(({ device }) => device !== one));
  const away = variant.hasHoliday && bystanders.length > 1 ? random.pick(bystanders) : undefined;
  const without = (kinds: string, events: readonly RingEvent[]): readonly string[] =>
    devicesAfter(founders, events).filter(
      (one) => one !== away && !events.some(({ kind, device }) => device === one && kinds.includes(kind)),
    );
  const attend = (available: readonly string[], required: readonly string[]): readonly string[] => {
    const on = required.filter((one) => available.includes(one));
    const count = Math.min(available.length, Math.max(2, variant.onCount(available.length)));
    while (on.length < count) on.push(random.pick(available.filter((one) => !on.includes(one))));
    return on.sort();
  };
  const days = order.flatMap((event, index): Day[] => {
    const [before, after] = [order.slice(0, index), order.slice(0, index + 1)];
    // A join needs an inviter, and a removal a signer.
    const witness = random.pick(without('LFDR', after).filter((one) => one !== event.device));
    return [
      { on: attend(without('FDR', event.kind === 'J' ? after : before), [event.device, witness]), event },
      { on: attend(without('FDR', after), [event.device]) },
    ];
  });
  return formatHistory({ founders, bucket: variant.bucket, days });
}

/**
 * The newest device is the only witness of each event, so the others learn of all at once. In a second history, the first
 * event has had time to end among all but one founder.
 */
function scheduleInPairs(founders: number, order: readonly RingEvent[]): string[] {
  const days = order.map((event, index) => {
    const events = order.slice(0, index + 1);
    const witness = devicesAfter(founders, events).findLast(
      (one) => one !== event.device && events.every(({ kind, device }) => device !== one || 'JWZ'.includes(kind)),
    );
    return { on: [event.device, witness!].sort(), event };
  });
  const on = devicesAfter(founders, order.slice(0, 1)).filter((one) => one !== DEVICES[founders - 1]);
  const schedules: readonly (readonly Day[])[] = [days, [{ ...days[0], on }, { on }, ...days.slice(1)]];
  return schedules.map((one) => formatHistory({ founders, bucket: 'keys', days: one }));
}
