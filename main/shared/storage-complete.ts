/** The window's storage lacks this item from the moment the desktop app erases it until all other items are back. */
export const COMPLETE_ITEM = 'ringleaf.complete';
