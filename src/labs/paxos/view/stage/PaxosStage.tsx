import type { ProcessId } from '../../../kernel/types.ts'
import type { Flying } from '../../../lab/narration/world-view.ts'
import type { LabProps } from '../../../ui/lab-view.ts'
import type { FlightShape } from '../../../ui/stage/flight-marks.ts'
import { Stage } from '../../../ui/stage/Stage.tsx'
import type { PaxosView } from '../view-model/view-types.ts'
import { Board } from './Board.tsx'
import { conditionOf, describeServer } from './describe.ts'
import { KeyTable } from './KeyTable.tsx'
import { LogBoard } from './LogBoard.tsx'
import { PaxosMark } from './PaxosMark.tsx'

/** The servers with their messages, and beside them the contents of their disks. */
export function PaxosStage(props: LabProps<PaxosView>) {
  const { view, world } = props
  return (
    <div className="paxos" data-mode={view.mode}>
      <div className="paxos-frame">
        <div className="paxos-cluster">
          <Stage
            {...props}
            build="bare"
            describe={(id) => describeServer(view, world, id)}
            data={(id) => ({ 'data-leader': id === view.leader || undefined })}
            renderServer={({ id }, { radius, roomy }) => markOf(view, id, radius, roomy)}
            shape={shapeOf}
            caption={(id) => view.clients.find((client) => client.id === id)?.text ?? null}
          />
        </div>
        <div className="paxos-board">
          {view.mode === 'value' ? (
            <Board view={view} />
          ) : view.mode === 'log' ? (
            <LogBoard view={view} setWindow={props.setWindow} />
          ) : (
            <KeyTable view={view} />
          )}
        </div>
      </div>
    </div>
  )
}

function markOf(view: PaxosView, id: ProcessId, radius: number, roomy: boolean) {
  const server = view.servers.find((one) => one.id === id)
  if (server === undefined) return null
  const { status, learned, wants, attempt } = server
  return (
    <PaxosMark
      id={id}
      radius={radius}
      roomy={roomy}
      status={status}
      condition={conditionOf(server, view)}
      hue={view.mode === 'log' ? server.round : ((learned ?? attempt?.value ?? wants)?.hue ?? null)}
      filled={learned !== null || server.role === 'leader'}
    />
  )
}

function shapeOf({ type, label }: Flying): FlightShape {
  switch (type) {
    case 'Prepare':
    case 'KeyPrepare':
      return 'ballot'
    case 'Promise':
    case 'KeyPromise':
      return label.includes(',') ? 'parcel' : 'ack'
    case 'Accept':
    case 'KeyPropose':
    case 'Chosen':
    case 'KeyCommit':
      return 'parcel'
    case 'Accepted':
    case 'KeyAccepted':
      return 'vote'
    case 'Reject':
    case 'KeyReject':
      return 'no'
    case 'Request':
    case 'Look':
    case 'Learn':
    case 'KeyRead':
      return 'ask'
    case 'NotLeader':
      return 'refusal'
    case 'Heartbeat':
      return 'arrow'
    default:
      return 'answer'
  }
}
