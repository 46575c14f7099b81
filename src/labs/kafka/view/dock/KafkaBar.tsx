import { Segments } from '../../../../ui/controls/Segments.tsx'
import type { LabProps } from '../../../../ui/lab-view.ts'
import { Tool } from '../../../../ui/Tool.tsx'
import type { KafkaConfig } from '../../protocol/config.ts'
import type { Action } from '../../types.ts'
import type { KafkaView } from '../../view-model/view-types.ts'
import { chosenPartition } from '../chosen.ts'
import { nameOf } from '../names.ts'
import { useStageMode } from '../selection.ts'
import { SendButton } from './SendButton.tsx'

type Props = LabProps<KafkaView>

/** The controls of the picture on the stage. While the network is cut, *Heal* is one of them. */
export function KafkaBar(props: Props) {
  const { view, world, dispatch } = props
  const Controls = { copies: ReplicationControls, group: GroupControls, transactions: TransactionControls }[
    useStageMode(view)
  ]
  return (
    <>
      <Controls {...props} />
      {world.cuts.length > 0 && (
        <Tool className="button primary" onClick={() => dispatch({ type: 'mend', links: world.cuts })}>
          Heal
        </Tool>
      )}
    </>
  )
}

const ACKS = (['0', '1', 'all'] as const).map((value) => ({
  value,
  label: (
    <span>
      <span className={value === '0' ? undefined : 'kafka-wide'}>acks=</span>
      {value}
    </span>
  ),
}))

function ReplicationControls(props: Props) {
  const { view, world, dispatch } = props
  const { brokers } = view.controller
  const leader = brokers.find(({ id, status }) => id === chosenPartition(view).leader && status !== 'down')
  const down = brokers.find(({ status }) => status === 'down')
  const isCut = world.cuts.length > 0
  return (
    <>
      <SendButton {...props} />
      <Segments
        label="The producer waits for"
        options={ACKS}
        value={(world.config as KafkaConfig).acks}
        onChange={(acks) => dispatch({ type: 'configure', config: { acks } })}
      />
      {!(isCut && down) && (
        <Tool
          uses="crash"
          className={down || isCut ? 'button kafka-wide' : 'button primary'}
          disabled={leader === undefined ? 'No leader is running' : null}
          onClick={() => leader && dispatch({ type: 'crash', process: leader.id })}
        >
          Crash leader
        </Tool>
      )}
      {down && (
        <Tool
          uses="restart"
          className={isCut ? 'button kafka-wide' : 'button primary'}
          onClick={() => dispatch({ type: 'restart', process: down.id })}
        >
          <span>
            Restart<span className="kafka-wide"> {nameOf(down.id)}</span>
          </span>
        </Tool>
      )}
    </>
  )
}

const PROTOCOLS = [
  { value: 'classic', label: 'Eager' },
  { value: 'consumer', label: 'Incremental' },
] as const

function GroupControls(props: Props) {
  const { view, world, dispatch, begin } = props
  const running = view.consumers.filter(({ status }) => status === 'up')
  const newcomer = running.find(({ state }) => state === 'outside')
  const member = running.findLast(({ state }) => state !== 'outside')
  const act = (process: string, action: Action) => dispatch({ type: 'act', process, action })
  return (
    <>
      <Tool
        uses="act"
        className="button primary"
        disabled={newcomer ? null : 'Every running consumer is a member. Settings can add more'}
        onClick={() => newcomer && act(newcomer.id, { type: 'subscribe' })}
      >
        + Consumer
      </Tool>
      <Tool
        uses="act"
        className="button kafka-wide"
        disabled={member ? null : 'The group is empty'}
        onClick={() => member && act(member.id, { type: 'unsubscribe' })}
      >
        − Consumer
      </Tool>
      {begin && (
        <Segments
          label="Rebalance protocol"
          options={PROTOCOLS}
          value={(world.config as KafkaConfig).group}
          onChange={(group) => begin({ config: { group }, replay: true })}
        />
      )}
      {world.workload === null && world.cuts.length === 0 && <SendButton {...props} />}
    </>
  )
}

/** Begin, Commit and Restart are one button, so that it keeps the focus. Only a restart helps a fenced producer. */
function TransactionControls(props: Props) {
  const { view, dispatch } = props
  const [producer] = view.producers
  if (producer === undefined) return null
  const { id, isFenced, status } = producer
  const isOpen = view.transactions?.latest.some(
    ({ client, state }) => client === id && (state === 'open' || state === 'failed'),
  )
  const ask = (type: 'begin' | 'commit' | 'abort') => dispatch({ type: 'invoke', client: id, operation: { type } })
  const restart = { type: 'restart', process: id } as const
  const [label, press] =
    status === 'down'
      ? ['Restart producer', () => dispatch(restart)]
      : isFenced
        ? ['Restart producer', () => dispatch({ type: 'crash', process: id }, [restart])]
        : [isOpen ? 'Commit' : 'Begin', () => ask(isOpen ? 'commit' : 'begin')]
  return (
    <>
      <Tool uses="ask" className="button primary" onClick={press}>
        {label}
      </Tool>
      <Tool uses="ask" disabled={isOpen ? null : 'No transaction is open'} onClick={() => ask('abort')}>
        Abort
      </Tool>
      <SendButton {...props} />
    </>
  )
}
