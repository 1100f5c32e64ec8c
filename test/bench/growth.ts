/** `npm run bench -- growth`: what a key costs as one member grows, beside one etcd node. Linux only. */
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { build, PROJECT_ROOT } from '../../main/scripts/build.ts';
import { removeDir, temporaryDir } from '../cluster/harness/member-harness.ts';
import { ETCD, installed } from './contenders.ts';
import { ETCD_NODE } from './growth/etcd-node.ts';
import { load } from './growth/load.ts';
import { ringleafOf } from './growth/member.ts';
import { chosen, positive } from './peer-cli.ts';

const { values: options } = parseArgs({
  options: {
    dir: { type: 'string' },
    sizes: { type: 'string', default: '100000,1000000,10000000' },
    only: { type: 'string' },
    checkout: { type: 'string' },
    env: { type: 'string', multiple: true, default: [] },
    seconds: { type: 'string', default: '60' },
    'etcd-minutes': { type: 'string', default: '60' },
  },
});
const sizes = options.sizes
  .split(',')
  .map((size) => Math.ceil(positive('sizes', size)))
  .toSorted((one, other) => one - other);
const restMs = positive('seconds', options.seconds) * 1_000;
const member = { checkout: resolve(options.checkout ?? PROJECT_ROOT), env: options.env };
const entries = installed(
  chosen(
    [
      { ...ringleafOf(member), title: 'Ringleaf', budgetMs: Infinity },
      {
        ...ETCD_NODE,
        title: ETCD.title,
        needs: ETCD.needs,
        budgetMs: positive('etcd-minutes', options['etcd-minutes']) * 60_000,
      },
    ],
    options.only,
  ),
);

if (options.checkout === undefined) await build({ only: ['main'] });
const dir = resolve(options.dir ?? (await temporaryDir()));
try {
  for (const entry of entries)
    for (const size of sizes) await load(entry, join(dir, entry.name), size, { restMs, budgetMs: entry.budgetMs });
} finally {
  if (options.dir === undefined) await removeDir(dir);
}
