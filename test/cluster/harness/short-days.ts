/** Runs `ringleaf start` with a day shortened to one millisecond, so tombstones are collected within seconds. */
import { flushCompileCache } from 'node:module';
import { partsWith } from '../../../main/server/member/parts.ts';
import { start } from '../../../main/server/member/start.ts';
import { DEFAULT_CONFIG } from '../../../p2p/index.ts';
import '../../../p2p/libp2p/host.ts';

const HASTE = {
  dayMs: 1,
  collectionIntervalMs: 500,
  collectionQuietMs: 1_000,
  exchangeIntervalMs: 2_000,
  standbyIntervalMs: 1_000,
};

// Node saves its compile cache at the exit, which a killed member never reaches.
flushCompileCache();
process.exit(await start(process.argv.slice(3), process.env, partsWith({ ...DEFAULT_CONFIG, ...HASTE })));
