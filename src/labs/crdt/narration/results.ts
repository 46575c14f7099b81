import { type LabResults, type Played, resultsOf, type RunResult, subjects, who } from '../../../kit/index.ts'
import type { Crdt } from '../types.ts'
import { apart, gapsIn, lackText } from './situation.ts'
import { NOUNS, quote, signed } from './words.ts'

export const results: LabResults<Crdt> = (run) => [agreement(run), merges(run), sharedValue(run), contact(run)]

function agreement({ view, context, ownHeadline }: Played<Crdt>): RunResult {
  const noun = NOUNS[view.data]
  const result = resultsOf({ id: 'copies', topic: 'whether the copies agree', weight: 45 })
  if (view.agreement === 'diverged') {
    const says = `the laptops have the same updates, but not the same ${noun}`
    return result.broken('diverged', says, { weight: 95, subject: subjects.process(view.devices[0]?.id) })
  }
  const gaps = gapsIn(view)
  const [gap] = gaps
  if (gap === undefined) return result.fine('same', `all laptops have the same ${noun}`)
  const behind = { generally: 'a laptop lacks an update', subject: subjects.process(gap.to.id) }
  const causes = gaps.map(({ from, to }) => apart(from, to, context.world))
  if (causes.includes(null))
    return result.setback('merging', `${lackText(gaps)} until the laptops next merge`, { ...behind, weight: 19 })
  // Working offline is the purpose. The headline decides when it calls for a way out.
  const graded = ownHeadline.state === 'stuck' ? result.stuck : result.setback
  return graded('apart', `${lackText(gaps)}, because ${causes[0]}`, behind)
}

/** A wrong result, which the laptops may even agree on. */
function merges({ view }: Played<Crdt>): RunResult {
  const result = resultsOf({ id: 'merges', topic: 'whether the merges are right', weight: 96 })
  if (view.wrong !== null) {
    const says =
      view.rightCount === null
        ? view.wrong.replace(/^[A-Z]/, (letter) => letter.toLowerCase())
        : `a laptop shows a wrong count, which should be ${signed(view.rightCount)}`
    return result.broken('wrong', says, { generally: 'a merge gives a wrong result' })
  }
  if (view.isOversold)
    return result.allowed('oversold', 'more tickets are sold than there are', { subject: subjects.headline('merge') })
  const says = view.tickets > 0 ? 'no laptop shows more tickets sold than there are' : 'no merge gives a wrong result'
  return result.fine('right', says, { weight: 5 })
}

/** Under a workload, chance decides the value. */
function sharedValue({ view, context }: Played<Crdt>): RunResult | false {
  const value = view.devices[0]?.value
  if (view.agreement !== 'same' || value === undefined || context.world.workload !== null) return false
  const noun = NOUNS[view.data]
  const shown = value === '' ? `an empty ${noun}` : `the ${noun} ${view.data === 'counter' ? value : quote(value, 60)}`
  const result = resultsOf({ id: 'value', topic: `which ${noun} the laptops show`, weight: 35 })
  const says = `every laptop shows ${shown}`
  return result.fine(value, says)
}

function contact({ view: { devices }, context }: Played<Crdt>): RunResult {
  const result = resultsOf({ id: 'contact', topic: 'which laptops can exchange updates', weight: 15 })
  if (devices.every(({ status }) => status !== 'up')) {
    const isRepeat = devices.every(({ status }) => status === 'down')
    return result.stuck('none', 'no laptop is running', { weight: 50, isRepeat })
  }
  const reach = devices.map((a) => devices.filter((b) => apart(a, b, context.world) === null).length)
  if (reach.every((count) => count === devices.length)) return result.fine('all', 'all laptops can exchange updates')
  const most = Math.max(1, ...reach)
  const some = most < devices.length ? `only ${most} of ${devices.length}` : 'not all'
  const [running, second] = devices.filter(({ status }) => status === 'up')
  const alone = second ? 'the laptops cannot exchange updates' : `only ${who(running?.id)} is running`
  const says = most === 1 ? alone : `${some} laptops can exchange updates`
  return result.setback(`${most} together`, says)
}
