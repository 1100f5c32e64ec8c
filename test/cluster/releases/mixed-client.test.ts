// @tier full: runs an earlier release, which needs the git history
// @needs history
import { join } from 'node:path';
import { test } from 'node:test';
import { connect } from '../../../main/client/index.ts';
import { TIMEOUT } from '../../patience.ts';
import { provideRelease } from '../../provide/release.ts';
import { checkDeclinedBase } from '../api/declined-base.ts';
import { removeDir, startMember, temporaryDir } from '../harness/member-harness.ts';

test('the client declines the base at a member of 0.5, which ignores the option', TIMEOUT, async (t) => {
  const released = join(await provideRelease('b5f3b76e'), 'main/ringleaf.js');
  const dir = await temporaryDir();
  const old = await startMember(join(dir, 'old'), 'old', ['--create-team', 'Test', '--partitions', '8'], released);
  t.after(async () => {
    await old.kill();
    await removeDir(dir);
  });
  const client = await connect({ url: old.url, token: old.token });
  await checkDeclinedBase(client).finally(() => client.close());
});
