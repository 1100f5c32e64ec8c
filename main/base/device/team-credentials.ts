/**
 * The credentials of a member: the team, its admission and the member records it was introduced to. The same encoding
 * is used in the store and in the response to a valid invite.
 */
import * as v from 'valibot';
import type { Admission, MemberId, MemberRecord, OwnStatus, Signer, Team } from '../../../p2p/index.ts';
import { admitMember, decodeTeam, decodeTeamRecords, encodeRecords, encodeTeam, isActive } from '../../../p2p/index.ts';

export interface StoredCredentials {
  readonly team: Team;
  readonly admission: Admission;
  /** The founder starts as `up`. A joining member fetches its partitions first. */
  readonly firstStatus: OwnStatus;
  readonly introduced: readonly MemberRecord[];
  /** The encoded access log. It is absent or empty while access is off. */
  readonly statements?: Uint8Array;
}

const credentialsSchema = v.object({
  team: v.string(),
  firstStatus: v.picklist(['joining', 'up']),
  admission: v.object({ by: v.string(), at: v.number(), signature: v.string() }),
  introduced: v.string(),
  statements: v.exactOptional(v.string()),
});

export function encodeCredentials({
  team,
  admission,
  firstStatus,
  introduced,
  statements,
}: StoredCredentials): Uint8Array {
  const form: v.InferOutput<typeof credentialsSchema> = {
    team: encodeTeam(team).toBase64(),
    firstStatus: firstStatus === 'up' ? 'up' : 'joining',
    admission: { by: admission.by, at: admission.at, signature: admission.signature.toBase64() },
    introduced: encodeRecords(introduced).toBase64(),
    ...(statements !== undefined && statements.length > 0 && { statements: statements.toBase64() }),
  };
  return Buffer.from(JSON.stringify(form));
}

/** @throws if the bytes are malformed. */
export function decodeCredentials(bytes: Uint8Array): StoredCredentials {
  const form = v.parse(credentialsSchema, JSON.parse(Buffer.from(bytes).toString('utf8')));
  return {
    team: decodeTeam(toBytes(form.team)),
    firstStatus: form.firstStatus,
    admission: { ...form.admission, signature: toBytes(form.admission.signature) },
    introduced: decodeTeamRecords(toBytes(form.introduced)),
    ...(form.statements !== undefined && { statements: toBytes(form.statements) }),
  };
}

/** A member with an empty store must fetch its partitions again, if there are other active members. */
export function asReturning(facts: StoredCredentials, self: MemberId): StoredCredentials {
  const others = facts.introduced.some(({ member, status }) => member !== self && isActive(status));
  return { ...facts, firstStatus: others ? 'joining' : 'up' };
}

/**
 * Builds the credentials that an inviter sends to `joiner`. A returning member keeps its original admission, so that
 * admissions cannot form a cycle.
 */
export function admitJoiner(
  team: Team,
  signer: Signer,
  joiner: MemberId,
  { introduced, statements }: Required<Pick<StoredCredentials, 'introduced' | 'statements'>>,
  wallMs: number,
): Uint8Array {
  const known = introduced.find(({ member, status }) => member === joiner && status !== 'removed');
  const admission = known?.admission ?? admitMember(team, signer, joiner, wallMs);
  return encodeCredentials({ team, admission, firstStatus: 'joining', introduced, statements });
}

function toBytes(text: string): Uint8Array {
  return new Uint8Array(Buffer.from(text, 'base64'));
}
