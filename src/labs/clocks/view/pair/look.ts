export const WIDE = {
  nearest: 100,
  /** The middle of the river, as a share of the way from the first path to the second. */
  river: 0.353,
  board: { font: 20, legs: 18, aside: 0 },
  verdict: (width: number) => ({ x: width / 2, y: 180, width, wraps: false }),
  table: { pad: 28, head: 37, pitch: 42, zoom: 1, name: 22 },
  person: { y: 77, size: 154, facing: 'left' },
  name: { y: 103, size: 20 },
  walks: true,
  hasHouses: true,
  hasRemarks: true,
  link: { clear: 0.62, slack: 0.14, slant: 1.62, letterAt: 0.36 },
  later: () => 50,
} as const

export const NARROW = {
  nearest: 15,
  river: 0.5,
  board: { font: 14, legs: 0, aside: 122 },
  verdict: (width: number) => ({ x: width - 68, y: 66, width: 116, wraps: true }),
  table: { pad: 14, head: 24, pitch: 36, zoom: 0.72, name: 15 },
  person: { y: 22, size: 56, facing: 'front' },
  name: { y: 40, size: 15 },
  walks: false,
  hasHouses: false,
  hasRemarks: false,
  link: { clear: 0.2, slack: 0, slant: 2.2, letterAt: 0.5 },
  later: (height: number) => height - 10,
} as const

/** The sizes, places and wordings of the two paths. Its layout chooses them once. */
export type Look = typeof WIDE | typeof NARROW

/** The colour of an arrow from one step to the next. */
export const LINK = 'var(--clocks-link)'
