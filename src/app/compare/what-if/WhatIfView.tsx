import { type ReactNode, useMemo, useState } from 'react'
import { formatInstant } from '../../../base/units.ts'
import { withFullStop } from '../../../features/situation/sentences.ts'
import { comparedText, saysOf, sentenceOf } from '../../../features/what-if/sentences.ts'
import { actions } from '../../core/actions.ts'
import { willOpen } from '../../core/open/pending.ts'
import { useStore } from '../../core/store.ts'
import { useLeading } from '../../frame/caption/beat.ts'
import { TwoStages } from '../../frame/stage/TwoStages.tsx'
import { PopoverButton } from '../../play/survey/PopoverButton.tsx'
import { Arrived } from '../Arrived.tsx'
import { compareCursor } from '../compare-controller.ts'
import { useCompare } from '../compare-state.ts'
import { useCompareKeys } from '../use-compare-keys.ts'
import { goOnFrom } from './open-twins.ts'
import { TwinCauses, useTwinCauses, Why } from './TwinCauses.tsx'
import { TwinDock } from './TwinDock.tsx'
import { capitalized, luckText, MARKS, resultsOf, toneOf } from './words.ts'
import { TwoCurves } from './TwoCurves.tsx'
import type { Contrast } from '../../../features/what-if/verdict.ts'
import { twinStops } from '../../core/stops/list.ts'
import { playerOf } from '../../core/stops/player.ts'
import { useViewFocus } from '../../play/survey/use-view-focus.ts'
import '../../play/survey/survey.css'
import '../compare.css'
import './what-if.css'

const setCovered = (isCovered: boolean): void => useCompare.setState({ isCovered, isAsking: false })

/** A run beside its twin, in the place of stage, caption and dock. `share` is the content of its *Share*. */
export function WhatIfView({ share }: { share: ReactNode }) {
  const root = useViewFocus()
  const isPresenting = useStore((s) => s.presenting !== null)
  const isCovered = useCompare((s) => s.isAsking || (s.isCovered && isPresenting))
  const isBusy = useCompare((s) => s.isJudging)
  // A phone has room for only one stage, so it opens with the chart of both runs.
  const [wantsCurves, setWantsCurves] = useState(() => matchMedia('(max-width: 700px)').matches)
  const curves = useCompare(({ verdict, playing }) => {
    const results = verdict?.told[0]?.sides
    return !playing && results?.every(({ curve }) => curve) ? results : undefined
  })
  const hasCauses = useTwinCauses((causes) => causes !== null) && !isCovered
  useCompareKeys()
  const player = playerOf({ stops: twinStops(), index: isCovered ? 0 : 1, show: (to) => setCovered(to === 0) })
  const { position, next = actions.closeDialog, back = actions.closeDialog } = player
  useLeading(isPresenting ? { ...position, next, back, isSettled: true, isCue: true } : null)
  return (
    <main ref={root} className="what-if" tabIndex={-1} lang="en" aria-label="What if…" data-busy={isBusy || undefined}>
      <div className="what-if-picture">
        <Conclusion isCovered={isCovered} isHidden={hasCauses}>
          {curves && (
            <button
              type="button"
              className="what-if-link"
              data-picture="none"
              onClick={() => setWantsCurves(!wantsCurves)}
            >
              {wantsCurves ? 'Servers' : 'One chart'}
            </button>
          )}
        </Conclusion>
        <Stages isCovered={isCovered} curves={wantsCurves ? curves : undefined} />
      </div>
      <TwinDock share={share} />
    </main>
  )
}

const COVER = (
  <button type="button" className="what-if-cover" onClick={() => setCovered(false)}>
    <span aria-hidden="true">?</span> Show what happens
  </button>
)
const RESULTS = [<Result key={0} side={0} />, <Result key={1} side={1} />] as const
const TOOLS = [<GoOn key={0} side={0} />, <GoOn key={1} side={1} />] as const

