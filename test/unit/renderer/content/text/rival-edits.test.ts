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

const assertAfter = (saves: readonly string[], one: string, other: string, expected: string | undefined): void =>
  assertMerged(one, other, expected, 'text/markdown', saves);

test('only a list item that has moved is numbered again', () => {
  assertConflict('{3|4}. Mai frei\n\nText{|\n}', '{3|5}. Mai frei\n\nText');
  assertConflict('1. a\n{2|3}. b{|\n}', '1. a\n{2|4}. b');
  assertMerged('1. a{|\n2. x}\n{2|3}. b', '1. a{|\n2. y\n3. z}\n{2|4}. b', '1. a\n2. x\n3. y\n4. z\n5. b');
});

test('further signs and separators belong to a number', () => {
  assertConflict('Add {250|100} µl', 'Add {250|100 000} µl');
  assertConflict('At {–|}20', 'At –2{0|5}');
  assertConflict('Pay {-|}$20', 'Pay -$2{0|5}');
  assertConflict('Seed {1|2}e+5', 'Seed 1e+{5|6}');
  assertConflict('Seed {10|2}^5', 'Seed 10^{5|6}');
});

test('a correction that both make is never written twice', () => {
  assertConflict('Heat {55|58}', 'Heat {55|>58}');
});

test('text that both erase goes, even if one erases more', () => {
  assertMerged('a\n{b c\nd e\n|}f', 'a\n{b c\n|}d e\nf', 'a\nf');
  assertMerged('Heat{ to 55 now|} ok', 'Heat to{ 55|} now ok', 'Heat ok');
});

test('people write on after new text, but not after an older word', () => {
  assertAfter(['- {|Call To}'], '- Call To{|m}', '- Call To{|Order tubes}', '- Call TomOrder tubes');
  assertAfter(['Use {|hexane}'], 'Use {hexane|ethanol}', 'Use {|cyclo}hexane', undefined);
  assertAfter(['Call {|Tom}'], 'Call {Tom|Tim}', 'Call Tom{|my}', undefined);
  assertAfter(['{|Please }do it'], 'Please {|un}do it', 'Please {|re}do it', undefined);
  assertAfter(['Use {|buffer}', '{|Now: }Use buffer'], 'Now: Use buffer{|s}', 'Now: Use buffer{|ed}', undefined);
});

test('different replacements of an erased word are a conflict, but new lines are not', () => {
  assertAfter(['Add{ 250|} µl'], 'Add{| 100} µl', 'Add{| 50} µl', undefined);
  assertAfter(['At {-20|} °C'], 'At {|-200} °C', 'At {|+20} °C', undefined);
  assertAfter(['- {todo|}'], '- {|Call Tom}', '- {|Order tubes}', '- Call Tom\n- Order tubes');
});

test('both sides may count up an item that an earlier save has counted up', () => {
  const saves = ['1. a{|\n2. b}\n{2|3}. c'];
  assertAfter(
    saves,
    '1. a{|\n2. x}\n{2|3}. b\n{3|4}. c',
    '1. a\n2. b{|\n3. y\n4. z}\n{3|5}. c',
    '1. a\n2. x\n3. b\n4. y\n5. z\n6. c',
  );
});
