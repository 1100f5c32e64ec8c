/** Lists of steps that once failed, or that few seeds draw. The seed decides the team's size and the members' randomness. */
export const REGRESSIONS: readonly (readonly [rule: string, seed: number, steps: string])[] = [
  [
    'a row that is undeleted after another has left its key counts each movement once, beside a late deletion',
    520153,
    '2 cleo create office/a/N2.json; 3 ada create office/a/N3.json; 8 ada take t2; 11 ben separate; 12 ada delete t2; 14 ben delete t2; 16 ben move t3 office/a/N2.json; 17 ben undo 16; 19 ben undelete t2; 20 ben heal',
  ],
  [
    'a row that is undeleted after another has left its key counts each movement once, beside a late addition',
    520153,
    '2 cleo create office/a/N2.json; 3 ada create office/a/N3.json; 8 ada take t2; 11 ben separate; 12 ada take t2; 14 ben delete t2; 16 ben move t3 office/a/N2.json; 17 ben undo 16; 19 ben undelete t2; 20 ben heal',
  ],
  [
    'mentions, read marks and assignments follow a name that is corrected apart',
    1,
    '1 ada create shop/N1.json; 5 ada assign t1 Bert; 6 ada separate; 7 ben comment t1; 8 ben correct-name; 9 ada mention t1 Bert; 10 ben move t1 shop/N10.json; 11 ada heal; 12 ben read 9; 13 cleo correct-name; 14 ada comment t1',
  ],
  [
    'an emptied Trash erases read and late comments, and words work once without the founder',
    1,
    '1 ada create shop/N1.md; 5 ada mention t1 Bert; 6 ada print-words; 7 ben read 5; 8 ada separate; 9 ben recover 6; 10 ada comment t1; 11 ben delete t1; 12 ben empty-trash; 13 ada heal; 14 ben demote; 15 cleo recover 6',
  ],
  [
    'a stocktaking and an edit merge during a later step, once a move has ended their conflict with a deletion',
    1,
    '4 cleo create office/N4.json; 5 ada separate; 6 ada delete t4; 7 cleo separate; 8 cleo stocktake t4; 9 ben edit t4; 10 ada heal; 11 ben move t4 shop/N4.json; 12 ada duplicate-and-undo shop',
  ],
  [
    'an expired version keeps its count in a conflict with a late stocktaking',
    530103,
    '12 cleo create office/N12.json; 13 eve separate eve; 15 eve stocktake t12; 16 ben edit t12; 20 ada expire office; 30 eve edit t12',
  ],
  [
    'the label of an expired note does not pass to a note that was created apart at its key',
    530031,
    '1 dan create shop/a/N1.json; 2 eve create shop/a/N2.md; 3 ben create shop/N3.json; 4 cleo create office/a/N4.json; 5 ben rename-folder shop; 6 ada edit t2; 7 ada move t1 shop/a/N7.json; 8 dan back-up; 9 ada edit-if-unchanged t1; 10 ada export-folder office; 11 eve take t4; 12 eve take t1; 13 cleo import-export 10 crash=2; 14 eve separate eve; 15 eve comment t3; 16 dan move-to-team t4; 17 ada bring-back 8; 18 ada label t2; 19 eve attach t2; 20 ben mirror shop; 21 cleo move t2 shop/a/N21.md; 22 eve edit-body t4; 23 cleo expire shop; 24 dan create office/N24.md; 25 eve create-at-same shop/a/N21.md; 26 ben create-at-same shop/a/N21.md; 27 ben save-in-mirror t26; 28 ada attach t26; 29 dan separate cleo; 30 cleo expire shop; 31 dan separate ada; 32 ben mention t28 Anna; 33 ada separate; 34 dan mention t24 Anna; 35 ben comment t26; 36 ben move-to-team t26',
  ],
  [
    'a late row follows its folder',
    1,
    '1 ada create shop/N1.md; 5 ben separate; 6 ada move-bucket shop/ yard/; 7 ben create shop/N7.json',
  ],
  [
    'a deletion beats the move of its folder',
    8,
    '4 cleo create office/a/N4.md; 9 ben separate; 12 ada move-folder office/a/ shop/b/; 16 ben delete-folder office/a/',
  ],
  [
    'rival moves leave one folder',
    1,
    '1 ada create shop/N1.md; 2 ada create shop/N2.md; 3 ada create shop/N3.json; 4 ada create shop/N4.md; 5 ben separate; 6 ada move-bucket shop/ yard/; 7 ben move-bucket shop/ attic/',
  ],
  [
    'a taking stays with the deleted row',
    1,
    '1 ada create shop/N1.json; 5 ben separate; 6 ada replace t1; 7 ben take t1',
  ],
  [
    'a backup brings a renamed note back once',
    1,
    '1 ada create shop/N1.md; 5 ada back-up; 6 ada move t1 shop/N6.md; 7 ada bring-back 5',
  ],
  [
    'a repeated import finds its moved row',
    1,
    '19 ben import shop/a/N19.json; 23 cleo move-bucket shop/ attic/; 29 ada import-again 19',
  ],
  [
    'a late edit of a departed row stays out of its successor',
    12,
    '3 cleo create office/a/N3.json; 4 ada create shop/N4.json; 6 cleo separate; 7 cleo move-to-team t4; 11 cleo reuse-title shop/N4.json; 15 ada edit t4',
  ],
  [
    'a late stocktaking follows a move',
    41,
    '1 cleo create office/N1.json; 9 ada go-back office 1; 17 ada back-up; 20 ada take t1; 22 cleo separate; 23 ben bring-back 17; 27 cleo move t1 office/N4.json',
  ],
  [
    'a revived row joins its moved copy',
    49,
    '1 ada create shop/a/N1.json; 6 ben back-up; 14 ben separate; 25 cleo move-bucket shop/ office/; 28 ben replace t1; 30 cleo take t1; 36 ben bring-back 6',
  ],
  [
    'a deletion beats rival moves of its folder',
    53,
    '2 cleo create shop/N2.json; 5 cleo separate ada; 8 ben move-folder shop/ yard/a/; 12 cleo take t2; 18 ada move-folder shop/ attic/b/; 19 cleo delete-folder attic/b/',
  ],
  [
    'a deletion counts after its successor has moved too',
    60,
    '3 ada create shop/a/N3.md; 23 ben separate; 33 cleo move-folder shop/a/ shop/c/; 34 ben replace t3; 37 ben move-folder shop/a/ shop/c/',
  ],
  [
    'a label finds a row that is restored after collection',
    33,
    '2 ben create office/a/N2.json; 13 ada back-up; 14 ada move-folder office/a/ yard/c/; 19 ben label t2; 28 ada delete-folder yard/c/; 34 ada collect; 35 cleo bring-back 13',
  ],
  [
    'a late edit stays out of the note that took its title',
    181,
    '4 cleo create office/N4.md; 7 ben separate; 15 ben replace t4; 17 ada attach t4',
  ],
  [
    'a restored count survives a concurrent edit',
    96,
    '2 ben create office/N2.json; 15 cleo back-up; 16 cleo take t2; 17 ben separate cleo; 19 ada bring-back 15; 34 cleo edit t2',
  ],
  [
    'a move keeps the takings of a deleted sibling',
    161,
    '1 ada create office/N1.json; 7 ben separate; 9 ada take t1; 11 cleo delete-folder office/; 18 ben move-bucket office/ shop/; 29 ben take t1; 32 ada heal; 36 ben move-bucket shop/ yard/',
  ],
  [
    'a deletion counts after its successor was renamed',
    185,
    '1 cleo create office/a/N1.md; 7 cleo separate; 11 ada replace t1; 14 ada move t11 office/a/N14.md; 16 cleo move-folder office/a/ office/b/',
  ],
  [
    'a backup keeps two notes at one key',
    45,
    '3 ada create shop/a/N3.md; 5 ada back-up; 10 ben separate; 19 ben replace t3; 20 ada move-folder shop/a/ office/a/; 21 ada edit t3; 24 ada undo 20',
  ],
  [
    'a backup keeps the takings of a row in conflict',
    1,
    '1 ada create shop/N1.json; 5 ben separate; 6 ben take t1; 7 ben edit t1; 8 ada take t1; 14 ada edit t1',
  ],
  [
    'an undone move takes new columns back',
    97,
    '1 ben create shop/N1.json; 27 ben move-folder shop/ yard/c/; 30 cleo add-column t1; 33 ben undo 27',
  ],
  [
    'an undone move leaves the columns that other rows use',
    132,
    '4 ada create shop/N4.json; 20 ada move t4 office/a/N4.json; 24 ben import office/N24; 28 ada undo 20',
  ],
  [
    'a column follows an interrupted move',
    92,
    '3 ada create office/a/N3.json; 13 ada move-bucket office/ yard/ crash-alone=3; 17 ben add-column t3',
  ],
  [
    'columns follow the winner of rival moves',
    156,
    '1 ada create shop/N1.md; 2 cleo create shop/N2.json; 5 ben link t1 t1; 6 ben separate ada; 7 ben link t1 t1; 8 ada separate; 10 ben add-column t2; 11 cleo rename-folder shop; 14 ada move-bucket shop/ office/; 29 ben new-folder attic; 30 cleo create shop/a/N30.md; 32 cleo edit t2; 35 cleo crash; 38 ben move-bucket shop/ attic/',
  ],
  ['an isolated device issues the first label', 18, '2 cleo create office/a/N2.md; 5 ben separate; 8 ben label t2'],
  [
    'a later backup undoes a move to another team',
    70,
    '2 cleo create shop/a/N2.md; 19 ada move-to-team t2; 21 ben back-up; 26 ada undo 19',
  ],
  [
    'a late edit stays out of a record that moved with its own',
    175,
    '4 ben create office/N4.md; 5 ben mirror office; 6 dan delete t4; 7 cleo separate eve; 8 dan undelete t4; 11 cleo reuse-title office/N4.md; 13 cleo separate ada; 15 ben separate; 18 ada move-folder office/ attic/a/; 23 dan delete t4; 25 ben save-in-mirror t4',
  ],
  [
    'a deletion spares the edit that a rival move took to the same key',
    202,
    '4 cleo create office/N4.json; 6 ben separate; 7 ada move t4 shop/N4.json; 8 ada undo 7; 9 ben edit t4; 10 dan mirror office; 11 ada back-up; 12 ada move-bucket office/ attic/ crash=3; 13 ben move-bucket office/ attic/; 14 dan delete t4; 15 ben heal',
  ],
  [
    'an undelete keeps a late edit out of the Trash',
    337,
    '4 ben create shop/a/N4.md; 5 cleo separate ben; 6 ada edit t4; 7 ben delete t4; 9 cleo separate; 12 ben reuse-title shop/a/N4.md; 15 cleo undelete t4',
  ],
  [
    'the Trash has two late edits of a replaced record',
    369,
    '1 cleo create office/N1.md; 15 ben separate ben; 17 cleo attach t1; 19 ada separate; 21 ben replace t1; 25 cleo attach t1; 26 cleo separate ben; 27 ada move t17 office/N27.png',
  ],
  [
    'a move beats a deletion after rival moves of the folder',
    337,
    '12 ben reuse-title shop/a/N4.md; 17 ada move-bucket shop/ office/; 22 cleo move-bucket office/ attic/ crash-alone=1; 26 ben move-bucket office/ yard/; 30 ben delete t12; 32 cleo move t12 office/a/N32.md',
  ],
  [
    'a working copy stays private while its departure is a conflict',
    376,
    '3 cleo create shop/a/N3.md; 10 ada separate; 14 cleo edit t3; 24 ada open-file t3; 30 ada move-to-team t3; 38 ben heal; 40 ada save-file 24',
  ],
  [
    'a move to the place of an undone folder move beats a deletion',
    378,
    '2 ben create shop/N2.md; 11 ben attach t2; 12 cleo move-folder shop/ office/b/ crash-alone=1; 14 cleo undo 12; 23 dan move t11 office/b/N11.png; 36 cleo delete-folder shop/',
  ],
  [
    'an undo apart keeps the taking of a replaced record',
    406,
    '1 dan create shop/N1.json; 6 cleo separate; 8 cleo delete-folder shop/; 11 ben take t1; 14 ada replace t1; 18 cleo undo 8; 30 cleo move-bucket shop/ attic/; 34 ada heal; 35 cleo edit t1',
  ],
  [
    'a move that beats a deletion keeps the taking before it',
    476,
    '4 ben create shop/a/N4.json; 5 ben separate; 15 ada take t4; 16 ben move t4 shop/a/N16.json; 25 ada delete t4; 26 cleo heal; 28 cleo take t4',
  ],
  [
    'a conflict shows the count with and without a stocktaking',
    460,
    '2 cleo create shop/N2.json; 7 ben back-up; 11 cleo edit t2; 15 cleo back-up; 19 ben bring-back 7; 20 ben separate; 21 ben bring-back 15; 34 cleo take t2; 35 cleo bring-back 15; 39 cleo edit t2',
  ],
  [
    'a deletion that resolves a conflict beats the move of its folder',
    191,
    '1 ada create shop/a/N1.md; 12 eve open-file t1; 13 dan delete-folder shop/a/; 15 eve save-file 12; 17 ada separate; 19 ada move-folder shop/ office/c/; 21 ben delete t1',
  ],
  [
    'a change that was taken back stays out of a rival copy',
    247,
    '3 cleo create office/a/N3.md; 4 ada create office/a/N4.md; 6 cleo separate; 7 dan edit t4; 8 ben delete t3; 10 eve separate ada; 15 cleo move-folder office/a/ office/c/; 19 eve move t4 office/a/N3.md; 20 cleo back-up; 29 ben restore 20; 39 dan bring-back 20',
  ],
  [
    'a deletion beats a folder that moves away and back',
    377,
    '2 cleo create shop/a/N2.json; 14 cleo move-folder shop/a/ office/b/; 16 cleo separate; 25 ada move-folder office/b/ office/c/; 27 ada move-folder office/c/ office/b/; 30 cleo delete t2',
  ],
  [
    'a departure from a key that its record has returned to beats a move',
    479,
    '22 dan new-folder shop; 27 ada separate cleo; 28 ben move-folder shop/ attic/c/; 30 cleo move t22 office/a/N22.json; 36 ben undo 28; 40 dan move-to-team t22',
  ],
  [
    'going back replaces a late edit in the Trash',
    106,
    '4 ada create shop/N4.md; 8 dan separate; 10 dan edit t4; 11 ben replace t4; 12 dan heal; 17 cleo go-back shop 8',
  ],
  [
    'a restored copy of a replaced version leaves it in the history',
    276,
    '8 ben separate; 37 cleo create shop/N37.md; 38 cleo back-up; 39 cleo edit t37; 40 ben restore 38',
  ],
  [
    'a restored label follows a rival copy to the winner',
    204,
    '11 cleo create shop/N11.md; 14 ben separate; 24 ben move t11 shop/N24.md; 25 ben label t11; 31 ben back-up; 34 ada move t11 shop/N34.md; 40 ada move t11 shop/N40.md',
  ],
  [
    'two records at one key are brought back without a conflict',
    167,
    '1 ada create shop/N1.md; 3 eve create shop/a/N3.md; 7 dan edit t1; 8 eve delete t3; 11 dan undelete t3; 13 dan delete t3; 14 cleo undelete t3; 15 cleo separate; 16 dan delete t3; 19 dan move t1 office/a/N1.md; 20 ada separate ben; 21 ada edit t1; 25 cleo back-up; 26 dan move t1 shop/a/N3.md; 27 ada heal; 31 cleo restore 25; 35 cleo replace t1; 37 eve bring-back 25',
  ],
  [
    'a folder that was made offline can be moved',
    322,
    '1 ada create shop/N1.md; 5 ada separate; 6 ada move-folder shop/ yard/c/; 7 ada move-folder yard/c/ yard/a/',
  ],
  ['a team without columns exports while apart', 223, '1 dan create shop/N1.md; 5 dan separate ben; 6 ben export'],
  ['a backup just after the first label is complete', 79, '1 dan create office/N1.md; 5 eve label t1; 6 ada back-up'],
  [
    'the Trash is emptied offline after a former key was collected',
    226,
    '1 dan create office/N1.md; 5 dan move t1 office/N5.md; 6 ada collect; 7 dan separate; 8 dan delete t1; 9 dan empty-trash',
  ],
  [
    'a mirror that follows its bucket removes the file of a deleted note',
    1,
    '1 ada create shop/N1.md; 2 ada create shop/N2.md; 5 ben mirror shop; 6 ben separate; 7 ada delete t1; 8 ada move-bucket shop/ yard/',
  ],
  [
    'a forwarded key does not take along the deletion of a rival copy at its key',
    12,
    '1 ada create office/a/N1.json; 3 cleo create office/a/N3.json; 7 ben separate; 13 cleo move-bucket office/ attic/; 18 ben move-bucket office/ yard/; 19 ada move-bucket attic/ yard/; 21 cleo delete t3; 24 ada undo 19',
  ],
  [
    'a forwarded key does not replace the deletion of a rival copy',
    21,
    '2 ben create shop/a/N2.md; 8 ben separate; 9 ben empty-trash; 14 ada move-bucket shop/ attic/; 15 ben move-bucket shop/ office/; 17 cleo separate; 22 ben undo 15; 31 cleo delete t2; 32 ada delete t2; 36 ben back-up; 40 cleo separate',
  ],
  [
    'a key that is forwarded to its former key does not replace its late deletion',
    1,
    '1 ada create shop/N1.md; 2 ada create attic/N2.md; 5 ben separate; 6 cleo separate; 7 ada move-bucket shop/ attic/; 8 ben move-bucket attic/ shop/; 9 cleo delete t1',
  ],
  [
    'the undo of an earlier move of a bucket takes back only its own keys',
    25,
    '3 ada create office/N3.json; 14 ada move-bucket office/ attic/; 18 cleo move-bucket attic/ yard/; 35 cleo move-bucket yard/ office/; 36 ben create office/N36.json; 37 ben move-bucket office/ attic/; 40 ada undo 14',
  ],
  [
    'the undo of a move keeps the columns that another move has brought apart',
    14,
    '3 ben create office/N3.json; 5 ben move-bucket office/ yard/; 9 ada separate; 10 cleo move-bucket yard/ attic/; 12 ada move t3 attic/N8.json; 22 ada undo 12',
  ],
  [
    'a conditional edit keeps a concurrent taking and follows a move',
    1,
    '1 ada create shop/N1.json; 5 ben separate; 6 ben take t1; 7 ada edit-if-unchanged t1; 8 ada move t1 shop/N8.json; 9 ada heal; 10 ben edit-if-unchanged t1',
  ],
  [
    'the deletion of a copy beats the losing rival copy after the Trash is emptied',
    21,
    '4 ben create shop/N4.json; 8 ben separate; 13 ada move-bucket shop/ attic/; 14 ben move-bucket shop/ office/; 26 ada move t4 attic/N26.json; 31 ada delete t4; 36 ada empty-trash',
  ],
  [
    'the deletion of a copy beats the winning rival copy after the Trash is emptied',
    21,
    '4 ben create shop/N4.json; 8 ben separate; 13 ada move-bucket shop/ attic/; 14 ben move-bucket shop/ office/; 15 ben move-bucket office/ yard/; 31 ada delete t4; 36 ada empty-trash',
  ],
  [
    'an edit of a rival copy survives a deletion and the emptying of the Trash',
    21,
    '4 ben create shop/N4.md; 8 ben separate; 13 ada move-bucket shop/ attic/; 14 ben move-bucket shop/ office/; 15 ben edit t4; 16 ben move-bucket office/ yard/; 31 ada delete t4; 36 ada empty-trash',
  ],
  [
    'a move to another team beats rival copies that have met at one key',
    14,
    '2 dan create office/N2.json; 5 ben move-bucket office/ yard/; 7 ben separate; 9 ada separate; 10 cleo move-bucket yard/ attic/; 17 cleo undo 10; 18 cleo separate; 19 ben move-bucket yard/ office/; 21 ada move-to-team t2; 30 cleo move-bucket yard/ office/; 32 ben separate; 33 dan separate ben',
  ],
  ['a backup brings the lww key back', 1, '5 ada put-lww; 6 ada back-up; 7 ada put-lww; 8 ada bring-back 6'],
  [
    'a rival copy that has met the winner at one key takes no edit from it',
    386,
    '4 dan create office/N4.json; 5 ben edit t4; 7 cleo move-bucket office/ yard/; 8 ada go-back yard 7; 10 cleo mirror yard; 13 dan separate dan; 14 ada edit t4; 15 ada move t4 yard/a/N4.json; 16 cleo save-in-mirror t4; 17 dan edit t4; 18 dan edit t4; 21 cleo save-in-mirror t4; 22 dan mirror yard; 24 cleo separate; 27 ada edit t4; 28 cleo take t4; 29 ben move-bucket yard/ office/ crash=2; 30 dan move-bucket yard/ office/ crash=4; 31 dan edit t4; 32 ben take t4; 33 ben take t4; 34 dan edit t4; 35 ada move-bucket office/ shop/; 36 cleo back-up; 38 dan restore 36',
  ],
  [
    'rival renames leave one choice, also after a crash',
    1,
    '1 ada create shop/N1.json; 2 ada create shop/N2.json; 5 ada choose t1 a; 6 ben separate; 7 ada rename-choice shop a crash=2; 8 ben choose t2 a; 9 ben rename-choice shop a; 10 ben rename-choice shop b undone',
  ],
  [
    'an edit and a taking survive an expiry without a conflict, also in a folder that moves',
    1,
    '1 ada create shop/N1.json; 2 ada create shop/N2.md; 3 ada create shop/N3.md; 5 ada label t1; 6 ben separate; 7 ada expire shop; 8 ben move-bucket shop/ yard/; 9 ben take t1; 10 ben edit t2; 11 ada heal; 12 cleo take t1; 13 cleo undelete t3',
  ],
  [
    'bodies and links of rows follow a move',
    1,
    '1 ada create shop/N1.json; 2 ada create office/N2.json; 5 ben separate; 6 ada edit-body t1; 7 ben edit-body t1; 8 ben link-row t1 t2; 9 ada move-bucket shop/ yard/; 10 ada move t2 office/N10.json',
  ],
  [
    'a late rename follows a row into another table',
    1,
    '1 ada create shop/N1.json; 5 ada choose t1 a; 6 ben separate; 7 ada move t1 office/N1.json; 8 ben rename-choice shop a',
  ],
  [
    'a version that only a late deletion has carried is no merge base',
    1,
    '4 ada create shop/a/N4.json; 12 cleo separate; 17 cleo move-folder shop/a/ shop/b/; 20 ben edit t4; 22 cleo edit t4; 23 ada separate; 35 ada edit t4; 37 ben delete t4',
  ],
  [
    'an undeleted record survives the deletion of its rival copy',
    1,
    '2 ada create office/N2.md; 9 ben move-bucket office/ yard/; 12 ada separate ben; 13 cleo move-bucket yard/ shop/; 16 ada expire yard; 17 ada separate; 18 ben undelete t2; 19 cleo separate ada; 21 ben move-bucket yard/ office/',
  ],
  [
    'an undo brings back what has expired after its move',
    1,
    '1 ada create shop/N1.json; 2 ada move t1 office/N1.json; 3 ada expire office; 4 ada undo 2',
  ],
  [
    'a conflict expires under a rule with siblings, and returns from the Trash',
    1,
    '1 ada create shop/N.md; 5 ben separate; 6 ada edit t1; 7 ben delete t1; 8 ada heal; 9 ada expire shop siblings; 10 ben undelete t1',
  ],
  [
    'a linked picture does not expire',
    1,
    '1 ada create shop/N1.md; 2 ada attach t1; 3 ada create office/N3.md; 4 ada link t3 t2; 5 ada expire shop',
  ],
  [
    'two notes that are moved to one key stay two',
    1,
    '4 ada create shop/N4.md; 5 ada create shop/N5.md; 6 ada back-up; 7 ben separate; 8 ada move t4 shop/X.md; 9 ben move t5 shop/X.md; 10 ada heal; 11 ada delete t5; 12 ada bring-back 6',
  ],
  [
    'the move of a note beats the move of its folder',
    1,
    '4 ada create shop/a/N4.md; 5 ben separate; 6 ben move t4 shop/done/N4.md; 7 ada move-folder shop/a/ shop/c/',
  ],
  [
    'a note that is renamed apart follows its folder',
    1,
    '3 ada create shop/a/N3.md; 4 ada create shop/a/N4.md; 5 ben separate; 6 ben move t4 shop/a/A.md; 7 ada move-folder shop/a/ shop/c/',
  ],
  [
    'a rewritten link revives no note',
    1,
    '4 ada create shop/N4.md; 5 ada create shop/N5.md; 6 ada link t5 t4; 7 ben separate; 8 ben delete t5; 9 ada move t4 shop/A.md',
  ],
  [
    'an undeleted note survives a deletion and rival moves of its folder',
    1,
    '4 ada create shop/a/N4.md; 6 ben separate; 7 ada delete t4; 8 ada undelete t4; 9 ben move-folder shop/a/ shop/b/; 10 ben delete t4; 11 ada move-folder shop/a/ shop/c/',
  ],
  [
    'an undo revives no deleted successor',
    70058,
    '4 cleo create shop/N4.json; 11 cleo delete-folder shop/; 32 cleo reuse-title shop/N4.json; 33 ben separate; 34 cleo undo 11; 40 ben delete t32',
  ],
  [
    'a restore beside a late edit revives no note that left the team',
    112,
    '4 ada create shop/N4.md; 5 cleo crash; 8 ben replace t4; 12 ada back-up; 13 cleo separate; 18 ben move-to-team t8; 20 cleo start; 21 cleo edit t4; 25 cleo restore 12',
  ],
  [
    'the move of a note beats the forwarding of its restored copy',
    247,
    '1 ada create shop/a/N1.md; 3 cleo create office/a/N3.md; 4 ada create office/a/N4.md; 15 cleo move-folder office/a/ office/c/ crash-alone=2; 16 cleo import shop/a/N16.md; 20 cleo back-up; 23 cleo move t16 office/a/N16.md; 26 ben move-folder shop/a/ shop/c/; 29 ben restore 20',
  ],
  [
    'a late link means the note that its writer saw',
    1,
    '4 ada create shop/N4.md; 5 ada create shop/N5.md; 6 ben separate; 7 ada move t4 shop/Old.md; 8 ada reuse-title shop/N4.md; 9 ben link t5 t4',
  ],
  [
    'a late link outlives the tombstone',
    1,
    '4 ada create shop/N4.md; 5 ada create shop/N5.md; 6 ben separate; 7 ada move t4 shop/Old.md; 9 ben link t5 t4; 10 ada collect',
  ],
  [
    'a repeated import finds its moved and undeleted note',
    488,
    '17 ben import attic/N17.md; 18 ben move-folder attic/ office/c/; 19 ben undo 17; 20 ada undelete t17; 27 ada import-again 17',
  ],
  [
    'the Trash lists a note whose title is reused',
    1,
    '4 ada create shop/N4.md; 5 ada delete t4; 6 ada reuse-title shop/N4.md',
  ],
  [
    'a note whose title is reused returns beside its successor',
    1,
    '4 ada create shop/N4.md; 5 ada delete t4; 6 ada reuse-title shop/N4.md; 7 ada undelete t4',
  ],
  [
    'emptying erases a note that left the team, although its title is reused',
    1,
    '4 ada create shop/N4.md; 5 ada move-to-team t4; 6 ada reuse-title shop/N4.md; 7 ada empty-trash',
  ],
  [
    'emptying erases the versions before rival moves',
    1,
    '4 ada create shop/N4.md; 5 ben separate; 6 ada move t4 shop/A.md; 7 ben move t4 shop/B.md; 8 ada heal; 9 ada delete t4; 10 ada empty-trash',
  ],
  [
    'the first comment of a team moves to another team',
    70189,
    '3 ada create shop/N3.md; 7 ben comment t3; 16 ada move-to-team t3',
  ],
  [
    'one move wins if two folders are moved into each other',
    1,
    '4 ada create shop/a/N4.md; 5 ada create shop/b/N5.md; 6 ben separate; 7 ada move-folder shop/a/ shop/b/a/; 8 ben move-folder shop/b/ shop/a/b/',
  ],
  [
    'three rival moves leave one folder',
    70029,
    '2 ada create shop/a/N2.json; 3 ada create shop/a/N3.json; 4 ada create shop/a/N4.md; 5 ada create shop/a/N5.md; 13 ada separate; 19 ada move-folder shop/ yard/a/; 26 ben separate; 38 cleo move-folder shop/a/ shop/b/; 40 ben move-bucket shop/ attic/',
  ],
  [
    'an undone move revives no row that left the team',
    70228,
    '4 ben create office/N4.json; 7 cleo separate ben; 8 cleo create shop/N8.json; 9 ada move t4 shop/N8.json; 12 cleo move-to-team t8; 13 ada undo 9; 18 ben move-to-team t4',
  ],
  [
    'a row that returns from another team survives a deletion made apart',
    70234,
    '1 cleo create shop/a/N1.json; 2 ben create shop/a/N2.json; 3 cleo create shop/a/N3.json; 4 dan create shop/a/N4.json; 5 dan move-bucket shop/ yard/; 9 dan delete t2; 10 ada delete t1; 11 dan move-bucket yard/ office/; 13 ben separate; 14 cleo delete t4; 17 ben undelete t2; 18 ben create office/a/N18.md; 23 cleo create office/a/N23.md; 25 ben move-to-team t4; 26 ben move-bucket office/ shop/; 28 dan move-bucket office/ shop/; 29 cleo undelete t4; 33 ben undo 25; 34 ada empty-trash; 40 dan replace t4',
  ],
  [
    'an expiry beats the undone move of its folder',
    23,
    '1 dan create shop/N1.json; 6 dan move t1 office/N1.json; 21 dan separate; 22 eve expire office; 23 dan move-bucket office/ shop/; 28 dan undo 23',
  ],
  [
    'a file that was opened before an edit and a move merges',
    1,
    '14 ada create shop/N14.json; 23 ben open-file t14; 27 ada edit-body t14; 30 ben move-folder shop/ yard/a/; 31 ben undo 30; 38 ben save-file 23',
  ],
  [
    'a row that takes the key of an expired one does not renew it',
    1,
    '4 ada create shop/N4.json; 5 ada create shop/N5.json; 6 ada separate; 7 ada delete t4; 8 ben edit t4; 9 ben expire shop; 10 ada move t5 shop/N4.json',
  ],
  [
    'a device that is still joining takes from a count offline',
    2,
    '4 ada create shop/N4.json; 5 ada separate; 6 ada join; 7 eve separate; 8 eve take t4',
  ],
  [
    'going back reports a note that was deleted then and has returned',
    1,
    '4 ada create shop/N4.md; 5 ada delete t4; 6 ada create shop/N6.md; 7 ada undelete t4; 8 ada go-back shop 6',
  ],
  [
    'rows that are created at one key apart keep their labels, comments and counts',
    1,
    '1 ada create shop/N1.md; 5 ben separate; 6 ada create shop/X.json; 7 ben create shop/X.json; 8 ada comment t6; 9 ben comment t7; 10 ada label t6; 11 ben label t7; 12 ben take t7; 13 ada heal; 14 ada move t6 shop/Y.json; 15 ada keep-both t6',
  ],
  [
    'links follow two notes that meet at one key',
    1,
    '3 ada create shop/N3.md; 4 ada create shop/N4.md; 5 ada create shop/N5.md; 6 ada link t3 t4; 7 cleo link t3 t5; 8 ben separate; 9 ada move t4 shop/X.md; 10 ben move t5 shop/X.md',
  ],
  [
    'a late link follows its row to a numbered key',
    210089,
    '1 ada create office/N1.json; 2 ada create office/N2.json; 3 ben create office/a/N3.md; 4 ada create office/N4.json; 5 cleo separate ada; 6 ben edit t3; 7 ada take t2; 8 cleo move t3 office/a/N8.md; 9 cleo separate; 10 ben move-folder office/ shop/b/; 11 cleo edit t2; 12 ada move t1 shop/b/N4.json; 13 ben separate; 14 ben link t3 t1; 15 ada heal',
  ],
  [
    'an export returns a label after its deletion is collected',
    1,
    '4 ada create shop/N4.md; 5 ada label t4; 6 ada export-folder shop; 7 ada move t4 shop/X.md; 8 ada delete t4; 9 ada collect; 10 ada import-export 6',
  ],
  [
    'a note that returns from an export gets its links rewritten',
    1,
    '4 ada create shop/N4.md; 5 ada create shop/N5.md; 6 ada link t5 t4; 7 ada export-folder shop; 8 ada move t4 shop/X.md; 9 ada delete t5; 10 ben import-export 7',
  ],
  [
    'an export returns the labels of records without a birth',
    1,
    '2 ada create shop/N2.md; 3 ada create shop/N3.md; 4 ada label t2; 5 ada label t3; 6 ada export-folder shop; 7 ada move t2 shop/X.md; 9 ada delete t2; 10 ada delete t3; 11 ada collect; 12 ada import-export 6',
  ],
  [
    'an edit survives a deletion whose key another record has taken',
    200022,
    '1 dan create shop/N1.json; 3 dan create shop/a/N3.json; 16 dan separate; 22 ada move t1 shop/N22.json; 23 dan move t3 shop/N22.json; 30 dan delete t3; 32 cleo move-folder shop/a/ yard/b/; 34 cleo edit t3',
  ],
  [
    'clashing late edits of a replaced record both survive',
    1,
    '4 ada create shop/N4.md; 5 ada open-file t4; 6 ben separate; 7 ada edit t4; 8 ben replace t4; 14 ada save-file 5',
  ],
  [
    'a move survives the deletion that followed an equal move',
    1,
    '4 ada create shop/N4.json; 5 ben separate; 6 ada move t4 shop/X.json; 7 ada delete t4; 8 ben move-to-same t4 shop/X.json',
  ],
  [
    'a carried edit yields to the deletion that saw it',
    230159,
    '1 ada create shop/a/N1.json; 2 ada create office/a/N2.json; 3 ben create shop/a/N3.md; 4 cleo create shop/a/N4.md; 5 dan move-bucket shop/ yard/; 6 cleo edit t3; 7 eve edit t1; 8 dan move t4 shop/a/N4.md; 9 cleo separate eve; 11 ben delete t1; 12 ada move-folder shop/a/ attic/b/ crash-alone=4; 13 eve separate; 14 eve link t4 t2; 16 dan move-folder office/a/ yard/a/; 17 ada move-bucket attic/ yard/ crash=5; 18 cleo edit t1; 19 eve move-bucket shop/ attic/; 20 ben undelete t1; 21 dan link t4 t4; 22 dan separate; 23 cleo separate; 24 ada edit t3; 25 cleo move-folder office/a/ shop/c/ crash-alone=1; 26 cleo separate; 27 cleo separate; 28 dan move t1 attic/b/N1.json; 30 eve delete t1; 31 eve move-folder yard/a/ attic/b/; 32 eve move-folder attic/b/ office/a/; 33 ada separate dan; 34 eve delete t4; 37 ben reuse-title yard/a/N4.md; 38 ben move t3 yard/a/N38.md crash=3; 39 ben delete t4',
  ],
  [
    'a subfolder wins its keys back after they have left the moved parent',
    1,
    '4 ada create shop/a/N4.md; 5 ben separate; 6 ben create shop/a/N6.md; 7 ada move-bucket shop/ yard/; 8 ada move-folder yard/a/ yard/c/; 9 ada move t4 yard/c/X.md; 10 ben move-folder shop/a/ shop/b/',
  ],
  [
    'a record that is renamed during a move follows its folder',
    220081,
    '1 ben create shop/a/N1.md; 2 ada create shop/a/N2.md; 6 cleo create shop/a/N3.json; 7 ada move-folder shop/a/ attic/b/ crash-alone=3; 30 cleo move t6 shop/a/N30.json',
  ],
  [
    'a running undo stays a rival after another job has taken its keys',
    230058,
    '1 ben create shop/a/N1.md; 4 ada create shop/a/N4.json; 6 ada move-folder shop/a/ office/b/; 13 ben separate; 14 ada undo 6 crash-alone=2; 15 cleo separate ben; 17 ben move-folder office/b/ office/a/; 18 ben undo 17; 22 ada move t4 shop/a/N22.json; 26 cleo move-folder office/b/ shop/c/',
  ],
  [
    'a device that is still joining moves a row offline',
    2,
    '4 ada create shop/N4.json; 5 ada separate; 6 ada join; 7 eve separate; 8 eve move t4 shop/A.json',
  ],
  [
    'going back returns a note whose successor has moved on',
    1,
    '4 ada create shop/N4.md; 5 ada delete t4; 6 ada reuse-title shop/N4.md; 7 ada move t6 shop/X.md; 8 ada go-back shop 4; 9 ada undo 8',
  ],
  [
    'an undo leaves the notes that have taken the keys of carried ones',
    1,
    '4 ada create shop/N4.md; 5 ada create shop/N5.md; 6 ada create shop/N6.md; 7 ada create yard/N7.md; 8 ada move-bucket shop/ attic/; 9 ada move t4 attic/A.md; 10 ada move t5 attic/B.md; 11 ada move t4 yard/A.md; 12 ada move t5 yard/B.md; 13 ada move t7 attic/A.md; 14 ada reuse-title attic/B.md; 15 ada undo 8',
  ],
  [
    'a backup warns of a bucket that was set up while devices were away',
    220035,
    '1 eve create office/N1.json; 2 ben create office/N2.md; 3 ben create office/N3.json; 4 eve create office/a/N4.json; 5 dan demote; 6 cleo empty-trash; 7 dan promote; 8 cleo edit-body t4; 9 cleo go-back office 3; 10 dan label t1; 11 dan separate; 12 cleo edit t1; 13 dan move t1 office/N13.json; 14 eve empty-trash; 15 eve separate; 16 ben create office/N16.md; 17 eve edit-body t1; 18 cleo import office/N18.json; 19 eve stocktake t3; 20 ada delete-folder office/; 21 ada put-lww; 22 ada empty-trash; 23 eve create office/N23.md; 24 dan edit t3; 25 cleo back-up',
  ],
  [
    "a folder's move takes a row that was following an undo",
    230052,
    '1 ada create shop/a/N1.json; 2 ben create shop/a/N2.json; 3 ben create shop/a/N3.json; 4 ben create shop/a/N4.json; 5 ben move-bucket shop/ office/; 14 cleo move t2 office/a/N14.json; 17 ben undo 5; 21 cleo move-folder shop/a/ attic/b/ crash=5',
  ],
  [
    'an undeleted rival copy follows no earlier move of its folder',
    1,
    '3 ada create shop/N3.md; 4 ada create shop/N4.md; 5 ada move-folder shop/ office/b/; 6 ben separate; 7 ada move-folder office/b/ office/c/; 8 ben move t4 shop/X.md; 9 ada move t3 shop/X.md; 10 ben delete t4; 11 ada heal; 12 ada undelete t4',
  ],
  [
    'an undeleted record without a birth leaves a reused key',
    220014,
    '2 dan create office/N2.md; 7 ben separate ada; 9 ada expire office; 12 cleo back-up; 15 cleo replace t2; 24 dan go-back office 12; 38 ben create-at-same office/N2.md',
  ],
  [
    'a record without a birth ignores the deletion of another',
    200112,
    '1 ada create shop/N1.json; 2 ada create shop/N2.md; 3 cleo create office/a/N3.json; 4 cleo create office/a/N4.md; 5 ben choose t1 b; 6 ben assign t1 Bert; 7 ada rename-folder office; 8 cleo stocktake t1; 9 ben rename-column; 10 cleo export-folder shop; 11 cleo import-export 10 crash=5; 12 ada mention t2 Bert; 13 ben comment t2; 14 ben assign t1 Bert; 15 ada delete-comment 12; 16 ben delete t1; 17 cleo rename-column; 18 ben delete t4; 19 ben delete-rows office/a/ crash-alone=1; 20 ben import-export 10; 21 ada comment t3; 22 ben rename-folder shop; 23 cleo move t3 shop/N1.json crash=2; 24 ben stocktake t1; 25 ben edit t2; 26 cleo open-file t3; 27 ben edit t1; 28 ada edit t2; 29 cleo label t3; 30 cleo delete-rows shop/; 31 cleo mention t2 Anna; 32 cleo label t2; 33 ada edit t2; 34 cleo create shop/N34.md; 35 cleo edit-if-unchanged t2; 36 ada rename-choice shop b; 37 ben separate ada; 38 ada rename-choice shop a; 39 ben create shop/a/N39.json; 40 cleo stop-deletion shop/ 0',
  ],
  [
    'an unedited copy merges after its source has left the history',
    220036,
    '2 ada create shop/a/N2.md; 5 ada edit t2; 8 ben separate; 11 cleo edit t2; 13 cleo move t2 shop/a/N13.md; 23 ben move-bucket shop/ attic/ crash=3; 29 ben month-apart; 34 ada separate; 36 ben move-to-same t2 shop/N17.md; 37 ada move-folder shop/a/ shop/b/',
  ],
  [
    'rival copies merge at a key that both have returned to',
    220144,
    '1 ada create shop/a/N1.md; 2 ben create shop/a/N2.json; 3 ada create shop/a/N3.md; 4 ben create shop/a/N4.md; 5 ada fill-column shop/a/ crash=3; 6 ada attach t1; 7 ada comment t6; 8 ada link t3 t2; 9 ben comment t4; 10 cleo separate; 11 cleo correct-name; 12 ada move-folder shop/a/ shop/c/ crash=4; 13 cleo separate ada; 14 ada mention t4 Bert; 15 cleo edit t2; 16 ben attach t4; 17 ben choose t2 b; 18 cleo export-folder shop; 19 ada edit t6; 20 ada correct-name; 21 cleo move t2 shop/N2.json; 22 ben stop-move shop/c/ shop/a/ 2; 23 ben import shop/N23.json; 24 ben rename-choice shop a; 25 cleo edit t3; 26 cleo export-folder shop; 27 ben edit t3; 28 ben rename-choice shop a crash=2; 29 cleo take t2; 30 ada choose t2 a; 31 ada create shop/c/N31.md; 32 cleo move-bucket shop/ office/; 33 ben edit t3; 34 ben mention t3 Anna; 35 cleo undo 21; 36 ben move-folder shop/a/ shop/c/; 37 ada edit t1; 38 cleo undo 32 crash-alone=1; 39 cleo go-back shop 28; 40 ben link t1 t3',
  ],
  [
    'siblings that moved without a base merge',
    230032,
    '1 ada create office/N1.md; 2 ben create office/N2.md; 3 ben create office/N3.md; 4 ada create office/N4.json; 5 ada move t4 office/N5.json; 6 ada link t2 t3; 7 ben move t2 office/N7.md; 8 cleo edit t4; 9 cleo separate; 10 cleo delete t1; 11 ada move t1 office/a/N1.md; 12 cleo separate ada; 13 ben catch-up t3 rename 6; 14 ben move t4 office/N14.json; 15 cleo move t1 office/N1.md; 16 ben edit t2; 17 ben link t3 t3; 18 ben delete t1; 19 ada separate; 20 cleo separate ada; 21 ada move t3 office/a/N13.md crash=1; 22 cleo move t4 office/a/N14.json crash-alone=4; 23 ada edit t4; 24 ben catch-up t3 edit 4; 25 ada take t4; 26 ada separate ben; 27 ada separate; 28 cleo move t3 office/a/N28.md; 29 ben edit t3; 30 cleo move t3 office/a/N30.md; 31 ada heal; 32 ben separate; 33 cleo undelete t1; 34 cleo edit t2; 35 ada separate; 36 ben edit t2; 37 ada reuse-title office/N14.json; 38 cleo catch-up t2 rename 1; 39 ada move-bucket office/ shop/ crash-alone=2; 40 ada move t2 office/a/N38.md',
  ],
  [
    'edited versions merge although a link was rewritten in both',
    210071,
    '1 eve create shop/a/N1.md; 2 dan create shop/a/N2.md; 3 cleo create shop/N3.md; 4 ben create shop/N4.json; 5 dan take t4; 6 cleo edit t3; 7 eve label t3; 8 cleo separate; 9 dan heal; 10 ben move t4 shop/N10.json; 11 cleo take t4; 12 ben link t3 t4; 13 eve move-bucket shop/ yard/; 14 cleo move-folder yard/a/ yard/c/; 15 eve move t1 yard/c/N15.md; 16 ada link t1 t2; 17 ben move t2 yard/c/N17.md; 18 ada move t3 shop/a/N3.md; 19 ben separate ada; 20 ben edit t1; 21 ada move t2 yard/c/N21.md; 22 ada move t3 shop/a/N22.md; 23 cleo separate; 24 ben move-folder shop/a/ yard/a/ crash=1; 25 ada take t4; 26 cleo separate; 27 ada take t4; 28 dan move t3 yard/c/N3.md; 29 dan link t1 t2; 30 dan edit t2; 31 eve take t4; 32 ben separate ben; 33 eve separate cleo; 34 cleo link t3 t1; 35 eve edit t3; 36 eve move t1 yard/c/N36.md; 37 ada move t4 shop/a/N10.json; 38 cleo move-folder yard/c/ yard/b/ crash-alone=1; 39 cleo edit t1; 40 eve edit t1',
  ],
  [
    'three siblings that moved together merge',
    220255,
    '1 ben create shop/N1.json; 2 ben create shop/N2.json; 3 ben create shop/N3.md; 4 ben create office/a/N4.md; 5 ada move t1 shop/N5.json crash=1; 6 ada edit-body t2; 7 ben stocktake t2; 8 cleo stocktake t2; 9 dan edit-if-unchanged t1; 10 ada separate; 11 dan edit-body t1; 12 dan choose t1 b; 13 eve rename-choice shop b; 14 cleo create shop/a/N14.md; 15 dan rename-choice shop a undone crash-alone=1; 16 dan attach t3; 17 ben rename-choice shop b; 18 ben edit t3; 19 eve move t14 shop/N14.md; 20 ada create shop/N20.json; 21 cleo edit-if-unchanged t2; 22 ben create-at-same shop/N16.png; 23 dan mirror office; 24 eve new-folder attic; 25 eve new-folder attic; 26 eve create-at-same shop/N20.json; 27 eve stocktake t26; 28 ada stocktake t1; 29 cleo go-back shop 18; 30 ada take t1; 31 ben separate; 32 ada separate; 33 ada reuse-title shop/a/N14.md; 34 eve go-back shop 30 crash-alone=1; 35 dan fill-column shop/; 36 ada mention t1 Anna; 37 dan catch-up t1 rename 6; 38 ada move-to-team t14; 39 cleo create office/a/N39.json; 40 eve reuse-title shop/N1.json',
  ],
  [
    'a rename beats the second deletion of an undeleted record',
    1,
    '4 ada create shop/N4.json; 5 ben separate; 6 ada delete t4; 8 ada reuse-title shop/N4.json; 9 ada undelete t4; 10 ada delete t4; 12 ben move t4 shop/X.json',
  ],
  [
    'an exported late edit finds its record without a birth',
    1,
    '1 ada create shop/N1.json; 5 ben separate; 6 ada move t1 shop/X.json; 7 ben edit t1; 8 ben export-folder shop; 9 ben heal; 10 ben edit t1; 11 ben import-export 8',
  ],
  [
    'an export returns two records that were deleted at one key',
    1,
    '4 ada create shop/N4.md; 5 ada create shop/N5.md; 6 ada export-folder shop; 7 ada delete t5; 8 ada move t4 shop/N5.md; 9 ada delete t4; 10 ada import-export 6',
  ],
  [
    'concurrent undeletes of a record without a birth make one record',
    1,
    '2 ada create shop/N2.json; 4 ada create shop/N4.json; 7 ada delete t2; 8 ada move t4 shop/N2.json; 11 ada separate; 12 ben move t4 shop/X.json; 14 ada undelete t2; 15 ben undelete t2',
  ],
  [
    'racing steps give a deleted record one key',
    220002,
    '1 ada create office/N1.md; 2 cleo create office/N2.json; 3 ben create office/N3.json; 4 ben create office/N4.md; 5 dan separate dan; 6 ben expire office; 7 ada separate; 8 dan back-up; 9 ben reuse-title office/N3.json; 10 cleo create office/N10.md; 11 cleo separate; 12 cleo comment t9; 13 cleo edit-body t9; 14 dan move t1 office/N14.md; 15 ada separate; 16 cleo separate; 17 dan expire office; 18 ben mirror office; 19 ada create shop/N19.md; 20 ben comment t10; 21 dan edit t1; 22 cleo move t9 office/N22.json; 23 dan create office/N23.md; 24 dan mirror office; 25 ben label t9; 26 ada separate ada; 27 dan save-in-mirror t3; 28 ben create office/N28.md; 29 cleo link-row t9 t9; 30 dan create office/N30.md; 31 dan choose t2 b; 32 ada edit t19; 33 cleo link-row t9 t9; 34 ben undelete t4; 35 ada separate; 36 ada create-at-same office/N23.md; 37 cleo move-bucket office/ yard/; 38 ben separate; 39 ben move-folder office/ shop/a/ crash-alone=4; 40 ben move-bucket shop/ yard/',
  ],
  [
    'the deletion of a returned record has not seen the edit of a rival copy',
    250018,
    '2 dan create shop/a/N2.md; 29 ada separate; 33 dan move t2 office/a/N2.md; 34 ada edit t2; 35 ada move-folder shop/a/ shop/b/; 36 ben move t2 shop/a/N2.md; 38 ben delete t2',
  ],
  [
    'an export leaves the successor of a collected record alone',
    1,
    '4 ben create shop/N4.md; 7 ben export-folder shop; 8 ben delete t4; 9 ada collect; 12 cleo reuse-title shop/N4.md; 16 ben import-export 7',
  ],
  [
    'a rename beats the deletion of its rival, whose key is reused',
    1,
    '4 ben create shop/N4.json; 6 ben separate cleo; 17 ada move t4 shop/a/N4.json; 23 ada delete-rows shop/a/; 30 cleo move t4 shop/a/N4.json; 33 ada reuse-title shop/a/N4.json',
  ],
  [
    'a rename beats the deletion of its rival, whose folder has moved',
    250090,
    '1 ben create shop/a/N1.json; 11 cleo separate; 16 dan move t1 office/b/N16.json; 18 cleo move-to-same t1 office/b/N16.json; 23 ada separate; 28 dan delete t1; 38 ada move-folder office/b/ office/a/',
  ],
  [
    'the undo of a restore returns the record that it replaced',
    1,
    '1 cleo create shop/a/N1.json; 3 ben create shop/N3.json; 7 ben choose t3 a; 8 ada replace t1; 9 ben go-back shop 7; 11 ben undo 9',
  ],
  [
    'a joining device imports a row while the move log has no owner',
    220090,
    '3 ada create office/N3.json; 20 ada separate; 26 ben join; 30 eve move t3 office/N30.json; 40 eve import office/N40',
  ],
  [
    'a rival copy keeps its edits after another row has replaced the deletion of the winning copy',
    520183,
    '2 ada create shop/c/N2.json; 4 eve create shop/N4.json; 8 ben delete t2; 14 dan separate; 15 dan edit t4; 16 ada separate; 17 ben edit t4; 18 ada take t4; 21 ben separate; 22 eve move t4 shop/N22.json; 23 cleo move t4 shop/c/N2.json; 24 eve delete t4; 25 ada move t4 office/a/N4.json; 28 dan undelete t2; 30 ben move t4 shop/N30.json; 32 ben edit t4',
  ],
  [
    'a rival copy keeps its edits after the deleted winner has returned under a numbered key',
    1,
    '4 ada create shop/N4.json; 5 ada create shop/N5.json; 8 ben delete t5; 14 ada separate; 15 ada edit t4; 17 ben edit t4; 21 ben separate; 22 cleo move t4 shop/N22.json; 23 cleo move t4 shop/N5.json; 24 cleo delete t4; 28 ada undelete t5; 30 ben move t4 shop/N30.json; 32 ben edit t4',
  ],
  [
    'a row does not inherit the title conflict of a row that has left its key',
    520183,
    '1 dan create office/a/N1.md; 2 ada create office/a/N2.json; 3 ada create office/N3.json; 4 eve create shop/N4.json; 6 dan edit t2; 7 ben separate; 8 ben delete t2; 12 ada move-folder office/a/ shop/c/; 13 eve catch-up t4 edit 5; 14 dan separate; 15 dan edit t4; 16 ada separate; 17 ben edit t4; 18 ada take t4; 21 ben separate; 22 eve move t4 shop/N22.json; 23 cleo move t4 shop/c/N2.json; 24 eve delete t4; 25 ada move t4 office/a/N4.json; 28 dan undelete t2; 29 ada move-bucket office/ shop/; 30 ben move t4 shop/N30.json crash-alone=5; 33 cleo separate; 35 ada undelete t2; 36 ada edit t2 12',
  ],
  [
    'a joining device adds a comment offline',
    1,
    '4 ada create shop/N4.md; 5 ada comment t4; 6 ada separate; 7 ada join; 8 ada separate; 9 dan comment t4',
  ],
  ['the last running device crashes', 1, '4 ada create shop/N4.md; 5 ada crash; 6 ben crash; 7 cleo crash'],
  [
    'an import returns a collected record to a key that was reused apart',
    1,
    '4 ada create shop/N4.md; 5 ada export-folder shop; 6 ada delete t4; 7 ada collect; 8 ben separate; 9 ada reuse-title shop/N4.md; 10 ben import-export 5',
  ],
  [
    'two imports made apart return one collected record',
    1,
    '4 ada create shop/N4.md; 5 ada export-folder shop; 6 ada delete t4; 7 ada collect; 8 ben separate; 9 ada import-export 5; 10 ada undo 9; 11 ben import-export 5',
  ],
  [
    'a late edit brings its column although a second record has left its key',
    1,
    '4 ada create office/a/N4.json; 5 ben separate; 6 ben choose t4 b; 7 ada move t4 yard/X.json; 8 ada reuse-title office/a/N4.json; 9 ada move t8 office/a/Y.json',
  ],
  [
    'a bucket moves into a subfolder of one that moves into it apart',
    1,
    '4 ada create office/N4.md; 5 ada create shop/a/N5.md; 6 ben separate; 7 ben move-folder office/ shop/a/; 8 ada move-bucket shop/ office/',
  ],
  [
    'three moves would put a folder inside itself',
    1,
    '4 ada create office/N4.md; 5 ada create shop/a/N5.md; 6 ben separate; 7 ben move-folder office/ shop/a/; 8 ada move-folder shop/a/ shop/b/; 9 ada move-bucket shop/ office/',
  ],
  [
    'edits merge although each was followed by another rewrite of one link',
    1,
    '1 ada create shop/N1.md; 2 ada create shop/N2.md; 6 ada link t1 t2; 7 ben separate; 8 ada move t1 shop/C.md; 9 ada edit t1; 10 ben move t1 shop/D.md; 11 ben edit t1; 12 ada move t2 shop/A.md; 13 ben move t2 shop/B.md',
  ],
  [
    'siblings that return to an earlier key merge',
    230159,
    '1 ada create shop/a/N1.json; 2 ada create office/a/N2.json; 4 cleo create shop/a/N4.md; 9 cleo separate eve; 10 ben take t2; 11 ben delete t1; 15 ada edit t2; 16 dan move-folder office/a/ yard/a/; 20 ben undelete t1; 25 cleo move-folder office/a/ shop/c/; 35 ben move t2 shop/c/N2.json',
  ],
  [
    'siblings merge at a key where their edits were made apart',
    230159,
    '1 ada create shop/a/N1.json; 2 ada create office/a/N2.json; 4 cleo create shop/a/N4.md; 5 dan move-bucket shop/ yard/; 8 dan move t4 shop/a/N4.md; 9 cleo separate eve; 10 ben take t2; 11 ben delete t1; 12 ada move-folder shop/a/ attic/b/ crash-alone=4; 13 eve separate; 15 ada edit t2; 16 dan move-folder office/a/ yard/a/; 17 ada move-bucket attic/ yard/ crash=5; 19 eve move-bucket shop/ attic/; 20 ben undelete t1; 22 dan separate; 23 cleo separate; 25 cleo move-folder office/a/ shop/c/ crash-alone=1; 26 cleo separate; 27 cleo separate; 29 ben move t2 yard/a/N29.json; 31 eve move-folder yard/a/ attic/b/; 32 eve move-folder attic/b/ office/a/; 33 ada separate dan; 35 ben move t2 shop/c/N2.json crash=5; 36 eve take t2; 40 eve edit t2',
  ],
  [
    'a record follows its folder although another passed through its key',
    1,
    '4 ada create shop/a/N4.md; 5 ada create shop/a/N5.md; 6 ben separate; 7 ben replace t4; 8 ada move-folder shop/a/ shop/b/; 9 ada move t4 shop/a/N4.md; 10 ada delete t4',
  ],
  [
    'a file with offline parts stays in its team',
    1,
    '4 ada join; 5 ada upload shop/N5.png; 7 ben separate; 8 ben move-to-team t5',
  ],
  [
    'an export names a file with offline parts',
    1,
    '4 ada join; 5 ada upload shop/N5.png; 7 ben separate; 8 ben export',
  ],
  [
    'a late edit of a deleted record does not revive the expired record at its key',
    260147,
    '4 ada create shop/N4.md; 6 ben separate dan; 7 ben replace t4; 9 ada edit t4; 12 ben expire shop',
  ],
  [
    'a late edit of a moved record does not revive the expired record at its old key',
    260147,
    '4 ada create shop/N4.md; 6 ben separate dan; 7 ben move t4 shop/X.md; 8 ben reuse-title shop/N4.md; 9 ada edit t4; 12 ben expire shop',
  ],
  [
    'an older export keeps an edit that a newer export has brought back',
    1,
    '4 ada create shop/N4.md; 5 ada export-folder shop; 6 ada edit t4; 7 ada export-folder shop; 8 ada delete t4; 9 ada import-export 7; 10 ada import-export 5',
  ],
  [
    'a reverted change stays reverted if two late edits descend from it',
    1,
    '3 ada create office/N3.json; 8 cleo separate; 16 ada fill-column office/; 23 ada separate; 26 cleo move-bucket office/ attic/; 34 ben edit t3; 38 ada undo-fill 16',
  ],
  [
    'a reverted change stays reverted if two late edits are carried apart',
    260098,
    '4 ada create office/N4.json; 8 cleo separate dan; 9 ada fill-column office/; 10 ada separate; 11 cleo move t4 office/X.json; 12 ben edit t4; 13 ada undo-fill 9; 14 ada separate cleo; 15 ben separate dan; 60 ben label t4',
  ],
  [
    'a backed-up late edit finds its record without a tombstone',
    1,
    '2 ada create office/N2.md; 5 ada separate; 6 ben edit t2; 7 ben back-up; 8 ben edit t2; 9 ada move t2 office/X.md; 10 ada collect; 11 ada bring-back 7',
  ],
  [
    'a rewritten link does not renew an expired note',
    1,
    '4 ada create office/N4.md; 5 ada create office/N5.md; 6 ada link t4 t5; 7 ben separate; 9 ben move t5 office/X.md; 14 ada expire office',
  ],
  [
    'the Trash has the deleted edit although a link was rewritten later',
    1,
    '4 ada create office/N4.md; 5 ada create office/N5.md; 6 ada link t4 t5; 7 ben separate; 8 ada edit t4; 9 ben move t5 office/X.md; 14 ada delete t4',
  ],
  [
    'an emptied note leaves no late rewrite of its links in the history',
    1,
    '4 ada create office/N4.md; 5 ada create office/N5.md; 6 ada link t4 t5; 7 ben separate; 9 ben move t5 office/X.md; 14 ada delete t4; 15 ada empty-trash',
  ],
  [
    'undoing an emptied deletion does not revive another record of the key',
    260087,
    '24 ben upload office/N24.png; 25 ben delete-folder office/; 32 cleo empty-trash; 33 ada reuse-title office/N24.png; 38 dan delete t33; 40 ben undo 25 crash-alone=1',
  ],
  [
    'a device that is offline while joining issues an id',
    260236,
    '4 ada create office/N4.json; 5 ada create office/N5.json; 24 ben demote; 25 ben separate; 26 cleo label t4; 31 cleo separate; 34 cleo join; 37 dan separate; 39 dan label t5',
  ],
  [
    'an emptied record that a backup brought back keeps its comments in a new team',
    260314,
    '6 ada create shop/N6.json; 10 ada comment t6; 26 cleo move-bucket shop/ attic/; 29 dan back-up; 33 cleo replace t6; 35 dan empty-trash; 40 ben bring-back 29',
  ],
  [
    'a deletion does not replace an equal bringing back that it has not seen',
    1,
    '4 ada create shop/N4.json; 5 ada back-up; 6 ada edit t4; 8 ben separate; 9 ada bring-back 5; 10 ben bring-back 5; 11 ben take t4; 12 ben delete t4',
  ],
  [
    'a deletion does not replace an equal revival that it has not seen',
    1,
    '4 ada create shop/N4.json; 5 ada back-up; 6 ada delete t4; 8 ben separate; 9 ada bring-back 5; 10 ben bring-back 5; 11 ben take t4; 12 ben delete t4',
  ],
  [
    'a row that is created apart from an undo keeps its columns',
    1,
    '4 ada create office/c/N4.json; 18 ben move-folder office/c/ attic/a/; 28 ben separate; 30 ada replace t4; 40 ben undo 18',
  ],
  [
    'concurrent joins of registers come to an end',
    260099,
    '1 ada create office/a/N1.md; 2 ben create office/a/N2.md; 3 dan create office/a/N3.json; 4 cleo create office/a/N4.json; 5 cleo separate ada; 6 cleo move-folder office/a/ attic/c/; 7 eve take t3; 8 ada link t2 t3; 9 ben correct-name; 10 cleo comment t3; 11 ben move-bucket office/ yard/ crash=5; 12 ben link t1 t4; 13 eve export; 14 dan move-bucket yard/ attic/ crash-alone=2; 15 ada take t4; 16 eve export-folder yard; 17 cleo link-row t3 t4; 18 cleo delete t3; 19 ben take t4; 20 dan choose t3 a; 21 ben delete t3; 22 ada export; 23 cleo delete t1; 24 eve correct-name; 25 ada move t4 office/a/N4.json; 26 cleo edit t4; 27 ben add-column t4; 28 eve mirror yard; 29 ben move t1 shop/a/N1.md; 30 dan correct-name; 31 dan edit-body t4; 32 ben export-folder yard; 33 cleo edit-body t4; 34 eve move-to-same t4 office/a/N4.json; 35 cleo import attic/c/N35.md; 36 ada create shop/N36.json; 37 dan new-folder attic; 38 cleo comment t2; 39 dan edit t1; 40 cleo edit t36',
  ],
  [
    'both sides of a deleted conflict survive its undelete and a late edit',
    1,
    '4 cleo create office/N4.json; 10 ben separate; 11 cleo add-column t4; 14 ada open-file t4; 16 ada crash; 18 ben edit t4; 19 ada heal; 22 ben delete t4; 23 ada separate ada; 27 cleo undelete t4; 40 ada save-file 14',
  ],
  [
    'a deletion beats two moves of its folder after the history has expired',
    1,
    '1 ada create office/N1.md; 5 ben separate; 6 ben move-bucket office/ attic/; 7 ada delete t1; 8 ben move-bucket attic/ shop/; 9 ben month-apart',
  ],
  [
    'an edit between two moves of its folder outlives a deletion after the history has expired',
    1,
    '1 ada create office/N1.md; 5 ben separate; 6 ben move-bucket office/ attic/; 7 ada delete t1; 8 ben edit t1; 9 ben move-bucket attic/ shop/; 10 ben month-apart',
  ],
  [
    'the undelete of a predecessor does not renew an expired note',
    1,
    '4 ada create shop/N4.md; 6 ada replace t4; 7 ben separate; 8 ben undelete t4; 9 ada expire shop',
  ],
  [
    'an expiry spares a note that returns to the key with its folder',
    1,
    '4 ada create shop/a/N4.md; 5 ada move-folder shop/a/ yard/b/; 6 ada reuse-title shop/a/N4.md; 7 ben separate; 8 ben delete t6; 9 ben move-folder yard/b/ shop/a/; 10 ada expire shop',
  ],
  [
    'an ambiguous title is refused as a link',
    1,
    '1 ada create shop/N1.json; 2 ada create shop/N2.json; 5 ada import-as-new t1; 6 ada patch-by-label t2 t1',
  ],
  [
    'bursts of saves made apart merge across a move',
    1,
    '4 ada create shop/N4.md; 5 ben separate; 6 ada edit t4 30; 7 ada move t4 shop/N7.md; 8 ada edit t4 12; 9 ben edit t4 30',
  ],
  [
    'a burst of saves follows a note that moves meanwhile',
    1,
    '1 ada create shop/N1.json; 3 ada create shop/N3.md; 12 ben move-bucket shop/ office/; 20 ben move t3 office/N20.md; 25 ben undo 12; 26 ada edit t3 12; 27 ada move-bucket shop/ attic/ crash=2',
  ],
  [
    'a link by title may issue a second id',
    1,
    '4 ben create office/a/N4.json; 13 cleo move t4 office/N4.json; 24 cleo reuse-title office/a/N4.json; 31 ada patch-by-label t24 t4; 35 cleo link-row t4 t4',
  ],
  [
    'late edits that outlive a deleted copy keep what the copy had',
    1,
    '3 ada create shop/N3.json; 17 ada separate; 19 cleo add-column t3; 23 cleo separate cleo; 25 cleo press-done t3; 35 ada import-by-title t3; 38 ben move-bucket shop/ yard/; 40 ben catch-up t3 delete 4',
  ],
  [
    'a late edit gets the takings of a copy whose successor has expired',
    1,
    '3 ada create office/a/N3.json; 5 ben separate ada; 7 ada move-bucket office/ shop/; 8 ben take t3; 10 cleo assign t3 Bert; 14 ada replace t3; 16 ben expire shop; 19 cleo heal; 26 cleo choose t3 a',
  ],
  [
    'an expired taking counts once in a row that has left and returned',
    310084,
    '1 ada create office/a/N1.json; 9 ben separate; 16 ben move-bucket office/ shop/; 17 ben undo 16; 23 ada join; 30 ben choose t1 a; 33 cleo join; 39 eve take t1; 40 eve expire office',
  ],
  [
    'an export has both copies of a half-moved row',
    310191,
    '3 eve create office/a/N3.json; 8 ben open-file t3; 17 ada move-folder office/a/ office/c/ crash-alone=4; 20 ben save-file 8; 22 dan separate ben; 25 dan export',
  ],
  [
    'a label finds an early row that a later backup has returned to its first key',
    1,
    '1 ada create shop/a/N1.md; 3 ada create shop/a/N3.json; 6 ada mention t3 Bert; 7 ada label t3; 9 cleo move-folder shop/a/ shop/c/; 11 cleo delete t3; 13 cleo undo 9; 19 cleo back-up; 33 ben undelete t3',
  ],
  [
    'the read mark of an erased comment is deleted after a crash',
    2,
    '2 cleo create shop/N2.md; 22 ben comment t2; 25 cleo mention t2 Dora; 26 ada separate; 27 ada heal; 29 dan read 25; 37 ben move-to-team t2; 39 dan crash',
  ],
  [
    'a late row keeps its columns if its bucket was moved and then deleted',
    1,
    '3 ada create office/N3.json; 6 cleo separate; 7 ada create office/N7.json; 8 cleo move-bucket office/ attic/; 9 cleo delete-folder attic/',
  ],
  [
    'a late row at a reused title keeps its columns if its moved bucket was deleted',
    1,
    '3 ada create office/N3.json; 6 cleo separate; 26 ada delete-rows office/; 29 ada reuse-title office/N3.json; 33 cleo move-bucket office/ attic/; 34 cleo stop-deletion attic/ 1',
  ],
  [
    'an expired edit brings its column, which has followed a rival move',
    310056,
    '1 ben create shop/N1.json; 2 cleo create office/a/N2.md; 3 ben create office/a/N3.json; 6 ben stocktake t3; 9 ben label t1; 10 cleo separate cleo; 12 ben move-to-team t3; 14 ada choose t1 b; 15 ada expire shop; 16 cleo choose t1 b; 18 ada move-bucket office/ shop/ crash=2; 28 cleo move-bucket office/ yard/; 32 cleo move-bucket shop/ office/; 35 ben delete t2',
  ],
  [
    'a deletion beats moves of its folder through a used key after the history has expired',
    1,
    '1 ada create office/N1.md; 5 ben separate; 6 ben move-bucket office/ attic/; 7 ada delete t1; 8 ben move-bucket attic/ office/; 9 ben move-bucket office/ shop/; 10 ben month-apart',
  ],
  [
    'an edit at a used key outlives a deletion after the history has expired',
    1,
    '1 ada create office/N1.md; 5 ben separate; 6 ben move-bucket office/ attic/; 7 ada delete t1; 8 ben move-bucket attic/ office/; 9 ben edit t1; 10 ben move-bucket office/ shop/; 11 ben month-apart',
  ],
  [
    'an undelete between two moves of its folder outlives a deletion after the history has expired',
    1,
    '1 ada create office/N1.md; 5 ben separate; 6 ben move-bucket office/ attic/; 7 ada delete t1; 8 ben delete t1; 9 ben undelete t1; 10 ben move-bucket attic/ shop/; 11 ben month-apart',
  ],
  [
    'a deletion beats a move of its folder that rewrites its links, after the history has expired',
    1,
    '1 ada create office/a/N1.md; 2 ada create office/a/N2.md; 4 ada link t1 t2; 5 ben separate; 6 ben move-folder office/a/ office/b/; 7 ada delete t1; 9 ben month-apart',
  ],
  [
    'a deletion beats a rewritten link and then a move of its folder, after the history has expired',
    1,
    '1 ada create office/a/N1.md; 2 ada create office/N2.md; 4 ada link t1 t2; 5 ben separate; 6 ben move t2 office/N6.md; 7 ben move-folder office/a/ office/b/; 8 ada delete t1; 9 ben month-apart',
  ],
  [
    'an edit below a rewritten link moves with its folder, and outlives a deletion after the history has expired',
    1,
    '1 ada create office/a/N1.md; 2 ada create office/N2.md; 4 ada link t1 t2; 5 ben separate; 6 ben edit t1; 7 ben move t2 office/N7.md; 8 ben move-folder office/a/ office/b/; 9 ada delete t1; 10 ben month-apart',
  ],
  [
    'an edit of a moved copy outlives a deletion after its link was rewritten and the history has expired',
    1,
    '1 ada create office/a/N1.md; 2 ada create office/N2.md; 4 ada link t1 t2; 5 ben separate; 6 ben move-folder office/a/ office/b/; 7 ben edit t1; 8 ben move t2 office/N8.md; 9 ada delete t1; 10 ben month-apart',
  ],
  [
    'a deletion beats three rewrites of a link after the history has expired',
    1,
    '1 ada create office/a/N1.md; 2 ada create office/N2.md; 4 ada link t1 t2; 5 ben separate; 6 ben move t2 office/N6.md; 7 ben move t2 office/N7.md; 8 ben move t2 office/N8.md; 9 ada delete t1; 10 ben month-apart',
  ],
  [
    'an edit between rewrites of a link outlives a deletion after the history has expired',
    1,
    '1 ada create office/a/N1.md; 2 ada create office/N2.md; 4 ada link t1 t2; 5 ben separate; 6 ben move t2 office/N6.md; 7 ben move t2 office/N7.md; 8 ben edit t1; 9 ben move t2 office/N9.md; 10 ben move t2 office/N10.md; 11 ada delete t1; 12 ben month-apart',
  ],
  [
    'a deletion beats merged link rewrites and then a move of the folder, after the history has expired',
    1,
    '1 ada create office/a/N1.md; 2 ada create office/N2.md; 3 ada create office/N3.md; 4 ada link t1 t2; 6 ada link t1 t3; 7 ada separate; 8 ben separate; 9 ada delete t1; 10 ben move t2 office/N10.md; 11 cleo move t3 office/N11.md; 12 ben separate cleo; 13 ben move-folder office/a/ office/b/; 14 ben month-apart',
  ],
  [
    'a restore leaves a row deleted whose deletion reached the device after that time',
    900332,
    '3 cleo create office/N3.json; 14 ada separate ben; 18 ada delete t3; 26 ada separate ada; 27 ada heal; 28 ada undelete t3; 29 ada delete t3; 30 cleo go-back office 26',
  ],
  [
    'a restore returns a row that a late deletion had not yet replaced',
    900332,
    '3 cleo create office/N3.json; 14 ada separate ben; 18 ada delete t3; 27 ada heal; 28 ada undelete t3; 29 ada delete t3; 30 cleo go-back office 14',
  ],
  [
    'a note that a rename saves from a deletion has the deleted edit',
    1,
    '4 ada create shop/N.md; 5 ben separate; 6 ada edit t4; 7 ada delete t4; 8 ben move t4 shop/M.md',
  ],
  [
    'resolving a conflict with a deletion keeps the deleted edit',
    1,
    '4 ada create shop/N.md; 5 cleo separate; 6 ada edit t4; 7 ada separate; 8 ada edit t4; 9 cleo edit t4; 10 ben delete t4; 11 ben separate cleo; 12 ben resolve t4',
  ],
  [
    'a field that was filled and reverted stays reverted after rival moves',
    1,
    '4 ada create shop/a/N.json; 5 cleo separate; 6 ada fill-column shop/a/; 7 ada separate; 8 ada undo-fill 6; 9 ben move-folder shop/a/ shop/b/; 10 cleo move t4 shop/a/M.json; 11 ben separate cleo',
  ],
  [
    'different rows that are created apart over one deletion keep their own keys and counts',
    1,
    '4 ada create shop/N.json; 5 ada delete t4; 6 ben separate; 7 ada create shop/N.json; 8 ben create shop/N.json; 9 ada move t7 shop/Drill.json; 10 ben move t8 shop/Saw.json; 11 ada take t7; 12 ben take t8',
  ],
  [
    'a row that survives the deletion of its key lacks the takings of its twin',
    1,
    '4 ada create shop/N.json; 5 ben separate; 6 ada create shop/X.json; 7 ben create shop/X.json; 8 ada take t6; 9 ben take t7; 10 cleo separate ben; 11 ada take t6; 12 ben delete t7',
  ],
  [
    'twins that are moved as one key do not follow each other',
    1,
    '1 ada create shop/N1.md; 2 ada delete t1; 5 ben separate; 6 ada create shop/a/X.json; 7 ben create shop/a/X.json; 8 ada label t6; 9 ben label t7; 10 cleo separate ben; 11 ada take t6; 12 ada move t6 shop/Z.json; 13 ben move-folder shop/a/ shop/b/',
  ],
  [
    'a move of twins resumes after write 3',
    1,
    '1 ada create shop/N1.md; 2 ada delete t1; 5 ben separate; 6 ada create shop/a/X.json; 7 ben create shop/a/X.json; 8 ada label t6; 9 ben label t7; 10 ada heal; 11 ada move t6 shop/Y.json crash=3; 12 ada keep-both t6',
  ],
  [
    'a move of twins resumes after write 4',
    1,
    '1 ada create shop/N1.md; 2 ada delete t1; 5 ben separate; 6 ada create shop/a/X.json; 7 ben create shop/a/X.json; 8 ada label t6; 9 ben label t7; 10 ada heal; 11 ada move t6 shop/Y.json crash=4; 12 ada keep-both t6',
  ],
  [
    'edits merge from a base that a link rewrite wrote',
    2,
    '4 dan create shop/a/N3.json; 5 dan create shop/a/N4.md; 6 ben link t5 t4; 9 cleo move-folder shop/a/ shop/b/; 12 dan separate; 14 cleo edit t5; 17 dan edit t5',
  ],
  [
    'edits merge after equal moves of their folder',
    2,
    '4 ada create shop/a/N.json; 5 ben separate; 6 ada move-folder shop/a/ shop/b/; 7 ben move-folder shop/a/ shop/b/; 8 ada edit t4; 9 ben edit t4',
  ],
  [
    'a backup keeps the comments of a row whose twin has expired',
    1,
    '5 ben separate; 6 ada create shop/a/X.json; 7 ben create shop/a/X.json; 8 ada take t6; 11 ben comment t7; 15 ada expire shop',
  ],
  [
    'edits merge from a base that an undelete of another row rewrote',
    1,
    '4 ada create shop/N.json; 5 ben replace t4; 6 ada undelete t4; 7 ben separate; 8 ada edit t5; 9 ben edit t5',
  ],
  [
    'two records that move from one key both keep their histories',
    1,
    '5 ben separate; 6 ada create shop/N.json; 7 ben create shop/N.json; 8 ben edit t7; 9 ada heal; 10 ada move-folder shop/ yard/a/; 11 ben move-folder yard/a/ yard/b/',
  ],
  [
    'equal resolutions are joined across a rename of the conflict',
    1,
    '4 ada create shop/N4.md; 5 ben separate; 6 ada reword t4; 7 ben reword t4; 8 ada heal; 9 ben separate; 10 ada move t4 shop/A.md; 11 ada choose-first t4; 12 ben choose-first t4; 14 ada heal; 15 cleo edit t4',
  ],
  [
    'equal resolutions are joined across a rename of one',
    1,
    '4 ada create shop/N4.md; 5 ben separate; 6 ada reword t4; 7 ben reword t4; 8 ada heal; 9 ben separate; 11 ada choose-first t4; 12 ben choose-first t4; 13 ada move t4 shop/A.md; 14 ada heal; 15 cleo edit t4',
  ],
  [
    'equal resolutions are joined after a rename',
    1,
    '4 ada create shop/N4.md; 5 ben separate; 6 ada reword t4; 7 ben reword t4; 8 ada heal; 9 ada move t4 shop/A.md; 10 ben separate; 11 ada choose-first t4; 12 ben choose-first t4; 14 ada heal; 15 cleo edit t4',
  ],
  [
    'a new note does not inherit the title conflict of a deleted one',
    1,
    '4 ada create shop/N4.md; 5 ben separate; 6 ada move t4 shop/A.md; 7 ben move t4 shop/B.md; 8 ada heal; 9 ben replace t4',
  ],
  [
    'the Trash is emptied of a note that two people replaced apart',
    1,
    '4 ada create shop/N.md; 5 ben separate; 6 ada edit t4; 7 ada replace t4; 8 ben replace t4; 9 ada heal; 10 ada empty-trash',
  ],
  [
    'an emptied row leaves the history of a numbered key that twins take',
    710007,
    '1 cleo create office/a/N1.json; 5 eve separate; 7 ben edit t1 12; 8 ben separate cleo; 9 eve separate dan; 11 eve edit t1 3; 12 ada replace t1; 13 cleo delete t1; 15 cleo undelete t1; 16 ben take t1; 17 cleo delete t1; 18 ada empty-trash; 19 ben separate; 21 ada heal; 23 eve delete t1; 25 cleo separate; 29 ben undelete t1; 32 eve delete t1; 33 ben empty-trash; 34 ada reuse-title office/a/N1+2.json; 35 cleo create-at-same office/a/N1+2.json',
  ],
  [
    'an emptied note leaves the history of its old key, whose twins have missed an edit',
    710007,
    '4 ada create shop/N.md; 5 ben separate; 6 ben edit t4; 7 ada move t4 shop/M.md; 8 cleo separate; 9 ada reuse-title shop/N.md; 10 cleo create-at-same shop/N.md; 11 ada heal; 12 ada delete t4; 13 ada empty-trash',
  ],
  [
    'a version that two devices moved apart, and one replaced, leaves search and reminders',
    1,
    '2 cleo create shop/a/N2.json; 13 cleo separate; 14 ben move-bucket shop/ yard/; 23 cleo move-bucket shop/ yard/; 26 ben assign t2 Bert',
  ],
];
