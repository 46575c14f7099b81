import { type ReactNode, use, useState } from 'react'
import { Button, LinkButton } from '../../../ui/controls/buttons.tsx'
import type { Size } from '../../../ui/use-size.ts'
import { alternativesOf, type Figure, type Numbered, WIDTHS, type WhyFigure } from '../figures/figure.ts'
import { Html } from './Html.tsx'
import { chartHeightOf, LiveContext } from './live.ts'
import { usePrinting } from './use-printing.ts'

/** A copy repeats a figure, as the summary does. Links lead to the original, and paper shows only its still. */
export function NumberedFigure({ figure, isCopy = false }: { figure: Figure & Numbered; isCopy?: boolean }) {
  const [chosen, setChosen] = useState(alternativesOf(figure).findIndex(({ isStill }) => isStill))
  const isOnPaper = usePrinting() && ['stage', 'spacetime', 'sets'].includes(figure.type)
  return (
    <figure
      id={isCopy ? undefined : `figure-${figure.id}`}
      className="chapter-figure"
      data-kind={figure.type}
      data-alternatives={(!isCopy && alternativesOf(figure).length > 1) || undefined}
    >
      {isOnPaper && <OnPaper {...{ figure, isCopy }} />}
      <div hidden={isOnPaper}>
        <OnScreen figure={figure} onChoose={setChosen} />
      </div>
      {!isOnPaper && <Caption {...{ figure, chosen }} />}
    </figure>
  )
}

function OnScreen({ figure, onChoose }: { figure: Figure; onChoose(index: number): void }) {
  const pictures = use(LiveContext)?.pictures
  if (figure.type === 'why') return <Cause figure={figure} runs={[{ label: 'Play this run', clip: figure.clip }]} />
  return <RoomFor figure={figure}>{pictures && <pictures.Live {...{ figure, onChoose }} />}</RoomFor>
}

/** All alternatives, each at rest and with its caption. */
function OnPaper({ figure, isCopy }: { figure: Figure & Numbered; isCopy: boolean }) {
  const pictures = use(LiveContext)?.pictures
  const all = alternativesOf(figure).filter(({ isOnPaper, isStill }) => (isCopy ? isStill : isOnPaper))
  const isShared = all.length === 1 || figure.type === 'sets'
  return (
    <>
      <div className="chapter-alternatives" data-kind={figure.type} data-count={all.length}>
        {all.map(({ choice, at, label, caption }, i) => (
          <div key={`${choice} ${at}`}>
            <RoomFor figure={figure} isStill>
              {pictures && <pictures.Still {...{ figure, choice, at }} />}
            </RoomFor>
            {!isShared && (
              <div className="chapter-caption">
                <b>
                  Figure {figure.number}
                  {String.fromCodePoint(97 + i)}.{' '}
                </b>
                {label && <i>{label}: </i>}
                <Html html={caption} />
              </div>
            )}
          </div>
        ))}
      </div>
      {isShared && (
        <figcaption>
          <div>
            <b>Figure {figure.number}. </b>
            <Html html={figure.caption} />
          </div>
        </figcaption>
      )}
    </>
  )
}

/** The captions of all alternatives lie in one place, so that the text below never moves. */
function Caption({ figure, chosen }: { figure: Figure & Numbered; chosen: number }) {
  const all = alternativesOf(figure).slice(0, figure.type === 'sets' ? 1 : undefined)
  const live = use(LiveContext)
  return (
    <figcaption aria-live="polite">
      {all.map(({ choice, at, label, caption }, i) => (
        <div key={`${choice} ${at}`} data-shown={i === chosen}>
          <b>Figure {figure.number}. </b>
          {label && <i>{label}: </i>}
          <Html html={caption} />{' '}
          <LinkButton
            className="on-screen"
            aria-label={`Embed figure ${figure.number}`}
            onClick={() => live?.share({ picture: { figure, choices: [] } })}
          >
            Embed
          </LinkButton>
        </div>
      ))}
    </figcaption>
  )
}

