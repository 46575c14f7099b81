import { type Inquiry, verb } from '../../../../../kit/index.ts'
import type { Entry } from '../../../protocol/log/entry.ts'
import { majorityOf } from '../../../protocol/quorum.ts'
import type { Raft } from '../../../types.ts'
import { termHue } from '../../../view-model/term-hue.ts'
import { holders } from '../bars.ts'
import { MISSING, serversCard } from '../cards.ts'
import { drawForgetting, forgettingOf } from '../forgetting.ts'
import { entryWords, has, stateIn, votersIn } from '../lookups.ts'
import { drawCommit } from './commit.ts'
import { commitOf, originOf } from './copies.ts'

/** A committed entry that a majority lacks, because disks have lost it. False if that is not so. */
export function drawRisk(inquiry: Inquiry<Raft>, entry: Entry): boolean {
  const { trace, sketch } = inquiry
  const { world, end } = trace
  const commit = commitOf(trace, entry)
  const logged = commit && originOf(trace, entry)
  if (!commit || !logged) return false
  const voters = votersIn(stateIn(world, commit.process) ? world : trace.worldAfter(commit), commit.process)
  const lacking = voters.filter((id) => !has(world, id, entry))
  if (lacking.length < majorityOf(voters.length)) return false
  const between = { after: logged.event }
  const lapses = lacking.flatMap((id) => forgettingOf(trace, id, between, (then) => has(then, id, entry)) ?? [])
  const last = lapses.at(-1)
  if (last === undefined) return false
  const text = entryWords(trace, entry)
  const isGone = !world.ids('server').some((id) => has(world, id, entry))
  const described = entryWords(trace, entry, isGone ? 'saved' : 'committed')
  sketch.ask(isGone ? `Why is ${described} lost?` : `Why does a majority lack ${described}?`)
  sketch.bars(holders(trace, entry))
  drawCommit(inquiry, logged, commit, true)
  drawForgetting(inquiry, lapses, text)
  sketch.mark(end, isGone ? 'no copy is left' : `${lacking.length} of ${voters.length} lack it: a majority`, {
    on: last.event.process,
    verdict: 'allowed',
    tell: isGone
      ? `No server has ${text} any more.`
      : `${verb(lacking, 'lacks', 'lack')} ${text}. That is a majority, which is enough for an election.`,
    shows: serversCard(
      ['have it', voters.filter((id) => !lacking.includes(id)), { hue: termHue(entry.term) }],
      ['lack it', lacking, MISSING],
    ),
  })
  return true
}
