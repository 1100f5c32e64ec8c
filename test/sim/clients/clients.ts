/** Runs a plan's operations as clients that know only the replies they receive. */
import { NO_RETRY } from '../../../p2p/causality/replaced-writes.ts';
import type { Command, ExportOutcome, Outcome, ReadOutcome } from '../../../p2p/kernel/commands.ts';
import { isKeyCommand } from '../../../p2p/kernel/commands.ts';
import { keyRef } from '../../../p2p/ring/position.ts';
import type { KeyRef } from '../../../p2p/types.ts';
import { watchForbidden } from '../checkers/access.ts';
import { checkCopies, checkHolders, isRingMoving } from '../checkers/copies.ts';
import { checkReading } from '../checkers/corruption.ts';
import { usesDefaults, watchDefaults } from '../checkers/defaults.ts';
import { watchOverlap } from '../checkers/overlap.ts';
import { watchDenied } from '../checkers/denied.ts';
import { watchFound } from '../checkers/found.ts';
import { watchListed, watchOverlooked } from '../checkers/overlooked.ts';
import { watchPartial } from '../checkers/partial.ts';
import type { Progress } from '../checkers/progress.ts';
import { watchVersions } from '../checkers/versions.ts';
import { exportBucket } from './exporting.ts';
import type { Prepare, WithMember } from './groups.ts';
import { Groups } from './groups.ts';
import type { History, WriteRecord } from '../checkers/history.ts';
import type { Request, SimMember } from '../world/member.ts';
import { edited, editOf } from './papers.ts';
import type { PagedCommand } from './paging.ts';
import { pageThrough } from './paging.ts';
import type { Simulator } from '../world/simulator.ts';
import type { Group, Operation } from '../plans/step.ts';
import { demand } from '../checkers/violation.ts';

/** What a client knows of a key: a context, and the writes that were returned with it. */
interface Known {
  readonly context: string;
  readonly seen: ReadonlySet<string>;
}

export type Done = (outcome: Outcome | undefined) => void;

const NOTHING: Known = { context: '', seen: new Set() };
/** Retry delay for a client that finds no running member. */
const ALONE_MS = 500;
const RETRY_MS = 200;
const BACKUP_AGE_MS = 4_000;
/** Small, so that a list takes several pages. */
const PAGE = 2;

export class Clients {
  /** When set, clients start no retries, and merges do not write their result. */
  isStopped = false;
  readonly #sim: Simulator;
  readonly #history: History;
  readonly #progress: Progress;
  readonly #groups: Groups;
  readonly #known = new Map<string, Known>();

  constructor(sim: Simulator, history: History, progress: Progress) {
    this.#sim = sim;
    this.#history = history;
    this.#progress = progress;
    this.#groups = new Groups(sim.queue);
    for (const { name, settings } of sim.options.buckets) history.settings.set(name, [settings]);
  }

  /** True while a batch awaits its reply. Its keys may start long after it was sent. */
  get hasBatches(): boolean {
    return this.#groups.underWay > 0;
  }

