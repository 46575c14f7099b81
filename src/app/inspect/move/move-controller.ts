import { create } from 'zustand'
import { formatInstant, type Micros } from '../../../base/units.ts'
import { same } from '../../../check/plain.ts'
import type { AnyRun } from '../../../engine/messages.ts'
import type { Handle } from '../../../features/move/handle.ts'
import {
  type MoveChoice,
  type MovedCommands,
  type MovedPicture,
  type MoveQuestion,
  positionsOf,
  type Strip,
} from '../../../features/move/strip.ts'
import { listOf } from '../../../features/narration/list-of.ts'
import { sharedCommands } from '../../../features/run/branch.ts'
import { tracked } from '../../../ui/unsettled.ts'
import { actions } from '../../core/actions.ts'
import { useWhy } from '../../core/answers/ask.ts'
import { modes } from '../../core/mode-actions.ts'
import { useStore } from '../../core/store.ts'
import { client, displayedMoment } from '../../core/time/playback.ts'
import { lastFrame, stateWhen } from '../../core/worker/wait-for-frame.ts'

/** The diagram in which a handle was chosen. */
export type Place = 'why' | 'timeline'

interface MoveState {
  chosen: { place: Place; handle: Handle; choice: MoveChoice } | null
  /** Null until the first positions have been played. */
  strip: Strip | null
  /** Where the chosen handle is. */
  at: Micros
  /** It is being dragged. */
  isHeld: boolean
  /** The diagram of the moved run. Null while the place's own diagram is right. */
  picture: MovedPicture | null
  /** The chosen handle, where `picture` has it. */
  grip: Handle | null
  /** Why the run could not be played with this handle elsewhere. */
  failure: string | null
}

const NOTHING: MoveState = { chosen: null, strip: null, at: 0, isHeld: false, picture: null, grip: null, failure: null }

/** The chosen handle. The page has at most one. */
export const useMove = create<MoveState>()(() => NOTHING)

/** If a picture takes longer than this, the diagram waits for the release. */
const SLOW_MS = 250
/** A release waits this long for the strip to be whole, and then takes the nearest position so far. */
const PATIENCE_MS = 2_000

/** One choice of a handle, from the first look at its strip to the next choice. */
class Move {
  readonly #chosen: NonNullable<MoveState['chosen']>
  /** The picture with which it began. In *Why?*, that may be one of an earlier move. */
  readonly #firstPicture: MovedPicture | null
  /** The runs that it has made and the one that it began with, so that it can follow an undo. */
  readonly #runs: { commands: AnyRun['commands']; at: Micros }[]
  /** The time under the pointer, during a drag. */
  #wanted: Micros | null = null
  #drawnAt: Micros
  #isDrawing = false
  #isSlow = false
  /** The releases, which change the run one after the other. */
  #releases = Promise.resolve()
  #pending = 0
  #isRewriting = false

  constructor(chosen: NonNullable<MoveState['chosen']>, run: AnyRun, picture: MovedPicture | null) {
    this.#chosen = chosen
    this.#firstPicture = picture
    this.#runs = [{ commands: run.commands, at: chosen.handle.at }]
    this.#drawnAt = chosen.handle.at
  }

