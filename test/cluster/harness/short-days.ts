/** Runs `ringleaf start` with a day shortened to one millisecond, so tombstones are collected within seconds. */
import { partsWith } from '../../../main/server/member/parts.ts';
import { start } from '../../../main/server/member/start.ts';
import { DEFAULT_CONFIG } from '../../../p2p/index.ts';

const HASTE = {
  dayMs: 1,
  collectionIntervalMs: 500,
  collectionQuietMs: 1_000,
  exchangeIntervalMs: 2_000,
  standbyIntervalMs: 1_000,
};

process.exit(await start(process.argv.slice(3), process.env, partsWith({ ...DEFAULT_CONFIG, ...HASTE })));
