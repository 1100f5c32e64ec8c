import { test } from 'node:test';
import { assertMerged } from './marked-edits.ts';

test('a duplicate stays once if each side removes another copy', () => {
  assertMerged('Do {not |}not pay{| it}', 'Do not {not |}pay', 'Do not pay it');
  assertMerged('Call{ |} Tom', 'Call { |}Tom', 'Call Tom');
  assertMerged('{- Call Tom\n|}- Call Tom\n- Van', '- Call Tom{\n- Call Tom|}\n- Van{|s}', '- Call Tom\n- Vans');
  assertMerged('{1. Tom\n2|1}. Tom\n{3|2}. Van', '1. Tom\n{2. Tom\n3|2}. Van', '1. Tom\n2. Van');
  assertMerged('Sums\n{100\n|}100\n', 'Sums\n100\n{100\n|}', 'Sums\n100\n');
});

test('an edit of the copy that one side keeps is kept', () => {
  assertMerged('{- Call Tom\n|}- Call Tom{| today}\n', '- Call Tom\n{- Call Tom\n|}', '- Call Tom today\n');
});

test('two empty items or rows go if each side removes its own', () => {
  assertMerged('- Van{\n- [ ] |}\n- [ ] ', '- Van\n- [ ] {\n- [ ] |}', '- Van');
  assertMerged('1. Van{\n2. |}\n{3|2}. ', '1. Van\n2. {\n3. |}', '1. Van');
  assertMerged('Van{\n|}\n', 'Van\n{\n|}', 'Van');
});

test('a missing word counts once on either side of its space', () => {
  assertMerged('Do{| not} pay', 'Do {|not }pay', 'Do not pay');
});

test('a correction counts once if people type on after it', () => {
  assertMerged('May {10|9 at noon}', 'May {10|9}', 'May 9 at noon');
  assertMerged('May {10|9 at noon}', 'May {10|9.}', 'May 9 at noon.');
  assertMerged('Our addres{|s is new}', 'Our addre{|s}s', 'Our address is new');
  assertMerged('Keep t{eh|he van}', 'Keep t{e|}h{|e}', 'Keep the van');
});

test('a line that both sides move is moved once', () => {
  for (const move of ['{|- Van\n}- Rent{\n- Van|}\n- Tom', '{- Rent\n|}- Van{|\n- Rent}\n- Tom'])
    assertMerged(move, move, '- Van\n- Rent\n- Tom');
});

test('new items stay two after a shared correction', () => {
  assertMerged('- May {10|9\n- }', '- May {10|9\n- }', '- May 9\n- \n- ');
});

test('only the lists of Markdown are numbered again', () => {
  const [anna, ben] = ['1. Mai frei{|\n2. Mai Anna}\n', '1. Mai frei{|\n2. Mai Ben}\n'];
  const dates = '1. Mai frei\n2. Mai Anna\n2. Mai Ben\n';
  assertMerged(anna, ben, dates.replace('2. Mai Ben', '3. Mai Ben'));
  assertMerged(`Urlaub\n${anna}`, `Urlaub\n${ben}`, `Urlaub\n${dates}`, 'text/plain');
  assertMerged(`~~~\n${anna}~~~`, `~~~\n${ben}~~~`, `~~~\n${dates}~~~`);
});
