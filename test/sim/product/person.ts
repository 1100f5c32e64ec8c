/** A person at a device, during one step. */
import { ApiError } from '../../../main/contract/api-error.ts';
import type { Api, Job, WriteResult } from '../../../main/contract/index.ts';
import { hasCode, readKey } from '../../../main/shared/reads.ts';
import type { Device } from '../../members/virtual-team.ts';
import { demand } from '../checkers/violation.ts';
import { contentOf, differingFields, drafted, firstText, kindOf, overlaps, valueOf } from './content.ts';
import { areConcurrent, type Change, type Content, latest, type Model, type Moment } from './model.ts';
import type { Step } from './step.ts';
import { apiOf, type Item, itemOf, nameOf, type View, viewOf } from './view.ts';
import type { Register, World } from './world.ts';

/** The window saves after a pause of this length. */
const AUTOSAVE_MS = 1_000;

/** The step does not apply, as when shrinking has dropped the creation of its thing. */
export class Skip extends Error {}

export function skip(): never {
  throw new Skip();
}

/** One of these versions, or a merge of some. */
interface Blend {
  readonly of: readonly (Content | undefined)[];
}

/** The states that a step may leave a thing in. `undefined` stands for deleted. */
export type Allowed = readonly (Content | Blend | undefined)[];

interface Effects {
  /** The places to which the step may take a thing. By default, the step moves nothing. */
  readonly places?: (thing: string, before: Item | undefined) => readonly string[] | undefined;
  /** The kinds under which the model records the step's moves and deletions. */
  readonly move?: 'move' | 'carry';
  readonly end?: 'delete' | 'depart';
  readonly isRollback?: boolean;
}

export class Person {
  readonly world: World;
  readonly model: Model;
  readonly device: Device;
  readonly api: Api;
  readonly now: Moment;
  /** The things that the device showed before the step. */
  view: View;
  crash: Step['crash'];

  constructor(world: World, device: Device, step: number, view: View) {
    this.world = world;
    this.model = world.model;
    this.device = device;
    this.api = apiOf(device);
    this.now = { step, seen: world.seenBy(device) };
    this.view = view;
  }

  find(thing: string): Item {
    return this.#isHalfMoved(thing) ? skip() : (itemOf(this.view, thing) ?? skip());
  }

  /** Finds a thing that has no open conflict. */
  open(thing: string): Item {
    const item = this.find(thing);
    return item.isConflict ? skip() : item;
  }

