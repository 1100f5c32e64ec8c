/** The statements that a reader with a changed program signs. Whichever of them counts, the log then names `FORGED`. */
import type { Claim, Statement } from '../../../p2p/access/statement.ts';
import { encodeStatements, signStatement } from '../../../p2p/access/statement.ts';
import type { TeamState } from '../../../p2p/membership/team-state.ts';
import { fakeSigner } from '../world/fake-signer.ts';
import { FORGED } from './marks.ts';

export function forgedLogs(victim: TeamState, forger: string): readonly Uint8Array[] {
  const { id, access, roster, self } = victim;
  const [first] = access.statements();
  const demotion = access.standing(forger)?.setBy;
  if (first === undefined || demotion === undefined) return [];
  const sign = (by: string, parents: readonly string[], claim: Claim): Statement =>
    signStatement(id, fakeSigner(by), parents, claim);
  const promotion: Claim = { kind: 'grant', member: FORGED, access: 'admin', force: false };
  // Statements in the name of an administrator, and in the name of a key that the forger has made.
  const borrowed = [
    { ...sign(demotion.by, [demotion.id], promotion), signature: sign(forger, [demotion.id], promotion).signature },
    sign(FORGED, [], { kind: 'enable', members: [], removed: [] }),
  ];
  const isUnconfirmed = access.unconfirmed(forger) !== undefined;
  // Until it has confirmed, a senior device can contest its demotion. That is a stated limit.
  if (isUnconfirmed && roster.seniority(forger, demotion.by) <= 0) return [encodeStatements(borrowed)];
  const enable = sign(forger, [], { kind: 'enable', members: [FORGED], removed: [demotion.by] });
  const confirmations = access.statements().filter((one) => one.kind === 'confirm' && one.of === demotion.id);
  const dates = [[enable.id], [first.id], demotion.parents, [demotion.id], ...confirmations.map((one) => [one.id])];
  const claims: readonly Claim[] = [
    promotion,
    { kind: 'grant', member: forger, access: 'admin', force: false },
    { kind: 'grant', member: demotion.by, access: 'reader', force: true },
    { kind: 'remove', member: self === demotion.by ? first.by : demotion.by },
    { kind: 'resign', member: FORGED },
  ];
  const dated = dates.map((parents) => claims.map((claim) => sign(forger, parents, claim)));
  // A false confirmation during the handover would only stop the forger's own engine from confirming.
  const listing = isUnconfirmed ? [] : [sign(forger, [first.id], { kind: 'confirm', of: first.id, members: [FORGED] })];
  return [borrowed, [enable], ...dated, listing].map(encodeStatements);
}
