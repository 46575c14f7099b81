import type { Page } from '@playwright/test'
import { must } from '../../src/base/assert.ts'
import { Random, stream } from '../../src/base/random.ts'
import { labsOnDisk } from '../../src/cli/loaders.ts'
import { sweptLabs } from '../support/built-in.ts'
import { expect, type LabPage, test } from '../support/lab-page.ts'
import { coveredByPower, legibilityFindings, LEAST_PX, SHORT_PHONE } from '../support/legibility.ts'
import { clickAny, type Move } from '../support/walk-moves.ts'
import { IS_EXHAUSTIVE } from '../../src/kit/testing/exhaustive.testing.ts'

/** `MOVES=40 MOVES_SEED=2 npx playwright test random-moves -g raft` makes a shorter walk, or another. */
const MOVES = Number(process.env['MOVES'] ?? (IS_EXHAUSTIVE ? 200 : 12))
const TOPIC_MOVES = Number(process.env['MOVES'] ?? (IS_EXHAUSTIVE ? 12 : 4))
const SEED = Number(process.env['MOVES_SEED'] ?? 1)

interface Walk {
  moves: number
  /** The simulated milliseconds that may pass after a move. */
  spans: readonly number[]
  /** The instant of the first move, if it is not the one at which the sandbox opens. */
  from?: number
}

const SPANS = { raft: [5, 40, 200, 600], gossip: [50, 300, 1_000, 3_000], ring: [10, 60, 300, 1_000] }
const SIZES = [
  { width: 1280, height: 720 },
  { width: 390, height: 844 },
]

const ENABLED = ':not([aria-disabled="true"])'

/** Opens a menu or the armed bar, and chooses in it until it closes. */
const through =
  (opener: string, box: string, choices: string): Move =>
  async (page, random) => {
    const steps = [await clickAny(opener + ENABLED)(page, random)]
    if (steps[0]?.startsWith('find no')) return steps[0]
    await page.locator(box).waitFor()
    while (steps.length < 3 && (await page.locator(box).isVisible()))
      steps.push(await clickAny(`${box} ${choices}${ENABLED}`)(page, random))
    if (await page.locator(box).isVisible()) await page.keyboard.press('Escape')
    return steps.join(', ')
  }

/** *Run tests* is no request: when its tests end, it opens another run, under a title. */
const NO_REQUESTS = '[data-control="write"], [data-control="run-tests"], [data-tool], [aria-haspopup]'
const request = clickAny(`.dock [data-control]:not(${NO_REQUESTS})${ENABLED}`)

const write: Move = async (page, random) => {
  if ((await page.locator('.dock [data-control="write"]').count()) === 0) return await request(page, random)
  const typed = { Key: random.pick(['x', 'y', 'alice']), Value: random.pick(['7', '42', 'Oslo', 'Marrakesh']) }
  for (const [name, text] of Object.entries(typed))
    for (const field of await page.locator('.dock').getByRole('textbox', { name }).all()) await field.fill(text)
  return `${await clickAny('.dock [data-control="write"]')(page, random)}: ${typed.Key} = ${typed.Value}`
}

const takeSuggestion: Move = async (page, random) => {
  const before = await page.evaluate(runOnScreen)
  const move = await clickAny('.suggestion > .button')(page, random)
  if (move === 'click “What if…”') {
    await expect(page.getByRole('dialog')).toBeVisible()
    await page.keyboard.press('Escape')
    return `suggestion: ${move}`
  }
  const run = async () => (await page.evaluate(runOnScreen)).run
  await expect.poll(run, { message: `${move} changes the run`, intervals: [10, 50, 200] }).not.toBe(before.run)
  await page.evaluate(() => window.netsplit.advance(0))
  const { refusals } = await page.evaluate(runOnScreen)
  expect
    .soft(
      refusals.filter((one) => !before.refusals.includes(one)),
      `${move} is accepted`,
    )
    .toEqual([])
  return `suggestion: ${move}`
}

const WEIGHTED: readonly (readonly [number, Move])[] = [
  [5, write],
  [3, request],
  [4, takeSuggestion],
  [1, clickAny('.power')],
  [3, clickAny('.power[data-is="down"]')],
  [1, through('[data-tool="crash"]', '.armed-bar', '.button')],
  [1, through('[data-tool="cut"]', '.armed-bar', '.button:not([aria-haspopup])')],
  [1, through('[data-server]', '.server-menu', '.menu-item:nth-of-type(-n + 2)')],
  [1, clickAny('.scissors')],
  [1, clickAny('.cut-label')],
  [2, clickAny('[data-tool="heal"]')],
  [1, clickAny('.client-figure')],
  [1, through('.client-asks', '.client-menu', '.menu-item')],
]
const ALL = WEIGHTED.flatMap(([weight, move]) => Array.from({ length: weight }, () => move))

