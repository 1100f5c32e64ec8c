/**
 * Rare races in which the product falls short of a law, although it loses no data. Those that lose data, or need
 * somebody to act, are in main/data/moves/README.md. `../histories/known-conflicts.ts` names further needless
 * conflicts, such as rival moves that meet only after their history has expired.
 *
 * Two changes are made *apart* if neither device had seen the other's. *Rival moves* take one record to different keys.
 */
export interface KnownLimit {
  readonly description: string;
  /** Steps that break the law, if any are known. Once the limit is fixed, they belong in `regressions.ts`. */
  readonly replay?: { readonly law: string; readonly seed: number; readonly steps: string };
  /** A seed of `npm run sim -- moves` that ends with a note at two titles, and loses nothing. */
  readonly doublingSeed?: number;
}

type Limits = Readonly<Record<string, KnownLimit>>;

const NEEDLESS_CONFLICTS: Limits = {
  'link-rewritten-differently': {
    description:
      'Two edited versions of a row conflict if moves made apart have rewritten the same link in its body differently.',
  },
  'backup-after-collection': {
    description:
      'A backup that is restored after a moved record’s old key was collected can add an outdated version of that record as a conflict, if that version was written apart from the move.',
  },
  'backup-after-undelete': {
    description:
      'A record that is undeleted while its folder is moved apart can end as a conflict without clashing edits, if a backup is then restored.',
    replay: {
      law: 'merged',
      seed: 900482,
      steps:
        '1 ben create office/N1.md; 2 ada create office/N2.md; 3 ada create office/N3.md; 4 dan create office/N4.md; 5 dan separate; 6 cleo replace t3; 7 cleo link t2 t6; 8 cleo correct-name; 9 ada separate; 10 dan label t3; 11 cleo link t1 t1; 12 ada edit t6 30; 13 cleo delete-folder office/; 14 dan expire office siblings; 15 ben create shop/a/N15.md; 16 dan move-bucket office/ shop/; 17 cleo undo 13 crash=4; 18 ada move-to-same t2 shop/a/N15.md; 19 dan separate ada; 20 cleo undelete t3; 21 cleo edit t4; 22 ben separate; 23 ada mention t2 Bert; 24 cleo link t3 t1; 25 ada edit t4 12; 26 cleo move-to-team t4; 27 cleo correct-name; 28 ada move t4 office/N4.md; 29 cleo mention t3 Bert; 30 cleo move t6 office/N4.md; 31 dan mention t2 Bert; 32 ben export-folder office; 33 cleo back-up; 34 ada restore 33; 35 ada create office/N35.md; 36 ben edit t4 12; 37 dan rename-column; 38 cleo label t1; 39 ben rename-column; 40 dan collect',
    },
  },
  'stocktaking-at-reused-title': {
    description:
      'Three versions of a row, one of them a stocktaking and each with all additions, can stay a conflict if the row reused a title, and only two had seen a late edit bring back the earlier row.',
  },
  'many-moved-siblings': {
    description: 'More than five versions that are moved before they have merged can stay a conflict at the new key.',
  },
  'undelete-to-numbered-key': {
    description:
      'A record with several last versions that is undeleted to a numbered key can conflict with a concurrent change.',
  },
  'sibling-without-birth': {
    description:
      'A record without a birth that was never moved or undeleted stays a sibling of a record that it meets at its key.',
  },
  'unproven-edit-beside-deletion': {
    description:
      'An edit whose merge had no proof counts as a new edit, so a deletion that had seen it at the old key and arrives later ends as a conflict.',
  },
  'expiry-at-reused-title': {
    description:
      'An edit made apart from a record’s expiry ends as a conflict with a deletion if the record’s title was reused and its folder was moved.',
  },
};

