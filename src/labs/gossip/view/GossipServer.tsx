import { memo, useContext } from 'react'
import { formatDuration, formatInstant } from '../../../kit/index.ts'
import { AskWhy, DataTable, Facts, type LabProps, Section, ServerSelect } from '../../../ui/index.ts'
import type { FocusView, GossipView, ServerView, SuspicionView } from '../view-model/view-types.ts'
import { conditionOf } from './describe.ts'

/** The state of the selected server. */
export function GossipServer({ view, at, selected, onSelect }: LabProps<GossipView>) {
  const server = view.servers.find(({ id }) => id === selected)
  return (
    <>
      <Section>
        <div className="server-head">
          <h3>{server?.id ?? 'Nobody is picked'}</h3>
          {server !== undefined && <span className="dim">{conditionOf(server)}</span>}
          <Picker servers={view.servers} selected={selected} onSelect={onSelect} />
        </div>
        <p className="gossip-sentence">{sentenceOf(server, view.focused)}</p>
      </Section>
      {server !== undefined && view.focused !== null && (
        <Knowledge focus={view.focused} at={at} unknown={strangersOf(view)} />
      )}
    </>
  )
}

type PickerProps = Pick<GossipView, 'servers'> & Pick<LabProps<GossipView>, 'selected' | 'onSelect'>

/** Memoized by the ids, because there may be thousands of servers and their details change in every frame. */
const Picker = memo(
  function Picker({ servers, selected, onSelect }: PickerProps) {
    return (
      <ServerSelect
        className="small"
        servers={servers}
        first={{ value: '', label: 'nobody' }}
        value={selected ?? ''}
        onChange={(id) => onSelect(id === '' ? null : id)}
      />
    )
  },
  (before, now) =>
    before.selected === now.selected &&
    before.onSelect === now.onSelect &&
    before.servers.length === now.servers.length &&
    before.servers.every(({ id }, i) => id === now.servers[i]?.id),
)

function sentenceOf(server: ServerView | undefined, focus: FocusView | null): string {
  if (server === undefined) return 'Click a server to see the cluster through its eyes.'
  if (server.phase === 'left') return `${server.id} has left, and hears nothing any more.`
  if (focus === null) return `${server.id} is down. When it restarts it knows its name and its seeds.`
  if (server.status === 'paused') return `${server.id} is paused: it hears nothing, and its timers stand still.`
  if (server.status === 'stalled') return `${server.id} is stalled: its timers run, and incoming messages wait unread.`
  if (server.phase === 'joining') return `${server.id} is joining: it waits for an answer of its seeds.`
  const { probe } = focus
  if (probe === null) return `${server.id} waits for its next tick.`
  return probe.stage === 'direct'
    ? `${server.id} waits for an answer of ${probe.target}.`
    : `${server.id} had no answer from ${probe.target} and has asked others.`
}

function Knowledge({ focus, at, unknown }: { focus: FocusView; at: number; unknown: readonly string[] }) {
  const { suspicions, queue } = focus
  const facts: [string, string][] = [
    ['Incarnation', String(focus.incarnation)],
    [
      'Health',
      `${focus.score} (0 is well, ${focus.maxHealth - 1} the worst): a probe may take ${focus.score + 1} × the interval`,
    ],
    ['Knows', `${focus.known} servers, itself and the dead included`],
    ['Probes', `${focus.probes}, ${focus.failedProbes} of them failed`],
    ['Sends', `${focus.sent.messages} messages and ${focus.sent.bytes} bytes a second`],
  ]
  return (
    <>
      <Section>
        <Facts facts={facts} />
      </Section>
      {suspicions.length > 0 && (
        <Section title="Suspicions">
          <Facts facts={suspicions.map((one) => [one.node, suspicionText(one, at)])} />
        </Section>
      )}
      <Section title="Still to tell">
        {queue.length === 0 && <p className="dim">Nothing: it gossips no more until there is news.</p>}
        <ul className="plain-list gossip-lines">
          {queue.map(({ text, times }) => (
            <li key={text}>
              <span className="mono">{text}</span>: told {times} of {focus.limit} times
            </li>
          ))}
        </ul>
      </Section>
      <Members focus={focus} at={at} />
      <Strangers focus={focus} unknown={unknown} />
    </>
  )
}

function suspicionText({ dueAt, confirmations, hopedFor }: SuspicionView, at: number): string {
  const left = dueAt === null ? 'no timer' : `${formatDuration(roughly(dueAt - at))} left to refute`
  return hopedFor > 0 ? `${left}, confirmed by ${confirmations} of ${hopedFor}` : left
}

function Members({ focus, at }: { focus: FocusView; at: number }) {
  return (
    <Section title="Member list">
      <DataTable
        className="gossip-members"
        columns={[
          { title: 'Server', cell: ({ id }) => id },
          { title: 'is', cell: ({ standing }) => standing },
          { title: 'incarnation', cell: ({ incarnation }) => incarnation },
          { title: 'since', cell: ({ since }) => (since > at ? '–' : formatInstant(since)) },
          {
            cell: ({ id, since, standing }) =>
              id !== focus.id && since > 0 && <Why holder={focus.id} about={id} standing={standing} />,
          },
        ]}
        rows={focus.members}
        rowKey={({ id }) => id}
        rowMarks={({ standing }) => ({ 'data-standing': standing })}
      />
      {focus.members.length < focus.known && (
        <p className="dim">{focus.known - focus.members.length} more are alive in their first incarnation.</p>
      )}
    </Section>
  )
}

/** Asks *Why?* about its belief in another member. */
function Why({ holder, about, standing }: { holder: string; about: string; standing: string }) {
  const ask = useContext(AskWhy)
  if (ask === null) return null
  return (
    <button
      type="button"
      className="link-button"
      aria-label={`Why is ${about} ${standing} to ${holder}?`}
      onClick={() => ask({ type: 'item', process: holder, name: about })}
    >
      why?
    </button>
  )
}

const MAX_STRANGERS = 12

/** Lists the members it has forgotten or never heard of. */
function Strangers({ focus, unknown }: { focus: FocusView; unknown: readonly string[] }) {
  if (unknown.length === 0) return null
  return (
    <Section title="Unknown to it">
      <ul className="plain-list gossip-lines">
        {unknown.slice(0, MAX_STRANGERS).map((id) => (
          <li key={id}>
            <strong>{id}</strong> <Why holder={focus.id} about={id} standing="unknown" />
          </li>
        ))}
        {unknown.length > MAX_STRANGERS && <li className="dim">and {unknown.length - MAX_STRANGERS} more</li>}
      </ul>
    </Section>
  )
}

const strangersOf = ({ servers }: GossipView): string[] =>
  servers.filter(({ believed }) => believed === 'unknown').map(({ id }) => id)

const roughly = (time: number): number => Math.max(0, Math.round(time / 100_000) * 100_000)
