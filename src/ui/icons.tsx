import { memo, type ReactNode } from 'react'

export type IconName = keyof typeof SHAPES

/** Custom icons, because emoji fonts are unreliable. They are 16 units wide and match the surrounding text. */
export const Icon = memo(function Icon({ name, size = 16 }: { name: IconName; size?: number }) {
  return (
    <svg
      className="icon"
      width={size}
      height={size}
      viewBox="0 0 16 16"
      fill="none"
      stroke="currentColor"
      strokeWidth={1.6}
      strokeLinecap="round"
      strokeLinejoin="round"
      aria-hidden="true"
    >
      {SHAPES[name]}
    </svg>
  )
})

const filled = (d: string): ReactNode => <path d={d} fill="currentColor" stroke="none" />
const path = (d: string): ReactNode => <path d={d} />

const SHAPES = {
  dots: <path d="M2 13h0M6 13h0M10 13h0M14 13h0M6 8.5h0M10 8.5h0M6 4h0" strokeWidth={3} />,
  flask: path('M5.5 2h5M6.5 2v4.2L2.9 12.5a1 1 0 0 0 .9 1.5h8.4a1 1 0 0 0 .9-1.5L9.5 6.2V2M4.5 10h7'),
  book: path('M8 4C6.5 2.8 4.5 2.6 2 3v9.5c2.5-.4 4.5-.2 6 1 1.5-1.2 3.5-1.4 6-1V3c-2.5-.4-4.5-.2-6 1zv9.5'),
  play: filled('M4.5 2.8v10.4c0 .5.5.8.9.5l8-5.2c.4-.3.4-.8 0-1L5.4 2.3c-.4-.3-.9 0-.9.5z'),
  pause: (
    <>
      <rect x="3.5" y="2.5" width="3.2" height="11" rx="1" fill="currentColor" stroke="none" />
      <rect x="9.3" y="2.5" width="3.2" height="11" rx="1" fill="currentColor" stroke="none" />
    </>
  ),
  start: (
    <>
      {path('M3 3v10')}
      {path('M13 3 6 8l7 5z')}
    </>
  ),
  fastForward: filled('M1 3.5v9L8 8zM8 3.5v9L15 8z'),
  stepBack: path('M3.5 3v10M12.5 3l-5 5 5 5'),
  stepForward: path('M12.5 3v10M3.5 3l5 5-5 5'),
  close: path('M3.8 3.8l8.4 8.4M12.2 3.8l-8.4 8.4'),
  chevronDown: path('M4 6.2 8 10.2l4-4'),
  chevronUp: path('M4 9.8 8 5.8l4 4'),
  chevronLeft: path('M9.8 4 5.8 8l4 4'),
  chevronRight: path('M6.2 4l4 4-4 4'),
  /** An arrow that jumps over a dot. */
  jump: (
    <>
      {path('M2 11.5c1-6 9-7.5 11-2M13.5 5.5v4.2h-4.2')}
      <circle cx="7.5" cy="12" r="1" fill="currentColor" />
    </>
  ),
  timeline: path('M1.5 3h7M5 8h9.5M3 13h7.5'),
  /** A line that winds between two handles. */
  frontier: (
    <>
      <circle cx="11" cy="3.5" r="2" />
      <circle cx="5" cy="12.5" r="2" />
      {path('M11 5.5c0 4-6 1-6 5M1.5 3.5H9M7 12.5h7.5')}
    </>
  ),
  /** Paths that part and meet again. */
  orders: path('M1.5 8l4.3-4.5L10.2 8l4.3-4.5M1.5 8l4.3 4.5L10.2 8l4.3 4.5'),
  fork: path('M2 11h5.5c3 0 2.5-6 6.5-6M2 11h12'),
  scissors: (
    <>
      <circle cx="4" cy="4" r="2" />
      <circle cx="4" cy="12" r="2" />
      {path('M5.6 5.2 13.5 12M5.6 10.8 13.5 4')}
    </>
  ),
  power: path('M8 1.8v6M4.6 4a5.4 5.4 0 1 0 6.8 0'),
  pencil: path('M2.5 13.5l.8-3.3 7.6-7.6a1.4 1.4 0 0 1 2 0l.5.5a1.4 1.4 0 0 1 0 2l-7.6 7.6zM9.5 4l2.5 2.5'),
  question: (
    <>
      {path('M5.6 5.9a2.5 2.5 0 1 1 3.7 2.2c-.9.5-1.3 1-1.3 1.9')}
      <circle cx="8" cy="12.7" r=".95" fill="currentColor" stroke="none" />
    </>
  ),
  search: path('M11.5 7a4.5 4.5 0 1 1-9 0 4.5 4.5 0 0 1 9 0zM10.4 10.4l3.4 3.4'),
  arrow: path('M2.5 8h10.5M9.2 4.2 13 8l-3.8 3.8'),
  more: (
    <>
      {[3, 8, 13].map((cx) => (
        <circle key={cx} cx={cx} cy="8" r="1.4" fill="currentColor" stroke="none" />
      ))}
    </>
  ),
  check: path('M3 8.5 6.5 12 13 4.5'),
  undo: path('M5.5 3 2.5 6l3 3M2.8 6h6.7a3.8 3.8 0 0 1 0 7.5H6'),
  plus: path('M8 3v10M3 8h10'),
  minus: path('M3 8h10'),
  sliders: (
    <>
      {path('M2 4.5h5.2M11.3 4.5H14M2 11.5h2.7M8.8 11.5H14')}
      <circle cx="9.2" cy="4.5" r="1.9" />
      <circle cx="6.8" cy="11.5" r="1.9" />
    </>
  ),
  share: path('M8 9.5V2M5 4.7 8 1.8l3 2.9M3 8v5.5h10V8'),
} as const
