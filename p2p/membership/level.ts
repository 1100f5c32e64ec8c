/**
 * The newest level of data formats that this release understands. See docs/design/levels.md.
 *
 *     0   releases up to 0.2
 *     1   0.3: files cut by content, emptying the Trash
 */
export const LEVEL = 1;
