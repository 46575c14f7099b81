/** A ref that makes a box a stop for Tab, so that the arrow keys can scroll it. */
export const scrollsByKeyboard = (box: HTMLElement | null): void => box?.setAttribute('tabindex', '0')
