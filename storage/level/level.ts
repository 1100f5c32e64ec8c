/** LevelDB with the sizes that suit a desktop app. */
import { ClassicLevel } from 'classic-level';

export type Level = ClassicLevel<Buffer, Buffer>;
export type LevelFactory = (dir: string) => Level;

const MIB = 1024 * 1024;
/** The size of the write buffer outside a load. It bounds the memory at rest and the log replay at startup. */
export const USUAL_BUFFER_BYTES = 16 * MIB;
/** The size during a load (`write-buffer.ts`). LevelDB keeps up to two buffers in memory. */
const LOAD_BUFFER_BYTES = 56 * MIB;
/** The cache of uncompressed blocks. It fits a team's active records while keeping the app small. */
const CACHE_BYTES = 32 * MIB;
/** Larger than the default of 2 MiB, so that fewer files are open. */
const TABLE_BYTES = 8 * MIB;
/** About 8 GB of tables. On Linux and macOS, LevelDB maps this many for a process, and keeps no descriptor for them. */
const OPEN_FILES_MAX = 1_000;

export const createLevel: LevelFactory = (dir) =>
  new ClassicLevel<Buffer, Buffer>(dir, {
    keyEncoding: 'buffer',
    valueEncoding: 'buffer',
    writeBufferSize: LOAD_BUFFER_BYTES,
    cacheSize: CACHE_BYTES,
    maxFileSize: TABLE_BYTES,
    maxOpenFiles: OPEN_FILES_MAX,
  });
