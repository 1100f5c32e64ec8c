/** Sends what stands at the addresses of `file-links.ts`. */
import { ApiError } from '../../contract/api-error.ts';
import type { Dispatch } from '../dispatch.ts';
import type { Exchange } from '../http/exchange.ts';
import { FileTransfers } from '../file-transfers.ts';
import { findVersion } from '../../files/one-version.ts';

export type ServeLink = (exchange: Exchange) => Promise<void>;

export function linkServer(dispatch: Dispatch): ServeLink {
  const transfers = new FileTransfers(dispatch);
  return async (exchange) => {
    const [, id = '', ...more] = exchange.segments;
    const link = more.length === 0 ? dispatch.links.find(id) : undefined;
    if (link === undefined)
      throw new ApiError('NOT_FOUND', 'This address of a file has expired. Open the file again in Ringleaf.');
    // Opened as a page it is saved: a page of somebody else's must not stand at this member's address.
    exchange.response.setHeader('Content-Disposition', 'attachment');
    const found = await findVersion(
      { get: (name) => dispatch.call('get', name), history: (name) => dispatch.call('history', name) },
      link.name,
      link.dot,
    );
    await transfers.sendFound(exchange, found);
  };
}
