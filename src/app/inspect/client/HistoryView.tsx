import { type ReactNode, useState, useEffect } from 'react'
import type { HistoryReader } from '../../../check/reader.ts'
import { HistoryDiagram, type HistoryProps } from './diagram/HistoryDiagram.tsx'
import { LevelLadder } from './LevelLadder.tsx'
import { OperationList, type RunRequests } from './OperationList.tsx'
import type { Bar, DrawnHistory } from './diagram/track.ts'
import { UnseenLoss, Verdict } from './Verdict.tsx'
import { type Judged, JudgeClient } from './judge-client.ts'

interface ViewProps extends HistoryProps {
  /** The store's consistency guarantee, if it is known. */
  promise?: HistoryReader['promises'] | null
  /** The verdict to show for a history that is checked elsewhere. */
  verdict?: ReactNode
  /** The ids of operations to show first. */
  conflict?: readonly string[]
  run?: RunRequests
  /** The servers have lost a confirmed write, which the history alone may not show. */
  hasLoss?: boolean
}

/** Shows a history. A run begins with its requests, and a file with its verdict. */
export function HistoryView({ promise = null, verdict, conflict = NONE, run, hasLoss, ...history }: ViewProps) {
  const { told, timed } = history
  const judged = useJudged(told)
  const [chosen, choose] = useState({ ids: conflict, conflict })
  const pointed = chosen.conflict === conflict ? chosen.ids : conflict
  const point = (bars: readonly Bar[]): void => choose({ ids: bars.map(({ id }) => id), conflict })
  const isWeak = promise !== null && promise !== 'linearizable'
  const list = <OperationList bars={told.bars} {...{ judged, isWeak, timed, run }} />
  // Actions take no time, so there is no history to draw.
  if (run !== undefined && told.bars.every(({ seq }) => seq !== undefined)) return list
  const isLossUnseen = hasLoss && judged?.found.verdict === 'ok'
  return (
    <>
      {run !== undefined && list}
      {verdict ?? (isLossUnseen ? <UnseenLoss /> : <Verdict {...{ told, judged, promise }} onPoint={point} />)}
      <HistoryDiagram {...history} judged={judged} pointed={pointed} scrolls={pointed !== conflict} />
      {judged !== null && judged.ladder !== null && !isLossUnseen && (
        <LevelLadder told={told} ladder={judged.ladder} promise={promise} onPoint={point} />
      )}
      {run === undefined && list}
    </>
  )
}

const NONE: readonly string[] = []

/** The judgement of a history, kept up to date while it grows; null until the first. */
function useJudged({ model, initial, operations }: DrawnHistory): Judged | null {
  const [judged, setJudged] = useState<Judged | null>(null)
  const [client] = useState(() => new JudgeClient(setJudged))
  // Terminate the worker on unmount.
  useEffect(() => () => client.close(), [client])
  // The judge is outside React.
  useEffect(() => {
    if (model !== null) client.ask({ model, initial, operations })
  }, [client, model, initial, operations])
  return judged
}
