import type { Flying } from '../../../../kit/index.ts'
import {
  type Box,
  curved,
  Indoors,
  inset,
  type LabProps,
  type Look,
  pathOf,
  type Room,
  Scene,
  StagePart,
} from '../../../../ui/index.ts'
import type { FlowView } from '../../view-model/view-types.ts'
import { Ada, Robot } from '../parts/Cast.tsx'
import { least } from '../parts/layout.ts'
import { LostWord, Stilts } from '../parts/marks.tsx'
import { type LambdaLayout, layout } from './layout.ts'
import { factsOf } from '../../view-model/message-facts.ts'
import { Layers } from './Layers.tsx'
import { JobInput, Log } from './Log.tsx'
import { BATCH, type Drawn, heightOf, rowsOf, SPEED } from './rows.ts'
import { Sum } from './Sum.tsx'

export function LambdaStage(props: LabProps<FlowView>) {
  const { view } = props
  const under = (laid: LambdaLayout, room: Room) => (
    <>
      <Indoors {...room} floor={room.height - 70} panels={0} />
      {!room.narrow && (
        <>
          <Stilts {...laid.sum} ground={room.height - 64} />
          <Stilts {...laid.batch} ground={laid.speed.y + 4} />
          <Funnels view={view} layout={laid} />
        </>
      )}
    </>
  )
  return (
    <Scene
      {...props}
      {...{ layout, least, under }}
      label="One word in the log, the batch view and the speed view"
      message={(flight, laid) => lookOf(flight, laid as LambdaLayout, view)}
    >
      {(laid, { narrow }) => (
        <>
          <StagePart name="log">
            <Log view={view} layout={laid} />
            <JobInput view={view} layout={laid} />
          </StagePart>
          <Layers view={view} layout={laid} />
          {[0, 1, 2].map((task) => {
            const lost = view.line?.tuples.find((tuple) => tuple.state === 'lost' && tuple.task === task)
            return (
              lost && (
                <LostWord
                  key={task}
                  word={lost.word}
                  at={laid.laneOf(task, heightOf(view, laid.log, view.line?.number))(0.5)}
                />
              )
            )
          })}
          <StagePart name="answer">
            <Sum view={view} box={laid.sum} />
            <Robot view={view} id="s1" title="store" color="var(--gold)" />
            <Ada side={narrow ? 'left' : 'above'} />
          </StagePart>
        </>
      )}
    </Scene>
  )
}

/** Bands from the lines to their layer, and from both layers to the sum. */
function Funnels({ view, layout: { log, batch, speed, sum } }: Drawn) {
  const band = (from: Box, to: Box, fill: string) => {
    const edge = (a: number, b: number) => curved({ x: from.x + from.width, y: a }, { x: to.x, y: b })
    const back = pathOf(edge(from.y + from.height, to.y + to.height), 1, 0).replace('M', 'L')
    return <path d={pathOf(edge(from.y, to.y)) + back} fill={`color-mix(in srgb, ${fill} 42%, var(--panel))`} />
  }
  return [batch, speed].map((card) => {
    const color = card === batch ? BATCH : SPEED
    const own = rowsOf(view, log).filter((line) => line.color === color)
    const lines = own[0] && { ...log, y: own[0].box.y, height: own.length * own[0].box.height }
    const half = { ...sum, y: sum.y + 12 + (card === batch ? 0 : sum.height / 2 - 12), height: sum.height / 2 - 12 }
    return (
      <g key={color}>
        {lines && band(lines, inset(card, 0, 12), color)}
        {band(inset(card, 0, card.height * 0.25), half, color)}
      </g>
    )
  })
}

function lookOf({ type, facts, payload }: Flying, { laneOf, log }: LambdaLayout, view: FlowView): Look | null {
  if (type === 'Ask' || type === 'Answer') return { color: 'var(--dim)' }
  const { task, line } = factsOf({ facts })
  return type !== 'Word' || task === undefined
    ? null
    : { text: payload ?? undefined, color: SPEED, route: laneOf(task, heightOf(view, log, line)) }
}
