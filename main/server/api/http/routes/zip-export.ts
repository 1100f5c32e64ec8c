/** Responds with a bucket or the whole team as a zip of plain files. */
import { markStale, staleTrailers } from '../../../../base/engine/away.ts';
import { outOfScope } from '../../../../base/engine/grant.ts';
import type { Selection } from '../../../../exchange/exports/index.ts';
import type { Dispatch } from '../../dispatch.ts';
import { setSafeHeaders, type Exchange, writeChunks } from '../exchange.ts';

export const ZIP_TYPE = 'application/zip';
/** A trailer, because the count is known only at the end. */
export const MISSING_TRAILER = 'X-Missing';

export async function sendZip(dispatch: Dispatch, exchange: Exchange, selection: Selection): Promise<void> {
  const { request, method, response, grant } = exchange;
  // This export follows a note that moves while it runs, also into another bucket.
  if (grant !== undefined) throw outOfScope('exports as a zip');
  const { plainExport, streamExportZip } = await import('../../../../exchange/exports/index.ts');
  const closed = new AbortController();
  response.once('close', () => closed.abort());
  const exported = plainExport(
    { engine: dispatch.engine(), files: dispatch.session().files },
    selection,
    closed.signal,
  );
  const zip = streamExportZip(exported.files('zip'));
  try {
    // The keys are listed before the first chunk, so an incomplete list is refused before any header is set.
    const first = await zip.next();
    const isMarked = exported.report.maybeStale === true;
    if (isMarked) markStale(response, exported.report);
    if (exported.report.storedNames === true) response.setHeader('X-Stored-Names', 'true');
    const hasTrailer = method !== 'HEAD' && request.httpVersion !== '1.0';
    if (hasTrailer) response.setHeader('Trailer', MISSING_TRAILER);
    response.setHeader('Content-Type', ZIP_TYPE);
    setSafeHeaders(response);
    if (method !== 'HEAD') await writeChunks(response, first, zip);
    const { missing, formulaRisks } = exported.report;
    // The `Trailer` header keeps its released value, and does not announce this warning.
    const warning = formulaRisks !== undefined && { 'X-Formula-Risks': String(formulaRisks) };
    if (hasTrailer)
      response.addTrailers({
        [MISSING_TRAILER]: String(missing),
        ...warning,
        ...(!isMarked && staleTrailers(exported.report)),
      });
    response.end();
  } catch (error) {
    if (!closed.signal.aborted) throw error;
  } finally {
    await zip.return();
  }
}
