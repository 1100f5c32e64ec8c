/**
 * Each member's boots, signed with its key. Any peer can forge a heartbeat, so a member accepts a later boot of itself
 * only with a signature, which only a clone of its folder can produce (`clone-detector.ts`).
 *
 *     on connecting       a member sends its signed boot, and sends it again after overtaking another boot
 *     on an unknown boot  it queries the peer that reported the boot; if that peer lacks the signature, it
 *                         forwards the query to its connected peers and relays the reply
 */
import { ByteWriter } from '../bytes/byte-writer.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { TeamState } from '../membership/team-state.ts';
import type { Signer } from '../ports.ts';
import type { MemberId, Team } from '../types.ts';
import type { MessageOf } from '../wire/message.ts';

const PURPOSE = 'ringleaf life';
/** Boots kept per member; the oldest is evicted. */
const BOOTS_KEPT = 4;
/** Minimum interval between forwarded queries. */
const FORWARD_EVERY_MS = 2_000;

export interface SignedBoot {
  readonly member: MemberId;
  /** The boot's nonce. */
  readonly boot: string;
  /** The boot number. Its heartbeats are below those of the next number. */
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
  #forwardedMs = Number.NEGATIVE_INFINITY;
  /** The most recent forwarded query, whose reply must be relayed. */
  #forwarded: { readonly member: MemberId; readonly boot: string } | undefined;

  /** @param proven Called for each other boot of this member whose signature is verified. */
  constructor(kernel: Kernel, team: TeamState, proven: (boot: string) => void) {
    this.#kernel = kernel;
    this.#team = team;
    this.#proven = proven;
  }

  /** Whether this member's own key signed this boot with at least this number. */
  isProven(boot: string, number: number): boolean {
    return (this.#find(this.#team.self, boot)?.number ?? -1) >= number;
  }

  /** Sends this member's signed boot to a peer. */
  sendTo(to: MemberId, number: number): void {
    const { identity } = this.#kernel;
    const team = this.#team;
    const { signer } = team;
    if (this.#own?.number !== number) this.#own = signBoot(team, signer, identity.bootNonce, number);
    this.#kernel.send(to, 'quorum', { kind: 'gossip-life', ...this.#own, isPassedOn: false });
  }

  /** Sends the signed boot to all connected peers, after overtaking another boot. */
  sendToAll(number: number): void {
    for (const member of this.#team.peers()) if (this.#team.detector.isConnected(member)) this.sendTo(member, number);
  }

  requestProof(of: MemberId, boot: string, number: number): void {
    this.#kernel.send(of, 'quorum', {
      kind: 'gossip-life',
      member: this.#team.self,
      boot,
      number,
      isPassedOn: false,
      signature: undefined,
    });
  }

  receive(from: MemberId, { member, boot, number, isPassedOn, signature }: MessageOf<'gossip-life'>): void {
    if (signature !== undefined) {
      this.#accept({ member, boot, number, signature: signature.slice() });
      return;
    }
    const proof = this.#find(member, boot);
    if (proof !== undefined && proof.number >= number)
      this.#kernel.send(from, 'quorum', { kind: 'gossip-life', ...proof, isPassedOn });
    else if (!isPassedOn) this.#forward(from, { member, boot, number });
  }

  #forward(requester: MemberId, query: Omit<SignedBoot, 'signature'>): void {
    const { now } = this.#kernel;
    const { detector } = this.#team;
    if (now.nowMs - this.#forwardedMs < FORWARD_EVERY_MS) return;
    this.#forwardedMs = now.nowMs;
    this.#forwarded = { member: requester, boot: query.boot };
    const others = this.#team.peers().filter((member) => member !== requester && detector.isConnected(member));
    for (const member of others)
      this.#kernel.send(member, 'quorum', { kind: 'gossip-life', ...query, isPassedOn: true, signature: undefined });
  }

  #accept(proof: SignedBoot): void {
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
    if (ofMember.size >= BOOTS_KEPT && oldest !== undefined) ofMember.delete(oldest);
    this.#proofs.set(member, ofMember.set(boot, proof));
    if (member === self) this.#proven(boot);
    if (this.#forwarded?.boot !== boot) return;
    this.#kernel.send(this.#forwarded.member, 'quorum', { kind: 'gossip-life', ...proof, isPassedOn: true });
    this.#forwarded = undefined;
  }

  #find(member: MemberId, boot: string): SignedBoot | undefined {
    return this.#proofs.get(member)?.get(boot);
  }
}

function signedBytes(teamId: string, { member, boot, number }: Omit<SignedBoot, 'signature'>): Uint8Array {
  return new ByteWriter().text(PURPOSE).text(teamId).text(member).text(boot).varint(number).finish();
}
