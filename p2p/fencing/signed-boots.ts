/**
 * Boots (openings of a store) of each member, signed by its key. A heartbeat names its boot, and anybody can invent one.
 * So a member that hears of a later boot of itself believes it only with a signature, which a clone of its folder can
 * give and nobody else (`clone-detector.ts`).
 *
 *     on connecting          a member shows its boot, and again when it goes on above another
 *     on an unknown boot     it asks whoever told it, who has the signature or asks the members that it is connected to,
 *                            one of which has met that boot, and hands on what that one says
 */
import { ByteWriter } from '../bytes/byte-writer.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { TeamState } from '../membership/team-state.ts';
import type { Signer } from '../ports.ts';
import type { MemberId, Team } from '../types.ts';
import type { MessageOf } from '../wire/message.ts';

const PURPOSE = 'ringleaf life';
/** Boots that are remembered for each member; the oldest goes. */
const LIVES_KEPT = 4;
/** Questions are passed on no more often than this. */
const PASS_ON_EVERY_MS = 2_000;

export interface SignedBoot {
  readonly member: MemberId;
  /** Its boot nonce. */
  readonly boot: string;
  /** Its heartbeats are below those of the next number. */
  readonly number: number;
  readonly signature: Uint8Array;
}

export function signBoot({ id }: Pick<Team, 'id'>, signer: Signer, boot: string, number: number): SignedBoot {
  return {
    member: signer.member,
    boot,
    number,
    signature: signer.sign(signedBytes(id, { member: signer.member, boot, number })),
  };
}

export class SignedBoots {
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  readonly #proven: (boot: string) => void;
  readonly #proofs = new Map<MemberId, Map<string, SignedBoot>>();
  #own: SignedBoot | undefined;
  #passedOnMs = Number.NEGATIVE_INFINITY;
  /** Who asked last for what was not known here. */
  #asking: { readonly member: MemberId; readonly boot: string } | undefined;

  /** @param proven Told of each other boot of this member that is proven. */
  constructor(kernel: Kernel, team: TeamState, proven: (boot: string) => void) {
    this.#kernel = kernel;
    this.#team = team;
    this.#proven = proven;
  }

  /** Has this member's own key signed this boot, and that it got so far? */
  isProven(boot: string, number: number): boolean {
    return (this.#find(this.#team.self, boot)?.number ?? -1) >= number;
  }

  /** To somebody who has come. @param number Of this member's boot. */
  show(to: MemberId, number: number): void {
    const { identity } = this.#kernel;
    const team = this.#team;
    const { signer } = team;
    if (this.#own?.number !== number) this.#own = signBoot(team, signer, identity.bootNonce, number);
    this.#kernel.send(to, 'quorum', { kind: 'gossip-life', ...this.#own, isPassedOn: false });
  }

  /** To all connected members: this one is above another boot now. */
  showAll(number: number): void {
    for (const member of this.#team.peers()) if (this.#team.detector.isConnected(member)) this.show(member, number);
  }

  ask(of: MemberId, boot: string, number: number): void {
    this.#kernel.send(of, 'quorum', {
      kind: 'gossip-life',
      member: this.#team.self,
      boot,
      number,
      isPassedOn: false,
      signature: undefined,
    });
  }

  heard(from: MemberId, { member, boot, number, isPassedOn, signature }: MessageOf<'gossip-life'>): void {
    if (signature !== undefined) {
      this.#take({ member, boot, number, signature: signature.slice() });
      return;
    }
    const proof = this.#find(member, boot);
    if (proof !== undefined && proof.number >= number)
      this.#kernel.send(from, 'quorum', { kind: 'gossip-life', ...proof, isPassedOn });
    else if (!isPassedOn) this.#passOn(from, { member, boot, number });
  }

  #passOn(asking: MemberId, question: Omit<SignedBoot, 'signature'>): void {
    const { now } = this.#kernel;
    const { detector } = this.#team;
    if (now.nowMs - this.#passedOnMs < PASS_ON_EVERY_MS) return;
    this.#passedOnMs = now.nowMs;
    this.#asking = { member: asking, boot: question.boot };
    const others = this.#team.peers().filter((member) => member !== asking && detector.isConnected(member));
    for (const member of others)
      this.#kernel.send(member, 'quorum', { kind: 'gossip-life', ...question, isPassedOn: true, signature: undefined });
  }

  #take(proof: SignedBoot): void {
    const { identity } = this.#kernel;
    const team = this.#team;
    const { roster, self, signer } = team;
    const { member, boot, number } = proof;
    const isOwn = member === self && boot === identity.bootNonce;
    if (isOwn || !roster.isMember(member) || number <= (this.#find(member, boot)?.number ?? -1)) return;
    if (!signer.verify(member, signedBytes(team.id, proof), proof.signature)) return;
    const ofMember = this.#proofs.get(member) ?? new Map<string, SignedBoot>();
    ofMember.delete(boot);
    const [oldest] = ofMember.keys();
    if (ofMember.size >= LIVES_KEPT && oldest !== undefined) ofMember.delete(oldest);
    this.#proofs.set(member, ofMember.set(boot, proof));
    if (member === self) this.#proven(boot);
    if (this.#asking?.boot !== boot) return;
    this.#kernel.send(this.#asking.member, 'quorum', { kind: 'gossip-life', ...proof, isPassedOn: true });
    this.#asking = undefined;
  }

  #find(member: MemberId, boot: string): SignedBoot | undefined {
    return this.#proofs.get(member)?.get(boot);
  }
}

function signedBytes(teamId: string, { member, boot, number }: Omit<SignedBoot, 'signature'>): Uint8Array {
  return new ByteWriter().text(PURPOSE).text(teamId).text(member).text(boot).varint(number).finish();
}