  /** The things at a place, or below it if it ends with a slash. */
  at(place: string): View {
    const items = this.view.filter((item) =>
      place.endsWith('/') ? item.place.startsWith(place) : item.place === place,
    );
    return items.some(({ thing }) => this.#isHalfMoved(thing)) ? skip() : items;
  }

  record(thing: string, change: Change): void {
    this.model.record(thing, { ...change, ...this.now });
  }

  /** @param write Stores the first text. By default, it does what the window does. */
  async create(place: string, write?: (text: string) => Promise<unknown>): Promise<string> {
    if (this.at(place).length > 0) skip();
    const thing = `t${this.now.step}`;
    const text = firstText(kindOf(place), thing);
    await this.#prepareFolder(place);
    await (write?.(text) ?? this.put(place, text, await this.#contextAt(place)));
    this.record(thing, { kind: 'create', place, after: contentOf([text]) });
    return thing;
  }

  /** @param drafts The number of autosaves before the text is finished. */
  async save({ thing, place, content, context, texts }: Item, text: string, drafts = 0): Promise<void> {
    let seen = context;
    for (let draft = 1; draft <= drafts; draft += 1) {
      seen = (await this.put(place, drafted(texts[0]!, this.now.step, draft), seen)).context;
      await this.world.team.pass(AUTOSAVE_MS);
    }
    await this.put(place, text, seen);
    this.record(thing, {
      kind: 'write',
      place,
      before: content,
      after: contentOf([text]),
      fields: differingFields([...texts, text]),
      drafts,
    });
  }

  put(place: string, text: string, context: string): Promise<WriteResult> {
    return this.api.put({
      ...nameOf(place),
      ...valueOf(place, text),
      ...(context !== '' && { context }),
      fallback: true,
    });
  }

  wrote(register: string, value: string, read: Register['read']): void {
    const writes = this.world.registers.get(register)?.writes ?? [];
    this.world.registers.set(register, { read, writes: [...writes, { ...this.now, value }] });
  }

  /** Awaits the start of a folder's move or deletion, which needs an owner of every key. */
  startOnFolder(start: Promise<Job>): Promise<Job> {
    return start.catch(async (error: unknown) => {
      if (error instanceof ApiError && error.phrase?.id === 'partitionsUnreachable') await this.skipIfUnfetched();
      throw error;
    });
  }

  /** Skips a refused step if devices are apart, and no reachable one has fetched all its keys. Nothing may have changed. */
  async skipIfUnfetched(): Promise<void> {
    const { world, device } = this;
    if (world.isWhole) return;
    for (const writer of world.reachedBy(device).filter((one) => !world.readers.has(one))) {
      const { membership, transfers } = await apiOf(writer).status({});
      if (membership?.status !== 'joining' && transfers.owed === 0) return;
    }
    await this.review(() => undefined);
    skip();
  }

  /** Waits for a job, through the crash that the step asks for. */
  async finish({ id }: { readonly id: string }): Promise<Job> {
    const { world, device, api, crash } = this;
    const isDue = world.nthWrite(device, crash?.afterWrites ?? Infinity);
    if ((await Promise.race([isDue, api.awaitJob({ id })])) === true) {
      await device.crash();
      if (crash?.isAlone === true) {
        this.model.torn.add(this.now.step);
        await world.regroup([device]);
      }
      await world.team.pass(10_000);
      await device.start();
      await api.teamCopies({});
      await world.settle();
    }
    const job = await api.awaitJob({ id });
    demand(job.state !== 'failed', 'calls', () => `the job failed: ${job.error?.message}`);
    if (job.canUndo) world.jobs.set(this.now.step, { device, id });
    return job;
  }

  /**
   * Checks and records the effects of a step that changes several things.
   * @param allowed Returns nothing for a thing that must stay as it is.
   */
  async review(
    allowed: (thing: string, before: Item | undefined) => Allowed | undefined,
    { places: placesOf, move = 'move', end = 'delete', isRollback = false }: Effects = {},
  ): Promise<View> {
    await this.world.team.pass(100);
    const view = await viewOf(this.api);
    for (const thing of this.model.things.keys()) {
      if (this.#isHalfMoved(thing)) continue;
      const [old, item] = [itemOf(this.view, thing), itemOf(view, thing)];
      const [before, after] = [old?.content, item?.content];
      const places = view.filter((one) => one.thing === thing).map(({ place }) => place);
      demand(places.length <= 1, 'once', () => `${thing} is at ${places.join(' and ')}`);
      const states = allowed(thing, old) ?? [before];
      const isAllowed = (content?: Content): boolean => states.some((state) => matches(state, content));
      const hasOnlyMerged = !isAllowed(after) && isAllowed(before) && this.#isAutomaticMerge(old, item);
      demand(
        isAllowed(after) || hasOnlyMerged,
        'effect',
        () => `${thing} was ${spell(before)} and is ${spell(after)}, not ${states.map(spell).join(' or ')}`,
      );
      const record = (kind: Change['kind'], details?: Pick<Change, 'from' | 'fields'>): void =>
        this.record(thing, { kind, place: (item ?? old)!.place, before, after, isRollback, ...details });
      if (item === undefined) {
        if (old !== undefined) record(end);
        continue;
      }
      const predicted = placesOf?.(thing, old);
      const isPut = predicted?.includes(item.place) === true;
      const mayStay = old === undefined || (predicted?.includes(old.place) ?? true);
      const hasStayed = mayStay && (item.place === old?.place || this.#belongsAt(item, old === undefined));
      demand(
        isPut || hasStayed,
        'effect',
        () => `${thing} is at ${item.place}, not ${[...(predicted ?? this.model.places(thing))].join(' or ')}`,
      );
      if (old === undefined) {
        const from = isPut ? this.model.knownAt(this.now).events(thing).at(-1)?.place : undefined;
        if (!hasStayed && !isRollback) record(move, { from });
        record('revive', { from });
        continue;
      }
      if (isPut && old.place !== item.place) record(move, { from: old.place });
      if (hasOnlyMerged) continue;
      const fields = differingFields([...old.texts, ...item.texts]);
      if (spell(before) !== spell(after)) record('write', { fields });
      else if (old.texts.join() !== item.texts.join() && (fields.length > 0 || isRollback))
        record('rewrite', { fields });
    }
    return view;
  }

  /**
   * Whether `item` is the predicted merge of versions whose edits do not overlap. Members merge after a delay, so a
   * merge can happen during any step: for example, after a move has ended the versions' conflict with a deletion.
   */
  #isAutomaticMerge(old: Item | undefined, item: Item | undefined): boolean {
    if (old === undefined || old.texts.length < 2 || item === undefined || item.isConflict) return false;
    const { thing, content } = item;
    const known = this.model.knownAt(this.now);
    const counts = new Set(known.counts(thing, false));
    const edits = known.events(thing, 'write', 'count', 'rewrite', 'revive');
    return (
      !edits.some((a) => edits.some((b) => areConcurrent(a, b) && overlaps(a, b))) &&
      known.requiredTokens(thing).every((token) => content.tokens.includes(token)) &&
      content.tokens.every((token) => known.allowsToken(thing, token)) &&
      counts.size === 1 &&
      counts.has(content.count)
    );
  }

  /** Whether earlier steps explain the place. A thing returns where it was deleted, and then follows its folder. */
  #belongsAt({ thing, place }: Item, hasReturned: boolean): boolean {
    const known = this.model.knownAt(this.now);
    for (const end of hasReturned ? latest(known.events(thing, 'delete', 'depart')) : [])
      known.record(thing, { ...this.now, kind: 'revive', place: end.place });
    return known.allowsPlace(thing, place) || this.model.isTorn(thing, this.now);
  }

  /** A thing is at two places while the device that crashed in its move is unreachable. People leave it alone. */
  #isHalfMoved(thing: string): boolean {
    const isTorn = [...this.model.torn].some((step) => !this.now.seen.has(step));
    return isTorn && this.view.filter((item) => item.thing === thing).length > 1;
  }

  /** Like the window, treats a key without a reachable owner as unused. */
  async #contextAt(place: string): Promise<string> {
    try {
      return (await readKey(this.api, nameOf(place))).context;
    } catch (error) {
      if (hasCode(error, 'QUORUM_UNREACHABLE')) return '';
      throw error;
    }
  }

  async #prepareFolder(place: string): Promise<void> {
    const { bucket } = nameOf(place);
    await this.api.beginBucket({ bucket });
    if (kindOf(place) !== 'row' || (await this.api.schema({ bucket })).columns.some(({ reminder }) => reminder)) return;
    const changes = [
      { column: 'stock', set: { label: 'stock', kind: 'count' } },
      { column: 'owner', set: { label: 'owner', kind: 'person' } },
      { column: 'due', set: { label: 'due', kind: 'date', reminder: { person: 'owner' } } },
    ] as const;
    await this.api.changeSchema({ bucket, changes });
  }
}

function matches(state: Allowed[number], content: Content | undefined): boolean {
  if (state === undefined || !('of' in state)) return spell(state) === spell(content);
  return content?.tokens.every((token) => state.of.some((one) => one?.tokens.includes(token))) ?? false;
}

function spell(state: Allowed[number]): string {
  if (state === undefined) return 'absent';
  return 'of' in state ? `a merge of ${state.of.map(spell).join()}` : `[${[...state.tokens, state.count].join(' ')}]`;
}
