/** LevelDB with the sizes that suit a desktop app. */
import { ClassicLevel } from 'classic-level';

export type Level = ClassicLevel<Buffer, Buffer>;
export type LevelFactory = (dir: string) => Level;

const MIB = 1024 * 1024;
/** Two may be in memory; more means fewer compactions under load and a longer replay at start. */
export const WRITE_BUFFER_BYTES = 16 * MIB;
/** Uncompressed blocks. A team's hot records fit; a desktop app must stay small beside others. */
const CACHE_BYTES = 32 * MIB;
/** Fewer, larger tables than the default 2 MiB: fewer files to hold open. */
const TABLE_BYTES = 8 * MIB;
/** A laptop allows 1024 handles: LevelDB's default of 1000 would leave nothing for sockets. */
const OPEN_FILES_MAX = 256;

export const createLevel: LevelFactory = (dir) =>
  new ClassicLevel<Buffer, Buffer>(dir, {
    keyEncoding: 'buffer',
    valueEncoding: 'buffer',
    writeBufferSize: WRITE_BUFFER_BYTES,
    cacheSize: CACHE_BYTES,
    maxFileSize: TABLE_BYTES,
    maxOpenFiles: OPEN_FILES_MAX,
  });