  perform(operation: Operation, done: Done = () => undefined): void {
    const ref = keyRef(operation.bucket, operation.key, this.#sim.options.partitions);
    switch (operation.verb) {
      case 'get':
        return this.#get(operation, ref, done);
      case 'put':
      case 'delete':
        return this.#write(operation, ref, this.#knownOf(operation.seen, ref), done);
      case 'merge':
        return this.#get(operation, ref, (outcome) => {
          if (outcome?.kind === 'read' && !this.isStopped)
            this.#write(operation, ref, this.#knownOf(operation.as, ref), done);
          else done(outcome);
        });
      case 'edit':
        return this.#get(operation, ref, (outcome) => this.#edit(operation, ref, outcome, done));
      case 'export':
        return this.#export(operation, done);
      case 'import':
        return this.#import(operation, ref, done);
      default:
        return this.#look(operation, done);
    }
  }

  /** True if a context was saved under this name. */
  hasKept(name: string, ref: KeyRef): boolean {
    return this.#known.has(`${name} ${ref.id}`);
  }

  /** Saves a context that did not come from a get or a put, assuming that it covers all durable writes of the key. */
  keep(name: string, ref: KeyRef, context: string): void {
    this.#known.set(`${name} ${ref.id}`, { context, seen: new Set(this.#history.effective(ref).map(({ id }) => id)) });
  }

  #get(operation: Operation, ref: KeyRef, done: Done): void {
    const command: Command = {
      kind: 'get',
      bucket: ref.bucket,
      key: ref.key,
      ...(operation.r !== undefined && { r: operation.r }),
      ...(operation.bytesMax !== undefined && { bytesMax: operation.bytesMax }),
      ...limitsOf(operation),
    };
    this.#ask(operation, command, (outcome) => {
      demand(
        isRefused(outcome) || outcome?.kind === 'read' || (outcome?.kind === 'too-large' && 'bytesMax' in command),
        'replies',
        () => `a read was answered with ${outcome?.kind}`,
      );
      if (outcome?.kind === 'read') this.#keep(operation.as, ref, outcome);
      done(outcome);
    });
  }

  #write(operation: Operation, ref: KeyRef, known: Known, done: Done): void {
    const { verb, value } = operation;
    const write = this.#history.begin(value, ref, verb === 'delete' ? undefined : value, known.seen);
    this.#attempt(operation, write, known, done);
  }

  /** Edits the text only if it has a single version, as the window does. Several versions must be merged first. */
  #edit(operation: Operation, ref: KeyRef, read: Outcome | undefined, done: Done): void {
    const versions = read?.kind === 'read' ? read.siblings : [];
    const text = versions[0]?.value && new TextDecoder().decode(versions[0].value);
    const isFirst = editOf(operation.value) === 0;
    if (this.isStopped || versions.length > 1 || (text === undefined) !== isFirst) {
      done(read);
      return;
    }
    const known = this.#knownOf(operation.as, ref);
    this.#attempt(
      operation,
      this.#history.begin(operation.value, ref, edited(text, operation.value), known.seen),
      known,
      done,
    );
  }

  #attempt(operation: Operation, write: WriteRecord, known: Known, done: Done): void {
    write.attempts += 1;
    const { ref, id } = write;
    const command: Command = {
      kind: 'put',
      bucket: ref.bucket,
      key: ref.key,
      contentType: 'text/plain',
      writeId: operation.hasId ? id : `${NO_RETRY}${id}`,
      value: write.value === undefined ? undefined : new TextEncoder().encode(write.value),
      ...(operation.w !== undefined && { w: operation.w }),
      ...(known.context !== '' && { context: known.context }),
      ...limitsOf(operation),
    };
    const asked = { w: operation.w, wasMoving: isRingMoving(this.#sim) };
    this.#ask(operation, command, (outcome) => {
      demand(
        isRefused(outcome) || outcome?.kind === 'written' || outcome?.kind === 'read-only',
        'replies',
        () => `a write was answered with ${JSON.stringify(outcome)}`,
      );
      if (outcome?.kind === 'written') {
        write.isAcknowledged = true;
        write.isAcknowledgedByDefault ||= usesDefaults(this.#sim, command);
        write.owners = outcome.copies.filter(({ role }) => role === 'primary').map(({ member }) => member);
        checkCopies(this.#sim, this.#history, write, asked, outcome);
        this.#set(operation.as, ref, { context: outcome.context, seen: this.#history.closure([write]) });
      }
      const isOver =
        outcome?.kind === 'written' || write.attempts > operation.retries || !operation.hasId || this.isStopped;
      if (isOver) done(outcome);
      else this.#sim.queue.after(RETRY_MS, () => this.#attempt(operation, write, known, done));
    });
  }

  #look(operation: Operation, done: Done): void {
    const command = lookOf(operation);
    if (operation.verb === 'set-bucket') this.#history.changeBucket(operation.bucket, operation.settings ?? {});
    if (command.kind === 'list' || command.kind === 'conflicts') {
      this.#page(operation, command, done);
      return;
    }
    this.#ask(operation, command, (outcome) => {
      const wanted = { buckets: 'buckets', where: 'placed', history: 'history', 'set-bucket': 'settings' }[
        operation.verb as 'where'
      ];
      // `read-only` is the reply when the disk rejects the settings (MB-50).
      const isUnsaved = operation.verb === 'set-bucket' && outcome?.kind === 'read-only';
      demand(
        isRefused(outcome) || isUnsaved || outcome?.kind === wanted,
        'replies',
        () => `${operation.verb} was answered with ${JSON.stringify(outcome)}`,
      );
      if (outcome?.kind === 'placed' && this.#history.knowsAll)
        checkHolders(this.#history, keyRef(operation.bucket, operation.key, this.#sim.options.partitions), outcome);
      done(outcome);
    });
  }

  /** Runs the whole export on one member. */
  #export(operation: Operation, done: Done): void {
    const member = this.#near(operation.member);
    if (member === undefined) {
      done(undefined);
      return;
    }
    const refs = [...this.#history.keys.values()].filter(({ bucket }) => bucket === operation.bucket);
    const judge = watchFound(this.#sim, this.#history, member, refs);
    exportBucket({
      bucket: operation.bucket,
      isAtOnce: operation.group !== undefined,
      ask: (command, answer) =>
        this.#send(
          isKeyCommand(command) ? operation.group : undefined,
          () => ({ command, answer }),
          (send) => {
            if (member.isRunning) send(member);
          },
        ),
      done: (keys, outcome) => {
        for (const ref of refs) if (keys?.has(ref.key) === false) judge(ref);
        done(outcome);
      },
    });
  }

  /** Imports a backup that is a few seconds old. Writes that the key still has, or has replaced, are unaffected. */
  #import(operation: Operation, ref: KeyRef, done: Done): void {
    const { bucket, key } = ref;
    const restore = ({ context, siblings }: ExportOutcome): Request<Command> => {
      this.#history.imported(ref, siblings);
      const stale = operation.sloppy === true && { acceptsStale: true };
      return { command: { kind: 'import', bucket, key, context, siblings, dryRun: false, ...stale }, answer: done };
    };
    const answer: Done = (backup) => {
      if (backup?.kind !== 'exported') return done(backup);
      return this.#sim.queue.after(BACKUP_AGE_MS, () =>
        this.#send(
          operation.group && { ...operation.group, name: `${operation.group.name} import` },
          () => restore(backup),
          (send) => {
            const member =
              this.#sim.running().find(({ name }) => name > operation.member) ?? this.#near(operation.member);
            if (member !== undefined && !this.isStopped) send(member);
          },
        ),
      );
    };
    this.#send(
      operation.group,
      () => ({ command: { kind: 'export', bucket, key }, answer }),
      (send) => {
        const member = this.#near(operation.member);
        if (member !== undefined) send(member);
      },
    );
  }

  #page(operation: Operation, command: PagedCommand, done: Done): void {
    const member = command.kind === 'list' ? this.#near(operation.member) : undefined;
    const judge = member && watchListed(this.#sim, this.#history, member, operation.bucket);
    const refs = [...this.#history.keys.values()].filter(({ bucket }) => bucket === operation.bucket);
    const judgeDenied = member && watchDenied(this.#sim, this.#history, member, refs);
    const missing = new Set<number>();
    let mayLack = false;
    pageThrough(command, {
      ask: (page, answer) =>
        this.#ask(operation, page, (outcome) => {
          mayLack ||= outcome?.kind === 'listed' && (outcome.isMaybeStale === true || outcome.away !== undefined);
          answer(outcome);
        }),
      onPage: ({ rows, partial }) => {
        for (const partition of partial) missing.add(partition);
        const unknown = rows.find(
          ({ bucket, key }) => !this.#history.keys.has(keyRef(bucket, key, this.#sim.options.partitions).id),
        );
        demand(unknown === undefined, 'I6', () => `${command.kind} returns ${unknown?.key}, which was never written`);
      },
      done: (rows, outcome) => {
        demand(
          rows !== undefined || isRefused(outcome),
          'replies',
          () => `${operation.verb} was answered with ${JSON.stringify(outcome)}`,
        );
        if (rows !== undefined && !mayLack) {
          const listed = new Set(rows.filter(({ entry }) => entry.live > 0).map(({ key }) => key));
          judge?.(listed, missing);
          for (const ref of refs)
            if (!listed.has(ref.key) && !missing.has(ref.partition)) judgeDenied?.(ref, new Set());
        }
        done(outcome);
      },
    });
  }

  #ask(operation: Operation, command: Command, done: Done): void {
    this.#send(
      operation.group,
      (member) => ({ command, answer: this.#watch(operation, member, command, done) }),
      (send) => this.#withNear(operation.member, send),
    );
  }

  /** Sends a request at once, or together with the rest of its group. */
  #send(group: Group | undefined, prepare: Prepare, withMember: WithMember): void {
    if (group !== undefined) return this.#groups.add(group, prepare, withMember);
    withMember((member) => {
      const { command, answer } = prepare(member);
      member.execute(command, answer);
    });
  }

  /** Waits until some member is running. */
  #withNear(name: string, send: (member: SimMember) => void): void {
    const member = this.#near(name);
    if (member === undefined) this.#sim.queue.after(ALONE_MS, () => this.#withNear(name, send));
    else send(member);
  }

  /** Starts the checkers of a request, and returns the callback for its outcome. */
  #watch(operation: Operation, member: SimMember, command: Command, done: Done): Done {
    const judge = this.#progress.begin(operation);
    const judgeForbidden = watchForbidden(member, command);
    const judgeDefaults = watchDefaults(this.#sim, this.#history, member, command);
    const judgeFound =
      command.kind === 'get'
        ? watchFound(this.#sim, this.#history, member, [
            keyRef(command.bucket, command.key, this.#sim.options.partitions),
          ])
        : undefined;
    const judgeOverlooked =
      command.kind === 'get' ? watchOverlooked(this.#sim, this.#history, member, command) : undefined;
    const ref = command.kind === 'get' ? keyRef(command.bucket, command.key, this.#sim.options.partitions) : undefined;
    const judgeDenied = ref && watchDenied(this.#sim, this.#history, member, [ref], operation.r);
    const judgeOverlap = command.kind === 'get' ? watchOverlap(this.#sim, this.#history, member, command) : undefined;
    const judgeVersions =
      command.kind === 'history'
        ? watchVersions(
            this.#sim,
            this.#history,
            member,
            keyRef(command.bucket, command.key, this.#sim.options.partitions),
          )
        : undefined;
    const judgePartial = watchPartial(this.#sim, member, command.kind === 'list' ? command.bucket : undefined);
    return (outcome) => {
      // A promoted reader writes only once it has met an editor or an administrator.
      const mayRefuse =
        this.#sim.hadClones || this.#sim.readers.has(member.name) || member.node?.core.fencing.epoch.isSure === false;
      demand(
        outcome?.kind !== 'quarantined' || mayRefuse,
        'replies',
        () => `${member.name} is quarantined, but has no clone`,
      );
      judge(outcome);
      judgeForbidden(outcome);
      judgeDefaults(outcome);
      judgeOverlooked?.(outcome);
      judgeOverlap?.(outcome);
      if (ref !== undefined && this.#history.knowsAll && outcome?.kind === 'read' && !outcome.isMaybeStale)
        judgeDenied?.(ref, new Set(outcome.siblings.map(({ dot }) => this.#history.writeOf(ref, dot).id)));
      judgeVersions?.(outcome);
      if (outcome?.kind === 'listed') judgePartial(outcome.partial);
      const isMissing = outcome?.kind === 'read' && outcome.siblings.every(({ value }) => value === undefined);
      if (isMissing && command.kind === 'get')
        judgeFound?.(keyRef(command.bucket, command.key, this.#sim.options.partitions));
      done(outcome);
    };
  }

  /** The named member if it is running, otherwise the next running member. */
  #near(name: string): SimMember | undefined {
    const wanted = this.#sim.members.get(name);
    if (wanted?.isRunning === true) return wanted;
    const running = this.#sim.running();
    return running.find((member) => member.name > name) ?? running[0];
  }

  #keep(name: string | undefined, ref: KeyRef, outcome: ReadOutcome): void {
    const shown = checkReading(this.#history, ref, outcome);
    if (outcome.context !== '') this.#set(name, ref, { context: outcome.context, seen: this.#history.closure(shown) });
  }

  #set(name: string | undefined, ref: KeyRef, known: Known): void {
    if (name !== undefined) this.#known.set(`${name} ${ref.id}`, known);
  }

  #knownOf(name: string | undefined, ref: KeyRef): Known {
    return (name === undefined ? undefined : this.#known.get(`${name} ${ref.id}`)) ?? NOTHING;
  }
}

/**
 * True for failures that any request may meet: the member stopped, reached too few peers, was overloaded, was cloned,
 * did not yet know whether its store is stale, or lacks the access.
 */
function isRefused(outcome: Outcome | undefined): boolean {
  return (
    outcome === undefined || ['unreachable', 'overloaded', 'no-team', 'quarantined', 'forbidden'].includes(outcome.kind)
  );
}

function lookOf({ verb, bucket, key, settings }: Operation): Command {
  switch (verb) {
    case 'list':
      return { kind: 'list', bucket, prefix: '', limit: PAGE };
    case 'conflicts':
      return { kind: 'conflicts', limit: PAGE };
    case 'buckets':
      return { kind: 'buckets' };
    case 'history':
      return { kind: 'history', bucket, key, withOlder: true };
    case 'set-bucket':
      return { kind: 'set-bucket', bucket, settings: settings ?? {} };
    default:
      return { kind: 'placement', bucket, key };
  }
}

function limitsOf({ timeoutMs, sloppy }: Operation): { readonly timeoutMs?: number; readonly sloppy?: boolean } {
  return { ...(timeoutMs !== undefined && { timeoutMs }), ...(sloppy !== undefined && { sloppy }) };
}
