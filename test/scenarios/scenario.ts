/**
 * Plays human-readable scenarios in the simulator. A file is a list of blocks, separated by empty lines:
 *
 *     # a comment, which is preserved
 *     command
 *     ----
 *     expected output
 *
 * Commands:
 *
 *     team 5 n=3 w=quorum                members ada, ben, cleo, dan, eve, all up and connected
 *     bucket notes n=2 strict lww        bucket settings; must directly follow the team
 *     put ada cart milk [seen=x] [as=y]  writes with the context saved as x; saves the new one as y
 *     delete ada cart seen=x             put and delete also take [w=…] [id=…] [strict]
 *     get ada cart [as=x] [r=…] [base]   prints the siblings and their base; saves the context as x
 *     history ada cart [as=x]            prints earlier versions, newest first; saves the context as x
 *     export ada cart as=x               saves a backup of the key as x
 *     import ada cart from=x [edit=y] [dry]   imports x; edit first changes its values to y
 *     interleave 50 ada ben cart         two clients write in turn, each with its own last context
 *     crash ben                          any fault of `test/sim/plans/fault-kinds.ts`; [for=seconds] [amount=…]
 *     start ben | disk-ok ben | heal     undoes one fault, or all
 *     join fay                           adds a member
 *     leave ada [force]                  ada hands off her data and leaves
 *     remove ada ben                     ada removes ben from the team
 *     members ada                        prints ada's view of each member
 *     wait 30                            advances time, in seconds
 *     show cart                          prints the key on each disk, including hints
 *     clocks cart                        prints the causal context on each disk
 *     at 1.5 put …                       schedules a command, without waiting for its reply
 *     judge                              runs to the end, heals all faults and prints any violation
 *
 * A failing run is printed with `team … seed=` (`test/sim/plans/shrink.ts`). In that form the team gets no time to settle,
 * and times count from the start. Commands that need no team are in `tables.ts`.
 */
import { decodeObject } from '../../p2p/causality/object-codec.ts';
import type { Command, ExportOutcome, Outcome } from '../../p2p/kernel/commands.ts';
import { keyRef } from '../../p2p/ring/position.ts';
import type { Disk } from '../sim/disk/disk.ts';
import type { SimOptions } from '../sim/plans/options.ts';
import { Run } from '../sim/run-plan.ts';
import type { Operation, Step } from '../sim/plans/step.ts';
import type { Words } from '../sim/plans/step-text.ts';
import { parseBucket, parseStep, parseTeam, wordsOf } from '../sim/plans/step-text.ts';
import { Violation } from '../sim/checkers/violation.ts';
import type { TraceMode } from '../sim/world/trace.ts';
import { Tables } from './tables.ts';

const BUCKET = 'notes';
const SETTLE_MS = 5_000;

/** Plays a scenario and returns its text with the actual outputs. */
export function playScenario(text: string): string {
  const player = new Player('off');
  const played = headsOf(text).map((head) => playBlock(player, head));
  return `${played.join('\n\n')}\n`;
}

/** Plays a scenario, and yields each command, its trace and its actual output. */
export function* traceScenario(text: string): Generator<string> {
  const player = new Player('kept');
  for (const head of headsOf(text)) {
    for (const line of head.split('\n')) {
      yield line;
      if (line.startsWith('#')) continue;
      const answer = player.play(wordsOf(line));
      const trace = player.takeTrace();
      if (trace !== '') yield trace;
      if (answer !== '') yield `----\n${answer}`;
    }
    yield '';
  }
}

/** The comments and commands of each block, without its expected output. */
function headsOf(text: string): readonly string[] {
  const blocks = text.trim().split(/\n{2,}/);
  return blocks.map((block) => block.split('\n----')[0] ?? '');
}

function playBlock(player: Player, head: string): string {
  const lines = head.split('\n');
  const answers = lines.filter((line) => !line.startsWith('#')).map((line) => player.play(wordsOf(line)));
  const answer = answers.filter((text) => text !== '').join('\n');
  return answer === '' ? head : `${head}\n----\n${answer}`;
}

class Player {
  readonly #tables = new Tables();
  readonly #steps: Step[] = [];
  readonly #backups = new Map<string, ExportOutcome>();
  readonly #mode: TraceMode;
  #options: SimOptions | undefined;
  #isPlan = false;
  #run: Run | undefined;
  #writes = 0;

  constructor(mode: TraceMode) {
    this.#mode = mode;
  }

  /** Returns the trace since the previous call. */
  takeTrace(): string {
    return this.#run?.sim.trace.take() ?? '';
  }