const WRONG_FOLDERS: Limits = {
  'inherited-rank': {
    description:
      'A move inherits the rank of the earlier records at its old key, so a folder that is moved twice, through a key that a renamed record once had, can beat a note’s own move and leave the note with `otherTitle`.',
    replay: {
      law: 'place',
      seed: 1,
      steps:
        '4 ada create shop/N4.md; 5 ada move t4 shop/b/N7.md; 6 ada move t4 shop/N6.md; 7 ada create shop/a/N7.md; 8 ben separate; 9 ada move-folder shop/a/ shop/b/; 10 ada move-folder shop/b/ shop/c/; 11 ben move t7 office/N11.md',
    },
  },
  'rival-joins-folder': {
    description:
      'Rival moves can split a folder if one of them joined it with another folder that then moved on twice.',
  },
  'rival-undone': { description: 'Rival moves can split a folder if one of them is undone apart.' },
  'move-while-following': {
    description:
      'The move of a folder whose keys are still following an earlier move can split it, if that job is done or another folder has moved since.',
  },
  'twins-deleted-together': {
    description:
      'Two records that were created apart at one key share a stay if one deletion covers both and they return from the Trash, so they can follow each other’s moves, and `keep-both` copies one without its ids.',
  },
  'twins-in-moved-folder': {
    description:
      'Records that are created apart at one key of a moved folder can stay in the old folder, as a visible conflict, if only some of their writers had seen the move.',
    replay: {
      law: 'folders',
      seed: 1,
      steps:
        '4 ada create shop/a/N4.md; 5 ben separate; 6 ada move-folder shop/a/ shop/b/; 7 ada create shop/a/N7.md; 8 ben create-at-same shop/a/N7.md',
    },
  },
  'undo-below-moved-parent': { description: 'Undoing a folder’s move can split it if its new parent is moved apart.' },
  'undelete-follows-winner': {
    description: 'An undeleted record follows its folder’s winning move, even one that never saw the record.',
  },
  'key-taken-and-left': {
    description:
      'A record can part from its folder if another record took and left its key, apart, and the record is renamed, or the key’s history is dropped, before it has followed.',
  },
  'import-into-old-folder': {
    description: 'An import can revive a deleted row where it was deleted, although its folder has moved.',
  },
};

const REPLACED_RECORDS: Limits = {
  'unfinished-rival-and-wrong-clock': {
    description:
      'A record stays at two keys if one of two rival moves is half done while a member, whose clock is over 30 days ahead, settles their log.',
  },
  'inherited-arrival': {
    description:
      'A version can follow another record as a conflict, if that record had left the same key and the version has replaced only some of its departures.',
    doublingSeed: 1_457,
  },
  'erased-and-undone-twice': {
    description:
      'A record is at two keys if two people, apart, each move it to another team, erase it and undo that, and another record has taken its key for one of them.',
    replay: {
      law: 'once',
      seed: 635,
      steps:
        '1 cleo create shop/N1.json; 7 eve separate dan; 12 cleo move-and-erase t1; 17 cleo reuse-title shop/N1.json; 26 dan take t1; 30 cleo undo 12; 32 dan move-and-erase t1; 37 dan undo 32',
    },
  },
  'link-stays-with-successor': {
    description: 'A link can stay with the record that replaced its target, although the target was undeleted.',
  },
  'twice-in-trash': {
    description:
      'The Trash can list a record twice if it was replaced, undeleted into its moved folder, and replaced again.',
  },
  'retried-creation-doubled': {
    description:
      'A record without a birth can appear twice if two members stored its creation, and one moved it before they met.',
  },
  'doubled-without-birth': {
    description:
      'A record without a birth can appear twice if it is renamed while, apart, it is deleted, another record takes and leaves its key, and it is undeleted.',
    replay: {
      law: 'once',
      seed: 1,
      steps:
        '1 ada create shop/N1.md; 4 ada create shop/N4.md; 5 ben separate; 6 ben move t1 shop/N6.md; 7 ada delete t1; 8 ada move t4 shop/N1.md; 9 ada move t4 shop/N9.md; 10 ada undelete t1',
    },
  },
};

const MISSING_COLUMNS: Limits = {
  'choice-renamed-during-move': {
    description:
      'If a device is cut off in the middle of a bucket’s move, and a teammate who knows that the move has begun renames a choice in the old bucket, the moved records hold the new name, but the target offers only the old one.',
  },
  'late-row-without-columns': {
    description:
      'A row that is created apart from its bucket’s move stays behind with its values, but the destination keeps the columns, if the destination is deleted as a folder before the devices meet.',
  },
};

export const KNOWN_LIMITS: Limits = {
  ...NEEDLESS_CONFLICTS,
  ...WRONG_FOLDERS,
  ...REPLACED_RECORDS,
  ...MISSING_COLUMNS,
};
