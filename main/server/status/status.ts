/** The status of this member, with or without a team. */
import { DEFAULT_CONFIG, DEFAULT_SETTINGS, isActive, totalHintBytes } from '../../../p2p/index.ts';
import type { StoreCounts } from '../../../p2p/index.ts';
import { type AccessSource, teamAccessOf } from '../../team/access/team-access.ts';
import { conflictsShown } from '../../data/records/conflicts-shown.ts';
import type { UnstoredSaves } from '../../base/disk/saves.ts';
import type { Engine, MemberSnapshot } from '../../base/engine/engine.ts';
import { toIso } from '../../base/engine/outcomes.ts';
import type { EngineHost } from '../../base/engine/call.ts';
import type { Files } from '../../data/files/files.ts';
import type { TeamLevel } from '../../team/level.ts';
import type { DeviceReports } from '../../team/reports/device-reports.ts';
import { english, type Text } from '../../shared/phrases.ts';
import { type ClosingFacts, closingOf, type SafetyFacts, safetyOf, withFiles } from './closing.ts';
import { copiesOf } from './copies.ts';
import { countUnsyncedChanges } from './unsynced-changes.ts';
import type {
  AccessInfo,
  BackupSummary,
  MembershipInfo,
  Phrase,
  ScrubInfo,
  SetAsideStore,
  Status,
  TeamInfo,
  WorkingCopy,
} from '../../contract/index.ts';
import { t } from '../../shared/messages/errors.ts';

type Verdicts = Pick<Status, 'closing' | 'safety'>;

export interface StatusSource extends EngineHost, Pick<Status, 'memberId' | 'name' | 'person' | 'version' | 'dataDir'> {
  readonly session: AccessSource['session'] & {
    readonly files: Files;
    readonly level: Pick<TeamLevel, 'info'>;
    readonly reports: DeviceReports;
  };
  readonly editing: { list(): readonly WorkingCopy[] };
  readonly backups: { summary(): BackupSummary | undefined; warning(): { readonly text: Phrase } | undefined };
  readonly setAside: { readonly all: readonly SetAsideStore[] };
  /** The multiaddrs that peers can dial; empty without a team. */
  listen(): readonly string[];
  access(): AccessInfo;
  team(): TeamInfo | undefined;
  membership(): MembershipInfo | undefined;
  counts(): StoreCounts;
  unstoredFiles(): UnstoredSaves;
  warnings(): readonly Text[];
}

const MEBIBYTE = 1024 * 1024;

export function statusFrom(source: StatusSource): Status {
  const engine = source.engine();
  const counts = source.counts();
  const overview = engine?.overview() ?? { partitionsOwned: 0, alive: 0, members: 0, joining: [] };
  const backup = source.backups.summary();
  const copies = copiesOf(engine);
  const hintRoom = hintRoomFrom(counts, engine);
  const condition = engine?.condition() ?? { quarantine: undefined, awaitsFirstSync: false, warnings: [] };
  const warnings = [...source.warnings(), ...condition.warnings, ...roomWarning(hintRoom), ...backupWarning(source)];
  return {
    memberId: source.memberId,
    name: source.name,
    person: source.person,
    version: source.version,
    dataDir: source.dataDir,
    listen: source.listen(),
    access: source.access(),
    team: source.team() ?? null,
    membership: source.membership() ?? null,
    teamAccess: teamAccessOf(source),
    ...levelFrom(source),
    counts: {
      keys: counts.keys,
      partitions: overview.partitionsOwned,
      siblings: conflictsShown(counts, engine),
      members: overview.members,
      alive: overview.alive,
    },
    hints: Object.fromEntries(counts.hints),
    hintBytes: Object.fromEntries(counts.hintBytes),
    hintRoom,
    antiEntropy: antiEntropyFrom(source),
    transfers: transfersFrom(engine),
    ...(copies && { copies }),
    reaping: engine?.collection() ?? { waiting: 0, reaped: 0, blockedBy: [] },
    disk: { ...diskFrom(counts, engine, condition.lowDisks), ...encryptionFrom(source) },
    quorum: { n: DEFAULT_SETTINGS.n, r: DEFAULT_SETTINGS.r, w: DEFAULT_SETTINGS.w },
    quarantine: condition.quarantine ?? null,
    ...closingFrom(source),
    ...(backup && { backup }),
    warnings: warnings.map(english),
    warningPhrases: warnings,
    ...setAsideFrom(source),
  };
}

function antiEntropyFrom(source: StatusSource): Status['antiEntropy'] {
  const { lastRoundMs, last, differing = 0, repaired = 0 } = source.engine()?.antiEntropy() ?? {};
  return {
    lastRound: lastRoundMs === undefined ? null : toIso(lastRoundMs),
    differing,
    repaired,
    ...(last && { last }),
  };
}

export function transfersFrom(engine: Engine | undefined): Status['transfers'] {
  if (engine === undefined) return { owed: 0, keysMoved: 0, underWay: [] };
  const { waitsFor } = engine.redundancy();
  if (waitsFor.length === 0) return engine.transfers();
  return {
    ...engine.transfers(),
    waitingFor: waitsFor,
    ...(engine.isCaughtUp() && { caughtUp: true }),
    ...(engine.lastOwned(waitsFor) > 0 && { mayHaveOnlyCopies: true }),
  };
}

