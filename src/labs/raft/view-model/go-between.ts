import { divide, type ProcessId, serversOf, type WorldView } from '../../../kit/index.ts'

/** Two sides that are cut apart, and the servers that still reach both, such as one that was added during the cut. */
export function goBetweenOf({ processes, cuts }: WorldView) {
  if (cuts.length === 0) return undefined
  const servers = serversOf(processes)
  const { pairs } = divide(servers, cuts)
  const isTouched = (id: ProcessId) => pairs.some(({ a, b }) => a === id || b === id)
  const { groups: sides, within } = divide(servers.filter(isTouched), cuts)
  const between = servers.filter((id) => !isTouched(id))
  const isClean = sides.length === 2 && within.length === 0 && pairs.every(({ ab, ba }) => ab && ba)
  return isClean && between.length > 0 && pairs.length > 1 ? { sides, between } : undefined
}
