/**
 * Runs commands of the command line one after another in this process, because starting a process for each would take
 * most of the replay's time. Each command evaluates the entry module again, with its own arguments and streams.
 */
import { PassThrough, Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { pathToFileURL } from 'node:url';

export interface CommandRequest {
  readonly argv: readonly string[];
  readonly cwd: string;
  readonly dataDir: string;
  readonly stdin: Uint8Array;
}

export interface CommandResult {
  readonly exit: number;
  readonly stdout: Uint8Array;
  readonly stderr: Uint8Array;
}

const [node = '', , entry = ''] = process.argv;
let count = 0;

process.on('message', (request: CommandRequest) => {
  void run(request).then((result) => process.send?.(result));
});
process.on('disconnect', () => process.exit());

async function run({ argv, cwd, dataDir, stdin }: CommandRequest): Promise<CommandResult> {
  // Without a descriptor, `standardInput()` would bypass this stream.
  const input = Object.assign(Readable.from([stdin]), { fd: 0 });
  const streams = { stdin: input, stdout: new PassThrough(), stderr: new PassThrough() };
  for (const [name, value] of Object.entries(streams))
    Object.defineProperty(process, name, { value, configurable: true });
  const output = Promise.all([buffer(streams.stdout), buffer(streams.stderr)]);
  process.chdir(cwd);
  process.env['RINGLEAF_DATA_DIR'] = dataDir;
  process.argv = [node, entry, ...argv];
  process.exitCode = 0;
  count += 1;
  await import(`${pathToFileURL(entry).href}?${count}`);
  streams.stdout.end();
  streams.stderr.end();
  const [stdout, stderr] = await output;
  return { exit: Number(process.exitCode), stdout, stderr };
}