function diskFrom(counts: StoreCounts, engine: Engine | undefined, low: readonly string[] = []): Status['disk'] {
  const { readOnly = null, corrupt } = counts;
  return { readOnly, corruptRecords: corrupt, scrub: scrubFrom(engine), ...(low.length > 0 && { low }) };
}

function encryptionFrom(source: StatusSource): Pick<Status['disk'], 'encryption'> {
  return source.engine() === undefined ? {} : { encryption: source.session.reports.encryptionOf(source.memberId) };
}

export function levelFrom(source: StatusSource): Pick<Status, 'level'> {
  return isActive(source.engine()?.standing().status) ? { level: source.session.level.info() } : {};
}

export function backupWarning({ backups }: StatusSource): readonly Phrase[] {
  const warning = backups.warning();
  return warning === undefined ? [] : [warning.text];
}

function setAsideFrom({ setAside: { all } }: StatusSource): Pick<Status, 'setAside'> {
  return all.length > 0 ? { setAside: all } : {};
}

export function hintRoomFrom(
  counts: Pick<StoreCounts, 'hintBytes'>,
  engine: Pick<Engine, 'hintQuota'> | undefined,
): Status['hintRoom'] {
  return {
    bytes: totalHintBytes(counts),
    ...(engine?.hintQuota() ?? { bytesMax: DEFAULT_CONFIG.hintBytesMax, refused: 0, isFull: false }),
  };
}

export function roomWarning({ bytes, isFull }: Status['hintRoom']): readonly Text[] {
  return isFull ? [t.phrase('hintsFull', { size: String(Math.ceil(bytes / MEBIBYTE)) })] : [];
}

export function scrubFrom(engine: Pick<Engine, 'scrub'> | undefined): ScrubInfo {
  const { lastMs, looked = 0, found = 0, mended = 0, refused = 0 } = engine?.scrub() ?? {};
  return { last: lastMs === undefined ? null : toIso(lastMs), records: looked, damaged: found, mended, refused };
}

function closingFrom(source: StatusSource): Verdicts {
  const engine = source.engine();
  const counts = source.counts();
  const standing = source.membership()?.status;
  const writes = engine?.writes() ?? { underWay: 0, unconfirmed: 0, hereOnly: 0, isWhole: true, inherited: 0 };
  const files = engine === undefined ? 0 : (source.session.files.unreplicated?.inherited ?? 0);
  const members = engine?.members() ?? [];
  const indirect = new Set(members.filter(({ isIndirect }) => isIndirect).map(({ record }) => record.member));
  const facts = {
    readOnly: counts.readOnly ?? null,
    isMember: isActive(standing),
    members: engine?.overview().members ?? 0,
    readers: engine?.overview().readers ?? 0,
    access: teamAccessOf(source),
    joining: engine?.overview().joining.map((member) => engine.nameOf(member) || 'a device') ?? [],
    hints: [...counts.hints].map(([member, count]) => ({
      name: engine?.nameOf(member) || 'a device',
      count,
      isIndirect: indirect.has(member),
    })),
    unstored: source.editing.list().filter(({ state }) => state !== 'stored'),
    writes: { ...writes, inherited: writes.inherited + files },
  };
  const closing = closingOf(facts);
  const safety = safetyOf({ ...facts, ...placementFacts(source.memberId, engine, members) });
  // `closing` counts one copy as enough if the ring has no place for another, but must not call it safe in words.
  const { words, detail, phrases } = safety;
  const isMisleading = closing.isSafe && safety.verdict === 'one-copy';
  const worded = isMisleading ? { ...closing, words, detail, ...(phrases && { phrases }) } : closing;
  return withDeviceFiles({ closing: worded, safety }, source);
}

function withDeviceFiles({ closing, safety }: Verdicts, source: StatusSource): Verdicts {
  const { held, isStoring = false } = source.unstoredFiles();
  const isReceiving = source.engine() !== undefined && source.session.files.uploads.isReceiving;
  const isArriving = isStoring || isReceiving;
  return {
    closing: withFiles(closing, held, isArriving),
    safety: { ...withFiles(safety, held, isArriving), ...(isReceiving && { isReceiving }) },
  };
}

function placementFacts(
  self: string,
  engine: Engine | undefined,
  all: readonly MemberSnapshot[],
): Omit<SafetyFacts, keyof ClosingFacts> {
  const machine = all.find(({ record }) => record.member === self)?.record.machine;
  const editors = all.filter(
    ({ record, access }) => record.member !== self && isActive(record.status) && access !== 'reader',
  );
  const namesOf = (members: typeof all): readonly string[] => members.map(({ record }) => record.name || 'a device');
  return {
    safety: engine?.safety() ?? {
      underWay: 0,
      unconfirmed: 0,
      hereOnly: 0,
      isChecked: false,
      hasOnlyCopy: false,
      hasUnsyncedSettings: false,
    },
    changes: countUnsyncedChanges(engine),
    offline: namesOf(editors.filter(({ liveness, isIndirect }) => liveness !== 'alive' && !isIndirect)),
    indirect: namesOf(editors.filter(({ isIndirect }) => isIndirect)),
    sameMachine: namesOf(editors.filter(({ record }) => record.machine === machine)),
    singleCopyBuckets:
      engine?.bucketsWithSettings().flatMap(({ bucket, settings }) => (settings.n === 1 ? [bucket] : [])) ?? [],
  };
}
