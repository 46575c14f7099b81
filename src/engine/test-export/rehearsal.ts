import { must } from '../../base/assert.ts'
import { type Micros, toMs } from '../../base/units.ts'
import type { OperationRecord } from '../../check/history.ts'
import { endOfRequest } from '../../check/reply.ts'
import type { UserAction } from '../../features/pace/played.ts'
import type { ScriptCommand } from '../../features/script/script.ts'
import { givenCommandProblem } from '../../files/saved-runs/commands/new-command.ts'
import type { Command } from '../../kernel/command.ts'
import type { LabTypes } from '../../kernel/types.ts'
import { seek, type Work } from '../pace/work.ts'
import { pageRecorders } from '../timeline/recorders.ts'
import { Timeline } from '../timeline/timeline.ts'
import { viewWorld } from '../worker/world-view.ts'
import type { Support } from './facts.ts'
import { literal } from './source.ts'
import { verbOf } from './verb-of.ts'
import { siteVerbOf } from './site-verb.ts'
import { namedVerb } from './with-names.ts'

/** The default limit of `lab.write` and `lab.read`. */
const REQUEST_LIMIT: Micros = 60_000_000

/** The run just before a step's action, to be played on without it. */
export interface Control {
  timeline: Timeline
  /** Where the step's waits alone would lead. */
  endsAt: Micros
}

/** Writes the statements of a test, and does to a timeline what each would do to the page. */
export class Rehearsal {
  readonly timeline: Timeline
  /** False once a statement would fail. */
  isSound = true
  readonly #support: Support
  /** The operations whose answer a statement has checked. */
  readonly #checked = new Set<string>()
  readonly #lines: string[] = []
  #control: Control | null = null
  #checksAnswer = false

  constructor(timeline: Timeline, support: Support) {
    this.timeline = timeline
    this.#support = support
  }

  get now(): Micros {
    return this.timeline.moment.at
  }

  /** The statements since the last call. */
  takeLines(): string[] {
    return this.#lines.splice(0)
  }

  /** The same for a step, with its control run. */
  takeStep() {
    const step = {
      lines: this.takeLines(),
      control: must(this.#control, 'an action'),
      checksAnswer: this.#checksAnswer,
    }
    this.#control = null
    this.#checksAnswer = false
    return step
  }

  *advance(by: Micros): Work<void> {
    if (by <= 0) return
    this.#lines.push(`await lab.advance(${toMs(by)})`)
    if (this.#control) this.#control.endsAt += by
    yield* seek(this.timeline, this.now + by)
  }

  *seek(at: Micros): Work<void> {
    if (at <= this.now) return
    this.#lines.push(`await lab.seek(${toMs(at)})`)
    if (this.#control) this.#control.endsAt = at
    yield* seek(this.timeline, at)
  }

  /** Whether a condition is about an answer that a statement has checked. */
  hasChecked(condition: string): boolean {
    return this.#checked.has(condition.split(' ')[0] ?? '')
  }

  /** Plays an action that the scenario holds, up to `end`. */
  *watch({ at, commands }: UserAction, end: Micros): Work<void> {
    const { lab } = this.timeline
    const run = this.timeline.run()
    const others = run.commands.filter((one) => one.scripted === true || commands.every((own) => own.at !== one.at))
    const isAlone = this.now < at && others.every((one) => one.at <= this.now || one.at > end)
    const timeline = isAlone
      ? this.timeline.copy()
      : new Timeline(lab, { ...run, commands: others }, { recorders: pageRecorders })
    // Any command discards those after it, which saves replaying the run from its start.
    if (isAlone) timeline.act({ type: 'mend', links: [] })
    yield* seek(timeline, Math.max(0, at - 1))
    this.#control = { timeline, endsAt: end }
    yield* this.seek(end)
  }

  /**
   * Gives a command, as a verb if it has one. With `awaits`, a write or a read plays on to its answer. Returns how many of
   * the `following` commands the verb includes.
   */
  *give(given: Command<LabTypes>, awaits: boolean, following: readonly Command<LabTypes>[]): Work<number> {
    const { lab, world, chronicle, seq } = this.timeline
    const ofSite = siteVerbOf(lab, [given, ...following], world)
    const { said: withIds, command = given } = ofSite ?? verbOf(lab, given, world, this.#support) ?? {}
    const said = withIds && namedVerb(this.timeline, withIds)
    this.isSound &&= givenCommandProblem(lab, command, viewWorld(lab, world, [])) === null
    if (!this.isSound) return 0
    this.#control ??= { timeline: this.timeline.copy(), endsAt: this.now }
    this.timeline.act(command, ofSite?.also)
    const call = said ? callOf(said) : `lab.dispatch(${literal(command, '')})`
    const refusal = chronicle.refusals.findLast((one) => one.seq > seq)
    this.#checksAnswer ||= refusal !== undefined
    if (refusal) this.#lines.push(`await expect(${call}).rejects.toThrow(${literal(refusal.why)})`)
    else this.#lines.push((said && (yield* this.#request(said, seq, awaits))) ?? `await ${call}`)
    return ofSite?.also.length ?? 0
  }

  /** The statement that makes a request and checks its answer. Undefined if the verb is to be dispatched. */
  *#request(said: ScriptCommand, since: number, awaits: boolean): Work<string | undefined> {
    const { lab, world, chronicle } = this.timeline
    const kind = 'write' in said ? 'write' : 'read'
    const { [kind]: what, ...options } = said
    const names = Object.keys(options)
    if (typeof what !== 'string' || names.some((name) => !['via', 'client', 'mode'].includes(name))) return undefined
    const call = `await lab.${kind}(${literal(what)}${names.length > 0 ? `, ${literal(options)}` : ''})`
    if (lab.history === undefined) {
      if (this.#support?.lastValueRead === undefined) return undefined
      this.#checksAnswer ||= kind === 'read'
      return kind === 'write'
        ? call
        : `expect((${call}).value).toBe(${literal(this.#support.lastValueRead(world, what))})`
    }
    const record = () => chronicle.history.records.findLast(({ callSeq, byCommand }) => byCommand && callSeq > since)
    if (!awaits || record() === undefined) return undefined
    for (const end = this.now + REQUEST_LIMIT; record()?.return === null && this.timeline.stepForward(end);) yield 1
    const ended = record() as OperationRecord
    this.isSound &&= ended.return !== null
    if (!this.isSound) return undefined
    this.#checksAnswer = true
    this.#checked.add(ended.id)
    const { status, value, values } = endOfRequest(kind, lab.history, ended)
    if (kind === 'write' || status !== 'ok') return `expect((${call}).status).toBe(${literal(status)})`
    return `expect(${call}).toMatchObject(${literal(values.length > 1 ? { status, values } : { status, value })})`
  }
}

function callOf(said: ScriptCommand): string {
  const short = ['crash', 'restart'].find((name) => name in said)
  if (short !== undefined) return `lab.${short}(${literal(said[short])})`
  return said['heal'] === 'all' ? 'lab.heal()' : `lab.dispatch(${literal(said)})`
}
