/** Serves the download links issued by `files/file-links.ts`. */
import { ApiError } from '../../contract/api-error.ts';
import type { Dispatch } from '../dispatch.ts';
import type { Exchange } from './exchange.ts';
import { FileTransfers } from './file-transfers.ts';
import { findVersion } from '../../files/one-version.ts';

export type ServeLink = (exchange: Exchange) => Promise<void>;

export function linkServer(dispatch: Dispatch): ServeLink {
  const transfers = new FileTransfers(dispatch);
  return async (exchange) => {
    const [, id = '', ...more] = exchange.segments;
    const link = more.length === 0 ? dispatch.links.find(id) : undefined;
    if (link === undefined)
      throw new ApiError('NOT_FOUND', 'This address of a file has expired. Open the file again in Ringleaf.');
    // Force a download: untrusted HTML must not render on this member's origin.
    exchange.response.setHeader('Content-Disposition', 'attachment');
    const found = await findVersion(
      { get: (name) => dispatch.call('get', name), history: (name) => dispatch.call('history', name) },
      link.name,
      link.dot,
    );
    await transfers.sendFound(exchange, found);
  };
}
