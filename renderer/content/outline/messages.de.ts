import type { Translation } from '../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  outline: {
    panel: 'Gliederung und Links',
    outline: 'Gliederung',
    noHeadings: 'Noch keine Überschriften',
    linkedFrom: 'Verlinkt von',
    count: '· { $count }',
    sumOf: 'Summe von { $column }',
    showMore: 'Mehr anzeigen',
    showFewer: 'Weniger anzeigen',
    moreIn: '{ $count } weitere in { $table }',
    andMore: '{ $names } und { $more } weitere',
    losesLink: `{ $count ->
       [one] 1 Zeile in { $table } verweist darauf: { $names }.
      *[other] { $count } Zeilen in { $table } verweisen darauf: { $names }.
    }`,
    rowsUnchecked: 'Einige Zeilen konnten nicht auf Links zu diesem Element geprüft werden.',
    linksPartial: 'Möglicherweise fehlen Links, bis alle Geräte online und synchronisiert sind.',
    linksLoading: 'Links werden geladen…',
    linksFailed: 'Links konnten nicht geladen werden. { $reason }',
    noLinks: 'Keine Backlinks',
  },
} satisfies Translation<typeof t>;
