/** A lazily loaded module. Once loaded it is returned synchronously, so that it renders without a delay. */
export type Chunk<Module> = () => Module | Promise<Module>;

/** Caches the result of `load`. After a failure, the next call retries. */
export function chunk<Module>(load: () => Promise<Module>): Chunk<Module> {
  let module: Module | undefined;
  return () => module ?? load().then((loaded) => (module = loaded));
}
