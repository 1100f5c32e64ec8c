/**
 * The signed statements of the access log. A statement names its parents by hash, so it proves which statements its
 * signer knew.
 */
import { sha256 } from '@noble/hashes/sha2.js';
import { MEMBER_BYTES_MAX, SIGNATURE_BYTES_MAX } from '../bounds.ts';
import { ByteReader, MalformedError } from '../bytes/byte-reader.ts';
import { ByteWriter } from '../bytes/byte-writer.ts';
import { toHex } from '../bytes/bytes.ts';
import type { Signer } from '../ports.ts';
import type { Access, MemberId } from '../types.ts';

/** A hash of the statement without its signature, in hex. */
export type StatementId = string;

export type Claim =
  /** Switches access on. The signer becomes an administrator, and the other `members` editors. */
  | { readonly kind: 'enable'; readonly members: readonly MemberId[]; readonly removed: readonly MemberId[] }
  /** Admits a member or changes its access. With `force`, a new reader hands nothing over. */
  | { readonly kind: 'grant'; readonly member: MemberId; readonly access: Access; readonly force: boolean }
  | { readonly kind: 'remove'; readonly member: MemberId }
  /** The signer leaves the team. `member` becomes an administrator if no other remains. */
  | { readonly kind: 'resign'; readonly member: MemberId }
  /**
   * The signer has received statement `of` and acted on it. For an `enable`, `members` are those that the signer knew
   * and the log did not name.
   */
  | { readonly kind: 'confirm'; readonly of: StatementId; readonly members: readonly MemberId[] };

export type Statement = Claim & {
  readonly id: StatementId;
  readonly by: MemberId;
  readonly parents: readonly StatementId[];
  /** The signed bytes. */
  readonly body: Uint8Array;
  readonly signature: Uint8Array;
};

/** From least to most. */
export const ACCESS_LEVELS: readonly Access[] = ['reader', 'editor', 'admin'];
export const PARENTS_MAX = 64;
export const STATEMENT_MEMBERS_MAX = 1_024;
export const STATEMENTS_MAX = 8_192;
export const STATEMENT_BYTES_MAX = 256 * 1024;

const FORMAT = 'ringleaf-access-1';
const KINDS: readonly Claim['kind'][] = ['enable', 'grant', 'remove', 'resign', 'confirm'];
const ID_BYTES = 16;
const ID_CHARS = 2 * ID_BYTES;

/** @throws RangeError if a list is too long. */
export function signStatement(team: string, signer: Signer, parents: readonly StatementId[], claim: Claim): Statement {
  const writer = new ByteWriter().text(FORMAT).text(team).text(signer.member, MEMBER_BYTES_MAX);
  writeTexts(writer, parents, PARENTS_MAX).u8(KINDS.indexOf(claim.kind));
  const body = writeClaim(writer, claim).finish();
  return { ...claim, id: idOf(body), by: signer.member, parents, body, signature: signer.sign(body) };
}

export function encodeStatement({ body, signature }: Statement): Uint8Array {
  return new ByteWriter().bytes(body).bytes(signature, SIGNATURE_BYTES_MAX).finish();
}

/** Checks the form and the team, not the signature. @throws MalformedError */
export function decodeStatement(team: string, bytes: Uint8Array): Statement {
  const outer = new ByteReader(bytes);
  const body = outer.bytes(STATEMENT_BYTES_MAX).slice();
  const signature = outer.bytes(SIGNATURE_BYTES_MAX).slice();
  outer.end();
  const reader = new ByteReader(body);
  if (reader.text(32) !== FORMAT || reader.text(64) !== team)
    throw new MalformedError('the statement belongs to another team or format');
  const by = reader.text(MEMBER_BYTES_MAX);
  const parents = readTexts(reader, PARENTS_MAX, ID_CHARS);
  // The fields that a later release has appended stay in `body`.
  const claim = readClaim(reader);
  const isRooted = claim.kind === 'confirm' ? parents.includes(claim.of) : parents.length > 0;
  if (isRooted === (claim.kind === 'enable')) throw new MalformedError('a statement has the wrong parents');
  return { ...claim, id: idOf(body), by, parents, body, signature };
}

/** An empty list has no bytes. */
export function encodeStatements(statements: readonly Statement[]): Uint8Array {
  const writer = new ByteWriter();
  for (const statement of statements) writer.bytes(encodeStatement(statement));
  return writer.finish();
}

/** @throws MalformedError */
export function decodeStatements(team: string, bytes: Uint8Array): readonly Statement[] {
  const reader = new ByteReader(bytes);
  const statements: Statement[] = [];
  while (reader.left > 0) {
    if (statements.length === STATEMENTS_MAX) throw new MalformedError('too many statements');
    statements.push(decodeStatement(team, reader.bytes(STATEMENT_BYTES_MAX)));
  }
  return statements;
}

function idOf(body: Uint8Array): StatementId {
  return toHex(sha256(body).subarray(0, ID_BYTES));
}

function writeClaim(writer: ByteWriter, claim: Claim): ByteWriter {
  switch (claim.kind) {
    case 'enable':
      return writeTexts(writeTexts(writer, claim.members, STATEMENT_MEMBERS_MAX), claim.removed, STATEMENT_MEMBERS_MAX);
    case 'grant':
      return writer
        .text(claim.member, MEMBER_BYTES_MAX)
        .u8(ACCESS_LEVELS.indexOf(claim.access))
        .u8(Number(claim.force));
    case 'remove':
    case 'resign':
      return writer.text(claim.member, MEMBER_BYTES_MAX);
    case 'confirm':
      return writeTexts(writer.text(claim.of), claim.members, STATEMENT_MEMBERS_MAX);
  }
}

function readClaim(reader: ByteReader): Claim {
  const kind = KINDS[reader.u8()];
  const members = (): readonly MemberId[] => readTexts(reader, STATEMENT_MEMBERS_MAX, MEMBER_BYTES_MAX);
  switch (kind) {
    case 'enable':
      return { kind, members: members(), removed: members() };
    case 'grant': {
      const member = reader.text(MEMBER_BYTES_MAX);
      const access = ACCESS_LEVELS[reader.u8()];
      if (access === undefined) throw new MalformedError('unknown access level');
      return { kind, member, access, force: reader.flag() };
    }
    case 'remove':
    case 'resign':
      return { kind, member: reader.text(MEMBER_BYTES_MAX) };
    case 'confirm':
      return { kind, of: reader.text(ID_CHARS), members: members() };
    default:
      throw new MalformedError('unknown statement kind');
  }
}

function writeTexts(writer: ByteWriter, texts: readonly string[], countMax: number): ByteWriter {
  writer.varint(texts.length, countMax);
  for (const text of texts) writer.text(text, MEMBER_BYTES_MAX);
  return writer;
}

function readTexts(reader: ByteReader, countMax: number, bytesMax: number): readonly string[] {
  return Array.from({ length: reader.varint(countMax) }, () => reader.text(bytesMax));
}
