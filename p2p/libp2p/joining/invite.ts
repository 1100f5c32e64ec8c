/**
 * An invite as text: `ringleaf://join/<base64url>`, or the bare code. Its holder may join once before it expires; the
 * secret is never sent over the network (see `join.ts`). The text arrives by email, chat, picture or paper, so it is
 * untrusted and may contain line breaks and surrounding prose.
 */
import { ADDRESS_BYTES_MAX, ADVERTISED_ADDRESSES_MAX, MEMBER_BYTES_MAX, TEAM_NAME_BYTES_MAX } from '../../bounds.ts';
import { toBase64url } from '../../bytes/base64url.ts';
import { ByteReader } from '../../bytes/byte-reader.ts';
import { ByteWriter } from '../../bytes/byte-writer.ts';
import { LEVEL } from '../../membership/level.ts';
import type { MemberId } from '../../types.ts';

export const INVITE_ID_BYTES = 8;
export const INVITE_SECRET_BYTES = 16;
/** The version byte is this plus the team's level, so that an older release rejects the invite and names the cause. */
const FIRST_VERSION = 1;
/** An invite of a team with access on ends with an index into this list. */
const ACCESS = ['reader', 'editor', 'admin'] as const;
const PREFIX = 'ringleaf://join/';
const TEXT_MAX_CHARS = 8_192;
/** What mail and chat programs insert into a long word: white space, quoting marks and invisible characters. */
const GAP = /[\s>\p{Cf}]+/u;
const AFTER_PREFIX = new RegExp(`(?<=${PREFIX})[\\w-]`, 'gi');
/** The first letter of a code encodes the upper bits of its version byte. */
const CODE_START = new RegExp(`[A-${toBase64url(Uint8Array.of(FIRST_VERSION + LEVEL)).charAt(0)}]`, 'g');
const DAMAGED = 'The invite is damaged. Copy the whole link, or ask for a new one.';

export interface Invite {
  readonly teamId: string;
  readonly teamName: string;
  readonly inviter: MemberId;
  /**
   * The inviter's multiaddrs, with or without its `/p2p/…`, and those of members that can locate it, with their own
   * `/p2p/…`. A relay's addresses end in `/p2p-circuit`.
   */
  readonly addresses: readonly string[];
  readonly inviteId: Uint8Array;
  readonly secret: Uint8Array;
  /** Wall ms. */
  readonly expiresAt: number;
  /** The level that a release needs to read the invite. Absent for level 0. */
  readonly level?: number;
  /** The granted access, for the joiner's information. The inviter's own record of the invite decides. */
  readonly access?: (typeof ACCESS)[number];
}

export class InviteInvalidError extends Error {
  readonly code = 'INVITE_INVALID';
}

/** @throws InviteInvalidError if a field exceeds its limit, which would make the text undecodable. */
export function encodeInvite(invite: Invite): string {
  const writer = new ByteWriter()
    .u8(FIRST_VERSION + (invite.level ?? 0))
    .text(invite.teamId)
    .text(invite.teamName);
  writer.text(invite.inviter).raw(invite.inviteId).raw(invite.secret).varint(invite.expiresAt);
  writer.varint(invite.addresses.length);
  for (const address of invite.addresses) writer.text(withoutMember(address, invite.inviter));
  if (invite.access !== undefined) writer.u8(ACCESS.indexOf(invite.access));
  const text = PREFIX + toBase64url(writer.finish());
  decodeInvite(text);
  return text;
}

/** Strips the inviter's id from an address, to keep the QR code small enough to scan. */
function withoutMember(address: string, member: MemberId): string {
  const tail = `/p2p/${member}`;
  return address.endsWith(tail) ? address.slice(0, -tail.length) : address;
}

/**
 * Finds the invite in a text. A code contains its own length, which tells a wrapped line from the words after it.
 *
 * @throws InviteInvalidError unless the text contains exactly one invite, which may be repeated.
 */
