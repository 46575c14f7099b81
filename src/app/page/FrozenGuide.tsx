import { nameIds } from '../../base/names.ts'
import { timer } from 'd3'
import { useEffect, useRef } from 'react'
import type { Moment } from '../../engine/messages.ts'
import type { Change } from '../../search/types.ts'
import { changeText } from '../../search/words.ts'
import { actions } from '../core/actions.ts'
import { BackButton, NextButton } from '../frame/caption/BeatButtons.tsx'
import { Caption } from './caption/Caption.tsx'
import { CaptionView } from '../frame/caption/CaptionView.tsx'
import { spelled } from '../core/names.ts'
import { client, cursor } from '../core/time/playback.ts'
import { useStore } from '../core/store.ts'
import { isOnPath, type OpenPath, usePaths } from '../inspect/search/open-path.ts'
import { useSearch } from '../inspect/search/search-controller.ts'
import { asSentence } from '../inspect/words.ts'
import { LinkButton } from '../../ui/controls/buttons.tsx'
import { isMotionReduced } from '../core/time/autoplay.ts'
import { nextFrame } from '../core/worker/wait-for-frame.ts'
import '../inspect/search/frozen.css'

/** The caption of a frozen run. A path of a search gets a sentence for each step. */
export function FrozenGuide() {
  const run = useStore((s) => s.run)
  const path = usePaths(({ paths }) => paths.find((one) => isOnPath(run, one)))
  const isBefore = useStore((s) => path !== undefined && (s.frame?.moment.at ?? Infinity) < path.trace.start.at)
  if (path !== undefined && !isBefore) return <PathCaption path={path} />
  return (
    <div className="frozen-place">
      <Caption />
      {path === undefined && (
        <p className="frozen-note">
          This run ends frozen: messages, timers and disks wait for you.{' '}
          <LinkButton onClick={thaw}>Let it run on</LinkButton>
        </p>
      )}
    </div>
  )
}

function thaw(): void {
  const { run, frame } = useStore.getState()
  const at = Math.max(frame?.moment.at ?? 0, run?.commands.at(-1)?.at ?? 0)
  actions.seek(at)
  void nextFrame().then(() => {
    actions.dispatch({ type: 'freeze', on: false })
    actions.play()
  })
}

function PathCaption({ path }: { path: OpenPath }) {
  const { steps, start } = path.trace
  const done = useStore((s) => steps.findLastIndex(({ moment }) => moment.steps <= (s.frame?.moment.steps ?? 0)) + 1)
  const hasSearch = useSearch((s) => s.job?.run.setup === path.job.run.setup)
  const goTo = useGlide()
  const step = steps[done - 1]
  const isEnd = done === steps.length
  const ending = isEnd ? path.ending : null
  const told = step === undefined ? [] : [step.caption, ...step.effects].map((text) => asSentence(spelled(text)))
  const [text = 'The search starts here.', ...more] = ending === null ? told : [ending.text, ...told.slice(0, 1)]
  const backToSearch = hasSearch ? () => actions.openDialog('search') : undefined
  return (
    <div className="caption-place path-caption">
      <CaptionView
        isLive
        text={text}
        tone={ending?.tone}
        hint={
          more.slice(0, 2).join(' ') ||
          (done === 0 ? 'Time is frozen: each step is one event that the search chose.' : '')
        }
        above={
          <>
            {path.name} · {done === 0 ? 'start' : `step ${done} of ${steps.length}`}
            {steps.length > LONG_PATH && !isEnd && (
              <LinkButton onClick={() => goTo(steps.at(-1)?.moment ?? start)}>Skip to the end</LinkButton>
            )}
            {backToSearch && <LinkButton onClick={backToSearch}>Back to the search</LinkButton>}
          </>
        }
        guide={
          <>
            <BackButton onClick={done === 0 ? undefined : () => goTo(steps[done - 2]?.moment ?? start)} />
            <NextButton
              ref={takeFocus}
              isQuiet={isEnd}
              onClick={isEnd ? thaw : () => goTo(steps[done]?.moment ?? start)}
            >
              {isEnd ? 'Let it run on' : 'Next step'}
            </NextButton>
          </>
        }
      >
        {step && <Changes changes={step.changes} />}
      </CaptionView>
    </div>
  )
}

/** The fields that a step changed. */
function Changes({ changes }: { changes: readonly Change[] }) {
  if (changes.length === 0) return null
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- it scrolls
    <ul className="path-changes row plain-list" aria-label="Changed fields" tabIndex={0}>
      {changes.map(changeText).map((text) => (
        <li key={text}>{nameIds(text)}</li>
      ))}
    </ul>
  )
}

/** The button that opened the path is gone. */
const takeFocus = (button: HTMLElement | null): void => button?.focus()

const LONG_PATH = 12
const GLIDE_MS = 600

/** Plays forward to a moment and stops exactly there. Going back is instant. */
function useGlide(): (to: Moment) => void {
  const glide = useRef<{ stop(): void; to: Moment } | null>(null)
  useEffect(() => () => glide.current?.stop(), [])
  return (to) => {
    actions.pause()
    const from = cursor.now()
    // A second press skips the motion.
    const isInstant = to.at <= from || glide.current?.to === to || isMotionReduced()
    glide.current?.stop()
    glide.current = null
    if (isInstant) return client.showMoment(to)
    const motion = timer((ms) => {
      if (ms < GLIDE_MS) return actions.seek(Math.min(to.at - 1, from + ((to.at - from) * ms) / GLIDE_MS))
      motion.stop()
      glide.current = null
      client.showMoment(to)
    })
    glide.current = { stop: () => motion.stop(), to }
  }
}
