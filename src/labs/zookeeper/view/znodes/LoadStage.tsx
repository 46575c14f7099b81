import { Awaited, type LabProps, TableStage, useStudy } from '../../../../ui/index.ts'
import type { Load } from '../../studies/load.ts'
import type { ZooView } from '../../view-model/view-types.ts'
import { SERVER_COLOR } from '../colors.ts'

/** What reads and writes cost the busiest server, in ensembles of three sizes. */
export function LoadStage(props: LabProps<ZooView>) {
  const result = useStudy(props, 'load', null)
  const loads = Array.isArray(result) ? (result as Load[]) : []
  const most = Math.max(...loads.map(({ writes }) => writes))
  const bar = (count: number) => ({ text: `${count}`, bar: { share: count / most, color: SERVER_COLOR } })
  const [first] = loads
  const head = (kind: string) => ({ text: `For ${first?.clients} ${kind}`, color: 'var(--ink)' })
  return (
    <>
      <TableStage
        of={props}
        title={typeof result === 'string' ? result : first ? 'Messages to the busiest server' : 'Counting messages…'}
        heads={first && ['', head('reads'), head('writes')]}
        rows={loads.map(({ servers, reads, writes }) => ({ cells: [`${servers} servers`, bar(reads), bar(writes)] }))}
      />
      {result === null && <Awaited />}
    </>
  )
}
