// @tier ci
/** Runs each example of the client's reference twice against one member, as a reader who tries it again does. */
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { mkdir, symlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { after, before, describe, it } from 'node:test';
import { promisify } from 'node:util';
import { PATIENCE_MS, TIMEOUT } from '../../patience.ts';
import { blocksOf, pageAt, ROOT } from '../../unit/house/documents.ts';
import { removeDir, startMember, temporaryDir, type RunningMember } from '../harness/member-harness.ts';

if (process.env['TEST_LAUNCHER'] === undefined)
  await (await import('../../../main/scripts/build.ts')).build({ only: ['client'] });

const run = promisify(execFile);
const PAGES = ['docs/reference/client.md', 'docs/reference/conditions.md'];
/** Makes the endless loop over a watch end after its first event. */
const endWatch = (source: string): string => source.replace(/(\.watch\(\)\) \{\n[^]*\n)\}/, '$1break;\n}');

describe('the client’s examples run twice, and leave no siblings', TIMEOUT, () => {
  let dir: string;
  let member: RunningMember;

  before(async () => {
    dir = await temporaryDir();
    await mkdir(join(dir, 'node_modules'));
    await symlink(ROOT, join(dir, 'node_modules/ringleaf'), 'junction');
    member = await startMember(join(dir, 'data'), 'examples', ['--create-team', 'Examples', '--partitions', '8']);
  });
  after(async () => {
    await member?.kill();
    await removeDir(dir);
  });

  for (const page of PAGES) {
    const examples = blocksOf(pageAt(page)).filter(({ language }) => language === 'ts');
    for (const [index, example] of examples.entries())
      it(`${page}: ${example.text.split('\n')[0]}`, async () => {
        // Later examples continue the page's first one.
        await writeFile(join(dir, 'example.mts'), (index > 0 ? examples[0]!.text : '') + endWatch(example.text));
        const env = { ...process.env, RINGLEAF_DATA_DIR: member.dataDir };
        for (const round of ['first run', 'second run']) {
          const { stderr } = await run(process.execPath, ['--no-warnings', 'example.mts'], {
            cwd: dir,
            env,
            timeout: PATIENCE_MS,
          });
          assert.equal(stderr, '', round);
          assert.deepEqual((await member.ask('GET', '/v1/conflicts')).json().conflicts, [], round);
        }
      });
  }
});
