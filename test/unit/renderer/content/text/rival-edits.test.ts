import { test } from 'node:test';
import { assertMerged } from './marked-edits.ts';

const assertConflict = (one: string, other: string): void => assertMerged(one, other, undefined);

test('different changes of one number are a conflict', () => {
  assertConflict('Heat to 5{5|8} °C', 'Heat to 5{5|2} °C');
  assertConflict('Add {25|10}0 µl', 'Add {25|50}0 µl');
  assertConflict('Add {2|}5{|0}0 µl', 'Add {25|10}0 µl');
  assertConflict('Add {2|3}50 µl', 'Add 25{0|1} µl');
  assertConflict('Add {55|about 58} µl', 'Add {55|about 52} µl');
  assertConflict('{3|4}. Mai frei', '{3|5}. Mai frei');
  assertConflict('用量{三|四}百五十克', '用量三百{五|六}十克');
});

test('a number includes its added digits, its sign and its separators', () => {
  assertConflict('Order 55{|0}', 'Order {|1}55');
  assertConflict('Order 55{|0}', 'Order {|1}55{|0}');
  assertConflict('Store at {-|}20', 'Store at -2{0|5}');
  assertConflict('Store at {|−}20', 'Store at 2{0|5}');
  assertConflict('Spin {1|2}.5 min', 'Spin 1.{5|7} min');
  assertConflict('Pay {1|2} 000 €', 'Pay 1 {0|5}00 €');
  assertConflict('At {10|11}:30', 'At 10:{30|45}');
  assertConflict('Due 2027-0{1|2}-04', 'Due 2027-01-{04|30}');
  assertConflict('Take {5|6}.', 'Take 5.{|2}');
});

test('digits that two people type at one place make no number', () => {
  assertConflict('Room {|12}', 'Room {|5 tubes}');
});

test('different changes of one word are a conflict', () => {
  assertConflict('Stir the sample{|s}', 'Stir the sample{|r}');
  assertConflict('Stir the sample{|s}', 'Stir the {sample|probe}');
  assertConflict('Please {|un}do it', 'Please {|re}do it');
  assertConflict('Use {red|dark blue} ink', 'Use {red|dark green} ink');
  assertConflict('Part {KD|KF}-551', 'Part KD-55{1|3}');
});

test('a correction of a word that the other side erases is a conflict', () => {
  assertConflict('Heat to{ 55 °C|}', 'Heat to 5{5|8} °C');
  assertConflict('- Van{\n- Order 55|}\n- Rent', '- Van\n- Order {5|}5\n- Rent');
});

test('different changes of one cell are a conflict, also beside a new column', () => {
  const table = (extra: string, value: string): string =>
    `| What | Value |${extra}\n| --- | --- |${extra}\n| Heat | ${value} |${extra}\n`;
  assertConflict(table('', '5{5|8}'), table('', '5{5|2}'));
  assertConflict(table('{| --- |}', '5{5|8}'), table('', '5{5|2}'));
  assertMerged(table('{| --- |}', '{|to }55'), table('', '5{5|2}'), table(' --- |', 'to 52'));
});

test('changes of different words, and text beside a correction, are merged', () => {
  assertMerged('Add {5|6} ml', 'Add 5 {ml|µl}', 'Add 6 µl');
  assertMerged('Add {5|6}, {|then }7', 'Add 5, {7|8}', 'Add 6, then 8');
  assertMerged('Add {|**}55{|**}', 'Add 5{5|8}', 'Add **58**');
  assertMerged('Add 55{|, then stir}', 'Add 5{5|8}', 'Add 58, then stir');
  assertMerged('Add {|about }5{5|8}', 'Add 5{5|8}', 'Add about 58');
  assertMerged('- May {10|9\n- Van}', '- May {10|9\n- Van}', '- May 9\n- Van\n- Van');
  assertMerged('今天{买|卖}书', '今天买{书|笔}', '今天卖笔');
});
