import type { CSSProperties, MouseEvent } from 'react'
import { formatInstant, type Micros } from '../../../base/units.ts'
import type { Handle } from '../../../features/move/handle.ts'
import { clauseOf, type Strip } from '../../../features/move/strip.ts'
import { textWidth } from '../../../ui/stage/text/measure.ts'
import { useScale } from '../../frame/controls/use-shown.ts'
import { dragTo, type Place, release, useMove } from './move-controller.ts'
import { type Band, bandsOf, GAP, labelsOf, widestOf } from './strip-layout.ts'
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
  const handle = chosen?.place === place ? chosen.handle : null
  if (handle === null && hint === undefined) return null
  const bands = handle && strip ? bandsOf(strip, track) : []
  const sentence = handle ? sentenceOf(handle, strip, failure) : hint
  const moveToPointer = ({ currentTarget, clientX, clientY }: MouseEvent) => {
    const { left, top } = currentTarget.getBoundingClientRect()
    moveTo(track.timeAt(track.isUpright ? clientY - top : clientX - left))
  }
  return (
    <div
      className="outcome"
      data-whole={(handle && strip?.isWhole) || undefined}
      data-upright={track.isUpright || undefined}
      data-picture="none"
      aria-hidden="true"
    >
      {handle && strip && sentence === undefined ? (
        <Labels {...{ place, handle, at, strip, bands, track, row }} />
      ) : (
        <div className="outcome-words" style={spanOf(...row)} data-sentence={handle ? 'strip' : 'hint'}>
          {sentence}
        </div>
      )}
      {handle && (
        <div className="outcome-bands" onClick={moveToPointer}>
          {bands.map((band) => (
            <i key={band.from} {...lookOf(band)} title={band.label} style={spanOf(band.from, band.to)} />
          ))}
          <b style={spanOf(track.along(at), track.along(at))} />
        </div>
      )}
    </div>
  )
}

interface LabelsProps extends Pick<StripProps, 'place' | 'track' | 'row'> {
  handle: Handle
  at: Micros
  strip: Strip
  bands: readonly Band[]
}

/** The words stand above their bands. If one row cannot hold them, they form a legend. */
function Labels({ place, handle, at, strip, bands, track, row: [start, end] }: LabelsProps) {
  const size = useScale()
  const measure = (text: string) => textWidth(text, 14 * size, 620)
  const leadAt = (time: string) => `${handle.word} at ${time}${strip.lead && `: ${strip.lead}…`}`
  const last = endText(strip)
  // The lead keeps the room of its widest time, so that the labels stand still during a drag.
  const widest = formatInstant(track.to).replaceAll(/\d/g, '0')
  const between = [start + measure(leadAt(widest)) + GAP, end - measure(last) - GAP] as const
  // *Why?* has a second row for the lead and the end.
  const room = place === 'why' ? ([start, end] as const) : between
  const placed = track.isUpright ? null : labelsOf(bands, room, measure)
  const current = bands.find(({ stretch }) => stretch.positions.includes(at))?.stretch.words
  return (
    <div className="outcome-words" style={spanOf(start, end)} data-legend={placed ? undefined : ''}>
      <span>{leadAt(formatInstant(at))}</span>
      {(placed ?? widestOf(bands).map((band) => ({ band, left: start }))).map(({ band, left }) => {
        const { positions, words } = band.stretch
        return (
          <span
            key={band.from}
            {...lookOf(band)}
            data-current={words === current || undefined}
            style={{ left: left - start }}
            onClick={() => moveTo(positions[Math.floor(positions.length / 2)] ?? at)}
          >
            {band.label}
          </span>
        )
      })}
      <small>{last}</small>
    </div>
  )
}

const lookOf = ({ stretch, pattern }: Band) => ({ 'data-tone': stretch.tone, 'data-pattern': pattern })

const spanOf = (from: number, to: number) => ({ '--from': `${from}px`, '--length': `${to - from}px` }) as CSSProperties

const endText = ({ end }: Strip): string => `(as of ${formatInstant(end).replace(/\.?0+ s$/, ' s')})`

function moveTo(at: Micros): void {
  dragTo(at)
  release()
}

/** What the strip says in place of its labels, if it has fewer than two stretches. */
function sentenceOf({ name }: Handle, strip: Strip | null, failure: string | null): string | undefined {
  if (failure !== null) return `${name} cannot be moved: ${failure}.`
  const [only, other] = strip?.stretches ?? []
  if (other !== undefined) return undefined
  if (!strip?.isWhole || only === undefined) return `${name}: trying other times…`
  if (only.positions.length === 1) return `${name} cannot be at another time here.`
  return `The outcome is the same at any time here: ${clauseOf(strip, only)} ${endText(strip)}.`
}
