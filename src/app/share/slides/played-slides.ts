import { must } from '../../../base/assert.ts'
import { formatInstant } from '../../../base/units.ts'
import { forAudience, type RunSummary } from '../../../features/pace/played.ts'
import { brokenText, damageText } from '../../../features/run/damage.ts'
import { spelled } from '../../core/names.ts'
import type { PageState } from '../../core/state.ts'
import { useStore } from '../../core/store.ts'
import { answerOf } from '../../core/test-snapshot.ts'
import { client } from '../../core/time/playback.ts'
import { freePlayReader } from '../../frame/caption/use-free-play.ts'
import { damageNow } from '../../frame/stage/damage-now.ts'
import type { Slide, SlideJob } from './deck.ts'
import { asMarkdown, printable } from './notes.ts'
import { resultOf, roughly } from './result.ts'

const shown = (text: string): string => printable(forAudience(spelled(text)))

const stepAt = ({ scenario, script }: PageState, index: number) =>
  script[scenario?.steps.at(index)?.part ?? -1]?.at ?? 0

/** Sums up the run at the moment that was shared, or at its last step if that is later. */
async function summaryOf(state: PageState, sharedAt = stepAt(state, -1)): Promise<RunSummary> {
  const until = Math.max(sharedAt, stepAt(state, -1))
  const speed = state.scenario?.steps[0]?.speed ?? 0
  return answerOf(await client.ask({ type: 'summary', until, sharedAt, speed }), 'summary').summary
}

type Told = Pick<Slide, 'title' | 'words' | 'notes'>

/**
 * A headline may not name the action that led to it, so the action and its phases stand below it. The notes give their
 * times, the properties that broke, and why the run is stuck. The speaker's own words and notes come first.
 */
export function outcomeTeller(): (own: Told) => Promise<Omit<Told, 'title'>> {
  let summary: RunSummary | undefined
  return async (own) => {
    const state = useStore.getState()
    summary ??= await summaryOf(state)
    const { phases = [], headline, situation } = (await freePlayReader(state))(state) ?? {}
    const from = stepAt(state, Math.max(0, state.step - 1))
    const to = stepAt(state, state.step)
    const deeds = summary.actions
      .filter(({ at }) => at >= from && at < to)
      .map(({ at, text, refusal }) => ({ at, text: shown(`You ${text}${refusal ? ` (not done: ${refusal})` : ''}`) }))
    const deed = deeds.at(-1)
    const commands = new Set(state.stories.flatMap(({ kind, seq }) => (kind === 'command' ? seq : [])))
    const reached = phases
      .filter(
        (phase) => deed && phase.state !== 'coming' && (phase.at ?? to) >= deed.at && !commands.has(phase.seq ?? 0),
      )
      .map((phase) => ({ at: phase.at, text: shown(phase.text) + (phase.state === 'now' ? '…' : '') }))
    const took = (reached.at(-1)?.at ?? 0) - (deed?.at ?? 0)
    const chain = deed && own.title !== `${deed.text}.` ? [deed, ...reached] : reached
    const line = [
      { text: chain.map(({ text }) => text).join(' › ') },
      ...(took > 0 ? [{ text: ` after ${roughly(took)}`, bold: true }] : []),
    ]
    const notes = [
      ...[...deeds, ...reached].flatMap(({ at, text }) => (at === undefined ? [] : `${formatInstant(at)}: ${text}`)),
      ...damageNow(state).broken.flatMap((one) => (one.at >= from ? brokenText(one) : [])),
      // In a calm run, *Why?* explains the protocol and not the step.
      ...(state.step === 0 || situation?.state !== 'calm' ? spelled(headline?.why ?? '').split('\n') : []),
    ]
    return { words: own.words.length > 0 ? own.words : [line], notes: own.notes.trim() || asMarkdown(notes) }
  }
}

/** What came of the run. The page stands at the last step. */
export async function resultSlide({ sharedAt, setupChanges = [] }: SlideJob): Promise<Slide> {
  const state = useStore.getState()
  const { world, moment } = must(state.frame, 'a frame')
  const summary = await summaryOf(state, sharedAt)
  const lost = summary.outcome.find(({ id }) => id === 'lost writes')?.amount?.value ?? 0
  const damage = { ...damageNow(state), lost }
  const { title, lines } = resultOf(must(state.lab, 'a lab').engine, {
    ...summary,
    settings: [...setupChanges, ...summary.settings],
    damage,
    world,
    end: Math.max(moment.at, sharedAt ?? 0),
    operations: state.operations,
    headline: state.scenario?.steps.at(-1)?.title ?? '',
  })
  const words = lines.map((text) => [{ text: shown(text) }])
  const bare = { above: '', choices: [], picture: null, notes: '', link: null }
  return { ...bare, kind: 'recap', title: shown(title), words, damage: damageText(damage) }
}
