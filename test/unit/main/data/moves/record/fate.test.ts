import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type Act, depthAfter, type Fate, fateOf } from '../../../../../../main/data/moves/record/fate.ts';

interface Done extends Act {
  readonly seen: readonly Act[];
}

const KINDS = ['edit', 'move', 'forward', 'delete', 'depart'] as const;
const CREATION: Done = { kind: 'edit', seen: [], hasSeen: () => false };

/**
 * Every history that continues `acts` by at most `left` acts. The acts are sorted by what they have seen and by kind,
 * which skips histories that differ only in their numbering.
 */
function* histories(acts: readonly Done[], left: number, first = 0): Iterable<readonly Done[]> {
  yield acts;
  for (let code = first; left > 0 && code < 2 ** acts.length * KINDS.length; code += 1) {
    const kind = KINDS[code % KINDS.length]!;
    const seen = acts.filter((_, at) => Math.floor(code / KINDS.length / 2 ** at) % 2 === 1);
    const isCausal = seen.length > 0 && seen.every((one) => one.seen.every((act) => seen.includes(act as Done)));
    if (!isCausal || (kind !== 'edit' && !isKept(seen))) continue;
    const arrivals = seen.flatMap(({ arrival }) => arrival ?? []);
    const id = String((acts.length * 3) % 7);
    const place = (kind === 'move' || kind === 'forward') && {
      arrival: { log: '', id, depth: depthAfter(arrivals, kind) },
    };
    yield* histories([...acts, { kind, seen, hasSeen: (act) => seen.includes(act as Done), ...place }], left - 1, code);
  }
}

/** Replays the acts in causal order. Each edit or move claims the record, until a deletion removes the claim. */
function isKept(acts: readonly Done[]): boolean {
  let claims: Act[] = [];
  for (const [at, act] of acts.entries()) {
    const hasLeft = acts.slice(0, at).some((one) => one.kind === 'depart' && !act.hasSeen(one));
    if (act.kind === 'edit' || (act.kind === 'move' && !hasLeft)) claims.push(act);
    if (act.kind === 'delete' || act.kind === 'depart') claims = claims.filter((one) => !act.hasSeen(one));
    if (act.kind === 'depart') claims = claims.filter(({ kind }) => kind !== 'move');
  }
  return claims.length > 0;
}

function ordersOf(length: number): readonly (readonly number[])[] {
  if (length === 0) return [[]];
  return ordersOf(length - 1).flatMap((rest) => Array.from({ length }, (_, at) => rest.toSpliced(at, 0, length)));
}

function isEqual(a: Fate, b: Fate): boolean {
  const isAsked = a.overruled.length === b.overruled.length && a.overruled.every((one, at) => one === b.overruled[at]);
  return a.isLive === b.isLive && a.place === b.place && isAsked;
}

function checkHistories(length: number): void {
  const orders = Array.from({ length: length + 1 }, (_, count) => ordersOf(count));
  for (const acts of histories([CREATION], length)) {
    const demand = (holds: boolean, law: string): void => {
      if (holds) return;
      const steps = acts.map(
        ({ kind, seen }) => `${kind} after ${seen.map((one) => acts.indexOf(one as Done)).join()}`,
      );
      assert.fail(`${law}: ${steps.join('; ')}`);
    };
    const fate = fateOf(acts);
    const moves = acts.filter(({ arrival }) => arrival !== undefined);
    const own = moves.filter(({ kind }) => kind === 'move');
    const chosen = own.filter((one) => !own.some((later) => later.hasSeen(one)));
    const winner = moves.find(({ arrival }) => arrival === fate.place);
    const lost = chosen.filter((one) => one !== winner && winner?.hasSeen(one) !== true);
    demand(fate.isLive === isKept(acts), 'only a concurrent edit or direct move may keep a deleted record');
    demand(winner ? !moves.some((one) => one.hasSeen(winner)) : moves.length === 0, 'a latest move wins');
    demand(chosen.length === 0 || lost.length < chosen.length, "a direct move must win over a folder's move");
    demand(
      lost.length === fate.overruled.length && lost.every(({ arrival }) => fate.overruled.includes(arrival!)),
      "only a user's move may be reported as overruled",
    );
    // Members join two copies at a time, without knowing of the others.
    for (const rival of winner ? moves : []) {
      const known = acts.filter((act) => [winner!, rival].some((one) => one === act || one.hasSeen(act)));
      demand(fateOf(known).place === fate.place, 'the winner wins every join');
    }
    for (const order of orders[acts.length - 1]!)
      demand(
        isEqual(fateOf([CREATION, ...order.map((at) => acts[at]!)]), fate),
        'the order of arrival does not matter',
      );
  }
}

test('every history of up to four acts after the creation has its fate in every order', () => checkHistories(4));

// @tier full: several million orders
test('every history of up to five acts after the creation has its fate in every order', () => checkHistories(5));
