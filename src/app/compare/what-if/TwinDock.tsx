import { scaleLinear } from 'd3'
import { type ReactNode, useMemo, useState } from 'react'
import { Icon } from '../../../ui/icons.tsx'
import { onDemand } from '../../../ui/later.ts'
import { actions } from '../../core/actions.ts'
import { useStore } from '../../core/store.ts'
import { isByUser } from '../../core/time/next-stop.ts'
import { PlayButton } from '../../frame/dock/DockView.tsx'
import { QrButton } from '../../frame/dock/QrButton.tsx'
import { ScrubberView } from '../../frame/dock/ScrubberView.tsx'
import { PopoverButton } from '../../play/survey/PopoverButton.tsx'
import { compareCursor, playBoth, seekBoth, showTimeline, stepBoth } from '../compare-controller.ts'
import { marksOf, useCompare } from '../compare-state.ts'
import { WhatIfMenu } from './WhatIfMenu.tsx'
import { Button, IconButton, QuietButton } from '../../../ui/controls/buttons.tsx'

const TwoDiagrams = onDemand(async () => (await import('./TwoDiagrams.tsx')).TwoDiagrams)

/** One clock for both runs. */
export function TwinDock({ share }: { share: ReactNode }) {
  const playing = useCompare((s) => s.playing)
  const hasTimeline = useCompare((s) => s.hasTimeline)
  const embedded = useStore((s) => s.embedded)
  const isPresenting = useStore((s) => s.presenting !== null)
  const [isChoosing, setChoosing] = useState(false)
  return (
    <div className="what-if-dock dock-card">
      {hasTimeline && <TwoDiagrams />}
      <div className="what-if-tools">
        {(embedded || isPresenting) && (
          <QuietButton onClick={actions.closeDialog}>
            <Icon name="chevronLeft" /> My run
          </QuietButton>
        )}
        <Button data-what-if="" aria-haspopup="dialog" onClick={() => setChoosing(true)}>
          What if… <Icon name="chevronDown" />
        </Button>
        <div className="what-if-time" role="group" aria-label="Time of both">
          <Step by={-1} />
          <PlayButton playing={playing} onToggle={() => playBoth(!playing)} />
          <Step by={1} />
          <Scrubber />
        </div>
        <QuietButton aria-expanded={hasTimeline} onClick={() => showTimeline(!hasTimeline)}>
          Timeline
        </QuietButton>
        {!embedded && !isPresenting && (
          <PopoverButton title="Share both runs" text="Share">
            {() => <div className="survey-share">{share}</div>}
          </PopoverButton>
        )}
        {isPresenting && <QrButton />}
      </div>
      {isChoosing && <WhatIfMenu onClose={() => setChoosing(false)} />}
    </div>
  )
}

function Step({ by }: { by: 1 | -1 }) {
  const label = `${by === 1 ? 'Next' : 'Last'} event of either`
  return (
    <IconButton
      icon={by === 1 ? 'stepForward' : 'stepBack'}
      size={18}
      className="quiet"
      label={label}
      title={`${label} (${by === 1 ? '→' : '←'})`}
      onClick={() => stepBoth(by)}
    />
  )
}

function Scrubber() {
  const until = useCompare((s) => s.until)
  const verdict = useCompare((s) => s.verdict)
  const own = useCompare((s) => s.sides?.[0].stories)
  const twin = useCompare((s) => s.sides?.[1].stories)
  const marks = useMemo(() => marksOf([own, twin], verdict), [own, twin, verdict])
  // Little happens before the first action, so that time gets a twentieth of the track.
  const acted = useCompare((s) => s.sides?.[0].value.commands.find(isByUser)?.at ?? 0)
  const scale = useMemo(() => {
    const line = scaleLinear([0, Math.min(acted, until - 1), until], [0, Math.min(0.05, acted / until), 1]).clamp(true)
    return { shareOf: line, instantOf: (share: number) => line.invert(share) }
  }, [acted, until])
  return <ScrubberView cursor={compareCursor} end={until} onSeek={seekBoth} {...{ marks, scale }} />
}