export function decodeInvite(text: string): Invite {
  const words = text.length <= TEXT_MAX_CHARS ? text.split(GAP) : [];
  const joined = words.join('');
  let offset = 0;
  const gaps = new Set(words.map(({ length }) => (offset += length)));
  const isEdge = (at: number): boolean =>
    gaps.has(at) || !/[a-z\d]{2}/i.test(joined.charAt(at - 1) + joined.charAt(at));
  const startsOf = (pattern: RegExp): number[] => [...joined.matchAll(pattern)].map(({ index }) => index);
  const links = startsOf(AFTER_PREFIX);
  const invites = new Map<string, Invite>();
  let failure: InviteInvalidError | undefined;
  for (const start of links.length > 0 ? links : startsOf(CODE_START).filter(isEdge)) {
    const letters = /^[\w-]*/.exec(joined.slice(start))?.[0] ?? '';
    const bytes = Buffer.from(letters, 'base64url');
    const mayEnd = (bytesLeft: number): boolean => {
      const code = toBase64url(bytes.subarray(0, bytes.length - bytesLeft));
      return letters.startsWith(code) && isEdge(start + code.length);
    };
    try {
      const invite = decodeBody(new ByteReader(bytes), mayEnd);
      invites.set(`${invite.teamId} ${toBase64url(invite.inviteId)}`, invite);
    } catch (error) {
      // Any word can be valid base64, so a bare code counts as damaged only if it is the whole text.
      if (links.length > 0 || (letters === joined && isKnownVersion(bytes[0] ?? 0)))
        failure ??= error instanceof InviteInvalidError ? error : new InviteInvalidError(DAMAGED);
    }
  }
  if (invites.size > 1) throw new InviteInvalidError('This text contains several invites. Copy only one.');
  const [invite] = invites.values();
  if (invite === undefined) throw failure ?? new InviteInvalidError('This is not a Ringleaf invite.');
  return invite;
}

function isKnownVersion(version: number): boolean {
  return version >= FIRST_VERSION && version <= FIRST_VERSION + LEVEL;
}

/** @param mayEnd Whether the code ends at a word boundary if so many bytes stay unread. */
function decodeBody(reader: ByteReader, mayEnd: (bytesLeft: number) => boolean): Invite {
  const version = reader.u8();
  if (!isKnownVersion(version)) throw new InviteInvalidError(explainUnknownVersion(version, reader));
  const level = version - FIRST_VERSION;
  const fields = decodeFields(reader);
  const { left } = reader;
  const access = level > 0 && left > 0 && mayEnd(left - 1) ? ACCESS[reader.u8()] : undefined;
  if (access === undefined && !mayEnd(left)) throw new InviteInvalidError(DAMAGED);
  return { ...fields, ...(level > 0 && { level }), ...(access && { access }) };
}

/** Almost any text begins with an unknown version, so only the fields after it show that a newer release wrote it. */
function explainUnknownVersion(version: number, reader: ByteReader): string {
  if (version < FIRST_VERSION || reader.left < INVITE_ID_BYTES + INVITE_SECRET_BYTES) return DAMAGED;
  try {
    decodeFields(reader);
    return 'The invite was created by another version of Ringleaf. Update this device.';
  } catch {
    return 'The invite is damaged, or from another version of Ringleaf. Copy the whole link, or ask for a new one.';
  }
}

/** Reads the fields that all levels share. */
function decodeFields(reader: ByteReader): Invite {
  const teamId = reader.text(MEMBER_BYTES_MAX);
  const teamName = reader.text(TEAM_NAME_BYTES_MAX);
  const inviter = reader.text(MEMBER_BYTES_MAX);
  const inviteId = reader.raw(INVITE_ID_BYTES).slice();
  const secret = reader.raw(INVITE_SECRET_BYTES).slice();
  const expiresAt = reader.varint();
  const count = reader.varint(ADVERTISED_ADDRESSES_MAX);
  const addresses: string[] = [];
  for (let index = 0; index < count; index += 1) addresses.push(reader.text(ADDRESS_BYTES_MAX));
  if (teamId === '' || inviter === '' || count === 0) throw new InviteInvalidError('The invite is empty.');
  return { teamId, teamName, inviter, addresses, inviteId, secret, expiresAt };
}
