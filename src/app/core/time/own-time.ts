import { formatInstant, type Micros, SECOND } from '../../../base/units.ts'
import type { Frame, Moment } from '../../../engine/messages.ts'
import { instantOf } from '../../../features/pace/outline.ts'
import { tracked } from '../../../ui/unsettled.ts'
import type { OwnRun } from '../controller/own-run.ts'
import { amended } from '../mode.ts'
import type { PageState } from '../state.ts'
import type { PageStore } from '../store.ts'
import { awaitedPart } from '../worker/filters.ts'
import { frameDone, framesOver } from '../worker/idle-frames.ts'
import { offersAuto } from './auto.ts'
import { AutoClock } from './auto-clock.ts'
import { autoplay, stopsOf } from './autoplay.ts'
import type { Clock } from './clock.ts'
import type { CuedRun, CueFollower } from './cue-follower.ts'
import { cueIndexOf, isAtAnswer } from './cues.ts'
import { FullSpeed } from './full-speed.ts'
import { haltOf, isByUser, nextStop } from './next-stop.ts'
import { narratorOf } from './playback-now.ts'
import { MAX_LEAD_MS, Player } from './player.ts'

/** Frames are requested at most this often, so that a burst of events is rendered once. Messages move in between. */
const REST_MS = 50
/** Embedded labs that take turns are short of time, and rendering a frame costs more than moving its messages. */
const SHARED_REST_MS = 250
/** On a still page, frames are requested at most this often, because their events change nothing that is drawn. */
const STILL_REST_MS = 300

/** The time of the page's own run. During playback the cursor advances by itself, and the engine follows one frame behind. */
export class OwnTime extends Player {
  readonly #clock: Clock
  readonly #get: () => PageState
  readonly #update: PageStore['update']
  readonly #client: OwnRun
  readonly #auto: AutoClock
  readonly #fullSpeed = new FullSpeed()
  #cues: CueFollower | null = null
  /** The generation whose outline has been asked for. */
  #outlined = -1
  /** When playback last asked for a frame. */
  #askedAt = 0
  /** The last frame requested before Play was pressed. Stops up to that frame must not pause playback again. */
  #playedAt = 0
  /** The step at which a scenario paused for the user. Acting there lets the run play on. */
  #waitsAt: number | null = null
  /** The run's speed while two labs cover it, which play at a speed of their own. */
  #ownSpeed: number

