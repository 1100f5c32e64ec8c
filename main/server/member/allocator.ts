/**
 * Returns freed native memory to the system. By itself, glibc returns only the top of an arena, so it keeps the space of
 * freed buffers, of LevelDB's write buffers and of ended threads.
 */

type Trim = (keptBytes: bigint) => unknown;

let trim: Trim | undefined;

/** Does nothing with another allocator, such as that of Electron, musl, macOS or Windows. */
export function trimAllocator(): void {
  (trim ??= findTrim())(0n);
}

function findTrim(): Trim {
  const none = (): void => undefined;
  if (process.platform !== 'linux' || 'electron' in process.versions) return none;
  // Loading `node:ffi` warns that it is experimental, which a user cannot act on.
  const emitWarning = Reflect.get(process, 'emitWarning');
  process.emitWarning = none;
  try {
    const { dlopen } = process.getBuiltinModule('node:ffi');
    return dlopen(null, { malloc_trim: { arguments: ['uint64'], return: 'int32' } }).functions.malloc_trim;
  } catch {
    // The C library lacks the function, or Node was built or started without FFI.
    return none;
  } finally {
    process.emitWarning = emitWarning;
  }
}
