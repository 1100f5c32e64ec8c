/** Plays a script against the members, command line and client of one release, and collects the normalized answers. */
import assert from 'node:assert/strict';
import { execFile, fork, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdir, readFile, realpath, writeFile } from 'node:fs/promises';
import { createServer, get, type IncomingMessage, type Server } from 'node:http';
import { dirname, join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { PATIENCE_MS } from '../patience.ts';
import { removeDir, socketOf, temporaryDir, type ServingMember } from '../cluster/harness/member-harness.ts';
import type { CommandRequest, CommandResult } from './command-host.ts';
import { decode, normalize, SUMMARIES, type Json } from './normalize.ts';
import { eventually } from './polling.ts';
import { ClientProgram, RunningCommand, type ClientExports } from './programs.ts';
import type { Script, Step } from './script.ts';

export type Answers = Record<string, Json>;

export type Start = (dataDir: string, machine: string, args: readonly string[]) => Promise<ServingMember>;

const FIXTURES = join(import.meta.dirname, '../fixtures');
/** These headers describe the connection, or are the same in every response. `all-headers` records them. */
const USUAL_HEADERS =
  /^(?:date|connection|keep-alive|content-length|transfer-encoding|cache-control|content-security-policy|cross-origin-.*|referrer-policy|x-content-type-options|x-frame-options|permissions-policy)$/;

/** The number of these in an event stream depends on the machine's speed. */
const HEARTBEAT = ': alive\n\n';

/** The code under test. */
export class Product {
  readonly launcher: string;
  readonly #root: string;
  readonly #host: ChildProcess;
  #queue: Promise<unknown> = Promise.resolve();

  /** @param root The folder that contains `main`. */
  constructor(root: string, launcher = join(root, 'main/ringleaf.js')) {
    // Members and commands inherit these. They decide code pages, currencies and local times.
    Object.assign(process.env, { TZ: 'UTC', LC_ALL: 'en_US.UTF-8' });
    this.launcher = launcher;
    this.#root = root;
    this.#host = fork(join(import.meta.dirname, 'command-host.ts'), [join(root, 'main/cli/index.ts')], {
      serialization: 'advanced',
      execArgv: [],
    });
  }

  client(): Promise<ClientExports> {
    return import(pathToFileURL(join(this.#root, 'main/client/index.ts')).href) as Promise<ClientExports>;
  }

  command(request: CommandRequest): Promise<CommandResult> {
    const result = this.#queue.then(
      () =>
        new Promise<CommandResult>((resolve, reject) => {
          const fail = (): void => reject(new Error(`"ringleaf ${request.argv.join(' ')}" ended its process`));
          this.#host.once('exit', fail).once('message', (message: CommandResult) => {
            this.#host.off('exit', fail);
            resolve(message);
          });
          this.#host.send(request);
        }),
    );
    this.#queue = result;
    return result;
  }

  /** Runs a command that ends its process, as `start` does. */
  spawn({ argv, cwd, dataDir }: CommandRequest): Promise<CommandResult> {
    const options = {
      cwd,
      env: { ...process.env, RINGLEAF_DATA_DIR: dataDir },
      timeout: PATIENCE_MS,
      encoding: 'buffer',
    } as const;
    return new Promise((resolve) => {
      const child = execFile(process.execPath, [this.launcher, ...argv], options, (_, stdout, stderr) =>
        resolve({ exit: child.exitCode ?? -1, stdout, stderr }),
      );
    });
  }

  close(): void {
    this.#host.kill();
  }
}

export async function play(product: Product, start: Start, script: Script): Promise<Answers> {
  const player = new Player(product, start, await realpath(await temporaryDir()));
  const answers: Answers = {};
  try {
    for (const step of script.steps) {
      const answer = await player.run(step).catch((cause: unknown) => {
        throw new Error(`${script.name} › ${step.name}`, { cause });
      });
      if (answer !== undefined) answers[step.name] = answer;
    }
    return answers;
  } finally {
    await player.close();
  }
}

interface Outcome {
  /** The status or exit code. */
  readonly code: Record<string, number>;
  readonly rest: Record<string, Json>;
  /** The body or standard output. */
  readonly bytes: Uint8Array;
}

class Player {
  readonly #product: Product;
  readonly #startMember: Start;
  readonly #dir: string;
  readonly #members = new Map<string, ServingMember>();
  readonly #variables = new Map<string, string>();
  readonly #known = new Map<string, string>();
  readonly #commands: RunningCommand[] = [];
  readonly #mocks: Server[] = [];
  #program: ClientProgram | undefined;
  #current = '';
  /** The output of the latest `watch` or `spawn`. */
  #events = { text: '' };

  constructor(product: Product, start: Start, dir: string) {
    this.#product = product;
    this.#startMember = start;
    this.#dir = dir;
    this.#variables.set('dir', dir).set('fixtures', FIXTURES);
    this.#known.set(dir, '<dir>').set(FIXTURES, '<fixtures>');
  }

