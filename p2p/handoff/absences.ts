/**
 * Tracks what the team knows about its offline members: when each was last seen, and whether it signed off
 * (`sign-off.ts`). Each device stores its own observations, and a roll call combines those of the online members.
 *
 * A sign-off names an incarnation. Starting or waking signs a higher one, which voids the sign-off wherever it is known.
 */
import { MEMBER_BYTES_MAX } from '../bounds.ts';
import { ByteWriter } from '../bytes/byte-writer.ts';
import type { Fencing } from '../fencing/fencing.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { decodeRow } from '../membership/decode-each.ts';
import type { TeamState } from '../membership/team-state.ts';
import { toCopiesSetting } from '../ring/scope.ts';
import type { LongAbsence } from '../tombstones/tombstone-collector.ts';
import type { MemberId } from '../types.ts';
import { MEMBERS_IN_LIST } from '../wire/limits.ts';
import { lastContacts, type MessageOf } from '../wire/message.ts';
import { wireList, wireText } from '../wire/schema.ts';
import { askEach } from '../kernel/ask-each.ts';

const ROW = 'self/last-contacts/1';
const LONG_ABSENT_ROW = 'self/long-absent/1';
const LONG_ABSENT = wireList(wireText(MEMBER_BYTES_MAX), MEMBERS_IN_LIST);
/** A contact that a peer dates further ahead than this comes from a wrong clock. */
const AHEAD_MAX_MS = 24 * 3_600_000;
/** Batches the writes, since a large team may lose many members at once. */
const SAVE_AFTER_MS = 1_000;
/** After a crash, the last contact with a member that was online is too early by at most this. */
const SAVE_EVERY_MS = 5 * 60_000;
/** A longer gap between two checks means that the device slept, or that its clock was changed. */
const GAP_MAX_MS = 2 * 3_600_000;

type LastContact = MessageOf<'roll-call-reply'>['contacts'][number];
/** The contacts that each online member knows. */
type Reports = ReadonlyMap<MemberId, readonly LastContact[]>;

export class Absences {
  /** Called when the list of long-absent members is up to date. */
  onChecked: () => void = () => undefined;
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  readonly #fencing: Fencing;
  readonly #contacts = new Map<MemberId, LastContact>();
  /** When each member's last message arrived, since the last save. Cheaper to update than a contact. */
  readonly #lastMessageAt = new Map<MemberId, number>();
  /** Members that a peer with a wrong clock has seen at an unknown time, according to the last roll call. */
  readonly #undated = new Set<MemberId>();
  /** This device's own incarnation when each member signed off to it. A start or a sleep changes that number. */
  readonly #witnessedIn = new Map<MemberId, number | undefined>();
  #isSaveDue = false;
  /** Set by a roll call. Before it, a device that was off itself would report all of its peers. */
  #checkedAt = Number.NEGATIVE_INFINITY;
  /** Since when, on the monotonic clock, every check has found a peer online, and the wall time of the last one. */
  #online: { readonly sinceMs: number; readonly wallMs: number } | undefined;

  constructor(kernel: Kernel, team: TeamState, fencing: Fencing) {
    this.#kernel = kernel;
    this.#team = team;
    this.#fencing = fencing;
  }

