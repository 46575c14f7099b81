import { listOf, type Phase, type ToldEvent } from '../../../../kit/index.ts'
import type { ServerView } from '../../view-model/view-types.ts'
import { linesOf, operationOf } from '../facts.ts'
import { repairText } from '../repair.ts'
import { type Account, coming, done, type Draft, failed } from './phases.ts'
import type { Scene } from './scene.ts'
import { named, TERMS } from './words.ts'

const CHECK =
  'A follower refuses unless its entry at prevLogIndex has prevLogTerm. The leader steps back until the two logs agree, and replaces what follows (§5.3).'
export const ERASURE =
  'The leader’s log replaces any other. A server that lacks a committed entry cannot win, so only uncommitted entries are erased.'

/** The followers that the leader has yet to bring up to date. Under a workload, only a repair makes that news. */
function laggards(scene: Scene, leader: ServerView): ServerView[] {
  if (isBackground(scene)) return []
  const level = linesOf(scene.lines, 'caughtUp').map(({ about }) => about[0])
  return scene.followers.filter(
    ({ id, role, leaderId, decided, lastIndex, lastTerm, commitIndex }) =>
      !level.includes(id) &&
      (role === 'leader' ||
        decided?.type === 'mismatch' ||
        lastIndex < leader.commitIndex ||
        (leaderId === null && decided === null && commitIndex === 0 && leader.commitIndex > 0) ||
        (lastTerm < leader.term && lastIndex !== leader.lastIndex - 1)),
  )
}

export const isRepair = ({ context: { last } }: Scene): boolean =>
  last?.type === 'mend' || last?.type === 'restart' || last?.type === 'resume'

const isBackground = (scene: Scene): boolean => scene.world.workload !== null && !isRepair(scene)

/** One headline for the whole repair: it also names those that have caught up meanwhile. */
export function describeCatchUp(scene: Scene, leader: ServerView): Account | null {
  const { lines, followers } = scene
  const behind = laggards(scene, leader)
  if (behind.length === 0) return null
  const refusal = behind.flatMap(({ id, decided }) =>
    decided?.type === 'mismatch' ? `${repairText(id, leader.term, decided)}.\n` : [],
  )
  const why = `${refusal[0] ?? ''}${CHECK}`
  const old = behind.find(({ role }) => role === 'leader')?.id ?? linesOf(lines, 'deposed')[0]?.about[0]
  if (old !== undefined) return { state: 'busy', text: returnText(old, leader), why: `${TERMS}\n${why}` }
  const helped = linesOf(lines, 'caughtUp', 'installedSnapshot').map(({ about }) => about[0])
  const about = followers.filter((one) => behind.includes(one) || helped.includes(one.id)).map(({ id }) => id)
  const whom = isRepair(scene) && about.length <= 2 ? listOf(about) : 'its followers'
  const gone = behind.find((one) => needsSnapshot(one, leader))
  return {
    state: 'busy',
    text: `${leader.id} brings ${whom} up to date.`,
    about,
    why: gone ? `The entries that ${gone.id} lacks are gone from ${leader.id}’s log, so it gets a snapshot.` : why,
  }
}

export const returnText = (id: string, leader: ServerView): string => `${id} is back, and must follow ${leader.id}.`

const needsSnapshot = ({ lastIndex }: ServerView, { snapshot }: ServerView): boolean =>
  lastIndex < (snapshot?.compactedTo ?? 0)

export function catchUpPhases(scene: Scene, leader: ServerView): Draft {
  if (isBackground(scene)) return []
  const {
    lines,
    context: { last },
  } = scene
  const behind = laggards(scene, leader)
  const [[refused], [back], [installed]] = [
    linesOf(lines, 'refusedEntries'),
    linesOf(lines, 'steppedBack'),
    linesOf(lines, 'installedSnapshot'),
  ]
  // A resumed server finds its entries waiting, and merely applies them.
  const isResumed = ({ about }: ToldEvent) => last?.type === 'resume' && last.process === about[0]
  const level = [...linesOf(lines, 'caughtUp'), ...linesOf(lines, 'applied').filter(isResumed).slice(-1)].filter(
    (line, i, all) => all.findIndex(({ about }) => about[0] === line.about[0]) === i,
  )
  const ids = [...level.map(({ about }) => about[0]), ...behind.map(({ id }) => id)]
  const text = ids.length === 1 ? `${ids[0]} is up to date` : 'the logs match'
  const next = leader.followers.find(({ id }) => id === behind[0]?.id)
  const gone = behind.find((one) => needsSnapshot(one, leader))
  return [
    done('differ', `${refused?.about[0]}’s log differs`, refused),
    done('back', `${back?.about[0]} steps back`, back) ??
      (refused && next && coming('back', `${leader.id} steps back`)),
    gone
      ? coming('snapshot', `${gone.id} gets a snapshot`)
      : done('snapshot', `${installed?.about[0]} gets a snapshot`, installed),
    erasurePhase(lines),
    next === undefined
      ? done('catchUp', text, level.at(-1))
      : coming(
          'catchUp',
          back && !gone ? `${next.id}’s nextIndex is ${next.nextIndex}` : `${leader.id} checks ${next.id}’s log`,
        ),
  ]
}

/** The writes that these lines erase, each once, the first line that does, and where each is erased first. */
function erasureIn(lines: readonly ToldEvent[]) {
  const all = linesOf(lines, 'erased').filter(({ details }) => details.writes.length > 0)
  const writes = [...new Map(all.flatMap(({ details }) => details.writes).map((one) => [one.operation, one])).values()]
  const what = writes.length === 1 ? named(writes[0]?.text ?? '') : `${writes.length} writes`
  const places = writes.flatMap(
    ({ operation }) =>
      all.find(({ details }) => details.writes.some((one) => one.operation === operation))?.about[0] ?? [],
  )
  return { line: all[0], writes, what, places: [...new Set(places)] }
}

export function erasurePhase(lines: readonly ToldEvent[]): Phase | undefined {
  const { line, what } = erasureIn(lines)
  return failed('erase', `${line?.about[0]} erases ${what}`, line)
}

/** The writes that have been erased since the last action. */
export function describeErasure({ lines, world }: Scene, leader: ServerView): Account | null {
  const { line, writes, what, places } = erasureIn(lines)
  if (line === undefined) return null
  const [is, was, it] = writes.length === 1 ? ['is', 'was', 'it'] : ['are', 'were', 'them']
  const kept = [...leader.recent, ...leader.sessions].map(operationOf)
  const text =
    world.workload === null && writes.every(({ operation }) => kept.includes(operation))
      ? `${what} ${was} erased at ${line.about[0]}, but a retry has put ${it} in ${leader.id}’s log.`
      : `${what} ${is} erased at ${listOf(places)}: ${line.about[1]} won term ${line.details.term} without ${it}.`
  return { state: 'calm', text, about: line.about, why: ERASURE }
}
