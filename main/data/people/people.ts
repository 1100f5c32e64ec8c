/**
 * The team's people, kept in memory. A device publishes a corrected name in its own report, which a reader can do
 * too. The aliases of writers are copied into the bucket, where merges are stored and backups find them.
 */
import { isDeepStrictEqual } from 'node:util';
import { isActive, type MemberId } from '../../../p2p/index.ts';
import { isReader } from '../../base/engine/access.ts';
import type { Phone } from '../../base/engine/call.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { workerRankOf } from '../../base/engine/turns.ts';
import type { Scope } from '../../base/runtime/scope.ts';
import { type Progress, WorkQueue } from '../../base/runtime/work-queue.ts';
import { ApiError } from '../../contract/api-error.ts';
import type { BackupAuthor, PeopleList, Person, PersonChange, PhoneOrder } from '../../contract/index.ts';
import { t } from '../../shared/messages/people.ts';
import { ALIAS_MEMBERS_MAX, REPORTED_ALIASES_MAX } from '../../shared/people/limits.ts';
import { nameResolver, personKey } from '../../shared/people/names.ts';
import { PEOPLE_BUCKET } from '../../base/formats/internal-buckets.ts';
import {
  type Alias,
  type Aliases,
  ALIASES_KEY,
  hasAliases,
  joinAliases,
  readAliases,
  writeAliases,
} from './aliases.ts';
import { type Authors, readAuthors } from './authors.ts';
import { correctedName, groupPeople, type UsedDevice } from './grouping.ts';
import { readerAliases } from './reader-aliases.ts';

interface Report {
  readonly aliases?: readonly Alias[] | undefined;
  readonly phones?: readonly (Phone & { readonly id: string })[] | undefined;
}

interface PeopleInit {
  readonly engine: Engine;
  readonly self: MemberId;
  readonly phoneOrders: { pending(): readonly PhoneOrder[] };
  readonly reports: {
    of(member: MemberId): Report;
    publish(fields: Report): void;
    onChange(listener: () => void): () => void;
  };
}

/** Emits `people` when the list changes. */
export class People {
  readonly #scope: Scope;
  readonly #init: PeopleInit;
  readonly #listeners = new Set<() => void>();
  readonly #reads: WorkQueue;
  readonly #copies: WorkQueue;
  #stored: Aliases = new Map();
  /** The aliases that this device reports. */
  #own: readonly Alias[];
  /** The stored aliases, and those that writers report. */
  #written: Aliases = new Map();
  /** `#written`, and the accepted aliases of readers. */
  #aliases: Aliases = new Map();
  #authors: Authors = new Map();
  #list: Omit<PeopleList, 'me'> = { people: [], unnamed: [] };
  #resolve = nameResolver([]);

