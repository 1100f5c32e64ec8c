/**
 * Each member's signed statement that it has raised its collection epoch. A peer's `minEpoch` causes a store to be
 * archived only if the store's own member signed that epoch (`collection-epoch.ts`). No other member can forge this,
 * even if it is compromised or buggy.
 *
 *     hold    a member raises its epoch, signs it, then votes yes; the proposer keeps the signature
 *     seal    the proposer first distributes all signatures; a member seals only if it has every peer's
 *     later   a member that reports a lower epoch than it signed is sent its own signature
 *
 * Any member with a `minEpoch` can therefore prove it to every participant. The proofs are persisted.
 */
import { SIGNATURE_BYTES_MAX } from '../bounds.ts';
import { ByteReader, MalformedError } from '../bytes/byte-reader.ts';
import { ByteWriter } from '../bytes/byte-writer.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { TeamState } from '../membership/team-state.ts';
import type { Lane, Signer } from '../ports.ts';
import type { MemberId, Team } from '../types.ts';
import { PROOFS_IN_MESSAGE } from '../wire/limits.ts';
import type { MessageOf } from '../wire/message.ts';

export const SIGNED_EPOCH_ROW = 'reaping/raised/';
const PURPOSE = 'ringleaf raised';

export type SignedEpoch = MessageOf<'gossip-raised'>['proofs'][number];

/** Signs the statement that the signer's store has raised its epoch to `epoch`. */
export function signEpoch({ id }: Pick<Team, 'id'>, signer: Signer, epoch: number): SignedEpoch {
  return { member: signer.member, epoch, signature: signer.sign(signedBytes(id, signer.member, epoch)) };
}

export class SignedEpochs {
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  /** The highest signed epoch of each member. */
  readonly #proofs = new Map<MemberId, SignedEpoch>();
  /** The highest of our own signed epochs sent to each peer. */
  readonly #sent = new Map<MemberId, number>();

  constructor(kernel: Kernel, team: TeamState) {
    this.#kernel = kernel;
    this.#team = team;
  }

  start(remembered: readonly { readonly name: string; readonly bytes: Uint8Array }[]): void {
    for (const { name, bytes } of remembered) {
      const proof = name.startsWith(SIGNED_EPOCH_ROW)
        ? decodeProof(name.slice(SIGNED_EPOCH_ROW.length), bytes)
        : undefined;
      if (proof !== undefined && this.#isValid(proof)) this.#proofs.set(proof.member, proof);
    }
  }

  /** Returns 0 if no signature from the member is known. */
  epochOf(member: MemberId): number {
    return this.#proofs.get(member)?.epoch ?? 0;
  }

  /** Whether every peer has signed at least this epoch. */
  coverTeam(epoch: number): boolean {
    return this.#team.peers().every((member) => this.epochOf(member) >= epoch);
  }

  /** Signs our own epoch, which must already be durable. */
  sign(epoch: number): void {
    const team = this.#team;
    const { self, signer } = team;
    if (epoch > this.epochOf(self)) this.#keep(signEpoch(team, signer, epoch));
  }

  take(proofs: readonly SignedEpoch[]): void {
    for (const { member, epoch, signature } of proofs) {
      const proof = { member, epoch, signature: signature.slice() };
      if (epoch > this.epochOf(member) && this.#team.roster.isMember(member) && this.#isValid(proof)) this.#keep(proof);
    }
  }

  /** Handles the epoch reported by a peer, and sends it any proofs it lacks. */
  receive(from: MemberId, raised: number, isSure: boolean): void {
    const own = this.epochOf(this.#team.self);
    // A blank or unsure store needs all the proofs.
    if (!isSure) this.sendAll(from, 'quorum');
    else if (this.epochOf(from) > raised) this.#send(from, 'quorum', [from]);
    if (own <= (this.#sent.get(from) ?? 0)) return;
    this.#sent.set(from, own);
    this.#send(from, 'quorum', [this.#team.self]);
  }

  /** Sends all proofs. They arrive before any later message on the same lane. */
  sendAll(to: MemberId, lane: Lane): void {
    this.#send(to, lane, [...this.#proofs.keys()]);
  }

  sendOwn(to: MemberId): void {
    if (to !== this.#team.self) this.#send(to, 'quorum', [this.#team.self]);
  }

  #send(to: MemberId, lane: Lane, members: readonly MemberId[]): void {
    const proofs = members.flatMap((member) => this.#proofs.get(member) ?? []);
    for (let from = 0; from < proofs.length; from += PROOFS_IN_MESSAGE) {
      this.#kernel.send(to, lane, { kind: 'gossip-raised', proofs: proofs.slice(from, from + PROOFS_IN_MESSAGE) });
    }
  }

  #keep(proof: SignedEpoch): void {
    this.#proofs.set(proof.member, proof);
    const bytes = new ByteWriter().varint(proof.epoch).bytes(proof.signature).finish();
    this.#kernel.commit([{ kind: 'meta', name: `${SIGNED_EPOCH_ROW}${proof.member}`, bytes }], () => undefined);
  }

  #isValid({ member, epoch, signature }: SignedEpoch): boolean {
    const team = this.#team;
    const { signer } = team;
    return signer.verify(member, signedBytes(team.id, member, epoch), signature);
  }
}

function signedBytes(teamId: string, member: MemberId, epoch: number): Uint8Array {
  return new ByteWriter().text(PURPOSE).text(teamId).text(member).varint(epoch).finish();
}

/** An unreadable row is ignored; its member will send the proof again. */
function decodeProof(member: MemberId, bytes: Uint8Array): SignedEpoch | undefined {
  try {
    const reader = new ByteReader(bytes);
    const proof = { member, epoch: reader.varint(), signature: reader.bytes(SIGNATURE_BYTES_MAX).slice() };
    reader.end();
    return proof;
  } catch (error) {
    if (error instanceof MalformedError) return undefined;
    throw error;
  }
}
