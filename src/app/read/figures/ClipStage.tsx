import { type ReactNode, use, useEffect, useMemo, useRef, useState } from 'react'
import { useStore } from 'zustand'
import { formatDuration, formatInstant, MS } from '../../../base/units.ts'
import { IconButton, PrimaryButton } from '../../../ui/controls/buttons.tsx'
import { Segments } from '../../../ui/controls/Segments.tsx'
import { startStudy } from '../../core/worker/study-controller.ts'
import { ReadOnlyStage } from '../../frame/stage/ReadOnlyStage.tsx'
import type { Clip, StageFigure } from './figure.ts'
import { ClipPlayer } from './clip-player.ts'
import { LabsContext, labOf } from './labs.ts'
import { OpenInLab } from './OpenInLab.tsx'

interface StageProps {
  figure: StageFigure
  /** Shows only this one of its choices. */
  choice?: number | undefined
  /** On a slide, the number of clicks so far. */
  click?: number | undefined
  onChoose?(index: number): void
}

/** A figure that is a stage, with its one control. */
export function Stage({ figure: { clips, label }, choice, click = Infinity, onChoose }: StageProps) {
  const [chosen, setChosen] = useState(choice ?? 0)
  const clipAt = (index: number): Clip => {
    const clip = clips[index] as StageFigure['clips'][number]
    const still = clip.earlier[click]
    return still ? { ...clip, still } : clip
  }
  const [player] = useState(() => new ClipPlayer(clipAt(chosen)))
  const { action } = clipAt(chosen)
  const hasChoices = choice === undefined && clips.length > 1
  const choose = (index: number) => {
    player.rest(clipAt(index))
    setChosen(index)
    onChoose?.(index)
  }
  return (
    <Playable player={player}>
      {hasChoices && <span aria-hidden="true">{label}</span>}
      {hasChoices && (
        <Segments
          label={label}
          options={clips.map((one, value) => ({ value, label: one.label }))}
          value={chosen}
          onChange={choose}
        />
      )}
      {action && <PrimaryButton onClick={() => void player.act()}>{action.label}</PrimaryButton>}
    </Playable>
  )
}

/** A stage at rest. The styles of paper and of slides hide its controls. */
export function StageStill({ clip }: { clip: Clip }) {
  const [player] = useState(() => new ClipPlayer(clip))
  return <Playable player={player} />
}

/** A stage that plays at once, in the place of a diagram. */
export function Replay({ clip }: { clip: Clip }) {
  const [player] = useState(() => new ClipPlayer(clip))
  useEffect(() => player.restart(), [player])
  return <Playable player={player} />
}

function Playable({ player, children }: { player: ClipPlayer; children?: ReactNode }) {
  const { clip, side, isPlaying, until, problem, rests } = useStore(player.store)
  const lab = labOf(use(LabsContext), clip.run.lab)
  const root = useRef<HTMLDivElement>(null)
  useEffect(() => {
    const observer = new IntersectionObserver((entries) => entries.at(-1)?.isIntersecting || player.pause())
    if (root.current) observer.observe(root.current)
    return () => {
      observer.disconnect()
      player.pause()
    }
  }, [player])
  const run = useMemo(
    () => ({ ...side, name: '', value: side.run, ...(clip.stage && { choice: clip.stage }) }),
    [side, clip],
  )
  const study = useMemo(() => startStudy.bind(null, clip.run.lab), [clip.run.lab])
  const { frame } = side
  const prepare = () => ClipPlayer.prepare(clip)
  const ending = frame?.moment.at === until ? clip.ending : undefined
  return (
    <div ref={root} className="clip" data-playing={isPlaying}>
      <div className="clip-stage">
        {frame && (
          // A picture that changes shows its old state for a moment, which paper would keep.
          <ReadOnlyStage
            key={rests}
            {...{ lab, run, frame, study }}
            cursor={player.cursor}
            playing={isPlaying}
            speed={clip.speed}
            guide="beats"
          />
        )}
        <p className="clip-line" role="status" data-broken={ending?.isBad || undefined}>
          {problem ?? (ending && `${ending.isBad ? '✕' : '✓'} ${ending.text}`)}
        </p>
      </div>
      <div className="clip-controls" onPointerEnter={prepare} onFocus={prepare}>
        <div className="clip-own">{children}</div>
        {until > clip.from && <Time {...{ player, isPlaying, until }} from={clip.from} />}
        {clip.action && (
          <IconButton icon="undo" className="quiet" label="Start again" onClick={() => player.restart()} />
        )}
        <OpenInLab
          lab={lab.engine}
          run={side.run}
          moment={frame?.moment ?? { at: 0, steps: 0 }}
          rest={side.fired.length < side.script.length ? { ...side, until: clip.until } : undefined}
          speed={clip.speed}
          picture={clip.stage?.picture ?? clip.picture}
        />
      </div>
    </div>
  )
}

const STEPS = 200

function Time(props: { player: ClipPlayer; isPlaying: boolean; from: number; until: number }) {
  const { player, isPlaying, from, until } = props
  const slider = useRef<HTMLInputElement>(null)
  const time = useRef<HTMLElement>(null)
  // The thumb follows the cursor without a render.
  useEffect(
    () =>
      player.cursor.subscribe((at) => {
        if (slider.current === null || time.current === null) return
        time.current.textContent = formatDuration(Math.round(at / MS) * MS).replace('µs', 'ms')
        slider.current.valueAsNumber = Math.round(((at - from) / (until - from)) * STEPS)
        slider.current.ariaValueText = formatInstant(at)
      }),
    [player, from, until],
  )
  return (
    <>
      <IconButton
        icon={isPlaying ? 'pause' : 'play'}
        label={isPlaying ? 'Pause' : 'Play'}
        onClick={isPlaying ? player.pause : player.play}
      />
      <span className="clip-time" aria-hidden="true">
        Time <b ref={time} />
      </span>
      <input
        ref={slider}
        type="range"
        className="slider"
        aria-label="Time"
        max={STEPS}
        onInput={({ currentTarget }) =>
          player.seek(Math.round(from + ((until - from) * currentTarget.valueAsNumber) / STEPS))
        }
      />
    </>
  )
}
