import type { LabTypes, World } from '../../kernel/types.ts'
import { type Answers, type Condition, holds, validCondition } from '../../features/conditions/condition.ts'
import type { AnyLab } from '../../features/definition/definition.ts'
import type { Seen } from '../../features/definition/parts/predicate.ts'
import type { Claim, Expectation } from '../../features/script/script.ts'
import type { Micros } from '../../base/units.ts'
import type { ExpectationResult } from '../messages.ts'

type Watched =
  | { type: 'and' | 'or'; parts: readonly Watched[] }
  | { type: 'clause'; clause: Extract<Claim, { type: 'clause' }>; condition: Condition; decided: Decided | null }
export type Clause = Extract<Watched, { type: 'clause' }>

interface Decided {
  ok: boolean
  /** The clause that decided it. */
  clause: Clause['clause']
  /** When the verdict became certain. */
  on: Micros
  /** The time to report. Null if the expected condition never held. */
  at: Micros | null
}

/** Evaluates a scenario's expectations after every step, and at both ends of their time windows. */
export class Expectations {
  /** Called each time that a clause has been evaluated. */
  onLook: ((clause: Clause) => void) | null = null
  readonly #lab: AnyLab
  readonly #watched: { text: string; claim: Watched }[]
  readonly #clauses: readonly Clause[]
  /** A cache of answers. Evaluation always happens at the furthest moment of the run. */
  readonly #answers: Answers = new WeakMap()

  constructor(lab: AnyLab, expectations: readonly Expectation[]) {
    this.#lab = lab
    this.#watched = expectations.map(({ text, claim }) => ({ text, claim: watch(lab, claim) }))
    this.#clauses = this.#watched.flatMap(({ claim }) => clausesOf(claim))
  }

  /** Evaluates the open expectations on the world at `now`, which is at or after the last step. */
  look(world: World<LabTypes>, seen: Seen, now: Micros): void {
    for (const watched of this.#clauses) {
      const { clause, condition } = watched
      if (watched.decided !== null || now < clause.after) continue
      const always = clause.mode === 'always'
      if (now > clause.until) watched.decided = runOut(clause, clause.until)
      else if (holds(condition, this.#lab, world, seen, this.#answers) !== always) {
        watched.decided = { ok: !always, clause, on: now, at: now }
      }
      if (now <= clause.until) this.onLook?.(watched)
    }
  }

  /** The first instant after `now` at which an open clause begins or ends. It must be judged even if no event is due. */
  nextBoundary(now: Micros): Micros {
    let next = Number.POSITIVE_INFINITY
    for (const { clause, decided } of this.#clauses) {
      const boundary = clause.after > now ? clause.after : clause.until
      if (decided === null && boundary > now && boundary < next) next = boundary
    }
    return next
  }

  /** Whether any expectation is undecided. If none is, evaluation can be skipped. */
  get open(): boolean {
    return this.#clauses.some(({ decided }) => decided === null)
  }

  /** Decides the open expectations at the end of a run: an unbroken one passes, and an unmet one fails. */
  close(at: Micros): void {
    for (const watched of this.#clauses) watched.decided ??= runOut(watched.clause, Math.min(at, watched.clause.until))
  }

  /** Reopens the expectations that were decided after `at`, or whose time ran out only after that instant. */
  reopen(at: Micros): void {
    for (const watched of this.#clauses) {
      const { decided, clause } = watched
      if (decided === null) continue
      const ranOut = decided.ok === (clause.mode === 'always')
      if (decided.on > at || (ranOut && decided.on === at)) watched.decided = null
    }
  }

  /** The clauses of each expectation. */
  clauses(): Clause[][] {
    return this.#watched.map(({ claim }) => clausesOf(claim))
  }

  results(): ExpectationResult[] {
    return this.#watched.map(({ text, claim }) => {
      const decided = verdict(claim)
      return {
        text,
        ok: decided?.ok ?? null,
        at: decided?.at ?? null,
        ...(decided?.at === null && { missedAt: decided.on }),
      }
    })
  }

  /** The clause that has failed each expectation, or null. */
  failedClauses(): (Clause['clause'] | null)[] {
    return this.#watched.map(({ claim }) => verdict(claim)).map((one) => (one?.ok === false ? one.clause : null))
  }
}

function watch(lab: AnyLab, claim: Claim): Watched {
  if (claim.type !== 'clause') return { type: claim.type, parts: claim.parts.map((part) => watch(lab, part)) }
  return { type: 'clause', clause: claim, condition: validCondition(lab, claim.condition), decided: null }
}

const clausesOf = (watched: Watched): Clause[] =>
  watched.type === 'clause' ? [watched] : watched.parts.flatMap(clausesOf)

/** The verdict when a clause's time has run out: `eventually` fails, and the other modes pass. */
function runOut(clause: Clause['clause'], on: Micros): Decided {
  return clause.mode === 'always' ? { ok: true, clause, on, at: on } : { ok: false, clause, on, at: null }
}

/** The first failing part decides an `and`, and the first passing part an `or`. Otherwise the last part decides. */
function verdict(watched: Watched): Decided | null {
  if (watched.type === 'clause') return watched.decided
  const parts = watched.parts.map(verdict)
  const decisive = parts.filter((part) => part !== null && part.ok === (watched.type === 'or')) as Decided[]
  if (decisive.length > 0) return decisive.reduce((x, y) => (y.on < x.on ? y : x))
  return parts.includes(null) ? null : (parts as Decided[]).reduce((x, y) => (y.on > x.on ? y : x))
}
