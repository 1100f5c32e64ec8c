/** The place of this device in its team, for clients and for people. */
import { toRemovedBy, whoIn } from '../engine/answers.ts';
import type { MembershipInfo } from '../contract/index.ts';
import { whoWrote } from '../formats/who-wrote.ts';
import type { Engine } from '../engine/engine.ts';

export function standingOf(engine: Engine): MembershipInfo {
  const { status, removal } = engine.standing();
  if (removal === undefined) return { status, removed: null };
  return { status, removed: toRemovedBy(removal, whoIn(engine)) };
}

export function removedText({ removed }: MembershipInfo): string {
  const by =
    removed === null
      ? 'the device that let it in had been removed before'
      : `removed from the team by ${whoWrote({ id: removed.by, name: removed.byName, person: removed.byPerson })}`;
  return `This device is no longer in the team: ${by}. It keeps what it has, to be read and exported; join again with a new invite.`;
}
