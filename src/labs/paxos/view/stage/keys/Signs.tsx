import { Appear, hueColor, hueInk, inset, Label, Mark, Marks, memoByValue, Presence } from '../../../../../ui/index.ts'
import type { Frame } from '../frame.ts'
import type { Tag } from '../../../view-model/claims.ts'

interface SignsProps {
  frame: Frame
  tags: readonly Tag[]
  /** The key that the pedestals show. */
  current: string | null
  onPick(key: string): void
}

/** A sign for each key hangs from the beam. The panel has the keys that do not fit. */
export const Signs = memoByValue(function Signs({ frame, tags, current, onPick }: SignsProps) {
  const { width, speechY, signsWidth: room } = frame
  const most = Math.max(1, Math.floor(room / 120))
  const first = Math.max(0, tags.findIndex(({ key }) => key === current) - most + 1)
  const shown = tags.slice(first, first + most)
  const pitch = Math.min(Math.max(170, speechY * 2.3), room / shown.length)
  return (
    <Marks label="Keys" ids={shown.map(({ key }) => key)}>
      <Presence>
        {shown.map((tag, i) => (
          <Appear key={tag.key} x={width / 2 + (i - (shown.length - 1) / 2) * pitch} y={0}>
            <Sign {...{ frame, tag, pitch, onPick }} isAside={tag.key !== current} />
          </Appear>
        ))}
      </Presence>
    </Marks>
  )
})

type SignProps = Pick<SignsProps, 'frame' | 'onPick'> & { tag: Tag; pitch: number; isAside: boolean }

function Sign({ frame, tag, pitch, isAside, onPick }: SignProps) {
  const width = pitch * (isAside ? 0.66 : 0.92)
  const { key, kind, state, says, hue } = tag
  const { speechY, font } = frame
  const top = speechY * 0.24
  const height = speechY * (isAside ? 0.62 : 0.78)
  const rim = speechY * 0.05
  const size = Math.round(Math.min(height * 0.42, width / 5.2))
  const isFull = !isAside && (state === 'taken' || state === 'clash')
  const color = state === 'clash' ? 'var(--bad)' : hueColor(hue)
  const face = `color-mix(in srgb, ${color} ${isFull ? 100 : state === 'free' ? 0 : 18}%, var(--panel))`
  const ink = !isFull ? 'var(--ink)' : state === 'clash' ? 'var(--on-strong)' : hueInk(hue)
  const board = { x: -width / 2, y: top, width, height }
  const chains = `M${-width / 3} ${top / 2}V${top}M${width / 3} ${top / 2}V${top}`
  const name = { y: top + height * 0.49 - size * 0.35, width: width - 3 * rim, size, weight: 700 }
  const note = { y: top + height * 0.8 - 5, width: width - 2 * rim, size: isAside ? font.small : font.normal }
  return (
    <Mark id={key} label={`${key}: ${says}`} selected={!isAside} onPress={() => onPick(key)}>
      <path d={chains} stroke="var(--scene-wood-shade)" strokeWidth={4} />
      <rect {...board} rx={2 * rim} fill="var(--scene-wood)" />
      <rect className="paxos-tinted" {...inset(board, rim)} rx={rim} style={{ fill: face }} />
      <Label {...name} text={kind === 'username' ? `@${key}` : key} className="paxos-carved" color={ink} />
      <Label {...note} text={says} weight={640} color={ink} />
    </Mark>
  )
}
