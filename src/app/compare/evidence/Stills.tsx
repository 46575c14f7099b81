import { useEffect, useRef, type RefObject, useCallback } from 'react'
import type { Pair } from '../../../files/comparison/comparison.ts'
import type { Still } from '../../../files/scenario/answer-fields.ts'
import { useSize, type Size } from '../../../ui/use-size.ts'
import { type Shown, useLabProps } from '../../frame/controls/use-shown.ts'
import { Loading } from '../../frame/stage/Loading.tsx'
import type { StagedRun } from '../../frame/stage/ReadOnlyStage.tsx'
import { TwoStages } from '../../frame/stage/TwoStages.tsx'
import { highlightEach } from '../../learn/lesson/highlight.ts'
import { useStill } from './use-still.ts'
import { loads } from '../../../ui/unsettled.ts'
import { painted } from '../../core/worker/wait-for-frame.ts'
import { useLate } from '../../../ui/later.ts'
import './stills.css'

/** The two pictures of a scenario's answer. Their runs are played before they are `shown`. */
export function Stills({ stills, shown }: { stills: readonly Still[]; shown: Shown | null }) {
  const [first, second] = stills as Pair<Still>
  const a = useStill(first)
  const b = useStill(second)
  if (shown === null) return null
  if (!a.run || !b.run) return <Loading />
  return <Pictures {...{ stills, shown }} runs={[a.run, b.run]} problems={[a.problem, b.problem]} />
}

/** A hall enlarges the stages only as far as both keep this much room. */
const LEAST_WIDTH = 1200

interface PicturesProps {
  stills: readonly Still[]
  shown: Shown
  runs: Pair<StagedRun>
  problems: Pair<string | undefined>
}

function Pictures({ stills, shown, runs, problems }: PicturesProps) {
  const { cursor, speed = 1, guide, study, scale: wanted = 1 } = useLabProps(shown)
  const root = useRef<HTMLDivElement>(null)
  const size = useSize(root)
  const scale = Math.min(wanted, Math.max(1, (size?.width ?? 0) / LEAST_WIDTH))
  const stacking = useStacking(root, size)
  useEffect(() => {
    highlightEach(
      runs.map(({ frame }, i) => ({
        within: `.stills section:nth-of-type(${i + 1})`,
        things: stills[i]?.highlight ?? [],
        leader: (frame?.view as { leader?: string | null } | undefined)?.leader ?? null,
      })),
    )
    return () => highlightEach([])
  }, [stills, runs])
  return (
    <div ref={root} className="stills" data-stacking={stacking}>
      <TwoStages
        {...{ runs, cursor, speed, guide, study, scale }}
        lab={shown.lab}
        playing={false}
        results={problems}
        opensOn={stills[1]?.other && !stills[0]?.other ? 0 : 1}
      />
    </div>
  )
}

/** In pixels. */
const SMALLEST_TEXT = 10
/** A wider window has room for both pictures side by side. */
const PHONE = 700

/**
 * Whether a phone shows two pictures one above the other. A stage shrinks its text with its room, so this tries it out
 * of sight, and measures.
 */
function useStacking(root: RefObject<Element | null>, size: Size | null): 'trying' | 'stacked' | undefined {
  const room = size !== null && innerWidth <= PHONE ? `${size.width} ${size.height}` : undefined
  // Only the browser knows the size of the text.
  const measure = useCallback(async () => {
    await Promise.allSettled(loads).then(painted).then(painted)
    return { room, isLegible: root.current !== null && isLegible(root.current) }
  }, [root, room])
  const tried = useLate(measure, room !== undefined)
  if (room === undefined) return undefined
  if (tried?.room !== room) return 'trying'
  return tried.isLegible ? 'stacked' : undefined
}

function isLegible(root: Element): boolean {
  const texts = [...root.querySelectorAll<SVGTextElement>('svg text')].filter(({ textContent }) => textContent)
  return texts.length > 0 && texts.every((text) => sizeOf(text) >= SMALLEST_TEXT)
}

function sizeOf(text: SVGTextElement): number {
  const { a = 1, b = 0 } = text.getScreenCTM() ?? {}
  return Number.parseFloat(getComputedStyle(text).fontSize) * Math.hypot(a, b)
}
