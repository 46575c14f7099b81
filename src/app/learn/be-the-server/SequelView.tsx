import { formatDuration, ms, toMs } from '../../../base/units.ts'
import type { Cell, Frame, RolePlay, Sequel } from '../../../features/rules/role-play.ts'
import { Button, PrimaryButton, QuietButton } from '../../../ui/controls/buttons.tsx'
import { colorOf, columnsStyle, Headings, Robot, Row, sentence } from './Board.tsx'
import { focus, showTurn, useGame } from './roles.ts'
import { watchHarm, watchRun } from './watch.ts'
import { willOpen } from '../../core/open/pending.ts'

/** The whole cluster, as the run goes on with the student's wrong decision. */
export function SequelView({ play, sequel, frame }: { play: RolePlay; sequel: Sequel; frame: number }) {
  const { turn } = useGame()
  const { frames, isHarmful, run, scenario } = sequel
  const index = Math.min(frame, frames.length - 1)
  const now = frames[index] as Frame
  const isLast = index === frames.length - 1
  const passed = ms(Math.ceil(toMs(now.at - (frames[0] as Frame).at)))
  const when = index === 0 ? 'Your decision' : passed === 0 ? 'At once' : `${formatDuration(passed)} later`
  const outcome = isHarmful ? `✕ Harm is done ${when.toLowerCase()}` : 'No harm came of it this time'
  const go = (to: number) => useGame.setState({ frame: to < 0 ? null : to })
  return (
    <>
      <h2>What follows from your decision?</h2>
      <Cluster {...{ play, sequel, index }} />
      <div className="role-foot role-verdict" data-mark={isLast ? (isHarmful ? 'wrong' : 'lucky') : 'open'}>
        <div>
          <h3 key={index} ref={focus} tabIndex={-1}>
            {isLast ? outcome : when}
          </h3>
          <p>{sentence(now.text)}</p>
          <p className="role-why">
            {isLast
              ? 'Your game goes on from the right decision.'
              : `Step ${index + 1} of ${frames.length}. The same run goes on, and every other decision follows the protocol.`}
          </p>
        </div>
        <div>
          <PrimaryButton onClick={() => (isLast ? showTurn(turn + 1) : go(index + 1))}>
            {!isLast ? 'What happens next?' : turn === play.turns.length - 1 ? 'See your result' : 'Next message'}
          </PrimaryButton>
          {isLast && !isHarmful && (
            <Button onClick={() => willOpen(watchHarm(run, scenario))}>See a run where it does harm</Button>
          )}
          <div>
            <QuietButton onClick={() => go(index - 1)}>Back</QuietButton>
            <QuietButton onClick={() => willOpen(watchRun(run, now, play.you))}>Open in the lab</QuietButton>
          </div>
        </div>
      </div>
    </>
  )
}

function Cluster({ play, sequel, index }: { play: RolePlay; sequel: Sequel; index: number }) {
  const { role, turn } = useGame()
  const { frames, columns, isHarmful } = sequel
  const { cluster, nodes } = frames[index] as Frame
  const isHarm = isHarmful && index === frames.length - 1
  const current = (cells: readonly Cell[] = []) =>
    cells.filter(({ column }) => columns.some((one) => one.column === column))
  return (
    <div className="role-stage" style={columnsStyle(columns)}>
      <div className="role-card role-cluster">
        <Headings name={role.axis} columns={columns} />
        {cluster.map((server, i) => {
          const { id, rows, facts, isCut, status } = server
          const before = frames[index - 1]?.cluster[i] ?? (id === play.you ? play.turns[turn]?.before : undefined)
          const isHit = isHarm && nodes.includes(id)
          const said = [
            ...Object.entries(facts)
              .slice(0, role.facts)
              .map((fact) => fact.join(' ')),
            isCut && 'cut off',
            status !== 'up' && status,
          ]
          const label = (
            <>
              <Robot {...server} face={isHit ? 'worried' : 'calm'} color={colorOf(server)} />
              <span>
                <b>
                  {isHit && '✕ '}
                  {id === play.you ? `${id} (you)` : id}
                  {server.isLeader && <span className="visually-hidden">, leader</span>}
                </b>
                {said.filter(Boolean).join(', ')}
              </span>
            </>
          )
          return (
            <div key={id} data-about={nodes.includes(id) ? (isHit ? 'harm' : 'step') : undefined}>
              <Row
                {...{ label, columns }}
                axis={role.axis}
                cells={current(rows[0]?.cells)}
                before={before && nodes.includes(id) ? current(before.rows[0]?.cells) : undefined}
              />
            </div>
          )
        })}
      </div>
    </div>
  )
}
