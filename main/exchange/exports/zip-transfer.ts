/** Hands a zip to the window in parts that report progress. */
import { ChunkExport } from '../../base/engine/chunk-export.ts';
import type { Export } from '../../base/engine/open-transfers.ts';
import type { Selection } from './index.ts';
import type { PlainExport } from './plain-export.ts';
import type { Team } from './source.ts';

export function zipExport(team: Team, selection: Selection): Export {
  let exported: PlainExport | undefined;
  async function* open(signal: AbortSignal): AsyncGenerator<Uint8Array, void> {
    const { plainExport, streamExportZip } = await import('./index.ts');
    exported = plainExport(team, { ...selection, titles: true }, signal);
    yield* streamExportZip(exported.files('zip'));
  }
  return new ChunkExport(team.engine.clock, open, () => {
    const { keys = 0, total = 0, missing = 0, maybeStale, away, formulaRisks } = exported?.report ?? {};
    return {
      keys,
      total,
      ...(maybeStale && { maybeStale }),
      ...(away && { away }),
      ...(missing > 0 && { missing }),
      ...(formulaRisks !== undefined && { formulaRisks }),
    };
  });
}
