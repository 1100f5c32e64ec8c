/**
 * `npm run bench:beside DIR`: compares plain puts and gets with those of the checkout in DIR. Each runs three members on
 * loopback, with values of 1 KiB and 64 requests in flight.
 *
 * Both teams run at once and take turns of about a second. The machine's drift then affects both alike, and neither is
 * idle for long enough to collect garbage, which would discard its optimized code. The second round starts them in the
 * opposite order.
 */
import { resolve } from 'node:path';
import { LAUNCHER, removeDir, temporaryDir } from '../cluster/harness/member-harness.ts';
import { drive } from './load.ts';
import type { PeerSystem } from './peer-system.ts';
import { cpuMicros } from './processes.ts';
import { startRingleaf } from './ringleaf.ts';

const VALUE = Buffer.alloc(1024, 'x');
const IN_FLIGHT = 64;
const TURN_REQUESTS = 1_500;
const WARM_UP_TURNS = 6;
const TURNS = 24;
const REQUESTS = {
  put: (system: PeerSystem, index: number, key: string) => system.put(index, key, VALUE),
  // A get goes to a different member than the one that took the write.
  get: async (system: PeerSystem, index: number, key: string) => void (await system.get(index + 1, key)),
};

interface Checkout {
  readonly launcher: string;
  /** The costs of all turns after the warm-up, by lines such as `puts, CPU`. */
  readonly sums: Map<string, number>;
}

interface Team extends Checkout {
  readonly dir: string;
  readonly system: PeerSystem;
}

/** The turns of the warm-up are negative. */
async function takeTurn(teams: readonly Team[], turn: number): Promise<void> {
  for (const [verb, request] of Object.entries(REQUESTS))
    for (const { system, sums } of turn % 2 === 0 ? teams : teams.toReversed()) {
      const before = cpuMicros(system.pids);
      const { opsPerSecond } = await drive(IN_FLIGHT, TURN_REQUESTS, (at) => request(system, at, `${turn}-${at}`));
      if (turn < 0) continue;
      for (const [unit, cost] of Object.entries({ time: 1 / opsPerSecond, CPU: cpuMicros(system.pids) - before }))
        sums.set(`${verb}s, ${unit}`, (sums.get(`${verb}s, ${unit}`) ?? 0) + cost);
    }
}

async function runRound(checkouts: readonly Checkout[]): Promise<void> {
  const teams: Team[] = [];
  try {
    for (const checkout of checkouts) {
      const dir = await temporaryDir();
      teams.push({ ...checkout, dir, system: await startRingleaf(dir, checkout.launcher) });
    }
    for (let turn = -WARM_UP_TURNS; turn < TURNS; turn += 1) await takeTurn(teams, turn);
  } finally {
    for (const { system, dir } of teams) await system.stop().finally(() => removeDir(dir));
  }
}

const [other] = process.argv.slice(2);
if (other === undefined) throw new Error('Name the folder of another checkout.');
const ours: Checkout = { launcher: LAUNCHER, sums: new Map() };
const theirs: Checkout = { launcher: resolve(other, 'main/ringleaf.js'), sums: new Map() };
await runRound([ours, theirs]);
await runRound([theirs, ours]);
for (const [line, cost] of ours.sums)
  console.log(`${line}: ${(cost / (theirs.sums.get(line) ?? NaN)).toFixed(2)} of the other checkout's`);
