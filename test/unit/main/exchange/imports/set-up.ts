/** Ada imports into a team in memory, with a real worker and a real disk. */
import assert from 'node:assert/strict';
import type { TestContext } from 'node:test';
import type { FileImport } from '../../../../../main/contract/index.ts';
import { Jobs } from '../../../../../main/base/runtime/jobs.ts';
import { DataFiles } from '../../../../../main/base/runtime/data-files.ts';
import { type NewImport, startImports } from '../../../../../main/exchange/imports/imports.ts';
import type { ImportTeam } from '../../../../../main/exchange/imports/ports.ts';
import type { DataKey } from '../../../../../storage/cipher/data-key.ts';
import { testScope } from '../../../../virtual-time.ts';
import { Office } from '../working-copies/office.ts';

export const at = (key: string) => ({ bucket: 'b', key });
export const numbers = ({ state, written, changed, unchanged, failed }: FileImport) =>
  `${state}: ${written} written, ${changed} changed, ${unchanged} unchanged, ${failed} failed`;

export async function setUp(t: TestContext, key?: DataKey) {
  const office = await Office.start(t, 'people');
  const team: ImportTeam = {
    engine: office.ada.engine,
    self: 'ada',
    files: office.ada.files,
    links: {
      requireIndex: () => Promise.resolve(),
      links: () => Promise.resolve({ links: [], backlinks: [], tags: [], complete: true }),
      planRelink: () => Promise.resolve({ sources: [], complete: true }),
    },
    log: assert.fail,
  };
  const open = async (dataDir = office.dataDir) => {
    const scope = testScope(undefined, new DataFiles(dataDir, key));
    const ready = Promise.resolve();
    const jobs = new Jobs(scope, {
      dataDir,
      team: 'team',
      online: ready,
      writable: ready,
      hasLeft: () => false,
      earliestMs: Date.now,
    });
    t.after(async () => {
      await scope.stop();
      assert.deepEqual(scope.warnings, []);
    });
    return { ...(await startImports(jobs, team)), close: () => scope.stop() };
  };
  const imports = await open();
  const puts: string[] = [];
  office.around = (command, run) => {
    if (command.kind === 'put') puts.push(command.key);
    return run();
  };
  const start = (path: string, options: Partial<NewImport> = {}) => {
    const job = imports.create({ bucket: 'b', paths: [path], ...options });
    job.run();
    return job;
  };
  const texts = (...keys: string[]) => Promise.all(keys.map(async (key) => (await office.texts(at(key))).join()));
  return { office, team, imports, open, puts, start, texts };
}
