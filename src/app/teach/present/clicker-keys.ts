/** What a presentation clicker's buttons mean. Models differ in the keys that they send. */
export const CLICKER_KEYS: Partial<Record<string, 'goOn' | 'goBack' | 'blank'>> = {
  PageDown: 'goOn',
  ArrowDown: 'goOn',
  PageUp: 'goBack',
  ArrowUp: 'goBack',
  b: 'blank',
  B: 'blank',
  '.': 'blank',
}
