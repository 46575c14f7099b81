import { type Box, memoByValue } from '../../../../ui/index.ts'

export const STEEL = 'var(--kafka-steel)'
const PADLOCK = 'M-11-8h22q6 0 6 6v16q0 6-6 6h-22q-6 0-6-6v-16q0-6 6-6zm9 15v7h4v-7a4 4 0 1 0-4 0z'

/** Bars and a padlock around the records of open transactions. If it reads them anyway, there is only a frame. */
export const Cage = memoByValue(function Cage(props: { box: Box; isLocked: boolean; way: number; size?: number }) {
  const { box, isLocked, way, size = Math.max(0.5, box.width / 170) } = props
  const x = box.x - 9 * size
  const y = box.y - 2 * size
  const width = box.width + 18 * size
  const height = box.height + 6 * size
  const bars = [0.14, 0.285, 0.43, 0.57, 0.715, 0.86].map((at) => `M${x + at * width} ${y}v${height}`).join('')
  return (
    <g className="kafka-cage" fill="none" style={{ stroke: STEEL }} pointerEvents="none">
      <rect {...{ x, y, width, height }} rx={9 * size} strokeWidth={6 * size} />
      {isLocked && (
        <>
          <path d={bars} strokeWidth={3.2 * size} />
          <g transform={`translate(${x + width * (0.5 + way * 0.5)} ${y + height / 2}) scale(${size * 1.15})`}>
            <path d="M-10-6v-6a10 10 0 0 1 20 0v6" strokeWidth={5} stroke="#c98a12" />
            <path d={PADLOCK} fill="#f0b429" fillRule="evenodd" stroke="none" />
          </g>
        </>
      )}
    </g>
  )
})
