import { memo, useMemo, useState } from 'react'
import type { Interval } from '../../../base/space-time/time-scale.ts'
import { type Micros, SECOND } from '../../../base/units.ts'
import { actions } from '../../core/actions.ts'
import type { PageState } from '../../core/state.ts'
import { useStore } from '../../core/store.ts'
import { cursor } from '../../core/time/playback.ts'
import { isMarked, marksOf } from '../../core/time/scale.ts'
import { endlessScale, linearScale, type Scale, useStoryScale } from './scale.ts'
import { ScrubberView } from './ScrubberView.tsx'
import { makingOf } from '../../core/mode.ts'
import { features } from '../../core/features.ts'
import { flushSeek, seekSoon } from './seek-soon.ts'
import { storiesOf, useReadable } from '../controls/use-throttled.ts'
import { useDiagramWindow } from './shown-window.ts'
import type { AnyRun, Tree } from '../../../engine/messages.ts'
import { forkOf } from './fork.ts'

/** Update interval of the marks during playback. */
const MARKS_MS = 400
/** The scrubber starts with room for this much real time at the lab's speed, and grows in steps. */
const FIRST_SECONDS = 15
const GROWTH = 1.4
const MIDDLE_SECONDS = 7

/** The scrubber of the page's run, with its other branches and the window of the space-time diagram. */
export const Scrubber = memo(function Scrubber() {
  const rails = useRails()
  const furthest = Math.max(0, ...rails.map(({ to }) => to))
  const wanted = useStore((s) => endOf(s, furthest))
  // The scale stays still during a drag.
  const [held, setHeld] = useState<Micros | null>(null)
  const end = held ?? wanted
  const stories = useReadable(storiesOf, MARKS_MS)
  const isEditing = useStore((s) => makingOf(s) === 'edit')
  const hasDiagram = useStore((s) => s.timeline)
  const scale = useScale(end, hasDiagram || isEditing)
  const marks = useMemo(() => {
    const important = stories.filter(isMarked)
    return marksOf(important, end / (innerWidth > 640 ? 36 : 9)).map(({ story }) => story)
  }, [stories, end])
  const onHold = (isHeld: boolean) => {
    setHeld(isHeld ? end : null)
    // Flush the pending seek, so that it precedes the next action, such as Play.
    if (!isHeld) flushSeek()
  }
  return (
    <ScrubberView {...{ cursor, end, scale, marks, onHold, reached }} onSeek={held === null ? actions.seek : seekSoon}>
      {hasDiagram && <DiagramWindow end={end} />}
      {isEditing && <features.StepPins end={end} />}
      <Rails rails={rails} share={scale.shareOf} />
    </ScrubberView>
  )
})

/** After its stops, a story keeps the instant in the middle that `MIDDLE_SECONDS` reach at its opening speed. */
function useScale(end: Micros, isLinear: boolean): Scale {
  const story = useStoryScale()
  const question = useStore((s) => (s.scenario?.playback.type === 'cues' ? undefined : s.question))
  const speed = useStore((s) => s.speed)
  const [opened, setOpened] = useState({ question, speed })
  if (opened.question !== question) setOpened({ question, speed })
  const middle = isLinear || question === undefined ? Infinity : MIDDLE_SECONDS * SECOND * opened.speed
  const own = useMemo(() => (Number.isFinite(middle) ? endlessScale(middle) : linearScale(end)), [middle, end])
  return isLinear ? own : (story ?? own)
}

const reached = () => useStore.getState().reached

function endOf({ lab, reached }: PageState, furthest: Micros): Micros {
  const least = FIRST_SECONDS * SECOND * (lab?.engine.defaults.speed ?? 1)
  const steps = Math.ceil(Math.log(Math.max(1, (1.03 * Math.max(reached, furthest)) / least)) / Math.log(GROWTH))
  return least * GROWTH ** steps
}

function DiagramWindow({ end }: { end: Micros }) {
  const { from, to } = useDiagramWindow()
  const left = Math.min(1, from / end)
  const transform = `translateX(${100 * left}%) scaleX(${Math.min(1, to / end) - left})`
  return <div className="scrubber-window" style={{ transform }} />
}

/** Other branches are lines above the track, each rising from its fork. The keyboard reaches them under *Branches*. */
function Rails({ rails, share }: { rails: readonly Rail[]; share: (at: Micros) => number }) {
  return rails.map(({ id, name, from, to }, i) => (
    <div
      key={id}
      className="scrubber-rail"
      title={`Go to the branch “${name}”`}
      style={{ left: `${100 * share(from)}%`, width: `${100 * (share(to) - share(from))}%`, marginTop: -6 * i }}
      onPointerDown={(event) => {
        event.stopPropagation()
        actions.switchBranch(id)
      }}
    />
  ))
}

/** Another branch, from its fork to the furthest instant that it reached. */
interface Rail extends Interval {
  id: number
  name: string
}

/** Rails for the latest branches, each starting where it diverges from the current run. */
function useRails(): readonly Rail[] {
  const tree = useStore((s) => s.tree)
  const commands = useStore((s) => s.run?.commands ?? NOTHING)
  return useMemo(() => railsOf(tree, commands), [tree, commands])
}

function railsOf({ branches }: Tree, commands: AnyRun['commands']): readonly Rail[] {
  return branches.slice(-MOST_RAILS).map(({ id, name, reached, commands: theirs }) => {
    const { at } = forkOf(theirs, commands)
    return { id, name, from: Math.min(at, reached), to: reached }
  })
}

const MOST_RAILS = 3
const NOTHING: AnyRun['commands'] = []
