/** Remembers that the user has declined to encrypt the team that this window shows. */
import { perTeam } from '../../../client/preconnect.ts';
import { windowStorage } from '../../../client/window-storage.ts';

const DISMISSED = 'ringleaf.encryption-offer-dismissed';

export function isOfferDismissed(): boolean {
  return windowStorage.getItem(perTeam(DISMISSED)) !== null;
}

export function dismissOffer(): void {
  windowStorage.setItem(perTeam(DISMISSED), 'yes');
}
