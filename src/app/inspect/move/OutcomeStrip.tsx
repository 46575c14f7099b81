import type { CSSProperties } from 'react'
import { formatInstant } from '../../../base/units.ts'
import type { Handle } from '../../../features/move/handle.ts'
import { clauseOf, type Strip, stretchAt } from '../../../features/move/strip.ts'
import { textWidth } from '../../../ui/stage/text/measure.ts'
import { useScale } from '../../frame/controls/use-shown.ts'
import { dragTo, type Place, release, useMove } from './move-controller.ts'
import { type Band, bandsOf, GAP, labelsOf, labelText, widestOf } from './strip-layout.ts'
import type { Track } from './track.ts'
import './outcome-strip.css'

interface StripProps {
  place: Place
  track: Track
  /** Where its row of words begins and ends, along a track that runs to the right. */
  row: readonly [number, number]
  /** The words that stand there while no handle is chosen. */
  hint?: string | undefined
}

/** What would come of each position of the chosen handle. The handle itself speaks for it to a screen reader. */
export function OutcomeStrip({ place, track, row, hint }: StripProps) {
  const { chosen, strip, at, failure } = useMove()
  const isChosen = chosen?.place === place
  const bands = isChosen && strip !== null ? bandsOf(strip, track) : []
  const sentence = isChosen ? sentenceOf(chosen.handle, strip, failure) : hint
  const current = strip && stretchAt(strip, at)
  const lookOf = ({ stretch, kind }: Band) => ({
    'data-tone': stretch.tone,
    'data-pattern': kind % 3,
    'data-current': stretch === current || undefined,
    onClick: () => moveInto(stretch.positions),
  })
  if (!isChosen && hint === undefined) return null
  return (
    <div
      className="outcome"
      data-whole={(isChosen && strip?.isWhole) || undefined}
      data-upright={track.isUpright || undefined}
      data-picture="none"
      aria-hidden="true"
    >
      <div className="outcome-words" style={spanOf(...row)} data-hint={!isChosen || undefined}>
        {sentence ?? (isChosen && strip && <Labels {...{ strip, bands, track, row, lookOf }} />)}
      </div>
      {isChosen && (
        <div className="outcome-bands">
          {bands.map((band) => (
            <i key={band.from} {...lookOf(band)} title={band.stretch.words} style={spanOf(band.from, band.to)} />
          ))}
          <b style={spanOf(track.along(at), track.along(at))} />
        </div>
      )}
    </div>
  )
}

interface LabelsProps extends Pick<StripProps, 'track' | 'row'> {
  strip: Strip
  bands: readonly Band[]
  lookOf(band: Band): object
}

/** The words stand above their bands. If one row cannot hold them, they form a legend. */
function Labels({ strip, bands, track, row: [start, end], lookOf }: LabelsProps) {
  const size = useScale()
  const measure = (text: string) => textWidth(text, 14 * size, 620)
  const lead = strip.lead && `${strip.lead}…`
  const last = endText(strip)
  const room = [start + measure(lead) + GAP, end - measure(last) - GAP] as const
  const placed = track.isUpright ? null : labelsOf(bands, room, measure)
  return (
    <>
      {lead && <span>{lead}</span>}
      {(placed ?? widestOf(bands).map((band) => ({ band, left: undefined }))).map(({ band, left }) => (
        <span
          key={band.from}
          {...lookOf(band)}
          data-placed={placed ? '' : undefined}
          style={{ left: left && left - start }}
        >
          {labelText(band.stretch)}
        </span>
      ))}
      <small data-placed={placed ? '' : undefined}>{last}</small>
    </>
  )
}

const spanOf = (from: number, to: number) => ({ '--from': `${from}px`, '--length': `${to - from}px` }) as CSSProperties

const endText = ({ end }: Strip): string => `each played to ${formatInstant(end).replace(/\.?0+ s$/, ' s')}`

function moveInto(positions: readonly number[]): void {
  dragTo(positions[Math.floor(positions.length / 2)] ?? 0)
  release()
}

/** What the strip says in place of its labels, if it has fewer than two stretches. */
function sentenceOf({ name }: Handle, strip: Strip | null, failure: string | null): string | undefined {
  if (failure !== null) return `${name} cannot be moved: ${failure}.`
  const [only, other] = strip?.stretches ?? []
  if (other !== undefined) return undefined
  if (!strip?.isWhole || only === undefined) return `${name}: trying other times…`
  if (only.positions.length === 1) return `${name} cannot be at another time here.`
  return `At any time here, ${clauseOf(strip, only)} (${endText(strip)}).`
}
