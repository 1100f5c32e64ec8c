/**
 * What each member has signed of its part in tombstone collection: "my epoch is raised to this". A minimum epoch that
 * somebody tells sets a store aside only if the member of that store has signed that it was there (`collection-epoch.ts`).
 * No other member can invent that, even if its own key is stolen or its program is wrong.
 *
 *     hold    a member raises its epoch, signs it, then agrees; the proposer keeps the signature
 *     seal    first the proposer passes all signatures on: nobody seals without those of every other member
 *     later   a member that says less than it has signed is shown its signature
 *
 * So whoever has a minimum epoch can prove it to each member that was there, and keeps the proof on its disk.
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

/** Says of its signer's store that its epoch is raised to `epoch`. */
export function signEpoch({ id }: Pick<Team, 'id'>, signer: Signer, epoch: number): SignedEpoch {
  return { member: signer.member, epoch, signature: signer.sign(signedBytes(id, signer.member, epoch)) };
}

export class SignedEpochs {
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  /** The highest of each member. */
  readonly #proofs = new Map<MemberId, SignedEpoch>();
  /** The epoch of our own that each peer was shown. */
  readonly #shown = new Map<MemberId, number>();

  constructor(kernel: Kernel, team: TeamState) {
    this.#kernel = kernel;
    this.#team = team;
  }

  start(remembered: readonly { readonly name: string; readonly bytes: Uint8Array }[]): void {
    for (const { name, bytes } of remembered) {
      const proof = name.startsWith(SIGNED_EPOCH_ROW)
        ? decodeProof(name.slice(SIGNED_EPOCH_ROW.length), bytes)
        : undefined;
      if (proof !== undefined && this.#holds(proof)) this.#proofs.set(proof.member, proof);
    }
  }

  /** 0 = it has signed nothing that is known here. */
  epochOf(member: MemberId): number {
    return this.#proofs.get(member)?.epoch ?? 0;
  }

  /** Has every other member signed that it has raised its epoch so far? */
  coverTeam(epoch: number): boolean {
    return this.#team.peers().every((member) => this.epochOf(member) >= epoch);
  }

  /** Our own, which is durable. */
  sign(epoch: number): void {
    const team = this.#team;
    const { self, signer } = team;
    if (epoch > this.epochOf(self)) this.#keep(signEpoch(team, signer, epoch));
  }

  take(proofs: readonly SignedEpoch[]): void {
    for (const { member, epoch, signature } of proofs) {
      const proof = { member, epoch, signature: signature.slice() };
      if (epoch > this.epochOf(member) && this.#team.roster.isMember(member) && this.#holds(proof)) this.#keep(proof);
    }
  }

  /** A peer has told how far it is: it is shown what it lacks. */
  heard(from: MemberId, raised: number, isSure: boolean): void {
    const own = this.epochOf(this.#team.self);
    // Whoever begins anew, or does not know how old its store is, has to get to know all.
    if (!isSure) this.show(from, 'quorum');
    else if (this.epochOf(from) > raised) this.#send(from, 'quorum', [from]);
    if (own <= (this.#shown.get(from) ?? 0)) return;
    this.#shown.set(from, own);
    this.#send(from, 'quorum', [this.#team.self]);
  }

  /** @param lane What is said after it on the same lane comes after it. */
  show(to: MemberId, lane: Lane): void {
    this.#send(to, lane, [...this.#proofs.keys()]);
  }

  showOwn(to: MemberId): void {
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

  #holds({ member, epoch, signature }: SignedEpoch): boolean {
    const team = this.#team;
    const { signer } = team;
    return signer.verify(member, signedBytes(team.id, member, epoch), signature);
  }
}

function signedBytes(teamId: string, member: MemberId, epoch: number): Uint8Array {
  return new ByteWriter().text(PURPOSE).text(teamId).text(member).varint(epoch).finish();
}

/** A row that cannot be read says nothing: its member will show it again. */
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
