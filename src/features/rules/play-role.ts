import { groupBy } from '../../base/collections/maps.ts'
import { must } from '../../base/assert.ts'
import { Random, stream } from '../../base/random.ts'
import { Watch } from '../../check/monitor.ts'
import type { Run } from '../../kernel/run.ts'
import { Simulation } from '../../kernel/simulation.ts'
import type { LabTypes } from '../../kernel/types.ts'
import type { AnyLab } from '../definition/definition.ts'
import { monitorsOf } from '../definition/monitors-of.ts'
import type { Study } from '../definition/study.ts'
import { withMeanwhile } from './role-meanwhile.ts'
import type { Role, RolePlay, Turn } from './role-play.ts'
import { type Arrival, clusterOf, type Part, runOnce } from './role-run.ts'
import { sequelsOf } from './role-sequel.ts'
import type { Rulebook } from './rulebook.ts'

const TURNS = 8
/** Limits of the search for a server that meets all hard cases, and with one of them can do harm. */
const MOST_RUNS = 1000
const MOST_GAMES = 12
/** The most turns of one kind among which to look for one whose wrong choice does harm. */
const CANDIDATES = 4

/** The study behind *Be the server*. It takes `{ role, seed, isWhole }`, and gives a `RolePlay`. */
export function roleStudy<T extends LabTypes>(
  lab: AnyLab,
  book: Rulebook<LabTypes>,
  roles: Record<string, Role<T>>,
): Study {
  return function* ({ role: name, seed, isWhole }: { role: string; seed: number; isWhole?: boolean }) {
    const part: Part = { lab, role: must(roles[name], `the role ${name}`) }
    const random = new Random(stream(seed, name))
    const games: { run: Run<LabTypes>; all: Arrival[]; turns: Turn[] }[] = []
    const isHarmful = ({ turns }: (typeof games)[number]) => turns.some((turn) => interestOf(turn) === HARMFUL)
    for (let i = 0; i < MOST_RUNS && games.length < MOST_GAMES && !games.some(isHarmful); i++) {
      const { run, arrivals } = runOnce(part, random)
      for (const all of playable(part, arrivals))
        games.push({ run, all, turns: turnsOf(part, book, run, candidatesOf(part, all, random)) })
      yield { done: games.length / MOST_GAMES, doing: 'Running the cluster' }
    }
    const { run, all, turns } = must(games.find(isHarmful) ?? games[0], 'a run with all hard cases')
    const asked = isWhole ? all : pickTurns(shuffle(all, random), turns)
    const you = must(all[0], 'a turn').process
    return { run, you, turns: withMeanwhile(part, run, you, turnsOf(part, book, run, asked)) } satisfies RolePlay
  }
}

const hardCases = ({ role }: Part, arrivals: readonly Arrival[]): Arrival[][] =>
  groups(
    arrivals.filter(({ result, prompt }) => role.hard.includes(result) && prompt.isEasy !== true),
    resultOf,
  )

/** The messages of each server that meets all hard cases, without exact repeats. */
function playable(part: Part, arrivals: readonly Arrival[]): Arrival[][] {
  const situationOf = ({ from, prompt, before, process }: Arrival) =>
    JSON.stringify([from, prompt.fields, part.role.sheet(before, process)])
  return groups(arrivals, ({ process }) => process)
    .filter((own) => hardCases(part, own).length === part.role.hard.length)
    .map((own) => groups(own, situationOf).flatMap((same) => same.slice(0, 1)))
    .filter((own) => own.length >= TURNS)
}

const candidatesOf = (part: Part, all: readonly Arrival[], random: Random): Arrival[] =>
  hardCases(part, shuffle(all, random)).flatMap((same) => same.slice(0, CANDIDATES))

const shuffle = (all: readonly Arrival[], random: Random): Arrival[] =>
  all
    .map((arrival) => ({ arrival, place: random.unit() }))
    .toSorted((a, b) => a.place - b.place)
    .map(({ arrival }) => arrival)

const HARMFUL = 2
const interestOf = ({ choices }: Turn): number =>
  Math.max(...choices.map(({ sequel }) => (sequel?.isHarmful ? HARMFUL : Number(sequel !== undefined))))

/** The most interesting candidate of each hard case, and then the messages whose answer and rule are rarest so far. */
function pickTurns(all: readonly Arrival[], candidates: readonly Turn[]): Arrival[] {
  const hard = groups(candidates, resultOf).map((same) => same.toSorted((a, b) => interestOf(b) - interestOf(a)))
  const picked = all.filter(({ steps }) => hard.some(([best]) => best?.steps === steps))
  const answerOf = ({ prompt, right }: Arrival) => prompt.choices[right]?.label
  const repeats = (one: Arrival) =>
    picked.filter((other) => answerOf(other) === answerOf(one)).length ** 2 +
    3 * picked.filter(({ result }) => result === one.result).length
  while (picked.length < TURNS) {
    const left = all.filter((one) => !picked.includes(one))
    picked.push(left.reduce((best, one) => (repeats(one) < repeats(best) ? one : best)))
  }
  return picked
}

/** Executes the run again, and stops at each of these messages for its pictures, words and sequels. */
function turnsOf(part: Part, book: Rulebook<LabTypes>, run: Run<LabTypes>, arrivals: readonly Arrival[]): Turn[] {
  const { lab, role } = part
  const watch = new Watch(monitorsOf(lab, run.setup.config))
  const sim = new Simulation<LabTypes>(lab, run, undefined, watch)
  const rules = book.procedures.flatMap((procedure) => procedure.rules)
  return arrivals
    .toSorted((a, b) => a.steps - b.steps)
    .map((arrival) => {
      const { process, from, type, steps, prompt, right, result } = arrival
      while (sim.steps < steps - 1) sim.step()
      const sequels = sequelsOf({ ...part, run, arrival, watch, checkpoint: sim.checkpoint() })
      const { id, says } = must(
        rules.find((rule) => rule.id === result.replace('!', '')),
        result,
      )
      let reason = ''
      sim.observer = {
        wants: watch.wants,
        observe: (event, world) => watch.observe(event, world),
        trace: (_, rule, fired, values) => void (rule === id && (reason = says(values, fired))),
      }
      sim.step()
      sim.observer = watch
      const before = role.sheet(arrival.before, process)
      const after = clusterOf(role, sim, process)
      const own = must(
        after.find((one) => one.id === process),
        process,
      )
      const rows = [...before.rows, ...own.rows]
      const followUp = prompt.followUp && { ...prompt.followUp, right: Number(own.facts[prompt.followUp.fact]) }
      const columns = role.columns([...rows, prompt].flatMap(({ cells }) => cells.map(({ column }) => column)))
      const choices = prompt.choices.map(({ label }, i) => ({ label, sequel: sequels.get(i) }))
      const [rule, why] = must(role.lessons[result], `a lesson for ${result}`)
      const message = { from, type, fields: prompt.fields, cells: prompt.cells, followUp }
      return { at: sim.now, steps, ...message, columns, before, after, choices, right, result, reason, rule, why }
    })
}

const resultOf = ({ result }: { result: string }): string => result

const groups = <T>(items: readonly T[], keyOf: (item: T) => string): T[][] => [...groupBy(items, keyOf).values()]