  get #isCurrent(): boolean {
    return useMove.getState().chosen === this.#chosen
  }

  /** Whether a release has yet to reach the run. */
  get isReleasing(): boolean {
    return this.#pending > 0
  }

  async playStrip(): Promise<void> {
    let choice: MoveChoice | undefined = this.#chosen.choice
    while (this.#isCurrent && useMove.getState().strip?.isWhole !== true) {
      const answer = await this.#ask({ wants: 'strip', ...(choice && { choice }) })
      if (answer === null || !('strip' in answer)) return
      choice = undefined
      useMove.setState({ strip: answer.strip })
      if (this.#wanted !== null) this.dragTo(this.#wanted)
    }
  }

  dragTo(wanted: Micros): void {
    this.#wanted = wanted
    const { strip, at } = useMove.getState()
    const nearest = (strip ? positionsOf(strip) : []).reduce(
      (best, one) => (Math.abs(one - wanted) < Math.abs(best - wanted) ? one : best),
      at,
    )
    if (nearest !== at) useMove.setState({ at: nearest })
    if (!this.#isSlow) void tracked(this.#draw())
  }

  release(): void {
    this.#pending++
    this.#releases = tracked(this.#releases.then(() => this.#commit()).finally(() => this.#pending--))
  }

  /** Puts the handle back where the run has it. */
  cancel(): void {
    this.#wanted = null
    this.follow()
  }

  /** Moves the handle to where the page's run has it. Returns false if that run is not one of its own. */
  follow(): boolean {
    if (this.#isRewriting) return true
    const at = this.#positionInRun()
    if (at !== undefined) useMove.setState({ at })
    if (at !== undefined) void tracked(this.#draw())
    return at !== undefined
  }

  #positionInRun(): Micros | undefined {
    const { run } = useStore.getState()
    return this.#runs.findLast(({ commands }) => same(commands, run?.commands))?.at
  }

  /** Asks for one picture at a time, always of the latest position. */
  async #draw(): Promise<void> {
    if (this.#isDrawing) return
    this.#isDrawing = true
    for (let { at } = useMove.getState(); this.#isCurrent && at !== this.#drawnAt; { at } = useMove.getState()) {
      const began = performance.now()
      const answer = at === this.#chosen.handle.at ? this.#unmoved() : await this.#ask({ wants: 'picture', at })
      if (answer === null || !('picture' in answer)) break
      // The first picture also learns how the diagram is drawn.
      this.#isSlow = useMove.getState().picture !== null && performance.now() - began > SLOW_MS
      this.#drawnAt = at
      useMove.setState({ picture: answer.picture, grip: { ...this.#chosen.handle, at } })
    }
    this.#isDrawing = false
  }

  /** *Timeline* draws the page's run, which may by now be a moved one. */
  async #unmoved() {
    const { place, handle } = this.#chosen
    return place === 'why' ? { picture: this.#firstPicture } : await this.#ask({ wants: 'picture', at: handle.at })
  }

  async #commit(): Promise<void> {
    const whole = stateWhen(useMove, ({ strip, chosen }) => chosen !== this.#chosen || strip?.isWhole === true)
    await Promise.race([whole, new Promise((resolve) => setTimeout(resolve, PATIENCE_MS))])
    await stateWhen(
      useMove,
      ({ strip, chosen, failure }) => chosen !== this.#chosen || strip !== null || failure !== null,
    )
    this.#wanted = null
    const { at } = useMove.getState()
    if (!this.#isCurrent || at === this.#positionInRun()) return
    void tracked(this.#draw())
    const answer = await this.#ask({ wants: 'commands', at })
    if (answer === null || !('moved' in answer)) return
    this.#runs.push({ commands: answer.moved.commands, at })
    this.#isRewriting = true
    await rewrite(answer.moved, at, this.#chosen.choice.to)
    this.#isRewriting = false
  }

  /** Null if another handle has been chosen meanwhile, or if the moved run has failed. */
  async #ask(question: MoveQuestion) {
    for (;;) {
      const { generation } = useStore.getState()
      const answer = await client.ask({ type: 'move', ...question })
      if (!this.#isCurrent) return null
      if (answer.type === 'move') return answer
      // A change of the run drops the open questions.
      if (useStore.getState().generation !== generation && !('choice' in question)) continue
      useMove.setState({ failure: answer.type === 'error' ? answer.text : 'the engine gave no answer' })
      return null
    }
  }
}

/** Makes the moved run the page's run. The time on screen stays, unless the event now lies after it. */
async function rewrite({ commands, takenBack }: MovedCommands, at: Micros, drawnUntil: Micros): Promise<void> {
  const { run, scenario, question, tree, reached } = useStore.getState()
  const moment = displayedMoment()
  if (run === null || moment === null) return
  if (scenario !== null) {
    // A story's words are about its own timing.
    const branches = tree.branches.map((branch) => ({ ...branch, fired: [] }))
    client.dropScript(run, moment, { ...tree, branches, redoable: false })
    modes.leaveGuide(null, question, false)
    await lastFrame()
  }
  const shared = sharedCommands(run.commands, commands)
  const changedAt = Math.min(run.commands[shared]?.at ?? Infinity, commands[shared]?.at ?? Infinity, reached)
  client.rewrite(commands, changedAt, { at: Math.max(moment.at, at), reached: Math.max(reached, drawnUntil) })
  if (takenBack.length > 0) actions.say({ text: takenBackText(takenBack), tone: 'plain' })
  await lastFrame()
}

function takenBackText(instants: readonly Micros[]): string {
  const times = listOf(instants.map(formatInstant))
  return instants.length === 1
    ? `Your change to a message at ${times} is taken back: that message is now gone, or carries something else.`
    : `Your changes to messages at ${times} are taken back: those messages are now gone, or carry something else.`
}

let move: Move | null = null

/** Chooses a handle, and begins to play its strip. */
export function choose(place: Place, handle: Handle, choice: MoveChoice): void {
  const { chosen, picture: drawn } = useMove.getState()
  const { run } = useStore.getState()
  if (run === null || move?.isReleasing || (chosen?.place === place && chosen.handle.key === handle.key)) return
  // An open *Why?* keeps the picture of its moved run.
  if (chosen?.place === 'why' && place !== 'why' && drawn !== null) actions.openDialog(null)
  const picture = place === 'why' && chosen?.place === 'why' ? drawn : null
  const next = { place, handle, choice }
  move = new Move(next, run, picture)
  useMove.setState({ ...NOTHING, chosen: next, at: handle.at, picture })
  void tracked(move.playStrip())
}

/** Moves the chosen handle to the played position that is nearest to this time. The run changes only on `release`. */
export function dragTo(at: Micros): void {
  hold(true)
  move?.dragTo(at)
}

export function release(): void {
  hold(false)
  move?.release()
}

export function cancelDrag(): void {
  hold(false)
  move?.cancel()
}

function hold(isHeld: boolean): void {
  if (move !== null && useMove.getState().isHeld !== isHeld) useMove.setState({ isHeld })
}

/** Forgets the handle that was chosen in this place. */
export function letGo(place: Place): void {
  if (useMove.getState().chosen?.place !== place) return
  move = null
  useMove.setState(NOTHING)
}

useMove.subscribe(({ chosen }, before) => {
  if (chosen !== before.chosen) useWhy.setState({ followsMoves: chosen?.place === 'why' })
})

// A strip holds for one run and one stretch of time.
useStore.subscribe((state, before) => {
  const { chosen } = useMove.getState()
  if (chosen === null || move === null) return
  const hasSought = state.frame?.run === before.frame?.run && state.frame?.seq !== before.frame?.seq
  if (!state.playing && !hasSought && state.frame !== null && (state.run === before.run || move.follow())) return
  letGo(chosen.place)
  if (chosen.place === 'why' && state.dialog === 'why') actions.openDialog(null)
})
