/** Exports a bucket or the whole team as plain files. The member loads this module on first use. */
import { constants } from 'node:zlib';
import { isInternalBucket } from '../../../p2p/index.ts';
import { excusingSignedOff } from '../../base/engine/signed-off.ts';
import { ApiError } from '../../contract/api-error.ts';
import type { KeyName } from '../../contract/index.ts';
import { writeZip, type ZipFile } from '../../base/formats/zip-writer.ts';
import { impliedType } from './manifest.ts';
import { PlainExport } from './plain-export.ts';
import { TeamSource, type Team } from './source.ts';

export { ExportDirectory } from './directory.ts';

const COMPRESSIBLE = /^text\/|^message\/|json$|xml$|yaml$|bmp$/;

export interface Selection {
  /** `undefined` for the whole team. */
  readonly bucket?: string | undefined;
  /** Exports only these keys, without tables or a manifest. */
  readonly items?: readonly KeyName[] | undefined;
  /** Exports what can be read now, and lists the rest. */
  readonly reachable?: boolean | undefined;
  /** Names files and linked rows by their titles, and writes the bodies of rows as Markdown files. */
  readonly titles?: boolean | undefined;
}

/** @throws ApiError `BAD_REQUEST` for one of the product's own buckets. */
export function plainExport(
  team: Team,
  { bucket, items, reachable = false, titles }: Selection,
  signal: AbortSignal,
): PlainExport {
  if ((bucket !== undefined && isInternalBucket(bucket)) || items?.some((item) => isInternalBucket(item.bucket)))
    throw new ApiError('BAD_REQUEST', 'bucket: this bucket is reserved for Ringleaf itself');
  const source = new TeamSource({ ...team, engine: excusingSignedOff(team.engine) }, reachable, signal);
  return new PlainExport(source, items ?? bucket, signal, titles);
}

/** @param start The archive's position in its file. */
export function streamExportZip(files: AsyncIterable<ZipFile>, start?: number): AsyncGenerator<Uint8Array, void> {
  const levelOf = (path: string): number =>
    COMPRESSIBLE.test(impliedType(path)) ? constants.Z_BEST_SPEED : constants.Z_NO_COMPRESSION;
  return writeZip(files, levelOf, start);
}