  start(remembered: readonly { readonly name: string; readonly bytes: Uint8Array }[]): void {
    const contacts = decodeRow(this.#kernel, this.#team.self, remembered, ROW, lastContacts) ?? [];
    for (const contact of contacts) this.#contacts.set(contact.member, contact);
    this.#team.keepers.absent = new Set(
      decodeRow(this.#kernel, this.#team.self, remembered, LONG_ABSENT_ROW, LONG_ABSENT),
    );
    this.#team.earlyKeepers.absent = this.#team.keepers.absent;
    this.#kernel.after(SAVE_EVERY_MS, () => this.#saveRegularly());
  }

  /** Milliseconds since this device or a teammate last saw the member. `undefined` if none is known to have. */
  sinceSeenMs(member: MemberId): number | undefined {
    const { at, isSeen } = this.#contactOf(member);
    return isSeen ? Math.round(this.#kernel.calendar.latestMs - at) : undefined;
  }

  /** Call for each message. The failure detector's times do not serve, because a start or a sleep resets them. */
  recordContact(member: MemberId): void {
    if (!this.#team.detector.mayBeLate(member)) this.#lastMessageAt.set(member, this.#kernel.calendar.latestMs);
    this.#markPresent(member);
  }

  disconnected(): void {
    if (this.#isSaveDue) return;
    this.#isSaveDue = true;
    this.#kernel.after(SAVE_AFTER_MS, () => {
      this.#isSaveDue = false;
      this.save();
    });
  }

  /** The members that nobody has seen for as long as a tombstone is kept. Longest absence first. */
  get long(): readonly LongAbsence[] {
    const dated = this.#offline().filter((member) => !this.#undated.has(member));
    return this.#describe(dated, this.#checkedAt).filter(({ days }) => days >= this.#kernel.config.collectAfterDays);
  }

  /** The members whose copies standbys restore. Longest absence first. */
  get longAbsent(): readonly LongAbsence[] {
    const members = [...this.#team.keepers.absent].filter((member) => this.#team.isPeer(member));
    return this.#describe(members, this.#kernel.calendar.earliestMs);
  }

  /** Updates the long-absent members. Sends nothing if this device knows a recent contact with every member. */
  check(): void {
    const { nowMs, wallMs } = this.#kernel.now;
    this.#online = this.#team.alivePeers().length === 0 ? undefined : { sinceMs: nowMs - this.#onlineMs(), wallMs };
    const isInDoubt = (member: MemberId): boolean => !this.#contactOf(member).isSeen || this.#needsStandby(member);
    if (this.#offline().some(isInDoubt)) return this.rollCall(() => undefined);
    this.#setAbsent([]);
    this.onChecked();
  }

  /** The offline members that this device has known no contact with for `standbyAfterDays`, by the wall clock. */
  unseen(): readonly MemberId[] {
    return this.#offline().filter((member) => this.#isOverdue(member, this.#kernel.now.wallMs));
  }

  #describe(members: readonly MemberId[], atMs: number): readonly LongAbsence[] {
    return members
      .map((member) => ({
        member,
        name: this.#team.roster.get(member)?.name ?? '',
        days: Math.floor((atMs - this.#contactOf(member).at) / this.#kernel.config.dayMs),
      }))
      .sort((a, b) => b.days - a.days);
  }

  /**
   * The calendar of a device that is seldom on lags by months. Pulls only add copies, so they trust the wall clock once
   * teammates have had time to turn their devices on.
   */
  #needsStandby(member: MemberId): boolean {
    const { calendar, config, now } = this.#kernel;
    const trustsClock = this.#onlineMs() >= config.standbyOnlineMs || this.#team.earlyKeepers.absent.has(member);
    return this.#isOverdue(member, trustsClock ? now.wallMs : calendar.earliestMs);
  }

  #onlineMs(): number {
    const { nowMs, wallMs } = this.#kernel.now;
    const online = this.#online;
    return online === undefined || Math.abs(wallMs - online.wallMs) > GAP_MAX_MS ? 0 : nowMs - online.sinceMs;
  }

  #isOverdue(member: MemberId, atMs: number): boolean {
    const { config } = this.#kernel;
    return atMs - this.#contactOf(member).at >= config.standbyAfterDays * config.dayMs;
  }

  #markPresent(member: MemberId): void {
    const { keepers, earlyKeepers } = this.#team;
    if (!earlyKeepers.absent.has(member)) return;
    earlyKeepers.setAbsent([...earlyKeepers.absent].filter((other) => other !== member));
    this.#setLongAbsent([...keepers.absent].filter((other) => other !== member));
  }

  /** @param members The members that need a standby. They include the long-absent ones. */
  #setAbsent(members: readonly MemberId[]): void {
    this.#team.earlyKeepers.setAbsent(members);
    const overdue = members.filter((member) => this.#isOverdue(member, this.#kernel.calendar.earliestMs));
    this.#setLongAbsent(overdue.filter((member) => !this.#awaitsPlacement(member)));
  }

  /** The ring follows the member records with a delay. Until then, the member's copies would count as others'. */
  #awaitsPlacement(member: MemberId): boolean {
    const record = this.#team.roster.get(member);
    return record?.status === 'up' && record.weight > 0 && this.#team.placement.get(member) === undefined;
  }

  #setLongAbsent(members: readonly MemberId[]): void {
    if (!this.#team.keepers.setAbsent(members)) return;
    const writer = new ByteWriter();
    LONG_ABSENT.write(writer, members);
    // If the commit fails, the first roll call after a start corrects the list.
    this.#kernel.commit([{ kind: 'meta', name: LONG_ABSENT_ROW, bytes: writer.finish() }], () => undefined);
    this.#kernel.notify(() => ({ kind: 'members' }));
  }