  async close(): Promise<void> {
    this.#program?.close();
    for (const mock of this.#mocks) mock.close();
    await Promise.all(this.#commands.map((command) => command.close()));
    await Promise.all([...this.#members.values()].map((member) => member.kill()));
    await removeDir(this.#dir);
  }

  /** Returns `undefined` for a step that only prepares others. */
  async run(step: Step): Promise<Json | undefined> {
    const [verb = '', ...words] = step.words.map((word) => this.#expand(word));
    const [first = '', ...others] = words;
    if (verb === 'start') await this.#start(first, others);
    else if (verb === 'mock') await this.#mock(first, JSON.parse(others.join(' ')) as Answers);
    else if (verb === 'on') this.#current = first;
    else if (verb === 'stop') await this.#members.get(first)?.stop();
    else if (verb === 'write') await this.#write(first, await this.#bytes(others[0]));
    else if (verb === 'now') await this.#now(first);
    else if (verb === 'watch') await this.#watch(first);
    else if (verb === 'spawn') this.#spawn(words);
    else if (verb === 'let') await (await this.#client()).define(first, others.join(' '));
    else return this.#observe(verb, words, step.modifiers);
    return undefined;
  }

  async #observe(verb: string, words: readonly string[], modifiers: readonly string[]): Promise<Json | undefined> {
    const given = (name: string): string[] =>
      modifiers.flatMap((one) => (one.startsWith(`${name}:`) ? this.#expand(one.slice(name.length + 1)) : []));
    const [[summary], [stdin], [file]] = [given('only'), given('stdin'), given('save')];
    const perform = async (): Promise<Outcome> => {
      if (verb === 'ringleaf') return this.#command(words, await this.#bytes(stdin));
      if (verb === 'events') return contents(Buffer.from(this.#events.text.replaceAll(HEARTBEAT, '')));
      if (verb === 'client') return contents(Buffer.from(await (await this.#client()).observe(words.join(' '))), true);
      if (verb === 'rpc') return this.#rpc(words);
      if (verb === 'read')
        return contents(await readFile(join(this.#dir, words[0] ?? '')).catch(() => Buffer.from('no file')));
      return this.#request(verb, words, modifiers.includes('all-headers'));
    };
    let outcome = await perform();
    for (const pattern of given('until')) {
      const matches = (): boolean => new RegExp(pattern, 's').test(Buffer.from(outcome.bytes).toString());
      if (matches()) continue;
      await eventually(async () => {
        outcome = await perform();
        assert.ok(matches(), `the answer does not match ${pattern}: ${JSON.stringify(outcome.rest)}`);
      });
    }
    const { code, bytes } = outcome;
    const output = verb === 'ringleaf' ? 'stdout' : 'body';
    const rest = { ...outcome.rest, ...(modifiers.includes('json') && { [output]: decode(bytes, true) }) };
    for (const pattern of given('match'))
      rest[output] = unpad(Buffer.from(bytes).toString()).match(new RegExp(pattern, 'gm'));
    if (file !== undefined) await this.#write(file, bytes);
    for (const capture of given('set')) {
      const [name = '', path = ''] = capture.split('=');
      this.#variables.set(name, valueAt(rest, path));
    }
    for (const capture of given('random')) this.#known.set(valueAt(rest, capture), `<${capture.split('.').at(-1)}>`);
    if (modifiers.includes('unrecorded')) return undefined;
    const summarized = summary === undefined ? rest : { ...rest, [output]: summaryOf(summary, bytes) };
    const random = { known: this.#known, fields: given('any').flatMap((names) => names.split(',')) };
    return { ...code, ...(normalize(summarized, random) as Answers) };
  }

  #expand(word: string): string {
    return word.replaceAll(/\$\{([\w.]+)\}/g, (_, name: string) => this.#variables.get(name) ?? `unset-${name}`);
  }

  /** `@FILE` is a file's content, `bytes:N` a pattern of that length, and `ENCODING:TEXT` the encoded text. */
  async #bytes(word = ''): Promise<Uint8Array> {
    if (word.startsWith('@')) return readFile(resolve(this.#dir, word.slice(1)));
    const [, form, text = word] = /^(bytes|hex|latin1|utf16le):(.*)$/s.exec(word) ?? [];
    if (form !== 'bytes') return Buffer.from(text, form as BufferEncoding | undefined);
    return Uint8Array.from({ length: Number(text) }, (_, at) => Math.imul(at, at + 7) >>> 11);
  }

  get #member(): ServingMember {
    const member = this.#members.get(this.#current);
    if (member === undefined) throw new Error(`the script has not started "${this.#current}"`);
    return member;
  }

  async #start(name: string, args: readonly string[]): Promise<void> {
    const member = await this.#startMember(join(this.#dir, name), name, args);
    this.#members.set(name, member);
    this.#variables
      .set(name, member.memberId)
      .set(`${name}.port`, String(member.port))
      .set(`${name}.token`, member.token);
    this.#known.set(member.memberId, `<member ${name}>`);
    this.#current = name;
  }

  /** Serves fixed answers by path on the socket of the member `name`, and `{}` for other paths. */
  async #mock(name: string, answers: Answers): Promise<void> {
    await mkdir(join(this.#dir, name));
    const server = createServer(({ url = '' }, response) => response.end(JSON.stringify(answers[url] ?? {})));
    this.#mocks.push(server);
    await once(server.listen(socketOf(join(this.#dir, name))), 'listening');
    this.#current = name;
  }

  async #write(name: string, bytes: Uint8Array): Promise<void> {
    await mkdir(dirname(join(this.#dir, name)), { recursive: true });
    await writeFile(join(this.#dir, name), bytes);
  }

  /** Sets a variable to a time that is later than all earlier writes, and earlier than all later ones. */
  async #now(name: string): Promise<void> {
    const time = Date.now() + 20;
    this.#variables.set(name, new Date(time).toISOString());
    await eventually(async () => assert.ok(Date.now() > time));
  }

  async #watch(path: string): Promise<void> {
    const { url, token } = this.#member;
    const request = get(url + path, { headers: { authorization: `Bearer ${token}` }, agent: false });
    const [response] = (await once(request, 'response')) as [IncomingMessage];
    const events = { text: '' };
    this.#events = events;
    // The stream breaks off when the member is stopped.
    request.on('error', () => undefined);
    response.on('error', () => undefined).on('data', (chunk: Buffer) => (events.text += String(chunk)));
  }

  #spawn(argv: readonly string[]): void {
    const dataDir = join(this.#dir, this.#current);
    const command = new RunningCommand(this.#product.launcher, { argv, cwd: this.#dir, dataDir });
    this.#commands.push(command);
    this.#events = command;
  }

  async #rpc([method = '', params = '{}']: readonly string[]): Promise<Outcome> {
    const command = this.#commands.at(-1);
    if (command === undefined) throw new Error('the script has spawned no command');
    return contents(Buffer.from(await command.request(method, params)), true);
  }

  async #client(): Promise<ClientProgram> {
    return (this.#program ??= new ClientProgram(await this.#product.client()));
  }

  async #request(method: string, [path = '', ...words]: readonly string[], hasAllHeaders: boolean): Promise<Outcome> {
    const headers: Record<string, string | undefined> = {};
    let body: Uint8Array | undefined;
    for (const word of words) {
      const [, name, value] = /^([A-Z][A-Za-z-]+):(.*)$/.exec(word) ?? [];
      if (name === undefined) body = await this.#bytes(word);
      else headers[name.toLowerCase()] = value || undefined;
    }
    const answer = await this.#member.ask(method, path, { headers, ...(body && { body }) });
    const kept = Object.entries(answer.headers).filter(([name]) =>
      hasAllHeaders ? name !== 'date' : !USUAL_HEADERS.test(name),
    );
    // A stored value is compared as text, so that its spelling counts.
    const isJson = /json/.test(answer.headers['content-type'] ?? '') && answer.headers['x-written-by'] === undefined;
    return {
      code: { status: answer.status },
      rest: {
        headers: Object.fromEntries(kept.map(([name, value]) => [name, String(value)])),
        body: decode(answer.bytes, isJson),
      },
      bytes: answer.bytes,
    };
  }

  async #command(argv: readonly string[], stdin: Uint8Array): Promise<Outcome> {
    const request = { argv, cwd: this.#dir, dataDir: join(this.#dir, this.#current), stdin };
    const { exit, stdout, stderr } = await (argv[0] === 'start'
      ? this.#product.spawn(request)
      : this.#product.command(request));
    const output = decode(stdout, argv.includes('--json') || argv[0] === 'export');
    const unpadded = (line: Json): Json => (typeof line === 'string' ? unpad(line) : line);
    return {
      code: { exit },
      rest: { stdout: Array.isArray(output) ? output.map(unpadded) : output, stderr: decode(stderr, false) },
      bytes: stdout,
    };
  }
}

/** Reduces the padding of cells to two spaces, because the width of a column can depend on random values. */
function unpad(text: string): string {
  return text.replaceAll(/(?<=\S) {2,}/g, '  ');
}

function contents(bytes: Uint8Array, isJson = false): Outcome {
  return { code: {}, rest: { body: decode(bytes, isJson) }, bytes };
}

function summaryOf(name: string, bytes: Uint8Array): Json {
  const summarize = SUMMARIES[name];
  if (summarize === undefined) throw new Error(`there is no summary "${name}"`);
  return summarize(bytes);
}

/** @throws if the answer has no text or number at the path. */
function valueAt(answer: Json, path: string): string {
  const value = path.split('.').reduce<unknown>((parent, name) => Reflect.get(Object(parent), name), answer);
  if (typeof value === 'string' || typeof value === 'number') return String(value);
  throw new Error(`${path} is missing in ${JSON.stringify(answer)}`);
}
