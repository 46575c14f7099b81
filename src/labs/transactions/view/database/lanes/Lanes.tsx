import { headPath, Label as Text, Marks, pathThrough } from '../../../../../ui/index.ts'
import type { DatabaseView } from '../../../view-model/view-types.ts'
import { Label, paint } from '../../Label.tsx'
import { shownEdges } from '../Arrows.tsx'
import { type Step, wardStepsOf, wordingsOf } from '../entries.ts'
import { type Grid, gridOf, SLOTS } from './lane-grid.ts'
import { LockBars } from './LockBars.tsx'
import type { DatabaseProps, PartProps } from '../props.ts'
import { sideOf, toneOf } from '../room-layout.ts'
import { scheduleOf } from './schedule.ts'
import { nameIn } from '../speech.ts'
import { Statement } from '../Statements.tsx'

/** Two sessions' statements in plain words, on two lines along the floor that share one order of time. */
export function Lanes({ database, layout, dispatch }: PartProps & Pick<DatabaseProps, 'dispatch'>) {
  const all = layout.isWard ? wardStepsOf(database) : scheduleOf(database)
  const grid = gridOf(layout, layout.isWard || all.length > 6 ? SLOTS : 6)
  const ran = all.filter(({ number }) => number !== null).length
  const first = Math.max(0, Math.min(all.length - SLOTS, ran - (layout.isWard ? 1 : SLOTS - 2)))
  const steps = all.slice(first, first + SLOTS)
  const ids = steps.flatMap(({ state, session }) => (state === 'next' ? `next ${session}` : []))
  return (
    <>
      {layout.seats.map(({ id }) => (
        <Lane key={id} id={id} name={nameIn(database, id)} grid={grid} />
      ))}
      {layout.hasLockBars && <LockBars {...{ database, first, grid }} steps={all} />}
      <Conflicts {...{ database, steps, grid }} small={layout.size(16, layout.small)} />
      <Marks label="Statements" ids={ids}>
        {[...steps.entries()].map(([slot, step]) => {
          const { session: id, state, isLost } = step
          const latest = steps.findLastIndex((one) => one.session === id && one.number !== null)
          return (
            <Statement
              key={state === 'next' ? `next ${id}` : slot}
              {...{ database, dispatch, step }}
              at={grid.at(slot, id)}
              outcome={isLost ? 'Lost in the crash' : step.says}
            >
              <Station {...{ step, grid }} isLatest={!isLost && !step.isSkipped && slot === latest} />
            </Statement>
          )
        })}
      </Marks>
    </>
  )
}

function Lane({ id, name, grid: { at, left, end, high, font } }: { id: string; name: string; grid: Grid }) {
  const start = at(-0.5, id)
  const tip = { ...start, x: end - 4 }
  return (
    <>
      <path
        className="tx-line-art"
        d={pathThrough([start, tip]) + headPath(start, tip, high / 4, high / 4)}
        stroke={paint(toneOf(id))}
        strokeWidth={high / 7}
        opacity={0.4}
      />
      <Label x={left} y={start.y + font * 0.35} size={font} weight={680} anchor="start">
        {name === id ? `Steps of ${id}` : `${name}’s transaction`}
      </Label>
    </>
  )
}

/** A session's latest statement is solid, and planned ones are dashed. */
function Station({ step, grid: { wide, high, font }, isLatest }: { step: Step; grid: Grid; isLatest: boolean }) {
  const { session, state } = step
  const isVoid = step.isLost ?? step.isSkipped
  const hasPlay = state === 'next' && wide - high * 0.8 > font * 3.6
  const tone = isVoid ? 'grey' : ['failed', 'waits', 'unknown'].includes(state) ? 'warn' : toneOf(session)
  const isPlanned = state === 'next' || state === 'later'
  const fill =
    state === 'later'
      ? 'scene-wall'
      : isPlanned || isVoid
        ? 'panel'
        : isLatest
          ? tone
          : `${tone === 'warn' ? 'gold' : tone}-soft`
  return (
    <>
      <rect
        className="tx-fades"
        x={-wide / 2}
        y={-high / 2}
        width={wide}
        height={high}
        rx={high / 2}
        fill={paint(fill)}
        stroke={paint(tone)}
        strokeOpacity={state === 'next' ? 1 : 0.35}
        strokeWidth={1.5}
        strokeDasharray={isPlanned ? '5 5' : undefined}
      />
      {hasPlay && (
        <path
          className="tx-play"
          d="M-4,-6l10,6 -10,6z"
          transform={`translate(${-wide / 2 + high * 0.5} 0) scale(${high / 36})`}
          fill={paint(tone)}
        />
      )}
      <g textDecoration={isVoid && step.verb !== 'rollback' && !step.isRolledBack ? 'line-through' : undefined}>
        <Text
          text={wordingsOf(step)}
          x={hasPlay ? high / 4 : 0}
          width={wide - (hasPlay ? high * 0.8 : 6)}
          size={font}
          weight={isLatest ? 640 : 480}
          color={paint(isLatest ? 'on-strong' : isPlanned || isVoid ? 'dim' : 'ink')}
        />
      </g>
    </>
  )
}

interface ConflictsProps {
  database: DatabaseView
  steps: readonly Step[]
  grid: Grid
  small: number
}

/** An arrow from each count to the other doctor's update that it has missed. */
function Conflicts({ database, steps, grid: { at, high, wide }, small }: ConflictsProps) {
  const edges = shownEdges(database).filter(({ types }) => types.includes('rw'))
  const place = (id: string, duty: Step['duty']) => {
    const slot = steps.findIndex(
      (step) => id.startsWith(step.session) && step.duty === duty && step.number !== null && !step.isLost,
    )
    const { x, y } = at(slot, id)
    return slot < 0
      ? null
      : { x: x + wide * (duty === 'count' ? 0.34 : -0.34), y: y + (sideOf(id) === 0 ? 1 : -1) * (high / 2 + 4) }
  }
  const middle = (at(0, 'T1').y + at(0, 'T2').y) / 2
  return (
    <g role="img" aria-label={`Dependencies: ${edges.flatMap(({ says }) => says).join('; ') || 'none'}`}>
      {edges.map(({ from, to, says, inCycle, closes }) => {
        const a = place(from, 'count')
        const b = place(to, 'sign off')
        if (a === null || b === null) return null
        return (
          <g key={from} className="tx-edge" data-in-cycle={inCycle || undefined} data-closes={closes || undefined}>
            <title>{says.join('; ')}</title>
            <path
              className="tx-line-art"
              d={pathThrough([a, b]) + headPath(a, b, 10, 5)}
              stroke={paint(toneOf(from))}
              strokeWidth={3}
            />
            <Label
              x={
                sideOf(from) === 0
                  ? a.x - small * 0.3
                  : Math.max(
                      b.x + wide * (edges.length > 1 ? 1.1 : 0.1),
                      (place(from, 'sign off')?.x ?? 0) - wide * 0.3,
                    )
              }
              y={middle + small * 0.35}
              size={small}
              weight={640}
              tone={toneOf(from)}
              anchor={sideOf(from) === 0 ? 'end' : 'start'}
            >
              {`${nameIn(database, from)} did not see ${nameIn(database, to)} sign off`}
            </Label>
          </g>
        )
      })}
    </g>
  )
}