  seen(member: MemberId): void {
    this.#contacts.set(member, { ...this.#contactOf(member), at: this.#kernel.calendar.latestMs, isSeen: true });
    this.#markPresent(member);
  }

  signedOff(member: MemberId, { signOff }: MessageOf<'sign-off'>): void {
    this.#contacts.set(member, { member, at: this.#kernel.calendar.latestMs, isSeen: true, signOff });
    this.#witnessedIn.set(member, this.#team.roster.get(this.#team.self)?.incarnation);
    this.save();
  }

  /**
   * Returns the members that have signed off to this device with only buckets that every device stores. Such a sign-off
   * covers every ring, unless a join has ended unseen. Each joining member must therefore be online, or have signed off
   * while this device has been running.
   */
  inAllRings(signedOff: readonly MemberId[]): readonly MemberId[] {
    const { placement, pendingPlacement, roster, self } = this.#team;
    const isAccountedFor = ({ member }: { readonly member: MemberId }): boolean =>
      placement.get(member) !== undefined ||
      this.#team.liveness(member) === 'alive' ||
      (signedOff.includes(member) && this.#witnessedIn.get(member) === roster.get(self)?.incarnation);
    if (!this.#team.keepsAll('all') || !pendingPlacement.members.every(isAccountedFor)) return [];
    return signedOff.filter((member) => {
      const { signOff } = this.#contactOf(member);
      const isCurrent = signOff !== undefined && signOff.incarnation >= (roster.get(member)?.incarnation ?? Infinity);
      return isCurrent && signOff.classes.every((n) => toCopiesSetting({ n }) === 'all');
    });
  }

  answer(from: MemberId, { id, members }: MessageOf<'roll-call'>): void {
    this.#kernel.send(from, 'quorum', { kind: 'roll-call-reply', id, contacts: this.#report(members) });
  }

  /** @param done Receives the offline members whose keys are all on online members. */
  rollCall(done: (signedOff: readonly MemberId[]) => void): void {
    const members = this.#offline();
    const peers = members.length === 0 ? [] : this.#team.alivePeers();
    this.#gatherReports(peers, members, (reports) => {
      this.#undated.clear();
      for (const contact of [...reports.values()].flat()) this.#merge(contact);
      this.#seeOnline();
      // A device that reaches none of several peers may be the absent one itself.
      if (peers.length > 0 || members.length <= 1) this.#checkedAt = this.#kernel.calendar.earliestMs;
      const expected = this.#team.peers().filter((peer) => !this.#team.keepers.absent.has(peer));
      if (reports.size > 1 || expected.length <= 1)
        this.#setAbsent(this.#offline().filter((member) => this.#needsStandby(member)));
      this.save();
      this.onChecked();
      done(members.filter((member) => this.#isCovered(member, reports)));
    });
  }

  /** @param done Receives the classes that the offline members' sign-offs name, for each member that answered. */
  signedOffClasses(
    peers: readonly MemberId[],
    done: (classes: ReadonlyMap<MemberId, readonly number[]>) => void,
  ): void {
    this.#gatherReports(peers, this.#offline(), (reports) => {
      const classes = new Map<MemberId, readonly number[]>();
      for (const [witness, contacts] of reports)
        classes.set(
          witness,
          contacts.flatMap(({ signOff }) => signOff?.classes ?? []),
        );
      done(classes);
    });
  }

  /** The incarnation with which each of these members has signed off to this device. */
  signOffs(members: readonly MemberId[]): ReadonlyMap<MemberId, number> {
    return incarnationsIn(this.#report(members));
  }

  /** Like `signOffs`, for the sign-offs that a peer has received. */
  askSignOffs(
    peer: MemberId,
    members: readonly MemberId[],
    done: (found: ReadonlyMap<MemberId, number>) => void,
  ): void {
    this.#gatherReports([peer], members.slice(0, MEMBERS_IN_LIST), (reports) =>
      done(incarnationsIn(reports.get(peer))),
    );
  }

