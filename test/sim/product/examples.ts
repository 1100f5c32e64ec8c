/** Lists of steps that show the outcome of an operation. They run with seed 1. */
export const EXAMPLES: Readonly<Record<string, string>> = {
  'a save in a mirror that replaces a teammate’s token is a conflict':
    '4 ada create shop/N4.md; 5 ada create shop/N5.json; 6 ben mirror shop; 7 ada edit t4; 8 ada edit t5; 14 ben save-in-mirror t4; 15 ben save-in-mirror t5; 16 ada resolve t4',
  'a save in a mirror that keeps two new lines may replace a third':
    '4 ada create shop/N4.md; 6 ben mirror shop; 7 ada edit t4; 8 ada edit t4; 9 ada edit t4; 14 ben save-in-mirror t4; 15 ben save-in-mirror t4',
  'a deleted folder pauses its mirror, and its picture moves to a note elsewhere':
    '4 ada create shop/N4.md; 5 ada attach t4; 6 ada create office/N6.md; 7 ada link t6 t5; 8 ben mirror shop; 9 ada delete-folder shop/ crash=2',
  'the undo of a folder’s deletion takes its picture back, and resumes its mirror':
    '4 ada create shop/N4.md; 5 ada attach t4; 6 ada create office/N6.md; 7 ada link t6 t5; 8 ben mirror shop; 9 ada delete-folder shop/; 10 ada undo 9',
  'a note takes the picture that only it shows, which returns with an edit made apart':
    '4 ada create shop/N4.md; 5 ada attach t4; 6 ada attach t4; 7 ada create office/N7.md; 8 ada link t7 t6; 9 ada delete-with-pictures t4; 10 ben undelete t4; 11 ben separate; 12 ada delete-with-pictures t4; 13 ben edit t4',
  'an edit during catching up follows a move':
    '4 ada create shop/N4.md; 5 ben separate; 6 ada move t4 shop/A.md; 7 ben catch-up t4 edit 2',
  'a rename during catching up keeps the edit that arrives':
    '4 ada create shop/N4.md; 5 ben separate; 6 ada edit t4; 7 ben catch-up t4 rename 1',
  'a deletion during catching up spares the edit that arrives':
    '4 ada create shop/N4.md; 5 ben separate; 6 ada edit t4; 7 ben catch-up t4 delete 1',
  'after a month apart, an edit follows a move and a deletion holds':
    '4 ada create shop/N4.md; 5 ada create shop/N5.md; 6 ben separate; 7 ada move t4 shop/A.md; 8 ada delete t5; 9 ada month-apart; 10 ben edit t4',
  'edits that are taken back stay so after a move':
    '4 ada create shop/N4.md; 5 ada edit t4; 6 ada create shop/N6.json; 7 ada edit t6; 12 ada edit t4; 13 ben separate; 14 ben take-back t4; 15 ben take-back t6; 16 ada move-bucket shop/ yard/',
  'a reply made apart reopens a thread that was resolved after a move':
    '4 ada create shop/N4.md; 5 ada comment t4; 6 ben separate; 7 ada heal; 8 ben separate; 9 ben reply 5; 10 ada move t4 shop/A.md; 11 ada resolve-thread 5; 12 ada heal; 13 cleo delete-comment 5; 14 cleo resolve-thread 9',
  'additions to an empty cell and to a filled one all stay, also after a move':
    '4 ada create shop/N4.json; 5 ada add-to-cell t4 crew; 6 ben separate; 7 ada add-to-cell t4 crew; 8 ada add-to-cell t4 photos; 9 ben add-to-cell t4 crew; 10 ben add-to-cell t4 photos; 11 ada move t4 yard/A.json',
  'a taking applies to a stocktaking of the moved row':
    '4 ada create shop/N4.json; 5 ben separate; 6 ada move t4 shop/A.json; 7 ada stocktake t4; 8 ben take t4',
  'the undo of a filled column finds a moved row, and keeps its edit':
    '4 ada create shop/N4.json; 5 ada create shop/N5.json; 6 ada fill-column shop/ crash=1; 7 ben edit t4; 8 ben move t4 shop/A.json; 9 ada undo-fill 6',
  'a script that is apart links a moved row by its title':
    '4 ada create shop/N4.json; 5 ada create shop/N5.json; 6 ada move t5 shop/A.json; 7 ben separate; 8 ben patch-by-label t4 t5; 9 ada take t4',
  'edits and takings made apart leave a dispute as it is':
    '4 ada create shop/N4.json; 5 ben separate; 6 ada quote t4; 7 ben quote t4; 8 ada heal; 9 ben separate; 10 ada edit-in-conflict t4; 11 ben edit-in-conflict t4; 12 ben take-in-conflict t4; 13 ada heal; 14 cleo take-in-conflict t4; 15 cleo edit-in-conflict t4; 16 ada resolve t4',
  'edits of a disputed row follow its move and its resolution':
    '4 ada create shop/N4.json; 5 ben separate; 6 ada quote t4; 7 ben quote t4; 8 ada heal; 9 ben separate; 10 ada move t4 shop/A.json; 11 ben edit-in-conflict t4; 12 ben take-in-conflict t4; 13 ada resolve t4',
  'the undo of a merge restores a dispute, also after a move':
    '4 ada create shop/N4.json; 5 ben separate; 6 ada quote t4; 7 ben quote t4; 8 ada heal; 9 cleo take-in-conflict t4; 10 cleo merge-and-undo t4; 11 ada move t4 shop/A.json; 12 ben merge-and-undo t4; 13 ben edit-in-conflict t4; 14 ada resolve t4',
  'typing in a disputed note crosses its resolution':
    '4 ada create shop/N4.md; 5 ben separate; 6 ada edit t4; 13 ben edit t4; 14 ada heal; 15 ada type-in-conflict t4; 16 cleo type-in-conflict t4; 17 ben separate; 18 ben type-in-conflict t4; 19 cleo resolve t4',
  'typing keeps restored versions apart, and follows a move':
    '4 ada create shop/N4.md; 5 ben separate; 6 ada edit t4; 13 ben edit t4; 14 ada heal; 15 cleo merge-and-undo t4; 16 ada type-in-conflict t4; 17 ben separate; 18 ben type-in-conflict t4; 19 ada move t4 shop/A.md',
  'the undo of keeping both restores the conflict':
    '4 ada create shop/N4.md; 5 ben separate; 6 ada create shop/X.json; 7 ben create-at-same shop/X.json; 8 ben comment t7; 9 ben label t7; 10 ada heal; 11 ada keep-both-and-undo t6; 12 ben keep-both t7',
  'a duplicate and its undo leave the original as it is':
    '4 ada create shop/N4.json; 5 ada create shop/N5.md; 6 ada link t5 t4; 7 ben label t4; 8 ben take t4; 9 ben comment t4; 10 ada duplicate-and-undo shop; 11 ben take t4',
  'a move to another team erases a note with its picture, and an undo returns a row':
    '4 ada create shop/N4.md; 5 ada attach t4; 6 ben edit t4; 7 ada move t4 shop/A.md; 8 ada move-and-erase t4; 9 ben create shop/N9.json; 10 ben take t9; 11 ben move-and-erase t9 crash=2; 12 ben undo 11',
  'deleted rows return with an undo': '4 ada create shop/N4.json; 5 ada delete-rows shop/; 6 ada undo 5',
  'a stopped job reports what it has changed':
    '4 ada create shop/a/N4.md; 5 ada create shop/a/N5.md; 6 ada link t4 t5; 7 ada stop-move shop/a/ shop/b/ 2; 8 ada stop-deletion shop/ 1',
  'an imported export leaves a renamed row alone':
    '4 ada create shop/N4.json; 5 ada export-folder shop; 6 ada move t4 shop/A.json; 7 ada edit t4; 8 ada import-export 5',
  'an edited sheet keeps what others have done since its export':
    '4 ada create shop/N4.json; 5 ada take t4; 6 ada export-sheet t4; 7 ben edit t4; 8 ben take t4; 9 ben edit t4; 10 ben move t4 shop/A.json; 11 ben take t4; 12 ada separate; 13 ada month-apart; 14 ada heal; 15 ben import-edited-sheet 6',
  'keeping both gives two notes with one title a key each':
    '4 ada create shop/N4.md; 5 ben separate; 6 ada create shop/X.md; 7 ben create-at-same shop/X.md; 8 ada heal; 9 ada keep-both t6',
  'rows that were both kept follow their folder, and return from the Trash':
    '4 ada create shop/N4.md; 5 ben separate; 6 ada create shop/a/X.json; 7 ben create-at-same shop/a/X.json; 8 ben link t4 t7; 9 ben comment t7; 11 ben label t7; 12 ben take t7; 13 ben edit t7; 14 ada heal; 15 ada keep-both t6; 16 ben separate; 17 ada move-folder shop/a/ shop/b/; 18 ben edit t7; 19 ben edit t6; 20 ada heal; 21 ada delete t7; 22 ada delete t6; 23 ben undelete t7; 24 ben undelete t6',
  'keeping one replaces the other note':
    '4 ada create shop/N4.md; 5 ben separate; 6 ada create shop/X.md; 7 ben create-at-same shop/X.md; 8 ada heal; 9 ada keep-one t7',
  'an edit follows the move of a removed device to a new one':
    '4 ada create shop/N4.md; 5 ben separate; 6 cleo move t4 shop/A.md; 7 ben edit t4; 8 ada join; 9 cleo remove-device; 10 dan edit t4',
  'a large file outlives the history of its former key':
    '4 ada upload shop/a/N4.png; 5 ben separate; 6 ada delete t4; 7 ben move t4 shop/A.png; 8 ada empty-trash; 9 ada collect',
  'an import is undone after its device was encrypted, and has crashed':
    '4 ada create shop/N4.json; 5 ada import-by-title t4; 6 ada convert; 7 ada crash; 8 ada start; 9 ada undo 5; 10 ada convert; 11 ben edit t4',
  'a row is imported by title and as new, despite crashes':
    '4 ada create shop/N4.json; 5 ada import-by-title t4 crash=1; 6 ben import-as-new t4 crash=1; 7 ben undo 6; 8 ada undo 5',
  'a sheet renames a row despite a crash, and a link and a late edit follow':
    '4 ada create shop/N4.json; 5 ada create shop/N5.md; 6 ada link t5 t4; 7 ben separate; 8 ada rename-by-sheet t4 crash=1; 9 ben edit t4; 10 ada heal; 11 ada undo 8',
};
