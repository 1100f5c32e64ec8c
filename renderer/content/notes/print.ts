/** Renders a whole note as static DOM, for printing and for the clipboard. */
import { draw, type DrawParts } from './draw.ts';
import { piecesOf, type Piece } from './pieces.ts';
import { webUrlOf, type WrittenTarget } from '../../../main/shared/links/targets.ts';

export function renderForPrint(text: string, picture: DrawParts['picture']): readonly (HTMLElement | string)[] {
  return draw(withLineBreaks(piecesOf(text)), {
    picture,
    link(element, target) {
      const url = webUrlOf(target);
      if (url !== undefined) element.href = url;
    },
  });
}

/** Another app lacks the window's style sheet, and would show a newline as a space. */
function withLineBreaks(pieces: readonly (Piece | string)[]): readonly (Piece | string)[] {
  return pieces.flatMap((piece): readonly (Piece | string)[] => {
    if (typeof piece === 'string')
      return piece.split(/(\n)/).map((part) => (part === '\n' ? { tag: 'br', in: [] } : part));
    return [piece.tag === 'pre' || piece.tag === 'img' ? piece : { ...piece, in: withLineBreaks(piece.in) }];
  });
}

export function pictureTargetsIn(text: string): readonly WrittenTarget[] {
  const inside = (pieces: readonly (Piece | string)[]): readonly WrittenTarget[] =>
    pieces.flatMap((piece) =>
      typeof piece === 'string'
        ? []
        : piece.tag === 'img' && piece.target !== undefined
          ? [piece.target]
          : inside(piece.in),
    );
  return inside(piecesOf(text));
}
