/** This device's membership status, as data and as a message. */
import { isActive } from '../../p2p/index.ts';
import { toBy, toIso, whoIn } from '../base/engine/outcomes.ts';
import type { MembershipInfo } from '../contract/index.ts';
import { formatAuthor } from '../base/formats/author.ts';
import type { Engine } from '../base/engine/engine.ts';
import type { Phrase } from '../contract/phrase.ts';
import { t } from '../shared/messages/membership.ts';

export function membershipOf(engine: Engine): MembershipInfo {
  const { status, removal } = engine.standing();
  if (removal === undefined || isActive(status)) return { status, removed: null };
  const { by, at } = removal;
  return { status, removed: { ...toBy(by, whoIn(engine)), at: at === undefined ? null : toIso(at) } };
}

export function removedPhrase({ removed }: MembershipInfo): Phrase {
  if (removed === null) return t.phrase('removedWithInviter');
  return t.phrase('removedBy', {
    name: formatAuthor({ id: removed.by, name: removed.byName, person: removed.byPerson }),
  });
}

/** Names the devices that this device's leave waits for, if there are any. */
export function leaveWarnings(engine: Engine | undefined): readonly Phrase[] {
  const names = engine?.leaveWaitsFor().map((member) => engine.nameOf(member)) ?? [];
  return names.length === 0 ? [] : [t.phrase('leaveWaiting', { names: names.toSorted().join(', ') })];
}
