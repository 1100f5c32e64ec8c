/** The names of the lock files that programs put beside an open document. Paths have `/` between segments. */

interface Convention {
  /** Matches the names of the documents that have such a lock. */
  readonly documents: RegExp;
  /** Matches the path of every such lock in any letter case, and possibly of other files. */
  readonly locks: RegExp;
  /** @param listed The names in the document's folder. */
  readonly namesOf: (name: string, stem: string, listed: readonly string[]) => readonly string[];
}

const ANY = /^/;
const INDESIGN = /\.indd$/i;
/** InDesign keeps this many characters of a document's name in its lock. */
const INDESIGN_STEM_CHARS = 18;

const CONVENTIONS: readonly Convention[] = [
  // LibreOffice
  { documents: ANY, locks: /(?:^|\/)\.~lock\.[^/]*$/, namesOf: (name) => [`.~lock.${name}#`] },
  // Microsoft Office. Word drops up to two letters from a long name.
  { documents: ANY, locks: /(?:^|\/)~\$[^/]*$/, namesOf: (name) => [0, 1, 2].map((at) => `~$${name.slice(at)}`) },
  // Vim
  { documents: ANY, locks: /\.swp$/, namesOf: (name) => [`.${name}.swp`] },
  { documents: /^\./, locks: /\.swp$/, namesOf: (name) => [`${name}.swp`] },
  // AutoCAD
  { documents: /\.(?:dwg|dxf)$/i, locks: /\.dwl2?$/, namesOf: (_, stem) => [`${stem}.dwl`] },
  // Access
  { documents: /\.accdb$/i, locks: /\.laccdb$/, namesOf: (_, stem) => [`${stem}.laccdb`] },
  { documents: /\.mdb$/i, locks: /\.ldb$/, namesOf: (_, stem) => [`${stem}.ldb`] },
  // ArchiCAD
  { documents: /\.pln$/i, locks: /\.pln\.lck$/, namesOf: (name) => [`${name}.lck`] },
  // Affinity
  { documents: /\.af(?:design|photo|pub)$/i, locks: /~lock~$/, namesOf: (name) => [`${name}~lock~`] },
  // Premiere
  { documents: /\.prproj$/i, locks: /\.prlock$/, namesOf: (_, stem) => [`${stem}.prlock`] },
  // InDesign, as in `~flyer~7qe2m(.idlk` for `Flyer.indd`
  {
    documents: INDESIGN,
    locks: /\.idlk$/,
    namesOf: (_, stem, listed) => {
      const starts = inDesignStemsOf(stem).map((one) => fold(`~${one}~`));
      return listed.filter((lock) => /\.idlk$/i.test(lock) && starts.some((start) => fold(lock).startsWith(start)));
    },
  },
];
const LOCKS = new RegExp(CONVENTIONS.map(({ locks }) => locks.source).join('|'), 'i');

/** @param listed The names in the document's folder. They matter only if `hasRandomLockName`. */
export function lockNamesOf(name: string, listed: readonly string[]): readonly string[] {
  const stem = name.slice(0, name.lastIndexOf('.'));
  return CONVENTIONS.flatMap(({ documents, namesOf }) => (documents.test(name) ? namesOf(name, stem, listed) : []));
}

/** Whether only a listing of its folder shows a document's lock. */
export function hasRandomLockName(document: string): boolean {
  return INDESIGN.test(document);
}

/** Whether a file may be among the `lockNamesOf` another. It says nothing about whether the file is shared. */
export function isLockFile(path: string): boolean {
  return LOCKS.test(path);
}

/** An accented letter is two characters on macOS. A space at the cut may be dropped. */
function inDesignStemsOf(stem: string): readonly string[] {
  const shortened = ['NFC', 'NFD'].map((form) => stem.normalize(form).slice(0, INDESIGN_STEM_CHARS));
  return [stem, ...shortened, ...shortened.map((one) => one.trimEnd())];
}

function fold(name: string): string {
  return name.normalize().toLowerCase();
}
