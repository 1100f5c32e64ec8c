/** Serves the download links issued by `files/file-links.ts`. */
import { ApiError } from '../../../contract/api-error.ts';
import type { Dispatch } from '../dispatch.ts';
import type { WindowTeams } from '../team-dispatch.ts';
import { CONTENT_HEADERS, CONTENT_RESPONSES } from './content.ts';
import { FileTransfers } from './file-transfers.ts';
import type { Operation } from './operation.ts';
import type { Handler, Route } from './router.ts';
import { LINKS_DIR } from '../../../data/files/file-links.ts';

const OPERATION: Operation = {
  id: 'download',
  tag: 'files',
  summary: 'Download a version through a link that the window has requested',
  isPublic: true,
  parameters: {
    id: { description: 'The secret of a link, which the call `linkFile` issues over the window’s socket.' },
  },
  headers: CONTENT_HEADERS,
  responses: CONTENT_RESPONSES,
  errors: ['NOT_FOUND'],
};

/** A window may show any team of this device, so the link may be another member's. */
export function linkRoute(own: Dispatch, teams?: WindowTeams): Route {
  const transfersByTeam = new WeakMap<Dispatch, FileTransfers>();
  const handle: Handler = async (exchange, { id = '' }) => {
    const dispatch = [own, ...(teams?.all.running() ?? [])].find(({ links }) => links.find(id) !== undefined);
    const link = dispatch?.links.find(id);
    if (dispatch === undefined || link === undefined)
      throw new ApiError('NOT_FOUND', 'This download link has expired. Open the file again in Ringleaf.');
    const transfers = transfersByTeam.getOrInsertComputed(dispatch, () => new FileTransfers(dispatch));
    // Force a download: untrusted HTML must not render on this member's origin.
    exchange.response.setHeader('Content-Disposition', 'attachment');
    await transfers.sendVersion(exchange, link.name, link.dot);
  };
  return { method: 'GET', path: `/${LINKS_DIR}/:id`, needs: 'reader', operation: OPERATION, handle };
}
