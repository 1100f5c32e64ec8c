/** Adds the member's real record operations to a fake client that implements only the basic calls. */
import type { Api, Params, PatchResult } from '../../../main/contract/index.ts';
import { withFallback } from '../../../main/base/engine/offline-fallback.ts';
import { deleteRecord, restoreVersion, undelete } from '../../../main/data/history/deletion.ts';
import { decidePatch, toPatchResult } from '../../../main/data/records/patch.ts';
import type { Links } from '../../../main/data/links/links.ts';
import { exactNamesOf } from '../../../main/shared/links/resolve.ts';
import { scanLinks } from '../../../main/shared/links/scan.ts';
import { readForWrite } from '../../../main/shared/reads.ts';

/** There is no index here, so only full paths are found. */
const links: Pick<Links, 'deletedTargets'> = {
  deletedTargets: (note, { value, contentType }) =>
    Promise.resolve(scanLinks([{ text: value ?? '', contentType }]).links.flatMap((link) => exactNamesOf(link, note))),
};

type Basic = Pick<Api, 'get' | 'put' | 'delete' | 'history'>;
type Operations = Pick<Api, 'put' | 'delete' | 'patch' | 'deleteRecord' | 'undelete' | 'restoreVersion'>;

/** Commits the member's decision of a patch. */
async function patch(api: Basic, params: Params<'patch'>): Promise<PatchResult> {
  const { bucket, key, fields: _, seen: __, ...options } = params;
  const read = await readForWrite(options, (choice) => api.get({ bucket, key, ...choice }));
  const {
    writes: [first],
    result,
  } = decidePatch(params, read);
  const value = Buffer.from(first?.value ?? []).toString();
  return toPatchResult({
    result,
    write: first && (await api.put({ bucket, key, ...options, ...first, value, encoding: 'utf8' })),
  });
}

/** The fake's methods are looked up on each call, so a test may replace them later. */
export function withMemberCalls<Fake extends object>(fake: Fake): Omit<Fake, keyof Operations> & Operations {
  const basic = fake as Basic;
  const api: Basic = {
    get: (params) => basic.get(params),
    history: (params) => basic.history(params),
    put: (params) => withFallback(params, (options) => basic.put(options)),
    delete: (params) => withFallback(params, (options) => basic.delete(options)),
  };
  const operations: Operations = {
    put: api.put,
    delete: api.delete,
    patch: (params) => patch(api, params),
    deleteRecord: (params) => deleteRecord(api, params),
    undelete: (params) => undelete({ ...api, links }, params),
    restoreVersion: (params) => restoreVersion({ ...api, links }, params),
  };
  return Object.assign(Object.create(fake) as Fake, operations);
}
