/**
 * Formats the author of a write: "Anna Berg on Front desk laptop", only the device if it has no user name, or a
 * placeholder for an unknown device. Members choose their own names, so lists of authors are disambiguated. The names
 * have already passed through `visible()` (`visible-answers.ts`).
 */
import type { MemberInfo, Sibling } from '../../main/contract/index.ts';
import { formatNames } from './history-text.ts';
import { t } from './messages.ts';

export interface Writer {
  readonly memberId: string;
  /** Empty if this device has no record of the member yet. */
  readonly device: string;
  readonly person: string | null;
}

export function writerOf({
  writtenBy,
  writtenByName,
  writtenByPerson,
}: Pick<Sibling, 'writtenBy' | 'writtenByName' | 'writtenByPerson'>): Writer {
  return { memberId: writtenBy, device: writtenByName, person: writtenByPerson };
}

export function writerAt({ memberId, name, person }: Pick<MemberInfo, 'memberId' | 'name' | 'person'>): Writer {
  return { memberId, device: name, person };
}

/** The author of a removal, or the user of an invitation. */
export function writerBy({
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

/** Formats as "Ada", "Ada and Bo" or "Ada, Bo and 2 more". A writer whose short name is ambiguous is named in full. */
export function writersShort(writers: readonly Writer[], max = 3): string {
  return listedOrUnknown(distinctNames(writers, [writerShort, writerText]), max);
}

/** Formats as "Ada on Front desk and Bo on Workshop". */
export function writersText(writers: readonly Writer[], max = 3): string {
  return listedOrUnknown(distinctNames(writers, [writerText]), max);
}

/** The shortest unambiguous name of each writer, by member id. */
export function writerNames(writers: readonly Writer[]): ReadonlyMap<string, string> {
  const names = distinctNames(writers, [writerShort, writerText]);
  return new Map(unique(writers).map(({ memberId }, index) => [memberId, names[index] ?? '']));
}

/** Formats as "on Front desk and Workshop". Omits writers without a person, whose name is already the device. */
export function devicesText(writers: readonly Writer[]): string {
  const devices = unique(writers)
    .filter(({ device, person }) => device !== '' && person !== null)
    .map(({ device }) => device);
  return devices.length === 0 ? '' : t('onDevices', { devices: formatNames([...new Set(devices)]) });
}

function unique(writers: readonly Writer[]): readonly Writer[] {
  return [...new Map(writers.map((writer) => [writer.memberId, writer])).values()];
}

/** Names each writer with the first format that cannot be mistaken for another writer, or else appends the id. */
function distinctNames(
  writers: readonly Writer[],
  formats: readonly ((writer: Writer) => string)[],
): readonly string[] {
  const all = unique(writers);
  const isUnique = (name: string, writer: Writer): boolean =>
    all.every((other) => other === writer || formats.every((format) => format(other) !== name));
  return all.map((writer) => {
    const format = formats.find((one) => isUnique(one(writer), writer));
    return format === undefined ? `${writerText(writer)} (${shortId(writer)})` : format(writer);
  });
}

function listedOrUnknown(names: readonly string[], max: number): string {
  return names.length === 0 ? t('unknownWriter') : formatNames(names, max);
}

/** Uses the end of the id, because all ids begin alike. */
function shortId({ memberId }: Writer): string {
  return `…${memberId.slice(-8)}`;
}
