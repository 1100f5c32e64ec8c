/** Formats lists of authors. Members choose their own names, so equal names are disambiguated. */
import { formatNames } from './format-names.ts';
import { t } from './messages.ts';
import { type Writer, writerText, writerShort, shortId } from './writer.ts';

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
