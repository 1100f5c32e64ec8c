/**
 * Spreads each member's latest report: signed bytes about its own device, which the engine does not read. Every member
 * stores and relays all reports, including those of readers and removed members.
 *
 *     A ── reports: a digest ──────────────────────► B      after a connection or a change
 *     A ◄── reports-reply: versions, if it differs ─ B
 *     A ── report, for each that B lacks ──────────► B
 *
 * A repeats the offer until B lacks nothing, so members that agree send nothing. Reports are not gossiped facts, because
 * the fact tree of a release that does not count them would then differ for ever.
 */
import { sha256 } from '@noble/hashes/sha2.js';
import { ByteReader } from '../bytes/byte-reader.ts';
import { ByteWriter } from '../bytes/byte-writer.ts';
import { bytesEqual } from '../bytes/bytes.ts';
import { compareText } from '../bytes/text-order.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { decodeEach } from '../membership/decode-each.ts';
import { RecordPersister } from '../membership/record-persister.ts';
import type { TeamState } from '../membership/team-state.ts';
import type { MemberId } from '../types.ts';
import { WIRE_HASH_BYTES, MEMBERS_IN_LIST } from '../wire/limits.ts';
import { type MessageOf, signedReport } from '../wire/message.ts';

type Report = MessageOf<'report'>['report'];

export const REPORT_ROW = 'report/';
/** The delay before each offer to a peer. A quarantined peer answers none, and makes its own offer afterwards. */
const OFFER_DELAYS_MS = [500, 2_000, 8_000, 30_000];

export class ReportExchange {
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  readonly #persister: RecordPersister;
  readonly #reports = new Map<MemberId, Report>();
  /** The next offer to each peer. */
  readonly #offers = new Map<MemberId, { readonly attempt: number; readonly timer: ReturnType<Kernel['after']> }>();
  /** Peers that have made an offer on their current connection. */
  readonly #offeringPeers = new Set<MemberId>();
  /** The body that was last published since the start. */
  #published: Uint8Array | undefined;
  #cachedDigest: Uint8Array | undefined;

  constructor(kernel: Kernel, team: TeamState) {
    this.#kernel = kernel;
    this.#team = team;
    this.#persister = new RecordPersister(kernel, () => false);
  }

  start(remembered: readonly { readonly name: string; readonly bytes: Uint8Array }[]): void {
    const rows = remembered.filter(({ name }) => name.startsWith(REPORT_ROW)).map(({ bytes }) => bytes);
    for (const report of decodeEach(this.#kernel, this.#team.self, rows, decode))
      this.#reports.set(report.member, report);
  }

  of(member: MemberId): Uint8Array | undefined {
    return this.#reports.get(member)?.body;
  }

  /** The version follows the wall clock, so that a restored store does not use a version twice. */
  publish(body: Uint8Array, after = this.#reports.get(this.#team.self)?.version ?? 0): void {
    this.#published = body;
    const report = { member: this.#team.self, version: Math.max(after + 1, Math.floor(this.#kernel.now.wallMs)), body };
    this.#store({ ...report, signature: this.#team.signer.sign(this.#signedBytes(report)) });
  }

  connected(peer: MemberId): void {
    this.#offeringPeers.delete(peer);
    this.#schedule(peer, 0);
  }

  offerToAll(): void {
    for (const peer of this.#team.detector.connectedMembers()) this.#schedule(peer, 0);
  }

  answer(from: MemberId, { id, digest }: MessageOf<'reports'>): void {
    const versions = bytesEqual(digest, this.#digest()) ? undefined : this.#versions();
    this.#kernel.send(from, 'quorum', { kind: 'reports-reply', id, versions });
    // The peer may have been quarantined during all of our offers.
    if (versions !== undefined && !this.#offeringPeers.has(from)) this.#schedule(from, 0);
    this.#offeringPeers.add(from);
  }

  receive(report: Report): void {
    const { member, version, signature } = report;
    const { roster, signer, self } = this.#team;
    if (roster.get(member) === undefined || version <= (this.#reports.get(member)?.version ?? 0)) return;
    if (!signer.verify(member, this.#signedBytes(report), signature)) return;
    // A lost store of this device may have signed a higher version.
    if (member === self && this.#published !== undefined && version < Number.MAX_SAFE_INTEGER)
      this.publish(this.#published, version);
    else this.#store(report);
  }

  #store(report: Report): void {
    const writer = new ByteWriter();
    signedReport.write(writer, report);
    const row = writer.finish();
    // A received report is a view of its frame, which must not be retained.
    this.#reports.set(report.member, decode(row));
    this.#cachedDigest = undefined;
    this.#persister.keep(REPORT_ROW + report.member, row);
    this.#kernel.notify(() => ({ kind: 'members' }));
    this.offerToAll();
  }

  #schedule(peer: MemberId, attempt: number): void {
    const waiting = this.#offers.get(peer);
    if (this.#reports.size === 0 || waiting?.attempt === attempt) return;
    this.#cancel(peer);
    const delayMs = OFFER_DELAYS_MS[attempt];
    if (delayMs !== undefined)
      this.#offers.set(peer, { attempt, timer: this.#kernel.after(delayMs, () => this.#offer(peer, attempt)) });
  }

  #cancel(peer: MemberId): void {
    this.#kernel.timers.cancel(this.#offers.get(peer)?.timer);
    this.#offers.delete(peer);
  }

  #offer(peer: MemberId, attempt: number): void {
    if (!this.#team.isPeer(peer) || !this.#team.detector.isConnected(peer)) return this.#cancel(peer);
    this.#schedule(peer, attempt + 1);
    const digest = this.#digest();
    const id = this.#kernel.request(peer, 'quorum', { kind: 'reports', digest }, (reply) => {
      this.#kernel.timers.cancel(timer);
      if (reply?.kind !== 'reports-reply') return;
      const known = new Map((reply.versions ?? this.#versions()).map(({ member, version }) => [member, version]));
      const lacking = [...this.#reports.values()].filter(({ member, version }) => version > (known.get(member) ?? 0));
      for (const report of lacking) this.#kernel.send(peer, 'quorum', { kind: 'report', report });
      if (lacking.length === 0 && bytesEqual(digest, this.#digest())) this.#cancel(peer);
    });
    const timer = this.#kernel.after(this.#kernel.config.requestTimeoutMs, () => this.#kernel.forget(id));
  }

  /** Newest first, so that every change affects the digest even if the list is cut. */
  #versions(): readonly Pick<Report, 'member' | 'version'>[] {
    return [...this.#reports.values()]
      .map(({ member, version }) => ({ member, version }))
      .sort((a, b) => b.version - a.version || compareText(a.member, b.member))
      .slice(0, MEMBERS_IN_LIST);
  }

  #digest(): Uint8Array {
    if (this.#cachedDigest === undefined) {
      const writer = new ByteWriter();
      for (const { member, version } of this.#versions()) writer.text(member).varint(version);
      this.#cachedDigest = sha256(writer.finish()).slice(0, WIRE_HASH_BYTES);
    }
    return this.#cachedDigest;
  }

  #signedBytes({ member, version, body }: Omit<Report, 'signature'>): Uint8Array {
    return new ByteWriter()
      .text('ringleaf-report-1')
      .text(this.#team.id)
      .text(member)
      .varint(version)
      .raw(body)
      .finish();
  }
}

function decode(row: Uint8Array): Report {
  return signedReport.read(new ByteReader(row));
}