  constructor(scope: Scope, init: PeopleInit) {
    const { engine, reports, self } = init;
    this.#scope = scope;
    this.#init = init;
    this.#own = reports.of(self).aliases ?? [];
    const queue = (run: () => Promise<Progress>, failure: string) =>
      new WorkQueue(scope, { run, failure, isDetached: true });
    this.#reads = queue(() => this.#read(), 'Former names could not be read.');
    this.#copies = queue(() => this.#copyReported(), 'Former names could not be stored.');
    const onMembers = (): void => {
      if (hasAliases(engine)) this.#reads.add();
      this.#update();
    };
    scope.onStop(engine.onKeyChange(PEOPLE_BUCKET, () => this.#reads.add()));
    scope.onStop(reports.onChange(onMembers));
    onMembers();
  }

  get all(): readonly Person[] {
    return this.#list.people;
  }

  /** Maps any name of a person to the current one. Other text is returned unchanged. */
  resolve(name: string): string {
    return this.#resolve(name);
  }

  /** A device of another team whose writes a backup has brought. The team's own records take precedence. */
  author(member: MemberId): BackupAuthor | undefined {
    return this.#init.engine.nameOf(member) === '' ? this.#authors.get(member) : undefined;
  }

  /** The user of the calling phone, or else of this device. */
  actor(phone?: Phone): string | null {
    const name = phone?.person ?? this.#init.engine.personOf(this.#init.self);
    return name === undefined ? null : this.resolve(correctedName(name, this.#init.self, this.#aliases));
  }

  onChange(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => void this.#listeners.delete(listener);
  }

  async list(phone?: Phone): Promise<PeopleList> {
    await this.#reads.idle();
    return { ...this.#list, me: this.actor(phone) };
  }

  /** Call this after the user of this device, or of one of its phones, has changed. */
  renamed({ from, to, samePerson, phoneId }: PersonChange): void {
    if (from === null || to === null || personKey(from) === personKey(to)) return;
    const { self } = this.#init;
    const shown = correctedName(from, self, this.#aliases);
    const others = this.#devices().flatMap(({ person, isInherited, device: { memberId, ...device } }) =>
      person === undefined || isInherited === true || (memberId === self && device.phoneId === phoneId)
        ? []
        : { memberId, given: personKey(person), current: personKey(correctedName(person, memberId, this.#aliases)) },
    );
    const sharing = others.filter(({ current }) => current === personKey(shown));
    if (!(samePerson ?? (sharing.length === 0 && others.every(({ current }) => current !== personKey(to))))) return;
    // Earlier names point to the new one directly, so that they stay with this person if a newcomer is called `from`.
    const known = joinAliases([...this.#written.values(), ...this.#own]);
    const earlier = [...known.values()].filter((one) => personKey(one.to) === personKey(shown)).map(({ name }) => name);
    const names = [from, shown, ...(known.has(personKey(to)) ? [to] : []), ...earlier];
    const stamp = this.#nextStamp([...names, to]);
    const added = names.map((name) => {
      const members = sharing.filter(({ given }) => given === personKey(name)).map(({ memberId }) => memberId);
      return { name, to, stamp, ...(members.length > 0 && { members: members.slice(0, ALIAS_MEMBERS_MAX) }) };
    });
    this.#own = [...joinAliases([...added, ...this.#own]).values()].slice(0, REPORTED_ALIASES_MAX);
    this.#init.reports.publish({ aliases: this.#own });
    this.#update();
  }

  /** @throws ApiError `BAD_REQUEST`, `NEEDS_UPDATE`. */
  async merge(from: string, to: string): Promise<void> {
    await this.#reads.idle();
    const key = personKey(from);
    if (key === personKey(to)) throw new ApiError('BAD_REQUEST', t.phrase('sameName'));
    const device =
      this.#devices().find(({ person }) => person !== undefined && personKey(person) === key)?.device ??
      this.all.find(({ name }) => personKey(name) === key)?.devices[0];
    if (device !== undefined)
      throw new ApiError('BAD_REQUEST', t.phrase('nameInUse', { name: from, device: device.name }));
    const current = this.resolve(to);
    await (personKey(current) === key ? this.#point([from, to], to) : this.#point([from], current));
  }

  /** @throws ApiError `NEEDS_UPDATE`. */
  async separate(name: string): Promise<void> {
    await this.#reads.idle();
    const alias = this.#aliases.get(personKey(name));
    if (alias === undefined || personKey(alias.to) === personKey(name)) return;
    // In a cycle, the person's own name is an alias too, and would lead back to the separated name.
    const person = this.all.find((one) => one.devices.length === 0 && one.aliases.includes(alias.name));
    if (person !== undefined && this.#aliases.has(personKey(person.name)))
      await this.#point([person.name], person.name);
    await this.#point([name], name);
  }

  async #point(names: readonly string[], to: string): Promise<void> {
    const stamp = this.#nextStamp([...names, to]);
    const added = names.map((name) => ({ name, to, stamp }));
    this.#addStored(await writeAliases(this.#init.engine, added));
  }

  /** Only the given names count, so that one device's wrong clock does not spread to all aliases. */
  #nextStamp(names: readonly string[]): number {
    const keys = new Set(names.map(personKey));
    const stamps = [...this.#written.values(), ...this.#own]
      .filter(({ name }) => keys.has(personKey(name)))
      .map(({ stamp }) => stamp + 1);
    return Math.max(Math.floor(this.#scope.clock.wallMs()), ...stamps);
  }

  async #read(): Promise<Progress> {
    const [aliases, authors] = await Promise.all([readAliases(this.#init.engine), readAuthors(this.#init.engine)]);
    this.#authors = authors;
    this.#addStored(aliases);
    return 'done';
  }

  /** The reporting device and the key's first owner copy an alias, rather than the whole team at once. */
  async #copyReported(): Promise<Progress> {
    const { engine, self } = this.#init;
    await this.#reads.idle();
    const missing = this.#unstored();
    if (missing.length === 0 || isReader(engine) || engine.standing().status !== 'up') return 'done';
    const isOwn = missing.some((alias) => this.#own.some((own) => isDeepStrictEqual(own, alias)));
    if (!isOwn && workerRankOf({ engine, self }, ALIASES_KEY) > 0) return 'done';
    this.#addStored(await writeAliases(engine, missing));
    return 'done';
  }

  #unstored(): readonly Alias[] {
    return [...this.#written].flatMap(([key, alias]) => (isDeepStrictEqual(alias, this.#stored.get(key)) ? [] : alias));
  }

  #addStored(aliases: Aliases): void {
    this.#stored = joinAliases([...this.#stored.values(), ...aliases.values()]);
    this.#update(false);
  }

  #update(mayCopy = true): void {
    const { engine, reports, self } = this.#init;
    const members = engine.members().map(({ record: { member, status, person }, access }) => {
      const { aliases = [], phones = [] } = isActive(status) ? reports.of(member) : {};
      return {
        isReader: access === 'reader',
        users: [person, ...phones.map((phone) => phone.person)].filter((name) => typeof name === 'string'),
        aliases: member === self ? this.#own : aliases,
      };
    });
    const reported = members.flatMap((one) => (one.isReader ? [] : one.aliases));
    this.#written = joinAliases([...this.#stored.values(), ...reported]);
    this.#aliases = new Map([...this.#written, ...joinAliases(readerAliases(members, this.#written))]);
    if (mayCopy && this.#unstored().length > 0) this.#copies.add();
    const devices = this.#devices();
    const list = {
      people: groupPeople(devices, this.#aliases),
      unnamed: devices.filter(({ person }) => person === undefined).map(({ device }) => device),
      ...(this.#authors.size > 0 && { authors: [...this.#authors.values()] }),
    };
    if (isDeepStrictEqual(list, this.#list)) return;
    this.#list = list;
    this.#resolve = nameResolver(list.people);
    for (const listener of this.#listeners) listener();
    this.#scope.emit({ type: 'people' });
  }

  #devices(): readonly UsedDevice[] {
    const { engine, reports, phoneOrders } = this.#init;
    const orders = phoneOrders.pending();
    const pendingOf = (memberId: MemberId, phoneId: string) => {
      const order = orders.find((one) => one.memberId === memberId && one.phoneId === phoneId);
      return order && { pending: order.access };
    };
    return engine
      .members()
      .filter(({ record }) => isActive(record.status))
      .sort((a, b) => (a.record.member < b.record.member ? -1 : 1))
      .flatMap(({ record: { member: memberId, name, person }, access }): UsedDevice[] => [
        { person, device: { kind: 'computer', name, memberId, access } },
        ...(reports.of(memberId).phones ?? []).map((phone): UsedDevice => ({
          person: phone.person ?? person,
          isInherited: phone.person === null,
          device: {
            kind: 'phone',
            name: phone.name,
            memberId,
            phoneId: phone.id,
            access: phone.isReadOnly || access === 'reader' ? 'reader' : 'editor',
            ...pendingOf(memberId, phone.id),
          },
        })),
      ]);
  }
}

/** A session's engine resolves names for imports and exports, which have no session. */
interface NamingEngine extends Engine {
  readonly personResolver?: () => Promise<(name: string) => string>;
}

/** The engine also names the authors of restored backups. */
export function withPeople(engine: Engine, people: People): NamingEngine {
  return {
    ...engine,
    nameOf: (member) => people.author(member)?.name ?? engine.nameOf(member),
    personOf: (member) => people.author(member)?.person ?? engine.personOf(member),
    personResolver: async () => nameResolver((await people.list()).people),
  };
}

/** An engine without people leaves names as they are. */
export async function readPersonResolver(engine: NamingEngine): Promise<(name: string) => string> {
  return (await engine.personResolver?.()) ?? nameResolver([]);
}
