import { type Micros, type TimerView, who } from '../../../../kit/index.ts'
import { Facts, type LabProps, Section, ServerSelect } from '../../../../ui/index.ts'
import type { Answered } from '../../protocol/state.ts'
import { isSavingVote } from '../../view-model/ballots.ts'
import type { RaftView, ServerView } from '../../view-model/view-types.ts'
import { conditionOf, roundedTime, tallyOf } from '../describe.ts'
import { Configuration } from './Configuration.tsx'
import { Followers } from './Followers.tsx'
import { MemoryAndDisk } from './MemoryAndDisk.tsx'
import { Store } from './Store.tsx'
import { operationText, plainText, READ_NAMES, resultText } from '../../narration/labels.ts'
import './server.css'

/** The state of the selected server, or else the leader. */
export function RaftServer(props: LabProps<RaftView>) {
  const { view, world, at, selected, onSelect } = props
  const server =
    view.servers.find((s) => s.id === selected) ?? view.servers.find((s) => s.id === view.leader) ?? view.servers[0]
  if (server === undefined) return null
  const timers = world.processes.find((p) => p.id === server.id)?.timers ?? []
  const answers = view.clients.flatMap(({ id, last }) =>
    last?.outcome.from === server.id ? [answerFact(id, last)] : [],
  )
  return (
    <div className="raft-server">
      <Section>
        <div className="server-head">
          <h3>{who(server.id)}</h3>
          <span className="dim">{conditionOf(server)}</span>
          <ServerSelect className="small" servers={view.servers} value={server.id} onChange={onSelect} />
        </div>
        <p className="raft-note">{sentenceOf(server, view)}</p>
      </Section>
      <MemoryAndDisk server={server} />
      <Listed title="Timers" facts={timers.map((one) => timerFact(one, at))} />
      {server.followers.length > 0 && <Followers server={server} />}
      <Configuration {...props} server={server} />
      <Store server={server} />
      <Listed title="Answers that it gave" facts={answers} />
    </div>
  )
}

function sentenceOf(server: ServerView, view: RaftView): string {
  const { id, status, role, term, stale, leaderId, votedFor } = server
  if (status === 'down') return `${who(id)} is down. When it restarts it has what its disk kept.`
  if (status === 'paused') return `${who(id)} is paused: it does nothing, and incoming messages wait.`
  if (status === 'stalled') return `${who(id)} is stalled: its timers run, and messages wait.`
  if (role === 'leader' && stale)
    return `${who(id)} believes that it leads term ${term}; ${view.leader === id ? 'another server has won' : `${view.leader && who(view.leader)} leads`} a later term.`
  if (role === 'leader') return `${who(id)} leads term ${term}.`
  if (role === 'preCandidate')
    return `${who(id)} asks whether it could win term ${term + 1}: it has ${tallyOf(server)} pre-votes.`
  if (role === 'candidate') return `${who(id)} stands for term ${term}: it has ${tallyOf(server)} votes.`
  if (leaderId !== null) return `${who(id)} follows ${who(leaderId)} in term ${term}.`
  if (isSavingVote(server)) return `${who(id)} saves its vote for ${who(votedFor)} in term ${term}.`
  return votedFor === null
    ? `${who(id)} knows of no leader in term ${term}.`
    : `${who(id)} voted for ${who(votedFor)} in term ${term} and knows of no leader yet.`
}

/** The effect of each timer. */
const TIMERS: Readonly<Record<string, string>> = {
  election: 'campaigns',
  heartbeat: 'sends to all',
  transfer: 'takes the leadership back',
  join: 'asks to join again',
  bootstrap: 'asks again whether it has run before',
}

type Fact = [name: string, text: string]

const timerFact = ({ timer, dueAt }: TimerView, at: Micros): Fact => [
  timer,
  `${TIMERS[timer] ?? 'runs out'} ${dueAt <= at ? 'now' : `in ${roundedTime(dueAt - at)}`}`,
]

const answerFact = (client: string, { what, outcome: { result, served } }: Answered): Fact => [
  who(client),
  `${plainText(operationText(what))}: ${resultText(result)} (${READ_NAMES[served.mode]}, as of entry ${served.index}, in term ${served.term})`,
]

const Listed = ({ title, facts }: { title: string; facts: Fact[] }) =>
  facts.length > 0 && (
    <Section title={title} label={title}>
      <Facts facts={facts} />
    </Section>
  )
