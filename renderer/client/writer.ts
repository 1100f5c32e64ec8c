/**
 * Formats the author of a write: "Anna Berg on Front desk laptop", only the device if it has no user name, or a
 * placeholder for an unknown device. The names have already passed through `visible()` (`visible-answers.ts`).
 */
import type { MemberInfo, RecordMove, Sibling } from '../../main/contract/index.ts';
import { t } from './messages.ts';

export interface Writer {
  readonly memberId: string;
  /** Empty if this device has no record of the member yet. */
  readonly device: string;
  readonly person: string | null;
}

export function writerOfSibling({
  writtenBy,
  writtenByName,
  writtenByPerson,
}: Pick<Sibling, 'writtenBy' | 'writtenByName' | 'writtenByPerson'>): Writer {
  return { memberId: writtenBy, device: writtenByName, person: writtenByPerson };
}

export function writerOfMember({ memberId, name, person }: Pick<MemberInfo, 'memberId' | 'name' | 'person'>): Writer {
  return { memberId, device: name, person };
}

/** The author of a removal, or the user of an invitation. */
export function writerOfAction({
  by,
  byName,
  byPerson,
}: {
  readonly by: string;
  readonly byName: string;
  readonly byPerson: string | null;
}): Writer {
  return { memberId: by, device: byName, person: byPerson };
}

/** Formats as "Anna Berg on Front desk laptop". */
export function writerText(writer: Writer): string {
  const { who, where } = writerParts(writer);
  return `${who}${where}`;
}

/** The person's name. The device is added only if one of `others` has that name on another device. */
export function writerName(writer: Writer, others: readonly Writer[] = []): string {
  const { who } = writerParts(writer);
  const hasNamesake = others.some((other) => other.memberId !== writer.memberId && writerParts(other).who === who);
  return hasNamesake ? writerText(writer) : who;
}

/** The author of `version`, as `writerName` tells it apart from the authors of its `siblings`. */
export function authorName(version: Sibling, siblings: readonly Sibling[] = []): string {
  return writerName(writerOfSibling(version), siblings.map(writerOfSibling));
}

/** Returns `undefined` if the move or its author is unknown. */
export function moverName(move: RecordMove | undefined): string | undefined {
  const { by, byName = '', byPerson = null } = move ?? {};
  return by === undefined ? undefined : writerName(writerOfAction({ by, byName, byPerson }));
}

/** The two parts of `writerText`, for styling them separately. `who` is never empty. */
export function writerParts(writer: Writer): { readonly who: string; readonly where: string } {
  if (writer.device === '') return { who: t('unknownDevice', { id: shortId(writer) }), where: '' };
  return writer.person === null
    ? { who: writer.device, where: '' }
    : { who: writer.person, where: ` ${t('onDevices', { devices: writer.device })}` };
}

/** The person's name, or else the device's. Callers should offer `writerText` as a tooltip. */
export function writerShort(writer: Writer): string {
  if (writer.device === '') return shortId(writer);
  return writer.person ?? writer.device;
}

/** Uses the end of the id, because all ids begin alike. */
export function shortId({ memberId }: Writer): string {
  return `…${memberId.slice(-8)}`;
}