  #gatherReports(peers: readonly MemberId[], members: readonly MemberId[], done: (reports: Reports) => void): void {
    const timeoutMs = this.#kernel.config.requestTimeoutMs / 2;
    askEach(this.#kernel, peers, { message: { kind: 'roll-call', members }, timeoutMs }, (replies) => {
      const reports = new Map([[this.#team.self, this.#report(members)]]);
      for (const [peer, reply] of replies) if (reply.kind === 'roll-call-reply') reports.set(peer, reply.contacts);
      done(reports);
    });
  }

  #offline(): readonly MemberId[] {
    return [...this.#team.peers(), ...this.#team.handingOver()]
      .filter((member) => this.#team.liveness(member) !== 'alive')
      .slice(0, MEMBERS_IN_LIST);
  }

  /** A time in the future came from a wrong clock. */
  #contactOf(member: MemberId): LastContact {
    const now = this.#kernel.calendar.latestMs;
    const known = this.#contacts.get(member) ?? { member, at: now, isSeen: false, signOff: undefined };
    const lastMessageAt = this.#lastMessageAt.get(member);
    const isLater = lastMessageAt !== undefined && (!known.isSeen || lastMessageAt > known.at);
    return { ...known, at: Math.min(isLater ? lastMessageAt : known.at, now), isSeen: known.isSeen || isLater };
  }

  /** A store that may have lost rows reports no sign-offs. */
  #report(members: readonly MemberId[]): readonly LastContact[] {
    const isHealthy = !this.#fencing.isQuarantined && !this.#fencing.clones.isStale;
    this.#seeOnline(members.filter((member) => this.#team.isPeer(member)));
    return members.map((member) => ({ ...this.#contactOf(member), ...(!isHealthy && { signOff: undefined }) }));
  }

  /** The latest contact wins. Without any contact the longest wait does, so a new device hides no absence. */
  #merge({ member, at, isSeen }: LastContact): void {
    if (isSeen && at > this.#kernel.calendar.latestMs + AHEAD_MAX_MS) return void this.#undated.add(member);
    const known = this.#contactOf(member);
    const wins = isSeen ? !known.isSeen || at > known.at : !known.isSeen && at < known.at;
    this.#contacts.set(member, wins ? { ...known, at, isSeen } : known);
  }

  /** Whether every partition has an online owner to which the member signed off. */
  #isCovered(member: MemberId, reports: Reports): boolean {
    const { roster, placement, partitions } = this.#team;
    const incarnation = roster.get(member)?.incarnation ?? Infinity;
    const witnesses = [...reports].flatMap(([witness, contacts]) => {
      const signOff = contacts.find((contact) => contact.member === member)?.signOff;
      return signOff !== undefined && signOff.incarnation >= incarnation ? [{ witness, ...signOff }] : [];
    });
    const isClassCovered = (n: number): boolean => {
      // In another ring, a witness may own partitions that it did not compare.
      const valid = witnesses.filter(({ ring }) => n === 0 || ring === placement.version);
      for (let partition = 0; partition < partitions; partition += 1)
        if (!valid.some(({ witness }) => placement.isPrimary(witness, partition, toCopiesSetting({ n })))) return false;
      return true;
    };
    const used = new Set(this.#team.classes().map(({ n }) => n));
    return witnesses[0]?.classes.every((n) => used.has(n) && isClassCovered(n)) ?? false;
  }

  /**
   * In a large team, most members are online without sending anything to this one. A connection from before a sleep
   * proves nothing.
   */
  #seeOnline(members = this.#team.others()): void {
    for (const member of members)
      if (this.#team.liveness(member) === 'alive' && !this.#team.detector.mayBeLate(member)) this.seen(member);
  }

  #saveRegularly(): void {
    this.#seeOnline();
    if (this.#team.alivePeers().length > 0) this.save();
    this.#kernel.after(SAVE_EVERY_MS, () => this.#saveRegularly());
  }

  save(): void {
    // Storing the capped times lets an absence begin once a clock that was ahead is corrected.
    for (const member of [...this.#contacts.keys(), ...this.#lastMessageAt.keys()])
      this.#contacts.set(member, this.#contactOf(member));
    this.#lastMessageAt.clear();
    if (this.#contacts.size === 0) return;
    for (const member of this.#contacts.keys()) if (!this.#team.isPeer(member)) this.#contacts.delete(member);
    const writer = new ByteWriter();
    lastContacts.write(writer, [...this.#contacts.values()].slice(0, MEMBERS_IN_LIST));
    // If the commit fails, the next save rewrites the row.
    this.#kernel.commit([{ kind: 'meta', name: ROW, bytes: writer.finish() }], () => undefined);
  }
}

function incarnationsIn(contacts: readonly LastContact[] = []): ReadonlyMap<MemberId, number> {
  return new Map(contacts.flatMap(({ member, signOff }) => (signOff ? [[member, signOff.incarnation] as const] : [])));
}
