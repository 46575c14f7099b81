import { DataTable, type LabProps, Section } from '../../../../ui/index.ts'
import type { KeyView, PaxosView } from '../../view-model/view-types.ts'
import { explainBallot, explainCell, verdictOf } from '../explain-board.ts'
import { LogBoard } from './LogBoard.tsx'

/** More ballots, slots or keys than fit on the stage. */
export function Disks({ view, setWindow }: LabProps<PaxosView>) {
  if (view.mode === 'log') return <LogBoard view={view} setWindow={setWindow} />
  if (view.mode === 'keys') return <KeyTable view={view} />
  return (
    <Section label="Ballots" className="paxos-ballots">
      <p className="paxos-verdict">{verdictOf(view)}</p>
      {view.ballots.map((row) => (
        <details key={row.ballot}>
          <summary>
            <b>Ballot {row.ballot}.</b> {explainBallot(row, view)}
          </summary>
          <ul>
            {row.cells.map((cell, i) => {
              const id = view.servers[i]?.id ?? ''
              return <li key={id}>{explainCell(id, row, cell)}</li>
            })}
          </ul>
        </details>
      ))}
    </Section>
  )
}

/** Each replica's state for each key: the highest promise, the last vote and the last commit. */
function KeyTable({ view }: { view: PaxosView }) {
  return (
    <Section label="Keys" className="paxos-keys">
      <p className="paxos-verdict">
        {view.keys.length === 0
          ? 'No key yet. Each key that a client writes runs its own Paxos.'
          : 'Each key runs its own Paxos, with three registers at every replica.'}
      </p>
      <div className="paxos-scroll">
        {view.keys.map((one) => (
          <Registers key={one.key} of={one} />
        ))}
      </div>
    </Section>
  )
}

function Registers({ of: { key, replicas } }: { of: KeyView }) {
  return (
    <DataTable
      dense
      caption={key}
      rows={replicas}
      columns={[
        { title: 'Replica', cell: ({ id }) => id },
        { title: 'promised', cell: ({ promised }) => promised ?? '–' },
        { title: 'accepted', cell: ({ accepted }) => rowText(accepted) },
        {
          title: 'committed',
          cell: ({ committed }) => rowText(committed),
          marks: ({ committed }) => ({ 'data-value': committed !== null || undefined }),
        },
      ]}
    />
  )
}

/** An accepted proposal without a value changes nothing. */
const rowText = (row: { ballot: string; value: string | null } | null): string =>
  row === null ? '–' : `${row.value ?? 'empty'} (${row.ballot})`
