/** A startup failure with its exit code. */
export class StartError extends Error {
  override readonly name = 'StartError';
  /** 1 for wrong usage, 5 if something cannot be opened or reached. */
  readonly exitCode: 1 | 5;

  constructor(exitCode: 1 | 5, message: string, options?: ErrorOptions) {
    super(message, options);
    this.exitCode = exitCode;
  }
}