function Stages({ isCovered, curves }: { isCovered: boolean; curves: Contrast['sides'] | undefined }) {
  const runs = useCompare((s) => s.sides)
  const playing = useCompare((s) => s.playing)
  const lab = useStore((s) => s.lab)
  const speed = useStore((s) => s.speed)
  const causes = useTwinCauses()
  if (runs === null || lab === null) return null
  if (causes !== null && !isCovered) return <TwinCauses causes={causes} names={[runs[0].name, runs[1].name]} />
  if (curves && !isCovered) return <TwoCurves results={curves} names={[runs[0].name, runs[1].name]} tools={TOOLS} />
  return (
    <TwoStages
      {...{ runs, lab, playing, speed }}
      scale={1}
      cursor={compareCursor}
      tools={TOOLS}
      results={RESULTS}
      cover={isCovered && COVER}
    />
  )
}

function GoOn({ side }: { side: 0 | 1 }) {
  // A challenge limits what may be changed.
  const isTwin = useCompare((s) => side === 1 && s.sides?.[1].branch === null)
  if (useStore((s) => s.mode.type === 'challenge') && isTwin) return null
  return (
    <button type="button" className="what-if-link" onClick={() => goOnFrom(side)}>
      Go on <span>from here</span>
    </button>
  )
}

function Result({ side }: { side: 0 | 1 }) {
  const verdict = useCompare((s) => s.verdict)
  const results = useMemo(() => (verdict ? resultsOf(verdict, side) : []), [verdict, side])
  const luck = useCompare((s) => s.luck)
  const earlier = useCompare(({ sides, playing }) => {
    const at = sides?.[side].frame?.moment.at
    if (playing || verdict === null || at !== verdict.stills[side]) return null
    return at < Math.max(verdict.at, results[0]?.at ?? 0) && formatInstant(at)
  })
  if (verdict === null) return null
  const tone = toneOf(verdict, side, luck)
  return (
    <div className="what-if-result">
      <span data-fared={tone}>
        <span aria-hidden="true">{MARKS[tone]} </span>
        {saysOf(results)
          .map((says) => withFullStop(capitalized(says)))
          .join(' ')}
      </span>{' '}
      {earlier && <small>Shown earlier, at {earlier}. </small>}
      <div data-picture="none">
        <PopoverButton title="Why?" text="Why?" className="link-button">
          {() => <Why side={side} />}
        </PopoverButton>
      </div>
    </div>
  )
}

const openChart = () => willOpen(import('./luck-chart.ts').then(({ openLuckChart }) => openLuckChart()))

interface ConclusionProps {
  isCovered: boolean
  /** The two diagrams of *Why?* need its room. */
  isHidden: boolean
  children: ReactNode
}

function Conclusion({ isCovered, isHidden, children }: ConclusionProps) {
  const names = [useCompare((s) => s.sides?.[0].name ?? ''), useCompare((s) => s.sides?.[1].name ?? '')] as const
  const verdict = useCompare((s) => s.verdict)
  const luck = useCompare((s) => s.luck)
  const isJudging = useCompare((s) => s.isJudging)
  const problem = useCompare((s) => s.problem)
  const arrival = useCompare((s) => s.arrival)
  const heading = verdict === null ? 'Replaying both runs…' : sentenceOf(names[1], verdict, luck)
  const question = isCovered ? `${names[1]}: what happens?` : null
  return (
    <div className="what-if-words" role="status" hidden={isHidden}>
      <h2>{problem === null ? (question ?? heading) : `One of the two stopped: ${problem}.`}</h2>
      {!isCovered && verdict && (
        <p>
          {verdict.caveats.length > 0 && <strong>With the change: {verdict.caveats.slice(0, 2).join(' ')} </strong>}
          {verdict.remark && <strong>{verdict.remark} </strong>}
          {verdict.told.length === 0 && `${comparedText(verdict)} `}
          {luck ? luckText(verdict, luck) : isJudging && 'Was it chance? Trying other seeds…'}{' '}
          {luck?.of && luck.runs.length > 0 && (
            <button type="button" className="what-if-link" data-picture="none" onClick={openChart}>
              Many runs
            </button>
          )}
          {children}
        </p>
      )}
      {arrival && (
        <div className={arrival.strayed.some(Boolean) ? undefined : 'visually-hidden'}>
          <Arrived {...{ arrival, names }} />
        </div>
      )}
    </div>
  )
}
