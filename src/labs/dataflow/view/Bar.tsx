import { useEffect, useEffectEvent, useState } from 'react'
import { Segments } from '../../../ui/controls/Segments.tsx'
import { SplitButton } from '../../../ui/controls/SplitButton.tsx'
import type { LabProps } from '../../../ui/lab-view.ts'
import { Tool } from '../../../ui/Tool.tsx'
import type { Program } from '../protocol/messages.ts'
import type { FlowView } from '../view-model/view-types.ts'
import { OwnText } from './OwnText.tsx'

type Props = LabProps<FlowView>

const PROMISES = [
  { value: 'plain', label: 'At least once' },
  { value: 'txid', label: 'Exactly once' },
]

export function Bar(props: Props) {
  const { view, begin, dispatch } = props
  const { system, keepCapitals } = view
  return (
    <>
      {(system === 'mapreduce' || system === 'rdd') && (
        <RunJob {...props} program="collect" name={system === 'rdd' ? 'Collect' : 'Count again'} />
      )}
      {(system === 'stream' || system === 'lambda') && <DropTuple {...props} />}
      {system === 'stream' ? (
        <Segments
          label="Promise"
          options={PROMISES}
          value={view.state}
          onChange={(state) => begin?.({ config: { state } })}
        />
      ) : (
        <Crash {...props} />
      )}
      {system === 'mapreduce' && <Slow {...props} />}
      {system === 'rdd' && <RunJob {...props} program="count" name="Count" />}
      {system === 'lambda' && (
        <Tool uses="setting" onClick={() => dispatch({ type: 'configure', config: { keepCapitals: !keepCapitals } })}>
          {keepCapitals ? 'Fix the bug' : 'Deploy a bug'}
        </Tool>
      )}
      {begin && (
        <SplitButton label="Text" optionsLabel="Count your own text">
          {(close) => (
            <OwnText
              onText={(text) => {
                begin({ config: { text } })
                close()
              }}
            />
          )}
        </SplitButton>
      )}
    </>
  )
}

function RunJob({ view, dispatch, program, name }: Props & { program: Program; name: string }) {
  return (
    <Tool
      uses="act"
      disabled={view.job?.done === false ? 'a job is running' : null}
      onClick={() => dispatch({ type: 'act', process: 'm1', action: { type: 'run', program } as { type: string } })}
    >
      {name}
    </Tool>
  )
}

function Crash({ view, dispatch }: Props) {
  const isDown = view.machines.some(({ id, status }) => id === 'w4' && status === 'down')
  const type = isDown ? 'restart' : 'crash'
  return (
    <Tool uses={type} className="button primary" onClick={() => dispatch({ type, process: 'w4' })}>
      {isDown ? 'Restart' : 'Crash'} w4
    </Tool>
  )
}

function Slow({ view, dispatch }: Props) {
  const isSlow = view.machines.some(({ id, slowdown }) => id === 'w3' && slowdown > 1)
  const action = { type: 'throttle', factor: isSlow ? 1 : 10 }
  return (
    <Tool uses="act" onClick={() => dispatch({ type: 'act', process: 'w3', action })}>
      {isSlow ? 'Speed up' : 'Slow'} w3
    </Tool>
  )
}

/** Drops the next tuple that is in flight, so the button need not be pressed at the right moment. */
function DropTuple({ world, dispatch, view }: Props) {
  const [isArmed, setArmed] = useState(false)
  const id = world.flights.findLast(({ type }) => type === 'Word')?.id
  const [chosen, setChosen] = useState<{ id: string } | null>(null)
  if (isArmed && id !== undefined) {
    setArmed(false)
    setChosen({ id })
  }
  const drop = useEffectEvent((tuple: string) => dispatch({ type: 'message', id: tuple, do: 'drop' }))
  useEffect(() => {
    if (chosen !== null) drop(chosen.id)
  }, [chosen])
  return (
    <Tool
      uses="message"
      pressed={isArmed}
      disabled={view.finished ? 'the text has ended' : null}
      onClick={() => setArmed(!isArmed)}
    >
      Drop a tuple
    </Tool>
  )
}
