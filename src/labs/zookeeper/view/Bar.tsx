import { useState } from 'react'
import { ServerSelect } from '../../../ui/controls/ServerSelect.tsx'
import { Option, SplitButton } from '../../../ui/controls/SplitButton.tsx'
import type { LabProps } from '../../../ui/lab-view.ts'
import { Tool } from '../../../ui/Tool.tsx'
import type { Operation } from '../protocol/client/state.ts'
import { MAX_CLIENTS } from '../protocol/config.ts'
import type { ZooView } from '../view-model/view-types.ts'
import { toggleConsole, useConsole } from './console/console-store.ts'

type Props = LabProps<ZooView>

export function Bar(props: Props) {
  const { topic } = props.view
  const isOpen = useConsole((state) => state.isOpen)
  return (
    <>
      <Tool uses="ask" pressed={isOpen} onClick={toggleConsole}>
        Console
      </Tool>
      {topic === 'locks' ? <AddWorker {...props} /> : <Request {...props} type="write" />}
      {topic === 'locks' && <PauseHolder {...props} />}
      {topic === 'znodes' && <Request {...props} type="read" />}
      {topic === 'zab' && <KillLeader {...props} />}
    </>
  )
}

function AddWorker({ view: { clients, servers }, dispatch }: Props) {
  const down = clients.find(({ status }) => status === 'down')?.id
  if (down !== undefined)
    return (
      <Tool uses="restart" onClick={() => dispatch({ type: 'restart', process: down })}>
        Restart {down}
      </Tool>
    )
  const process = {
    id: `c${clients.length + 1}`,
    role: 'client',
    beside: servers[clients.length % servers.length]?.id ?? 'n1',
  }
  return (
    <Tool
      uses="join"
      disabled={clients.length < MAX_CLIENTS ? null : `there are ${MAX_CLIENTS} already`}
      onClick={() => dispatch({ type: 'join', process })}
    >
      Add worker
    </Tool>
  )
}

function PauseHolder({ view: { clients, queue }, dispatch }: Props) {
  const paused = clients.find(({ status }) => status === 'paused')?.id
  const first = queue.tickets.find(
    ({ owner, deleted }) => !deleted && clients.some(({ id, status }) => id === owner && status === 'up'),
  )?.owner
  if (paused !== undefined)
    return (
      <Tool className="button primary" onClick={() => dispatch({ type: 'resume', process: paused })}>
        Resume {paused}
      </Tool>
    )
  return (
    <Tool
      className="button primary"
      uses="pause"
      disabled={first ? null : 'no worker has a znode'}
      onClick={() => dispatch({ type: 'pause', process: first ?? '' })}
    >
      Pause {first ?? 'worker'}
    </Tool>
  )
}

function KillLeader({ view: { servers, leader }, dispatch }: Props) {
  const down = servers.find(({ status }) => status === 'down')?.id
  if (down !== undefined)
    return (
      <Tool className="button primary" uses="restart" onClick={() => dispatch({ type: 'restart', process: down })}>
        Restart {down}
      </Tool>
    )
  return (
    <Tool
      className="button primary"
      uses="crash"
      disabled={leader === null ? 'there is no leader' : null}
      onClick={() => dispatch({ type: 'crash', process: leader ?? '', keepsWrites: true })}
    >
      Kill leader
    </Tool>
  )
}

/** The button works without choices: it takes the first znode that has data, and a value that differs from its own. */
function Request({ view: { rows, clients }, dispatch, type }: Props & { type: 'read' | 'write' }) {
  const [chosen, setChosen] = useState<{ path?: string; data?: string; client?: string }>({})
  const row = rows.find(({ copies, owner }) => owner === null && copies.some((copy) => copy?.data))
  const now = row?.copies.find((copy) => copy?.old === false)?.data ?? '0'
  const next = now.replace(/\d{0,9}$/, (digits) => String(Number(digits) + 1))
  const running = clients.filter(({ status }) => status === 'up')
  const usual = (type === 'read' ? (running[1] ?? running[0]) : running[0])?.id ?? 'c1'
  const { path = row?.path ?? '/a', data = next, client = usual } = chosen
  const send = (operation: Operation): void => dispatch({ type: 'invoke', client, operation })
  const choices = choicesOf(type, path, data)
  const isOld = type === 'read' && clients.some(({ id, last }) => id === client && last?.old)
  const [label, first]: Choice = isOld ? ['Sync', { type: 'sync', path }] : choices[0]
  return (
    <SplitButton
      label={label}
      primary={type === 'read'}
      optionsLabel={`Options of the ${type}`}
      onPress={() => send(first)}
    >
      {(close) => (
        <>
          <Option label="Client">
            <ServerSelect
              label="Client"
              servers={clients}
              value={client}
              onChange={(id) => setChosen({ ...chosen, client: id })}
            />
          </Option>
          <Option label="Path">
            <input
              className="input"
              value={path}
              maxLength={200}
              onChange={({ target }) => setChosen({ ...chosen, path: target.value })}
            />
          </Option>
          {type === 'write' && (
            <Option label="Data">
              <input
                className="input"
                value={data}
                maxLength={200}
                onChange={({ target }) => setChosen({ ...chosen, data: target.value })}
              />
            </Option>
          )}
          <div className="split-row">
            {choices.map(([name, operation]) => (
              <Tool key={name} uses="ask" onClick={() => [send(operation), close()]}>
                {name}
              </Tool>
            ))}
          </div>
        </>
      )}
    </SplitButton>
  )
}

type Choice = readonly [label: string, operation: Operation]

/** The first is the button's own. */
function choicesOf(type: 'read' | 'write', path: string, data: string): readonly [Choice, ...Choice[]] {
  return type === 'read'
    ? [
        ['Read', { type: 'getData', path }],
        ['Read and watch', { type: 'getData', path, watch: true }],
        ['Sync', { type: 'sync', path }],
      ]
    : [
        ['Write', { type: 'write', path, data }],
        ['Create ephemeral', { type: 'create', path, data, mode: 'ephemeral' }],
        ['Delete', { type: 'delete', path }],
      ]
}