  play(words: Words): string {
    const [verb = '', name = ''] = words.plain;
    switch (verb) {
      case 'team':
        this.#options = { ...parseTeam(words), team: this.#options === undefined ? 0 : (this.#options.team ?? 0) + 1 };
        this.#isPlan = words.named.has('seed');
        this.#run = undefined;
        return '';
      case 'bucket':
        this.#setBucket(words);
        return '';
      case 'at':
        this.#steps.push(this.#parse(Number(name) * 1_000, { ...words, plain: words.plain.slice(2) }));
        return '';
      case 'judge':
        return this.#judge();
      case 'export':
        return this.#export(words);
      case 'import':
        return this.#import(words);
      case 'history':
        return this.#history(words);
      case 'interleave':
        return this.#interleave(words.plain.slice(1));
      case 'start':
        this.#team.sim.member(name).start();
        return '';
      case 'disk-ok':
        this.#team.sim.member(name).disk.isFull = false;
        return '';
      case 'heal':
        this.#team.faults.mend();
        return '';
      case 'leave':
        return outcomeText(this.#execute(name, { kind: 'leave', force: words.plain.includes('force') }));
      case 'remove':
        return outcomeText(this.#execute(name, { kind: 'remove-member', member: words.plain[2] ?? '' }));
      case 'members':
        return this.#members(name);
      case 'wait':
        this.#team.sim.run(Number(name) * 1_000);
        return '';
      case 'show':
        return this.#show(name);
      case 'clocks':
        return this.#clocks(name);
      default:
        return this.#tables.play(words) ?? this.#now(words);
    }
  }

  /** The team starts on first use. */
  get #team(): Run {
    if (this.#run !== undefined) return this.#run;
    if (this.#options === undefined) throw new Error('a scenario starts with a team');
    this.#run = new Run(this.#options, {}, this.#mode);
    this.#run.start();
    if (!this.#isPlan) this.#run.sim.run(SETTLE_MS);
    // The trace omits the team's startup.
    this.takeTrace();
    return this.#run;
  }

  #setBucket(words: Words): void {
    if (this.#options === undefined) throw new Error('a scenario starts with a team');
    const bucket = parseBucket(words);
    const others = this.#options.buckets.filter(({ name }) => name !== bucket.name);
    this.#options = { ...this.#options, buckets: [...others, bucket] };
  }

  #parse(atMs: number, words: Words): Step {
    const step = parseStep(atMs, words);
    if (step === undefined) throw new Error(`no such command: ${words.plain.join(' ')}`);
    return step;
  }

  #judge(): string {
    try {
      this.#team.schedule(this.#steps);
      this.#team.sim.run(this.#team.sim.options.safetyMs);
      this.#team.judge();
    } catch (error) {
      if (error instanceof Violation) return error.message.split('\n')[0] ?? '';
      throw error;
    }
    return 'all holds';
  }

  #now(words: Words): string {
    const step = this.#parse(0, words);
    if (step.type !== 'operation') {
      this.#team.perform(step);
      return '';
    }
    const outcome = this.#ask(step);
    const isBaseWanted = outcome?.kind === 'read' && words.plain.includes('base');
    const base = isBaseWanted
      ? `, from ${outcome.base === undefined ? 'nothing known' : siblingsText([outcome.base])}`
      : '';
    return outcomeText(outcome) + base;
  }

  #history({ plain: [, member = '', key = ''], named }: Words): string {
    const outcome = this.#execute(member, { kind: 'history', bucket: BUCKET, key });
    const name = named.get('as');
    if (name !== undefined && outcome?.kind === 'history')
      this.#team.clients.keep(name, this.#refOf(key), outcome.context);
    return outcomeText(outcome);
  }

