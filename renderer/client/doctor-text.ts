/** Text for diagnostic layers, round-trip times and clock offsets. */
import type { Layer, MemberInfo, Severity } from '../../main/contract/index.ts';
import { formatDuration } from '../ui/format/durations.ts';
import { t } from './messages.ts';

/** Must match the doctor's threshold for a wrong clock. */
const CLOCK_OFF_MS = 60_000;
const CLOCK_SAME_MS = 1_000;

const LAYER_NAMES = {
  process: 'layerProcess',
  folder: 'layerFolder',
  disk: 'layerDisk',
  team: 'layerTeam',
  network: 'layerNetwork',
  vpn: 'layerVpn',
  relay: 'layerRelay',
  mdns: 'layerMdns',
  firewall: 'layerFirewall',
  address: 'layerAddress',
  admission: 'layerAdmission',
  clock: 'layerClock',
  sync: 'layerSync',
  release: 'layerRelease',
} as const;

export function layerName(layer: Layer): string {
  return t(LAYER_NAMES[layer]);
}

export const SEVERITY_NAMES: Readonly<Record<Severity, string>> = {
  get ok() {
    return t('severityOk');
  },
  get note() {
    return t('severityNote');
  },
  get warning() {
    return t('severityWarning');
  },
  get problem() {
    return t('severityProblem');
  },
};

/** Formats as "0.4 ms", "12 ms" or "1.3 s". */
export function formatRoundTrip(ms: number | null): string {
  if (ms === null) return '–';
  if (ms >= 1_000) return t('seconds', { amount: (ms / 1_000).toFixed(1) });
  return t('milliseconds', { amount: ms.toFixed(ms < 10 ? 1 : 0) });
}

export function formatClockOffset(offsetMs: number | null): string {
  if (offsetMs === null) return '–';
  const off = Math.abs(offsetMs);
  return off < CLOCK_SAME_MS
    ? t('clockAgrees')
    : t(offsetMs > 0 ? 'clockAhead' : 'clockBehind', { span: formatDuration(off) });
}

/** A warning if the member's clock is far enough off to make timestamps misleading, else `null`. */
export function clockWarning({ name, clockOffsetMs }: Pick<MemberInfo, 'name' | 'clockOffsetMs'>): string | null {
  if (clockOffsetMs === null || Math.abs(clockOffsetMs) <= CLOCK_OFF_MS) return null;
  const span = formatDuration(Math.abs(clockOffsetMs));
  return t(clockOffsetMs > 0 ? 'clockAheadWarning' : 'clockBehindWarning', { device: name, span });
}
