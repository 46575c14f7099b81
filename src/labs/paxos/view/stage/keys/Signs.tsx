import { Appear, hueColor, hueInk, Label, Mark, Marks, memoByValue, Presence } from '../../../../../ui/index.ts'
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
            <Mark
              id={tag.key}
              label={`${tag.key}: ${tag.says}`}
              selected={tag.key === current}
              onPress={() => onPick(tag.key)}
            >
              <Sign
                {...{ frame, tag }}
                width={pitch * (tag.key === current ? 0.92 : 0.66)}
                isAside={tag.key !== current}
              />
            </Mark>
          </Appear>
        ))}
      </Presence>
    </Marks>
  )
})

function Sign({ frame, tag, width, isAside }: { frame: Frame; tag: Tag; width: number; isAside: boolean }) {
  const { key, kind, state, says, hue } = tag
  const { speechY, font } = frame
  const top = speechY * 0.24
  const height = speechY * (isAside ? 0.62 : 0.78)
  const rim = speechY * 0.05
  const size = Math.round(Math.min(height * 0.42, width / 5.2))
  const isFull = !isAside && (state === 'taken' || state === 'clash')
  const color = state === 'clash' ? 'var(--bad)' : hueColor(hue)
  const face = `color-mix(in srgb, ${color} ${isFull ? 100 : state === 'free' ? 0 : 18}%, var(--panel))`
  const fill = !isFull ? 'var(--ink)' : state === 'clash' ? 'var(--on-strong)' : hueInk(hue)
  return (
    <>
      <path
        d={`M${-width / 3} ${top / 2}V${top}M${width / 3} ${top / 2}V${top}`}
        stroke="var(--scene-wood-shade)"
        strokeWidth={4}
      />
      <rect x={-width / 2} y={top} {...{ width, height }} rx={2 * rim} fill="var(--scene-wood)" />
      <rect
        className="paxos-tinted"
        {...{ x: rim - width / 2, y: top + rim, width: width - 2 * rim, height: height - 2 * rim, rx: rim }}
        style={{ fill: face }}
      />
      <Label
        text={kind === 'username' ? `@${key}` : key}
        className="paxos-carved"
        y={top + height * 0.49 - size * 0.35}
        width={width - 3 * rim}
        size={size}
        weight={700}
        color={fill}
      />
      <Label
        text={says}
        y={top + height * 0.8 - 5}
        width={width - 2 * rim}
        size={isAside ? font.small : font.normal}
        weight={640}
        color={fill}
      />
    </>
  )
}
