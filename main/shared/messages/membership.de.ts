import type { Translation } from '../i18n/translator.ts';
import type { t } from './membership.ts';

export default {
  membership: {
    joinAdvice: `{ $outcome ->
      [timed-out] Wenn es läuft und in diesem Netzwerk ist, verwirft eine Firewall die Verbindung: Erlauben Sie Ringleaf in der Firewall beider Geräte. Auch ein Gast-WLAN blockiert sie oft. Aus einem anderen Netzwerk braucht das Team einen laufenden Vermittler oder ein VPN.
      [unreachable] Es ist aus oder in einem anderen Netzwerk, oder seine Firewall weist die Verbindung ab. Aus einem anderen Netzwerk braucht das Team einen laufenden Vermittler oder ein VPN.
      [refused] Es lehnt die Verbindung ab: Starten Sie dort Ringleaf oder erlauben Sie Ringleaf in seiner Firewall.
     *[other] Es muss eingeschaltet sein, Ringleaf ausführen und von diesem Netzwerk aus erreichbar sein.
    }`,
    removedBy:
      'Dieses Gerät ist nicht mehr im Team: Es wurde von { $name } entfernt. Seine Daten lassen sich weiter lesen und exportieren; treten Sie mit einer neuen Einladung wieder bei.',
    removedWithInviter:
      'Dieses Gerät ist nicht mehr im Team: Das Gerät, das es hereingelassen hat, war zuvor entfernt worden. Seine Daten lassen sich weiter lesen und exportieren; treten Sie mit einer neuen Einladung wieder bei.',
    foreignRecords:
      'Dieser Datenordner enthält Einträge des Teams „{ $team }“. Treten Sie diesem Team wieder bei, oder beginnen Sie mit einem leeren Ordner und importieren Sie, was „ringleaf export --from“ aus diesem erzeugt.',

    inviteNotFound: 'Diese Einladung ist nicht mehr offen: Sie ist abgelaufen oder wurde zurückgezogen.',
    inviteUsed:
      'Diese Einladung wurde schon verwendet: Wer damit beigetreten ist, lässt sich nur noch aus dem Team entfernen.',
    tooManyInvites: '{ $max } Einladungen sind offen: Ziehen Sie zuerst einige zurück.',

    guestGone: 'Dieses Gerät fragt nicht mehr. Es kann erneut anfragen.',
    hostNotFound: 'Dieses Gerät lässt gerade niemanden herein. Sehen Sie noch einmal in die Liste.',
    hostUnreachable: 'Das andere Gerät ist nicht erreichbar. { $advice }',
    hostClosed: 'Das andere Gerät antwortet nicht oder lässt niemanden mehr herein.',
    hostUnattended: 'Am anderen Gerät hat niemand geantwortet. Fragen Sie erneut, wenn jemand dort ist.',
    hostBusy: 'Gerade fragt ein anderes Gerät an. Versuchen Sie es gleich noch einmal.',
    hostRefused:
      'Das andere Gerät lässt Sie nicht herein. In zwei Minuten können Sie erneut anfragen; ein Link funktioniert sofort.',
    hostAnswerInvalid: 'Die Antwort des anderen Geräts ist ungültig.',
    pairingFailed: 'Etwas ist schiefgegangen. Fragen Sie erneut oder verwenden Sie einen Link.',

    portInUse:
      'Dieses Gerät kann { $address } nicht öffnen: Ein anderes Programm belegt die Adresse. Beenden Sie es oder starten Sie Ringleaf mit einem anderen --listen.',
    cannotListen:
      'Dieses Gerät kann { $address } nicht öffnen: { $reason }. Beheben Sie das oder starten Sie Ringleaf mit einem anderen --listen.',
    protectionNeeded:
      'Verschlüsselte Daten brauchen eine Passphrase oder den Schlüsselbund. Um darauf zu verzichten, schalten Sie zuerst die Verschlüsselung aus.',
    archiveNeedsProtection:
      'Der Ordner { $folder } im Datenordner ist noch verschlüsselt und braucht eine Passphrase oder den Schlüsselbund. Holen Sie zuerst seine Einträge zurück und löschen Sie ihn.',
    otherUnlockWords:
      'Diese Entsperrwörter öffnen diese Daten nicht. Sie gehören zu einem anderen Computer oder Team, stammen von einem früheren Blatt oder sind vertippt.',
    newPassphraseShort: 'Die neue Passphrase braucht mindestens { $min } Zeichen.',
    archiveLocked:
      'Der Ordner { $folder } ist mit anderen Entsperrwörtern verschlüsselt. „ringleaf export --from“ liest ihn mit diesen Wörtern.',
    keychainNeedsDesktop:
      'Nur die Desktop-App kann den Schlüsselbund dieses Computers verwenden. Eine Passphrase funktioniert überall.',
  },
} satisfies Translation<typeof t>;
