/** Applies the ring changes defined in `step.ts`. */
import type { Goings } from './goings.ts';
import type { Simulator } from './simulator.ts';
import type { ChurnKind, ChurnStep } from '../plans/step.ts';

interface Team {
  readonly sim: Simulator;
  readonly goings: Goings;
}

const CHURN: Readonly<Record<ChurnKind, (team: Team, step: ChurnStep) => void>> = {
  join: ({ sim }, { member }) => sim.join(member),
  leave: ({ goings }, { member }) => goings.leave(member),
  return: ({ goings }, { member }) => goings.comeBack(member),
  /** A device is lost permanently, and another member removes it from the team. */
  lose: ({ goings }, { member }) => goings.lose(member),
  weigh: ({ sim }, { member, amount = 1 }) => sim.members.get(member)?.move({ weight: amount }),
  zone: ({ sim }, { member, amount = 0 }) => sim.members.get(member)?.move({ zone: `zone ${amount}` }),
};

export function churn(team: Team, step: ChurnStep): void {
  const { sim } = team;
  sim.trace.add(step.member, step.kind);
  sim.hasRingChanged = true;
  CHURN[step.kind](team, step);
}
