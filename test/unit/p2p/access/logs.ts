/** Access logs of a team whose members are named in the order of their seniority. */
import { AccessLog } from '../../../../p2p/access/access-log.ts';
import type { Claim, Statement } from '../../../../p2p/access/statement.ts';
import type { Access } from '../../../../p2p/types.ts';
import { fakeSigner } from '../../../sim/world/fake-signer.ts';

export const TEAM = 'orchard';
export const NAMES = ['ada', 'ben', 'cleo', 'dan'] as const;
export type Name = (typeof NAMES)[number];

export const ENABLE: Claim = { kind: 'enable', members: NAMES, removed: [] };

export function grant(member: string, access: Access): Claim {
  return { kind: 'grant', member, access, force: false };
}

export function logOf(member: string, statements: readonly Statement[] = []): AccessLog {
  const log = new AccessLog(TEAM, fakeSigner(member), {
    seniority: (a, b) => (a < b ? -1 : Number(a > b)),
    isMember: (one) => NAMES.some((name) => name === one),
  });
  log.offer(statements);
  return log;
}

export class Logs {
  readonly ada = logOf('ada');
  readonly ben = logOf('ben');
  readonly cleo = logOf('cleo');
  readonly dan = logOf('dan');

  sign(by: Name, claim: Claim): Statement {
    const statement = this[by].sign(claim);
    this[by].offer([statement]);
    return statement;
  }

  /** Confirms as an unchanged program does. */
  confirm(by: Name, members: readonly string[] = []): void {
    const statement = this[by].unconfirmed(by);
    if (statement !== undefined) this.sign(by, { kind: 'confirm', of: statement.id, members });
  }

  send(from: Name, to: Name): number {
    return this[to].offer(this[from].statements(), from).length;
  }

  /** Gossips until nobody learns anything new. */
  meet(): void {
    for (let round = 0; round < 20; round += 1) {
      const news = NAMES.flatMap((from) => NAMES.map((to) => this.send(from, to)));
      if (news.every((count) => count === 0)) return;
    }
    throw new Error('gossip did not converge');
  }

  /** Everybody's access in the eyes of one member. */
  seenBy(member: Name): string {
    return NAMES.map((name) => (this[member].excludes(name) ? 'removed' : this[member].of(name))).join(' ');
  }
}
