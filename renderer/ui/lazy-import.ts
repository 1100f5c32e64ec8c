/** Code that comes when it is first needed. From then on it is there without a promise, so that what it shows is drawn at once. */
export type Chunk<Module> = () => Module | Promise<Module>;

/** @param load After a failure the next call tries again. */
export function chunk<Module>(load: () => Promise<Module>): Chunk<Module> {
  let module: Module | undefined;
  return () => module ?? load().then((loaded) => (module = loaded));
}
