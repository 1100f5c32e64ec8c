/** Finds the pictures and files that a record's fields link to, and updates those links after a move. */
import type { KeyName } from '../../contract/index.ts';
import { parseSource } from '../merge/json-source.ts';
import { linksIn, withTargets, type FieldLink } from './field-links.ts';
import { readRecord, setField, type RecordField } from '../fields/record.ts';
import { isSameKey } from '../same-key.ts';
import { addressAfter, type Renamed } from './relink.ts';
import { destinationOf } from './targets.ts';

/** A file extension, optionally followed by a fragment. */
const FILE = /\.\w{1,8}(?:#.*)?$/;

export function namesInRecord(text: string, record: KeyName): readonly KeyName[] {
  return fieldsWithLinks(text)
    .flatMap((field) => linksIn(field.text))
    .flatMap(({ target }) => namesAt(target, record));
}

/**
 * Updates the links in a record. Other fields are preserved byte for byte.
 * @param record The record's name before the move.
 */
export function recordMoved(text: string, record: KeyName, renamed: Renamed): string {
  return fieldsWithLinks(text).reduce((now, field) => {
    const words = withTargets(field.text, (link) =>
      isLink(link, record, renamed) ? addressAfter(link.target, record, renamed) : link.target,
    );
    return words === field.text ? now : setField(now, field.name, JSON.stringify(words));
  }, text);
}

/** Rejects text that only looks like a link, such as `M4 [steel](20mm)`. */
function isLink(
  { isPicture, target }: Pick<FieldLink, 'isPicture' | 'target'>,
  record: KeyName,
  { files = [] }: Renamed,
): boolean {
  return (
    isPicture ||
    FILE.test(target) ||
    namesAt(target, record).some((name) => files.some(({ from }) => isSameKey(name, from)))
  );
}

function namesAt(target: string, record: KeyName): readonly KeyName[] {
  const destination = destinationOf({ kind: 'address', target }, record);
  return destination?.to === 'note' ? destination.names : [];
}

function fieldsWithLinks(text: string): readonly RecordField[] {
  if (!text.includes('](')) return [];
  const parsed = parseSource(text);
  return 'root' in parsed ? (readRecord(text, parsed.root) ?? []) : [];
}
