import { useState } from 'react'
import { type ProcessId, who } from '../../../../kit/index.ts'
import { type LabProps, Tool } from '../../../../ui/index.ts'
import type { ConfigChange, ConfigRequest } from '../../protocol/membership/conf-change.ts'
import type { RaftView } from '../../view-model/view-types.ts'
import { changeConfig, type Part, partOf, whyNot } from '../../view-model/membership-actions.ts'

const PARTS = [
  { part: 'voter', label: 'voter', change: 'addVoter' },
  { part: 'learner', label: 'learner', change: 'addLearner' },
  { part: 'outside', label: 'left out', change: 'remove' },
] as const

/** Edits each server's membership and submits the result to the leader as a simple or joint change. */
export function ChangeForm({ view, dispatch }: Pick<LabProps<RaftView>, 'view' | 'dispatch'>) {
  const [wanted, setWanted] = useState<Readonly<Record<ProcessId, Part>>>({})
  const [autoLeave, setAutoLeave] = useState(true)
  const changes = changesOf(view, wanted)
  const single = singleRefusal(view, changes)
  const joint = changes.length === 0 ? NOTHING : whyNot(view, view.membership?.enterJoint)
  const isJoint = (view.membership?.config.outgoing.length ?? 0) > 0
  const asking = (label: string, why: string | null, request: ConfigRequest) => {
    const ask = () => {
      dispatch(changeConfig(view, request))
      setWanted({})
    }
    return (
      <Tool className="button small" disabled={why} onClick={ask}>
        {label}
      </Tool>
    )
  }
  return (
    <fieldset className="raft-change">
      <legend>Change who takes part</legend>
      <div className="raft-change-servers">
        {view.servers.map(({ id }) => (
          <label key={id} data-changed={changes.some((change) => change.id === id) || undefined}>
            {who(id)}
            <select
              className="select small"
              aria-label={`${who(id)} is to be`}
              value={wanted[id] ?? partOf(view.membership, id)}
              onChange={(event) => setWanted({ ...wanted, [id]: event.target.value as Part })}
            >
              {PARTS.map(({ part, label }) => (
                <option key={part} value={part}>
                  {label}
                </option>
              ))}
            </select>
          </label>
        ))}
      </div>
      <div className="row raft-change-actions">
        {asking('Change one server', single, { op: 'simple', changes })}
        {asking('Joint change', joint, { op: 'enterJoint', changes, autoLeave })}
        <label>
          <input type="checkbox" checked={autoLeave} onChange={(event) => setAutoLeave(event.target.checked)} /> End it
          automatically
        </label>
        {isJoint &&
          asking('Leave the joint configuration', whyNot(view, view.membership?.leaveJoint), { op: 'leaveJoint' })}
      </div>
      <p className="raft-note" role="status">
        {noteOf(changes.length, single, joint)}
      </p>
    </fieldset>
  )
}

const NOTHING = 'nothing is chosen to change'

function changesOf(view: RaftView, wanted: Readonly<Record<ProcessId, Part>>): readonly ConfigChange[] {
  return view.servers.flatMap(({ id }) => {
    const to = PARTS.find(({ part }) => part === wanted[id])
    return to === undefined || to.part === partOf(view.membership, id) ? [] : [{ type: to.change, id }]
  })
}

/** A simple change affects one server (thesis §4.1). Other refusals come from the leader. */
function singleRefusal(view: RaftView, changes: readonly ConfigChange[]): string | null {
  const [change, another] = changes
  if (change === undefined) return whyNot(view, null) ?? NOTHING
  if (another !== undefined) return 'more than one server changes: that takes a joint change'
  return whyNot(view, view.membership?.servers[change.id]?.[change.type])
}

function noteOf(changes: number, single: string | null, joint: string | null): string {
  if (changes === 0) return 'Choose what a server is to be, then ask the leader for it.'
  if (single === null) return 'A single change will do; a joint one goes through both majorities.'
  return joint === null ? `Not as a single change: ${single}.` : `Not now: ${joint}.`
}
