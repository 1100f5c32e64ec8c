/** Two devices of one product that share files. Only their own traffic uses TCP; the benchmark uses socket files. */
export interface Pair {
  readonly name: string;
  /** How many copies of a file the product writes. Syncthing's first copy is the file that the user saved. */
  readonly copiesWritten: number;
  /** Each device's process. */
  pids(): readonly number[];
  /** Each device's folder, with everything that the product stores. */
  readonly folders: readonly string[];
  /**
   * Does the user's part of saving `source` under `name`, which is not measured.
   * @returns a function that hands the file to the product, and resolves when both devices have it on disk.
   */
  save(name: string, source: string): Promise<() => Promise<void>>;
  /** Streams a file from the second device. */
  read(name: string): Promise<AsyncIterable<Buffer>>;
  /** Kills the second device with SIGKILL, and starts it again. Resolves when it is connected. */
  crash(): Promise<void>;
  stop(): Promise<void>;
}