/** Runs in the page. */
async function runOnScreen() {
  const { commands, world, stories } = await window.netsplit.state()
  const { config, processes } = world as { config: object; processes: unknown[] }
  const refusals = stories.flatMap((story) => (story.text.startsWith('Not done') ? `${story.atMs}: ${story.text}` : []))
  return { refusals, run: JSON.stringify([commands.length, commands.at(-1), config, processes.length]) }
}

/** Runs in the page. The stage, the caption and each control of the frame, with its box. */
function frameBoxes(): { name: string; box: string }[] {
  const parts =
    '.stage-slot, [aria-label="Caption"], .suggestion, :is(header, .dock) :is(button, a, input, [role="slider"])'
  return [...document.querySelectorAll(parts)]
    .filter((part) => part.checkVisibility() && !part.parentElement?.closest('.scrubber'))
    .map((part) => {
      const { x, y, width, height } = part.getBoundingClientRect()
      const name = part.getAttribute('aria-label') ?? (part.matches('div') ? part.className : part.textContent)
      return { name, box: [x, y, width, height].map(Math.round).join(' ') }
    })
}

async function findingsOf(page: Page, frame: readonly { name: string; box: string }[]): Promise<string[]> {
  const illegible = await legibilityFindings(page, LEAST_PX, Infinity)
  const boxes = new Set((await page.evaluate(frameBoxes)).map(({ box }) => box))
  const covered = await page.evaluate(coveredByPower)
  return [
    ...illegible,
    ...covered,
    ...frame.flatMap(({ name, box }) => (boxes.has(box) ? [] : `“${name}” has left its box`)),
  ]
}

/** Opens a sandbox, makes random moves, and returns what was wrong after any of them. */
async function walk(lab: LabPage, query: string, { moves, spans, from }: Walk, random: Random): Promise<string[]> {
  const { page } = lab
  await lab.open(`?${query}`)
  let at = from ?? Math.round((await lab.state()).atMs)
  await lab.seek(at)
  await lab.settled()
  const frame = await page.evaluate(frameBoxes)
  const firstSeen = new Map<string, string>()
  for (let turn = 1; turn <= moves; turn++) {
    const move = await random.pick(ALL)(page, random)
    // A move may start playback, so the instant is set and not added to.
    at += random.pick(spans)
    await page.evaluate(async (ms) => void (await window.netsplit.seek(ms)), at)
    // A notice lies over the stage on purpose, such as the one that offers to undo *Start again*.
    for (const close of await page.getByRole('button', { name: 'Close this notice' }).all())
      await close.dispatchEvent('click', {}, { timeout: 1_000 }).catch(() => undefined)
    for (const finding of await findingsOf(page, frame))
      if (!firstSeen.has(finding)) firstSeen.set(finding, `move ${turn}, ${move}`)
  }
  return [...firstSeen].map(([finding, when]) => `${finding} (${when})`)
}

for (const size of SIZES) {
  test.describe(`at ${size.width} px`, () => {
    test.beforeEach(async ({ page }) => {
      test.slow()
      await page.emulateMedia({ reducedMotion: 'reduce' })
      await page.setViewportSize(size)
    })

    for (const [name, spans] of Object.entries(SPANS))
      test(`${MOVES} random moves in ${name} move no control and hide no text @release`, async ({ lab, page }) => {
        if (size.width === SHORT_PHONE.width) await page.setViewportSize(SHORT_PHONE)
        const random = new Random(stream(SEED, `${name} ${size.width}`))
        const { topics = [] } = must(await labsOnDisk()[name]?.(), name)
        const query = `lab=${name}&sandbox=${topics[0]?.namedSandbox?.name ?? ''}`
        expect(await walk(lab, query, { moves: MOVES, spans, from: 2_000 }, random)).toEqual([])
        expect((await lab.state()).commands.length, 'the moves reach the run').toBeGreaterThan(0)
      })

    for (const name of sweptLabs)
      test(`${TOPIC_MOVES} random moves in the topics of ${name} move no control and hide no text @long`, async ({
        lab,
      }) => {
        const { topics = [], defaults } = must(await labsOnDisk()[name]?.(), name)
        const findings: string[] = []
        for (const { id, speed = defaults.speed } of topics) {
          const spans = [200, 1_000, 3_000, 8_000].map((ms) => Math.ceil(ms * speed))
          const random = new Random(stream(SEED, `${name} ${id} ${size.width}`))
          const found = await walk(lab, `lab=${name}&topic=${id}&sandbox`, { moves: TOPIC_MOVES, spans }, random)
          findings.push(...found.map((finding) => `${id}: ${finding}`))
        }
        expect(findings).toEqual([])
      })
  })
}
