import type { Status } from '../../main/contract/index.ts';
import { visible } from '../../main/shared/visible.ts';
import { t } from './messages.ts';

type Page = Pick<Location, 'protocol' | 'hostname'>;

const LOOPBACK = /^(?:localhost|127(?:\.\d+){3}|\[::1\])$/;

/** Whether the page is served by another computer, as it is on a phone. */
export function isRemotePage({ protocol, hostname }: Page): boolean {
  return protocol.startsWith('http') && !LOOPBACK.test(hostname);
}

/** Explains a lost connection. On a phone the member runs on another device and may still be running. */
export function connectionLostText(status: Pick<Status, 'phone' | 'name'> | null, page?: Page): string {
  if (status?.phone !== undefined) return t('deviceUnreachable', { device: visible(status.name) });
  return page !== undefined && isRemotePage(page) ? t('computerUnreachable') : t('stopped');
}
