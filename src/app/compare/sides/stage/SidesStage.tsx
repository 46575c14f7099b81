import { memo, useRef, useState } from 'react'
import type { Frame } from '../../../../engine/messages.ts'
import type { Pair } from '../../../../files/comparison/comparison.ts'
import type { LabProps } from '../../../../ui/lab-view.ts'
import { Segments } from '../../../../ui/controls/Segments.tsx'
import { AnswersContext } from '../../../../ui/stage/answers.ts'
import { StageChoiceContext } from '../../../../ui/stage/parts.tsx'
import { useSize } from '../../../../ui/use-size.ts'
import { Part } from '../../../frame/controls/Part.tsx'
import { hallScale, isOnSlide } from '../../../frame/controls/present-scale.ts'
import { useScale } from '../../../frame/controls/use-shown.ts'
import { useStore } from '../../../core/store.ts'
import { answersIn } from '../answers.ts'
import { SIDES } from '../../compare-state.ts'
import { actFromStage, pressServer } from '../sides-actions.ts'
import { sidesCursor } from '../sides-controller.ts'
import { type SideShown, useSides } from '../sides-state.ts'
import type { Situation } from '../use-situation.ts'
import { Answers } from './Answers.tsx'
import { Cluster } from './Cluster.tsx'
import { rowOf } from './seating.ts'
import './sides-stage.css'

export const canSharePicture = (sides: Pair<SideShown>): boolean =>
  sides.every(({ lab }) => lab.view.replicas !== undefined)

/** The width that two labs' own stages need beside each other. */
const WIDTH_OF_TWO = 1200

/** The side to show if only one fits: the reader's choice, or else the beat's. Undefined if the beat names none. */
function useMainSide() {
  const step = useSides((s) => s.step)
  const parts = useSides((s) => s.plan?.steps[s.step]?.stage?.parts)
  const [chosen, setChosen] = useState<{ step: number; side: 0 | 1 }>()
  const named = parts?.['first-side'] === false ? 1 : parts?.['second-side'] === false ? 0 : undefined
  return [
    named !== undefined && chosen?.step === step ? chosen.side : named,
    (side: 0 | 1) => setChosen({ step, side }),
  ] as const
}

const optionsOf = (sides: Pair<SideShown>) => SIDES.map((value) => ({ value, label: sides[value].name }))

const hasLeaders = ({ lab, frame }: SideShown, key: string): boolean =>
  frame !== null && lab.view.replicas?.(frame.view, frame.world, key).leaders != null

/** Two stores that cannot lie one above the other stand beside each other. A slim stage has cards in place of clients. */
function arrangement(width: number, height: number, isShared: boolean) {
  const isBeside = isShared && width < 840 && height < 440
  const fitsClients = isOnSlide() && width >= 600 && height >= 230
  return { isBeside, isSlim: isShared ? isBeside && !fitsClients : width < 700 }
}

/** Both clusters, with their answers to the latest request. */
export function SidesStage({ sides, situation }: { sides: Pair<SideShown>; situation: Situation }) {
  const root = useRef<HTMLElement>(null)
  const usual = useScale()
  const { width = innerWidth, height = innerHeight } = useSize(root) ?? {}
  const choice = useSides((s) => s.plan?.steps[s.step]?.stage)
  const isShared = useSides((s) => !s.ownStages) && (choice?.picture ?? 'stores') === 'stores' && canSharePicture(sides)
  const scale = isShared ? hallScale(usual, false) : usual
  const { isBeside, isSlim } = arrangement(width / scale, height / scale, isShared)
  const [main, choose] = useMainSide()
  const only = width / scale < WIDTH_OF_TWO ? main : undefined
  const hasBoth = only === undefined
  const { servers, apart, latest, isJustHealed } = situation
  const place = rowOf(servers, apart).indexOf(latest?.via ?? '')
  const comparesLeaders = sides.every((side) => hasLeaders(side, situation.key))
  return (
    <main
      ref={root}
      className="sides-stage"
      aria-label="Both clusters"
      data-slim={isSlim || isBeside || undefined}
      data-one={!hasBoth || undefined}
      data-own={!isShared || undefined}
    >
      <Question hasRoom={hasBoth} />
      {!hasBoth && <Segments label="The side on the stage" options={optionsOf(sides)} value={only} onChange={choose} />}
      <div className="sides-clusters">
        {(hasBoth ? SIDES : [only]).map((i) => (
          <section key={i} className="sides-side" data-side={i} aria-label={sides[i].name}>
            {hasBoth && !isShared && <h2>{sides[i].name}</h2>}
            {sides[i].frame !== null && (
              <Part name="This stage">
                <StageChoiceContext value={choice}>
                  <Side
                    frame={sides[i].frame}
                    lab={sides[i].lab}
                    name={sides[i].name}
                    operations={sides[i].operations}
                    side={i}
                    {...{ scale, isSlim, isShared, comparesLeaders, situation }}
                  />
                </StageChoiceContext>
              </Part>
            )}
          </section>
        ))}
      </div>
      {hasBoth && (isSlim || !isShared) && (
        <Answers
          first={sides[0].name}
          second={sides[1].name}
          latest={latest}
          isPast={isJustHealed}
          tail={isShared && place >= 0 ? (place + 0.5) / servers.length : null}
        />
      )}
    </main>
  )
}

const nothing = (): void => undefined
const shared: Pick<LabProps<unknown>, 'cursor' | 'onSelect' | 'onOpenMenu' | 'dispatch' | 'setWindow' | 'study'> = {
  cursor: sidesCursor,
  onSelect: nothing,
  onOpenMenu: pressServer,
  dispatch: actFromStage,
  setWindow: nothing,
  study: () => nothing,
}

interface SideProps extends Pick<SideShown, 'lab' | 'name' | 'operations'> {
  frame: Frame
  side: 0 | 1
  scale: number
  isSlim: boolean
  isShared: boolean
  comparesLeaders: boolean
  situation: Situation
}

const Side = memo(function Side({ frame, lab, operations, scale, isShared, ...rest }: SideProps) {
  const { view, world, moment } = frame
  const playing = useSides((s) => s.playing)
  const selected = useSides((s) => (isShared ? s.via : null))
  const speed = useStore((s) => s.speed)
  const presenting = useStore((s) => s.presenting !== null)
  const props = { ...shared, view, world, at: moment.at, playing, speed, scale, presenting, selected }
  const replicas = isShared ? lab.view.replicas?.(view, world, rest.situation.key) : undefined
  return (
    <div className="sides-picture">
      {replicas === undefined ? (
        <AnswersContext value={answersIn({ lab, frame, operations })}>
          <lab.view.Stage {...props} />
        </AnswersContext>
      ) : (
        <Cluster {...props} {...rest} replicas={replicas} />
      )}
    </div>
  )
})

/** A scenario's answer needs its question, so that stays even where there is little room. */
function Question({ hasRoom }: { hasRoom: boolean }) {
  const stays = useSides((s) => s.plan?.playback.type === 'cues')
  const question = useSides((s) => s.plan?.question ?? (stays ? s.plan?.title : undefined))
  if (question === undefined || !(hasRoom || stays)) return null
  return (
    <h2 className="stage-question" data-stays={stays}>
      {question}
    </h2>
  )
}