  #export({ plain: [, member = '', key = ''], named }: Words): string {
    const outcome = this.#execute(member, { kind: 'export', bucket: BUCKET, key });
    if (outcome?.kind !== 'exported') return outcomeText(outcome);
    this.#backups.set(named.get('as') ?? '', outcome);
    return siblingsText(outcome.siblings);
  }

  #import({ plain, named }: Words): string {
    const [, member = '', key = ''] = plain;
    const backup = this.#backups.get(named.get('from') ?? '');
    if (backup === undefined) throw new Error(`no backup was kept as ${named.get('from')}`);
    const edit = named.get('edit');
    this.#team.history.knowsAll = false;
    const siblings =
      edit === undefined
        ? backup.siblings
        : backup.siblings.map((one) => ({ ...one, value: new TextEncoder().encode(edit) }));
    return outcomeText(
      this.#execute(member, {
        kind: 'import',
        bucket: BUCKET,
        key,
        context: backup.context,
        siblings,
        dryRun: plain.includes('dry'),
      }),
    );
  }

  #interleave([count = '', a = '', b = '', key = '']: readonly string[]): string {
    for (let turn = 1; turn <= Number(count); turn += 1) {
      for (const member of [a, b]) {
        const client = `${member}-of-interleave`;
        const words = wordsOf(`put ${member} ${key} ${member}-${turn} as=${client} seen=${client}`);
        this.#ask(this.#parse(0, words) as Operation);
      }
    }
    return '';
  }

  #show(key: string): string {
    const { id } = this.#refOf(key);
    return this.#eachDisk(key, (bytes, { hints }) => {
      const held = bytes === undefined ? 'nothing' : siblingsText(decodeObject(bytes).siblings);
      return `${held}${[...hints]
        .filter(([, kept]) => kept.has(id))
        .map(([target]) => `, a hint for ${target}`)
        .join('')}`;
    });
  }

  #members(name: string): string {
    const known = this.#team.sim.member(name).node?.membership.members.snapshot() ?? [];
    return known
      .map(
        ({ record: { member, status, removal } }) =>
          `${member} ${status}${removal === undefined ? '' : ` by ${removal.by}`}`,
      )
      .join(', ');
  }

  #clocks(key: string): string {
    return this.#eachDisk(key, (bytes) => {
      if (bytes === undefined) return 'nothing';
      const { context, siblings } = decodeObject(bytes);
      const held = siblings.map(
        ({ dot, value }) =>
          `${value === undefined ? '(deleted)' : new TextDecoder().decode(value)}@${dot.actor}:${dot.counter}`,
      );
      return `[${[...context.upper]
        .sort()
        .map(([actor, counter]) => `${actor}:${counter}`)
        .join(' ')}] ${held.join(' | ')}`;
    });
  }

  #eachDisk(key: string, text: (bytes: Uint8Array | undefined, disk: Disk) => string): string {
    const { id } = this.#refOf(key);
    const lines = [...this.#team.sim.members.values()].map(({ name, disk, isRunning }) => {
      const away = isRunning ? '' : ' (away)';
      return `${name}${away}: ${disk.damaged.has(id) ? 'damaged' : text(disk.objects.get(id)?.bytes, disk)}`;
    });
    return lines.join('\n');
  }

  #refOf(key: string): ReturnType<typeof keyRef> {
    return keyRef(BUCKET, key, this.#team.sim.options.partitions);
  }

  #ask(operation: Operation): Outcome | undefined {
    const run = this.#team;
    const ref = keyRef(operation.bucket, operation.key, run.sim.options.partitions);
    if (operation.seen !== undefined && operation.verb === 'delete' && !run.clients.hasKept(operation.seen, ref))
      throw new Error(`no context was kept as ${operation.seen}`);
    this.#writes += 1;
    const id = operation.verb === 'get' ? '' : operation.value === '' ? `#${this.#writes}` : operation.value;
    return this.#answerTo((answer) => run.clients.perform({ ...operation, value: id }, answer));
  }

  #execute(member: string, command: Command): Outcome | undefined {
    return this.#answerTo((answer) => this.#team.sim.member(member).execute(command, answer));
  }

  #answerTo(ask: (answer: (outcome: Outcome | undefined) => void) => void): Outcome | undefined {
    let answer: { readonly outcome: Outcome | undefined } | undefined;
    ask((outcome) => {
      answer = { outcome };
    });
    while (answer === undefined) this.#team.sim.run(1);
    return answer.outcome;
  }
}

function outcomeText(outcome: Outcome | undefined): string {
  if (outcome === undefined) return 'no answer';
  switch (outcome.kind) {
    case 'read':
      return outcome.siblings.length === 0 ? 'nothing' : siblingsText(outcome.siblings);
    case 'history': {
      const texts = outcome.versions.map(({ value }) => siblingsText([{ value }]));
      return `${texts.length === 0 ? 'no earlier version' : texts.join(' < ')}${outcome.silent.length > 0 ? `, ${outcome.silent.join(' and ')} silent` : ''}`;
    }
    case 'written':
      return `written, ${outcome.acks} of ${outcome.needed} wanted, ${outcome.siblings} sibling${outcome.siblings === 1 ? '' : 's'}${outcome.hereOnly ? ', here only' : ''}`;
    case 'imported':
      return `${outcome.written} written, ${outcome.present} there already, ${outcome.superseded} replaced since`;
    case 'bad-request':
      return outcome.code;
    case 'unreachable':
      return `unreachable, ${outcome.acks} of ${outcome.needed} wanted, ${outcome.durable} durable`;
    case 'listed':
      return outcome.entries.map(({ key }) => key).join(' ') || 'nothing';
    case 'placed':
      return `${outcome.primaries.join(' ')} / ${outcome.fallbacks.join(' ')}`;
    default:
      return outcome.kind;
  }
}

function siblingsText(siblings: readonly { readonly value: Uint8Array | undefined }[]): string {
  const texts = siblings.map(({ value }) => (value === undefined ? '(deleted)' : new TextDecoder().decode(value)));
  return texts.sort().join(' | ');
}