  constructor(clock: Clock, { use, update }: PageStore, client: OwnRun) {
    super(clock, {
      isPlaying: () => use.getState().playing,
      advance: (elapsedMs) => this.#advance(elapsedMs),
      painted: (goesOn) => (goesOn ? frameDone(client.waiting) : framesOver()),
    })
    this.engines = [client]
    this.#clock = clock
    this.#get = use.getState
    this.#update = update
    this.#client = client
    this.#auto = new AutoClock(client, (pace) => update({ pace }))
    this.#ownSpeed = use.getState().speed
    client.onFrame((moment) => this.#onFrame(moment))
    use.subscribe((state, before) => this.#onChange(state, before))
  }

  readonly play = (): void => {
    this.#playedAt = this.#client.turn
    autoplay.isHeldBack = false
    this.#update({ playing: true })
  }

  readonly pause = (): void => {
    this.#waitsAt = null
    autoplay.isHeldBack = false
    this.halt()
    this.returnToFrame()
  }

  /** Stops playback on the page's behalf. Unlike the user's *Pause*, an action at a scenario's stop still plays on. */
  readonly halt = (): void => this.#update({ playing: false })

  /** Sets the speed on the page's behalf, so that it does not count as the user's choice. */
  readonly playAt = (speed: number): void => this.#update({ speed })

  readonly seek = (at: Micros): void => {
    autoplay.isHeldBack = false
    const whole = Math.max(0, Math.round(at))
    this.moveCursor(whole)
    this.#client.show(whole, true)
  }

  readonly step = (by: 1 | -1): void => {
    autoplay.isHeldBack = false
    this.halt()
    this.#client.request({ type: 'step', by })
  }

  /** Chooses among the cues of one instant. */
  readonly markCue = (cue: number): void => this.#update({ cue })

  /** Goes to the beginning of a cue, or to where it rests. */
  readonly showCue = (cue: number, atRest = false): void => {
    const wanted = this.#get().outline?.cues[cue]
    const { at = instantOf(wanted), steps } = (atRest && wanted?.rest) || {}
    if (at === undefined) return
    this.markCue(cue)
    this.moveCursor(at)
    if (steps === undefined) this.#client.show(at, true)
    else this.#client.showMoment({ at, steps })
  }

  /** The moment at which commands apply: the displayed frame's step at the cursor's instant. */
  readonly displayedMoment = (): Moment | null => {
    const { frame } = this.#get()
    if (frame === null) return null
    return { steps: frame.moment.steps, at: Math.round(Math.min(Math.max(this.now, frame.moment.at), frame.until)) }
  }

  /** On a still page the cursor runs well ahead of the frame. Takes it back, for a pause or a command at that frame. */
  returnToFrame(): void {
    const moment = this.displayedMoment()
    if (this.isStill && !this.waiting && moment !== null) this.moveCursor(moment.at)
  }

  /** Plays on if the run has waited for the user to act at this moment, or if the action `needsTime`. */
  afterAction({ steps }: Moment, needsTime: boolean): void {
    if (needsTime || this.#waitsAt === steps || autoplay.isHeldBack) this.play()
    this.#waitsAt = null
  }

  #onChange(state: PageState, before: PageState): void {
    if (state.playing && !before.playing) this.start()
    if (state.frame === null && before.frame !== null) this.moveCursor(0)
    const isCovered = state.mode.type === 'comparison'
    const wasCovered = before.mode.type === 'comparison'
    if (state.lab !== before.lab) this.#ownSpeed = state.speed
    else if (isCovered && !wasCovered) this.#ownSpeed = before.speed
    else if (wasCovered && !isCovered) this.playAt(this.#ownSpeed)
  }

  #onFrame(moment: Moment): void {
    const state = this.#get()
    const isFree = state.playing && state.frame?.awaits === undefined
    const isFullSpeed = isFree && state.speed === Number.POSITIVE_INFINITY
    if (isFullSpeed) this.#fullSpeed.adjust(this.#sinceAsked)
    // A frame requested at maximum speed can arrive after that mode has ended.
    if (!isFree || isFullSpeed || this.now < moment.at) this.moveCursor(moment.at)
    if (narratorOf(state) === 'cues' && state.outline === undefined && this.#outlined !== state.generation)
      void tracked(this.#findCues(state))
    this.#pauseAtPart(moment)
    this.#pauseAtViolation(moment)
  }

  /** Pauses when the engine has stopped at a lesson's step, or at a pause of the script. */
  #pauseAtPart(moment: Moment): void {
    const { frame, scenario, step: current, playing, mode } = this.#get()
    if (frame?.arrived === undefined) {
      if (moment.steps !== this.#waitsAt) this.#waitsAt = null
      return
    }
    const steps = scenario?.steps ?? []
    const step = steps.findIndex(({ part, run }) => part === frame.arrived && run === steps[current]?.run)
    const played = frame.turn <= this.#playedAt && playing
    this.#update({ playing: played, ...(step >= 0 && { mode: amended(mode, { step }) }) })
    if (!played) this.moveCursor(moment.at)
    if (!played && step < 0) this.#waitsAt = moment.steps
  }

  #pauseAtViolation(moment: Moment): void {
    const { frame, notices } = this.#get()
    if (frame?.stoppedAt === undefined) return
    const { monitor, at, text } = frame.stoppedAt
    const bad = `Stopped at ${formatInstant(at)}: the property “${monitor}” is broken. ${text.replace(/\.?$/, '.')}`
    this.#update({ playing: false, panel: 'checks', details: true, notices: { ...notices, bad } })
    this.moveCursor(moment.at)
  }

  async #findCues({ scenario, script, generation, lab, isAuto, speed: now }: PageState): Promise<void> {
    if (scenario === null || lab === null) return
    this.#outlined = generation
    const { title, about, conclusion, captions, evidence, stills, question, cause, until } = scenario
    const words = { title, about, question, conclusion, captions, evidence, stills, cause }
    const speed = scenario.source?.speed ?? (isAuto ? now : lab.engine.defaults.speed)
    const asked = { script, expectations: this.#client.expectations, words, until, speed }
    const { CueFollower } = await import('./cue-follower.ts')
    const isCurrent = () => this.#get().generation === generation
    const cues = isCurrent() ? await CueFollower.find(this.engines, [asked]) : null
    if (!isCurrent()) return
    this.#cues = cues
    this.#update({ outline: cues?.outline ?? null })
  }

  /** Advances the cursor and requests a new frame if one is due. */
  #advance(elapsedMs: number): void {
    const state = this.#get()
    const { frame } = state
    // The cursor waits before a part that the presenter has not triggered.
    if (frame === null || frame.awaits !== undefined) return
    // The first consequences of a command must not pass before the engine has shown it.
    if (this.#client.unanswered !== null && state.isAuto && offersAuto(state)) return
    // Catch up with the frame, unless a backward seek is pending and the frame is outdated.
    if (this.now < frame.moment.at && !this.waiting) this.moveCursor(frame.moment.at)
    // After a jump back from the answer, the frame is outdated.
    const isOver = isAtAnswer(state) && this.now >= frame.moment.at
    const followsCues = narratorOf(state) === 'cues' && !isOver && stopsOf(state.scenario) === 'answer'
    if (!followsCues) return this.#playFreely(state, frame, elapsedMs)
    const run = this.#cued(state, frame)
    if (run !== null) this.#cues?.playToAnswer(run, elapsedMs)
  }

  /** The run, as the outline's pace moves it. Null while time stands still. */
  #cued(state: PageState, frame: Frame): CuedRun | null {
    const { outline, isAuto, speed, cue } = state
    const shown = cueIndexOf(state)
    const isTurning = (outline?.cues[shown + 1]?.at ?? Infinity) <= this.now && this.now > frame.moment.at
    // The time of a caption counts from the frame that shows it.
    if (!outline || this.#isLagging || (this.waiting && isTurning)) return null
    return {
      at: this.now,
      cue,
      shown,
      speed: isAuto ? null : speed,
      isAwaited: awaitedPart() !== undefined,
      moveTo: (at, next) => {
        this.moveCursor(at)
        if (next !== cue) this.markCue(next)
        const isDue = isTurning || (this.#hasRested && at >= frame.until)
        if (next !== cue || (!this.waiting && isDue)) this.#ask(at)
      },
      stopAt: (last) => {
        this.showCue(last, true)
        // The user's first action plays on.
        autoplay.isHeldBack = true
        this.halt()
      },
    }
  }

  #playFreely(state: PageState, frame: Frame, elapsedMs: number): void {
    const { speed, fired } = state
    if (state.scenario?.playback.pace === 'replay' && !this.waiting) this.#skipToAction(state)
    const pacedFrom = firstActionAt(state)
    if (this.now < pacedFrom && state.pace !== null) this.#update({ pace: null })
    if (speed === Number.POSITIVE_INFINITY) {
      if (!this.waiting) this.#ask(this.now + this.#fullSpeed.chunk)
      return
    }
    const steadily = Math.min(pacedFrom, this.now + (elapsedMs / 1000) * speed * SECOND)
    if (!this.#isLagging)
      this.moveCursor(this.now < pacedFrom ? steadily : this.#auto.advance(state, this.now, elapsedMs))
    // After a rewind, `frame.until` ignores script parts that have already run, so ask for a frame at the next stop too.
    const stopAt = fired[nextStop(state, false) ?? -1]?.at ?? Infinity
    const canWait = this.isStill && state.pace?.isTurning !== true && this.#sinceAsked < STILL_REST_MS
    const due = Math.min(canWait ? Infinity : frame.until, stopAt, haltOf(state, false))
    if (this.now >= due && !this.waiting && this.#hasRested) this.#ask(this.now)
  }

  /** Skips the time between a step and its action, in which the run's author was thinking. */
  #skipToAction({ scenario, step, script, run }: PageState): void {
    const startOf = (i: number) => script[scenario?.steps[i]?.part ?? -1]?.at
    const from = startOf(step) ?? Infinity
    const acted = run?.commands.find(({ at, scripted }) => at >= from && scripted !== true)?.at ?? Infinity
    if (this.now >= acted || acted >= (startOf(step + 1) ?? 0)) return
    this.moveCursor(acted)
    this.#ask(acted)
  }

  #ask(at: Micros): void {
    this.#askedAt = this.#clock.now()
    this.#client.show(Math.floor(at))
  }

  get #sinceAsked(): number {
    return this.#clock.now() - this.#askedAt
  }

  get #isLagging(): boolean {
    return this.waiting && this.#sinceAsked > MAX_LEAD_MS
  }

  get #hasRested(): boolean {
    return this.#sinceAsked >= (this.takesTurns ? SHARED_REST_MS : REST_MS)
  }
}

/** The instant from which *Auto* moves the clock, or Infinity. Until the user acts, there is nothing to follow. */
function firstActionAt(state: PageState): Micros {
  const isAuto = state.isAuto && offersAuto(state)
  if (isAuto && state.scenario?.playback.pace === 'replay') return 0
  return (isAuto ? state.run?.commands.find(isByUser)?.at : undefined) ?? Infinity
}