/** Keeps the room of a picture free, and of the words and controls below it. */
function RoomFor({ figure, isStill = false, children }: { figure: Figure; isStill?: boolean; children: ReactNode }) {
  if (figure.type === 'why') return null
  if (figure.type === 'stage' || figure.type === 'drawing' || figure.type === 'chart')
    return (
      <Room kind={figure.type} height={figure.type === 'chart' ? chartHeightOf(figure) : figure.height}>
        {children}
      </Room>
    )
  const isTimed = figure.type === 'spacetime'
  const hasLine = isTimed ? !isStill || figure.choices.some(({ comparison }) => comparison) : figure.type === 'sets'
  const hasControls = !isStill && (isTimed ? figure.choices.length > 1 : figure.type === 'sets')
  return (
    <div className="chapter-card">
      <div data-kind={figure.type} data-line={hasLine || undefined} data-controls={hasControls || undefined}>
        {isTimed ? (
          <Shapes rooms={figure.rooms} />
        ) : (
          Object.keys(WIDTHS).map((shape) => (
            <svg
              key={shape}
              data-shape={shape}
              width="0"
              height={figure.heights[shape as keyof typeof WIDTHS]}
              aria-hidden="true"
            />
          ))
        )}
        {children}
      </div>
    </div>
  )
}

/** The page's policy allows no style attributes in HTML, so an empty SVG gives the height. */
const Room = ({ kind, height, children }: { kind: string; height: number; children: ReactNode }) => (
  <div className="chapter-room" data-kind={kind}>
    <svg width="0" height={height} aria-hidden="true" />
    {children}
  </div>
)

/** The proportions of a diagram, with time running across and running down. The styles choose one. */
const Shapes = ({ rooms }: { rooms: Record<string, Size> }) =>
  Object.entries(rooms).map(([shape, { width, height }]) => (
    <svg key={shape} data-shape={shape} viewBox={`0 0 ${width} ${height}`} aria-hidden="true" />
  ))

const REPLAY_HEIGHT = 380

interface CauseProps {
  figure: WhyFigure
  /** The runs that can take the diagram's place. */
  runs: readonly { label: string; clip: WhyFigure['clip'] }[]
}

/** A diagram of *Why?* with its numbered sentences. */
export function Cause({ figure, runs }: CauseProps) {
  const pictures = use(LiveContext)?.pictures
  const [chosenSteps, setSteps] = useState<number | null>(null)
  const [chosenRun, setPlayed] = useState<string | null>(null)
  const isPrinting = usePrinting()
  const steps = isPrinting ? null : chosenSteps
  const played = isPrinting ? null : chosenRun
  const { diagram, rooms } = figure
  const clip = runs.find(({ label }) => label === played)?.clip
  const next = steps === diagram.steps.length ? null : (steps ?? 0) + 1
  return (
    <div className="chapter-cause" data-plays={clip && ''}>
      <p className="chapter-question">{(runs.length > 1 && played) || diagram.question}</p>
      <div className="chapter-diagram">
        <div className="chapter-drawing">
          <Shapes rooms={rooms} />
          {pictures && <pictures.Diagram {...{ figure, steps }} />}
        </div>
        <ol>
          {diagram.steps.map(({ text }, i) => (
            <li key={text} data-later={i >= (steps ?? Infinity) || undefined} aria-current={i + 1 === steps && 'step'}>
              {text}
            </li>
          ))}
        </ol>
      </div>
      {clip && (
        <Room kind="replay" height={REPLAY_HEIGHT}>
          {pictures && <pictures.Replay key={played} clip={clip} />}
        </Room>
      )}
      <div className="row chapter-tools">
        <Button data-steps={!clip} onClick={() => (clip ? setPlayed(null) : setSteps(next))}>
          {clip ? 'Back to the diagram' : steps === null ? 'Step by step' : next === null ? 'Done' : 'Next step'}
        </Button>
        {runs.map(({ label }) => (
          <Button key={label} aria-pressed={label === played} onClick={() => setPlayed(label)}>
            {label}
          </Button>
        ))}
      </div>
    </div>
  )
}
