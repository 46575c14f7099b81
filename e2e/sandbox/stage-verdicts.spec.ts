// Red on the stage means that a promise is broken, and amber that the settings allow some harm. So the outcome must have
// such news whenever the stage shows either colour. These marks are no verdict on the run:
// - the user's own faults, such as a crashed server or a cut. They are red too, but use `--fault`;
// - messages in flight, legends, and the table *If a site fails*, which is about other runs.
import { Random, stream } from '../../src/base/random.ts'
import { SECOND, toMs } from '../../src/base/units.ts'
import { Player } from '../../src/tests/labs/free-play/player.testing.ts'
import { type Move, moveOf } from '../../src/tests/labs/free-play/offered-moves.testing.ts'
import { randomMove } from '../../src/tests/labs/free-play/random-move.testing.ts'
import { LAW_SEEDS, SANDBOXES } from '../../src/tests/labs/what-if/rough-run.testing.ts'
import { labsOnPage } from '../support/built-in.ts'
import { expect, type LabPage, test } from '../support/lab-page.ts'

const MOVES = 4
/** In seconds of playback: a move that overlaps the one before, an ordinary pause, and a long idle gap. */
const GAPS = [0.1, 1, 3, 20]

/** Runs in the page. The red and amber marks that the outcome does not account for. */
async function unbackedMarks(): Promise<string[]> {
  const grades = new Set((await window.netsplit.results()).map(({ grade }) => grade))
  if (grades.has('broken')) return []
  // Other colours may equal these, so each gets a value of its own while the marks are read.
  const style = new CSSStyleSheet()
  style.replaceSync(`* {
    --bad: rgb(255, 0, 1) !important; --bad-soft: rgb(255, 0, 1) !important; --warn: rgb(255, 0, 2) !important;
    transition: none !important;
  }`)
  document.adoptedStyleSheets.push(style)
  const wanted = { 'rgb(255, 0, 1)': 'red', ...(!grades.has('allowed') && { 'rgb(255, 0, 2)': 'amber' }) }
  const marks = [
    ...document.querySelectorAll('.stage-slot *:not(g, svg, title, defs *, .message *, .outages *, [data-legend] *)'),
  ].flatMap((mark) => {
    if (!mark.checkVisibility({ opacityProperty: true, visibilityProperty: true })) return []
    if (mark instanceof SVGRectElement && mark.width.baseVal.value === 0) return []
    const { fill, stroke, color, backgroundColor, borderTopColor } = getComputedStyle(mark)
    const paints = mark instanceof SVGElement ? [fill, stroke] : [color, backgroundColor, borderTopColor]
    const found = Object.entries(wanted).find(([value]) => paints.includes(value))
    if (found === undefined || (mark.matches('text, tspan') && mark.textContent === '')) return []
    const classes = [mark.parentElement?.closest('[class]'), mark].map((one) => one?.getAttribute('class') ?? '')
    const words = (mark.textContent || mark.parentElement?.textContent || '').slice(0, 40)
    return `${found[1]} ${mark.tagName} “${words}” (${classes.join(' > ')})`
  })
  document.adoptedStyleSheets.pop()
  return marks
}

/** Makes random moves, and then ends the faults. The player chooses the moves, and the page repeats them. */
async function walk(lab: LabPage, { id, lab: engine, topic, check }: (typeof SANDBOXES)[number], seed: number) {
  const player = await Player.open(engine, topic, { seed })
  const random = new Random(stream(seed, `stage ${id}`))
  const name = topic.sandbox === topic.namedSandbox ? (topic.namedSandbox?.name ?? '') : ''
  await lab.switchTo(`?lab=${engine.id}&topic=${topic.id}&sandbox=${name}&seed=${seed}&paused`)
  const findings = new Map<string, string>()
  let log = `${id}, seed ${seed}`
  const play = async ({ label, commands = [] }: Move, gap: number) => {
    player.press({ commands })
    player.wait(gap * SECOND * player.speed)
    log += `; ${label}, until ${toMs(player.timeline.moment.at)} ms`
    await lab.page.evaluate(
      async ([all, at]) => {
        // A refused command is part of the run.
        for (const command of all) await window.netsplit.dispatch(command).catch(() => undefined)
        await window.netsplit.seek(at)
        await window.netsplit.settled()
      },
      [commands, toMs(player.timeline.moment.at)] as const,
    )
    for (const mark of await lab.page.evaluate(unbackedMarks)) if (!findings.has(mark)) findings.set(mark, log)
  }
  await play(moveOf('open'), 0)
  for (let i = 0; i < MOVES; i++) await play(randomMove(player, random, check), random.pick(GAPS))
  await play(moveOf('repairs', ...player.look().context.faults.flatMap(({ undo }) => undo)), 20)
  return [...findings].map(([mark, when]) => `${mark} in ${when}`)
}

for (const name of labsOnPage)
  test(`the stage of ${name} is red or amber only if the outcome is @release`, async ({ lab, page }) => {
    test.slow()
    await page.emulateMedia({ reducedMotion: 'reduce' })
    const findings: string[] = []
    for (const sandbox of SANDBOXES.filter((one) => one.lab.id === name))
      for (const seed of LAW_SEEDS) findings.push(...(await walk(lab, sandbox, seed)))
    expect(findings).toEqual([])
  })
