/** All German catalogues of the window and the member, as one lazily loaded chunk. */
import type { Translations } from '../../main/shared/i18n/translator.ts';

const catalogues = import.meta.glob<Translations>(['../**/*.de.ts', '../../main/shared/**/*.de.ts'], {
  import: 'default',
  eager: true,
});

export default Object.fromEntries(Object.values(catalogues).flatMap((catalogue) => Object.entries(catalogue)));
