/** Builds the columns of a merge from a read, adding the authors of each column. */
import type { FileInfo, ReadResult, Sibling } from '../../../../main/contract/index.ts';
import { groupAgreeing } from '../../../../main/shared/merge/stocktakings.ts';
import {
  columnOf,
  mergeKindOf,
  representativeOf,
  type EqualVersions,
  type Column as Value,
  type MergeInput,
  type MergeKind,
} from '../../../../main/shared/merge/versions.ts';
import { writerOfSibling, type Writer } from '../../../client/writer.ts';
import { asText, commonAncestorOf } from '../../../client/sibling.ts';

export interface Author extends Writer {
  readonly dot: string;
  /** ISO 8601, by the writer's clock. */
  readonly at: string;
}

export interface Column extends Value {
  /** In dot order. Siblings with the same content share a column, unless they are stocktakings. */
  readonly authors: readonly [Author, ...Author[]];
  /** Present if the value is the manifest of a large file. */
  readonly file?: FileInfo;
}

/** @param isWhole Compares the versions as bytes, even if they are text. */
export function mergeInput(
  read: Pick<ReadResult, 'siblings' | 'base' | 'baseIsOld'> & Pick<MergeInput, 'key'>,
  isWhole = false,
): MergeInput<Column> {
  const common = commonAncestorOf(read);
  const all = common === undefined ? read.siblings : [common, ...read.siblings];
  const kind = isWhole ? 'binary' : mergeKindOf(all.map(asText));
  // If any version is binary, text versions are compared as bytes too.
  const shown = kind === 'binary' ? (sibling: Sibling) => sibling : asText;
  const columns = groupAgreeing(read.siblings.map(shown), kind, common && shown(common)).map((group) =>
    shownColumn(group, kind, common),
  );
  return { kind, key: read.key, columns, ...(common !== undefined && { base: shownColumn([shown(common)], kind) }) };
}

export function columnByDot(columns: readonly Column[], dot: string): number {
  return columns.findIndex((column) => column.authors.some((author) => author.dot === dot));
}

function shownColumn(group: EqualVersions<Sibling>, kind: MergeKind, common?: Sibling): Column {
  const [first, ...others] = group;
  return {
    ...columnOf(representativeOf(group, common), kind),
    authors: [authorOf(first), ...others.map(authorOf)],
    ...(first.file && { file: first.file }),
  };
}

export function authorOf(sibling: Sibling): Author {
  return { ...writerOfSibling(sibling), dot: sibling.dot, at: sibling.writtenAt };
}
