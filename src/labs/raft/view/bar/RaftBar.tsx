import { memo, useEffect, useState } from 'react'
import type { ProcessId } from '../../../../kernel/types.ts'
import { SplitButton } from '../../../../ui/controls/SplitButton.tsx'
import type { LabProps } from '../../../../ui/lab-view.ts'
import { onDemand } from '../../../../ui/later.ts'
import { Tool } from '../../../../ui/Tool.tsx'
import type { Command } from '../../protocol/store.ts'
import type { RaftView } from '../../view-model/view-types.ts'
import { invoke, type Problem, problemOf, READ_NAMES } from '../actions.ts'
import { setDraft, spend, useDraft } from '../draft.ts'
import type { Cluster } from './RequestOptions.tsx'

const RequestOptions = onDemand(async () => (await import('./RequestOptions.tsx')).RequestOptions)

/** Write, read, and crash the leader or restart a server. */
export function RaftBar({ view, world, dispatch }: LabProps<RaftView>) {
  const { key } = useDraft()
  useFreshValue(view, world.workload === null)
  const { servers, leader, settings } = view
  return (
    <Controls
      dispatch={dispatch}
      leader={leader}
      isWhole={world.cuts.length === 0}
      down={servers.find(({ status }) => status === 'down')?.id ?? null}
      ids={servers.map(({ id }) => id).join(' ')}
      readMode={settings.readMode}
      held={servers.find(({ id }) => id === leader)?.store.find(([name]) => name === key)?.[1] ?? null}
    />
  )
}

/** Keeps the next value above those that scenarios and menus have written, so that each write can be told apart. */
function useFreshValue({ servers, clients }: RaftView, isQuiet: boolean): void {
  const { key, value, typed } = useDraft()
  const prefix = `${key} ← `
  const isAsked = clients.some(({ text }) => text === prefix + value)
  const texts = isQuiet && !typed ? servers.flatMap(({ recent }) => recent.map(({ text }) => text)) : []
  const highest = Math.max(
    0,
    ...texts.map((text) => (text.startsWith(prefix) && Number(text.slice(prefix.length))) || 0),
  )
  // The draft is a store outside React, which the servers' menus share.
  useEffect(() => {
    if (highest >= Number(value) && Number.isSafeInteger(highest + 1)) setDraft({ value: String(highest + 1) })
    else if (isAsked) spend({ key, value })
  }, [highest, isAsked, key, value])
}

/** Primitive props only, so that it renders rarely. */
const Controls = memo(function Controls(
  props: Cluster & Pick<LabProps<RaftView>, 'dispatch'> & { down: ProcessId | null; isWhole: boolean },
) {
  const { dispatch, leader, down, ids } = props
  const draft = useDraft()
  const { key, value, mode } = draft
  const [problem, setProblem] = useState<Problem | null>(null)
  const ask = (command: Command): boolean => {
    const found = problemOf(command)
    setProblem(found)
    if (found !== null) return false
    const via = draft.via !== null && ids.split(' ').includes(draft.via) ? draft.via : leader
    // The client of a server has its number: c3 is beside n3.
    dispatch(invoke(`c${via?.slice(1) ?? 1}`, command, via, mode))
    if (command.type === 'put') spend(draft)
    return true
  }
  const at = draft.via === null ? '' : ` at ${draft.via}`
  return (
    <>
      <SplitButton
        uses="ask"
        primary={props.isWhole}
        label={`Write ${key} = ${value}${at}`}
        optionsLabel="Request options"
        onPress={(open) => ask({ type: 'put', key, value }) || open()}
      >
        {(close) => (
          <RequestOptions
            {...props}
            problem={problem}
            onEdit={() => setProblem(null)}
            onAsk={(command) => ask(command) && close()}
          />
        )}
      </SplitButton>
      <Tool
        uses="ask"
        disabled={problemOf({ type: 'get', key })?.says ?? null}
        onClick={() => ask({ type: 'get', key })}
      >
        Read {key}
        {mode !== null && ` (${READ_NAMES[mode]})`}
      </Tool>
      {down === null ? (
        <Tool
          uses="crash"
          className="button raft-fault"
          disabled={leader === null ? 'there is no leader' : null}
          onClick={() => leader !== null && dispatch({ type: 'crash', process: leader })}
        >
          Crash leader
        </Tool>
      ) : (
        <Tool uses="restart" className="button raft-fault" onClick={() => dispatch({ type: 'restart', process: down })}>
          Restart {down}
        </Tool>
      )}
    </>
  )
})
