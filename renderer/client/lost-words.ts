import type { Status } from '../../main/contract/index.ts';
import { visible } from '../../main/shared/visible.ts';
import { t } from './messages.ts';

type Page = Pick<Location, 'protocol' | 'hostname'>;

const LOOPBACK = /^(?:localhost|127(?:\.\d+){3}|\[::1\])$/;

/** The computer that keeps what this page shows is another one: the page is on a phone. */
export function isElsewhere({ protocol, hostname }: Page): boolean {
  return protocol.startsWith('http') && !LOOPBACK.test(hostname);
}

/** Why nothing is answered. A phone's member runs on another device, which may be well. */
export function lostWords(status: Pick<Status, 'phone' | 'name'> | null, page?: Page): string {
  if (status?.phone !== undefined) return t('deviceUnreachable', { device: visible(status.name) });
  return page !== undefined && isElsewhere(page) ? t('computerUnreachable') : t('stopped');
}
