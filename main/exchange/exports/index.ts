/** Exports a bucket or the whole team as plain files. The member loads this module on first use. */
import { isInternalBucket } from '../../../p2p/index.ts';
import { ApiError } from '../../contract/api-error.ts';
import { PlainExport } from './plain-export.ts';
import { TeamSource, type Team } from './source.ts';

export { ExportDirectory } from './directory.ts';
export { zipOf } from './zip.ts';

export interface Selection {
  /** `undefined` for the whole team. */
  readonly bucket?: string | undefined;
  /** Exports what can be read now, and lists the rest. */
  readonly reachable?: boolean | undefined;
}

/** @throws ApiError `BAD_REQUEST` for one of the product's own buckets. */
export function plainExport(team: Team, { bucket, reachable = false }: Selection, signal: AbortSignal): PlainExport {
  if (bucket !== undefined && isInternalBucket(bucket))
    throw new ApiError('BAD_REQUEST', 'bucket: this bucket is reserved for Ringleaf itself');
  return new PlainExport(new TeamSource(team, reachable, signal), bucket, signal);
}
