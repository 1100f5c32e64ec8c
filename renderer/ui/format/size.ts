import { t } from '../messages.ts';

/** Formats as "412 B" or "3.2 KB", with the system's decimal separator. */
export function formatSize(bytes: number): string {
  if (bytes < 1_000) return t('bytes', { size: bytes });
  if (bytes < 1_000_000) return t('kilobytes', { size: rounded(bytes / 1_000, bytes < 10_000 ? 1 : 0) });
  if (bytes < 1_000_000_000) return t('megabytes', { size: rounded(bytes / 1_000_000, 1) });
  return t('gigabytes', { size: rounded(bytes / 1_000_000_000, 1) });
}

function rounded(value: number, digits: number): string {
  return value.toLocaleString(undefined, { minimumFractionDigits: digits, maximumFractionDigits: digits });
}
