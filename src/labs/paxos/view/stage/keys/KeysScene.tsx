import { hueColor, hueInk, hueSoft } from '../../../../../ui/hue.ts'
import type { Box } from '../../../../../ui/stage/geometry.ts'
import { Mark, Marks } from '../../../../../ui/stage/Mark.tsx'
import { memoByValue } from '../../../../../ui/stage/memo-by-value.ts'
import { Card } from '../../../../../ui/stage/scene/shapes.tsx'
import { Assembly, type SceneProps } from '../Assembly.tsx'
import { columnX, fit, type Frame } from '../frame.ts'
import { quorumName } from '../value/rounds.ts'
import { Lanes } from './Lanes.tsx'
import { ownerOf, type Plaque, plaqueOf, runnersOf, type Tag, tagOf } from './race.ts'

/** A Paxos for each key: the requests for one key race towards its name tag. */
export function KeysScene({ view, world, frame, picked, onPick }: SceneProps) {
  const { servers, keys, clients } = view
  const asked = clients.flatMap(({ request }) => (request !== null && 'key' in request.what ? request.what.key : []))
  const key = picked ?? view.latestKey ?? asked[0] ?? null
  const replicas = keys.find((one) => one.key === key)?.replicas
  const runners = runnersOf(view, key, world.flights)
  const { lanes, tag } = boxesOf(frame)
  return (
    <>
      {servers.map(({ id }, column) => (
        <PlaqueMark key={id} frame={frame} column={column} plaque={plaqueOf(view, replicas?.[column])} />
      ))}
      <Assembly
        {...{ view, world, frame }}
        poses={servers.map(({ id, rounds }) => {
          const own = rounds.find((one) => one.key === key && !one.isWaiting)
          const runner = runners.find((one) => one.id === own?.client && one.server === id)
          const adopted = own?.isForeign ? (own.adopted?.value ?? null) : null
          return {
            flag: adopted !== null ? ownerOf(adopted) : runner ? { text: runner.name, hue: runner.hue ?? 0 } : null,
          }
        })}
      />
      <Lanes quorum={quorumName(view)} frame={frame} box={lanes} runners={runners} />
      {key !== null && <NameTag frame={frame} box={tag} tag={tagOf(view, key)} />}
      {keys.length > 1 && !frame.isNarrow && (
        <KeyTabs box={tag} keys={keys.map((one) => one.key)} current={key} onPick={onPick} />
      )}
    </>
  )
}

/** The tag stands behind the finish line; on a phone, above the lanes. */
function boxesOf({ width, margin, groundY, bottomY, isNarrow, isTight }: Frame): { lanes: Box; tag: Box } {
  const y = groundY + (isNarrow ? 64 : isTight ? 26 : 40)
  const all = { x: margin, y, width: width - 2 * margin, height: bottomY - y - (isTight ? 6 : 12) }
  if (isNarrow) return { tag: { ...all, y: groundY - 4, height: 38 }, lanes: { ...all, width: all.width - 4 } }
  const tagWidth = Math.min(224, width * 0.18)
  const height = Math.min(tagWidth * 0.8, all.height - 20)
  return {
    lanes: { ...all, width: all.width - tagWidth - 1.5 * margin },
    tag: { x: width - 1.75 * margin - tagWidth, y: y + (all.height - height) / 2, width: tagWidth, height },
  }
}

const PlaqueMark = memoByValue(function PlaqueMark(props: { frame: Frame; column: number; plaque: Plaque }) {
  const { frame, column, plaque } = props
  const { texts, hue, kind } = plaque
  const isSolid = kind !== 'promised'
  const [width, height] = [Math.min(264, frame.step - (frame.step > 150 ? 20 : 6)), frame.wireY - frame.footY - 7]
  const fontSize = frame.step < 180 ? frame.font.small : frame.font.normal
  return (
    <g transform={`translate(${columnX(frame, column)} ${frame.footY + 3 + height / 2})`}>
      <rect className="card paxos-plinth" x={-width / 2} y={-height / 2} width={width} height={height} rx={8} />
      {hue !== null && (
        <rect
          x={-width / 2}
          y={-height / 2}
          width={width}
          height={height}
          rx={8}
          fill={isSolid ? hueColor(hue) : 'var(--panel)'}
          strokeDasharray={isSolid ? undefined : '7 5'}
          stroke={hueColor(hue)}
          strokeWidth={2}
        />
      )}
      <text className="title mid" y={fontSize * 0.34} style={{ fontSize, fill: isSolid ? hueInk(hue) : undefined }}>
        {fit(texts, width - 4, fontSize)}
      </text>
    </g>
  )
})

const NameTag = memoByValue(function NameTag({ frame, box, tag }: { frame: Frame; box: Box; tag: Tag }) {
  const { key, kind, state, says, hue } = tag
  const { width, height } = box
  const { font, isNarrow } = frame
  const band = height * 0.24
  const size = isNarrow ? 20 : Math.round(height * 0.32)
  const ink = { fontSize: font.normal + 2, fill: state === 'taken' ? hueInk(hue) : undefined }
  const fill = state === 'taken' ? hueColor(hue) : state === 'reserved' ? hueSoft(hue) : 'var(--prize)'
  return (
    <g role="img" aria-label={`${key} is ${says}`} transform={`translate(${box.x} ${box.y})`}>
      <Card x={0} y={0} width={width} height={height} />
      <rect
        width={width}
        height={height}
        rx={18}
        fill={fill}
        stroke={hue === null ? 'var(--gold)' : hueColor(hue)}
        strokeWidth={2.5}
      />
      {isNarrow ? (
        <text className="title mid" x={width / 2} y={height / 2 + 6} style={ink}>
          {fit(`The ${kind} “${key}”: ${says}`, width - 12, ink.fontSize)}
        </text>
      ) : (
        <>
          <rect x={10} y={band} width={width - 20} height={height - 2 * band} rx={6} fill="var(--panel)" />
          <text className="mid" x={width / 2} y={band / 2 + 7} style={ink}>
            The {kind}
          </text>
          <text className="name mid" x={width / 2} y={height / 2 + size * 0.3} style={{ fontSize: size }}>
            {fit(key, width - 30, size)}
          </text>
          <text className="name mid" x={width / 2} y={height - band / 2 + 6} style={ink}>
            {fit(says, width - 10, ink.fontSize)}
          </text>
        </>
      )}
    </g>
  )
})

/** Chooses the key that the stage shows. The panel has all keys. */
function KeyTabs({
  box,
  keys,
  current,
  onPick,
}: {
  box: Box
  keys: readonly string[]
  current: string | null
  onPick(key: string): void
}) {
  const shown = keys.slice(0, Math.floor(box.width / 44))
  const pitch = Math.min(90, box.width / shown.length)
  return (
    <Marks label="Keys" ids={shown}>
      {shown.map((key, i) => (
        <Mark
          key={key}
          id={key}
          className="paxos-key-tab"
          label={`Show the key ${key}`}
          selected={key === current}
          at={{ x: box.x + i * pitch, y: box.y - 40 }}
          onPress={() => onPick(key)}
        >
          <rect width={pitch - 4} height={32} rx={16} />
          <text className="mid" x={pitch / 2 - 2} y={21}>
            {fit(key, pitch - 10, 15)}
          </text>
        </Mark>
      ))}
    </Marks>
  )
}
