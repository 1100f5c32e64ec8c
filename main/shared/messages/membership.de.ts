import type { Translation } from '../i18n/translator.ts';
import type { t } from './membership.ts';

export default {
  membership: {
    joinAdvice: `{ $outcome ->
      [timed-out] Wenn das Gerät läuft und in diesem Netzwerk ist, blockiert eine Firewall die Verbindung. Erlauben Sie Ringleaf in der Firewall beider Geräte. Auch ein Gast-WLAN blockiert sie oft. Aus einem anderen Netzwerk braucht das Team einen laufenden Vermittler oder ein VPN.
      [unreachable] Das Gerät ist aus oder in einem anderen Netzwerk, oder seine Firewall weist die Verbindung ab. Aus einem anderen Netzwerk braucht das Team einen laufenden Vermittler oder ein VPN.
      [refused] Das Gerät lehnt die Verbindung ab. Starten Sie dort Ringleaf oder erlauben Sie Ringleaf in seiner Firewall.
     *[other] Das Gerät muss eingeschaltet sein, Ringleaf ausführen und von diesem Netzwerk aus erreichbar sein.
    }`,
    removedBy:
      'Dieses Gerät wurde von { $name } aus dem Team entfernt. Sie können seine Daten weiter lesen und exportieren. Für einen erneuten Beitritt benötigen Sie eine neue Einladung.',
    removedWithInviter:
      'Dieses Gerät ist nicht mehr im Team, weil das einladende Gerät bereits entfernt worden war oder nur noch Lesezugriff hatte. Sie können seine Daten weiter lesen und exportieren. Für einen erneuten Beitritt benötigen Sie eine neue Einladung.',
    leaveWaiting:
      'Dieses Gerät verlässt das Team, sobald genügend Geräte seine Daten haben. Es wartet auf: { $names }. Die Geräte müssen online sein und freien Speicherplatz haben.',
    foreignRecords:
      'Dieser Datenordner enthält Daten des Teams „{ $team }“. Treten Sie diesem Team wieder bei, oder exportieren Sie die Daten mit „ringleaf export --from“ und importieren Sie sie mit einem leeren Datenordner.',

    inviteNotFound: 'Diese Einladung wurde nicht gefunden. Sie ist eventuell abgelaufen oder wurde widerrufen.',
    inviteUsed:
      'Diese Einladung wurde bereits verwendet. Um den Zugriff zu widerrufen, entfernen Sie das Gerät aus dem Team.',
    tooManyInvites:
      'Das Limit von { $max } offenen Einladungen ist erreicht. Widerrufen Sie eine und versuchen Sie es erneut.',

    guestGone: 'Diese Beitrittsanfrage ist nicht mehr aktiv. Versuchen Sie es auf dem anderen Gerät erneut.',
    hostNotFound: 'Dieses Team ist in der Nähe nicht mehr verfügbar. Prüfen Sie die Liste und versuchen Sie es erneut.',
    hostUnreachable: 'Das andere Gerät ist nicht erreichbar. { $advice }',
    hostClosed: 'Das andere Gerät antwortet nicht oder nimmt keine Anfragen mehr an.',
    hostUnattended: 'Niemand hat auf Ihre Anfrage reagiert. Versuchen Sie es erneut, wenn jemand am anderen Gerät ist.',
    hostBusy: 'Gerade fragt ein anderes Gerät an. Versuchen Sie es gleich noch einmal.',
    hostRefused:
      'Ihre Anfrage wurde abgelehnt. Versuchen Sie es in zwei Minuten erneut oder verwenden Sie einen Einladungslink.',
    hostAnswerInvalid: 'Die Antwort des anderen Geräts ist ungültig.',
    pairingFailed: 'Der Beitritt ist fehlgeschlagen. Versuchen Sie es erneut oder verwenden Sie einen Einladungslink.',

    portInUse:
      'Dieses Gerät kann { $address } nicht öffnen: Ein anderes Programm belegt die Adresse. Beenden Sie es oder starten Sie Ringleaf mit einem anderen --listen.',
    cannotListen:
      'Dieses Gerät kann { $address } nicht öffnen: { $reason }. Beheben Sie das oder starten Sie Ringleaf mit einem anderen --listen.',
    protectionNeeded:
      'Verschlüsselte Daten brauchen eine Passphrase oder den Schlüsselbund. Um den Schutz zu entfernen, deaktivieren Sie zuerst die Verschlüsselung.',
    archiveNeedsProtection:
      'Der Ordner { $folder } im Datenordner ist noch verschlüsselt und braucht eine Passphrase oder den Schlüsselbund. Stellen Sie zuerst seine Daten wieder her und löschen Sie ihn.',
    otherUnlockWords:
      'Diese Wörter entsperren die Daten nicht. Sie sind eventuell falsch geschrieben, veraltet oder gehören zu einem anderen Computer oder Team.',
    newPassphraseShort: 'Die neue Passphrase braucht mindestens { $min } Zeichen.',
    archiveLocked:
      'Der Ordner { $folder } ist mit anderen Entsperrwörtern verschlüsselt. „ringleaf export --from“ liest ihn mit diesen Wörtern.',
    keychainNeedsDesktop:
      'Der Schlüsselbund ist nur in der Desktop-App verfügbar. Verwenden Sie stattdessen eine Passphrase.',
  },
} satisfies Translation<typeof t>;
