import { useState } from 'react'
import { useShallow } from 'zustand/react/shallow'
import type { Pair } from '../../../files/comparison/comparison.ts'
import { AskWhy } from '../../../ui/ask-why.ts'
import { onDemand } from '../../../ui/later.ts'
import { Drawer } from '../../frame/controls/Drawer.tsx'
import { scrollable } from '../../../ui/controls/scrollable.ts'
import { actions } from '../../core/actions.ts'
import { CaptionView } from '../../frame/caption/CaptionView.tsx'
import { READING_MS, useThrottled } from '../../frame/controls/use-throttled.ts'
import { useIsEdited } from '../../learn/lesson/editing.ts'
import { Reason } from '../../inspect/why/Reason.tsx'
import { Arrived } from '../Arrived.tsx'
import { sidesWords } from './caption.ts'
import { SidesDock } from './frame/SidesDock.tsx'
import { type SideShown, type SidesPlan, useSides } from './sides-state.ts'
import { SidesStage } from './stage/SidesStage.tsx'
import { useSidesKeys } from './use-sides-keys.ts'
import { useSituation } from './use-situation.ts'
import { useLabels, useLanguage } from '../../frame/caption/language.ts'
import { StoryWays } from '../../learn/story/StoryWays.tsx'
import { useOnwardFrom } from '../../learn/story/use-onward.ts'
import { backToStory, playSides } from './sides-controller.ts'
import { isAtBeats, isBeforeBeats, isLesson, isWatchingSides, sidesCueIndex } from './story.ts'
import { features } from '../../core/features.ts'
import type { Caption } from '../../../ui/lab-view.ts'
import { useScenarioWays } from '../../frame/dock/folding.ts'
import { PageScenario } from '../../learn/scenario/PageScenario.tsx'
import { QuietButton } from '../../../ui/controls/buttons.tsx'
import '../compare.css'
import './sides.css'

const SidesLesson = onDemand(async () => (await import('./lesson/SidesLesson.tsx')).SidesLesson)
const SidesTask = onDemand(async () => (await import('./lesson/SidesTask.tsx')).SidesTask)

/** The stage, the caption and the dock of two labs under one script. */
export function SidesView() {
  const plan = useSides((s) => s.plan)
  const sides = useSides((s) => s.sides)
  useSidesKeys()
  useLanguage(plan?.source)
  if (plan === null || sides === null || sides.some(({ frame }) => frame === null))
    return <p className="loading late">Both clusters are being started…</p>
  return (
    // The page's own run cannot answer Why? for these two.
    <AskWhy value={null}>
      <Page plan={plan} sides={sides} />
    </AskWhy>
  )
}

function Page({ plan, sides }: { plan: SidesPlan; sides: Pair<SideShown> }) {
  const pace = useSides((s) => (s.playing ? READING_MS : 0))
  const arrival = useSides((s) => s.arrival)
  const hasBeat = useSides(isAtBeats)
  const [reason, setReason] = useState<string | null>(null)
  if (reason !== null && pace > 0) setReason(null)
  // Stages update every frame; text updates ten times a second.
  const read = useThrottled(sides, pace) ?? sides
  const situation = useSituation(sides)
  const onWhy = (why?: string) => {
    actions.showDetails(why === undefined)
    setReason(why ?? null)
  }
  const isWatching = useSides(isWatchingSides)
  const ways = useScenarioWays()
  const isFolded = isWatching && ways === 'dock'
  const isEdited = useIsEdited(plan.source)
  return (
    <>
      <SidesStage sides={sides} situation={situation} />
      {reason !== null && (
        <Drawer title="Why?" atCaption="over" onClose={() => setReason(null)}>
          <div ref={scrollable} className="why">
            <Reason heading={reason.split('\n')[0] ?? null} paragraphs={reason.split('\n').slice(1)} />
          </div>
          <footer>
            <QuietButton onClick={() => onWhy()}>Show all requests and answers</QuietButton>
          </footer>
        </Drawer>
      )}
      <div className="guide-place sides-below">
        {arrival !== null && <Arrived arrival={arrival} names={[sides[0].name, sides[1].name]} />}
        {isEdited ? <features.BeatEditor /> : hasBeat && <SidesLesson key={plan.id} {...{ plan, situation, onWhy }} />}
        {plan.challenge !== null && <SidesTask key={plan.id} plan={plan} task={plan.challenge} />}
        {!isEdited && !hasBeat && plan.challenge === null && (
          <RunCaption {...{ plan, situation, onWhy }} sides={read} />
        )}
      </div>
      {isFolded && <PageScenario isDock />}
      {!isFolded && !isEdited && !isLesson(plan) && <SidesDock sides={read} situation={situation} />}
    </>
  )
}

function RunCaption({ onWhy, ...shown }: Parameters<typeof sidesWords>[0] & { onWhy(reason?: string): void }) {
  const acted = useSides(useShallow(({ done, isFree, reread, problem }) => ({ done, isFree, reread, problem })))
  const isWatching = useSides(isWatchingSides)
  const ways = useScenarioWays()
  const cue = useSides((s) => (s.problem === null ? s.outline?.cues[sidesCueIndex(s)] : undefined))
  const { text = '', hint, tone, why }: Caption = cue ?? sidesWords(shown, acted)
  const { isJustHealed, latest } = shown.situation
  const isBroken = !isJustHealed && latest?.said.some(({ broken }) => broken !== null) === true
  return (
    <div role="status" data-watching={isWatching || undefined}>
      <CaptionView
        {...{ text, hint, tone }}
        onWhy={isBroken || why !== undefined ? () => onWhy(why && `${text}\n${why}`) : undefined}
        guide={
          isWatching ? ways === 'caption' && <PageScenario /> : shown.plan.steps.length > 0 && <Ways {...shown.plan} />
        }
      />
    </div>
  )
}

function Ways({ id, steps: { length: steps } }: SidesPlan) {
  const { step, playing, left } = useSides(useShallow((s) => ({ step: s.step, playing: s.playing, left: s.left })))
  const isAhead = useSides(isBeforeBeats)
  const say = useLabels()
  return (
    <StoryWays
      {...{ step, steps, playing }}
      isOver={left === null && !isAhead && !playing}
      hasLeft={left !== null}
      back={isAhead ? undefined : backToStory}
      next={isAhead && !playing ? { label: say('continue'), open: () => playSides(true) } : undefined}
      onward={useOnwardFrom(id)}
    />
  )
}
